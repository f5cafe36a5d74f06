import { isAisle } from '../../../model/aisles/aisle.ts'
import { getRowQuantityInThousandths, QUANTITY_SCALE, toThousandths } from '../../../model/amounts/quantity.ts'
import { parseIsoTime } from '../../../model/items/timing-json.ts'
import { resolveCurrency } from '../../../model/prices/currency.ts'
import { getDefaultPricePer, parsePriceField, SHELF_UNITS } from '../../../model/prices/price.ts'
import type { FieldError } from '../../../shared/field-error.ts'
import { parseAmountOnlyText } from '../../../text/amounts/amount.ts'
import { isPriceForEachDoubtful, PRICE_FOR_EACH_DOUBT } from '../../../text/items/price-doubts.ts'
import { type KnownPlaces, namesAisle } from '../../../text/outline/headings.ts'
import { isTotalLine } from '../../../text/outline/totals.ts'
import { applyPriceBasis, type PriceFields } from '../../../text/prices/fields.ts'
import { joinItemNotes } from '../../../text/reader.ts'
import { parseRowJson } from '../../row-json.ts'
import type { ListData } from '../../types.ts'
import { parseItemCells, splitQuantityCell } from '../cells/amounts.ts'
import { parseBoughtCell } from '../cells/bought.ts'
import { detectDecimalNotation } from '../cells/numbers.ts'
import { parsePriceCell } from '../cells/prices.ts'
import { type FileItem, type ImportCollector, interpretCategory } from '../collector.ts'
import {
  findJsonMemberKind,
  isJsonObject,
  type JsonMembers,
  type JsonObject,
  jsonValueToText,
  parseJsonCurrency,
  pickJsonMembers
} from './members.ts'

/** Parses the items of imported JSON: strings, objects, and arrays that start with a name. */

/** What the objects around an item say about it. */
export interface ItemGroup {
  shop: string
  category: string
  /** An unknown heading, which goes into the notes. */
  label?: string
  done?: boolean
  /** A sign or code. */
  currency: string
  expectedCurrency: string
  places: KnownPlaces
}

/** Reports a doubt, and adds the value that fits no field to the note. */
type ReportDoubt = (why: FieldError, unusedText?: string) => void

/**
 * Converts an object whose members are items, such as `{ "milk": 2 }` or `{ "milk": { "done": true } }`, to an array of
 * them. Returns undefined for any other object.
 * @param isExpected whether the member above names items; only then are ticks and any text enough
 */
export function toKeyedItems(object: JsonObject, isExpected: boolean): JsonObject[] | undefined {
  const entries = Object.entries(object)
  let hasItem = false
  for (const [key, value] of entries) {
    if (Array.isArray(value) || findJsonMemberKind(key) || key === 'id' || key === 'version') return undefined
    if (!isExpected && typeof value === 'string' && !parseAmountOnlyText(value)) return undefined
    hasItem ||= isExpected || ['string', 'number'].includes(typeof value) || hasItemDetails(pickJsonMembers(value))
  }
  return hasItem ? entries.map(toKeyedItem) : undefined
}

function toKeyedItem([name, value]: [string, unknown]): JsonObject {
  if (isJsonObject(value)) return pickJsonMembers(value).name === undefined ? { ...value, name } : value
  return typeof value === 'boolean' ? { name, done: value } : { name, quantity: value }
}

const MAX_EXCERPT_VALUES = 10

/** Describes a value for a remark. */
export const joinValues = (value: unknown): string =>
  (typeof value === 'object' && value !== null ? Object.values(value).slice(0, MAX_EXCERPT_VALUES) : [value])
    .map(jsonValueToText)
    .filter(Boolean)
    .join(' ')

function toItemObject(value: unknown): JsonObject {
  if (typeof value === 'string') return { name: value }
  if (!Array.isArray(value)) return isJsonObject(value) ? value : {}
  const [name, ...others] = value.slice(0, MAX_EXCERPT_VALUES)
  const [quantity, ...notes] = others.filter(other => typeof other !== 'boolean')
  return { name, quantity, note: notes.map(jsonValueToText).join(' '), done: others.includes(true) }
}

