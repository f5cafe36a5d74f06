import { findAisleByHeading } from '../../aisles/headings.ts'
import { getRowQuantityInThousandths, parseUnitField, QUANTITY_SCALE, toThousandths } from '../../items/quantity.ts'
import { getDefaultPricePer } from '../../prices/price.ts'
import { parseAmountOnlyText } from '../../quick-entry/amount.ts'
import { type ParsedQuickEntryItem, toPriceFields } from '../../quick-entry/line.ts'
import { joinItemNotes } from '../../quick-entry/text-reader.ts'
import { isTotalLine } from '../../quick-entry/totals.ts'
import type { ListData } from '../types.ts'
import { parseNameAsLine } from './amount-cells.ts'
import { parseBoughtCell } from './bought-column.ts'
import { collectFileItem, type FileItem } from './collect-item.ts'
import type { ImportCollector } from './collector.ts'
import {
  isJsonObject,
  type JsonMembers,
  type JsonObject,
  jsonValueToText,
  parseJsonCurrency,
  pickJsonMembers
} from './json-members.ts'
import { parsePriceCell } from './price-cells.ts'

/** Parses the items of imported JSON: strings, objects, and arrays that start with a name. */

/** What the objects around an item say about it. */
export interface JsonItemDefaults {
  shop?: string
  category?: string
  done?: boolean
  /** A sign or code. */
  currency?: string
  expectedCurrency?: string | undefined
}

type Warning = 'file.quantity' | 'file.priceInNote' | 'file.tick'
/** Reports a value that fits no field, and adds it to the note. */
type ReportUnused = (why: Warning, text: string) => void

export function collectImportedJsonItems(
  collector: ImportCollector,
  list: ListData,
  values: readonly unknown[],
  defaults: JsonItemDefaults = {}
): void {
  for (const value of values) {
    if (collector.isFull()) return
    const text = joinValues(value)
    if (typeof value === 'string' && isTotalLine(value.trim())) {
      collector.reportSkipped(text, { key: 'file.aside' })
      continue
    }
    const unused: string[] = []
    const item = parseItem(toItemObject(value), (key, unusedText) => {
      collector.reportWarning(text, { key })
      unused.push(unusedText)
    })
    if (item.name === '') {
      collector.reportSkipped(text, { key: 'file.noName' })
      continue
    }
    if (item.doubt) collector.reportWarning(text, item.doubt)
    const completed = {
      ...item,
      shop: item.shop || (defaults.shop ?? ''),
      note: joinItemNotes(item.note, ...unused),
      done: item.done || defaults.done === true,
      category: item.category || (defaults.category ?? ''),
      currency: item.currency || (defaults.currency ?? '')
    }
    collectFileItem(collector, list, completed, { text, expectedCurrency: defaults.expectedCurrency })
  }
}

const MAX_EXCERPT_VALUES = 10

const joinValues = (value: unknown): string =>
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

/** Parses an item's members. If it has no quantity, its name may contain one, and a price, a shop and a tick. */
function parseItem(object: JsonObject, reportUnused: ReportUnused): FileItem & Pick<ParsedQuickEntryItem, 'doubt'> {
  const members = pickJsonMembers(object)
  const nameKind = NAME_KINDS.find(kind => jsonValueToText(members[kind]) !== '') ?? 'name'
  const getText = (kind: keyof JsonMembers) => (kind === nameKind ? '' : jsonValueToText(members[kind]))
  const name = jsonValueToText(members[nameKind])
  const amount = parseAmount(members, object.thousandths, reportUnused)
  const hasPriceMember = (members.price ?? members.total) !== undefined
  const parsed = amount ? undefined : parseNameAsLine(name, () => !hasPriceMember)
  const item = { name, thousandths: QUANTITY_SCALE, unit: '', ...amount, ...parsed }
  const categories = (['aisle', 'category', 'label'] as const).map(getText).filter(text => /\p{L}/u.test(text))
  return {
    ...item,
    ...parsePrice(members, item, reportUnused),
    shop: getText('shop') || getText('shops') || (parsed?.shop ?? ''),
    note: joinItemNotes(parsed?.note ?? '', ...NOTE_KINDS.map(getText), amount?.note ?? ''),
    done: parseDone(members, reportUnused) || parsed?.done === true,
    category: [...categories, getText('categories'), getText('type')].find(findAisleByHeading) ?? categories[0] ?? ''
  }
}

const NAME_KINDS = ['name', 'description', 'label', 'type', 'note'] as const
const NOTE_KINDS = ['note', 'description', 'brand', 'size'] as const

