import type { Amount } from '../../../model/amounts/units.ts'
import { CURRENCY_SIGNS, resolveCurrency } from '../../../model/prices/currency.ts'
import { computeRowTotal, DEFAULT_SHELF_UNIT, getDefaultPricePer, SHELF_UNITS } from '../../../model/prices/price.ts'
import { isSizeUnit } from '../../../text/amounts/sizes.ts'
import { isWeightOrVolume } from '../../../text/amounts/units.ts'
import { findPricePer, type WrittenBasis } from '../../../text/prices/basis.ts'
import { applyPriceBasis, type PriceFields } from '../../../text/prices/fields.ts'
import { findCurrency } from '../../../text/prices/money.ts'
import type { DecimalSeparator } from '../../types.ts'
import { detectDecimalSeparator } from '../cells/numbers.ts'
import { MAX_PRICE_CELL_LENGTH, parsePriceCell, splitPriceCell } from '../cells/prices.ts'
import type { ImportColumnKind, TableRow } from './types.ts'

/** Reads the price of a table's row from its columns of prices and totals. */

/** Finds the currency of `Preço (€)` or `Price (CHF)`. Outside brackets, `CUP` and `PEN` are words. */
export const findCurrencyInTitle = (title: string): string | undefined =>
  CURRENCY_SIGNS.find(sign => title.includes(sign)) ?? findCurrency(/[([]([A-Z]{3})\b/.exec(title)?.[1] ?? '')

/** Parses what a title or a column `Price per` says that a price buys: `kg`, `100 g`, `500`. */
function toPriceBasis(text: string): WrittenBasis {
  const [, number = '', unit] = /^([\d.,/]*) ?(.*)/.exec(text) ?? []
  if (unit) return { number: number || '1', unit }
  // The leading zero makes `1,125` a decimal number, as it is in our exports.
  return number ? { number: `0${number.replace(/([.,]\d{3})0$/, '$1')}`, unit: undefined } : 'each'
}

/** In a table, the price of a piece whose size is unknown, as with `500 g`, is that of the row's amount. */
const findRowPricePer = (basis: WrittenBasis, amount: Amount): number | undefined =>
  findPricePer(basis, amount) ??
  (findPricePer(basis, { ...amount, unit: '' }) === getDefaultPricePer('') ? amount.thousandths : undefined)

interface RowPrice {
  /** Absent if the row has no price that can be read. `currency` is an ISO code. */
  value?: PriceFields
  /** The columns whose cells are not represented by `value`, and so belong in the note. */
  unusedColumns: ImportColumnKind[]
  /** Set if neither a title, a cell nor the row's total says what the price buys. */
  isBasisAssumed?: boolean
  warning?: 'file.priceInNote' | 'import.price.otherUnit' | 'import.price.ofAmount' | 'import.price.perUnit'
}

export const PRICE_COLUMNS = ['price', 'unitPrice', 'total', 'pricePer', 'currency'] as const

/** Matches what spreadsheets show for an empty price: `-`, `€ -`, `n/a`. */
const NO_PRICE = /^(?:[\p{Sc}R\s]*|[^\d\s]{0,4}\s+[-–—]|[\p{Sc}R\s]*[-–—](?:\p{Sc}|\s+[^\d\s]{1,4})?|n\/[ad])$/iu

/**
 * Creates a function that reads a row's price. Beside a weight or volume, a `price` is that of the whole amount, as in
 * a typed line, and a `unitPrice` that of a kilogram or litre, unless the row's total shows the opposite.
 * @param expectedCurrency decides between the meanings of `$`, and whether `1.990` has thousands
 */
export function createRowPriceParser(rows: readonly TableRow[], expectedCurrency = '') {
  const separators = new Set<DecimalSeparator>()
  for (const { getCell } of rows)
    for (const cell of [getCell('price'), getCell('unitPrice'), getCell('total')]) {
      const separator = /[.,]/.test(cell) && detectDecimalSeparator(splitPriceCell(cell)?.number ?? '')
      if (separator) separators.add(separator)
    }
  const [decimal] = separators.size === 1 ? separators : []

  function readCell({ getCell, getColumn }: TableRow, kind: 'price' | 'unitPrice' | 'total' | 'shelfPrice') {
    if (getCell(kind) === '') return undefined
    const named = findCurrency(getCell('currency')) ?? findCurrency(getCell('currency').toUpperCase())
    const stated = named ?? getColumn(kind)?.meaning?.currency ?? ''
    const expected = resolveCurrency(stated, expectedCurrency)
    const cell = parsePriceCell(getCell(kind), expected, decimal)
    if (!cell) return undefined
    const sign = named ?? (cell.currency || stated)
    const per = getCell('pricePer') || getColumn(kind)?.meaning?.unit
    const basis = cell.basis ?? (per === undefined ? undefined : toPriceBasis(per))
    return { price: cell.cents, basis, currency: sign ? resolveCurrency(sign, expected) : undefined }
  }

  function readPrice(row: TableRow, amount: Amount): RowPrice {
    if (PRICE_COLUMNS.every(kind => row.getCell(kind) === '')) return { unusedColumns: [] }
    const isFilled = (kind: (typeof PRICE_COLUMNS)[number]) =>
      row.getCell(kind).length > MAX_PRICE_CELL_LENGTH || !NO_PRICE.test(row.getCell(kind))
    const kind = row.getColumn('price') ? 'price' : 'unitPrice'
    const [cell, total] = [readCell(row, kind), readCell(row, 'total')]
    const defaultPer = getDefaultPricePer(amount.unit)
    const toValue = (
      { price, currency = total?.currency }: { price: number; currency: string | undefined },
      per: number
    ) => ({
      price,
      ...(per !== defaultPer && { pricePer: per }),
      ...(currency && { currency })
    })
    const isMeasured = isWeightOrVolume(amount.unit)
    // Beside a column `Price per`, as in our exports, an empty cell there means the default.
    const isBasisUnstated = !cell?.basis && !row.getColumn('pricePer')
    const bareReadings =
      isMeasured && isBasisUnstated && kind === 'price'
        ? [amount.thousandths, defaultPer]
        : [defaultPer, amount.thousandths]
    const readings = cell?.basis ? [findRowPricePer(cell.basis, amount)] : bareReadings
    // A spreadsheet may round the total the other way.
    const confirmed = readings.find(
      pricePer =>
        cell &&
        total &&
        pricePer &&
        Math.abs((computeRowTotal({ ...amount, ...cell, pricePer }) ?? 0) - total.price) <= 1
    )
    const per = confirmed ?? readings[0]
    // A formula gives a total of 0 for a row without a price.
    const unusedTotal = isFilled('total') && total?.price !== 0 && !confirmed ? (['total'] as const) : []
    if (cell && per) {
      const isGuess = isMeasured && isBasisUnstated && !confirmed && amount.thousandths !== defaultPer
      return {
        value: toValue(cell, per),
        unusedColumns: [...unusedTotal],
        isBasisAssumed: isBasisUnstated && !confirmed && (kind === 'price' || isSizeUnit(amount.unit)),
        ...(isGuess && { warning: kind === 'price' ? 'import.price.ofAmount' : 'import.price.perUnit' })
      }
    }
    const converted = cell?.basis && applyPriceBasis(cell.price, cell.basis, amount)
    // A row's total is more exact than a converted price, and stands beside a shelf price.
    if (converted && !(total?.price && converted.price !== undefined)) {
      const value = { ...converted, ...(cell.currency && { currency: cell.currency }) }
      return total?.price
        ? { value: { ...value, ...toValue(total, amount.thousandths) }, unusedColumns: [] }
        : { value, unusedColumns: [...unusedTotal] }
    }
    const unusedPrice = isFilled(kind) ? ([kind, 'pricePer'] as const) : []
    if (total?.price) return { value: toValue(total, amount.thousandths), unusedColumns: [...unusedPrice] }
    if (unusedPrice.length + unusedTotal.length === 0) {
      // An item keeps the quantity that its price is for when the price is cleared.
      const pricePer =
        /^\d/.test(row.getCell('pricePer')) && findPricePer(toPriceBasis(row.getCell('pricePer')), amount)
      return { ...(pricePer && { value: { pricePer } }), unusedColumns: [] }
    }
    return {
      unusedColumns: [...unusedPrice, ...unusedTotal, 'currency'],
      warning: cell ? 'import.price.otherUnit' : 'file.priceInNote'
    }
  }

  /** Adds the shelf price from the two columns that our exports have for it. */
  function addShelfPrice(row: TableRow, rowPrice: RowPrice): RowPrice {
    if (row.getCell('shelfPrice') === '') return rowPrice
    const cell = readCell(row, 'shelfPrice')
    const shelfUnit = row.getCell('shelfUnit').toLowerCase() || DEFAULT_SHELF_UNIT
    if (!cell || !SHELF_UNITS.includes(shelfUnit)) {
      const unusedColumns = rowPrice.unusedColumns.concat('shelfPrice', 'shelfUnit')
      return { ...rowPrice, unusedColumns, warning: 'file.priceInNote' }
    }
    const { price: shelfPrice, currency } = cell
    return { ...rowPrice, value: { ...(currency && { currency }), ...rowPrice.value, shelfPrice, shelfUnit } }
  }

  return (row: TableRow, amount: Amount): RowPrice => addShelfPrice(row, readPrice(row, amount))
}
