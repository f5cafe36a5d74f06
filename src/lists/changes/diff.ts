import type { Amounts } from '../../model/amounts/sums.ts'
import type { Amount } from '../../model/amounts/units.ts'
import type { LayoutChange } from '../../model/layout/layout.ts'
import type { KeptRecipe } from '../../model/recipes/recipe.ts'
import type { items, ListChangeKind, ListRole } from '../../store/tables.ts'
import type { AisleCorrectionChange } from '../aisles/corrections.ts'
import type { ItemRef } from '../ids.ts'

/** The kinds of change by which a user puts items on a list. An import is an `add`; an undo may bring back another user's. */
export const ADDING_KINDS: ListChangeKind[] = ['add', 'copy', 'move']

/** An item's fields, without its id, list and version. ../../model/aisles/item-aisle.ts describes its `aisle`. */
export type ItemContent = Omit<
  typeof items.$inferSelect,
  'id' | 'accountId' | 'listId' | 'version' | 'quantity' | 'thousandths' | 'ownAisle'
> & { thousandths: number }

/**
 * The effect of a change on one item. `before` and `after` hold only the fields that changed, so that another user's
 * note does not prevent undoing a quantity.
 */
export interface ItemChange {
  id: number
  /** Null if the change added the item. */
  before: Partial<ItemContent> | null
  /** Null if the change removed the item. */
  after: Partial<ItemContent> | null
}

export interface ListSettings {
  /** Empty for a first list that has not been named. */
  name: string
  isTemplate: boolean
  hasAisles: boolean
  /** An ISO 4217 code; empty until the list gets a price, or a user chooses one. */
  currency: string
  putAwayAt: number | null
  removedAt: number | null
}

/** The description of a change, stored in `changes.detail` by `serializeChangeDetail`. Never rename a member. */
export interface ChangeDetail {
  items: ItemChange[]
  list?: { before: Partial<ListSettings>; after: Partial<ListSettings> }
  /**
   * A change of a member's role; null means not a member. The name is filled in on reading.
   * @see historyQueries.fillMemberNames
   */
  member?: { id: number; name: string; before: ListRole | null; after: ListRole | null }
  /** Set if `member` was given the list's past. */
  sharesHistory?: true
  /**
   * Identifies what an undo reverted: `undoes` alone for one version, `since` alone for everything after a version, and
   * both for a run of ticks.
   */
  undoes?: number
  since?: number
  /** Set on a redo: an undo of an undo. */
  again?: true
  /** For a move, the matching change on the other list. */
  pair?: { listId: number; version: number }
  /** The versions of all parts of a change that is stored in several rows. See `splitChangeDetail`. */
  parts?: { first: number; last: number }
  /** For each addition, the index in `items` of the item that it became. Absent if each became a separate item. */
  each?: number[]
  /** The additions whose item was already on the list and kept its quantity. A retry reports them again. */
  present?: AlreadyListedItem[]
  /** For each addition, another shop at which its product was already to buy, or an empty string. */
  otherShops?: string[]
  /** The indexes of the additions whose price was multiplied, by assumption, by the count of their row. */
  multiplied?: number[]
  /** For a copy, the id of the source list. */
  from?: number
  /** The ids of all lists of an import, set on the change that created the last list. */
  imported?: number[]
  /** Fields that an edit left unchanged, because another user had changed them. */
  conflicts?: FieldEditConflict[]
  /** The changes to the aisles that the list remembers. */
  aisles?: AisleCorrectionChange[]
  layout?: LayoutChange
  recipe?: RecipeChange
  /** For a revert to a version, and for its undo. What a new title does to the rows is in `items`. */
  recipes?: RecipeChange[]
  /** For an addition, the titles of the recipes that the list had no room for. */
  unkept?: string[]
  /** For an addition that kept a recipe, an earlier one with the same title. */
  twin?: RecipeTwin
  /** The title of the dish that was taken off. Release 1.4 reads `untouched`, the names of rows that it left alone. */
  takenOff?: { title: string; untouched: string[] }
  /** The ids of the rows from which and to which a need has gone, when rows were divided or joined. */
  needMoves?: [from: number, to: number][]
  /** The items that were no longer as the author saw them, so that the change did something else than it was asked to. */
  overtaken?: OvertakenItem[]
  /** A purchase that was deleted from the record. It has no name, because a member may have joined after it. */
  deletedPurchase?: { id: string; version: number }
  /** The dish that was marked as cooked. Its title is empty if only the list's purchases had it. */
  cooked?: { title: string }
  payment?: PaymentDetail
  /** For a tick, the shop in whose view it was made. */
  viewedShop?: string
  app?: AppWrite
  /** The name of a to-do that an app deleted, and whose item has stayed under another. */
  retiredTodo?: string
}

/** What was entered as paid for a trip, in cents; null if it was removed. Its undo works from the side effects. */
export interface PaymentDetail {
  shop: string
  paid: number | null
  currency: string
}

export interface OvertakenItem {
  id: number
  name: string
  /** What had happened to it. `needed`: it had returned from the basket. `replaced`: it had another product or unit. */
  reason: 'raised' | 'bought' | 'needed' | 'replaced'
  /** Set if it had another product. */
  seenName?: string
  /** The row that is still to buy, and its total. */
  rest?: { id: number; amounts: Amounts }
  /** For a row that a tick has divided: the id of the bought part, and the total of both. */
  whole?: { id: number; amounts: Amounts }
}

