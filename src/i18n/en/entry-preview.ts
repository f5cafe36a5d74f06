import type { Translations } from '../catalogue.ts'
import type { entryPreviewTexts as pt } from '../pt/entry-preview.ts'

export const entryPreviewTexts: Translations<typeof pt> = {
  'preview.columns': 'Change the columns',
  'preview.js.heading': 'To add',
  'preview.js.title': 'Title',
  'preview.js.aside': 'Left out',
  'preview.js.listed': 'Already on the list',
  'preview.js.all': 'Select all',
  'preview.js.none': 'Select none',
  'preview.js.add': { one: 'Add {count} item', other: 'Add {count} items' },
  'preview.js.doubts': '{count} to check',
  'preview.js.makeNote': 'Make it a note',
  'preview.js.leaveOut': 'Leave it out',
  'preview.js.nothing': 'Select at least one item.',
  'preview.js.reading': 'Reading the table…',
  'preview.js.later': 'This table will be read when it is sent. You can add it now.',
  'preview.js.noColumns': 'Changing the columns needs a connection.',
  'offer.shop': { one: 'Make it a shop', other: 'Make them shops' },
  'flash.madeShop': {
    one: '{count} item is now bought at {shops}.',
    other: '{count} items are now bought at {shops}.'
  },
  'flash.noLabels': 'Nothing changed: those items were edited or deleted meanwhile.',
  'flash.note': 'Note: {note}.',
  'flash.doubt': 'Check “{text}”.',
  'flash.moreDoubts': 'Also check: {texts}.'
}
