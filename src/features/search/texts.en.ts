import type { Texts } from '../../i18n/catalogue.ts'
import type { search as pt } from './texts.pt.ts'

export const search: Texts<typeof pt> = {
  'search.title': 'Search the lists',
  'search.label': 'Item, shop or note',
  'search.submit': 'Search',
  'search.none': 'No results for “{query}”. Try fewer letters.',
  'search.more': 'There are more. Type more letters to find them.',
  'search.done': 'in the basket',
  'search.away': 'archived list'
}
