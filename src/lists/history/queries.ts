import {
  and,
  asc,
  between,
  desc,
  eq,
  exists,
  gt,
  gte,
  inArray,
  isNull,
  lt,
  lte,
  max,
  ne,
  notInArray,
  or,
  type SQL
} from 'drizzle-orm'
import { byteLengthSql, type DbRowBatch, selectSizeLimitedBatch } from '../../store/batches.ts'
import { type Db, padSqlParamsToPowerOfTwo } from '../../store/db.ts'
import { accounts, changes, DELETED_ACCOUNT_PASSWORD_MARKER, type ListChangeKind, lists } from '../../store/tables.ts'
import { type ListAccess, matchesListSql } from '../access.ts'
import type { ChangeDetail } from '../changes/diff.ts'
import { joinChangeDetail } from '../changes/parts.ts'
import type { LockedList } from '../changes/rows.ts'
import { parseChangeDetail } from '../frozen-formats.ts'

/** The maximum number of changes in a batch, however small they are. */
const BATCH_ROWS = 500
/** Most searches end within the latest changes, so their batches start small and grow. */
const FIRST_BATCH_ROWS = 8
const BATCH_GROWTH = 4
/** About how many characters of a change describe a short item. */
const MIN_STORED_ITEM_LENGTH = 150

const CHANGE_COLUMNS = {
  listId: changes.listId,
  version: changes.version,
  kind: changes.kind,
  accountId: changes.accountId,
  itemId: changes.itemId,
  detail: changes.detail,
  undoneBy: changes.undoneBy,
  at: changes.at
}

/** A change read from the change log, with its detail parsed. */
export interface HistoryChange {
  listId: number
  version: number
  kind: ListChangeKind
  accountId: number
  at: number
  undoneBy: number | null
  detail: ChangeDetail
  /** The approximate stored size of `detail`. */
  size: number
}

/** A change with its author's name in `who`, which is null for a guest or a deleted account. */
export interface ChangeWithAuthor extends HistoryChange {
  who: string | null
}

/** A range of versions that excludes both ends. */
interface VersionRange {
  after: number
  before: number
}
const isBetween = (listId: number, { after, before }: VersionRange) =>
  and(eq(changes.listId, listId), gt(changes.version, after), lt(changes.version, before))

/** The limits at which a history search stops. The change that exceeds `maxSize` is still returned. */
export interface HistoryScanLimits {
  maxRows?: number
  maxSize?: number
}

interface HistorySearch extends VersionRange, HistoryScanLimits {
  /** Skips changes that concern only one other item. */
  itemId?: number
  /** Skips changes of other kinds. */
  kinds?: ListChangeKind[]
  /** Skips changes with more bytes than this, so that a frequent search stays cheap. */
  maxChangeSize?: number
}

async function findRow(db: Db, listId: number, version: number) {
  const matchesVersion = and(eq(changes.listId, listId), eq(changes.version, version))
  const [row] = await db.select(CHANGE_COLUMNS).from(changes).where(matchesVersion)
  return row
}

/** Reads the latest changes that match, as many as fit into a batch. The condition must select one list. */
async function readBatch(
  db: Db,
  condition: SQL | undefined,
  maxRows: number,
  firstProbeRows?: number
): Promise<DbRowBatch<ChangeWithAuthor>> {
  const sizes = { version: changes.version, bytes: byteLengthSql(changes.detail) }
  const { rows, hasMore } = await selectSizeLimitedBatch(
    limit => db.select(sizes).from(changes).where(condition).orderBy(desc(changes.version)).limit(limit),
    maxRows,
    firstProbeRows
  )
  const [latest, earliest] = [rows[0], rows.at(-1)]
  if (!latest || !earliest) return { rows: [], hasMore: false }
  const found = await db
    .select({ change: CHANGE_COLUMNS, who: accounts.name })
    .from(changes)
    .leftJoin(accounts, eq(accounts.id, changes.accountId))
    .where(and(condition, between(changes.version, earliest.version, latest.version)))
  // Sorted here, as a database may copy large values to sort them.
  found.sort((a, b) => b.change.version - a.change.version)
  return { rows: found.map(({ change, who }) => ({ ...toChange(change), who })), hasMore }
}

