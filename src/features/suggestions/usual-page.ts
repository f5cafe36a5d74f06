import type { FastifyInstance, FastifyReply, FastifyRequest } from 'fastify'
import { listDisplayName } from '../../http/auth/list-access.ts'
import { getFormBody } from '../../http/request/body-parser.ts'
import { getRequestLanguage, getRequestTranslator } from '../../http/request/language.ts'
import { getSearchText, searchForm } from '../../http/request/search-form.ts'
import { formIdempotencyKey, rejectForm } from '../../http/response/form-actions.ts'
import { type FormErrors, NO_ERRORS, sendRouteOutcome } from '../../http/response/respond.ts'
import { showsAisles, sortItemsByAisle, splitByAisle } from '../../lists/aisles/groups.ts'
import { toProductKey } from '../../lists/aisles/product-key.ts'
import { formatItemQuantityLabel } from '../../lists/amounts/quantity.ts'
import { parseListVersion } from '../../lists/ids.ts'
import { type ItemService, type NewItem, type TypedRequest, toNewItem } from '../../lists/items/service.ts'
import { parseQuickEntryText } from '../../lists/quick-entry/entries.ts'
import { formatItemAsQuickEntry } from '../../lists/quick-entry/format.ts'
import type { ParsedLine } from '../../lists/quick-entry/line.ts'
import type { ListSuggestionService } from '../../lists/suggestions/list-service.ts'
import { parseEpochMs } from '../../lists/suggestions/schema.ts'
import { generateRandomId } from '../../shared/crypto.ts'
import { badRequestError, notFoundError } from '../../shared/errors.ts'
import type { AnyFormDefinition, RawFormValues } from '../../shared/form-schema.ts'
import { removeSuggestedNames, type SuggestionRemovalDeps } from './remove-names.ts'

const USUAL_ITEMS_PATH = '/habituais'
/** The number of usual purchases shown. Further ones are found by searching. */
const PAGE_SIZE = 60

/**
 * Each `entry` is an item as a line of text. `seen` is when the latest of them was bought. `until` is the list's version
 * for repeating its last trip. `offer` marks the buttons of an empty list.
 */
const usualForm: AnyFormDefinition = {
  fields: {},
  hidden: ['operation', 'seen', 'until', 'offer'],
  repeated: ['entry']
}

interface UsualItemsDeps extends SuggestionRemovalDeps {
  itemService: ItemService
  listSuggestionService: ListSuggestionService
}

/**
 * Registers the page of a list's usual purchases, with checkboxes and a button that adds the selected ones to the
 * list.
 */
