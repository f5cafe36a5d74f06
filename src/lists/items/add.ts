import type { Store } from '../../open-store.ts'
import type { Db, DbSession } from '../../store/db-session.ts'
import { Rollback } from '../../store/errors.ts'
import type { ListAccess } from '../access.ts'
import { type ChangeApplied, type ChangeRejected, createChangeRequest, toChangeResult } from '../changes/change-log.ts'
import {
  type ChangeDetail,
  diffItemContent,
  type ItemChange,
  type ItemContent,
  type PresentItem
} from '../changes/diff.ts'
import { type Item, type LockedList, listWriter, toItemContent } from '../changes/list-writer.ts'
import type { ParsedLine } from '../quick-entry/line.ts'
import { createKnownNameResolver } from './known-names.ts'
import { planMerge } from './merge.ts'
import { isValidQuantity } from './quantity.ts'
import { legacyItemForm, MAX_ITEMS } from './schema.ts'
import { findItemIdsByUid } from './uids.ts'

export type NewItem = Pick<ItemContent, 'type' | 'thousandths' | 'unit' | 'shop' | 'note'> &
  Partial<Pick<ItemContent, 'uid'>> & {
    /** It is in the basket already. */
    done?: boolean
    /** The line as a person wrote it. All of it may turn out to be a name. @see knownNames */
    written?: string
  }

/** The item to add for a parsed line. */
export const toNewItem = ({ name, thousandths, unit, shop, note, done }: ParsedLine): NewItem => ({
  ...{ type: name, thousandths, unit, shop, note, done }
})

/** What an addition came to: a new item, or more of one that was there. */
export type AddedItem = ItemChange & {
  merged: boolean
  /** The shop of an item that was on the list before. Only the request that added to it knows it, not a repeated one. */
  shop?: string
}

/**
 * Makes the digest that release 0.2.0 made of the same form. While servers change to another release one after the other, a
 * form may reach an old server and its repetition a new one. Undefined for additions that 0.2.0 had no form for.
 */
function legacyAddDigest(added: readonly NewItem[]): string | undefined {
  const [item] = added
  if (added.length !== 1 || !item || item.unit !== '' || item.done || item.thousandths % 1000 !== 0) return undefined
  const { type, thousandths, shop, note } = item
  return legacyItemForm.digest({ type, quantity: thousandths / 1000, shop, note })
}

/** An addition that is on the list already, and whose quantity was therefore left alone. */
export interface DuplicateItem extends PresentItem {
  requested: ItemContent
}

/** The items that additions became, each once. `each` has for each addition its place in `items`; −1: it changed none. */
export interface AddItemsResult {
  items: AddedItem[]
  each: number[]
  again?: readonly DuplicateItem[]
  /** The additions, completed with the account's known names and shops. A repeated request may complete them differently. */
  resolved?: readonly ItemContent[]
}

interface AddOptions {
  key?: string | undefined
  /** An item that the list has already, by name, unit and shop, becomes more, and is to buy again if it was ticked off. */
  merge?: boolean
}

