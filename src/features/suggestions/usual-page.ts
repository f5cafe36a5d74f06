import type { FastifyInstance, FastifyReply, FastifyRequest } from 'fastify'
import { requireExistingList } from '../../http/auth/list-access.ts'
import { getFormBody } from '../../http/request/body-parser.ts'
import { getInputLanguage, getRequestTranslator } from '../../http/request/language.ts'
import { toShopQuery } from '../../http/request/shop-query.ts'
import { toAddedRowsJson } from '../../http/response/added-rows.ts'
import { sendConfirmation } from '../../http/response/confirmation.ts'
import { formIdempotencyKey, rejectAction, rejectForm } from '../../http/response/form-actions.ts'
import { type FormErrors, NO_ERRORS, sendRedirect, sendRejection } from '../../http/response/respond.ts'
import type { MessageDescriptor } from '../../i18n/index.ts'
import { isSuccess } from '../../lists/changes/results.ts'
import type { HistoryService } from '../../lists/history/service.ts'
import { parseListVersion } from '../../lists/ids.ts'
import {
  type AddedItem,
  type Item,
  listRowChanges,
  type NewItem,
  type TypedRequest,
  toNewItem
} from '../../lists/items/service.ts'
import type { ListSuggestionService } from '../../lists/suggestions/list-service.ts'
import { listOfferKeys, toOfferKey } from '../../lists/suggestions/offers.ts'
import { parseEpochMs } from '../../lists/suggestions/schema.ts'
import { MAX_SHOWN_REGULARS } from '../../lists/suggestions/tiles.ts'
import { decodeRow } from '../../model/row/columns.ts'
import { getOwnAmounts, listDishNeeds } from '../../model/row/row.ts'
import { findSnoozeEnd } from '../../model/row/timing.ts'
import { isInShopView } from '../../model/shops/shop-view.ts'
import { badRequestError, nothingToUndoError } from '../../shared/errors.ts'
import { type AnyFormDefinition, type RawFormValues, rawValue } from '../../shared/form-schema.ts'
import { MAX_QUICK_ENTRY_LINES, parseQuickEntryText } from '../../text/entries.ts'
import type { ParsedLine } from '../../text/items/line.ts'
import { removeSuggestedNames, type SuggestionRemovalDeps } from './remove-names.ts'
import { renderTileSheet, type TileSheetDeps, toRepeatedItem } from './sheet-html.ts'
import { buildSheetUrl, parseSheetState, SHEET_PATH, toTileId, withAddedVersion } from './sheet-state.ts'

/**
 * Each `entry` is an item as a line of text. `seen` is when the latest of them was bought. `trip` is the list's version
 * for repeating those purchases of its last trip that are in `picked`; commas may join their ids. `undo` is the version of
 * a tile's addition, a colon and the product's name. `added`, `loja` and `q` are the sheet's state.
 *
 * A change that waits in a browser may have `until` in place of `trip`, and then repeats the whole trip.
 */
const usualForm: AnyFormDefinition = {
  fields: {},
  hidden: ['operation', 'seen', 'until', 'trip', 'undo', 'added', 'loja', 'vista', 'q'],
  repeated: ['entry', 'picked']
}

interface UsualItemsDeps extends SuggestionRemovalDeps, TileSheetDeps {
  historyService: HistoryService
  listSuggestionService: ListSuggestionService
}

interface AdditionIdentity {
  key: string | undefined
  typed: TypedRequest
}

/** Returns the id of the tile that was pressed. A name's further tiles post with `?repeat=1` and so on. */
const getTileId = ({ query }: FastifyRequest, name: string): string =>
  toTileId(name, Number(/^\d{1,2}$/.exec(rawValue(query as RawFormValues, 'repeat')) ?? 0))

/** On a recipe's row, a tile sets what the household needs itself. */
function lacksOwnAmount(item: Item): boolean {
  const row = decodeRow(item)
  return listDishNeeds(row).length > 0 && getOwnAmounts(row).length === 0
}

