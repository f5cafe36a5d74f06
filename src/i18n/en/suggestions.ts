import type { Translations } from '../catalogue.ts'
import type { suggestionTexts as pt } from '../pt/suggestions.ts'

export const suggestionTexts: Translations<typeof pt> = {
  'suggestions.title': 'Your regulars',
  'suggestions.lead': 'Suggestions from what you’ve bought. Nobody else sees them.',
  'suggestions.names': 'Suggestions',
  'suggestions.empty': 'Nothing yet. What you add to the list appears here.',
  'suggestions.none': 'Nothing that you usually buy begins like this.',
  'flash.forgotten': '“{name}” won’t be suggested again.',
  'usual.to': 'For the list “{list}”',
  'usual.there': 'already on the list',
  'usual.add': 'Add selected',
  'usual.js.one': 'Add 1 item',
  'usual.js.many': 'Add {count} items',
  'usual.forget': 'Stop suggesting the selected',
  'flash.usualThere': 'All of it was already on the list.',
  'flash.forgottenMany': {
    one: '{count} item won’t be suggested again.',
    other: '{count} items won’t be suggested again.'
  },
  'flash.notForgotten': 'It was no longer suggested, or was bought again meanwhile.'
}
