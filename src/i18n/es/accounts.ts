import type { Translations } from '../catalogue.ts'
import type { accountTexts as pt } from '../pt/accounts.ts'

export const accountTexts: Translations<typeof pt> = {
  'label.email': 'Correo electrónico',
  'label.password': 'Contraseña',
  'label.currentPassword': 'Contraseña actual',
  'label.confirmPassword': 'Confirma con tu contraseña',
  'label.newPassword': 'Contraseña nueva',
  'label.repeatPassword': 'Repite la contraseña nueva',
  'label.name': 'Nombre',
  'hint.password': 'Al menos {min} caracteres. Una frase corta es fácil de recordar.',
  'field.email': 'Escribe un correo completo, como ana@ejemplo.es.',
  'field.emailTaken': 'Ya existe una cuenta con este correo. Entra con ella o usa otro correo.',
  'field.emailTakenByOther': 'Otra cuenta ya tiene este correo. Escribe otro.',
  'field.passwordShort': 'Es corta. Usa al menos {min} caracteres.',
  'field.passwordLong': 'Es demasiado larga. Usa {max} caracteres como máximo.',
  'field.passwordCommon': 'Esta contraseña es demasiado común. Elige otra.',
  'field.passwordOwn': 'Se parece demasiado a tu nombre o correo. Elige otra.',
  'field.passwordMismatch': 'No es igual que la contraseña nueva. Escribe las dos otra vez.',
  'field.passwordWrong': 'No es tu contraseña actual. Escríbela otra vez.',
  'email.meant': '¿Querías decir {email}?',
  'email.incomplete': '¿Falta algo en {email}?',
  'email.use': 'Usar {email}',
  'login.kept':
    'La sesión ha terminado. Los últimos cambios están guardados y se envían en cuanto entres en la misma cuenta.',
  'login.notKept':
    'La sesión ha terminado, y este navegador no ha podido guardar el último cambio. Entra y hazlo otra vez.',
  'login.keptGone': 'Los últimos cambios ya no están guardados en este dispositivo. Entra y mira cómo está la lista.',
  'login.keptBoxes':
    'La sesión terminó antes de guardar lo que has marcado. Entra en la misma cuenta y guárdalo con un toque.',
  'login.tooManyBoxes':
    'La sesión ha terminado, y has marcado demasiados artículos para guardarlos. Entra y márcalos otra vez.',
  'login.shared': 'Este ordenador es compartido',
  'login.shared.hint': 'La sesión termina al cerrar el navegador, y las listas no se guardan en él.',
  'login.noAccount': '¿Todavía no tienes cuenta?',
  'login.failed': 'Correo o contraseña incorrectos. Revisa los dos e inténtalo otra vez.',
  'login.needed': 'Entra para ver tu lista.',
  'login.throttled': 'Ha habido demasiados intentos fallidos. Espera {wait} e inténtalo otra vez.',
  'login.forgotten': '¿Has olvidado la contraseña? Pide una nueva a quien gestiona este sitio.',
  'signup.title': 'Crear cuenta',
  'signup.haveAccount': '¿Ya tienes cuenta?',
  'signup.throttled': 'Desde esta red se han pedido demasiadas cuentas. Espera {wait} e inténtalo otra vez.',
  'signup.closed': 'Aquí no se crean cuentas nuevas. Pide una a quien gestiona este sitio.',
  'logout.title': '¿Cerrar sesión?',
  'logout.text': 'Tu lista queda guardada y la verás otra vez cuando entres.',
  'logout.waiting':
    'Hay cambios que aún no se han enviado. Si sales ahora, se quedan en este dispositivo hasta que vuelvas a entrar en esta cuenta.',
  'logout.stay': 'Seguir en la lista',
  'account.identity.title': 'Nombre y correo',
  'account.identity.submit': 'Guardar',
  'account.identity.hint':
    'Con este correo entras. En los dispositivos donde ya has entrado no tienes que entrar otra vez.',
  'account.identity.throttled': 'Desde esta red se han probado demasiados correos. Espera {wait} e inténtalo otra vez.',
  'flash.identityChanged': 'El nombre y el correo están guardados.',
  'account.title': 'Mi cuenta',
  'account.programmers': 'Para programadores',
  'account.tokens': { one: '{count} token de la API', other: '{count} tokens de la API' },
  'account.logout': 'Cerrar sesión',
  'account.password.title': 'Cambiar la contraseña',
  'account.sessions.title': 'Dispositivos conectados',
  'account.sessions.current': 'este dispositivo',
  'account.sessions.created': 'Entró el',
  'account.sessions.lastSeen': 'usado el',
  'account.sessions.count': { one: '{count} dispositivo', other: '{count} dispositivos' },
  'account.sessions.server': 'servidor {server}',
  'account.sessions.endOthers': 'Cerrar sesión en los otros dispositivos',
  'account.sessions.none': 'No hay otros dispositivos conectados.',
  'flash.passwordChanged': 'La contraseña se ha cambiado.',
  'flash.sessionsEnded': {
    one: 'Has salido de la cuenta en {count} dispositivo.',
    other: 'Has salido de la cuenta en {count} dispositivos.'
  }
}
