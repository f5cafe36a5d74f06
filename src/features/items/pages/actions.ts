import type { FastifyInstance, FastifyReply, FastifyRequest } from 'fastify'
import { getFormBody } from '../../../http/request/body-parser.ts'
import { getRequestLanguage, getRequestTranslator } from '../../../http/request/language.ts'
import type { ServiceRejectionReason } from '../../../http/response/error-map.ts'
import type { FlashActionButton } from '../../../http/response/flash.ts'
import { getRawFormIdempotencyKey, rejectAction } from '../../../http/response/form-actions.ts'
import { sendRouteOutcome } from '../../../http/response/respond.ts'
import { type Language, type MessageDescriptor, translateMessage } from '../../../i18n/index.ts'
import { formatQuantityWithUnit, parseUnitField, QUANTITY_SCALE } from '../../../lists/amounts/quantity.ts'
import type { ItemChange } from '../../../lists/changes/diff.ts'
import type { HistoryService } from '../../../lists/history/service.ts'
import { parseListVersion, parseNumericId } from '../../../lists/ids.ts'
import type { Item, ItemService } from '../../../lists/items/service.ts'
import { badRequestError, nothingToUndoError } from '../../../shared/errors.ts'
import { readButtonPress } from '../forms/button-press.ts'
import { saveSubmittedTicks, saveTicksSentWithOtherAction } from '../forms/checkboxes.ts'
import { buildListUrlWithDraft } from '../forms/filter.ts'
import {
  getRowButtonIdempotencyKey,
  hasTickFields,
  itemRowButtonsForm,
  parseItemIdAndQuantity,
  parseItemIdAndQuantityDelta,
  parseItemIdVersionPairs
} from '../forms/row-forms.ts'
import { describeNewTotal } from '../presenters/edit-response.ts'
import { rejectOutdatedButton } from '../presenters/outdated-button.ts'
import { buildKeepRestOffer } from '../presenters/raised-quantities.ts'
import { respondItemsAlreadyRemoved } from '../presenters/removed-items.ts'

interface ListActionDeps {
  itemService: ItemService
  historyService: HistoryService
}

/**
 * Registers the buttons of a list: tick, change quantity, delete, clear and undo. Each makes one change under an
 * idempotency key.
 */
