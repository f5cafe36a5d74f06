import type { Translations } from '../catalogue.ts'
import type { mailTexts as pt } from '../pt/mail.ts'

export const mailTexts: Translations<typeof pt> = {
  'mail.hello': 'Hola, {name}:',
  'mail.helloYou': 'Hola:',
  'mail.from': 'Enviado por carrinho, la lista de la compra en {site}.',
  'mail.reset.subject': 'Elige una contraseña nueva',
  'mail.reset.text': 'Alguien ha pedido elegir una contraseña nueva para tu cuenta. Si has sido tú, elígela aquí:',
  'mail.reset.button': 'Elegir la contraseña nueva',
  'mail.reset.after':
    'El enlace sirve una vez, durante una hora. Si no has sido tú, no tienes que hacer nada: la contraseña sigue siendo la misma.',
  'mail.password.subject': 'Tu contraseña se ha cambiado',
  'mail.password.text':
    'La contraseña de tu cuenta se cambió el {time}. Si has sido tú, no tienes que hacer nada. Si no, elige otra ahora mismo:',
  'mail.password.button': 'Elegir otra contraseña',
  'mail.password.after':
    'En cuanto la elijas, todos los dispositivos salen de tu cuenta. En el mismo paso puedes revocar los tokens de la API.',
  'mail.email.subject': 'Este es ahora el correo de tu cuenta',
  'mail.email.text': 'Desde el {time} entras en tu cuenta con este correo:',
  'mail.email.button': 'Abrir la lista',
  'mail.email.after':
    'Si no tienes una cuenta aquí, alguien ha escrito tu correo por error, y no tienes que hacer nada.',
  'mail.formerEmail.subject': 'El correo de tu cuenta se ha cambiado',
  'mail.formerEmail.text':
    'Desde el {time} entras en tu cuenta con otro correo, y este ya no sirve. Si has sido tú, no tienes que hacer nada.',
  'mail.formerEmail.after':
    'Si no has sido tú, alguien sabe tu contraseña: avisa ahora mismo a quien gestiona este sitio y dile que es la cuenta número {account}.'
}
