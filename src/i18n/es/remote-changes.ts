import type { Translations } from '../catalogue.ts'
import type { remoteChangeTexts as pt } from '../pt/remote-changes.ts'

export const remoteChangeTexts: Translations<typeof pt> = {
  'news.guest': 'Un invitado',
  'news.somebody': 'Alguien',
  'news.js.added': 'Nuevo en la lista: {names}',
  'news.js.addedBy': '{who} ha añadido {names}',
  'news.js.addedCount': '{count} artículos nuevos',
  'news.js.addedCountBy': '{who} ha añadido {count}',
  'news.js.changeCount': '{count} cambios',
  'news.js.ticked': 'En la cesta: {names}',
  'news.js.tickedBy': '{who} ha puesto en la cesta {names}',
  'news.js.unticked': 'De vuelta en la lista: {names}',
  'news.js.untickedBy': '{who} ha vuelto a poner en la lista {names}',
  'news.js.edited': 'Modificado: {names}',
  'news.js.editedBy': '{who} ha cambiado {names}',
  'news.js.removed': 'Fuera de la lista: {names}',
  'news.js.removedBy': '{who} ha quitado {names}'
}
