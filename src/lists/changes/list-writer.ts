import { and, asc, count, eq, getTableColumns, inArray, type Placeholder, type SQL, sql } from 'drizzle-orm'
import { toLegacyQuantity } from '../../model/amounts/quantity.ts'
import { extend } from '../../shared/extend.ts'
import { groupBy } from '../../shared/group-by.ts'
import { chunkSqlParams, type Db, padSqlParamsToPowerOfTwo } from '../../store/db.ts'
import { Rollback } from '../../store/errors.ts'
import {
  createArrayPlaceholders,
  createRowPlaceholders,
  definePrebuiltSqlInsert,
  definePrebuiltSqlQuery,
  definePrebuiltSqlUnion,
  definePrebuiltSqlWrite,
  type UnionPart
} from '../../store/prebuilt-statements.ts'
import { items, lists } from '../../store/tables.ts'
import {
  canWriteListSql,
  GUEST_ACTOR_ID,
  isFirstListId,
  itemListIdSql,
  type ListRef,
  type ListRefParams,
  matchesListSql
} from '../access.ts'
import { toAisleColumns } from '../aisles/columns.ts'
import { type ItemRef, isItemId, isItemUid } from '../ids.ts'
import { diffItemContent, type ItemChange, type ItemContent, isEffectiveChange, type ListSettings } from './diff.ts'
import {
  CONTENT_KEYS,
  ITEM_SELECT_COLUMNS,
  type Item,
  type ListRow,
  type LockedList,
  placeholderFirstList,
  rowToItem,
  toItemContent,
  toLockedList
} from './rows.ts'
import { dropConflictingUids } from './uids.ts'

const MAX_FIRST_LIST_ATTEMPTS = 5
/** A join repeats the list for each item, and many items gain little from saving a round trip. */
const MAX_JOINED_ITEMS = 16
/** The number of rows per INSERT, small enough to stay well within the statement timeout. */
const INSERT_BATCH_SIZE = 500

const toListColumns = ({ ownerId, itemListId }: LockedList) => ({ accountId: ownerId, listId: itemListId })
const isOnList = ({ ownerId, itemListId }: Record<'ownerId' | 'itemListId', number | Placeholder>) =>
  and(eq(items.accountId, ownerId), eq(items.listId, itemListId))

/** The condition of a prebuilt statement that an item is on the `LockedList` in its value `list`. */
export const isOnLockedListSql: SQL | undefined = isOnList({
  ownerId: sql.placeholder('list.ownerId'),
  itemListId: sql.placeholder('list.itemListId')
})

const STORED_KEYS = [...CONTENT_KEYS, 'ownAisle', 'quantity', 'version'] as const

/** Creates the placeholders of a prebuilt statement for the `ListRef` in its value `ref`. */
export const createListPlaceholders = (isFirst: boolean): ListRefParams => ({
  ownerId: sql.placeholder('ref.ownerId'),
  id: isFirst ? 'first' : sql.placeholder('ref.id')
})

const defineVersionIncrement = (actor: Pick<ListRefParams, 'actorId' | 'guestLink'>) =>
  definePrebuiltSqlWrite((db, isFirst: boolean) => {
    const ref = { ...createListPlaceholders(isFirst), ...actor }
    const isWritable = and(matchesListSql(ref), canWriteListSql(db, ref, sql.placeholder('now')))
    return db
      .update(lists)
      .set({ version: sql`${lists.version} + 1` })
      .where(isWritable)
  })

const versionIncrements = {
  owner: defineVersionIncrement({}),
  member: defineVersionIncrement({ actorId: sql.placeholder('ref.actorId') }),
  guest: defineVersionIncrement({ actorId: GUEST_ACTOR_ID, guestLink: sql.placeholder('ref.guestLink') })
}

/** Returns false if the list has no row, or the actor may not write to it. */
async function incrementVersion(tx: Db, ref: ListRef): Promise<boolean> {
  const { id, ownerId, actorId = ownerId, guestLink } = ref
  const actor = actorId === ownerId ? 'owner' : guestLink === undefined ? 'member' : 'guest'
  return (await versionIncrements[actor](tx, { ref, now: Date.now() }, isFirstListId(id))) > 0
}

const selectList = definePrebuiltSqlQuery((db, isFirst: boolean) =>
  db
    .select()
    .from(lists)
    .where(matchesListSql(createListPlaceholders(isFirst)))
)

