import type { Store } from '../../open-store.ts'
import type { Db, DbSession } from '../../store/db-session.ts'
import { CalledOff } from '../../store/errors.ts'
import type { ListAccess } from '../access.ts'
import { askedBy, type Done, type Refused, resultOf } from '../changes/change-log.ts'
import { type Detail, differenceOf, type ItemChange, type ItemContent, type PresentItem } from '../changes/diff.ts'
import { contentOf, type Item, listRows, type OpenList } from '../changes/list-writer.ts'
import type { Entry } from '../quick-entry/line.ts'
import { knownNames } from './known-names.ts'
import { merge } from './merge.ts'
import { isQuantity } from './quantity.ts'
import { itemForm, MAX_ITEMS } from './schema.ts'
import { findUidHolders } from './uids.ts'

export type NewItem = Pick<ItemContent, 'type' | 'thousandths' | 'unit' | 'shop' | 'note'> &
  Partial<Pick<ItemContent, 'uid'>> & {
    /** It is in the basket already. */
    done?: boolean
    /** The line as a person wrote it. All of it may turn out to be a name. @see knownNames */
    written?: string
  }

/** The item to add for a parsed line. */
export const itemOf = ({ name, thousandths, unit, shop, note, done }: Entry): NewItem => ({
  ...{ type: name, thousandths, unit, shop, note, done }
})

/** What an addition came to: a new item, or more of one that was there. */
export type Added = ItemChange & {
  merged: boolean
  /** The shop of an item that was on the list before. Only the request that added to it knows it, not a repeated one. */
  shop?: string
}

/**
 * Makes the digest that release 0.2.0 made of the same form. While servers change to another release one after the other, a
 * form may reach an old server and its repetition a new one. Undefined for additions that 0.2.0 had no form for.
 */
function digestOfOlder(added: readonly NewItem[]): string | undefined {
  const [one] = added
  if (added.length !== 1 || !one || one.unit !== '' || one.done || one.thousandths % 1000 !== 0) return undefined
  const { type, thousandths, shop, note } = one
  return itemForm.digest({ type, quantity: thousandths / 1000, shop, note })
}

/** An addition that is on the list already, and whose quantity was therefore left alone. */
export interface Again extends PresentItem {
  asked: ItemContent
}

/** The items that additions became, each once. `each` has for each addition its place in `items`; −1: it changed none. */
export interface Additions {
  items: Added[]
  each: number[]
  again?: readonly Again[]
  /** The additions, completed with the account's known names and shops. A repeated request may complete them differently. */
  settled?: readonly ItemContent[]
}

interface Adding {
  key?: string | undefined
  /** An item that the list has already, by name, unit and shop, becomes more, and is to buy again if it was ticked off. */
  merge?: boolean
}

interface Writing extends Adding {
  /**
   * Typed by a person: an item that is on the list already is reported in `again`, not increased, and one without a shop gets its
   * last shop.
   */
  isWritten?: boolean
  /** The shop for additions that name none; empty leaves them without one. */
  shop?: string | undefined
  /** Items to remove in the same change: they were another reading of the same text. */
  insteadOf?: readonly number[]
  /**
   * Records an empty change if everything is on the list already. Otherwise the key stays free, and a late duplicate of the
   * request would take an item out of the basket that the user has ticked since.
   */
  alwaysUsesKey?: boolean
}

type NotAdded = { status: 'full' | 'uidTaken' | 'uidTwice' | 'outOfBounds' }
/** All of it is to buy already, and nothing was done. */
type AllAgain = { status: 'again'; again: readonly Again[] }

