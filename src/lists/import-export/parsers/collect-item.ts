import type { RawFormValues } from '../../../shared/form-schema.ts'
import { findAislesByHeading, pickOnlyAisle } from '../../aisles/headings.ts'
import { ITEM_FIELDS } from '../../items/fields.ts'
import { QUANTITY_SCALE } from '../../items/quantity.ts'
import { FALLBACK_CURRENCY, resolveCurrency } from '../../prices/currency.ts'
import { centsToDecimal } from '../../prices/price.ts'
import { labelToNote } from '../../quick-entry/headings.ts'
import type { ParsedLine } from '../../quick-entry/line.ts'
import type { ClassifiedLine } from '../../quick-entry/line-roles.ts'
import { joinItemNotes } from '../../quick-entry/text-reader.ts'
import type { ListData } from '../types.ts'
import type { ImportCollector } from './collector.ts'
import type { ItemMarks } from './markdown-marks.ts'

/** An item of a file, before it is validated. */
export type FileItem = Omit<ParsedLine, 'explicit' | 'line'>

/** A line of a file, with what only an export or a table can say about it. */
export interface FileLine extends ClassifiedLine {
  marks?: ItemMarks
  listMark?: Partial<ListData> | undefined
  namedList?: { key: string; name: string; isTemplate: boolean } | undefined
  /** The cells of the fields that were added after release 1.0, by their form names. */
  laterFields?: RawFormValues | undefined
}

interface ItemSource extends Pick<FileLine, 'laterFields'> {
  text: string
  line?: number
  /** Decides between the meanings of `$`, if the list has no currency yet. */
  expectedCurrency?: string | undefined
}

/** Returns the aisle and the note that a category gives. */
export function interpretCategory(category: string): { aisle?: string | undefined; label: string } {
  if (category === '') return { label: '' }
  const aisles = findAislesByHeading(category)
  if (aisles.length === 0) return { label: labelToNote(category) }
  return { aisle: pickOnlyAisle(aisles), label: '' }
}

/**
 * Adds an item with its price and aisle. The first price with a currency gives the list its own; a price in another one
 * goes into the note.
 */
export function collectFileItem(
  collector: ImportCollector,
  list: ListData,
  item: FileItem,
  { text, line, laterFields, expectedCurrency = FALLBACK_CURRENCY }: ItemSource
): void {
  const { price, pricePer, currency: sign } = item
  const currency = price !== undefined && sign ? resolveCurrency(sign, list.currency ?? expectedCurrency) : undefined
  if (currency) list.currency ??= currency
  const isForeign = currency !== undefined && currency !== list.currency
  if (isForeign) collector.reportWarning(text, { key: 'file.currencyInNote' }, line)
  const decimal = price === undefined ? undefined : centsToDecimal(price)
  const note = joinItemNotes(item.note, isForeign ? `${decimal} ${currency}` : '')
  collector.addItem(list, { ...item, note }, text, line, {
    ...laterFields,
    [ITEM_FIELDS.aisle.form.field]: item.aisle,
    [ITEM_FIELDS.price.form.field]: isForeign ? undefined : decimal,
    [ITEM_FIELDS.pricePer.form.field]: isForeign ? undefined : pricePer && String(pricePer / QUANTITY_SCALE)
  })
}
