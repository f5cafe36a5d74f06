import type { Translations } from '../catalogue.ts'
import type { searchTexts as pt } from '../pt/search.ts'

export const searchTexts: Translations<typeof pt> = {
  'search.title': 'Search the lists',
  'search.label': 'Item, shop or note',
  'search.submit': 'Search',
  'search.none': 'No results for “{query}”. Try fewer letters.',
  'search.more': 'There are more. Type more letters to find them.',
  'search.done': 'in the basket',
  'search.away': 'archived list'
}
