import type { Store } from '../../open-store.ts'
import { foldText } from '../../shared/text.ts'
import type { DbSession } from '../../store/db-session.ts'
import { createChangeRequest, isStale, type Precondition, preconditionDigestParts } from '../changes/change-log.ts'
import { buildShopOrdering, groupByShop, SHOP_LIST_KEY, type ShopOrdering, serializeShopOrder } from './groups.ts'
import { canAddShopOrder, createShopOrderLearner } from './learning.ts'
import {
  createShopOrderUpdater,
  dedupeNames,
  parseOrderNames,
  parseOrderRequests,
  removeNameFromOrder
} from './order-rows.ts'
import type { ShopOrderRow } from './queries.ts'
import type { ReorderTarget } from './schema.ts'
import { splitShops } from './shop-names.ts'
import { MAX_ORDERED_NAMES } from './shop-order.ts'

/** Requests that an order remembers. */
const MAX_REQUESTS = 5

interface ShopsView {
  /** In order; empty: anywhere. */
  shops: string[]
  learns: boolean
  /** How often the order was written. */
  version: number
}

interface ShopView {
  shop: string
  /** In order. */
  names: string[]
  /** How often the order was written. */
  version: number
}

/** `stale`: it is not at the version asked for. `tooManyShops`: the account has MAX_SHOPS. */
type SetOrderResult =
  | { status: 'done' | 'already'; version: number }
  | { status: 'reused' }
  | { status: 'stale' }
  | { status: 'tooManyShops' }

export { MAX_SHOPS } from './learning.ts'

export type ShopService = ReturnType<typeof createShopService>