export function registerItemButtonRoutes(
  scope: FastifyInstance,
  { itemService, historyService }: ListActionDeps
): void {
  // These responses are too short to be worth compressing.
  const options = {
    compress: false,
    config: { form: itemRowButtonsForm, page: `${scope.prefix}/`, idempotencyKey: getRawFormIdempotencyKey }
  } as const

  /** Returns the URL of the page on which the button was pressed: the list with its filter, or the item's own page. */
  const getReturnUrl = (request: FastifyRequest): string => {
    const { list } = request
    const fields = getFormBody(request)
    const itemId = parseNumericId(fields.artigo)
    return itemId === undefined ? buildListUrlWithDraft(list, fields) : `${list.base}/artigo/${itemId}`
  }

  const reject = (request: FastifyRequest, reply: FastifyReply, reason: ServiceRejectionReason) =>
    rejectAction(request, reply, reason, { redirectTo: getReturnUrl(request) })

  /**
   * Redirects back with a message and an undo button. `version` is that of the change; undefined if nothing changed.
   */
  const respondDone = (
    request: FastifyRequest,
    reply: FastifyReply,
    version: number | undefined,
    { key, params, also, action }: MessageDescriptor & { action?: FlashActionButton | undefined },
    json: object
  ) =>
    sendRouteOutcome(request, reply, {
      redirectTo: getReturnUrl(request),
      flash: {
        kind: version === undefined ? 'info' : 'success',
        key,
        also,
        ...(params ? { params } : {}),
        ...(action && { action }),
        ...(version === undefined ? {} : { undo: { path: `${request.list.base}/anular`, version } })
      },
      json:
        version === undefined ? { ...json, message: getRequestTranslator(request)(key, params) } : { ...json, version }
    })

  scope.post('/marcar', options, async (request, reply) => {
    const fields = getFormBody(request)
    if (!hasTickFields(fields)) throw badRequestError()
    const saved = await saveSubmittedTicks(itemService, request)
    if (!saved && fields.artigo !== undefined)
      return sendRouteOutcome(request, reply, { redirectTo: getReturnUrl(request) })
    if (!saved) return respondDone(request, reply, undefined, { key: 'flash.nothingTicked' }, { status: 'done' })
    if (!('missing' in saved)) return reject(request, reply, saved.status)
    const { status, version, missing, requestedIds, message } = saved
    if (missing.length === requestedIds.length) {
      return respondItemsAlreadyRemoved(historyService, request, reply, missing, { status, missing })
    }
    const offer = await buildKeepRestOffer(historyService, request, saved)
    if (!offer) return respondDone(request, reply, version, message, { status, missing })
    return sendRouteOutcome(request, reply, {
      redirectTo: getReturnUrl(request),
      flash: {
        kind: 'success',
        ...message,
        also: [...(message.also ?? []), offer.message],
        undo: { path: `${request.list.base}/anular`, version },
        ...(offer.action && { action: offer.action })
      },
      json: {
        status,
        missing,
        version,
        quantityRaised: true,
        message: translateMessage(getRequestTranslator(request), offer.message)
      }
    })
  })

  scope.post('/quantidade', options, async (request, reply) => {
    const { db, list } = request
    const fields = getFormBody(request)
    const step = parseItemIdAndQuantityDelta(fields.step) ?? parseItemIdAndQuantity(fields.step)
    if (!step) throw badRequestError()
    const { id } = step
    const also = await saveTicksSentWithOtherAction(itemService, request)
    const result =
      'delta' in step
        ? await itemService.adjust(
            db,
            list,
            id,
            step.delta,
            getRowButtonIdempotencyKey(fields, 'adjust', id, step.delta),
            { unit: fields.step_unit === undefined ? undefined : parseUnitField(fields.step_unit).value }
          )
        : await itemService.setAmount(
            db,
            list,
            id,
            { thousandths: step.value, unit: step.unit },
            readButtonPress(request, 'edit', id, step.value)
          )
    if (result.status === 'outdated') return rejectOutdatedButton(request, reply, result)
    if (result.status === 'notThere') {
      return respondItemsAlreadyRemoved(historyService, request, reply, [id], { status: 'done', found: false })
    }
    if (!('version' in result) || result.status === 'conflict') return reject(request, reply, result.status)
    const { status, version } = result
    const item = await itemService.find(db, list, id)
    const thousandths = 'thousandths' in result ? result.thousandths : (item?.thousandths ?? 0)
    const amount = formatQuantityWithUnit(thousandths, item?.unit ?? '', getRequestLanguage(request))
    const price = 'report' in result && result.report ? describeNewTotal(request, id, result.report) : undefined
    const params = { type: item?.name ?? '', amount }
    const message = { key: 'list.js.counted' as const, params, also: [...(price?.also ?? []), ...(also ?? [])] }
    return respondDone(
      request,
      reply,
      version,
      { ...message, action: price?.action },
      {
        status,
        found: true,
        thousandths,
        amount,
        // A new quantity comes from a message's button, and the script has no text of its own for that.
        ...('value' in step && { message: translateMessage(getRequestTranslator(request), message) })
      }
    )
  })

  scope.post('/apagar', options, async (request, reply) => {
    const fields = getFormBody(request)
    const id = parseNumericId(fields.id)
    const also = await saveTicksSentWithOtherAction(itemService, request)
    const respondNotFound = () =>
      respondDone(request, reply, undefined, { key: 'flash.notThere', also }, { deleted: false })
    if (id === undefined) return respondNotFound()
    const { db, list } = request
    const item = await itemService.find(db, list, id)
    const result = await itemService.removeItems(db, list, [id], getRowButtonIdempotencyKey(fields, 'remove', id))
    if (result.status === 'notThere') return respondNotFound()
    if (!('version' in result)) return reject(request, reply, result.status)
    // A retried request no longer finds the item, and so cannot name it.
    const message: MessageDescriptor = item
      ? { key: 'list.js.removed', params: { type: item.name } }
      : { key: 'flash.deleted' }
    return respondDone(request, reply, result.version, { ...message, also }, { deleted: true })
  })

  scope.post('/limpar', options, async (request, reply) => {
    const fields = getFormBody(request)
    const seenItems = parseItemIdVersionPairs(fields.was)
    if (!seenItems || fields.was === undefined) throw badRequestError()
    const also = await saveTicksSentWithOtherAction(itemService, request)
    const respondNothingCleared = (json: object) =>
      respondDone(
        request,
        reply,
        undefined,
        { key: 'flash.nothingCleared', also },
        { status: 'done', removed: [], ...json }
      )
    if (seenItems.length === 0) return respondNothingCleared({ kept: [] })
    const result = await itemService.clear(
      request.db,
      request.list,
      seenItems,
      getRowButtonIdempotencyKey(fields, 'clear')
    )
    if (result.status === 'nothing') return respondNothingCleared({ kept: result.kept })
    if (!('removed' in result)) return reject(request, reply, result.status)
    const { status, version, removed, kept } = result
    if (removed.length === 0) return respondNothingCleared({ status, kept })
    const message = { key: 'flash.cleared' as const, params: { count: removed.length }, also }
    return respondDone(request, reply, version, message, { status, removed, kept })
  })

  scope.post('/anular', { ...options, config: { ...options.config, readsHistory: true } }, async (request, reply) => {
    const fields = getFormBody(request)
    const version = parseListVersion(fields.version)
    if (version === undefined) throw badRequestError()
    const result = await historyService.undo(
      request.db,
      request.list,
      version,
      getRowButtonIdempotencyKey(fields, 'undo', version)
    )
    // The checkboxes are saved after the undo, so that a box that was pressed since wins over it.
    const removedNotices = await saveTicksSentWithOtherAction(itemService, request)
    if (result.status === 'notThere') throw nothingToUndoError()
    if (!('version' in result)) return reject(request, reply, result.status)
    const { db, list } = request
    const message = await buildUndoMessage(result, getRequestLanguage(request), id => itemService.find(db, list, id))
    return sendRouteOutcome(request, reply, {
      redirectTo: getReturnUrl(request),
      flash: { kind: 'success', ...message, also: [...(message.also ?? []), ...(removedNotices ?? [])] },
      json: {
        status: result.status,
        message: translateMessage(getRequestTranslator(request), message),
        change: result.version
      }
    })
  })
}

