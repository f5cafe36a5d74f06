import type { FastifyReply, FastifyRequest } from 'fastify'
import { getFormBody } from '../../../http/request/body-parser.ts'
import { runWithHistoryReadLimit } from '../../../http/request/history-concurrency.ts'
import { sendConfirmation } from '../../../http/response/confirmation.ts'
import type { ActionJson } from '../../../http/response/respond.ts'
import type { MessageDescriptor } from '../../../i18n/index.ts'
import { hasRole } from '../../../lists/access.ts'
import type { HistoryService, ItemRemovalSummary } from '../../../lists/history/service.ts'
import { buildFilteredListUrl, parsePageAndShopFilter } from '../forms/filter.ts'
import type { SubmittedTicks } from '../forms/row-forms.ts'

/** More ids might not fit into the flash cookie. */
const MAX_RESTORED_TICKS = 80

const joinIds = (ids: readonly number[]): string => ids.slice(0, MAX_RESTORED_TICKS).join()

export const findRemoval = (
  historyService: HistoryService,
  request: FastifyRequest,
  ids: readonly number[]
): Promise<ItemRemovalSummary | undefined> =>
  runWithHistoryReadLimit(request, () => historyService.findRemoval(request.db, request.list, ids))

/** Builds the message that explains how items left the list. */
export function describeRemoval(removal: ItemRemovalSummary | undefined, count: number): MessageDescriptor {
  if (!removal) return { key: 'flash.gone' }
  if (count > 1) return { key: 'flash.goneMany', params: { count } }
  const { name, who, isMove } = removal
  if (isMove) return { key: 'flash.goneElsewhere', params: { type: name } }
  return who === undefined
    ? { key: 'flash.goneOne', params: { type: name } }
    : { key: 'flash.goneBy', params: { type: name, who } }
}

/**
 * Responds to a request that had no effect because its items were removed from the list meanwhile. If the change that
 * removed them is known, users who may write are offered an undo, which also saves `ticks`.
 */
export async function respondItemsAlreadyRemoved(
  historyService: HistoryService,
  request: FastifyRequest,
  reply: FastifyReply,
  ids: readonly number[],
  json?: ActionJson,
  ticks?: SubmittedTicks
): Promise<unknown> {
  const { list } = request
  const removal = await findRemoval(historyService, request, ids)
  return sendConfirmation(reply, {
    message: describeRemoval(removal, ids.length),
    kind: 'info',
    undoVersion: hasRole(list.role, 'writer') ? removal?.version : undefined,
    undoFields: ticks && { then_done: joinIds(ticks.done), then_open: joinIds(ticks.open) },
    redirectTo: buildFilteredListUrl(list, parsePageAndShopFilter(getFormBody(request))),
    json: json && (message => ({ ...json, message, removedBy: removal?.version }))
  })
}