/** Returns whether an object has a member that could name an item. */
export const hasItemName = (members: JsonMembers): boolean =>
  NAME_KINDS.some(kind => jsonValueToText(members[kind]) !== '')

/** Returns whether an object has a member, besides a name, that shows it to be an item. */
export const hasItemDetails = (members: JsonMembers): boolean =>
  (['quantity', 'units', 'unit', 'done', 'price', 'shop', 'aisle', 'category'] as const).some(
    kind => members[kind] !== undefined && !Array.isArray(members[kind])
  )

/** Unwraps a value with its unit or currency: `{ "value": 2, "unit": "kg" }`. */
function unwrapNumber(value: unknown): { number: unknown; members: JsonMembers } {
  if (!isJsonObject(value)) return { number: value, members: {} }
  const members = pickJsonMembers(value)
  return { number: members.quantity ?? members.envelope ?? members.price, members }
}

/** Returns undefined if the item has neither a quantity nor a unit. An invalid unit is returned as `note`. */
function parseAmount(
  members: JsonMembers,
  storedThousandths: unknown,
  reportUnused: ReportUnused
): (Pick<FileItem, 'thousandths' | 'unit'> & { note?: string }) | undefined {
  const hasCountedUnits = /^\d/.test(jsonValueToText(members.units))
  const { number, members: inner } = unwrapNumber(members.quantity ?? (hasCountedUnits ? members.units : undefined))
  const unitText = jsonValueToText(members.unit ?? inner.unit ?? (hasCountedUnits ? '' : members.units))
  if (number === undefined && unitText === '' && storedThousandths === undefined) return undefined
  const { value: unit = '', error } = parseUnitField(unitText)
  const note = error ? unitText : ''
  const text = jsonValueToText(number).trim()
  if (typeof storedThousandths === 'number') {
    const thousandths = getRowQuantityInThousandths({ quantity: Number(text || 1), thousandths: storedThousandths })
    return { thousandths, unit, note }
  }
  if (typeof number === 'number' || /^(?:\d+(?:\.\d+)?)?$/.test(text))
    return { thousandths: Math.round(Number(text || 1) * QUANTITY_SCALE), unit, note }
  const parsed = parseAmountOnlyText(`${text} ${unit}`.trim()) ?? parseAmountOnlyText(text)
  if (parsed) return { thousandths: parsed.thousandths, unit: parsed.unit || unit, note }
  reportUnused('file.quantity', `${text} ${unitText}`.trim())
  return { thousandths: QUANTITY_SCALE, unit: '' }
}

/**
 * Parses an item's price, or else its total. As in the API, a price buys one of the unit; but that of grams or
 * millilitres buys the item's quantity, unless the item has `pricePer`.
 */
function parsePrice(
  members: JsonMembers,
  amount: Pick<FileItem, 'thousandths' | 'unit'>,
  reportUnused: ReportUnused
): Pick<FileItem, 'price' | 'pricePer' | 'currency'> {
  const defaultPer = getDefaultPricePer(amount.unit)
  const statedPer = toThousandths(Number(jsonValueToText(members.pricePer)))
  const per = statedPer && statedPer !== defaultPer ? { pricePer: statedPer } : {}
  const { number, members: inner } = unwrapNumber(members.price ?? members.total)
  // Programs write sums such as 3.3000000000000003.
  const text = typeof number === 'number' ? String(Number(number.toPrecision(12))) : jsonValueToText(number).trim()
  if (text === '') return per
  const written = parsePriceCell(text)
  const isTotal = members.price === undefined || defaultPer !== QUANTITY_SCALE
  const basis = written?.basis ?? (isTotal ? 'total' : undefined)
  const fields =
    written &&
    (basis && !statedPer ? toPriceFields({ ...written, basis }, amount, '') : { price: written.cents, ...per })
  if (fields) return { ...fields, currency: written.currency || parseJsonCurrency(members.currency ?? inner.currency) }
  reportUnused('file.priceInNote', text)
  return {}
}

const parseTick = (value: unknown): boolean | undefined =>
  typeof value === 'boolean' ? value : parseBoughtCell(jsonValueToText(value).replace(/(\p{Ll})(\p{Lu})/gu, '$1 $2'))

function parseDone({ done, doneAt, open, status }: JsonMembers, reportUnused: ReportUnused): boolean {
  const isDone = parseTick(done)
  if (isDone === undefined) reportUnused('file.tick', jsonValueToText(done))
  return isDone === true || Boolean(doneAt) || open === false || parseTick(status) === true
}