export function registerUsualItemsRoutes(
  scope: FastifyInstance,
  { suggestionService, listSuggestionService, shopService, itemService }: UsualItemsDeps
): void {
  const renderPage = async (request: FastifyRequest, reply: FastifyReply, query: string, formErrors: FormErrors) => {
    const { db, list } = request
    const view = await itemService.findListView(db, list)
    if (!view) throw notFoundError()
    const lang = getRequestLanguage(request)
    const found = await listSuggestionService.suggest(db, list, query, PAGE_SIZE)
    if (!found) throw notFoundError()
    const { isShared, suggestions } = found
    const toBuy = new Set(view.items.filter(({ doneAt }) => doneAt === null).map(({ name }) => toProductKey(name)))
    const rows = suggestions.map(suggestion => ({
      ...suggestion,
      amount: formatItemQuantityLabel(suggestion.thousandths, suggestion.unit, lang),
      entry: formatItemAsQuickEntry({ ...suggestion, note: '', done: false }, lang),
      isOnList: toBuy.has(toProductKey(suggestion.name))
    }))
    const offered = rows.filter(({ isOnList }) => !isOnList)
    const byName = offered.toSorted((a, b) => a.name.localeCompare(b.name, lang))
    return reply.page('items/suggestions', {
      base: list.base,
      list: listDisplayName(request, view.list),
      search: searchForm.fields,
      query,
      isShared,
      hasOffers: offered.length > 0,
      groups: showsAisles(view.list, rows)
        ? splitByAisle(sortItemsByAisle(byName))
        : [{ aisle: undefined, items: offered }],
      version: view.list.version,
      lastTripCount: await found.countLastTrip(),
      onList: rows.filter(({ isOnList }) => isOnList),
      hasMore: suggestions.length === PAGE_SIZE,
      seen: Math.max(0, ...suggestions.map(({ boughtAt }) => boughtAt)),
      operation: generateRandomId(),
      ...formErrors
    })
  }

  const options = { config: { form: usualForm, page: scope.prefix + USUAL_ITEMS_PATH } }

  /** Renders the page with an error, because nothing was selected. */
  const rejectEmptySelection = (request: FastifyRequest, reply: FastifyReply) =>
    sendRouteOutcome(request, reply, {
      status: 400,
      error: 'invalid',
      message: getRequestTranslator(request)('move.none'),
      page: formErrors => renderPage(request, reply, '', formErrors)
    })

  scope.get<{ Querystring: RawFormValues }>(
    USUAL_ITEMS_PATH,
    { config: { requiredRole: 'writer' } },
    (request, reply) => renderPage(request, reply, getSearchText(request.query), NO_ERRORS)
  )

  /** @param items undefined if `typed` cannot be parsed, although an earlier release may have accepted it */
  const addAndRespond = async (
    request: FastifyRequest,
    reply: FastifyReply,
    items: readonly NewItem[] | undefined,
    { key, typed, redirectTo }: { key: string | undefined; typed?: TypedRequest; redirectTo: string }
  ) => {
    const { db, list } = request
    if (items?.length === 0) return rejectEmptySelection(request, reply)
    // A regular brings its own shop, or none. The account's usual shop may come from a private list.
    const result = items
      ? await itemService.add(db, list, { items, ifListed: 'report', shop: '' }, { key, typed })
      : typed && (await itemService.replayTypedAddition(db, list, key, typed))
    if (!result) throw badRequestError('bad_field')
    if (result.status === 'again') {
      // Another user added them first, or the page was out of date.
      return sendRouteOutcome(request, reply, {
        redirectTo,
        flash: { kind: 'info', key: 'flash.usualThere' },
        json: { status: result.status }
      })
    }
    if (!('items' in result)) {
      return rejectForm(request, reply, result.status, {
        page: formErrors => renderPage(request, reply, '', formErrors)
      })
    }
    const { status, version } = result
    return sendRouteOutcome(request, reply, {
      redirectTo,
      flash: {
        kind: 'success',
        key: 'flash.filled',
        params: { count: result.items.length },
        undo: { path: `${list.base}/anular`, version }
      },
      json: { status, version }
    })
  }

  scope.post(USUAL_ITEMS_PATH, options, (request, reply) => {
    const fields = getFormBody(request)
    const texts = getEntryValues(fields).map(String)
    return addAndRespond(request, reply, parseSelectedEntries(fields)?.map(toNewItem), {
      // The idempotency key includes the items, because the user may go back to the page and select others.
      key: formIdempotencyKey(fields, 'usual', ...texts),
      typed: { text: texts.join('\n'), variant: 'usual' },
      redirectTo: `${request.list.base}/${fields.offer === undefined ? '' : '?habituais=1'}`
    })
  })

  scope.post(`${USUAL_ITEMS_PATH}/repetir`, options, async (request, reply) => {
    const fields = getFormBody(request)
    const version = parseListVersion(fields.until)
    if (version === undefined) throw badRequestError('bad_field')
    const purchases = await listSuggestionService.findLastTrip(request.db, request.list, version)
    const items = purchases.map(({ name, thousandths, unit, shop, note }) => ({ name, thousandths, unit, shop, note }))
    return addAndRespond(request, reply, items, {
      key: formIdempotencyKey(fields, 'last trip', version),
      redirectTo: `${request.list.base}/`
    })
  })

  scope.post(`${USUAL_ITEMS_PATH}/esquecer`, options, async (request, reply) => {
    const fields = getFormBody(request)
    const names = parseSelectedEntries(fields)?.map(({ name }) => name)
    if (!names) throw badRequestError('bad_field')
    if (names.length === 0) return rejectEmptySelection(request, reply)
    const { db, list } = request
    const seenAt = parseEpochMs(fields.seen) ?? 0
    const forgotten =
      (await listSuggestionService.hide(db, list, names, seenAt)) ??
      (await removeSuggestedNames({ suggestionService, shopService }, db, list.actorId, names, seenAt))
    return sendRouteOutcome(request, reply, {
      redirectTo: list.base + USUAL_ITEMS_PATH,
      flash:
        forgotten > 0
          ? { kind: 'success', key: 'flash.forgottenMany', params: { count: forgotten } }
          : { kind: 'info', key: 'flash.notForgotten' },
      json: { forgotten }
    })
  })
}

const getEntryValues = ({ entry = [] }: RawFormValues): unknown[] => [entry].flat()

/** Parses the selected checkboxes as items. Returns undefined for values that the page never sends. */
function parseSelectedEntries(fields: RawFormValues): ParsedLine[] | undefined {
  const texts = getEntryValues(fields)
  if (texts.length > PAGE_SIZE) return undefined
  const entries: ParsedLine[] = []
  for (const text of texts) {
    const parsed = typeof text === 'string' ? parseQuickEntryText(text) : undefined
    if (!parsed?.ok) return undefined
    entries.push(...parsed.entries)
  }
  return entries
}