/** The task app that made a change, as `TodoApp` describes it. */
export interface AppWrite {
  id: string
  copy: string
  /** What it sent that was not applied. */
  ignored?: string[]
  /** Set if an app that sends its tick separately has made an edit. */
  isEdit?: true
  /** Its amounts, if the edit went to another row, and the version at which it had seen the item. */
  asked?: Pick<ItemContent, 'thousandths' | 'unit' | 'note'> & { version: number }
}

export interface RecipeTwin {
  title: string
  id: string
  /** See `computeRecipeDigest`. */
  digest: string
  newId: string
}

/** A recipe that was created, edited or deleted. Null means that the list did not have it. */
export type RecipeChange = Record<'before' | 'after', KeptRecipe | null>

export interface AlreadyListedItem {
  /** The index of the addition in the request. */
  index: number
  item: Pick<ItemContent, 'name' | 'thousandths' | 'unit' | 'shop'> & {
    id: number
    /** The household's share of that amount, if a recipe has added to it. */
    own?: Amount
  }
}

export interface FieldEditConflict {
  field: string
  seen: string | number | boolean | null
  theirs: string | number | boolean | null
  yours: string | number | boolean | null
}

/** Builds the detail for a change of a member's role. The stored format has a name, which stays empty. */
export const buildMemberChangeDetail = (id: number, before: ListRole | null, after: ListRole | null): ChangeDetail => ({
  items: [],
  member: { id, name: '', before, after }
})

/** Returns whether the item really changed. A change also lists items that were already in the requested state. */
export const isEffectiveChange = ({ before, after }: ItemChange): boolean =>
  before === null ||
  after === null ||
  Object.keys(after).some(field => after[field as keyof ItemContent] !== before[field as keyof ItemContent])

/** Returns whether a change affected the list's settings, aisles, recipes, purchases or items. */
export const changesList = ({
  list,
  layout,
  recipe,
  recipes,
  deletedPurchase,
  cooked,
  payment,
  items
}: ChangeDetail): boolean =>
  (list ?? layout ?? recipe ?? recipes ?? deletedPurchase ?? cooked ?? payment) !== undefined ||
  items.some(isEffectiveChange)

const DROPPED_FACTS = ['amountFact', 'shares', 'priceFact']

/**
 * Returns whether the fields that a change set still have those values. The time of a tick is ignored, because clocks
 * differ. So is the uid, which an item loses if another item has it, the aisle if the change stored none, and a missing
 * fact, which an older release may have dropped.
 */
export const isUnchangedSince = (item: ItemContent, after: Partial<ItemContent>): boolean =>
  Object.entries(after).every(([field, value]) => {
    const current = item[field as keyof ItemContent]
    if (field === 'needs' && current === '') return true
    if (field === 'doneAt') return (current === null) === (value === null)
    if (DROPPED_FACTS.includes(field) && (current === '' || value === '')) return true
    return field === 'uid' || (field === 'aisle' && value === '') || current === value
  })

/**
 * Swaps `before` and `after`, so that applying the result undoes the given changes. Drops entries that changed nothing.
 */
export const invertItemChanges = (items: readonly ItemChange[]): ItemChange[] =>
  items.filter(isEffectiveChange).map(({ id, before, after }) => ({ id, before: after, after: before }))

/** Turns successive entries into one for each item. */
export function combineItemChanges(entries: readonly ItemChange[]): ItemChange[] {
  const byId = new Map<number, ItemChange>()
  for (const { id, before, after } of entries) {
    const earlier = byId.get(id)
    byId.set(
      id,
      earlier
        ? {
            id,
            before: earlier.before && { ...before, ...earlier.before },
            after: after && { ...earlier.after, ...after }
          }
        : { id, before, after }
    )
  }
  return [...byId.values()].filter(({ before, after }) => before || after)
}

/** Reverts `items` in place to their state before a change. */
export function revertChanges(items: Map<number, ItemContent>, changed: readonly ItemChange[]): void {
  for (const { id, before, after } of changed) {
    const current = items.get(id)
    if (before === null) items.delete(id)
    else if (after === null) items.set(id, before as ItemContent)
    else if (current) items.set(id, { ...current, ...before })
  }
}

/** Returns the old and new values of the fields that differ, or undefined if none does. */
export function diffItemContent(
  before: Partial<ItemContent>,
  after: Partial<ItemContent>
): { before: Partial<ItemContent>; after: Partial<ItemContent> } | undefined {
  const fields = (Object.keys(after) as (keyof ItemContent)[]).filter(field => before[field] !== after[field])
  if (fields.length === 0) return undefined
  const pickChanged = (content: Partial<ItemContent>) =>
    Object.fromEntries(fields.map(field => [field, content[field]]))
  return { before: pickChanged(before), after: pickChanged(after) }
}

const collectItemRefs = ({ items }: ChangeDetail): Set<ItemRef | null | undefined> =>
  new Set(items.flatMap(({ id, before, after }) => [id, before?.uid ?? after?.uid]))

/** Returns the item ids or uids among `refs` that appear in a change's detail. */
export function filterItemRefsInChange<R extends ItemRef>(refs: readonly R[], detail: ChangeDetail): R[] {
  const found = collectItemRefs(detail)
  return refs.filter(ref => found.has(ref))
}

/** Returns the item ids or uids among `refs` that do not appear in a change's detail. */
export function filterItemRefsNotInChange<R extends ItemRef>(refs: readonly R[], detail: ChangeDetail): R[] {
  const found = collectItemRefs(detail)
  return refs.filter(ref => !found.has(ref))
}

/** Returns the item id of a change that concerns a single item. */
export const getChangedItemId = ({ detail }: { detail: ChangeDetail }): number => (detail.items[0] as ItemChange).id
