import { and, asc, count, eq, inArray, type SQL, sql } from 'drizzle-orm'
import { type Db, padded } from '../store/db.ts'
import { CalledOff } from '../store/failures.ts'
import { itemContent, items, lists } from '../store/tables.ts'
import { isFirst, isList, type ListRef, mayWrite } from './access.ts'
import { type ItemChange, type ItemContent, isTouched, type ListContent } from './change-detail.ts'
import { type ItemRef, isId, isUid } from './ids.ts'
import { quantityIn, wholeOf } from './quantity.ts'

/** An item as it is read from a list. */
export interface Item extends ItemContent {
  id: number
  /** The number of the change that last touched it. */
  version: number
  /** The quantity rounded up, as the guide's table stores it. */
  quantity: number
}

export const itemColumns = {
  id: items.id,
  version: items.version,
  quantity: items.quantity,
  thousandths: items.thousandths,
  ...itemContent
}

export const toItem = (row: Pick<typeof items.$inferSelect, keyof typeof itemColumns>): Item => ({
  ...row,
  thousandths: quantityIn(row)
})

/** The fields of an item that a change records. */
export const contentOf = ({
  uid,
  type,
  unit,
  shop,
  note,
  doneAt,
  pictures,
  thousandths
}: ItemContent): ItemContent => ({ uid, type, unit, shop, note, doneAt, pictures, thousandths })

export const contentsById = (all: readonly Item[]): Map<number, ItemContent> =>
  new Map(all.map(item => [item.id, contentOf(item)]))

export type ListRow = typeof lists.$inferSelect

/** Stands in for an account's first list, which gets its row with its first change. */
export const firstBefore = (accountId: number): ListRow => ({
  id: 0,
  ownerId: accountId,
  firstOf: accountId,
  name: '',
  version: 0,
  createdAt: 0,
  putAwayAt: null,
  removedAt: null,
  isTemplate: 0
})

/** The fields of a list that a change records. */
export const listContentOf = ({ name, isTemplate, putAwayAt, removedAt }: ListRow): ListContent => ({
  ...{ name, putAwayAt, removedAt },
  isTemplate: isTemplate === 1
})

/** A list in a transaction which has raised its version, so that nobody else changes it meanwhile. */
export interface OpenList extends ListRow {
  /** The `listId` of its items: 0 for a first list, else the list's id. */
  place: number
}

export const withPlace = (list: ListRow): OpenList => ({ ...list, place: list.firstOf === null ? list.id : 0 })

const MAKE_FIRST_TRIES = 5
/** Rows in one INSERT: few enough to stay well within a statement's deadline. */
const ROWS_AT_ONCE = 500

const placeOf = ({ ownerId, place }: OpenList) => ({ accountId: ownerId, listId: place })
const isOn = ({ ownerId, place }: OpenList) => and(eq(items.accountId, ownerId), eq(items.listId, place))

/** Reads and locks items of a list. */
const read = async (tx: Db, list: OpenList, condition?: SQL): Promise<Item[]> => {
  const found = tx
    .select(itemColumns)
    .from(items)
    .where(and(isOn(list), condition))
    .orderBy(asc(items.id))
  return (await tx.forUpdate(found)).map(toItem)
}

const stored = ({ version }: OpenList, content: ItemContent) => ({
  ...content,
  // Changes written by older releases have no `pictures`.
  pictures: content.pictures ?? null,
  quantity: wholeOf(content.thousandths),
  version
})

async function insertAll(tx: Db, rows: (typeof items.$inferInsert)[]): Promise<void> {
  for (let at = 0; at < rows.length; at += ROWS_AT_ONCE) {
    await tx.insert(items).values(rows.slice(at, at + ROWS_AT_ONCE))
  }
}