/**
 * Queries for a list's history in `changes`. One change can take megabytes, so every read is bounded by bytes as well
 * as by rows.
 */
export const historyQueries = {
  /** Returns the version that lies `count` changes before a version, or 0 if the history is shorter. */
  async findEarlierVersion(db: Db, listId: number, version: number, count: number): Promise<number> {
    const [found] = await db
      .select({ version: changes.version })
      .from(changes)
      .where(isBetween(listId, { after: 0, before: version + 1 }))
      .orderBy(desc(changes.version))
      .limit(1)
      .offset(count)
    return found?.version ?? 0
  },

  async find(db: Db, listId: number, version: number): Promise<HistoryChange | undefined> {
    const row = await findRow(db, listId, version)
    return row && toChange(row)
  },

  /**
   * Finds a change with the items of all its parts, given the version of any part. The result has the first part's
   * version, and counts as undone if any part is.
   */
  async findWhole(tx: Db, listId: number, version: number): Promise<HistoryChange | undefined> {
    const row = await findRow(tx, listId, version)
    if (!row) return undefined
    await tx.expectRows((row.detail?.length ?? 0) / MIN_STORED_ITEM_LENGTH)
    const change = toChange(row)
    const { parts } = change.detail
    if (!parts) return change
    await tx.expectRows(Number.POSITIVE_INFINITY)
    const [marks] = await tx
      .select({ undoneBy: max(changes.undoneBy) })
      .from(changes)
      .where(and(eq(changes.listId, listId), between(changes.version, parts.first, parts.last)))
    const detail = await joinChangeDetail(tx, listId, change.detail)
    return { ...change, version: parts.first, undoneBy: marks?.undoneBy ?? null, detail }
  },

  /** Returns the time of the latest change up to a version. */
  async findTime(db: Db, listId: number, version: number): Promise<number | undefined> {
    const isUpTo = isBetween(listId, { after: 0, before: version + 1 })
    const [found] = await db
      .select({ at: changes.at })
      .from(changes)
      .where(isUpTo)
      .orderBy(desc(changes.version))
      .limit(1)
    return found?.at
  },

  /** Returns whether a change is still stored. The oldest are pruned first, so all later ones are then stored too. */
  async exists(db: Db, listId: number, version: number): Promise<boolean> {
    const matchesVersion = and(eq(changes.listId, listId), eq(changes.version, version))
    return (await db.select({ version: changes.version }).from(changes).where(matchesVersion)).length > 0
  },

  /** Yields the changes in a range, latest first, with only one batch in memory at a time. */
  async *iterateBackwards(
    db: Db,
    listId: number,
    { after, before, itemId, kinds, maxChangeSize, maxRows = Infinity, maxSize = Infinity }: HistorySearch
  ): AsyncGenerator<ChangeWithAuthor, void> {
    const concernsItem = itemId === undefined ? undefined : or(eq(changes.itemId, itemId), isNull(changes.itemId))
    const isWanted = and(
      concernsItem,
      kinds && inArray(changes.kind, kinds),
      maxChangeSize === undefined ? undefined : lte(byteLengthSql(changes.detail), maxChangeSize)
    )
    let [cursor, rowsLeft, sizeLeft, batchRows] = [before, maxRows, maxSize, FIRST_BATCH_ROWS]
    while (cursor > after + 1) {
      const condition = and(isBetween(listId, { after, before: cursor }), isWanted)
      const { rows, hasMore } = await readBatch(db, condition, Math.min(rowsLeft, batchRows), batchRows + 1)
      batchRows = Math.min(rows.length * BATCH_GROWTH, BATCH_ROWS)
      for (const change of rows) {
        yield change
        cursor = change.version
        rowsLeft -= 1
        sizeLeft -= change.size
        if (rowsLeft <= 0 || sizeLeft <= 0) return
      }
      if (!hasMore) return
    }
  },

  /**
   * Returns a list's changes before a version, latest first: up to `limit`, or fewer if they are large. Empty for an
   * unknown list. The earliest is the actor's joining.
   */
  findPage(
    db: Db,
    list: ListAccess,
    { before, limit }: { before: number; limit: number }
  ): Promise<DbRowBatch<ChangeWithAuthor>> {
    // A scalar subquery for the list id lets the database read only this list's changes, in key order.
    const listId = db.select({ id: lists.id }).from(lists).where(matchesListSql(list))
    const isInRange = and(gte(changes.version, list.historyStart), lt(changes.version, before))
    return readBatch(db, and(eq(changes.listId, listId), isInRange), limit)
  },

  /**
   * Fills in the names of the members that these changes concern. A deleted account gets an empty name, whatever is
   * stored.
   */
  async fillMemberNames(db: Db, details: readonly Pick<ChangeDetail, 'member'>[]): Promise<void> {
    const members = details.flatMap(({ member }) => member ?? [])
    if (members.length === 0) return
    const ids = padSqlParamsToPowerOfTwo([...new Set(members.map(({ id }) => id))])
    const found = await db
      .select({ id: accounts.id, name: accounts.name })
      .from(accounts)
      .where(and(inArray(accounts.id, ids), ne(accounts.password, DELETED_ACCOUNT_PASSWORD_MARKER)))
    const names = new Map(found.map(({ id, name }) => [id, name]))
    for (const member of members) member.name = names.get(member.id) ?? ''
  },

  /**
   * Anonymises a batch of an account's changes on other users' lists, because deleting them would leave gaps in the
   * history. They get the negated account id, which no account can have. Returns the key to continue after, or
   * undefined at the end.
   */
  async anonymize(db: Db, accountId: number, afterKey = ''): Promise<string | undefined> {
    const isRemaining = and(eq(changes.accountId, accountId), gt(changes.key, afterKey))
    const sizes = { key: changes.key, bytes: byteLengthSql(changes.detail) }
    const { rows, hasMore } = await selectSizeLimitedBatch(
      limit => db.select(sizes).from(changes).where(isRemaining).orderBy(asc(changes.key)).limit(limit),
      BATCH_ROWS
    )
    const [first, last] = [rows[0], rows.at(-1)]
    if (!first || !last) return undefined
    const otherOwnersList = db
      .select({ id: lists.id })
      .from(lists)
      .where(and(eq(lists.id, changes.listId), ne(lists.ownerId, accountId)))
    await db
      .update(changes)
      .set({ accountId: -accountId })
      .where(and(eq(changes.accountId, accountId), between(changes.key, first.key, last.key), exists(otherOwnersList)))
    return hasMore ? last.key : undefined
  },

  /** Marks the changes in a range as undone by the current change, unless they are already undone. */
  async markUndone(tx: Db, { id, version }: LockedList, range: VersionRange, except?: ListChangeKind[]): Promise<void> {
    await tx
      .update(changes)
      .set({ undoneBy: version })
      .where(and(isBetween(id, range), isNull(changes.undoneBy), except && notInArray(changes.kind, except)))
  },

  /** Clears the marks that the undo with version `undoVersion` set. */
  async markRedone(tx: Db, { id }: LockedList, undoVersion: number, range: VersionRange): Promise<void> {
    await tx
      .update(changes)
      .set({ undoneBy: null })
      .where(and(isBetween(id, range), eq(changes.undoneBy, undoVersion)))
  }
}

const toChange = ({
  itemId,
  detail,
  ...change
}: Pick<typeof changes.$inferSelect, keyof typeof CHANGE_COLUMNS>): HistoryChange => ({
  ...change,
  detail: parseChangeDetail({ kind: change.kind, itemId, detail }),
  size: detail?.length ?? 0
})
