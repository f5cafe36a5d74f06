import type { ITEM_CONTENT_COLUMNS, items, ListRole } from '../../store/tables.ts'
import type { ItemRef } from '../ids.ts'

/** An item's fields, without its id, list and version. */
export type ItemContent = Pick<typeof items.$inferSelect, keyof typeof ITEM_CONTENT_COLUMNS> & { thousandths: number }

/** What a change did to one item: only what changed of it. */
export interface ItemChange {
  id: number
  /** Null: it was not there. */
  before: Partial<ItemContent> | null
  /** Null: it is no longer there. */
  after: Partial<ItemContent> | null
}

export interface ListContent {
  name: string
  isTemplate: boolean
  putAwayAt: number | null
  removedAt: number | null
}

/** What a change did, as `changes.detail` keeps it. */
export interface ChangeDetail {
  items: ItemChange[]
  list?: { before: Partial<ListContent>; after: Partial<ListContent> }
  /** A change of role; null means not on the list. For the name @see historyStore.fillMemberNames */
  member?: { id: number; name: string; before: ListRole | null; after: ListRole | null }
  /** An undo has `undoes` for one version, `since` for everything after a version, and both for a run of ticks. */
  undoes?: number
  since?: number
  /** Set on a redo: an undo of an undo. */
  again?: true
  /** Of a move: the same change on the other list. */
  pair?: { listId: number; version: number }
  /** For each addition, the index in `items` of the item that it became. Absent if each became its own. */
  each?: number[]
  /** The additions whose item was on the list already, and kept its quantity. A retry reports them again. */
  present?: PresentItem[]
  /** Of a copy: the list that it was copied from. */
  from?: number
  /** The ids of all lists of an import, on the change that made the last one. */
  imported?: number[]
  /** Fields that an edit left alone, because somebody else had changed them. */
  conflicts?: EditConflict[]
}

export interface PresentItem {
  /** The index of the addition in the request. */
  index: number
  item: Pick<ItemContent, 'type' | 'thousandths' | 'unit' | 'shop'> & { id: number }
}

export interface EditConflict {
  field: string
  seen: string | number | boolean
  theirs: string | number | boolean
  yours: string | number | boolean
}

/** What release 0.2.0 kept of an item. */
interface LegacyItemDetail {
  type: string
  quantity: number
  shop: string
  note?: string
}

interface StoredChange {
  kind: string
  itemId: number | null
  detail: string | null
}

/** A change's `detail`, also where another release wrote it. */
export function parseChangeDetail({ kind, itemId, detail }: StoredChange): ChangeDetail {
  if (detail === null) return { items: [] }
  const parsed = JSON.parse(detail) as ChangeDetail | LegacyItemDetail
  if (!('items' in parsed)) {
    if (itemId === null) return { items: [] }
    const { type, quantity, shop, note = '' } = parsed as LegacyItemDetail
    const content = {
      uid: null,
      type,
      thousandths: quantity * 1000,
      unit: '',
      shop,
      note,
      doneAt: null,
      pictures: null
    }
    return {
      items: [
        kind === 'add' ? { id: itemId, before: null, after: content } : { id: itemId, before: content, after: null }
      ]
    }
  }
  // Older releases stored a new item's id in `itemId` alone.
  return { ...parsed, items: parsed.items.map(item => ({ ...item, id: item.id ?? itemId })) }
}

/** The detail of a change of role. Older releases expect a name, so it has an empty one. */
export const buildMemberChangeDetail = (id: number, before: ListRole | null, after: ListRole | null): ChangeDetail => ({
  items: [],
  member: { id, name: '', before, after }
})

/** Whether the item really changed. A change also lists items that were as requested already. */
export const isEffectiveChange = ({ before, after }: ItemChange): boolean =>
  before === null ||
  after === null ||
  Object.keys(after).some(field => after[field as keyof ItemContent] !== before[field as keyof ItemContent])

/** Turns changes round, so that doing them undoes the given ones. */
export const invertItemChanges = (items: readonly ItemChange[]): ItemChange[] =>
  items.filter(isEffectiveChange).map(({ id, before, after }) => ({ id, before: after, after: before }))

/** Sets `items` back to what they were before a change. */
export function revertChanges(items: Map<number, ItemContent>, changed: readonly ItemChange[]): void {
  for (const { id, before, after } of changed) {
    const current = items.get(id)
    if (before === null) items.delete(id)
    else if (after === null) items.set(id, before as ItemContent)
    else if (current) items.set(id, { ...current, ...before })
  }
}

/** What differs between two; undefined where nothing does. */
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

/** Those of `refs` that a change found. */
export function filterFoundRefs<R extends ItemRef>(refs: readonly R[], detail: ChangeDetail): R[] {
  const found = collectItemRefs(detail)
  return refs.filter(ref => found.has(ref))
}

/** Those of `refs` that a change did not find. */
export function filterMissingRefs<R extends ItemRef>(refs: readonly R[], detail: ChangeDetail): R[] {
  const found = collectItemRefs(detail)
  return refs.filter(ref => !found.has(ref))
}

/** The one item that a change is about. */
export const getChangedItemId = ({ detail }: { detail: ChangeDetail }): number => (detail.items[0] as ItemChange).id
