import { and, desc, eq, exists, gt, isNull, lt, ne, notInArray, or } from 'drizzle-orm'
import type { Db } from '../store/db.ts'
import { accounts, type ChangeKind, changes, lists } from '../store/tables.ts'
import { isList, type ListRef } from './access.ts'
import { type Detail, readDetail } from './change-detail.ts'
import type { OpenList } from './rows.ts'

/** Changes that are read at a time: a year's are read on the way to what a list was then. */
const PART_SIZE = 2000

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

/** `changes`, read. */
export const historyStore = {
  /** Changes between two numbers, the latest first. */
  async between(db: Db, listId: number, { limit, ...range }: Range & { limit: number }): Promise<Change[]> {
    const rows = await db
      .select(columns)
      .from(changes)
      .where(isBetween(listId, range))
      .orderBy(desc(changes.version))
      .limit(limit)
    return rows.map(toChange)
  },

  /** Whether a change is still stored. The oldest are pruned first, so all later ones are stored, too. */
  async exists(db: Db, listId: number, version: number): Promise<boolean> {
    const isIt = and(eq(changes.listId, listId), eq(changes.version, version))
    return (await db.select({ version: changes.version }).from(changes).where(isIt)).length > 0
  },

  /** `between` without a limit: reads the next part when the caller asks for it. */
  async *back(db: Db, listId: number, { after, before }: Range): AsyncGenerator<Change, void> {
    for (let place = before; place > after + 1; ) {
      const part = await historyStore.between(db, listId, { after, before: place, limit: PART_SIZE })
      yield* part
      if (part.length < PART_SIZE) return
      place = (part.at(-1) as Change).version
    }
  },

  /**
   * A list's changes below a number, the latest first; none where there is no such list. With `itemId` without those that are
   * about another item alone.
   */
  async page(
    db: Db,
    list: ListRef,
    { before, limit, itemId }: { before: number; limit: number; itemId?: number | undefined }
  ): Promise<NamedChange[]> {
    const isAbout = itemId === undefined ? undefined : or(eq(changes.itemId, itemId), isNull(changes.itemId))
    // The list's number as a value of its own, so that its changes are read by their key, the latest first, and no others.
    const listId = db.select({ id: lists.id }).from(lists).where(isList(list))
    const rows = await db
      .select({ change: columns, who: accounts.name })
      .from(changes)
      .leftJoin(accounts, eq(accounts.id, changes.accountId))
      .where(and(eq(changes.listId, listId), lt(changes.version, before), isAbout))
      .orderBy(desc(changes.version))
      .limit(limit)
    return rows.map(({ change, who }) => ({ ...toChange(change), who }))
  },

  /**
   * Makes an account's changes on other people's lists anonymous, as deleting them would leave gaps in the history. They get the
   * negated id, which no account can have.
   */
  async disown(db: Db, accountId: number): Promise<void> {
    const ofOthers = db
      .select({ id: lists.id })
      .from(lists)
      .where(and(eq(lists.id, changes.listId), ne(lists.ownerId, accountId)))
    await db
      .update(changes)
      .set({ accountId: -accountId })
      .where(and(eq(changes.accountId, accountId), exists(ofOthers)))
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
  detail: readDetail({ kind: change.kind, itemId, detail })
})