interface AddEnteredOptions extends AddOptions {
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

type AddRejection = { status: 'full' | 'uidTaken' | 'uidTwice' | 'outOfBounds' }
/** All of it is to buy already, and nothing was done. */
type AllDuplicates = { status: 'again'; again: readonly DuplicateItem[] }

export function addItemOperations({ changes, suggestions }: Store) {
  const applyKnownNames = createKnownNameResolver({ suggestions })

  const add = async (
    db: DbSession,
    list: ListAccess,
    added: readonly NewItem[],
    {
      key,
      merge = false,
      isWritten = false,
      shop: defaultShop,
      insteadOf = [],
      alwaysUsesKey = false
    }: AddEnteredOptions
  ): Promise<ChangeApplied<AddItemsResult> | ChangeRejected | AddRejection | AllDuplicates> => {
    const uids = added.flatMap(({ uid }) => uid ?? [])
    const tickedIndexes = added.flatMap(({ done }, index) => (done ? [index] : []))
    const changeRequest = createChangeRequest(
      list.actorId,
      key,
      'add items',
      list.id,
      String(merge),
      uids.join(),
      ...added.flatMap(({ type, thousandths, unit, shop, note }) => [type, thousandths, unit, shop, note]),
      ...(tickedIndexes.length > 0 ? ['ticked', tickedIndexes.join()] : []),
      ...(insteadOf.length > 0 ? ['instead of', insteadOf.join()] : [])
    )
    const legacyDigest = uids.length + insteadOf.length > 0 || list.id !== 'first' ? undefined : legacyAddDigest(added)
    if (legacyDigest !== undefined) changeRequest.digest = legacyDigest
    if (!added.every(({ thousandths }) => isValidQuantity(thousandths))) return { status: 'outOfBounds' }
    const contents = added.map(({ uid = null, type, thousandths, unit, shop, note, done }) => ({
      ...{ uid, type, thousandths, unit, shop: shop || (defaultShop ?? ''), note },
      doneAt: done ? changeRequest.at : null,
      pictures: null
    }))
    const shops = new Map<number, string>()
    const texts = added.map(item => item.written ?? '')
    let resolved: readonly ItemContent[] = contents
    const toDuplicates = (present: readonly PresentItem[]): DuplicateItem[] =>
      present.map(duplicate => ({ ...duplicate, requested: resolved[duplicate.index] as ItemContent }))
    const outcome = await changes.applyToList<AddRejection | AllDuplicates>(
      db,
      changeRequest,
      list,
      async (tx, list) => {
        if (new Set(uids).size < uids.length) throw new Rollback({ status: 'uidTwice' })
        if ((await findItemIdsByUid(tx, list, uids)).size > 0) throw new Rollback({ status: 'uidTaken' })
        const replaced = [...(await listWriter.findByIds(tx, list, insteadOf)).values()]
        const removed = await listWriter.removeAll(tx, list, replaced)
        const present: PresentItem[] = []
        const { items, each } = await addOrMergeItems(tx, list, contents, merge, {
          onMerged: (id, { shop }) => shops.set(id, shop),
          ...(isWritten && {
            onDuplicate: (index: number, { id, type, thousandths, unit, shop }: Item) =>
              present.push({ index, item: { id, type, thousandths, unit, shop } })
          }),
          async resolveContents(existing) {
            const fillsShops = isWritten && defaultShop === undefined
            const names = [...existing, ...replaced]
            resolved = await applyKnownNames(tx, changeRequest.actorId, { contents, texts, fillsShops }, names)
            return resolved
          }
        })
        if (items.length + removed.length === 0 && !alwaysUsesKey)
          throw new Rollback<AllDuplicates>({ status: 'again', again: toDuplicates(present) })
        return {
          kind: 'add',
          detail: { items: [...items, ...removed], ...(each && { each }), ...(present.length > 0 && { present }) },
          added: resolved.filter((_, index) => !present.some(duplicate => duplicate.index === index))
        }
      }
    )
    if ('detail' in outcome && outcome.detail.items.length === 0 && outcome.detail.present) {
      return { status: 'again', again: toDuplicates(outcome.detail.present) }
    }
    // A repeated request ran on the list that the first one left, before its key was found. What it saw there is no result.
    return toChangeResult(outcome, change => ({
      ...toAddItemsResult(change, outcome.status === 'done' ? shops : undefined),
      ...((isWritten || resolved !== contents) && { resolved }),
      ...(change.detail.present && { again: toDuplicates(change.detail.present) })
    }))
  }

  return {
    /** Adds items as one change, all of them or none. */
    addItems: (db: DbSession, list: ListAccess, added: readonly NewItem[], options: AddOptions = {}) =>
      add(db, list, added, options) as Promise<ChangeApplied<AddItemsResult> | ChangeRejected | AddRejection>,

    /** `addItems` with the options for text that a person typed. */
    addEnteredItems: add
  }
}

/** What a change added. @param shops where the items are bought that it added to */
export const toAddItemsResult = (
  { detail }: { detail: ChangeDetail },
  shops?: ReadonlyMap<number, string>
): AddItemsResult => {
  // The items removed by `insteadOf` come last, so dropping them leaves the indexes in `each` right.
  const items = detail.items
    .filter(({ after }) => after !== null)
    .map(item => {
      const shop = shops?.get(item.id)
      return { ...item, merged: item.before !== null, ...(shop !== undefined && { shop }) }
    })
  return { items, each: detail.each ?? items.map((_, index) => index) }
}

/** @param has the number of items on the list, if it is known @throws CalledOff when `count` more are too many for a list */
export async function assertCapacity(tx: Db, list: LockedList, count: number, currentCount?: number): Promise<void> {
  if (count > 0 && (currentCount ?? (await listWriter.count(tx, list))) + count > MAX_ITEMS)
    throw new Rollback({ status: 'full' })
}

interface MergeHooks {
  /** Called with each item that was there before and became more. */
  onMerged?: (id: number, content: ItemContent) => void
  /**
   * Called for each addition that is on the list already, whose quantity then stays. Without this callback quantities are added
   * up.
   */
  onDuplicate?: (index: number, item: Item) => void
  /** Returns what is added in the end. A name on the list may show that a number in front of it belongs to it. */
  resolveContents?: (existing: readonly Pick<ItemContent, 'type' | 'unit'>[]) => Promise<readonly ItemContent[]>
}

/**
 * Adds these to a list. Returns the items that changed, each once. `each` has for each addition its place among them, −1 where it
 * changed none; it is left out where every addition became an item of its own.
 */
export async function addOrMergeItems(
  tx: Db,
  list: LockedList,
  requested: readonly ItemContent[],
  shouldMerge: boolean,
  { onMerged = () => {}, onDuplicate, resolveContents = async () => requested }: MergeHooks = {}
): Promise<Pick<ChangeDetail, 'items' | 'each'>> {
  const existing = shouldMerge ? (await listWriter.findAll(tx, list)).toReversed() : []
  const contents = await resolveContents(existing)
  const plan = shouldMerge
    ? planMerge(existing, contents, toItemContent, onDuplicate === undefined)
    : { changed: [], newItems: contents, each: undefined, duplicates: [] }
  if (!plan) throw new Rollback({ status: 'outOfBounds' })
  for (const index of plan.duplicates) onDuplicate?.(index, plan.changed[plan.each?.[index] ?? -1]?.item as Item)
  await assertCapacity(tx, list, plan.newItems.length, shouldMerge ? existing.length : undefined)
  // Lists have the newest first. What people write stands there as it was written: the first line has the highest number.
  const toInsert = onDuplicate ? plan.newItems.toReversed() : plan.newItems
  const insertedIds = await listWriter.add(tx, list, toInsert)
  const ids = new Map(toInsert.map((content, index) => [content, insertedIds[index] as number]))
  const items: ItemChange[] = []
  /** Maps an index in the plan, which includes unchanged items, to the index in `items`. */
  const itemIndexes: number[] = []
  for (const { item, content } of plan.changed) {
    const change = diffItemContent(toItemContent(item), content)
    itemIndexes.push(change ? items.length : -1)
    if (!change) continue
    onMerged(item.id, content)
    await listWriter.update(tx, list, item.id, content)
    items.push({ id: item.id, ...change })
  }
  for (const content of plan.newItems) {
    itemIndexes.push(items.length)
    items.push({ id: ids.get(content) as number, before: null, after: content })
  }
  const each = plan.each?.map(planIndex => itemIndexes[planIndex] as number)
  return !each || each.every((itemIndex, index) => itemIndex === index) ? { items } : { items, each }
}