/** Adds an item. If it has no quantity, its name may contain one, and a price, a shop and a tick. */
export function collectJsonItem(collector: ImportCollector, list: ListData, value: unknown, group: ItemGroup) {
  const text = joinValues(value)
  if (typeof value === 'string' && isTotalLine(text.trim())) return collector.reportSkipped(text, { key: 'file.aside' })
  const object = toItemObject(value)
  const members = pickJsonMembers(object)
  const nameKind = findNameKind(members) ?? 'name'
  const getText = (kind: keyof JsonMembers) => (kind === nameKind ? '' : jsonValueToText(members[kind]))
  const { thousandths, ...amountCells } = findAmount(members, object.thousandths)
  const cells = { ...amountCells, name: jsonValueToText(members[nameKind]) }
  const currency = parseJsonCurrency(members.currency) || group.currency
  const expectedCurrency = resolveCurrency(currency, group.expectedCurrency)
  const notation = detectDecimalNotation([splitQuantityCell(cells.quantity, cells.unit)], ',', {})
  const hasPrice = (members.price ?? members.total) !== undefined
  const { item, unused, warning } = parseItemCells(cells, { notation, hasPrice, expectedCurrency })
  item.thousandths = thousandths ?? item.thousandths
  const notes = [item.note ?? '', ...NOTE_KINDS.map(getText), joinValues(unused.map(cell => cells[cell]))]
  const reportDoubt: ReportDoubt = (why, unusedText = '') => {
    collector.reportWarning(text, why)
    notes.push(unusedText)
  }
  if (warning) reportDoubt({ key: warning })
  if (item.doubt) reportDoubt(item.doubt)
  if (isPriceForEachDoubtful(item)) collector.reportWarning(item.name, PRICE_FOR_EACH_DOUBT)
  const categories = (['aisle', 'category', 'label'] as const).map(getText)
  const category =
    [...categories, getText('categories'), getText('type')].find(name => name && namesAisle(name, group.places)) ??
    [...categories, group.category].find(name => /\p{L}/u.test(name))
  // The key `pantry` of an export does not name an own aisle `Pantry`.
  const { aisle, label } = interpretCategory(category ?? '', isAisle(object.aisle) ? undefined : group.places)
  notes.push(label, group.label ?? '')
  const price = { ...parsePrice(members, item, expectedCurrency, reportDoubt), ...parseShelfPrice(object, reportDoubt) }
  const done = parseDone(members, reportDoubt) || item.done || group.done === true
  const shop = getText('shop') || getText('shops') || item.shop || group.shop
  const note = joinItemNotes(...notes)
  const ownAisleId = list.layout?.aisles.find(({ id }) => id === object.aisleId && !isAisle(id))?.id
  if (list.layout && object.aisleId && !ownAisleId && object.aisleId !== aisle)
    reportDoubt({ key: 'file.unknownAisle' })
  const snoozedUntil = parseIsoTime(object.snoozedUntil)
  const timing = { ...(object.urgent === true && { urgent: true as const }), ...(snoozedUntil && { snoozedUntil }) }
  collector.addItem(
    list,
    { currency, ...item, ...price, ...timing, ...(aisle && { aisle }), ownAisleId, shop, note, done },
    text,
    { readFacts: imported => parseRowJson(object, imported) }
  )
}

const NAME_KINDS = ['name', 'description', 'label', 'type', 'note'] as const
const NOTE_KINDS = ['note', 'description', 'brand', 'size'] as const
const DETAIL_KINDS = ['quantity', 'units', 'unit', 'done', 'price', 'shop', 'aisle', 'category'] as const

/** Returns which member names an item. */
export const findNameKind = (members: JsonMembers) => NAME_KINDS.find(kind => jsonValueToText(members[kind]) !== '')

/** Returns whether an object has a member, besides a name, that shows it to be an item. */
export const hasItemDetails = (members: JsonMembers): boolean =>
  DETAIL_KINDS.some(kind => members[kind] !== undefined && !Array.isArray(members[kind]))

