import type { FastifyRequest } from 'fastify'
import { getFormBody } from '../../../http/request/body-parser.ts'
import { wantsJson } from '../../../http/request/language.ts'
import { appendMessages, type MessageDescriptor } from '../../../i18n/index.ts'
import { isSuccess, type NothingToDoResult } from '../../../lists/changes/results.ts'
import type { ChangeApplied, ChangeRejected, Item, ItemService } from '../../../lists/items/service.ts'
import { badRequestError } from '../../../shared/errors.ts'
import { getRowButtonIdempotencyKey, parseTickedAndUntickedIds } from './row-forms.ts'

type SaveTicksResult =
  | ChangeApplied<{ missing: number[]; ticked: Item[]; requestedIds: number[]; message: MessageDescriptor }>
  | ChangeRejected
  | NothingToDoResult

/**
 * Ticks and unticks items according to a request's checkboxes, under a separate idempotency key. Without scripts every
 * button of the list submits the checkboxes, so each button saves them first.
 */
export async function saveSubmittedTicks(itemService: ItemService, request: FastifyRequest): Promise<SaveTicksResult> {
  const { db, list } = request
  const fields = getFormBody(request)
  const ticks = parseTickedAndUntickedIds(fields)
  if (!ticks) throw badRequestError()
  const { done, open } = ticks
  const requestedIds = [...done, ...open]
  if (requestedIds.length === 0) return { status: 'nothingToDo' }
  const result = await itemService.tick(
    db,
    list,
    ticks,
    getRowButtonIdempotencyKey(fields, 'tick', ...done, '|', ...open)
  )
  if (!isSuccess(result)) return result
  const { missing } = result
  const count = missing.length
  if (count === requestedIds.length) {
    return {
      ...result,
      requestedIds,
      message: { key: count === 1 ? 'flash.gone' : 'flash.goneMany', params: { count } }
    }
  }
  const missingIds = new Set(missing)
  const exists = (id: number) => !missingIds.has(id)
  const message = await describeTicks(itemService, request, done.filter(exists), open.filter(exists))
  return { ...result, requestedIds, message: appendMessages(message, describeMissingItems(missing)) }
}

/** Names a single item, and counts several. Scripts know the names, so JSON requests skip the lookup. */
async function describeTicks(
  itemService: ItemService,
  request: FastifyRequest,
  done: number[],
  open: number[]
): Promise<MessageDescriptor> {
  const [only, second] = [...done, ...open]
  const item = only && !second && !wantsJson(request) && (await itemService.find(request.db, request.list, only))
  if (item) return { key: done.length > 0 ? 'list.js.ticked' : 'list.js.unticked', params: { type: item.name } }
  const unticked: MessageDescriptor = { key: 'flash.untickedMany', params: { count: open.length } }
  if (done.length === 0) return unticked
  return { key: 'flash.tickedMany', params: { count: done.length }, also: open.length > 0 ? [unticked] : [] }
}

/**
 * Saves the checkboxes that were submitted with another button. Returns a notice if some of their items are no longer
 * on the list.
 */
export async function saveTicksSentWithOtherAction(
  itemService: ItemService,
  request: FastifyRequest
): Promise<MessageDescriptor[]> {
  if (getFormBody(request).boxes === undefined) return []
  const saved = await saveSubmittedTicks(itemService, request)
  return isSuccess(saved) ? describeMissingItems(saved.missing) : []
}

/** Builds the notice of how many of the ticked items are no longer on the list. */
const describeMissingItems = (missing: readonly number[]): MessageDescriptor[] =>
  missing.length > 0 ? [{ key: 'flash.goneToo', params: { count: missing.length } }] : []
