// The formats of items that are stored, hashed or promised to older clients. Servers of two releases share them during
// an upgrade, so what this module produces for existing data must never change; test/http/stored-formats.test.ts pins
// it. In all of them an item's `name` is called `type`. The "later" fields are those added after release 1.0.

import type { ListData } from '../formats/types.ts'
import { getBuiltInAisle, isOwnAisle } from '../model/aisles/item-aisle.ts'
import {
  getItemFieldSpec,
  type ItemFieldKey,
  POST_V1_ITEM_FIELD_KEYS,
  type SubmittedItemFields
} from '../model/items/fields.ts'
import { NO_FACTS, type RowFacts } from '../model/row/columns.ts'
import { type ItemTiming, NO_TIMING } from '../model/row/timing.ts'
import { computeSha256Digest } from '../shared/crypto.ts'
import { extend } from '../shared/extend.ts'
import type { ChangeDetail, ItemChange, ItemContent } from './changes/diff.ts'

const renameKey = (object: object, from: string, to: string): object =>
  from in object
    ? Object.fromEntries(Object.entries(object).map(([key, value]) => [key === from ? to : key, value]))
    : object

/** Renames an item's `name` to `type`, keeping the order of its members. */
export const renameItemNameToType = (item: object): object => renameKey(item, 'name', 'type')
const fromStoredItem = (item: object): object => renameKey(item, 'type', 'name')

const hasDefaultValue = (item: Partial<SubmittedItemFields>, key: ItemFieldKey): boolean =>
  item[key] === undefined || item[key] === getItemFieldSpec(key).default

/** Drops the later fields that have their default, so that such an item looks as it did in release 1.0. */
function omitLaterDefaults(item: Partial<SubmittedItemFields>): object {
  const omitted: string[] = POST_V1_ITEM_FIELD_KEYS.filter(key => hasDefaultValue(item, key))
  return omitted.length === 0
    ? item
    : Object.fromEntries(Object.entries(item).filter(([key]) => !omitted.includes(key)))
}

const LATER_DEFAULTS = Object.fromEntries(POST_V1_ITEM_FIELD_KEYS.map(key => [key, getItemFieldSpec(key).default]))

// `changes.detail`

/**
 * An item's entry in a stored change. The later fields stand apart, because an older release would take a field that it
 * does not know for an edit, and refuse to undo the change.
 */
interface StoredItemChange extends ItemChange {
  later?: { before?: object; after?: object }
  /** For the same reason, `later` has only the built-in aisle of an item in an own one. */
  ownAisle?: { before?: string; after?: string }
  /** Stands apart for the same reason. */
  recipes?: { before?: string; after?: string }
  /** Keys that a release does not know are ignored here, so this is the place for any further field. */
  facts?: { before?: Facts; after?: Facts }
}

type Facts = Partial<RowFacts & ItemTiming>
type Side = 'before' | 'after'
const SIDES: readonly Side[] = ['before', 'after']
const isLaterField = ([key]: [string, unknown]): boolean => key in LATER_DEFAULTS

const FACT_KEYS = [
  'amountFact',
  'shares',
  'priceFact',
  'needs',
  'urgentAt',
  'snoozedUntil',
  'shopSnoozes',
  'usualShop'
] as const
const FACT_DEFAULTS = { ...NO_FACTS, ...NO_TIMING }

const listFacts = (content: Facts | null | undefined) =>
  FACT_KEYS.filter(key => content?.[key] !== undefined).map(key => [key, content?.[key]] as const)

function toStoredChange(change: ItemChange): StoredItemChange {
  const stored: StoredItemChange = { ...change }
  for (const side of SIDES) {
    if (!change[side]) continue
    let {
      recipes,
      amountFact: _amountFact,
      shares: _shares,
      priceFact: _priceFact,
      needs: _needs,
      urgentAt: _urgentAt,
      snoozedUntil: _snoozedUntil,
      shopSnoozes: _shopSnoozes,
      usualShop: _usualShop,
      ...content
    } = change[side]
    if (recipes || (recipes === '' && change.before && change.after))
      stored.recipes = { ...stored.recipes, [side]: recipes }
    if (content.aisle && isOwnAisle(content.aisle)) {
      stored.ownAisle = { ...stored.ownAisle, [side]: content.aisle }
      content = { ...content, aisle: getBuiltInAisle(content.aisle) }
    }
    // A change that adds or removes an item holds all of it; any other holds the changed fields.
    const fields = Object.entries(change.before && change.after ? content : omitLaterDefaults(content))
    const later = fields.filter(isLaterField)
    stored[side] = renameItemNameToType(Object.fromEntries(fields.filter(field => !isLaterField(field))))
    if (later.length > 0) stored.later = { ...stored.later, [side]: Object.fromEntries(later) }
  }
  for (const side of SIDES) {
    const facts = listFacts(change[side]).filter(
      ([key, value]) => value !== FACT_DEFAULTS[key] || (change.before && change.after)
    )
    if (facts.length > 0) stored.facts = { ...stored.facts, [side]: Object.fromEntries(facts) }
  }
  return stored
}

const WHOLE_ITEM_DEFAULTS = { ...LATER_DEFAULTS, ...FACT_DEFAULTS }

