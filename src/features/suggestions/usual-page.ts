import type { FastifyInstance, FastifyReply, FastifyRequest } from 'fastify'
import { listDisplayName } from '../../http/auth/list-access.ts'
import { getFormBody } from '../../http/request/body-parser.ts'
import { getRequestLanguage, getRequestTranslator } from '../../http/request/language.ts'
import { getSearchText, searchForm } from '../../http/request/search-form.ts'
import { formIdempotencyKey, rejectForm } from '../../http/response/form-actions.ts'
import { type FormErrors, NO_ERRORS, sendRouteOutcome } from '../../http/response/respond.ts'
import { foldItemName } from '../../lists/items/known-names.ts'
import { formatItemQuantityLabel } from '../../lists/items/quantity.ts'
import { type ItemService, toNewItem } from '../../lists/items/service.ts'
import { parseQuickEntryText } from '../../lists/quick-entry/entries.ts'
import { formatItemAsQuickEntry } from '../../lists/quick-entry/format.ts'
import type { ParsedLine } from '../../lists/quick-entry/line.ts'
import { parseEpochMs } from '../../lists/suggestions/schema.ts'
import { generateRandomId } from '../../shared/crypto.ts'
import { badRequestError, notFoundError } from '../../shared/errors.ts'
import type { AnyFormDefinition, RawFormValues } from '../../shared/form-schema.ts'
import { removeSuggestedNames, type SuggestionRemovalDeps } from './remove-names.ts'

const USUAL_ITEMS_PATH = '/habituais'
/** The number of usual purchases shown. Further ones are found by searching. */
const PAGE_SIZE = 60

/** Each `entry` is a checkbox with an item as a line of text. `seen` is when the latest of them was bought. */
const usualForm: AnyFormDefinition = { fields: {}, hidden: ['operation', 'seen'], repeated: ['entry'] }

interface UsualItemsDeps extends SuggestionRemovalDeps {
  itemService: ItemService
}

/**
 * Registers the page of an account's usual purchases, with checkboxes and a button that adds the selected ones to the
 * list.
 */
export function registerUsualItemsRoutes(
  scope: FastifyInstance,
  { suggestionService, shopService, itemService }: UsualItemsDeps
): void {
  const renderPage = async (request: FastifyRequest, reply: FastifyReply, query: string, formErrors: FormErrors) => {
    const { db, list } = request
    const view = await itemService.findListView(db, list)
    if (!view) throw notFoundError()
    const lang = getRequestLanguage(request)
    const names = await suggestionService.suggest(db, list.actorId, query, PAGE_SIZE)
    const toBuy = new Set(view.items.filter(({ doneAt }) => doneAt === null).map(({ name }) => foldItemName(name)))
    const rows = names.map(suggestion => ({
      ...suggestion,
      amount: formatItemQuantityLabel(suggestion.thousandths, suggestion.unit, lang),
      entry: formatItemAsQuickEntry({ ...suggestion, note: '', done: false }, lang),
      isOnList: toBuy.has(foldItemName(suggestion.name))
    }))
    return reply.page('items/suggestions', {
      base: list.base,
      list: listDisplayName(request, view.list),
      search: searchForm.fields,
      query,
      offered: rows.filter(({ isOnList }) => !isOnList),
      onList: rows.filter(({ isOnList }) => isOnList),
      hasMore: names.length === PAGE_SIZE,
      seen: Math.max(0, ...names.map(({ boughtAt }) => boughtAt)),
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

  scope.post(USUAL_ITEMS_PATH, options, async (request, reply) => {
    const { db, list } = request
    const fields = getFormBody(request)
    const entries = parseSelectedEntries(fields)
    if (entries.length === 0) return rejectEmptySelection(request, reply)
    // The idempotency key includes the items, because the user may go back to the page and select others.
    const key = formIdempotencyKey(fields, 'usual', ...getEntryValues(fields).map(String))
    const result = await itemService.addEnteredItems(db, list, entries.map(toNewItem), {
      key,
      merge: true,
      isWritten: true
    })
    if (result.status === 'again') {
      // Another user added them first, or the page was out of date.
      return sendRouteOutcome(request, reply, {
        redirectTo: `${list.base}/`,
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
      redirectTo: `${list.base}/`,
      flash: {
        kind: 'success',
        key: 'flash.filled',
        params: { count: result.items.length },
        undo: { path: `${list.base}/anular`, version }
      },
      json: { status, version }
    })
  })

  scope.post(`${USUAL_ITEMS_PATH}/esquecer`, options, async (request, reply) => {
    const fields = getFormBody(request)
    const names = parseSelectedEntries(fields).map(({ name }) => name)
    if (names.length === 0) return rejectEmptySelection(request, reply)
    const { db, list } = request
    const seenAt = parseEpochMs(fields.seen) ?? 0
    const forgotten = await removeSuggestedNames({ suggestionService, shopService }, db, list.actorId, names, seenAt)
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

/**
 * Parses the selected checkboxes as items.
 * @throws AppError bad_field for values that the page never sends
 */
function parseSelectedEntries(fields: RawFormValues): ParsedLine[] {
  const texts = getEntryValues(fields)
  if (texts.length > PAGE_SIZE) throw badRequestError('bad_field')
  return texts.flatMap(text => {
    const parsed = typeof text === 'string' ? parseQuickEntryText(text) : undefined
    if (!parsed?.ok) throw badRequestError('bad_field')
    return parsed.entries
  })
}