/** Reads a list that the transaction has locked. Its row exists, because its version has been incremented. */
async function readLockedList(tx: Db, ref: ListRef): Promise<LockedList> {
  const [row] = await selectList(tx, { ref }, isFirstListId(ref.id))
  return toLockedList(row as ListRow, ref)
}

const hasIds = (length: number): SQL => inArray(items.id, createArrayPlaceholders('ids', length))

/** Builds a query that reads and locks items. */
const selectItemsForUpdate = (db: Db, condition: SQL | undefined) =>
  db.forUpdate(db.select(ITEM_SELECT_COLUMNS).from(items).where(condition).orderBy(asc(items.id)))

const selectItemsByIds = definePrebuiltSqlQuery((db, length: number) =>
  selectItemsForUpdate(db, and(isOnLockedListSql, hasIds(length)))
)
const defineListWithItemsQuery = (isFirst: boolean) =>
  definePrebuiltSqlUnion((db, length: number) => {
    const isWanted = and(hasIds(length), eq(items.accountId, lists.ownerId), eq(items.listId, itemListIdSql))
    const matchesList = matchesListSql(createListPlaceholders(isFirst))
    const rows = {
      fields: getTableColumns(lists),
      joined: ITEM_SELECT_COLUMNS,
      query: select =>
        db.forUpdate(select.from(lists).innerJoin(items, isWanted).where(matchesList).orderBy(asc(items.id)))
    } satisfies UnionPart
    return { rows }
  })
const selectFirstListWithItems = defineListWithItemsQuery(true)
const selectOtherListWithItems = defineListWithItemsQuery(false)
const insertItem = definePrebuiltSqlInsert(items, createRowPlaceholders([...STORED_KEYS, 'accountId', 'listId']))
const updateItem = definePrebuiltSqlWrite(db =>
  db
    .update(items)
    .set(createRowPlaceholders(STORED_KEYS, 'row.'))
    .where(and(eq(items.id, sql.placeholder('id')), isOnLockedListSql))
)
const tickItems = definePrebuiltSqlWrite((db, length: number) =>
  db
    .update(items)
    .set(createRowPlaceholders(['doneAt', 'version']))
    .where(and(hasIds(length), isOnLockedListSql))
)

const toStoredColumns = ({ version }: LockedList, content: ItemContent) =>
  extend(content, {
    // Changes written by older releases have no `pictures`.
    pictures: content.pictures ?? null,
    quantity: toLegacyQuantity(content.thousandths),
    version,
    ...toAisleColumns(content.aisle)
  })

/** Returns an item as it would be read after `listWriter.update`. */
export const toUpdatedItem = (list: LockedList, id: number, content: ItemContent): Item =>
  rowToItem(extend(toStoredColumns(list, content), { id }))

async function insertAll(tx: Db, rows: (typeof items.$inferInsert)[]): Promise<void> {
  for (const chunk of chunkSqlParams(rows, INSERT_BATCH_SIZE)) await tx.insert(items).values(chunk)
}

/** Builds conditions that together select these items of a list, one per statement. */
const chunkConditions = (list: LockedList, ids: readonly number[]): (SQL | undefined)[] =>
  chunkSqlParams(ids).map(chunk => and(inArray(items.id, padSqlParamsToPowerOfTwo(chunk)), isOnList(list)))