/** Registers a list's sheet of tiles, and the routes of its forms. */
export function registerUsualItemsRoutes(scope: FastifyInstance, deps: UsualItemsDeps): void {
  const { listSuggestionService, itemService, historyService } = deps
  const options = { config: { form: usualForm, page: scope.prefix + SHEET_PATH } }

  const renderWithErrors = (request: FastifyRequest, reply: FastifyReply) => (formErrors: FormErrors) =>
    renderTileSheet(deps, reply, parseSheetState(getFormBody(request)), formErrors)

  /** Renders the page with an error, because nothing was selected. */
  const rejectEmptySelection = (request: FastifyRequest, reply: FastifyReply) =>
    sendRejection(reply, {
      status: 400,
      error: 'invalid',
      message: getRequestTranslator(request)('move.none'),
      page: renderWithErrors(request, reply)
    })

  scope.get<{ Querystring: RawFormValues }>(SHEET_PATH, { config: { requiredRole: 'writer' } }, (request, reply) =>
    renderTileSheet(deps, reply, parseSheetState(request.query), NO_ERRORS)
  )

  const addTrip = async (
    request: FastifyRequest,
    reply: FastifyReply,
    items: readonly NewItem[],
    key: string | undefined
  ) => {
    const { db, list } = request
    if (items.length === 0) return rejectEmptySelection(request, reply)
    const viewedShop = parseSheetState({ loja: getFormBody(request).vista }).shop
    const redirectTo = `${list.base}/${toShopQuery(viewedShop)}`
    // A regular brings its own shop, or none. The account's usual shop may come from a private list.
    const result = await itemService.add(db, list, { items, ifListed: 'report', shop: '', viewedShop }, { key })
    switch (result.status) {
      case 'applied':
      case 'replayed':
        return sendConfirmation(reply, {
          redirectTo,
          message: describeAddedRegulars(result.items, viewedShop),
          undoVersion: result.version,
          json: message => ({
            status: result.status,
            version: result.version,
            message,
            ...toAddedRowsJson(result.items)
          })
        })
      case 'allDuplicates':
        // Another user added them first, or the page was out of date.
        return sendConfirmation(reply, {
          redirectTo,
          message: { key: 'flash.usualThere' },
          json: message => ({ status: result.status, message, ...toAddedRowsJson(result.items) })
        })
      default:
        return rejectForm(reply, result.status, { page: renderWithErrors(request, reply) })
    }
  }

  /**
   * Adds a tile's product, unless the household has listed it in any amount or for any shop, and returns to the tile. One
   * of a product's tiles for several shops posts with `?shop`, and looks only at its own.
   */
  const addTile = async (request: FastifyRequest, reply: FastifyReply, item: NewItem, identity: AdditionIdentity) => {
    const { db, list } = request
    const state = parseSheetState(getFormBody(request))
    const listed = (await itemService.findListView(db, list))?.items ?? []
    const language = getInputLanguage(request)
    const key = toOfferKey({ ...item, isForShop: 'shop' in (request.query as RawFormValues) }, language)
    const isListed = listed.some(
      row =>
        row.doneAt === null &&
        !findSnoozeEnd(row, Date.now(), state.shop) &&
        listOfferKeys(row, language).includes(key) &&
        !lacksOwnAmount(row)
    )
    const { shop = '' } = state
    const shops = getFormBody(request).vista === undefined ? { shop } : { viewedShop: shop }
    // A request that was sent twice finds its own item.
    const result = isListed
      ? await itemService.replayTypedAddition(db, list, identity.key, identity.typed)
      : await itemService.add(db, list, { items: [item], ifListed: 'report', ...shops }, identity)
    const params = { type: item.name }
    if (!result || result.status === 'allDuplicates') {
      return sendRedirect(reply, {
        redirectTo: buildSheetUrl(list, state, getTileId(request, item.name)),
        flash: { kind: 'info', key: 'flash.again', params },
        json: { status: 'allDuplicates' }
      })
    }
    if (!isSuccess(result)) return rejectForm(reply, result.status, { page: renderWithErrors(request, reply) })
    const { status, version } = result
    return sendRedirect(reply, {
      redirectTo: buildSheetUrl(list, withAddedVersion(state, version), getTileId(request, item.name)),
      flash: { kind: 'success', key: 'flash.added', params },
      json: { status, version }
    })
  }

  scope.post(SHEET_PATH, options, (request, reply) => {
    const fields = getFormBody(request)
    const [entry, another] = parseSelectedEntries(fields) ?? []
    if (!entry || another) throw badRequestError('bad_field')
    const text = rawValue(fields, 'entry')
    // The idempotency key includes the text, because the user may go back to the page and press another tile.
    const key = formIdempotencyKey(fields, 'usual', text)
    return addTile(request, reply, toNewItem(entry), { key, typed: { text, variant: 'usual' } })
  })

  scope.post(`${SHEET_PATH}/anular`, { config: { ...options.config, readsHistory: true } }, async (request, reply) => {
    const { db, list } = request
    const fields = getFormBody(request)
    const state = parseSheetState(fields)
    const [, versionText, name = ''] = /^(\d+):(.{1,280})$/u.exec(rawValue(fields, 'undo')) ?? []
    const version = parseListVersion(versionText)
    if (version === undefined) throw badRequestError('bad_field')
    const result = await historyService.undo(db, list, version, formIdempotencyKey(fields, 'undo', version))
    if (result.status === 'notFound') throw nothingToUndoError()
    const redirectTo = buildSheetUrl(list, state, getTileId(request, name))
    if (!isSuccess(result)) return rejectAction(reply, result.status, { redirectTo })
    return sendRedirect(reply, {
      redirectTo,
      flash: { kind: 'success', key: 'undo.done' },
      json: { status: result.status, version: result.version }
    })
  })

  scope.post(`${SHEET_PATH}/repetir`, { config: { ...options.config, readsHistory: true } }, async (request, reply) => {
    const fields = getFormBody(request)
    const version = parseListVersion(fields.trip ?? fields.until)
    if (version === undefined) throw badRequestError('bad_field')
    const picked = parsePickedIds(fields)
    const selection = fields.trip === undefined ? undefined : picked
    const { db, list } = request
    const shown = await historyService.findSnapshot(db, list, version)
    const purchases = await listSuggestionService.findLastTrip(db, list, version, selection, shown?.items)
    const items = purchases.map(purchase => toRepeatedItem(purchase, getInputLanguage(request)))
    return addTrip(request, reply, items, formIdempotencyKey(fields, 'last trip', version, ...picked))
  })

  scope.post(`${SHEET_PATH}/esquecer`, options, async (request, reply) => {
    await requireExistingList(request)
    const fields = getFormBody(request)
    const names = parseSelectedEntries(fields)?.map(({ name }) => name)
    if (!names) throw badRequestError('bad_field')
    if (names.length === 0) return rejectEmptySelection(request, reply)
    const { db, list } = request
    const seenAt = parseEpochMs(fields.seen) ?? 0
    const forgotten =
      (await listSuggestionService.hide(db, list, names, seenAt)) ??
      (await removeSuggestedNames(deps, db, list.actorId, names, seenAt, list.language))
    return sendRedirect(reply, {
      redirectTo: buildSheetUrl(list, parseSheetState(fields)),
      flash:
        forgotten > 0
          ? { kind: 'success', key: 'flash.forgottenMany', params: { count: forgotten } }
          : { kind: 'info', key: 'flash.notForgotten' },
      json: { forgotten }
    })
  })
}

