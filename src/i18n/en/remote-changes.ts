import type { Translations } from '../catalogue.ts'
import type { remoteChangeTexts as pt } from '../pt/remote-changes.ts'

export const remoteChangeTexts: Translations<typeof pt> = {
  'news.guest': 'A guest',
  'news.somebody': 'Somebody',
  'news.js.added': 'New on the list: {names}',
  'news.js.addedBy': '{who} added {names}',
  'news.js.addedCount': '{count} new items',
  'news.js.addedCountBy': '{who} added {count}',
  'news.js.changeCount': '{count} changes',
  'news.js.ticked': 'In the basket: {names}',
  'news.js.tickedBy': '{who} ticked {names}',
  'news.js.unticked': 'Back on the list: {names}',
  'news.js.untickedBy': '{who} put {names} back on the list',
  'news.js.edited': 'Changed: {names}',
  'news.js.editedBy': '{who} changed {names}',
  'news.js.removed': 'Off the list: {names}',
  'news.js.removedBy': '{who} removed {names}'
}
