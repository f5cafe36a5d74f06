// The effects of outbox entries on the rows of a list. A page shows the server's list with these effects applied.

import { parseQuantityToThousandths, QUANTITY_SCALE } from '../../src/model/amounts/quantity.ts'
import {
  type AddedItemResult,
  createTemporaryItemId,
  type ExpectedResult,
  getOutboxEntryItemIds,
  getOutboxEntryListVersion,
  type ItemRowTargetState,
  isPendingOutboxEntry,
  type OutboxEntry
} from './entry.ts'

/**
 * An optimistic change to one row. `delta` is for quantity steps of release 1.0, which do not record the resulting
 * quantity. `replaces` is the id of a row that this one stands for.
 */
export type OptimisticRowUpdate = ItemRowTargetState & { delta?: number; replaces?: string }

/** Identifies a server-rendered copy of a list, to decide which outbox entries it already includes. */
export interface RenderedListStamp {
  /** The values that `OutboxEntry.list` may have for this list. */
  paths: readonly string[]
  version: number
  /** When the page was requested, by this device's clock. */
  requestedAt: number
}

/** Parses a row's quantity text, such as `1,5 kg`. A row without a quantity counts as 1. */
export function parseQuantityLabel(text: string): { thousandths: number; unit: string } {
  const [number = '', ...unit] = text.split(' ')
  return { thousandths: parseQuantityToThousandths(number) ?? QUANTITY_SCALE, unit: unit.join(' ') }
}

/**
 * Returns the outbox entries that a copy of a list may not include yet. The request time decides where the version
 * cannot: after a restore, or for an entry without one.
 */
export function findOutboxEntriesNotYetInPage(
  entries: readonly OutboxEntry[],
  { paths, version, requestedAt }: RenderedListStamp
): OutboxEntry[] {
  const isMissing = (entry: OutboxEntry) =>
    entry.outcome?.isAccepted
      ? entry.outcome.at >= requestedAt && (getOutboxEntryListVersion(entry) ?? Number.POSITIVE_INFINITY) > version
      : isPendingOutboxEntry(entry)
  const missing = entries.filter(entry => paths.includes(entry.list) && isMissing(entry))
  const undone = new Set(missing.map(({ fields }) => fields.version))
  // An undo names its entry by the key at first, and by the version once that is known.
  return missing.filter(entry => !undone.has(entry.key) && !undone.has(String(getOutboxEntryListVersion(entry))))
}

function toExpectedRow(key: string, { line, before, after }: ExpectedResult): OptimisticRowUpdate {
  if (before && before.isTicked === after.isTicked) return { ...after, id: before.id }
  // Somebody may clear the basket before the addition is sent, so a row that returns from it has no certain id.
  return { ...after, id: createTemporaryItemId(key, line), ...(before && { replaces: before.id }) }
}

function getAddedRows({ key, rows = [], outcome }: OutboxEntry): (OptimisticRowUpdate & Partial<AddedItemResult>)[] {
  const { ids = [], rows: results } = (outcome?.json ?? {}) as { ids?: unknown[]; rows?: AddedItemResult[] }
  const getId = (index: number) => String(ids[index] ?? createTemporaryItemId(key, index))
  // A result does not name its shop.
  const expectedRows = results?.length === rows.length ? rows.map(({ expected }) => expected?.after) : []
  if (results)
    return results.map((result, index) => {
      const shop = expectedRows[index]?.shop
      return { ...result, id: getId(index), ...(shop !== undefined && { shop }) }
    })
  return rows.map(({ type, amount, expected, ...details }, index) =>
    expected && !outcome
      ? toExpectedRow(key, expected)
      : { ...details, name: type, ...parseQuantityLabel(amount), id: getId(index) }
  )
}

export function getOptimisticRowUpdates(entry: OutboxEntry): OptimisticRowUpdate[] {
  const { action, fields, after, outcome } = entry
  const json = outcome?.json ?? {}
  const ids = getOutboxEntryItemIds(entry)
  const [id = ''] = ids
  if (json.isOvertaken) return []
  if (typeof json.thousandths === 'number') return [{ ...after?.[0], id, thousandths: json.thousandths }]
  if (after) return after
  if (entry.rows || action === '' || action === 'mais')
    return getAddedRows(entry).map(row => ({ ...row, isRemoved: false }))
  if (action === 'marcar') return ids.map(itemId => ({ id: itemId, isTicked: itemId !== fields.open }))
  if (action === 'apagar') return [{ id, isRemoved: true }]
  if (action === 'limpar')
    return ((json.removed as number[] | undefined) ?? ids).map(itemId => ({ id: String(itemId), isRemoved: true }))
  const [, sign, number, newUnit] = /([:=])(\S+)(?: (.*))?/.exec(fields.step ?? '') ?? []
  if (newUnit !== undefined) return [{ id, thousandths: Number(number), unit: newUnit }]
  if (sign) return [sign === '=' ? { id, thousandths: Number(number) } : { id, delta: Number(number) }]
  // An edited row stays in place, even if its shop changed.
  const { product_type: name, quantity = '', unit = '' } = fields
  if (name) return [{ id, name, thousandths: parseQuantityLabel(quantity).thousandths, unit }]
  return ids.map(itemId => ({ id: itemId }))
}

/** Returns the row changes that undo an outbox entry. */
export function getRowStatesToUndoEntry(entry: OutboxEntry): ItemRowTargetState[] {
  const { action, before, rows = [] } = entry
  if (before || (action !== '' && !entry.rows)) return before ?? []
  return getAddedRows(entry).flatMap(({ id, replaces, outcome = 'created' }): ItemRowTargetState | [] => {
    const listed = rows.find(({ expected }) => expected?.before?.id === (replaces ?? id))?.expected?.before
    if (listed) return listed
    if (outcome === 'created') return { id, isRemoved: true }
    // Up to release 1.2, a page's addition was merged only into a row of the basket.
    return outcome === 'merged' && !rows[0]?.expected ? { id, isTicked: true } : []
  })
}
