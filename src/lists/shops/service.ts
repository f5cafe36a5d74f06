import type { Store } from '../../open-store.ts'
import { fold } from '../../shared/text.ts'
import type { DbSession } from '../../store/db-session.ts'
import { askedBy, isStale, type Seen, versionsOf } from '../changes/change-log.ts'
import { ALL_SHOPS, groupByShop, type Ordering, orderingFrom, writeOrder } from './groups.ts'
import { hasRoomFor, shopLearning } from './learning.ts'
import { namesIn, once, orderWriter, requestsIn, withoutName } from './order-rows.ts'
import type { ShopOrderRow } from './queries.ts'
import type { Target } from './schema.ts'
import { splitShops } from './shop-names.ts'
import { MAX_ORDERED } from './shop-order.ts'

/** Requests that an order remembers. */
const MAX_REQUESTS = 5

interface ShopsShown {
  /** In order; empty: anywhere. */
  shops: string[]
  learns: boolean
  /** How often the order was written. */
  version: number
}

interface ShopShown {
  shop: string
  /** In order. */
  names: string[]
  /** How often the order was written. */
  version: number
}

/** `stale`: it is not at the version asked for. `tooManyShops`: the account has MAX_SHOPS. */
type OrderSet =
  | { status: 'done' | 'already'; version: number }
  | { status: 'reused' }
  | { status: 'stale' }
  | { status: 'tooManyShops' }

export { MAX_SHOPS } from './learning.ts'

export type Shops = ReturnType<typeof shopRules>