/** @param report is told why something could not be learned; nobody waits for that */
export function createShopService(store: Store, onError: (error: unknown) => void = () => {}) {
  const { shopOrders, changes } = store
  const updateOrder = createShopOrderUpdater(store)

  const toOrdering = (rows: readonly Pick<ShopOrderRow, 'ordered'>[]): ShopOrdering =>
    buildShopOrdering(rows.map(({ ordered }) => ordered))

  /** All that the account knows of its shops, and what is on its lists. */
  const loadShopData = async (db: DbSession, accountId: number) => {
    const rows = await shopOrders.findAll(db, accountId)
    const onLists = await shopOrders.findItemShops(db, accountId)
    const ordering = toOrdering(rows)
    const withOrder = rows.filter(({ shop }) => shop !== SHOP_LIST_KEY).map(({ name }) => name)
    // A shop keeps its place in the order while no item is to buy there.
    const orderedShops = [...withOrder, ...ordering.shops].map(shop => ({ type: '', shop }))
    const groups = groupByShop([...onLists, ...orderedShops], ordering)
    return { rows, ordering, groups }
  }

  const getOrderVersion = (rows: readonly Pick<ShopOrderRow, 'shop' | 'version'>[], shopKey: string): number =>
    rows.find(({ shop }) => shop === shopKey)?.version ?? 0

  const toShopView = (
    { groups, ordering, rows }: Awaited<ReturnType<typeof loadShopData>>,
    shop: string
  ): ShopView | undefined => {
    const key = foldText(shop)
    const group = groups.find(candidate => foldText(candidate.shop) === key)
    if (key === '' || !group) return undefined
    const orderedNames = ordering.names.get(key) ?? []
    const orderedKeys = new Set(orderedNames.map(foldText))
    const unorderedNames = dedupeNames(group.items.map(({ type }) => type)).filter(
      type => type !== '' && !orderedKeys.has(foldText(type))
    )
    // Sorted by name, so that a row does not jump when others come and go.
    const names = [...dedupeNames(orderedNames), ...unorderedNames.sort((a, b) => (foldText(a) < foldText(b) ? -1 : 1))]
    return { shop: group.shop, names, version: getOrderVersion(rows, key) }
  }

  /** Moves one name among those shown. Names that had no place in the order get one only if they stand before it. */
  const moveInOrder = (
    shown: readonly string[],
    ordered: readonly string[],
    name: string,
    target: ReorderTarget
  ): string[] => {
    const key = foldText(name)
    const spelled = shown.find(other => foldText(other) === key) ?? name
    const rest = shown.filter(other => foldText(other) !== key)
    const index = target === 'end' ? -1 : rest.findIndex(other => foldText(other) === foldText(target.before))
    rest.splice(index < 0 ? rest.length : index, 0, spelled)
    const placed = new Set([...ordered.map(foldText), key])
    return rest.slice(0, rest.findLastIndex(other => placed.has(foldText(other))) + 1).slice(0, MAX_ORDERED_NAMES)
  }

  return {
    ...createShopOrderLearner(store, onError),

    /** The account's shops, those with an order and those on its lists. */
    async getOverview(db: DbSession, accountId: number): Promise<ShopsView> {
      const { rows, groups } = await loadShopData(db, accountId)
      const learns = rows.every(row => row.shop !== SHOP_LIST_KEY || row.learns !== 0)
      return { shops: groups.map(({ shop }) => shop), learns, version: getOrderVersion(rows, SHOP_LIST_KEY) }
    },

    /** The names of all shops that the account goes to, or has a place for. */
    async findKnownNames(db: DbSession, accountId: number): Promise<string[]> {
      const ordered = await shopOrders.findAll(db, accountId)
      const fields = await shopOrders.findShopFields(db, accountId)
      return [...ordered.map(({ name }) => name), ...toOrdering(ordered).shops, ...fields.flatMap(splitShops)]
    },

    /** What is ticked in one shop, in order; undefined for one that the account does not know. */
    findShop: async (db: DbSession, accountId: number, shop: string): Promise<ShopView | undefined> =>
      toShopView(await loadShopData(db, accountId), shop),

    /**
     * Puts a shop before another one, and returns the order as it is shown then. What others moved meanwhile stays moved. Sent
     * twice, the request does nothing more.
     */
    async moveShop(db: DbSession, accountId: number, shop: string, target: ReorderTarget): Promise<string[]> {
      const { groups } = await loadShopData(db, accountId)
      let order: string[] = []
      await updateOrder(db, accountId, SHOP_LIST_KEY, row => {
        const ordering = { shops: parseOrderNames(row.ordered), names: new Map<string, string[]>() }
        const shown = groupByShop(
          groups.map(group => ({ type: '', shop: group.shop })),
          ordering
        )
        order = moveInOrder(
          shown.map(candidate => candidate.shop),
          ordering.shops,
          shop,
          target
        )
        return { ...row, ordered: serializeShopOrder(row.shop, order) }
      })
      return order
    },

    /** The same for a name in a shop. `notThere`: the account has no such shop. `tooManyShops`: it has MAX_SHOPS. */
    async moveName(
      db: DbSession,
      accountId: number,
      shop: string,
      name: string,
      target: ReorderTarget
    ): Promise<string[] | 'notThere' | 'tooManyShops'> {
      const shopData = await loadShopData(db, accountId)
      const found = toShopView(shopData, shop)
      if (!found) return 'notThere'
      const key = foldText(shop)
      if (
        !canAddShopOrder(
          key,
          shopData.rows.map(row => row.shop)
        )
      )
        return 'tooManyShops'
      let order: string[] = []
      await updateOrder(db, accountId, key, row => {
        const names = new Map([[key, parseOrderNames(row.ordered)]])
        const shown = toShopView({ ...shopData, ordering: { shops: [], names } }, shop)?.names ?? []
        order = moveInOrder(shown, names.get(key) ?? [], name, target)
        // The person saw the order that was learned so far, and changed that: learning begins anew.
        return { ...row, name: found.shop, ordered: serializeShopOrder(row.shop, order), byHand: 1, trips: '[]' }
      })
      return order
    },

    /**
     * Sets a whole order: that of the shops, or with the name of a shop that of the items bought there. With `seen` only if the
     * order is still at one of these versions. A repeated request gets the first answer, if it is among the latest ones.
     */
    async setOrder(
      db: DbSession,
      accountId: number,
      { shop, names }: { shop: string; names: readonly string[] },
      key?: string,
      precondition: Precondition = {}
    ): Promise<SetOrderResult> {
      const shopKey = foldText(shop)
      const changeRequest = createChangeRequest(
        accountId,
        key,
        'shop order',
        shopKey,
        preconditionDigestParts(precondition).join(),
        ...names
      )
      // A key that was used for a change of a list cannot set an order.
      if (await changes.findEarlierOutcome(db, changeRequest, () => '')) return { status: 'reused' }
      const rows = await shopOrders.findAll(db, accountId)
      const isKeyUsedElsewhere = ({ shop, ordered }: (typeof rows)[number]) =>
        shop !== shopKey && parseOrderRequests(ordered).some(({ key }) => key === changeRequest.key)
      if (rows.some(isKeyUsedElsewhere)) return { status: 'reused' }
      if (
        !canAddShopOrder(
          shopKey,
          rows.map(row => row.shop)
        )
      )
        return { status: 'tooManyShops' }
      let outcome: SetOrderResult = { status: 'stale' }
      await updateOrder(db, accountId, shopKey, (row, maybeDone) => {
        const requests = parseOrderRequests(row.ordered)
        const earlier = requests.find(request => request.key === changeRequest.key)
        if (earlier) {
          const { digest, version } = earlier
          outcome =
            digest === changeRequest.digest ? { status: maybeDone ? 'done' : 'already', version } : { status: 'reused' }
          return undefined
        }
        if (isStale(precondition, row.version)) {
          outcome = { status: 'stale' }
          return undefined
        }
        const version = row.version + 1
        outcome = { status: 'done', version }
        const latest = [{ key: changeRequest.key, digest: changeRequest.digest, version }, ...requests].slice(
          0,
          MAX_REQUESTS
        )
        const ordered = serializeShopOrder(shopKey, names, latest)
        if (shopKey === SHOP_LIST_KEY) return { ...row, ordered }
        // The person saw the order that was learned so far, and changed that: learning begins anew.
        return {
          ...row,
          name: row.version > 0 ? row.name : shop,
          ordered,
          byHand: Number(names.length > 0),
          trips: '[]'
        }
      })
      if ((outcome as SetOrderResult).status === 'already') await db.awaitDurability()
      return outcome
    },

    /** Whether orders are learned from now on. */
    setLearning: (db: DbSession, accountId: number, learns: boolean): Promise<void> =>
      updateOrder(db, accountId, SHOP_LIST_KEY, row => ({ ...row, learns: Number(learns) })),

    /** Forgets a name in a shop's order, or without a name the order; whether there was one. */
    async removeOrder(db: DbSession, accountId: number, shop: string, name?: string): Promise<boolean> {
      const key = foldText(shop)
      if (key === SHOP_LIST_KEY) return false
      if (name === undefined) {
        await updateOrder(db, accountId, SHOP_LIST_KEY, row => {
          const names = parseOrderNames(row.ordered)
          const remaining = names.filter(other => foldText(other) !== key)
          return remaining.length < names.length
            ? { ...row, ordered: serializeShopOrder(row.shop, remaining) }
            : undefined
        })
        return db.withRetry(async maybeDone => (await shopOrders.remove(db, accountId, key)) || maybeDone)
      }
      const foldedName = foldText(name)
      let wasFound = false
      await updateOrder(db, accountId, key, row => {
        const updated = removeNameFromOrder(row, other => foldText(other) === foldedName)
        wasFound ||= updated !== undefined
        return updated
      })
      return wasFound
    },

    /** Forgets a name in the orders of all shops, and in what was learned of them. */
    async removeNameFromAllOrders(
      db: DbSession,
      accountId: number,
      shouldRemove: (name: string) => boolean
    ): Promise<void> {
      // A row at a time, as the trips of all shops together can be large.
      for (const { shop } of await shopOrders.findAll(db, accountId)) {
        if (shop !== SHOP_LIST_KEY)
          await updateOrder(db, accountId, shop, found => removeNameFromOrder(found, shouldRemove))
      }
    }
  }
}
