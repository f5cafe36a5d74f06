import { and, asc, count, eq, inArray, type SQL, sql } from 'drizzle-orm'
import { chunks, type Db, padded } from '../../store/db.ts'
import { CalledOff } from '../../store/errors.ts'
import { itemContent, items, lists } from '../../store/tables.ts'
import { isFirst, isList, type ListRef, mayWrite } from '../access.ts'
import { type ItemRef, isId, isUid } from '../ids.ts'
import { quantityIn, wholeOf } from '../items/quantity.ts'
import { withUniqueUids } from '../items/uids.ts'
import { type ItemChange, type ItemContent, isTouched, type ListContent } from './diff.ts'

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
  for (const part of chunks(rows, ROWS_AT_ONCE)) await tx.insert(items).values(part)
}

/** Conditions that together select these items of a list, one for each statement. */
const areOn = (list: OpenList, ids: readonly number[]): (SQL | undefined)[] =>
  chunks(ids).map(part => and(inArray(items.id, padded(part)), isOn(list)))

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

  /**
   * Locks a list without changing it, and returns its id. A first list that was never written to gets one now.
   * @throws CalledOff where there is no such list
   */
  async ensure(tx: Db, ref: ListRef, at: number): Promise<number> {
    for (let tries = 0; tries <= MAKE_FIRST_TRIES; tries++) {
      const [found] = await tx.forUpdate(tx.select({ id: lists.id }).from(lists).where(isList(ref)))
      if (found) return found.id
      if (!isFirst(ref.id)) break
      await makeFirst(tx, ref.ownerId, at)
    }
    throw new CalledOff({ status: 'noList' })
  },

  /**
   * Gives the list and its items to another account. A first list becomes an ordinary one, and its former owner starts a new first
   * list. Its versions go on after a gap, so that a client that follows `first` takes none of them for the old list's.
   */
  async giveTo(tx: Db, list: OpenList, ownerId: number, at: number): Promise<void> {
    await tx.update(items).set({ accountId: ownerId, listId: list.id }).where(isOn(list))
    await tx.update(lists).set({ ownerId, firstOf: null }).where(eq(lists.id, list.id))
    if (list.firstOf === null) return
    const { id: _, ...first } = firstBefore(list.ownerId)
    await tx.insert(lists).values({ ...first, version: list.version + 1, createdAt: at })
  },

  all: (tx: Db, list: OpenList): Promise<Item[]> => read(tx, list),

  async some(tx: Db, list: OpenList, ids: readonly number[]): Promise<Map<number, Item>> {
    const found = new Map<number, Item>()
    for (const part of chunks(ids)) {
      for (const item of await read(tx, list, inArray(items.id, padded(part)))) found.set(item.id, item)
    }
    return found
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
    const taken = new Set<number>()
    for (const ids of chunks(back.map(({ id }) => id))) {
      for (const { id } of await tx
        .select({ id: items.id })
        .from(items)
        .where(inArray(items.id, padded(ids))))
        taken.add(id)
    }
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
    for (const isOne of areOn(list, ids)) await tx.update(items).set({ doneAt, version: list.version }).where(isOne)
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
    for (const isOne of areOn(list, ids)) await tx.delete(items).where(isOne)
  },

  /** Moves items to another list. Returns the entries that record their arrival, under the uids that `uidOf` asks for if they are free. */
  async move(
    tx: Db,
    from: OpenList,
    to: OpenList,
    moved: readonly Item[],
    uidOf: (item: Item) => string | null = ({ uid }) => uid
  ): Promise<ItemChange[]> {
    const wanted = moved.map(item => ({ id: item.id, before: null, after: { ...contentOf(item), uid: uidOf(item) } }))
    const arrived = await withUniqueUids(tx, to, wanted)
    const place = { ...placeOf(to), version: to.version }
    const idsByUid = new Map<string | null | undefined, number[]>()
    for (const [index, { id, after }] of arrived.entries()) {
      // Undefined leaves the column as it is.
      const uid = after?.uid === moved[index]?.uid ? undefined : after?.uid
      if (!idsByUid.has(uid)) idsByUid.set(uid, [])
      idsByUid.get(uid)?.push(id)
    }
    for (const [uid, ids] of idsByUid) {
      for (const isOne of areOn(from, ids))
        await tx
          .update(items)
          .set({ ...place, uid })
          .where(isOne)
    }
    return arrived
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
