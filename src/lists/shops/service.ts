import { toNameKey } from '../../model/aisles/name-key.ts'
import { MAX_SHOPS_WITH_AISLE_ORDER } from '../../model/limits.ts'
import { findShopGroup, groupItemsByShop } from '../../model/shops/groups.ts'
import { splitShopNames } from '../../model/shops/shop-names.ts'
import {
  ANY_SHOP_ROW_KEY,
  buildShopAndItemOrdering,
  ORDER_OF_SHOPS_ROW_KEY,
  serializeShopSortOrder
} from '../../model/shops/sort-order-format.ts'
import { foldCaseAndAccents } from '../../shared/text.ts'
import type { DbSession } from '../../store/db-session.ts'
import {
  createChangeRequest,
  failsVersionPrecondition,
  type Precondition,
  toPreconditionDigestInput
} from '../changes/change-log.ts'
import type { ListStore } from '../store.ts'
import { createShopOrderLearner } from './learning.ts'
import { moveInOrder } from './move-in-order.ts'
import type { ShopSortOrderRow } from './queries.ts'
import type { ReorderTarget } from './schema.ts'
import {
  canStoreShopSortOrder,
  createShopSortOrderUpdater,
  dedupeProductNames,
  parseAppliedReorderRequests,
  parseShopSortOrderNames,
  removeNamesFromShopOrder
} from './sort-order-storage.ts'

/** How many recent requests an order stores to recognise retries. */
const MAX_REQUESTS = 5

interface ShopsView {
  /** Shop names in order. The empty name means anywhere. */
  shops: string[]
  learns: boolean
  /** The number of times the order was written. */
  version: number
}

interface ShopView {
  shop: string
  /** Item names in order. */
  names: string[]
  /** The number of times the order was written. */
  version: number
}

/**
 * The result of setting an order. `stale`: the order is not at the required version. `tooManyShops`: the account has
 * reached MAX_SHOPS_WITH_SORT_ORDER.
 */
type SetOrderResult =
  | { status: 'applied' | 'replayed'; version: number }
  | { status: 'keyReused' }
  | { status: 'stale' }
  | { status: 'tooManyShops' }

type MoveResult = { status: 'moved'; order: string[] } | { status: 'notFound' | 'tooManyShops' | 'orderFull' }

/** The items of one list. An operation that gets them covers only their shops, instead of all of the account's. */
type ListItems = readonly { name: string; shop: string }[]

export type ShopService = ReturnType<typeof createShopService>

/**
 * Creates the service for an account's order of shops, and of the items within each shop. Orders are learned when
 * the basket is cleared, so nothing moves during shopping. Reordering is not a numbered change, because it would clutter
 * the history. A move names the shop that follows it rather than a position, so that concurrent moves both hold.
 * @param onError receives errors from background learning, which no request waits for
 */