function fromStoredChange({ later, ownAisle, recipes, facts, ...change }: StoredItemChange): ItemChange {
  const defaults = change.before && change.after ? {} : WHOLE_ITEM_DEFAULTS
  const convert = (side: Side) =>
    change[side] && {
      ...extend(fromStoredItem(change[side]), defaults),
      ...later?.[side],
      ...(ownAisle?.[side] && { aisle: ownAisle[side] }),
      ...(recipes?.[side] !== undefined && { recipes: recipes[side] }),
      ...Object.fromEntries(listFacts(facts?.[side]))
    }
  return { ...change, before: convert('before'), after: convert('after') }
}

interface DetailMapping {
  change(change: ItemChange): ItemChange
  item(item: object): object
  fieldKey(key: string): string
}

function mapDetail(detail: ChangeDetail, mapping: DetailMapping): ChangeDetail {
  const { items, present, conflicts } = detail
  return {
    ...detail,
    items: items.map(mapping.change),
    ...(present && { present: present.map(entry => ({ ...entry, item: mapping.item(entry.item) })) }),
    ...(conflicts && { conflicts: conflicts.map(entry => ({ ...entry, field: mapping.fieldKey(entry.field) })) })
  } as ChangeDetail
}

const TO_STORED: DetailMapping = {
  change: toStoredChange,
  item: renameItemNameToType,
  fieldKey: key => (key === 'name' ? 'type' : key)
}

const FROM_STORED: DetailMapping = {
  change: fromStoredChange,
  item: fromStoredItem,
  fieldKey: key => (key === 'type' ? 'name' : key)
}

/** Returns the text that is stored in `changes.detail`. */
export function serializeChangeDetail(detail: ChangeDetail): string {
  const stored = mapDetail(detail, TO_STORED)
  // An older release would write these values into the column for built-in aisles when it undoes the change.
  const hasOwnAisles = detail.aisles?.some(({ before, after }) => isOwnAisle(before ?? '') || isOwnAisle(after ?? ''))
  return JSON.stringify(hasOwnAisles ? renameKey(stored, 'aisles', 'ownAisles') : stored)
}

/** The detail that release 0.2.0 stored for an added or removed item. */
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

/** Parses the stored `detail` of a change, including the formats that older releases wrote. */
export function parseChangeDetail({ kind, itemId, detail }: StoredChange): ChangeDetail {
  if (detail === null) return { items: [] }
  const parsed = renameKey(JSON.parse(detail), 'ownAisles', 'aisles') as ChangeDetail | LegacyItemDetail
  if ('items' in parsed) {
    // Older releases stored a new item's id in `itemId` alone.
    return mapDetail({ ...parsed, items: parsed.items.map(item => ({ ...item, id: item.id ?? itemId })) }, FROM_STORED)
  }
  if (itemId === null) return { items: [] }
  const { type, quantity, shop, note = '' } = parsed
  const stored = { uid: null, type, thousandths: quantity * 1000, unit: '', shop, note, doneAt: null, pictures: null }
  const content = { ...fromStoredItem(stored), ...WHOLE_ITEM_DEFAULTS } as ItemContent
  return {
    items: [
      kind === 'add' ? { id: itemId, before: null, after: content } : { id: itemId, before: content, after: null }
    ]
  }
}

// Idempotency digests. They take items as the client sent them, before the server fills in or guesses any value.

/** Returns the index, key and value of each later field that was sent with a value other than its default. */
const listLaterFields = (items: readonly SubmittedItemFields[]): string[] =>
  items.flatMap((item, index) =>
    POST_V1_ITEM_FIELD_KEYS.filter(key => !hasDefaultValue(item, key)).map(key =>
      JSON.stringify([index, key, item[key]])
    )
  )

/** Returns the digest input for the fields of added items. */
export function toAddItemsDigestInput(items: readonly SubmittedItemFields[]): (string | number)[] {
  const later = listLaterFields(items)
  return [
    ...items.flatMap(({ name, thousandths, unit, shop, note }) => [name, thousandths, unit, shop, note]),
    ...(later.length > 0 ? ['later fields', later.join()] : [])
  ]
}

/**
 * Computes the digest of a simple addition, in the form that every release since 0.2.0 has stored. Returns undefined
 * for any other addition.
 */
export function computeLegacyAddDigest(
  items: readonly (SubmittedItemFields & { done?: boolean })[]
): string | undefined {
  const [item] = items
  if (items.length !== 1 || !item || listLaterFields(items).length > 0) return undefined
  const { name, thousandths, unit, shop, note, done } = item
  if (unit !== '' || done || thousandths % 1000 !== 0) return undefined
  return computeSha256Digest(name, thousandths / 1000, shop, ...(note === '' ? [] : ['note', note]))
}

/** Returns the digest input for the edits of an item, which hold only the fields that the client sent. */
export const toItemEditDigestInput = (edits: object): string => JSON.stringify(renameItemNameToType(edits))

/** Returns imported lists as they enter the import's digest, and as the import page returns them in JSON. */
export const toFrozenImportFormat = (lists: readonly ListData[]): object[] =>
  lists.map(list => ({
    ...list,
    items: list.items.map(({ isBasisAssumed: _isBasisAssumed, ...item }) =>
      renameItemNameToType(omitLaterDefaults(item))
    )
  }))

// JSON for clients that predate the API

/** Converts an item to the JSON of `GET /carrinho/`, with the field names of the Flask application. */
export const toLegacyItemJson = (item: ItemContent & { id: number; quantity: number; version: number }) => ({
  id: item.id,
  tipo: item.name,
  quantidade: item.quantity,
  local: item.shop,
  note: item.note,
  thousandths: item.thousandths,
  unit: item.unit,
  done: item.doneAt !== null,
  version: item.version
})