/** @param report is told why something could not be learned; nobody waits for that */
export function shopRules(store: Store, report: (error: unknown) => void = () => {}) {
  const { shopOrders, changes } = store
  const rewrite = orderWriter(store)

  const orderingOf = (rows: readonly Pick<ShopOrderRow, 'ordered'>[]): Ordering =>
    orderingFrom(rows.map(({ ordered }) => ordered))

  /** All that the account knows of its shops, and what is on its lists. */
  const everything = async (db: DbSession, accountId: number) => {
    const rows = await shopOrders.all(db, accountId)
    const onLists = await shopOrders.onLists(db, accountId)
    const ordering = orderingOf(rows)
    const withOrder = rows.filter(({ shop }) => shop !== ALL_SHOPS).map(({ name }) => name)
    // A shop keeps its place in the order while no item is to buy there.
    const known = [...withOrder, ...ordering.shops].map(shop => ({ type: '', shop }))
    const groups = groupByShop([...onLists, ...known], ordering)
    return { rows, ordering, groups }
  }

  const versionOf = (rows: readonly Pick<ShopOrderRow, 'shop' | 'version'>[], place: string): number =>
    rows.find(({ shop }) => shop === place)?.version ?? 0

  const shownNames = (
    { groups, ordering, rows }: Awaited<ReturnType<typeof everything>>,
    shop: string
  ): ShopShown | undefined => {
    const key = fold(shop)
    const group = groups.find(it => fold(it.shop) === key)
    if (key === '' || !group) return undefined
    const known = ordering.names.get(key) ?? []
    const isKnown = new Set(known.map(fold))
    const others = once(group.items.map(({ type }) => type)).filter(type => type !== '' && !isKnown.has(fold(type)))
    // Sorted by name, so that a row does not jump when others come and go.
    const names = [...once(known), ...others.sort((a, b) => (fold(a) < fold(b) ? -1 : 1))]
    return { shop: group.shop, names, version: versionOf(rows, key) }
  }

  /** Moves one name among those shown. Names that had no place in the order get one only if they stand before it. */
  const moved = (shown: readonly string[], known: readonly string[], name: string, target: Target): string[] => {
    const key = fold(name)
    const spelled = shown.find(other => fold(other) === key) ?? name
    const rest = shown.filter(other => fold(other) !== key)
    const at = target === 'end' ? -1 : rest.findIndex(other => fold(other) === fold(target.before))
    rest.splice(at < 0 ? rest.length : at, 0, spelled)
    const placed = new Set([...known.map(fold), key])
    return rest.slice(0, rest.findLastIndex(other => placed.has(fold(other))) + 1).slice(0, MAX_ORDERED)
  }

  return {
    ...shopLearning(store, report),

    /** The account's shops, those with an order and those on its lists. */
    async all(db: DbSession, accountId: number): Promise<ShopsShown> {
      const { rows, groups } = await everything(db, accountId)
      const learns = rows.every(row => row.shop !== ALL_SHOPS || row.learns !== 0)
      return { shops: groups.map(({ shop }) => shop), learns, version: versionOf(rows, ALL_SHOPS) }
    },

    /** The names of all shops that the account goes to, or has a place for. */
    async known(db: DbSession, accountId: number): Promise<string[]> {
      const ordered = await shopOrders.all(db, accountId)
      const fields = await shopOrders.fields(db, accountId)
      return [...ordered.map(({ name }) => name), ...orderingOf(ordered).shops, ...fields.flatMap(splitShops)]
    },

    /** What is ticked in one shop, in order; undefined for one that the account does not know. */
    one: async (db: DbSession, accountId: number, shop: string): Promise<ShopShown | undefined> =>
      shownNames(await everything(db, accountId), shop),

    /**
     * Puts a shop before another one, and returns the order as it is shown then. What others moved meanwhile stays moved. Sent
     * twice, the request does nothing more.
     */
    async moveShop(db: DbSession, accountId: number, shop: string, target: Target): Promise<string[]> {
      const { groups } = await everything(db, accountId)
      let order: string[] = []
      await rewrite(db, accountId, ALL_SHOPS, row => {
        const ordering = { shops: namesIn(row.ordered), names: new Map<string, string[]>() }
        const shown = groupByShop(
          groups.map(group => ({ type: '', shop: group.shop })),
          ordering
        )
        order = moved(
          shown.map(it => it.shop),
          ordering.shops,
          shop,
          target
        )
        return { ...row, ordered: writeOrder(row.shop, order) }
      })
      return order
    },

    /** The same for a name in a shop. `notThere`: the account has no such shop. `tooManyShops`: it has MAX_SHOPS. */
    async moveName(
      db: DbSession,
      accountId: number,
      shop: string,
      name: string,
      target: Target
    ): Promise<string[] | 'notThere' | 'tooManyShops'> {
      const known = await everything(db, accountId)
      const found = shownNames(known, shop)
      if (!found) return 'notThere'
      const key = fold(shop)
      if (
        !hasRoomFor(
          key,
          known.rows.map(row => row.shop)
        )
      )
        return 'tooManyShops'
      let order: string[] = []
      await rewrite(db, accountId, key, row => {
        const names = new Map([[key, namesIn(row.ordered)]])
        const shown = shownNames({ ...known, ordering: { shops: [], names } }, shop)?.names ?? []
        order = moved(shown, names.get(key) ?? [], name, target)
        // The person saw the order that was learned so far, and changed that: learning begins anew.
        return { ...row, name: found.shop, ordered: writeOrder(row.shop, order), byHand: 1, trips: '[]' }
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
      seen: Seen = {}
    ): Promise<OrderSet> {
      const place = fold(shop)
      const asked = askedBy(accountId, key, 'shop order', place, versionsOf(seen).join(), ...names)
      // A key that was used for a change of a list cannot set an order.
      if (await changes.earlier(db, asked, () => '')) return { status: 'reused' }
      const rows = await shopOrders.all(db, accountId)
      const isOther = ({ shop, ordered }: (typeof rows)[number]) =>
        shop !== place && requestsIn(ordered).some(({ key }) => key === asked.key)
      if (rows.some(isOther)) return { status: 'reused' }
      if (
        !hasRoomFor(
          place,
          rows.map(row => row.shop)
        )
      )
        return { status: 'tooManyShops' }
      let outcome: OrderSet = { status: 'stale' }
      await rewrite(db, accountId, place, (row, maybeDone) => {
        const requests = requestsIn(row.ordered)
        const before = requests.find(request => request.key === asked.key)
        if (before) {
          const { digest, version } = before
          outcome = digest === asked.digest ? { status: maybeDone ? 'done' : 'already', version } : { status: 'reused' }
          return undefined
        }
        if (isStale(seen, row.version)) {
          outcome = { status: 'stale' }
          return undefined
        }
        const version = row.version + 1
        outcome = { status: 'done', version }
        const latest = [{ key: asked.key, digest: asked.digest, version }, ...requests].slice(0, MAX_REQUESTS)
        const ordered = writeOrder(place, names, latest)
        if (place === ALL_SHOPS) return { ...row, ordered }
        // The person saw the order that was learned so far, and changed that: learning begins anew.
        return {
          ...row,
          name: row.version > 0 ? row.name : shop,
          ordered,
          byHand: Number(names.length > 0),
          trips: '[]'
        }
      })
      if ((outcome as OrderSet).status === 'already') await db.settle()
      return outcome
    },

    /** Whether orders are learned from now on. */
    setLearning: (db: DbSession, accountId: number, learns: boolean): Promise<void> =>
      rewrite(db, accountId, ALL_SHOPS, row => ({ ...row, learns: Number(learns) })),

    /** Forgets a name in a shop's order, or without a name the order; whether there was one. */
    async forget(db: DbSession, accountId: number, shop: string, name?: string): Promise<boolean> {
      const key = fold(shop)
      if (key === ALL_SHOPS) return false
      if (name === undefined) {
        await rewrite(db, accountId, ALL_SHOPS, row => {
          const names = namesIn(row.ordered)
          const kept = names.filter(other => fold(other) !== key)
          return kept.length < names.length ? { ...row, ordered: writeOrder(row.shop, kept) } : undefined
        })
        return db.repeatable(async maybeDone => (await shopOrders.remove(db, accountId, key)) || maybeDone)
      }
      const gone = fold(name)
      let wasThere = false
      await rewrite(db, accountId, key, row => {
        const without = withoutName(row, other => fold(other) === gone)
        wasThere ||= without !== undefined
        return without
      })
      return wasThere
    },

    /** Forgets a name in the orders of all shops, and in what was learned of them. */
    async forgetName(db: DbSession, accountId: number, isForgotten: (name: string) => boolean): Promise<void> {
      // A row at a time, as the trips of all shops together can be large.
      for (const { shop } of await shopOrders.all(db, accountId)) {
        if (shop !== ALL_SHOPS) await rewrite(db, accountId, shop, found => withoutName(found, isForgotten))
      }
    }
  }
}
