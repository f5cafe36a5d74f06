import { and, eq, inArray, type SQL } from 'drizzle-orm'
import { ADDING_KINDS } from '../../lists/changes/diff.ts'
import { parseChangeDetail, renameItemNameToType } from '../../lists/frozen-formats.ts'
import { selectHistoryStartTime } from '../../lists/history-start.ts'
import { tryParseJson } from '../../shared/json.ts'
import type { DbSession } from '../../store/db-session.ts'
import { ACCOUNT_TABLES, LIST_TABLES, type OwnedTable } from '../../store/owned-tables.ts'
import { changes } from '../../store/tables.ts'
import type { AccountStore } from '../store.ts'
import { purgeAccountWithRetry, purgeAccountWithTimeLimit } from './purge.ts'
import type { AccountOrListRow, OwnedRowKey } from './queries.ts'

/** Rows that the export reads and streams per batch. */
const EXPORT_BATCH_ROWS = 500
const EXPORT_BATCH_TIMEOUT_MS = 8000
/** How long the request itself spends deleting data. Shorter than the load balancers' response timeout. */
const INLINE_PURGE_MS = 800

const LIST_CHANGES_TABLE = LIST_TABLES.find(({ table }) => table === changes) as OwnedTable

type ExportedRow = Record<string, unknown>
type StoredChange = Pick<typeof changes.$inferSelect, 'listId' | 'kind' | 'itemId' | 'detail' | 'at'>

export type AccountDataService = ReturnType<typeof createAccountDataService>

export function createAccountDataService(store: AccountStore) {
  const { accountData, history } = store

  /**
   * Yields the rows of accounts or lists in batches. Each batch is read only after the previous one was consumed.
   * @param filter selects some of their rows
   */
  async function* readStoredBatches(
    db: DbSession,
    table: OwnedTable,
    ownerIds: number[],
    filter?: SQL
  ): AsyncGenerator<AccountOrListRow[], void> {
    for (const ownerId of ownerIds) {
      let after: OwnedRowKey | undefined
      while (true) {
        const session = db.withNewDeadline(EXPORT_BATCH_TIMEOUT_MS)
        const { rows, last, hasMore } = await accountData.readBatch(
          session,
          table,
          ownerId,
          after,
          EXPORT_BATCH_ROWS,
          filter
        )
        yield rows
        if (!hasMore) break
        after = last
      }
    }
  }

  /** Like `readStoredBatches`, in the form of the export. */
  async function* readBatches(
    db: DbSession,
    table: OwnedTable,
    ownerIds: number[],
    filter?: SQL
  ): AsyncGenerator<ExportedRow[], void> {
    for await (const rows of readStoredBatches(db, table, ownerIds, filter)) {
      const batch = rows.map(toExportedRow)
      const details = batch.flatMap(({ detail }) => (typeof detail === 'object' && detail ? [detail] : []))
      await history.fillMemberNames(db.withNewDeadline(EXPORT_BATCH_TIMEOUT_MS), details)
      yield batch
    }
  }

  /**
   * Yields the items that an account added to lists, as it added them. They come from its changes, because an item's
   * row has no author, and may hold what others have written since.
   */
  async function* readAddedItems(
    db: DbSession,
    accountId: number,
    listIds: number[]
  ): AsyncGenerator<ExportedRow[], void> {
    const isOwnAddition = and(eq(changes.accountId, accountId), inArray(changes.kind, ADDING_KINDS))
    for await (const rows of readStoredBatches(db, LIST_CHANGES_TABLE, listIds, isOwnAddition))
      yield (rows as StoredChange[]).flatMap(listAddedItems).map(toExportedRow)
  }

  /** Yields the rows of an account's own lists, without those from before it joined a list that it got later. */
  async function* readOwnListRows(
    db: DbSession,
    table: OwnedTable,
    historyStarts: ReadonlyMap<number, number>
  ): AsyncGenerator<ExportedRow[], void> {
    for (const [listId, version] of historyStarts) {
      const joining = { version, at: selectHistoryStartTime(db, listId, version) }
      yield* readBatches(db, table, [listId], version > 0 ? table.isAfterJoining?.(joining) : undefined)
    }
  }

  async function* omitHiddenPictures(
    db: DbSession,
    accountId: number,
    batches: AsyncIterable<ExportedRow[]>
  ): AsyncGenerator<ExportedRow[], void> {
    for await (const rows of batches) {
      for (const row of rows) {
        const session = db.withNewDeadline(EXPORT_BATCH_TIMEOUT_MS)
        if (await store.pictures.isVisibleToOwner(session, accountId, String(row.hash))) yield [row]
      }
    }
  }

  /** Streams what an account wrote on the other owners' lists that it can open. */
  async function* streamJoinedLists(db: DbSession, accountId: number): AsyncGenerator<string, void> {
    const joined = await accountData.findJoinedLists(db.withNewDeadline(EXPORT_BATCH_TIMEOUT_MS), accountId)
    const listIds = joined.map(({ id }) => id)
    yield* streamJsonArray('joinedLists', [joined])
    yield* streamJsonArray('joinedListItems', readAddedItems(db, accountId, listIds))
    const ownChanges = readBatches(db, LIST_CHANGES_TABLE, listIds, eq(changes.accountId, accountId))
    yield* streamJsonArray('joinedListChanges', ownChanges)
  }

  /** Streams `,"name":[…]` without holding the whole array in memory. */
  async function* streamJsonArray(
    name: string,
    batches: AsyncIterable<ExportedRow[]> | ExportedRow[][]
  ): AsyncGenerator<string, void> {
    yield `,\n${JSON.stringify(name)}:[`
    let separator = '\n'
    for await (const rows of batches) {
      if (rows.length === 0) continue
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
      for (const table of ACCOUNT_TABLES) {
        const batches = readBatches(db, table, [accountId])
        yield* streamJsonArray(
          table.name,
          table.name === 'pictures' ? omitHiddenPictures(db, accountId, batches) : batches
        )
      }
      const historyStarts = await accountData.findHistoryStarts(db.withNewDeadline(EXPORT_BATCH_TIMEOUT_MS), accountId)
      for (const table of LIST_TABLES) yield* streamJsonArray(table.name, readOwnListRows(db, table, historyStarts))
      yield* streamJoinedLists(db, accountId)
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

const listAddedItems = (change: StoredChange): AccountOrListRow[] =>
  parseChangeDetail(change).items.flatMap(({ id, before, after }) =>
    before === null && after ? { id, listId: change.listId, addedAt: change.at, ...renameItemNameToType(after) } : []
  )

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
