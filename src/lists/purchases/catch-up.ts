// A list's purchases are derived from its changes, when somebody reads them. So a write costs nothing more, and it does
// not matter which release made a change.

import { followShopRenames, type ShopRenames } from '../../model/shops/renames.ts'
import type { Db, DbSession } from '../../store/db-session.ts'
import type { ListAccess } from '../access.ts'
import type { ItemContent } from '../changes/diff.ts'
import { type EndedPurchase, rewindChange } from '../changes/rewind.ts'
import type { HistoryChange } from '../history/queries.ts'
import type { ListStore } from '../store.ts'
import { type PastPurchase, type PurchaseRange, type PurchaseUpdate, toPastPurchase, toPurchaseId } from './queries.ts'

/** The most that is read at once. A year of weekly trips has about 3,000 changes and 1 MB. */
const SCAN_LIMITS = { maxRows: 20_000, maxSize: 16 * 1024 * 1024 }
/** Fewer changes than this, if none concerns a purchase, are cheaper to read again than to mark as read. */
const MIN_SKIPPED = { rows: 25, size: 20_000 }

type ListVersion = { id: number; version: number }

/** Returns the version after which an undo may have changed what counts as bought. */
function findAffectedVersion({ kind, undoneBy, detail: { undoes, since, deletedPurchase } }: HistoryChange): number {
  if (kind === 'undo') return since ?? Number(undoes) - 1
  return deletedPurchase && undoneBy !== null ? deletedPurchase.version - 1 : Infinity
}

async function scanChanges({ history }: ListStore, db: Db, list: ListVersion, cursor: number) {
  const earlier = new Map<number, Partial<ItemContent>>()
  const found = new Map<string, EndedPurchase & { version: number }>()
  const deletedIds = new Set<string>()
  let [after, before, rows, size, hasEffect] = [cursor, list.version + 1, 0, 0, false]
  while (after + 1 < before) {
    const range = { after, before }
    before = after + 1
    for await (const change of history.iterateBackwards(db, list.id, range)) {
      const { version, kind, undoneBy, detail } = change
      const ended = rewindChange(earlier, change)
      // An edit may bring a cleared item back into the basket.
      const returned =
        kind === 'edit'
          ? detail.items.flatMap(({ id, before, after }) =>
              !before && after?.doneAt ? toPurchaseId(id, after.doneAt) : []
            )
          : []
      const gone = kind === 'edit' && detail.deletedPurchase ? [detail.deletedPurchase.id] : returned
      hasEffect ||= ended.length + gone.length > 0 || detail.layout?.renames !== undefined
      for (const id of undoneBy === null ? gone : []) deletedIds.add(id)
      for (const purchase of undoneBy === null ? ended : []) {
        const id = toPurchaseId(purchase.id, purchase.fields.doneAt)
        if (!found.has(id) && !deletedIds.has(id)) found.set(id, { ...purchase, version })
      }
      after = Math.min(after, findAffectedVersion(change))
      rows += 1
      size += change.size
      if (rows >= SCAN_LIMITS.maxRows || size >= SCAN_LIMITS.maxSize) {
        ;[after, before] = [version - 1, version]
        break
      }
    }
  }
  const isWorthMarking = hasEffect || rows >= MIN_SKIPPED.rows || size >= MIN_SKIPPED.size
  return { after, found: [...found.values()], deletedIds, hasEffect, isWorthMarking }
}

function withCurrentShops(purchase: PastPurchase, renames: ShopRenames): PastPurchase {
  const follow = (field: string) => followShopRenames(field, purchase.removedIn, renames)
  return { ...purchase, shop: follow(purchase.shop), usualShop: purchase.usualShop && follow(purchase.usualShop) }
}

/** A list's past purchases. */
export interface PurchaseRecord {
  /** Changes whenever they do. */
  changedIn: number
  /** Returns the latest first. */
  read(range: Omit<PurchaseRange, 'after'>): Promise<PastPurchase[]>
  /** Returns when the purchases that left the basket in a version were ticked. */
  listTickTimes(version: number): Promise<number[]>
  /** Stores what was found in the changes, so that they need not be read again. */
  save(db: DbSession): Promise<void>
}

/** Opens a list's purchases as of its version, without writing. The result has only those that the actor may see. */
export async function openPurchaseRecord(
  store: ListStore,
  db: Db,
  access: Pick<ListAccess, 'id' | 'ownerId' | 'historyStart'>,
  list: ListVersion
): Promise<PurchaseRecord> {
  const { cursor, renames } = await store.purchases.findCursor(db, list.id)
  const { after, found, deletedIds, hasEffect, isWorthMarking } = await scanChanges(store, db, list, cursor.version)
  // A change that returns an item to the list records only the fields that differ.
  const listedIds = found.flatMap(({ id, fields }) =>
    'uid' in fields && 'pictures' in fields && 'name' in fields ? [] : id
  )
  const listed = new Map((await store.items.findByIds(db, access, listedIds)).map(item => [item.id, item]))
  const purchases = found.flatMap(({ id, fields, version }) => {
    const item = { ...listed.get(id), ...fields } as ItemContent & { doneAt: number }
    return item.name === undefined ? [] : toPastPurchase(id, item, version)
  })
  const update: PurchaseUpdate | undefined = hasEffect ? { after, purchases, deletedIds } : undefined
  const changedIn = hasEffect ? list.version : cursor.changedIn

  return {
    changedIn,
    listTickTimes: async version =>
      update && version > after
        ? purchases.flatMap(({ removedIn, doneAt }) => (removedIn === version ? doneAt : []))
        : store.purchases.listTickTimes(db, list.id, version),
    async save(session) {
      if (!isWorthMarking) return
      // The items that were read may be newer than the changes.
      if (listedIds.length > 0 && (await store.items.findList(session, access))?.version !== list.version) return
      const to = { version: list.version, changedIn }
      // A database that is read-only or full still serves the read, and the next one repeats the update.
      await session.transaction(tx => store.purchases.advance(tx, list.id, cursor, to, update)).catch(() => {})
    },
    async read(range) {
      const { upTo = Infinity, beforeId, since = 0, limit } = range
      const replaced = new Set([...deletedIds, ...purchases.map(({ id }) => id)])
      const storedRange = {
        ...range,
        after: access.historyStart,
        ...(update && { upTo: Math.min(upTo, after), limit: limit + deletedIds.size })
      }
      const stored = await store.purchases.findLatest(db, list.id, storedRange)
      const recent = purchases.filter(
        ({ id, removedIn, doneAt }) =>
          doneAt >= since && removedIn > access.historyStart && removedIn <= upTo && !(beforeId && id >= beforeId)
      )
      return [...recent, ...stored.filter(({ id }) => !replaced.has(id))]
        .sort((a, b) => (a.id < b.id ? 1 : -1))
        .slice(0, limit)
        .map(purchase => (renames ? withCurrentShops(purchase, renames) : purchase))
    }
  }
}

export async function catchUpPurchases(
  store: ListStore,
  db: DbSession,
  access: ListAccess,
  list: ListVersion
): Promise<PurchaseRecord> {
  const record = await openPurchaseRecord(store, db, access, list)
  await record.save(db)
  return record
}