export function createShopService(store: ListStore, onError: (error: unknown) => void) {
  const { shopOrders, changes, members } = store
  const updateOrder = createShopSortOrderUpdater(store)

  /** Loads an account's shop orders and groups `listItems`, or else the items of all its lists, by shop. */
  const loadShopData = async (db: DbSession, accountId: number, listItems?: ListItems) => {
    const rows = await shopOrders.findAll(db, accountId)
    const ordering = buildShopAndItemOrdering(rows)
    const withOrder = rows.filter(({ shop }) => shop !== ORDER_OF_SHOPS_ROW_KEY).map(({ name }) => name)
    // A shop keeps its position in the order even while it has no items.
    const orderedShops = [...withOrder, ...ordering.shops].map(shop => ({ name: '', shop }))
    const items = listItems ?? [...(await shopOrders.findItemShops(db, accountId)), ...orderedShops]
    const groups = groupItemsByShop(items, ordering)
    return { rows, ordering, groups }
  }

  const getOrderVersion = (rows: readonly Pick<ShopSortOrderRow, 'shop' | 'version'>[], shopKey: string): number =>
    rows.find(({ shop }) => shop === shopKey)?.version ?? 0

  const toShopView = (
    { groups, ordering, rows }: Awaited<ReturnType<typeof loadShopData>>,
    shop: string
  ): ShopView | undefined => {
    const key = foldCaseAndAccents(shop)
    const group = findShopGroup(groups, key === ANY_SHOP_ROW_KEY ? '' : key)
    if (key === '' || !group) return undefined
    const orderedNames = ordering.names.get(key) ?? []
    const orderedKeys = new Set(orderedNames.map(toNameKey))
    const unorderedNames = dedupeProductNames(group.items.map(({ name }) => name)).filter(
      name => name !== '' && !orderedKeys.has(toNameKey(name))
    )
    // Sorted by name, so that a row does not jump when others are added or removed.
    const names = [
      ...dedupeProductNames(orderedNames),
      ...unorderedNames.sort((a, b) => (foldCaseAndAccents(a) < foldCaseAndAccents(b) ? -1 : 1))
    ]
    return { shop: group.shop, names, version: getOrderVersion(rows, key) }
  }

  return {
    ...createShopOrderLearner(store, onError),

    /** Returns the account's shops: those with an order and those on its lists. */
    async getOverview(db: DbSession, accountId: number, listItems?: ListItems): Promise<ShopsView> {
      const { rows, groups } = await loadShopData(db, accountId, listItems)
      const learns = rows.every(row => row.shop !== ORDER_OF_SHOPS_ROW_KEY || row.learns !== 0)
      return { shops: groups.map(({ shop }) => shop), learns, version: getOrderVersion(rows, ORDER_OF_SHOPS_ROW_KEY) }
    },

    /** Returns the shop fields of the items that a list's members have had on it, the latest first. */
    async findPastShopFields(db: DbSession, list: { id: number; historyStart: number }): Promise<string[]> {
      const memberIds = (await members.findByList(db, list.id)).map(({ id }) => id)
      return shopOrders.findPastShopFields(db, memberIds, list, MAX_SHOPS_WITH_AISLE_ORDER)
    },

    /** Returns the names of all shops in the account's orders, items and earlier purchases. */
    async findKnownNames(db: DbSession, accountId: number): Promise<string[]> {
      const ordered = await shopOrders.findAll(db, accountId)
      const fields = await shopOrders.findShopFields(db, accountId)
      return [
        ...ordered.map(({ name }) => name),
        ...buildShopAndItemOrdering(ordered).shops,
        ...fields.flatMap(splitShopNames)
      ]
    },

    /**
     * Returns a shop's item names in order, or undefined if the account has no such shop. ANY_SHOP_ROW_KEY stands for
     * the items without a shop.
     */
    findShop: async (db: DbSession, accountId: number, shop: string, listItems?: ListItems) =>
      toShopView(await loadShopData(db, accountId, listItems), shop),

    /**
     * Moves a shop before another one or to the end, and returns the resulting order. Concurrent moves are preserved.
     * Idempotent. Returns `orderFull` for a position beyond MAX_ITEM_NAMES_PER_SHOP_ORDER, as `moveName` does.
     */
    async moveShop(
      db: DbSession,
      accountId: number,
      shop: string,
      target: ReorderTarget,
      listItems?: ListItems
    ): Promise<MoveResult> {
      const shops = (await loadShopData(db, accountId, listItems)).groups.map(group => group.shop)
      let order: string[] | undefined
      await updateOrder(db, accountId, ORDER_OF_SHOPS_ROW_KEY, row => {
        const ordering = { shops: parseShopSortOrderNames(row.ordered), names: new Map<string, string[]>() }
        // The shops of other lists keep their places.
        const shown = groupItemsByShop(
          [...shops, ...ordering.shops].map(other => ({ name: '', shop: other })),
          ordering
        )
        order = moveInOrder(
          shown.map(candidate => candidate.shop),
          ordering.shops,
          shop,
          target,
          foldCaseAndAccents
        )
        return order && { ...row, ordered: serializeShopSortOrder(row.shop, order) }
      })
      if (!order) return { status: 'orderFull' }
      const shownKeys = new Set([...shops, shop].map(foldCaseAndAccents))
      return { status: 'moved', order: order.filter(other => shownKeys.has(foldCaseAndAccents(other))) }
    },

    /**
     * Moves an item name within a shop's order, and discards the shop's recorded trips. Returns `notFound` for an
     * unknown shop, and `tooManyShops` if it has no stored order and the account is at MAX_SHOPS_WITH_SORT_ORDER.
     */
    async moveName(
      db: DbSession,
      accountId: number,
      shop: string,
      name: string,
      target: ReorderTarget,
      listItems?: ListItems
    ): Promise<MoveResult> {
      const shopData = await loadShopData(db, accountId, listItems)
      const found = toShopView(shopData, shop)
      if (!found) return { status: 'notFound' }
      const key = foldCaseAndAccents(shop)
      if (
        !canStoreShopSortOrder(
          key,
          shopData.rows.map(row => row.shop)
        )
      )
        return { status: 'tooManyShops' }
      let order: string[] | undefined
      await updateOrder(db, accountId, key, row => {
        const names = new Map([[key, parseShopSortOrderNames(row.ordered)]])
        const shown = toShopView({ ...shopData, ordering: { shops: [], names } }, shop)?.names ?? []
        order = moveInOrder(shown, names.get(key) ?? [], name, target, toNameKey)
        if (!order) return undefined
        return { ...row, name: found.shop, ordered: serializeShopSortOrder(row.shop, order), byHand: 1, trips: '[]' }
      })
      return order ? { status: 'moved', order } : { status: 'orderFull' }
    },

    /**
     * Replaces a whole order: that of the shops or, if `shop` is not empty, that of the shop's items. With a
     * precondition, the order must still be at one of its versions. A retry gets the original result if the request is
     * among the latest MAX_REQUESTS.
     */
    async setOrder(
      db: DbSession,
      accountId: number,
      { shop, names }: { shop: string; names: readonly string[] },
      key?: string,
      precondition: Precondition = {}
    ): Promise<SetOrderResult> {
      const shopKey = foldCaseAndAccents(shop)
      const changeRequest = createChangeRequest(
        accountId,
        key,
        'shop order',
        shopKey,
        toPreconditionDigestInput(precondition).join(),
        ...names
      )
      // An idempotency key that was used to change a list cannot set an order.
      if (await changes.findEarlierOutcome(db, changeRequest, () => '')) return { status: 'keyReused' }
      const rows = await shopOrders.findAll(db, accountId)
      const isKeyUsedElsewhere = ({ shop, ordered }: (typeof rows)[number]) =>
        shop !== shopKey && parseAppliedReorderRequests(ordered).some(({ key }) => key === changeRequest.key)
      if (rows.some(isKeyUsedElsewhere)) return { status: 'keyReused' }
      if (
        !canStoreShopSortOrder(
          shopKey,
          rows.map(row => row.shop)
        )
      )
        return { status: 'tooManyShops' }
      let outcome: SetOrderResult = { status: 'stale' }
      await updateOrder(db, accountId, shopKey, (row, maybeDone) => {
        const requests = parseAppliedReorderRequests(row.ordered)
        const earlier = requests.find(request => request.key === changeRequest.key)
        if (earlier) {
          const { digest, version } = earlier
          outcome =
            digest === changeRequest.digest
              ? { status: maybeDone ? 'applied' : 'replayed', version }
              : { status: 'keyReused' }
          return undefined
        }
        if (failsVersionPrecondition(precondition, row.version)) {
          outcome = { status: 'stale' }
          return undefined
        }
        const version = row.version + 1
        outcome = { status: 'applied', version }
        const latest = [{ key: changeRequest.key, digest: changeRequest.digest, version }, ...requests].slice(
          0,
          MAX_REQUESTS
        )
        const ordered = serializeShopSortOrder(shopKey, names, latest)
        if (shopKey === ORDER_OF_SHOPS_ROW_KEY) return { ...row, ordered }
        return {
          ...row,
          name: row.version > 0 ? row.name : shop,
          ordered,
          byHand: Number(names.length > 0),
          trips: '[]'
        }
      })
      if ((outcome as SetOrderResult).status === 'replayed') await db.awaitDurability()
      return outcome
    },

    /** Turns the learning of orders on or off for an account. */
    setLearning: (db: DbSession, accountId: number, learns: boolean): Promise<void> =>
      updateOrder(db, accountId, ORDER_OF_SHOPS_ROW_KEY, row => ({ ...row, learns: Number(learns) })),

    /**
     * Removes an item name from a shop's order or, without `name`, deletes the whole order. Returns whether it existed.
     */
    async removeOrder(db: DbSession, accountId: number, shop: string, name?: string): Promise<boolean> {
      const key = foldCaseAndAccents(shop)
      if (key === ORDER_OF_SHOPS_ROW_KEY) return false
      if (name === undefined) {
        await updateOrder(db, accountId, ORDER_OF_SHOPS_ROW_KEY, row => {
          const names = parseShopSortOrderNames(row.ordered)
          const remaining = names.filter(other => foldCaseAndAccents(other) !== key)
          return remaining.length < names.length
            ? { ...row, ordered: serializeShopSortOrder(row.shop, remaining) }
            : undefined
        })
        return db.withRetry(async maybeDone => (await shopOrders.remove(db, accountId, key)) || maybeDone)
      }
      const productKey = toNameKey(name)
      let wasFound = false
      await updateOrder(db, accountId, key, row => {
        const updated = removeNamesFromShopOrder(row, other => toNameKey(other) === productKey)
        wasFound ||= updated !== undefined
        return updated
      })
      return wasFound
    },

    /** Removes the matching item names from the orders and recorded trips of all shops. */
    async removeNameFromAllOrders(
      db: DbSession,
      accountId: number,
      shouldRemove: (name: string) => boolean
    ): Promise<void> {
      // Update one row at a time, because the trips of all shops together can be large.
      for (const { shop } of await shopOrders.findAll(db, accountId)) {
        if (shop !== ORDER_OF_SHOPS_ROW_KEY)
          await updateOrder(db, accountId, shop, found => removeNamesFromShopOrder(found, shouldRemove))
      }
    }
  }
}
