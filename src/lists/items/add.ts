import type { Language } from '../../i18n/index.ts'
import type { Db, DbSession } from '../../store/db-session.ts'
import { Rollback } from '../../store/errors.ts'
import type { ListAccess } from '../access.ts'
import { applyAisleCorrections, withGuessedAisle } from '../aisles/assign.ts'
import { type ChangeApplied, type ChangeRejected, createChangeRequest, toChangeResult } from '../changes/change-log.ts'
import {
  type AlreadyListedItem,
  type ChangeDetail,
  diffItemContent,
  type ItemChange,
  type ItemContent
} from '../changes/diff.ts'
import { type Item, type LockedList, listWriter, toItemContent } from '../changes/list-writer.ts'
import { computeLegacyAddDigest, toAddItemsDigestInput } from '../frozen-formats.ts'
import { MAX_ITEMS_PER_LIST } from '../limits.ts'
import type { ParsedLine } from '../quick-entry/line.ts'
import type { ListStore } from '../store.ts'
import { type SubmittedItemFields, withItemFieldDefaults } from './fields.ts'
import { createKnownItemNameResolver } from './known-names.ts'
import { planItemMerge } from './merge.ts'
import { isValidQuantity } from './quantity.ts'
import { findItemIdsByUid } from './uids.ts'

/** An item to add, as the client sent it. */
export type NewItem = SubmittedItemFields &
  Partial<Pick<ItemContent, 'uid'>> & {
    /** Adds the item already ticked. */
    done?: boolean
    /**
     * The line as the user entered it. The whole line may turn out to be a known item name.
     * @see createKnownItemNameResolver
     */
    written?: string
  }

/** Converts a parsed quick-entry line into an item to add. */
export const toNewItem = ({ name, thousandths, unit, shop, note, done }: ParsedLine): NewItem => ({
  name,
  thousandths,
  unit,
  shop,
  note,
  done
})

/** The effect of an add request on one item: the item was created, or an addition was merged into it. */
export type AddedItem = ItemChange & {
  merged: boolean
  /**
   * The shop of the existing item that an addition was merged into. Set only for the original request, not for a retry.
   */
  shop?: string
}

/** A requested item that is already on the list, so its quantity was left unchanged. */
export interface DuplicateItem extends AlreadyListedItem {
  requested: ItemContent
}

/**
 * The result of adding items. `items` has each created or merged item once. `each` maps each addition to its index in
 * `items`, or to −1 if it changed nothing. `again` has the additions that were already on the list.
 */
export interface AddItemsResult {
  items: AddedItem[]
  each: number[]
  again?: readonly DuplicateItem[]
  /** The additions, completed with the account's known names and shops. A retry may complete them differently. */
  resolved?: readonly ItemContent[]
}

interface AddOptions {
  key?: string | undefined
  /**
   * Merges an addition into an existing item with the same name, unit and shop: the quantities are summed. If the
   * addition unticks the item, it replaces the quantity instead.
   */
  merge?: boolean
  /** Set if the items come from another list, so their aisles yield to this list's corrections and items. */
  isCopy?: boolean
}

interface AddEnteredOptions extends AddOptions {
  /**
   * Set for text that a user entered. An item that is already on the list is then reported in `again` instead of being
   * increased, and an item without a shop gets the shop where it was last bought.
   */
  isWritten?: boolean
  /** The default shop for additions that name none. An empty string leaves them without a shop. */
  shop?: string | undefined
  /** Ids of items to remove in the same change, because they came from another interpretation of the same text. */
  insteadOf?: readonly number[]
  /**
   * Records an empty change if everything is already on the list. Otherwise the idempotency key stays unused, and a
   * late duplicate of the request would untick an item that the user has ticked since.
   */
  alwaysUsesKey?: boolean
}

type AddRejection = { status: 'full' | 'uidTaken' | 'uidTwice' | 'outOfBounds' }
/** Every requested item is already on the list and unticked, so nothing changed. */
type AllDuplicates = { status: 'again'; again: readonly DuplicateItem[] }

