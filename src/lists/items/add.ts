import { computeSha256Digest } from '../../shared/crypto.ts'
import type { DbSession } from '../../store/db-session.ts'
import { Rollback } from '../../store/errors.ts'
import type { ListAccess } from '../access.ts'
import { isValidQuantity } from '../amounts/quantity.ts'
import { type ChangeApplied, type ChangeRejected, createChangeRequest } from '../changes/change-log.ts'
import type { AlreadyListedItem, ChangeDetail, ItemChange, ItemContent } from '../changes/diff.ts'
import { type Item, listWriter } from '../changes/list-writer.ts'
import { computeLegacyAddDigest, toAddItemsDigestInput } from '../frozen-formats.ts'
import { normalizePrice } from '../prices/conversion.ts'
import { ensureListCurrency, type OtherCurrencyRejection } from '../prices/list-currency.ts'
import { findParsesWithNumberInName } from '../quick-entry/numbered-names.ts'
import type { TextEntry } from '../quick-entry/text-reader.ts'
import type { ListStore } from '../store.ts'
import { addOrMergeItems } from './add-or-merge.ts'
import { type SubmittedItemFields, withItemFieldDefaults } from './fields.ts'
import { createKnownItemNameResolver } from './known-names.ts'
import { computeTextDigest, createTextReplayFinder, type TypedRequest } from './text-replay.ts'
import { findItemIdsByUid } from './uids.ts'

/** An item to add, as the client sent it. */
export type NewItem = SubmittedItemFields &
  Partial<Pick<ItemContent, 'uid'>> & {
    /** Adds the item already ticked. */
    done?: boolean
    /** The sign or ISO 4217 code that the price came with. Without it, the price is in the list's currency. */
    currency?: string | undefined
    /** Set if the user did not say what the price buys. */
    isBasisAssumed?: boolean
    /**
     * The line as the user entered it. The whole line may turn out to be a known item name.
     * @see createKnownItemNameResolver
     */
    written?: string
  }

/** Converts a parsed quick-entry line into an item to add. */
export const toNewItem = ({ explicit: _explicit, line: _line, label: _label, ...item }: TextEntry): NewItem => item

