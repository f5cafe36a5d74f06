import type { FastifyRequest } from 'fastify'
import { getRequestLanguage } from '../../../http/request/language.ts'
import { sortItemsByAisle } from '../../../lists/aisles/groups.ts'
import { toProductKey } from '../../../lists/aisles/product-key.ts'
import type { Item } from '../../../lists/items/service.ts'
import { formatItemAsQuickEntry } from '../../../lists/quick-entry/format.ts'
import type { ListSuggestionService } from '../../../lists/suggestions/list-service.ts'

const MAX_OFFERED_REGULARS = 12

/** Builds the regulars that an empty list offers, with one button each. Returns null if there are none. */
export async function buildRegularsOffer(
  listSuggestionService: ListSuggestionService,
  request: FastifyRequest,
  items: readonly Item[]
) {
  const found = await listSuggestionService.suggest(request.db, request.list, '', MAX_OFFERED_REGULARS)
  if (!found?.suggestions.length) return null
  const language = getRequestLanguage(request)
  const toBuy = new Set(items.flatMap(({ name, doneAt }) => (doneAt === null ? toProductKey(name) : [])))
  // Not by rank, which an addition changes: the buttons must stay where they are.
  const byName = found.suggestions.toSorted((a, b) => a.name.localeCompare(b.name, language))
  return {
    lastTripCount: await found.countLastTrip(),
    items: sortItemsByAisle(byName).map(suggestion => ({
      name: suggestion.name,
      entry: formatItemAsQuickEntry({ ...suggestion, note: '', done: false }, language),
      isOnList: toBuy.has(toProductKey(suggestion.name))
    }))
  }
}