export function addingRules({ changes, remembered }: Store) {
  const withKnownNames = knownNames({ remembered })

  const add = async (
    db: DbSession,
    list: ListAccess,
    added: readonly NewItem[],
    { key, merge = false, isWritten = false, shop: here, insteadOf = [], alwaysUsesKey = false }: Writing
  ): Promise<Done<Additions> | Refused | NotAdded | AllAgain> => {
    const uids = added.flatMap(({ uid }) => uid ?? [])
    const ticked = added.flatMap(({ done }, index) => (done ? [index] : []))
    const asked = askedBy(
      list.actorId,
      key,
      'add items',
      list.id,
      String(merge),
      uids.join(),
      ...added.flatMap(({ type, thousandths, unit, shop, note }) => [type, thousandths, unit, shop, note]),
      ...(ticked.length > 0 ? ['ticked', ticked.join()] : []),
      ...(insteadOf.length > 0 ? ['instead of', insteadOf.join()] : [])
    )
    const known = uids.length + insteadOf.length > 0 || list.id !== 'first' ? undefined : digestOfOlder(added)
    if (known !== undefined) asked.digest = known
    if (!added.every(({ thousandths }) => isQuantity(thousandths))) return { status: 'outOfBounds' }
    const contents = added.map(({ uid = null, type, thousandths, unit, shop, note, done }) => ({
      ...{ uid, type, thousandths, unit, shop: shop || (here ?? ''), note },
      doneAt: done ? asked.at : null,
      pictures: null
    }))
    const shops = new Map<number, string>()
    const texts = added.map(one => one.written ?? '')
    let settled: readonly ItemContent[] = contents
    const withRequested = (present: readonly PresentItem[]): Again[] =>
      present.map(one => ({ ...one, asked: settled[one.index] as ItemContent }))
    const outcome = await changes.decide<NotAdded | AllAgain>(db, asked, list, async (tx, list) => {
      if (new Set(uids).size < uids.length) throw new CalledOff({ status: 'uidTwice' })
      if ((await findUidHolders(tx, list, uids)).size > 0) throw new CalledOff({ status: 'uidTaken' })
      const replaced = [...(await listRows.some(tx, list, insteadOf)).values()]
      const gone = await listRows.removeAll(tx, list, replaced)
      const present: PresentItem[] = []
      const { items, each } = await addAll(tx, list, contents, merge, {
        grown: (id, { shop }) => shops.set(id, shop),
        ...(isWritten && {
          again: (index: number, { id, type, thousandths, unit, shop }: Item) =>
            present.push({ index, item: { id, type, thousandths, unit, shop } })
        }),
        async settle(there) {
          const fillsShops = isWritten && here === undefined
          const names = [...there, ...replaced]
          settled = await withKnownNames(tx, asked.actorId, { contents, texts, fillsShops }, names)
          return settled
        }
      })
      if (items.length + gone.length === 0 && !alwaysUsesKey)
        throw new CalledOff<AllAgain>({ status: 'again', again: withRequested(present) })
      return {
        kind: 'add',
        detail: { items: [...items, ...gone], ...(each && { each }), ...(present.length > 0 && { present }) },
        added: settled.filter((_, index) => !present.some(one => one.index === index))
      }
    })
    if ('detail' in outcome && outcome.detail.items.length === 0 && outcome.detail.present) {
      return { status: 'again', again: withRequested(outcome.detail.present) }
    }
    // A repeated request ran on the list that the first one left, before its key was found. What it saw there is no result.
    return resultOf(outcome, made => ({
      ...additionsIn(made, outcome.status === 'done' ? shops : undefined),
      ...((isWritten || settled !== contents) && { settled }),
      ...(made.detail.present && { again: withRequested(made.detail.present) })
    }))
  }

  return {
    /** Adds items as one change, all of them or none. */
    addItems: (db: DbSession, list: ListAccess, added: readonly NewItem[], how: Adding = {}) =>
      add(db, list, added, how) as Promise<Done<Additions> | Refused | NotAdded>,

    /** `addItems` with the options for text that a person typed. */
    addWritten: add
  }
}

/** What a change added. @param shops where the items are bought that it added to */
export const additionsIn = ({ detail }: { detail: Detail }, shops?: ReadonlyMap<number, string>): Additions => {
  // The items removed by `insteadOf` come last, so dropping them leaves the indexes in `each` right.
  const items = detail.items
    .filter(({ after }) => after !== null)
    .map(item => {
      const shop = shops?.get(item.id)
      return { ...item, merged: item.before !== null, ...(shop !== undefined && { shop }) }
    })
  return { items, each: detail.each ?? items.map((_, place) => place) }
}

/** @param has the number of items on the list, if it is known @throws CalledOff when `count` more are too many for a list */
export async function makeRoom(tx: Db, list: OpenList, count: number, has?: number): Promise<void> {
  if (count > 0 && (has ?? (await listRows.count(tx, list))) + count > MAX_ITEMS)
    throw new CalledOff({ status: 'full' })
}

interface Growing {
  /** Called with each item that was there before and became more. */
  grown?: (id: number, now: ItemContent) => void
  /**
   * Called for each addition that is on the list already, whose quantity then stays. Without this callback quantities are added
   * up.
   */
  again?: (index: number, item: Item) => void
  /** Returns what is added in the end. A name on the list may show that a number in front of it belongs to it. */
  settle?: (there: readonly Pick<ItemContent, 'type' | 'unit'>[]) => Promise<readonly ItemContent[]>
}

/**
 * Adds these to a list. Returns the items that changed, each once. `each` has for each addition its place among them, −1 where it
 * changed none; it is left out where every addition became an item of its own.
 */
export async function addAll(
  tx: Db,
  list: OpenList,
  given: readonly ItemContent[],
  adds: boolean,
  { grown = () => {}, again, settle = async () => given }: Growing = {}
): Promise<Pick<Detail, 'items' | 'each'>> {
  const there = adds ? (await listRows.all(tx, list)).toReversed() : []
  const contents = await settle(there)
  const plan = adds
    ? merge(there, contents, contentOf, again === undefined)
    : { changed: [], news: contents, each: undefined, again: [] }
  if (!plan) throw new CalledOff({ status: 'outOfBounds' })
  for (const index of plan.again) again?.(index, plan.changed[plan.each?.[index] ?? -1]?.item as Item)
  await makeRoom(tx, list, plan.news.length, adds ? there.length : undefined)
  // Lists have the newest first. What people write stands there as it was written: the first line has the highest number.
  const inOrder = again ? plan.news.toReversed() : plan.news
  const added = await listRows.add(tx, list, inOrder)
  const ids = new Map(inOrder.map((now, place) => [now, added[place] as number]))
  const items: ItemChange[] = []
  /** Maps an index in the plan, which includes unchanged items, to the index in `items`. */
  const places: number[] = []
  for (const { item, now } of plan.changed) {
    const change = differenceOf(contentOf(item), now)
    places.push(change ? items.length : -1)
    if (!change) continue
    grown(item.id, now)
    await listRows.set(tx, list, item.id, now)
    items.push({ id: item.id, ...change })
  }
  for (const now of plan.news) {
    places.push(items.length)
    items.push({ id: ids.get(now) as number, before: null, after: now })
  }
  const each = plan.each?.map(place => places[place] as number)
  return !each || each.every((place, index) => place === index) ? { items } : { items, each }
}
