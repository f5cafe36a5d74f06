import type { Texts } from '../../i18n/catalogue.ts'
import type { tokens as pt } from './texts.pt.ts'

export const tokens: Texts<typeof pt> = {
  'label.tokenScope': 'Permisos',
  'label.tokenDays': 'Caducidad',
  'field.days': 'Escribe un número entero de días, de 0 a {max}; 0 es sin caducidad.',
  'tokens.title': 'Tokens de la API',
  'tokens.lead': 'Con un token, un programa tuyo usa tus listas sin saber tu contraseña.',
  'tokens.docs': 'Cómo se usa la API',
  'tokens.none': 'Todavía no hay tokens.',
  'tokens.made': 'Creado el',
  'tokens.expires': 'caduca el',
  'tokens.endless': 'sin caducidad',
  'tokens.used': 'usado el',
  'tokens.unused': 'nunca usado',
  'tokens.scope.read': 'ver',
  'tokens.scope.write': 'ver y cambiar',
  'tokens.days': { one: '{count} día', other: '{count} días' },
  'tokens.revoke': 'Revocar',
  'tokens.revokeOne': 'Revocar el token «{name}»',
  'tokens.new': 'Crear un token',
  'tokens.submit': 'Crear token',
  'tokens.hint.name': 'El nombre del programa, o del dispositivo en el que está.',
  'tokens.hint.password': 'El token dura más que esta sesión: por eso se pide la contraseña.',
  'tokens.shown.title': 'Tu token «{name}»',
  'tokens.shown.text': 'Cópialo ahora: no se vuelve a mostrar. Quien lo tenga usa tus listas.',
  'tokens.shown.label': 'Token',
  'tokens.shown.back': 'Ya lo he copiado',
  'tokens.full': 'Tienes {max} tokens, que es el máximo. Revoca los que ya no usas.',
  'tokens.again': 'Este formulario ya había creado un token, que está en uso. Pulsa otra vez para crear otro más.',
  'flash.tokenRevoked': 'El token se ha revocado. El programa que lo usaba ya no entra.',
  'flash.tokenGone': 'Ese token ya no existía.'
}
