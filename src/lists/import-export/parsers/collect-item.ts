import { findAislesByHeading, pickOnlyAisle } from '../../aisles/headings.ts'
import { ITEM_FIELDS } from '../../items/fields.ts'
import { QUANTITY_SCALE } from '../../items/quantity.ts'
import { FALLBACK_CURRENCY, resolveCurrency } from '../../prices/currency.ts'
import { centsToDecimal } from '../../prices/price.ts'
import { labelToNote } from '../../quick-entry/headings.ts'
import type { ParsedLine } from '../../quick-entry/line.ts'
import { joinItemNotes } from '../../quick-entry/text-reader.ts'
import type { ListData } from '../types.ts'
import type { ImportCollector } from './collector.ts'

/** An item of a text or JSON file, before it is validated. */
export interface FileItem extends Omit<ParsedLine, 'explicit' | 'line'> {
  /** The item's category. It becomes the aisle if it names one, and otherwise goes into the note. */
  category?: string
}

interface ItemSource {
  text: string
  line?: number
  /** Decides between the meanings of `$`, if the list has no currency yet. */
  expectedCurrency?: string | undefined
}

/** Returns the aisle and the note that a category gives. */
function interpretCategory(category: string): { aisle?: string | undefined; label: string } {
  if (!/\p{L}/u.test(category)) return { label: '' }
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
  { text, line, expectedCurrency = FALLBACK_CURRENCY }: ItemSource
): void {
  const { price, pricePer, currency: sign } = item
  const { aisle, label } = interpretCategory(item.category ?? '')
  const currency = price !== undefined && sign ? resolveCurrency(sign, list.currency ?? expectedCurrency) : undefined
  if (currency) list.currency ??= currency
  const isForeign = currency !== undefined && currency !== list.currency
  if (isForeign) collector.reportWarning(text, { key: 'file.currencyInNote' }, line)
  const decimal = price === undefined ? undefined : centsToDecimal(price)
  const note = joinItemNotes(item.note, label, isForeign ? `${decimal} ${currency}` : '')
  collector.addItem(list, { ...item, note }, text, line, {
    [ITEM_FIELDS.aisle.form.field]: item.aisle ?? aisle,
    ...(!isForeign && {
      [ITEM_FIELDS.price.form.field]: decimal,
      [ITEM_FIELDS.pricePer.form.field]: pricePer && String(pricePer / QUANTITY_SCALE)
    })
  })
}
