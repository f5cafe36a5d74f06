// A change that is too large for one row of `changes` is stored in parts, with consecutive versions. Each part is a
// valid change of some of the items, so only undo, restore and retries need to read them together.

import { and, eq } from 'drizzle-orm'
import { mapYielding } from '../../shared/event-loop.ts'
import type { Db } from '../../store/db.ts'
import { changes } from '../../store/tables.ts'
import { parseChangeDetail } from '../frozen-formats.ts'
import type { ChangeDetail, ItemChange } from './diff.ts'

const MB = 1024 * 1024
/** The capacity of `changes.detail` on MariaDB. A change that fits stays whole. */
const MAX_ROW_BYTES = 16 * MB
const MAX_PART_BYTES = 4 * MB
/** Up to this size, the database is not asked for its limit. */
const ALWAYS_FITTING_BYTES = MB / 4
/** An allowance for the statement and the other columns. */
const ROW_OVERHEAD_BYTES = 2048
/** An allowance for what the stored format adds to an item. */
const ITEM_OVERHEAD_BYTES = 32

/** Returns the size of a value's JSON in a statement, where quotes and backslashes are escaped. */
function measureEscapedJson(value: unknown): number {
  const json = JSON.stringify(value)
  return Buffer.byteLength(json) + (json.match(/["'\\]/g)?.length ?? 0)
}

/**
 * Returns the details of the rows that store a change, of which the first gets `version`.
 * @param sideEffects is stored in the first row
 */
export async function splitChangeDetail(
  tx: Db,
  detail: ChangeDetail,
  version: number,
  sideEffects: string | null
): Promise<ChangeDetail[]> {
  const { items, ...otherMembers } = detail
  if (items.length <= 1) return [detail]
  const sizes = await mapYielding(items, item => measureEscapedJson(item) + ITEM_OVERHEAD_BYTES)
  const otherBytes = measureEscapedJson(otherMembers) + measureEscapedJson(sideEffects)
  const totalBytes = sizes.reduce((sum, size) => sum + size, otherBytes)
  if (totalBytes <= ALWAYS_FITTING_BYTES) return [detail]
  const maxRowBytes = Math.min(MAX_ROW_BYTES, await tx.fetchMaxStatementBytes()) - ROW_OVERHEAD_BYTES
  if (totalBytes <= maxRowBytes) return [detail]

  const maxPartBytes = Math.min(MAX_PART_BYTES, maxRowBytes)
  const batches: ItemChange[][] = [[]]
  let bytes = otherBytes
  for (const [index, size] of sizes.entries()) {
    if (bytes + size > maxPartBytes) {
      batches.push([])
      bytes = 0
    }
    batches.at(-1)?.push(items[index] as ItemChange)
    bytes += size
  }
  const parts = { first: version, last: version + batches.length - 1 }
  // These members say what happened to each item. The others describe the change as a whole.
  const { pair, undoes, since, again, from } = detail
  const repeated = { pair, undoes, since, again, from }
  return batches.map(
    (batch, index) => ({ ...(index === 0 ? otherMembers : repeated), items: batch, parts }) as ChangeDetail
  )
}

/** Returns the whole detail of a change, given that of any of its parts. It reads one part at a time. */
export async function joinChangeDetail(db: Db, listId: number, detail: ChangeDetail): Promise<ChangeDetail> {
  const { parts } = detail
  if (!parts) return detail
  const details: ChangeDetail[] = []
  for (let version = parts.first; version <= parts.last; version++) {
    const [row] = await db
      .select({ kind: changes.kind, itemId: changes.itemId, detail: changes.detail })
      .from(changes)
      .where(and(eq(changes.listId, listId), eq(changes.version, version)))
    // A part is missing only while the change is being pruned, long after it could be undone.
    if (row) details.push(parseChangeDetail(row))
  }
  return { ...details[0], items: details.flatMap(({ items }) => items) }
}
