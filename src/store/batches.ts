import { type SQL, sql } from 'drizzle-orm'
import type { PgColumn } from 'drizzle-orm/pg-core'

/** The maximum number of bytes that one statement reads, updates or deletes, unless a single row is larger. */
const MAX_BATCH_BYTES = 2 * 1024 * 1024

const FIRST_PROBE_ROWS = 8
const PROBE_GROWTH = 4

/** Builds the SQL expression for a text column's size in bytes; 0 for null. */
export const byteLengthSql = (column: PgColumn): SQL<number> =>
  sql`coalesce(octet_length(${column}), 0)`.mapWith(Number)

export interface DbRowBatch<Row> {
  rows: Row[]
  /** Whether more rows follow. */
  hasMore: boolean
}

/**
 * Returns the leading rows of a query that fit into MAX_BATCH_BYTES: at least one, and at most `maxRows`. `probe`
 * selects keys and sizes only. Probing starts with a few rows, because MariaDB reads a whole value to measure it.
 */
export async function selectSizeLimitedBatch<Row extends { bytes: number }>(
  probe: (limit: number) => PromiseLike<Row[]>,
  maxRows: number,
  firstProbeRows = FIRST_PROBE_ROWS
): Promise<DbRowBatch<Row>> {
  for (let probeSize = firstProbeRows; ; probeSize *= PROBE_GROWTH) {
    const limit = Math.min(probeSize, maxRows + 1)
    const found = await probe(limit)
    const rows: Row[] = []
    let bytes = 0
    for (const row of found) {
      bytes += row.bytes
      if (rows.length === maxRows || (rows.length > 0 && bytes > MAX_BATCH_BYTES)) return { rows, hasMore: true }
      rows.push(row)
    }
    if (found.length < limit) return { rows, hasMore: false }
  }
}
