import type { Translations } from '../catalogue.ts'
import type { accountDataTexts as pt } from '../pt/account-data.ts'

export const accountDataTexts: Translations<typeof pt> = {
  'data.title': 'Mis datos',
  'data.what': 'Descargar una copia, borrar la cuenta',
  'data.text':
    'La copia tiene todo lo que aquí se sabe de ti: la cuenta, las listas, su historial y las sesiones. No lleva la contraseña.',
  'data.copy': 'Descargar una copia (JSON)',
  'data.pictures': 'Descargar las fotos (ZIP)',
  'data.leave': 'Borrar la cuenta',
  'leave.title': '¿Borrar la cuenta?',
  'leave.text': {
    one: 'Se borra la cuenta {email}: las listas sin otros miembros, con {count} artículo, su historial y las sesiones en todos los dispositivos.',
    other:
      'Se borra la cuenta {email}: las listas sin otros miembros, con {count} artículos, su historial y las sesiones en todos los dispositivos.'
  },
  'leave.inherited': {
    one: 'Esta lista compartida se conserva y cambia de dueño:',
    other: 'Estas listas compartidas se conservan y cambian de dueño:'
  },
  'leave.heir': '«{list}» pasa a {name}.',
  'leave.forever': 'Ni siquiera quien gestiona este sitio puede deshacerlo.',
  'leave.copy': 'Antes puedes descargar una copia de todo (JSON)',
  'leave.submit': 'Borrar la cuenta para siempre',
  'leave.stay': 'Conservar la cuenta',
  'flash.accountDeleted': 'La cuenta se ha borrado, con todo lo que tenía.'
}