/**
 * Builds the message after an undo. It names the author of the undone change if that was another user, and the items
 * that were restored, removed or reverted: a single item by name, several by their count. `findItem` loads the fields
 * that the change does not store.
 */
async function buildUndoMessage(
  { items, who }: { items: readonly ItemChange[]; who?: string | undefined },
  language: Language,
  findItem: (id: number) => Promise<Item | undefined>
): Promise<MessageDescriptor> {
  const isRestored = ({ before, after }: ItemChange) => before === null && after?.doneAt === null
  const restored = items.filter(isRestored)
  const removed = items.filter(({ after }) => after === null)
  const others = items.filter(item => !isRestored(item) && item.after !== null)
  const also: MessageDescriptor[] = []
  for (const [key, [first, ...rest]] of [
    ['undo.asBefore', others],
    ['flash.untickedMany', restored],
    ['undo.removedMany', removed]
  ] as const) {
    const message =
      first &&
      (rest.length > 0
        ? { key, params: { count: rest.length + 1 } }
        : await describeItemAfterUndo(first, language, findItem))
    if (message) also.push(message)
  }
  return {
    ...(who === undefined ? { key: 'undo.done' } : { key: 'undo.doneOf', params: { who } }),
    ...(also.length > 0 && { also })
  }
}

async function describeItemAfterUndo(
  { id, before, after }: ItemChange,
  language: Language,
  findItem: (id: number) => Promise<Item | undefined>
): Promise<MessageDescriptor | undefined> {
  if (after === null) return { key: 'list.js.removed', params: { type: before?.name ?? '' } }
  const item = before === null ? after : await findItem(id)
  if (!item) return undefined
  const { name = '', thousandths = QUANTITY_SCALE, unit = '', doneAt = null } = item
  if (before === null || 'doneAt' in after)
    return { key: doneAt === null ? 'list.js.unticked' : 'list.js.ticked', params: { type: name } }
  return 'thousandths' in after
    ? { key: 'list.js.counted', params: { type: name, amount: formatQuantityWithUnit(thousandths, unit, language) } }
    : { key: 'undo.asBefore', params: { type: name, count: 1 } }
}
