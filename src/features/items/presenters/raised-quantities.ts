// A shopper who ticks an item has bought the quantity that they last saw. If the quantity went up since, the tick
// offers to keep the rest on the list.

import type { FastifyRequest } from 'fastify'
import { getFormBody } from '../../../http/request/body-parser.ts'
import { runWithHistoryReadLimit } from '../../../http/request/history-concurrency.ts'
import { getRequestLanguage } from '../../../http/request/language.ts'
import type { FlashActionButton, FlashButtonLabel } from '../../../http/response/flash.ts'
import type { MessageDescriptor } from '../../../i18n/index.ts'
import type { HistoryService } from '../../../lists/history/service.ts'
import { parseListVersion } from '../../../lists/ids.ts'
import type { Item } from '../../../lists/items/service.ts'
import { formatAmounts } from '../../../model/amounts/sums.ts'
import { type Amount, isOnePiece, ONE_PIECE } from '../../../model/amounts/units.ts'
import { MAX_NOTE_LENGTH } from '../../../model/limits.ts'
import { decodeRow, splitSeenNote, toWrittenRow } from '../../../model/row/columns.ts'
import { listIncreases } from '../../../model/row/rest.ts'
import { getFurtherAmounts, getQuantity, type Row } from '../../../model/row/row.ts'
import { rawValue } from '../../../shared/form-schema.ts'
import { buildAddItemsButton } from './follow-up-actions.ts'

interface TickedItems {
  listId: number
  /** The items that the request ticked, as they were before. */
  ticked: readonly Item[]
}

const toSeenRow = (item: Item, quantity: Amount, note: string | undefined): Row =>
  toWrittenRow(isOnePiece(quantity) ? undefined : quantity, splitSeenNote(item, note))

/**
 * Returns the amounts that the shopper saw, by item id. The script sends the amount of its one item as `saw`, such as
 * `1500 kg`, and its note as `saw_note`. A page without scripts sends the version that it showed.
 */
async function findSeenAmounts(
  historyService: HistoryService,
  request: FastifyRequest,
  { listId, ticked }: TickedItems
): Promise<ReadonlyMap<number, Row>> {
  const fields = getFormBody(request)
  const [, thousandths, unit = ''] = /^(\d{1,8}) (.{0,40})$/.exec(rawValue(fields, 'saw')) ?? []
  if (thousandths) {
    const seen = { thousandths: Number(thousandths), unit }
    const note = fields.saw_note === undefined ? undefined : rawValue(fields, 'saw_note').slice(0, 2 * MAX_NOTE_LENGTH)
    return new Map(ticked.map(item => [item.id, toSeenRow(item, seen, note)]))
  }
  const version = parseListVersion(fields.shown)
  const changedIds = ticked.flatMap(item => (version !== undefined && item.version > version ? item.id : []))
  if (version === undefined || version < request.list.historyStart || changedIds.length === 0) return new Map()
  const shown = { accountId: request.list.ownerId, listId, version }
  const items = await runWithHistoryReadLimit(request, () =>
    historyService.getItemsAtVersion(request.db, shown, changedIds)
  )
  return new Map(Array.from(items, ([id, item]) => [id, decodeRow(item)]))
}

/** Builds the offer for ticked items whose quantity went up. Returns undefined if there are none. */
export async function buildKeepRestOffer(
  historyService: HistoryService,
  request: FastifyRequest,
  tick: TickedItems
): Promise<{ message: MessageDescriptor; action: FlashActionButton | undefined } | undefined> {
  const seenAmounts = await findSeenAmounts(historyService, request, tick)
  const raised = tick.ticked.flatMap(item => {
    const seen = seenAmounts.get(item.id)
    const rest = seen ? listIncreases(seen, decodeRow(item)) : []
    return seen && rest.length > 0 ? { item, seen, rest } : []
  })
  const [only, second] = raised
  if (!only) return undefined
  const language = getRequestLanguage(request)
  const format = (row: Row) => formatAmounts([getQuantity(row) ?? ONE_PIECE, ...getFurtherAmounts(row)], language)
  const { item, seen, rest } = only
  const [message, label]: [MessageDescriptor, FlashButtonLabel] = second
    ? [{ key: 'flash.raisedMany', params: { count: raised.length } }, { key: 'offer.keepRests' }]
    : [
        { key: 'flash.raised', params: { type: item.name, seen: format(seen), amount: format(decodeRow(item)) } },
        { key: 'offer.keepRest', params: { amount: formatAmounts(rest, language) } }
      ]
  const rests = raised.flatMap(({ item, rest }) => rest.map(amount => ({ ...item, ...amount, note: '' })))
  return { message, action: buildAddItemsButton({ base: request.list.base, language }, label, rests) }
}