export function createAddItemOperations({ changes, suggestions }: ListStore) {
  const applyKnownNames = createKnownItemNameResolver({ suggestions })

  const add = async (
    db: DbSession,
    list: ListAccess,
    added: readonly NewItem[],
    {
      key,
      merge = false,
      isCopy = false,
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
      ...toAddItemsDigestInput(added),
      ...(tickedIndexes.length > 0 ? ['ticked', tickedIndexes.join()] : []),
      ...(insteadOf.length > 0 ? ['instead of', insteadOf.join()] : [])
    )
    const legacyDigest =
      uids.length + insteadOf.length > 0 || list.id !== 'first' ? undefined : computeLegacyAddDigest(added)
    if (legacyDigest !== undefined) changeRequest.digest = legacyDigest
    if (!added.every(({ thousandths }) => isValidQuantity(thousandths))) return { status: 'outOfBounds' }
    const contents = added.map(item => ({
      uid: item.uid ?? null,
      ...withItemFieldDefaults(item),
      shop: item.shop || (defaultShop ?? ''),
      doneAt: item.done ? changeRequest.at : null,
      pictures: null
    }))
    const { language } = list
    const shops = new Map<number, string>()
    const texts = added.map(item => item.written ?? '')
    let resolved: readonly ItemContent[] = contents
    const toDuplicates = (present: readonly AlreadyListedItem[]): DuplicateItem[] =>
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
        const present: AlreadyListedItem[] = []
        const { items, each } = await addOrMergeItems(tx, list, contents, merge, {
          language,
          keepsAisles: isCopy,
          onMerged: (id, { shop }) => shops.set(id, shop),
          ...(isWritten && {
            onDuplicate: (index: number, { id, name, thousandths, unit, shop }: Item) =>
              present.push({ index, item: { id, name, thousandths, unit, shop } })
          }),
          async resolveContents(existing) {
            const fillsShops = isWritten && defaultShop === undefined
            const names = [...existing, ...replaced]
            resolved = await applyKnownNames(
              tx,
              changeRequest.actorId,
              { contents, texts, fillsShops, matchesPlurals: isWritten, language },
              names
            )
            return applyAisleCorrections(tx, list.id, resolved, isCopy)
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
    // A retry runs against the list as the first request left it, before its key is found. The shops that it saw there
    // are not part of the result.
    return toChangeResult(outcome, change => ({
      ...toAddItemsResult(change, outcome.status === 'done' ? shops : undefined),
      ...((isWritten || resolved !== contents) && { resolved }),
      ...(change.detail.present && { again: toDuplicates(change.detail.present) })
    }))
  }

  return {
    /** Adds items atomically, as one change. */
    addItems: (db: DbSession, list: ListAccess, added: readonly NewItem[], options: AddOptions = {}) =>
      add(db, list, added, options) as Promise<ChangeApplied<AddItemsResult> | ChangeRejected | AddRejection>,

    /** Adds items like `addItems`, with extra options for text that a user entered. */
    addEnteredItems: add
  }
}

/**
 * Builds the result of an add request from its recorded change.
 * @param shops the shops of the items that additions were merged into, by item id
 */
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

/**
 * Checks that a list can hold `count` more items.
 * @param currentCount the number of items on the list, if already known
 * @throws `Rollback` with status `full` if the list would exceed MAX_ITEMS_PER_LIST
 */
export async function assertCapacity(tx: Db, list: LockedList, count: number, currentCount?: number): Promise<void> {
  if (count > 0 && (currentCount ?? (await listWriter.count(tx, list))) + count > MAX_ITEMS_PER_LIST)
    throw new Rollback({ status: 'full' })
}

interface AddOrMergeOptions {
  /** The language for guessing the aisles of new items that have none. */
  language?: Language | undefined
  /** Leaves existing items in their aisles. Set for copies, whose aisles may be mere guesses. */
  keepsAisles?: boolean
  /** Called for each existing item that a merge changed. */
  onMerged?: (id: number, content: ItemContent) => void
  /**
   * Called for each addition that is already on the list, whose quantity then stays unchanged. Without this callback,
   * quantities are summed.
   */
  onDuplicate?: (index: number, item: Item) => void
  /**
   * Returns the final contents to add, given the existing items. An existing name may show that a leading number is
   * part of the name.
   */
  resolveContents?: (existing: readonly Pick<ItemContent, 'name' | 'unit'>[]) => Promise<readonly ItemContent[]>
}

/**
 * Adds items to a locked list, optionally merging them into existing ones. Returns each changed item once. `each` maps
 * each addition to its index among them, or to −1 if it changed nothing; it is omitted if every addition became a
 * separate item.
 */
export async function addOrMergeItems(
  tx: Db,
  list: LockedList,
  requested: readonly ItemContent[],
  shouldMerge: boolean,
  {
    language,
    keepsAisles,
    onMerged = () => {},
    onDuplicate,
    resolveContents = async () => requested
  }: AddOrMergeOptions = {}
): Promise<Pick<ChangeDetail, 'items' | 'each'>> {
  const existing = shouldMerge ? (await listWriter.findAll(tx, list)).toReversed() : []
  const contents = await resolveContents(existing)
  const plan = shouldMerge
    ? planItemMerge(existing, contents, toItemContent, onDuplicate === undefined)
    : { changed: [], newItems: contents, each: undefined, duplicates: [] }
  if (!plan) throw new Rollback({ status: 'outOfBounds' })
  for (const index of plan.duplicates) onDuplicate?.(index, plan.changed[plan.each?.[index] ?? -1]?.item as Item)
  await assertCapacity(tx, list, plan.newItems.length, shouldMerge ? existing.length : undefined)
  const newItems = plan.newItems.map(content => withGuessedAisle(content, language))
  // Lists show the newest item first. To keep entered lines in their order, the first line gets the highest id.
  const toInsert = onDuplicate ? newItems.toReversed() : newItems
  const insertedIds = await listWriter.add(tx, list, toInsert)
  const ids = new Map(toInsert.map((content, index) => [content, insertedIds[index] as number]))
  const items: ItemChange[] = []
  /** Maps an index in the plan, which includes unchanged items, to the index in `items`. */
  const itemIndexes: number[] = []
  for (const { item, content: merged } of plan.changed) {
    const content = keepsAisles ? { ...merged, aisle: item.aisle } : merged
    const change = diffItemContent(toItemContent(item), content)
    itemIndexes.push(change ? items.length : -1)
    if (!change) continue
    onMerged(item.id, content)
    await listWriter.update(tx, list, item.id, content)
    items.push({ id: item.id, ...change })
  }
  for (const content of newItems) {
    itemIndexes.push(items.length)
    items.push({ id: ids.get(content) as number, before: null, after: content })
  }
  const each = plan.each?.map(planIndex => itemIndexes[planIndex] as number)
  return !each || each.every((itemIndex, index) => itemIndex === index) ? { items } : { items, each }
}