/** What a change does to the rows of a list and its items, in its transaction. */
export const listRows = {
  /**
   * Locks the lists by raising their versions. All are locked before any is read, so that the reads see every earlier change.
   * @throws CalledOff if a list does not exist, or the actor may not write on it
   */
  async open(tx: Db, refs: readonly ListRef[], at: number): Promise<OpenList[]> {
    const numberOf = ({ id }: ListRef) => (isFirst(id) ? 0 : id)
    const raise = async (ref: ListRef) => {
      const raised = { version: sql`${lists.version} + 1` }
      const isOpen = and(isList(ref), mayWrite(tx, ref))
      return (await tx.update(lists).set(raised).where(isOpen)).affectedRows > 0
    }
    // In one order, so that two who need the same lists do not wait for each other.
    for (const ref of refs.toSorted((a, b) => a.ownerId - b.ownerId || numberOf(a) - numberOf(b))) {
      let isThere = await raise(ref)
      // When Galera's membership changes a node may give out a number that is taken, and an INSERT of what is new only does
      // not say so. The next number is free. https://mariadb.com/kb/en/galera-cluster-system-variables/#wsrep_drupal_282555_workaround
      for (let tries = 0; !isThere && isFirst(ref.id) && tries < MAKE_FIRST_TRIES; tries++) {
        await makeFirst(tx, ref.ownerId, at)
        isThere = await raise(ref)
      }
      if (!isThere) throw new CalledOff({ status: 'noList' })
    }
    const opened: OpenList[] = []
    for (const ref of refs) {
      // It is there, as its version has just been raised.
      const [found] = (await tx.select().from(lists).where(isList(ref))) as [ListRow]
      opened.push(withPlace(found))
    }
    return opened
  },

  /** A list's number. A first list that was never written to gets one now. @throws CalledOff where there is no such list */
  async ensure(tx: Db, ref: ListRef, at: number): Promise<number> {
    for (let tries = 0; tries <= MAKE_FIRST_TRIES; tries++) {
      const [found] = await tx.select({ id: lists.id }).from(lists).where(isList(ref))
      if (found) return found.id
      if (!isFirst(ref.id)) break
      await makeFirst(tx, ref.ownerId, at)
    }
    throw new CalledOff({ status: 'noList' })
  },

  /**
   * Gives the list and its items to another account. A first list becomes an ordinary one, and its former owner starts a new first
   * list.
   */
  async giveTo(tx: Db, list: OpenList, ownerId: number): Promise<void> {
    await tx.update(items).set({ accountId: ownerId, listId: list.id }).where(isOn(list))
    await tx.update(lists).set({ ownerId, firstOf: null }).where(eq(lists.id, list.id))
  },

  all: (tx: Db, list: OpenList): Promise<Item[]> => read(tx, list),

  async some(tx: Db, list: OpenList, ids: readonly number[]): Promise<Map<number, Item>> {
    const found = ids.length === 0 ? [] : await read(tx, list, inArray(items.id, padded(ids)))
    return new Map(found.map(item => [item.id, item]))
  },

  async count(tx: Db, list: OpenList): Promise<number> {
    const [found] = await tx.select({ n: count() }).from(items).where(isOn(list))
    return found?.n ?? 0
  },

  /** Finds items by id or uid. The keys of the result are the refs that were found. */
  async find(tx: Db, list: OpenList, refs: readonly ItemRef[]): Promise<Map<ItemRef, Item>> {
    const found = new Map<ItemRef, Item>(await listRows.some(tx, list, refs.filter(isId)))
    const uids = refs.filter(isUid)
    if (uids.length === 0) return found
    for (const item of await read(tx, list, inArray(items.uid, padded(uids)))) found.set(item.uid as string, item)
    return found
  },

  /** Whether an item on any of the owner's lists has one of these uids. */
  async hasUid(tx: Db, { ownerId }: OpenList, uids: readonly string[]): Promise<boolean> {
    if (uids.length === 0) return false
    const isNamed = and(eq(items.accountId, ownerId), inArray(items.uid, padded(uids)))
    return (await tx.select({ id: items.id }).from(items).where(isNamed)).length > 0
  },

  /**
   * Returns the new ids, rising in the order given. It finds them by the list's version, so call it before this change writes
   * other items.
   */
  async add(tx: Db, list: OpenList, contents: readonly ItemContent[]): Promise<number[]> {
    const rows = contents.map(content => ({ ...stored(list, content), ...placeOf(list) }))
    const [only] = rows
    if (!only) return []
    if (rows.length === 1) return [await tx.insertReturningId(items, only)]
    await insertAll(tx, rows)
    const isNew = and(isOn(list), eq(items.version, list.version))
    const added = await tx.select({ id: items.id }).from(items).where(isNew).orderBy(asc(items.id))
    return added.map(({ id }) => id)
  },

  /** Adds removed items again, under their old ids. Skips those that are on some list by now, and returns whether none was. */
  async putBack(tx: Db, list: OpenList, back: readonly Pick<ItemChange, 'id' | 'after'>[]): Promise<boolean> {
    if (back.length === 0) return true
    const ids = padded(back.map(({ id }) => id))
    const found = await tx.select({ id: items.id }).from(items).where(inArray(items.id, ids))
    const taken = new Set(found.map(({ id }) => id))
    const rows = back
      .filter(({ id }) => !taken.has(id))
      .map(({ id, after }) => ({ ...stored(list, after as ItemContent), ...placeOf(list), id }))
    await insertAll(tx, rows)
    return taken.size === 0
  },

  async set(tx: Db, list: OpenList, id: number, content: ItemContent): Promise<void> {
    await tx
      .update(items)
      .set(stored(list, content))
      .where(and(eq(items.id, id), isOn(list)))
  },

  async tick(tx: Db, list: OpenList, ids: readonly number[], doneAt: number | null): Promise<void> {
    if (ids.length === 0) return
    const ticked = { doneAt, version: list.version }
    await tx
      .update(items)
      .set(ticked)
      .where(and(inArray(items.id, padded(ids)), isOn(list)))
  },

  /** Ticks `done` and unticks `open`. Returns an entry for each item found, changed or not. */
  async tickAll(
    tx: Db,
    list: OpenList,
    { done, open, at }: { done: readonly number[]; open: readonly number[]; at: number }
  ): Promise<ItemChange[]> {
    const found = await listRows.some(tx, list, [...done, ...open])
    const isWanted = new Set(done)
    const changed = [...found.values()].map(({ id, doneAt }) => {
      const now = isWanted.has(id) ? (doneAt ?? at) : null
      return { id, before: { doneAt }, after: { doneAt: now } }
    })
    const touched = changed.filter(isTouched)
    const idsOf = (of: typeof changed) => of.map(({ id }) => id)
    await listRows.tick(tx, list, idsOf(touched.filter(({ after }) => after.doneAt !== null)), at)
    await listRows.tick(tx, list, idsOf(touched.filter(({ after }) => after.doneAt === null)), null)
    return changed
  },

  /** Removes items, and returns the entries that record it. */
  async removeAll(tx: Db, list: OpenList, found: readonly Item[]): Promise<ItemChange[]> {
    const ids = found.map(({ id }) => id)
    await listRows.remove(tx, list, ids)
    return found.map(item => ({ id: item.id, before: contentOf(item), after: null }))
  },

  async remove(tx: Db, list: OpenList, ids: readonly number[]): Promise<void> {
    if (ids.length > 0) await tx.delete(items).where(and(inArray(items.id, padded(ids)), isOn(list)))
  },

  async move(tx: Db, from: OpenList, to: OpenList, ids: readonly number[]): Promise<void> {
    if (ids.length === 0) return
    const moved = { ...placeOf(to), version: to.version }
    await tx
      .update(items)
      .set(moved)
      .where(and(inArray(items.id, padded(ids)), isOn(from)))
  },

  /** What is undefined stays as it is. */
  async setList(
    tx: Db,
    { id }: ListRow,
    { name, isTemplate, putAwayAt, removedAt }: Partial<ListContent>
  ): Promise<void> {
    const content = {
      name,
      putAwayAt,
      removedAt,
      isTemplate: isTemplate === undefined ? undefined : Number(isTemplate)
    }
    await tx.update(lists).set(content).where(eq(lists.id, id))
  }
}

/** Inserts the row of a first list. Its version starts at the number of its items, as if each had been added by a change. */
const makeFirst = (tx: Db, accountId: number, at: number) => {
  const isOnFirst = and(eq(items.accountId, accountId), eq(items.listId, 0))
  return tx.insertNew(lists, {
    ownerId: accountId,
    firstOf: accountId,
    name: '',
    version: sql`${tx.select({ n: count() }).from(items).where(isOnFirst)}`,
    createdAt: at,
    isTemplate: 0
  })
}
