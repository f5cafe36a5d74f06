// The effects of outbox entries on the rows of a list. A page shows the server's list with these effects applied.

import { parseThousandths, QUANTITY_SCALE } from '../../src/lists/items/quantity.ts'
import {
  type AddedRow,
  createTemporaryId,
  getAffectedItemIds,
  getChangeVersion,
  isPendingEntry,
  type OutboxEntry,
  type RowChange
} from './entry.ts'

/**
 * An optimistic change to one row. `delta` is for quantity steps of release 1.0, which do not record the resulting
 * quantity.
 */
export type RowEffect = RowChange & { delta?: number }

/** Identifies a server-rendered copy of a list, to decide which outbox entries it already includes. */
export interface ListCopy {
  /** The values that `OutboxEntry.list` may have for this list. */
  paths: readonly string[]
  version: number
  /** When the page was requested, by this device's clock. */
  requestedAt: number
}

/** Parses a row's quantity text, such as `1,5 kg`. A row without a quantity counts as 1. */
export function parseAmount(text: string): { thousandths: number; unit: string } {
  const [number = '', ...unit] = text.split(' ')
  return { thousandths: parseThousandths(number) ?? QUANTITY_SCALE, unit: unit.join(' ') }
}

/**
 * Returns the outbox entries that a copy of a list may not include yet. The request time decides where the version
 * cannot: after a restore, or for an entry without one.
 */
export function findEntriesMissingFromCopy(
  entries: readonly OutboxEntry[],
  { paths, version, requestedAt }: ListCopy
): OutboxEntry[] {
  const isMissing = (entry: OutboxEntry) =>
    entry.outcome?.isAccepted
      ? entry.outcome.at >= requestedAt && (getChangeVersion(entry) ?? Number.POSITIVE_INFINITY) > version
      : isPendingEntry(entry)
  const missing = entries.filter(entry => paths.includes(entry.list) && isMissing(entry))
  const undone = new Set(missing.map(({ fields }) => fields.version))
  // An undo names its entry by the key at first, and by the version once that is known.
  return missing.filter(entry => !undone.has(entry.key) && !undone.has(String(getChangeVersion(entry))))
}

export function getRowEffects(entry: OutboxEntry): RowEffect[] {
  const { action, fields, key, rows = [], after, outcome } = entry
  const json = outcome?.json ?? {}
  const ids = getAffectedItemIds(entry)
  const [id = ''] = ids
  if (typeof json.thousandths === 'number') return [{ id, thousandths: json.thousandths }]
  if (after) return after
  if (action === '' || action === 'mais') {
    const itemIds = (json.ids ?? []) as unknown[]
    const lines =
      (json.rows as AddedRow[] | undefined) ?? rows.map(row => ({ name: row.type, ...parseAmount(row.amount) }))
    return lines.map((line, index) => ({
      ...line,
      id: String(itemIds[index] ?? createTemporaryId(key, index)),
      isRemoved: false
    }))
  }
  if (action === 'marcar') return ids.map(itemId => ({ id: itemId, isTicked: itemId === fields.done }))
  if (action === 'apagar') return [{ id, isRemoved: true }]
  if (action === 'limpar')
    return ((json.removed as number[] | undefined) ?? ids).map(itemId => ({ id: String(itemId), isRemoved: true }))
  const [, sign, number] = /([:=])(.+)/.exec(fields.step ?? '') ?? []
  if (sign) return [sign === '=' ? { id, thousandths: Number(number) } : { id, delta: Number(number) }]
  // An edited row stays in place, even if its shop changed.
  const { product_type: name, quantity = '', unit = '' } = fields
  if (name) return [{ id, name, thousandths: parseAmount(quantity).thousandths, unit }]
  return ids.map(itemId => ({ id: itemId }))
}

/** Returns the row changes that undo an outbox entry. */
export const getUndoEffects = (entry: OutboxEntry): RowChange[] =>
  entry.before ??
  getRowEffects(entry).flatMap(({ id, outcome = 'created' }: RowEffect & Partial<AddedRow>): RowChange[] => {
    if (entry.action !== '' || outcome === 'present') return []
    return [outcome === 'created' ? { id, isRemoved: true } : { id, isTicked: true }]
  })
