import { and, asc, between, desc, eq, exists, gt, inArray, isNull, lt, ne, notInArray, or, type SQL } from 'drizzle-orm'
import { type Batch, byteLength, findBatch } from '../../store/batches.ts'
import { type Db, padded } from '../../store/db.ts'
import { accounts, type ChangeKind, changes, LEAVING, lists } from '../../store/tables.ts'
import { isList, type ListRef } from '../access.ts'
import { type Detail, readDetail } from '../changes/diff.ts'
import type { OpenList } from '../changes/list-writer.ts'

/** The most changes in a batch, however small they are. */
const BATCH_ROWS = 500

const columns = {
  listId: changes.listId,
  version: changes.version,
  kind: changes.kind,
  accountId: changes.accountId,
  itemId: changes.itemId,
  detail: changes.detail,
  undoneBy: changes.undoneBy,
  at: changes.at
}

/** A change as it is read. */
export interface Change {
  listId: number
  version: number
  kind: ChangeKind
  accountId: number
  at: number
  undoneBy: number | null
  detail: Detail
  /** The approximate size of `detail` as it is stored. */
  size: number
}

/** A change with its author's name; null for a guest or a deleted account. */
export interface NamedChange extends Change {
  who: string | null
}

/** A range of versions, without its two ends. */
interface Range {
  after: number
  before: number
}
const isBetween = (listId: number, { after, before }: Range) =>
  and(eq(changes.listId, listId), gt(changes.version, after), lt(changes.version, before))

/** Where a search of the history gives up. The change that crosses `maxSize` is still returned. */
export interface SearchLimits {
  maxRows?: number
  maxSize?: number
}

interface Search extends Range, SearchLimits {
  /** Leaves out the changes that are about another item alone. */
  itemId?: number
}

/** Reads the latest changes that match, as many as fit into a batch. The condition must select one list. */
async function readBatch(db: Db, condition: SQL | undefined, maxRows: number): Promise<Batch<NamedChange>> {
  const sizes = { version: changes.version, bytes: byteLength(changes.detail) }
  const { rows, hasMore } = await findBatch(
    limit => db.select(sizes).from(changes).where(condition).orderBy(desc(changes.version)).limit(limit),
    maxRows
  )
  const [latest, earliest] = [rows[0], rows.at(-1)]
  if (!latest || !earliest) return { rows: [], hasMore: false }
  const found = await db
    .select({ change: columns, who: accounts.name })
    .from(changes)
    .leftJoin(accounts, eq(accounts.id, changes.accountId))
    .where(and(condition, between(changes.version, earliest.version, latest.version)))
  // Sorted here, as a database may copy large values to sort them.
  found.sort((a, b) => b.change.version - a.change.version)
  return { rows: found.map(({ change, who }) => ({ ...toChange(change), who })), hasMore }
}