/** Queries that lock a list and read or write its rows and items, within a change's transaction. */
export const listWriter = {
  /**
   * Locks a list by incrementing its version. Read it in a later statement: one that has waited for the lock may still
   * see other rows as they were before, on PostgreSQL.
   * @throws `Rollback` if the list does not exist, or the actor may not write to it
   */
  async lockWithoutReading(tx: Db, ref: ListRef, at: number): Promise<void> {
    let isLocked = await incrementVersion(tx, ref)
    // When Galera's membership changes, a node may assign an id that is already taken, and an INSERT that ignores
    // duplicates does not report it. The next id is free.
    // https://mariadb.com/kb/en/galera-cluster-system-variables/#wsrep_drupal_282555_workaround
    for (let attempt = 0; !isLocked && isFirstListId(ref.id) && attempt < MAX_FIRST_LIST_ATTEMPTS; attempt++) {
      await insertFirstList(tx, ref.ownerId, at)
      isLocked = await incrementVersion(tx, ref)
    }
    if (!isLocked) throw new Rollback({ status: 'listNotFound' })
  },

  /**
   * Locks and reads lists. All are locked before any is read, so that the reads see every earlier change.
   * @throws `Rollback` if a list does not exist, or the actor may not write to it
   */
  async lock(tx: Db, refs: readonly ListRef[], at: number): Promise<LockedList[]> {
    const numericId = ({ id }: ListRef) => (isFirstListId(id) ? 0 : id)
    // Lock in a fixed order, so that two transactions that need the same lists cannot deadlock.
    for (const ref of refs.toSorted((a, b) => a.ownerId - b.ownerId || numericId(a) - numericId(b)))
      await listWriter.lockWithoutReading(tx, ref, at)
    const locked: LockedList[] = []
    for (const ref of refs) locked.push(await readLockedList(tx, ref))
    return locked
  },

  /**
   * Does `lock` and `find` for one list. A few items are read by id in the same statement as the list.
   * @throws `Rollback` if the list does not exist, or the actor may not write to it
   */
  async lockWithItems<Ref extends ItemRef>(
    tx: Db,
    ref: ListRef,
    at: number,
    itemRefs: readonly Ref[]
  ): Promise<{ list: LockedList; found: Map<Ref | number, Item> }> {
    await listWriter.lockWithoutReading(tx, ref, at)
    if (itemRefs.length === 0 || itemRefs.length > MAX_JOINED_ITEMS || !itemRefs.every(isItemId)) {
      const list = await readLockedList(tx, ref)
      return { list, found: (await listWriter.find(tx, list, itemRefs)) as Map<Ref, Item> }
    }
    const ids = padSqlParamsToPowerOfTwo(itemRefs)
    const select = isFirstListId(ref.id) ? selectFirstListWithItems : selectOtherListWithItems
    const { rows } = await select(tx, { ref, ids }, ids.length)
    if (!rows[0]) return { list: await readLockedList(tx, ref), found: new Map() }
    const found = new Map<number, Item>()
    for (const { joined } of rows) if (joined) found.set(joined.id, rowToItem(joined))
    return { list: toLockedList(rows[0], ref), found }
  },

  /** Takes further versions of a locked list for a change in parts. The items that it wrote get the last one. */
  async advanceVersion(tx: Db, list: LockedList, count: number): Promise<void> {
    await tx
      .update(lists)
      .set({ version: sql`${lists.version} + ${count}` })
      .where(eq(lists.id, list.id))
    await tx
      .update(items)
      .set({ version: list.version + count })
      .where(and(isOnList(list), eq(items.version, list.version)))
  },

  /**
   * Locks a list without changing it. Creates the row of a first list that has none yet.
   * @throws `Rollback` if the list does not exist
   */
  async lockWithoutChange(tx: Db, ref: ListRef, at: number): Promise<Pick<ListRow, 'id' | 'version'>> {
    for (let attempt = 0; attempt <= MAX_FIRST_LIST_ATTEMPTS; attempt++) {
      const [found] = await tx.forUpdate(
        tx.select({ id: lists.id, version: lists.version }).from(lists).where(matchesListSql(ref))
      )
      if (found) return found
      if (!isFirstListId(ref.id)) break
      await insertFirstList(tx, ref.ownerId, at)
    }
    throw new Rollback({ status: 'listNotFound' })
  },

  /**
   * Locks a list that has a row, without changing it.
   * @throws `Rollback` if the list does not exist, or the actor may not write to it
   */
  async lockForWriter(tx: Db, ref: ListRef): Promise<void> {
    const isWritable = and(matchesListSql(ref), canWriteListSql(tx, ref))
    const [found] = await tx.forUpdate(tx.select({ id: lists.id }).from(lists).where(isWritable))
    if (!found) throw new Rollback({ status: 'listNotFound' })
  },

  /**
   * Transfers a list and its items to another account. A first list becomes an ordinary one, and its former owner gets
   * a new first list. That list's versions continue after a gap, so that a client that follows `first` cannot mistake
   * them for the old list's.
   */
  async transferOwnership(
    tx: Db,
    list: LockedList,
    heir: { id: number; historyStart: number },
    at: number
  ): Promise<void> {
    const { id: ownerId, historyStart: ownerHistoryStart } = heir
    await tx.update(items).set({ accountId: ownerId, listId: list.id }).where(isOnList(list))
    await tx
      .update(lists)
      .set({ ownerId, firstOf: null, historyOwnerId: ownerId, ownerHistoryStart, handedOverIn: list.version })
      .where(eq(lists.id, list.id))
    if (list.firstOf === null) return
    const { id: _, ...first } = placeholderFirstList(list.ownerId)
    await tx.insert(lists).values({ ...first, version: list.version + 1, createdAt: at })
  },

  async findAll(tx: Db, list: LockedList): Promise<Item[]> {
    await tx.expectRows(await listWriter.count(tx, list))
    return (await selectItemsForUpdate(tx, isOnList(list))).map(rowToItem)
  },

  async findByIds(tx: Db, list: LockedList, ids: readonly number[]): Promise<Map<number, Item>> {
    await tx.expectRows(ids.length)
    const found = new Map<number, Item>()
    for (const chunk of chunkSqlParams(ids).map(padSqlParamsToPowerOfTwo)) {
      for (const row of await selectItemsByIds(tx, { list, ids: chunk }, chunk.length))
        found.set(row.id, rowToItem(row))
    }
    return found
  },

  async count(tx: Db, list: LockedList): Promise<number> {
    const [row] = await tx.select({ n: count() }).from(items).where(isOnList(list))
    return row?.n ?? 0
  },

  /** Finds items by id or uid. The keys of the result are the refs that were found. */
  async find(tx: Db, list: LockedList, refs: readonly ItemRef[]): Promise<Map<ItemRef, Item>> {
    const found = new Map<ItemRef, Item>(await listWriter.findByIds(tx, list, refs.filter(isItemId)))
    await tx.expectRows(refs.length)
    const uids = padSqlParamsToPowerOfTwo(refs.filter(isItemUid))
    if (uids.length === 0) return found
    for (const row of await selectItemsForUpdate(tx, and(isOnList(list), inArray(items.uid, uids))))
      found.set(row.uid as string, rowToItem(row))
    return found
  },

  /**
   * Inserts items and returns their ids, ascending in the given order. The ids are found by the list's version, so call
   * this before the change writes other items.
   */
  async add(tx: Db, list: LockedList, contents: readonly ItemContent[]): Promise<number[]> {
    const rows = contents.map(content => extend(toStoredColumns(list, content), toListColumns(list)))
    const [only] = rows
    if (!only) return []
    if (rows.length === 1) return [await insertItem(tx, only)]
    await insertAll(tx, rows)
    const isNew = and(isOnList(list), eq(items.version, list.version))
    const added = await tx.select({ id: items.id }).from(items).where(isNew).orderBy(asc(items.id))
    return added.map(({ id }) => id)
  },

  /**
   * Reinserts removed items under their old ids, skipping ids that are already on some list. Returns true if none was
   * skipped.
   */
  async restore(tx: Db, list: LockedList, restored: readonly Pick<ItemChange, 'id' | 'after'>[]): Promise<boolean> {
    const taken = new Set<number>()
    for (const ids of chunkSqlParams(restored.map(({ id }) => id))) {
      for (const { id } of await tx
        .select({ id: items.id })
        .from(items)
        .where(inArray(items.id, padSqlParamsToPowerOfTwo(ids))))
        taken.add(id)
    }
    const rows = restored
      .filter(({ id }) => !taken.has(id))
      .map(({ id, after }) => ({ ...toStoredColumns(list, after as ItemContent), ...toListColumns(list), id }))
    await insertAll(tx, rows)
    return taken.size === 0
  },

  async update(tx: Db, list: LockedList, id: number, content: ItemContent): Promise<void> {
    await updateItem(tx, { list, id, row: toStoredColumns(list, content) })
  },

  /** Gives an item new content, and returns the detail entry that records this. */
  async replace(tx: Db, list: LockedList, item: Item, content: ItemContent): Promise<ItemChange> {
    const diff = diffItemContent(item, toItemContent(content))
    if (diff) await listWriter.update(tx, list, item.id, content)
    return { id: item.id, before: {}, after: {}, ...diff }
  },

  /** Gives each item the aisle in its entry's `after`. */
  async setAisles(tx: Db, list: LockedList, moved: readonly ItemChange[]): Promise<void> {
    for (const [aisle, entries] of groupBy(moved, ({ after }) => after?.aisle ?? '')) {
      const [ids, columns] = [entries.map(({ id }) => id), { ...toAisleColumns(aisle), version: list.version }]
      for (const condition of chunkConditions(list, ids)) await tx.update(items).set(columns).where(condition)
    }
  },

  async tick(tx: Db, list: LockedList, ids: readonly number[], doneAt: number | null): Promise<void> {
    for (const chunk of chunkSqlParams(ids).map(padSqlParamsToPowerOfTwo))
      await tickItems(tx, { list, ids: chunk, doneAt, version: list.version }, chunk.length)
  },

  /** Ticks the items whose ids are in `done`, and unticks the others. Returns an entry for each, changed or not. */
  async tickAll(
    tx: Db,
    list: LockedList,
    found: readonly Item[],
    { done, at }: { done: readonly number[]; at: number }
  ): Promise<ItemChange[]> {
    const idsToTick = new Set(done)
    const changed = found.map(({ id, doneAt }) => {
      const newDoneAt = idsToTick.has(id) ? (doneAt ?? at) : null
      return { id, before: { doneAt }, after: { doneAt: newDoneAt } }
    })
    const touched = changed.filter(isEffectiveChange)
    const toIds = (entries: typeof changed) => entries.map(({ id }) => id)
    await listWriter.tick(tx, list, toIds(touched.filter(({ after }) => after.doneAt !== null)), at)
    await listWriter.tick(tx, list, toIds(touched.filter(({ after }) => after.doneAt === null)), null)
    return changed
  },

  /** Removes items, and returns the detail entries that record the removal. */
  async removeAll(tx: Db, list: LockedList, found: readonly Item[]): Promise<ItemChange[]> {
    const ids = found.map(({ id }) => id)
    await listWriter.remove(tx, list, ids)
    return found.map(item => ({ id: item.id, before: toItemContent(item), after: null }))
  },

  async remove(tx: Db, list: LockedList, ids: readonly number[]): Promise<void> {
    for (const condition of chunkConditions(list, ids)) await tx.delete(items).where(condition)
  },

  /**
   * Moves items to another list, and returns the detail entries that record their arrival. Each item gets the content
   * that it has in `arriving`, and that uid if it is free.
   */
  async move(
    tx: Db,
    from: LockedList,
    to: LockedList,
    moved: readonly Item[],
    arriving: readonly Item[]
  ): Promise<ItemChange[]> {
    const wanted = arriving.map(item => ({ id: item.id, before: null, after: toItemContent(item) }))
    const arrived = await dropConflictingUids(tx, to, wanted)
    const destination = { ...toListColumns(to), version: to.version }
    const idsByUid = new Map<string | null | undefined, number[]>()
    for (const [index, { id, after }] of arrived.entries()) {
      // Undefined leaves the column unchanged.
      const uid = after?.uid === moved[index]?.uid ? undefined : after?.uid
      if (!idsByUid.has(uid)) idsByUid.set(uid, [])
      idsByUid.get(uid)?.push(id)
    }
    for (const [uid, ids] of idsByUid) {
      for (const condition of chunkConditions(from, ids))
        await tx
          .update(items)
          .set({ ...destination, uid })
          .where(condition)
    }
    const inOtherAisle = arrived.filter(({ after }, index) => after?.aisle !== moved[index]?.aisle)
    await listWriter.setAisles(tx, to, inOtherAisle)
    for (const [index, { id, after }] of arrived.entries()) {
      const { uid: _uid, aisle: _aisle, ...unwritten } = after as ItemContent
      if (diffItemContent(moved[index] as Item, unwritten)) await listWriter.update(tx, to, id, after as ItemContent)
    }
    return arrived
  },

  /** Updates a list's own fields. Undefined fields stay unchanged. */
  async updateList(
    tx: Db,
    { id }: ListRow,
    { name, isTemplate, hasAisles, currency, putAwayAt, removedAt }: Partial<ListSettings>
  ): Promise<void> {
    const content = {
      name,
      currency,
      putAwayAt,
      removedAt,
      isTemplate: isTemplate === undefined ? undefined : Number(isTemplate),
      hasAisles: hasAisles === undefined ? undefined : Number(hasAisles)
    }
    await tx.update(lists).set(content).where(eq(lists.id, id))
  }
}

/** Inserts the row of a first list. Its version starts at the number of its items, as if each had been added by a change. */
const insertFirstList = (tx: Db, accountId: number, at: number) => {
  const isOnFirst = and(eq(items.accountId, accountId), eq(items.listId, 0))
  const { id: _, ...first } = placeholderFirstList(accountId)
  return tx.insertIfAbsent(lists, {
    ...first,
    version: sql`${tx.select({ n: count() }).from(items).where(isOnFirst)}`,
    createdAt: at
  })
}
