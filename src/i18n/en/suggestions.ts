import type { Translations } from '../catalogue.ts'
import type { suggestionTexts as pt } from '../pt/suggestions.ts'

export const suggestionTexts: Translations<typeof pt> = {
  'suggestions.title': 'Regulars',
  'suggestions.lead': 'Suggestions from what you’ve bought. Nobody else sees them.',
  'suggestions.names': 'Suggestions',
  'suggestions.none': 'Nothing that you usually buy begins like this.',
  'flash.forgotten': '“{name}” won’t be suggested again.',
  'usual.forget': 'Don’t suggest these',
  'flash.usualThere': 'All of it was already on the list.',
  'flash.forgottenMany': {
    one: '{count} item won’t be suggested again.',
    other: '{count} items won’t be suggested again.'
  },
  'flash.notForgotten': 'It was no longer suggested, or was bought again meanwhile.',
  'suggestions.leadShared': 'Suggestions from what was bought on this list. Everybody on it sees the same.',
  'usual.js.add': { one: 'Add {count} item', other: 'Add {count} items' },
  'usual.again': 'Same as last time ({count})',
  'suggestions.open': 'Pick products',
  'tiles.done': 'Done',
  'tiles.hint': 'Tap to add, again to undo.',
  'tiles.sections': 'Sections',
  'tiles.otherLists': 'From your other lists',
  'tiles.other': 'DIY and other',
  'tiles.groceries': 'Go to food and drink',
  'tiles.found': 'Regulars found',
  'tiles.all': 'Show all products',
  'tiles.manage': 'Search or hide',
  'tiles.search': 'Search your regulars',
  'tiles.choose': 'Hide suggestions',
  'tiles.js.changed': '“{type}” has been changed since, so it stays on the list.',
  'tiles.js.offline': 'This needs a connection.'
}
