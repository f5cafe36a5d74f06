import type { Translations } from '../catalogue.ts'
import type { passwordResetTexts as pt } from '../pt/password-reset.ts'

export const passwordResetTexts: Translations<typeof pt> = {
  'forgotten.title': '¿Has olvidado la contraseña?',
  'forgotten.text': 'Escribe el correo con el que entras aquí. Te enviamos un enlace para elegir una contraseña nueva.',
  'forgotten.ask': 'Pide a quien gestiona este sitio un enlace para elegir una contraseña nueva.',
  'forgotten.contact': 'Contacto:',
  'forgotten.submit': 'Enviar el enlace',
  'forgotten.throttled': 'Se han pedido demasiados enlaces. Espera {wait} e inténtalo otra vez.',
  'forgotten.sent.title': 'Mira tu correo',
  'forgotten.sent.text':
    'Si hay una cuenta con el correo que has escrito, el enlace va de camino. Sirve una vez, durante una hora.',
  'forgotten.sent.late':
    '¿No ha llegado después de unos minutos? Busca en el correo no deseado (spam) o pide otro con el correo con el que entras aquí.',
  'forgotten.again': 'Pedir otro enlace',
  'reset.title': 'Elige una contraseña nueva',
  'reset.text': 'Para la cuenta de {email}. En los dispositivos conectados tendrás que entrar otra vez.',
  'reset.revokeTokens': 'Revocar los tokens de la API',
  'reset.revokeTokens.hint': 'Los programas que usen tu cuenta perderán el acceso hasta que les des un token nuevo.',
  'reset.submit': 'Guardar la contraseña',
  'reset.used':
    'Ya se ha usado, o la contraseña ha cambiado entretanto. Entra con la contraseña nueva o pide otro enlace.',
  'reset.expired': 'Ha caducado: sirve durante una hora. Pide otro y ábrelo en cuanto llegue.',
  'reset.unknown': 'No está completo, o ya es antiguo. Ábrelo otra vez desde el correo o pide otro.',
  'flash.passwordReset': 'La contraseña se ha cambiado. Entra con la nueva.',
  'flash.passwordResetTokens': {
    one: 'La contraseña se ha cambiado y se ha revocado {count} token de la API. Entra con la contraseña nueva.',
    other: 'La contraseña se ha cambiado y se han revocado {count} tokens de la API. Entra con la contraseña nueva.'
  }
}