function describeAddedRegulars(items: readonly AddedItem[], viewedShop: string | undefined): MessageDescriptor {
  const kept = items.filter(({ status }) => status === 'duplicate').length
  const also: MessageDescriptor[] = kept > 0 ? [{ key: 'flash.manyKept', params: { count: kept } }] : []
  const elsewhere = listRowChanges(items).filter(({ row }) => row && !isInShopView(row, viewedShop)).length
  if (elsewhere > 0) also.push({ key: 'flash.forOtherShops', params: { count: elsewhere } })
  return { key: 'flash.filled', params: { count: listRowChanges(items).length }, also }
}

const parsePickedIds = ({ picked }: RawFormValues): Set<string> =>
  new Set([picked].flat().flatMap(ids => (typeof ids === 'string' ? ids.split(',') : [])))

const getEntryValues = ({ entry = [] }: RawFormValues): unknown[] => [entry].flat()

/** Parses the selected checkboxes as items. Returns undefined for values that the page never sends. */
function parseSelectedEntries(fields: RawFormValues): ParsedLine[] | undefined {
  const texts = getEntryValues(fields)
  if (texts.length > MAX_SHOWN_REGULARS) return undefined
  const entries: ParsedLine[] = []
  for (const text of texts) {
    const parsed = typeof text === 'string' ? parseQuickEntryText(text) : undefined
    if (!parsed?.ok) return undefined
    entries.push(...parsed.entries)
    if (entries.length > MAX_QUICK_ENTRY_LINES) return undefined
  }
  return entries
}
