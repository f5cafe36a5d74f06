import type { Translations } from '../catalogue.ts'
import type { openIdTexts as pt } from '../pt/openid.ts'

export const openIdTexts: Translations<typeof pt> = {
  'openid.enter': 'Entrar con {name}',
  'openid.enterShared': 'Entrar con {name} en un ordenador compartido',
  'openid.enterShared.hint': 'Cuando termines, cierra también la sesión en {name}.',
  'openid.enterAgain': 'Entrar otra vez con {name}',
  'openid.cancelled': 'No has llegado a entrar con {name}. Inténtalo otra vez, o entra con la contraseña.',
  'openid.stale': 'El intento de entrar con {name} ya no es válido. Inténtalo otra vez.',
  'openid.away': 'Ahora no se puede entrar con {name}. Entra con la contraseña, o inténtalo más tarde.',
  'openid.unverified':
    'Ya existe una cuenta con tu correo, pero {name} no confirma que sea tuyo. Entra con la contraseña y conecta {name} en «Cuenta».',
  'openid.closed':
    'Aquí no se crean cuentas nuevas. Si ya tienes una, entra con la contraseña. Si no, pídela a quien gestiona este sitio.',
  'openid.others': 'Con ese usuario de {name} ya se entra en otra cuenta.',
  'openid.email.text':
    '{name} no ha facilitado tu correo, que hace falta para tener una cuenta. Escríbelo, solo esta vez.',
  'openid.email.taken':
    'Ya existe una cuenta con este correo. Si es tuya, entra con la contraseña y conecta {name} en «Cuenta». Si no, usa otro correo.',
  'openid.join.title': 'Conectar {name} a tu cuenta',
  'openid.join.text':
    'Ya existe una cuenta con el correo {email}. Escribe su contraseña, solo esta vez: después entras también con {name}.',
  'openid.join.submit': 'Conectar y entrar',
  'openid.join.other': 'Entrar de otra manera',
  'openid.state.joined': 'Conectado a tu cuenta',
  'openid.state.apart': 'No está conectado a tu cuenta',
  'openid.joined': 'Puedes entrar con {name} o con la contraseña.',
  'openid.apart': 'Conecta {name} a tu cuenta, y ya no tienes que escribir la contraseña para entrar.',
  'openid.join': 'Conectar {name}',
  'openid.part': 'Desconectar {name}',
  'openid.noPassword': 'Para esto hace falta la contraseña de tu cuenta, que todavía no tiene ninguna.',
  'openid.choose': 'Elegir una contraseña',
  'openid.choose.first':
    'Tu cuenta todavía no tiene contraseña: solo entras con {name}. Para elegir una, entra primero otra vez con {name}.',
  'openid.choose.now': 'Elige ahora la contraseña. Con ella entras también cuando {name} no responde.',
  'openid.choose.byLink':
    '{name} no ha confirmado que acabas de entrar, así que necesitas un enlace para elegir la contraseña.',
  'openid.choose.reconnect':
    'Al guardar la contraseña, {name} se desconecta de tu cuenta. Entra con ella y vuelve a conectar {name} en «Cuenta».',
  'openid.choose.linkTo':
    'Te enviamos el enlace a {email}. Si no recibes correo en esa dirección, pídeselo a quien gestiona este sitio.',
  'openid.choose.submit': 'Guardar la contraseña',
  'flash.openidJoined': 'Desde ahora entras también con {name}.',
  'flash.openidParted': '{name} ya no está conectado a tu cuenta. Entra con la contraseña.',
  'flash.passwordChosen': 'La contraseña está guardada.'
}