/** Unwraps a value that comes with its unit or currency: `{ "value": 2, "unit": "kg" }`. */
function unwrapNumber(value: unknown): { number: unknown; members: JsonMembers } {
  const members = pickJsonMembers(value)
  return { number: members.quantity ?? members.envelope ?? members.price ?? value, members }
}

/** Returns an item's quantity and unit as cells. A number, or an amount as typed, is returned as `thousandths`. */
function findAmount(members: JsonMembers, stored: unknown): { quantity: string; unit: string; thousandths?: number } {
  const hasCountedUnits = /^\d/.test(jsonValueToText(members.units))
  const { number, members: inner } = unwrapNumber(members.quantity ?? (hasCountedUnits ? members.units : undefined))
  const unit = jsonValueToText(members.unit ?? inner.unit ?? (hasCountedUnits ? '' : members.units))
  const quantity = jsonValueToText(number).trim() || (unit ? '1' : '')
  if (typeof number !== 'number' && !/^\d+(?:\.\d+)?$/.test(quantity)) {
    const typed = quantity && parseAmountOnlyText(`${quantity} ${unit}`.trim())
    return typed ? { quantity: '1', unit: typed.unit ?? '', thousandths: typed.thousandths } : { quantity, unit }
  }
  const row = { quantity: Number(quantity), thousandths: typeof stored === 'number' ? stored : null }
  return { quantity: '1', unit, thousandths: Math.round(getRowQuantityInThousandths(row)) }
}

/**
 * Parses an item's price, or else its total. As in the API, a price buys one of the unit; but that of grams or
 * millilitres buys the item's quantity, unless the item has `pricePer`.
 */
function parsePrice(
  members: JsonMembers,
  amount: Pick<FileItem, 'thousandths' | 'unit'>,
  expectedCurrency: string,
  reportDoubt: ReportDoubt
): PriceFields {
  const defaultPer = getDefaultPricePer(amount.unit)
  const statedPer = toThousandths(Number(jsonValueToText(members.pricePer)))
  const per = statedPer && statedPer !== defaultPer ? { pricePer: statedPer } : {}
  const { number, members: inner } = unwrapNumber(members.price ?? members.total)
  // Programs write sums such as 3.3000000000000003.
  const text = typeof number === 'number' ? String(Number(number.toPrecision(12))) : jsonValueToText(number).trim()
  if (text === '') return per
  const written = parsePriceCell(text, typeof number === 'number' ? '' : expectedCurrency)
  const isTotal = members.price === undefined || defaultPer !== QUANTITY_SCALE
  const basis = written?.basis ?? (isTotal ? 'total' : undefined)
  const fields =
    written && (basis && !statedPer ? applyPriceBasis(written.cents, basis, amount) : { price: written.cents, ...per })
  const currency = written?.currency || parseJsonCurrency(inner.currency)
  if (fields) return { ...fields, ...(currency && { currency }) }
  reportDoubt({ key: 'file.priceInNote' }, text)
  return {}
}

/** Parses the two members of our exports. In other files, a `shelfPrice` without a unit may be the price of a piece. */
function parseShelfPrice(object: JsonObject, reportDoubt: ReportDoubt): PriceFields {
  const text = jsonValueToText(object.shelfPrice)
  const shelfUnit = jsonValueToText(object.shelfUnit)
  if (text === '' || shelfUnit === '') return {}
  const { value: shelfPrice } = parsePriceField(text)
  if (typeof shelfPrice === 'number' && SHELF_UNITS.includes(shelfUnit)) return { shelfPrice, shelfUnit }
  reportDoubt({ key: 'file.priceInNote' }, `${text}/${shelfUnit}`)
  return {}
}

const parseTick = (value: unknown): boolean | undefined =>
  typeof value === 'boolean' ? value : parseBoughtCell(jsonValueToText(value))

function parseDone({ done, doneAt, open, status }: JsonMembers, reportDoubt: ReportDoubt): boolean {
  const isDone = parseTick(done)
  if (isDone === undefined) reportDoubt({ key: 'file.tick' }, jsonValueToText(done))
  return isDone === true || Boolean(doneAt) || open === false || parseTick(status) === true
}