/** Completes an item to add with the defaults. `at` is the time of the tick, if the item is ticked. */
const toContent = (item: NewItem, at: number): ItemContent =>
  normalizePrice({
    uid: item.uid ?? null,
    ...withItemFieldDefaults(item),
    doneAt: item.done ? at : null,
    pictures: null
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
  /** The list's currency after the addition. */
  currency?: string
  /** Set for the retry of a text that is now parsed differently: its items as the first request recorded them. */
  recorded?: readonly NewItem[]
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
  /** For an import, the digest of the request as it was sent. */
  textDigest?: string
}

interface AddEnteredOptions extends AddOptions {
  /**
   * Set for text that a user entered. An item that is already on the list is then reported in `again` instead of being
   * increased, and an item without a shop gets the shop where it was last bought.
   */
  isUserEntry?: boolean
  /** The default shop for additions that name none. An empty string leaves them without a shop. */
  shop?: string | undefined
  /** Ids of items to remove in the same change, because they came from another interpretation of the same text. */
  insteadOf?: readonly number[]
  /**
   * Records an empty change if everything is already on the list. Otherwise the idempotency key stays unused, and a
   * late duplicate of the request would untick an item that the user has ticked since.
   */
  alwaysUsesKey?: boolean
  /** The text that the items were parsed from. */
  typed?: TypedRequest | undefined
}

type AddRejection = { status: 'full' | 'uidTaken' | 'uidTwice' | 'outOfBounds' } | OtherCurrencyRejection
/** Every requested item is already on the list and unticked. `change` is the empty change of `alwaysUsesKey`. */
type AllDuplicates = { status: 'again'; again: readonly DuplicateItem[]; change?: ChangeApplied<AddItemsResult> }

/** Converts the result of an addition that changed no item into `AllDuplicates`. */
const reportAllDuplicates = (
  change: ChangeApplied<AddItemsResult>,
  { items }: ChangeDetail
): ChangeApplied<AddItemsResult> | AllDuplicates =>
  items.length === 0 && change.again ? { status: 'again', again: change.again, change } : change

/** Marks an API client's addition of items, which would otherwise look like an import that release 1.1 stored. */
const NO_TEXT_DIGEST = computeSha256Digest('no text')

export function createAddItemOperations(store: ListStore) {
  const { changes } = store
  const applyKnownNames = createKnownItemNameResolver(store)
  const findTextReplay = createTextReplayFinder(store)

  /** Returns the result of an earlier request with this idempotency key and text, however that was parsed. */
  const replayTypedAddition = async (
    db: DbSession,
    list: ListAccess,
    key: string | undefined,
    typed: TypedRequest,
    parsed: readonly NewItem[] = []
  ): Promise<ChangeApplied<AddItemsResult> | AllDuplicates | undefined> => {
    const replay = key === undefined ? undefined : await findTextReplay(db, list, key, typed, parsed)
    if (!replay) return undefined
    const { change, lines } = replay
    const { listId, version, detail } = change
    const again = detail.present?.map(duplicate => ({
      ...duplicate,
      requested: toContent(lines[duplicate.index] as NewItem, 0)
    }))
    const result = { listId, version, ...toAddItemsResult(change), recorded: lines, ...(again && { again }) }
    return reportAllDuplicates({ status: 'already', ...result }, detail)
  }

  const add = async (
    db: DbSession,
    list: ListAccess,
    added: readonly NewItem[],
    {
      key,
      merge = false,
      isCopy = false,
      isUserEntry = false,
      shop: defaultShop,
      insteadOf = [],
      alwaysUsesKey = false,
      typed,
      textDigest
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
    if (typed) changeRequest.textDigest = computeTextDigest(list, typed)
    else if (textDigest) changeRequest.textDigest = textDigest
    const contents = added.map(item => toContent({ ...item, shop: item.shop || (defaultShop ?? '') }, changeRequest.at))
    const { language, localeCurrency } = list
    const shops = new Map<number, string>()
    const texts = added.map(item => item.written ?? '')
    let currency = ''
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
        currency = await ensureListCurrency(tx, list, added, localeCurrency)
        const replaced = [...(await listWriter.findByIds(tx, list, insteadOf)).values()]
        const removed = await listWriter.removeAll(tx, list, replaced)
        const present: AlreadyListedItem[] = []
        const { items, each } = await addOrMergeItems(tx, list, contents, merge, {
          language,
          isCopy,
          alternativeNames: texts.flatMap(findParsesWithNumberInName).map(({ name }) => name),
          skipsLastPrice: index => added[index]?.price === null,
          onMerged: (id, { shop }) => shops.set(id, shop),
          ...(isUserEntry && {
            onDuplicate: (index: number, { id, name, thousandths, unit, shop }: Item) =>
              present.push({ index, item: { id, name, thousandths, unit, shop } })
          }),
          async resolveContents(existing) {
            const fillsShops = isUserEntry && defaultShop === undefined
            const names = [...existing, ...replaced]
            resolved = await applyKnownNames(
              tx,
              changeRequest.actorId,
              { contents, texts, fillsShops, matchesPlurals: isUserEntry, language },
              names
            )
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
    if (outcome.status === 'reused' && typed) return (await replayTypedAddition(db, list, key, typed, added)) ?? outcome
    if (!('detail' in outcome)) return outcome
    const { status, listId, version, detail } = outcome
    // A retry runs against the list as the first request left it, before its key is found. The shops that it saw there
    // are not part of the result.
    const result = {
      currency,
      ...toAddItemsResult(outcome, status === 'done' ? shops : undefined),
      ...((isUserEntry || resolved !== contents) && { resolved }),
      ...(detail.present && { again: toDuplicates(detail.present) })
    }
    return reportAllDuplicates({ status, listId, version, ...result }, detail)
  }

  return {
    /** Adds items atomically, as one change. */
    addItems: (db: DbSession, list: ListAccess, added: readonly NewItem[], options: AddOptions = {}) =>
      add(db, list, added, { textDigest: NO_TEXT_DIGEST, ...options }) as Promise<
        ChangeApplied<AddItemsResult> | ChangeRejected | AddRejection
      >,

    /** Adds items like `addItems`, with extra options for text that a user entered. */
    addEnteredItems: add,

    replayTypedAddition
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
