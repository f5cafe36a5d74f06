import { tryParseJson } from '../../shared/json.ts'
import type { DbSession } from '../../store/db-session.ts'
import { ACCOUNT_TABLES, LIST_TABLES, type OwnedTable } from '../../store/tables.ts'
import type { AccountStore } from '../store.ts'
import { purgeAccountWithRetry, purgeAccountWithTimeLimit } from './purge.ts'
import type { AccountOrListRow, OwnedRowKey } from './queries.ts'

/** Rows that the export reads and streams per batch. */
const EXPORT_BATCH_ROWS = 500
const EXPORT_BATCH_TIMEOUT_MS = 8000
/** How long the request itself spends deleting data. Shorter than the load balancers' response timeout. */
const INLINE_PURGE_MS = 800

type ExportedRow = Record<string, unknown>

export type AccountDataService = ReturnType<typeof createAccountDataService>

export function createAccountDataService(store: AccountStore) {
  const { accountData, history } = store

  /**
   * Yields the rows of an account or a list in batches. Each batch is read only after the previous one was consumed.
   */
  async function* readBatches(db: DbSession, table: OwnedTable, ownerId: number): AsyncGenerator<ExportedRow[], void> {
    let after: OwnedRowKey | undefined
    while (true) {
      const { rows, last, hasMore } = await accountData.readBatch(
        db.withNewDeadline(EXPORT_BATCH_TIMEOUT_MS),
        table,
        ownerId,
        after,
        EXPORT_BATCH_ROWS
      )
      const batch = rows.map(toExportedRow)
      const details = batch.flatMap(({ detail }) => (typeof detail === 'object' && detail ? [detail] : []))
      await history.fillMemberNames(db.withNewDeadline(EXPORT_BATCH_TIMEOUT_MS), details)
      if (batch.length > 0) yield batch
      if (!hasMore) return
      after = last
    }
  }

  async function* readBatchesForOwners(
    db: DbSession,
    table: OwnedTable,
    ownerIds: number[]
  ): AsyncGenerator<ExportedRow[], void> {
    for (const ownerId of ownerIds) yield* readBatches(db, table, ownerId)
  }

  /** Streams `,"name":[…]` without holding the whole array in memory. */
  async function* streamJsonArray(name: string, batches: AsyncIterable<ExportedRow[]>): AsyncGenerator<string, void> {
    yield `,\n${JSON.stringify(name)}:[`
    let separator = '\n'
    for await (const rows of batches) {
      yield separator + rows.map(row => JSON.stringify(row)).join(',\n')
      separator = ',\n'
    }
    yield ']'
  }

  return {
    /**
     * Streams all of an account's data as one JSON object. The first query runs before anything is sent. If the
     * database fails half-way, the JSON is truncated.
     */
    async *exportJson(db: DbSession, accountId: number, exportedAt: Date): AsyncGenerator<string, void> {
      const identity = await store.accounts.findIdentity(db, accountId)
      yield `{"madeAt":${JSON.stringify(exportedAt.toISOString())},\n"account":${JSON.stringify({ id: accountId, ...identity })}`
      const listIds: number[] = []
      for (const table of ACCOUNT_TABLES) {
        const batches =
          table.name !== 'lists'
            ? readBatches(db, table, accountId)
            : collectIds(readBatches(db, table, accountId), listIds)
        yield* streamJsonArray(table.name, batches)
      }
      for (const table of LIST_TABLES) yield* streamJsonArray(table.name, readBatchesForOwners(db, table, listIds))
      yield '}\n'
    },

    /** Deletes a closed account's data: within the request if there is little, otherwise in the background. */
    async purge(db: DbSession, accountId: number, onError: (error: unknown) => void): Promise<void> {
      if (!(await purgeAccountWithTimeLimit(store, db, accountId, INLINE_PURGE_MS)))
        purgeAccountWithRetry(store, accountId).catch(onError)
    },

    countItems: (db: DbSession, accountId: number): Promise<number> => accountData.countItems(db, accountId)
  }
}

async function* collectIds(batches: AsyncIterable<ExportedRow[]>, ids: number[]): AsyncGenerator<ExportedRow[], void> {
  for await (const rows of batches) {
    for (const { id } of rows) ids.push(Number(id))
    yield rows
  }
}

const JSON_COLUMNS = ['detail', 'ingredients', 'unchecked']

/** Converts timestamps to ISO dates and parses stored JSON. */
const toExportedRow = (row: AccountOrListRow): ExportedRow =>
  Object.fromEntries(
    Object.entries(row).map(([name, value]) => {
      if (typeof value === 'number' && /(^a|A)t$/.test(name)) return [name, new Date(value).toISOString()]
      if (JSON_COLUMNS.includes(name) && typeof value === 'string') return [name, tryParseJson(value, value)]
      return [name, value]
    })
  )