/** Reads `changes`. One change can have megabytes, so every read is bounded by bytes as well as by rows. */
export const historyStore = {
  async find(db: Db, listId: number, version: number): Promise<Change | undefined> {
    const isIt = and(eq(changes.listId, listId), eq(changes.version, version))
    const [row] = await db.select(columns).from(changes).where(isIt)
    return row && toChange(row)
  },

  /** Whether a change is still stored. The oldest are pruned first, so all later ones are stored, too. */
  async exists(db: Db, listId: number, version: number): Promise<boolean> {
    const isIt = and(eq(changes.listId, listId), eq(changes.version, version))
    return (await db.select({ version: changes.version }).from(changes).where(isIt)).length > 0
  },

  /** Yields the changes in a range, the latest first, and holds one batch at a time. */
  async *back(
    db: Db,
    listId: number,
    { after, before, itemId, maxRows = Infinity, maxSize = Infinity }: Search
  ): AsyncGenerator<NamedChange, void> {
    const isAbout = itemId === undefined ? undefined : or(eq(changes.itemId, itemId), isNull(changes.itemId))
    let [place, rowsLeft, sizeLeft] = [before, maxRows, maxSize]
    while (place > after + 1) {
      const condition = and(isBetween(listId, { after, before: place }), isAbout)
      const { rows, hasMore } = await readBatch(db, condition, Math.min(rowsLeft, BATCH_ROWS))
      for (const change of rows) {
        yield change
        place = change.version
        rowsLeft -= 1
        sizeLeft -= change.size
        if (rowsLeft <= 0 || sizeLeft <= 0) return
      }
      if (!hasMore) return
    }
  },

  /** A list's changes below a version, the latest first: up to `limit`, and fewer if they are large. Empty for an unknown list. */
  page(db: Db, list: ListRef, { before, limit }: { before: number; limit: number }): Promise<Batch<NamedChange>> {
    // The list's number as a value of its own, so that its changes are read by their key, the latest first, and no others.
    const listId = db.select({ id: lists.id }).from(lists).where(isList(list))
    return readBatch(db, and(eq(changes.listId, listId), lt(changes.version, before)), limit)
  },

  /** Sets the names of the members that these changes are about. A deleted account has an empty name, whatever is stored. */
  async fillMemberNames(db: Db, details: readonly Pick<Detail, 'member'>[]): Promise<void> {
    const named = details.flatMap(({ member }) => member ?? [])
    if (named.length === 0) return
    const ids = padded([...new Set(named.map(({ id }) => id))])
    const found = await db
      .select({ id: accounts.id, name: accounts.name })
      .from(accounts)
      .where(and(inArray(accounts.id, ids), ne(accounts.password, LEAVING)))
    const names = new Map(found.map(({ id, name }) => [id, name]))
    for (const member of named) member.name = names.get(member.id) ?? ''
  },

  /**
   * Makes a batch of an account's changes on other people's lists anonymous, as deleting them would leave gaps in the history. They
   * get the negated id, which no account can have. Returns the key after which to go on, or undefined at the end.
   */
  async disown(db: Db, accountId: number, afterKey = ''): Promise<string | undefined> {
    const isLeft = and(eq(changes.accountId, accountId), gt(changes.key, afterKey))
    const sizes = { key: changes.key, bytes: byteLength(changes.detail) }
    const { rows, hasMore } = await findBatch(
      limit => db.select(sizes).from(changes).where(isLeft).orderBy(asc(changes.key)).limit(limit),
      BATCH_ROWS
    )
    const [first, last] = [rows[0], rows.at(-1)]
    if (!first || !last) return undefined
    const ofOthers = db
      .select({ id: lists.id })
      .from(lists)
      .where(and(eq(lists.id, changes.listId), ne(lists.ownerId, accountId)))
    await db
      .update(changes)
      .set({ accountId: -accountId })
      .where(and(eq(changes.accountId, accountId), between(changes.key, first.key, last.key), exists(ofOthers)))
    return hasMore ? last.key : undefined
  },

  /** Marks the changes in a range as undone by the current one, unless they were undone before. */
  async markUndone(tx: Db, { id, version }: OpenList, range: Range, except?: ChangeKind[]): Promise<void> {
    await tx
      .update(changes)
      .set({ undoneBy: version })
      .where(and(isBetween(id, range), isNull(changes.undoneBy), except && notInArray(changes.kind, except)))
  },

  /** Clears the marks that the undo `by` set. */
  async markRedone(tx: Db, { id }: OpenList, by: number, range: Range): Promise<void> {
    await tx
      .update(changes)
      .set({ undoneBy: null })
      .where(and(isBetween(id, range), eq(changes.undoneBy, by)))
  }
}

const toChange = ({ itemId, detail, ...change }: Pick<typeof changes.$inferSelect, keyof typeof columns>): Change => ({
  ...change,
  detail: readDetail({ kind: change.kind, itemId, detail }),
  size: detail?.length ?? 0
})
