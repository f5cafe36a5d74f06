import type { FastifyRequest } from 'fastify'
import { getRequestLanguage } from '../../../http/request/language.ts'
import { sortItemsByAisle } from '../../../lists/aisles/groups.ts'
import { stemItemName } from '../../../lists/items/name-stems.ts'
import type { Item, ListInfo } from '../../../lists/items/service.ts'
import { formatItemAsQuickEntry } from '../../../lists/quick-entry/format.ts'
import type { ListSuggestionService } from '../../../lists/suggestions/list-service.ts'

const MAX_OFFERED_REGULARS = 12

/** Builds the regulars that an empty list offers, with one button each. Returns null if there are none. */
export async function buildRegularsOffer(
  listSuggestionService: ListSuggestionService,
  request: FastifyRequest,
  { list, items }: { list: ListInfo; items: readonly Item[] }
) {
  const { db } = request
  const { suggestions = [] } = (await listSuggestionService.suggest(db, request.list, '', MAX_OFFERED_REGULARS)) ?? {}
  if (suggestions.length === 0) return null
  const language = getRequestLanguage(request)
  const toBuy = new Set(items.flatMap(({ name, doneAt }) => (doneAt === null ? stemItemName(name) : [])))
  // Not by rank, which an addition changes: the buttons must stay where they are.
  const byName = suggestions.toSorted((a, b) => a.name.localeCompare(b.name, language))
  return {
    lastTripCount: (await listSuggestionService.findLastTrip(db, request.list, list.version)).length,
    items: sortItemsByAisle(byName).map(suggestion => ({
      name: suggestion.name,
      entry: formatItemAsQuickEntry({ ...suggestion, note: '', done: false }, language),
      isOnList: toBuy.has(stemItemName(suggestion.name))
    }))
  }
}
