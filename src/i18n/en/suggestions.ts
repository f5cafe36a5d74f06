import type { Translations } from '../catalogue.ts'
import type { suggestionTexts as pt } from '../pt/suggestions.ts'

export const suggestionTexts: Translations<typeof pt> = {
  'suggestions.title': 'Regulars',
  'suggestions.lead': 'Suggestions from what you’ve bought. Nobody else sees them.',
  'suggestions.names': 'Suggestions',
  'suggestions.empty': 'Nothing yet. What you add to the list appears here.',
  'suggestions.none': 'Nothing that you usually buy begins like this.',
  'flash.forgotten': '“{name}” won’t be suggested again.',
  'usual.to': 'For the list “{list}”',
  'usual.there': 'already on the list',
  'usual.add': 'Add selected',
  'usual.forget': 'Don’t suggest these',
  'flash.usualThere': 'All of it was already on the list.',
  'flash.forgottenMany': {
    one: '{count} item won’t be suggested again.',
    other: '{count} items won’t be suggested again.'
  },
  'flash.notForgotten': 'It was no longer suggested, or was bought again meanwhile.',
  'suggestions.leadShared': 'Suggestions from what was bought on this list. Everybody on it sees the same.',
  'suggestions.emptyShared': 'Nothing yet. What is bought on this list appears here.',
  'usual.js.add': { one: 'Add {count} item', other: 'Add {count} items' },
  'usual.onList': 'Already on the list',
  'usual.offer': 'Tap to add',
  'usual.close': 'Close the suggestions',
  'usual.again': 'Same as last time ({count})'
}
