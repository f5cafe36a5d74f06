// Converts a row from and to an item's columns. It alone knows how a note shows amounts, and what release 1.4 stored.
//
// The quantity, unit and note show the row's total to Flask, task apps, files and programs. The quantity is 1 if there is
// none, and the note ends in a line for the restated amount, `≈ 300 g`, and one for each further amount, `+ 3 tbsp`.
// These formats are stored, so they must not change.

import type { Language } from '../../i18n/languages.ts'
import { extend } from '../../shared/extend.ts'
import { hasMoreCodePointsThan } from '../../shared/text.ts'
import {
  formatQuantity,
  formatQuantityLabel,
  formatQuantityWithUnit,
  hasUnitForms,
  isValidQuantity,
  parseQuantityToThousandths
} from '../amounts/quantity.ts'
import {
  type Amounts,
  areSameAmounts,
  findRelated,
  isSameAmount,
  restateAmount,
  subtractAmounts,
  sumAmounts
} from '../amounts/sums.ts'
import { type Amount, areUnitsRelated, findDimension, isCountUnit, isOnePiece, ONE_PIECE } from '../amounts/units.ts'
import { roundUpPieces } from '../amounts/whole-pieces.ts'
import { MAX_FURTHER_AMOUNTS, MAX_NEEDS_PER_ROW, MAX_NOTE_LENGTH, MAX_RENDERED_NOTE_LENGTH } from '../limits.ts'
import { toPricePer } from '../prices/basis.ts'
import {
  convertPrice,
  findShelfUnit,
  NO_PRICE,
  NO_SHELF_PRICE,
  type PricedItem,
  type PriceInUnit,
  shelfPriceToPriceInUnit
} from '../prices/conversion.ts'
import {
  CENTS_PER_UNIT,
  computeRowTotal,
  getDefaultPricePer,
  getPricePer,
  hasAnyPrice,
  MAX_PRICE
} from '../prices/price.ts'
import { computeCost, isPackPrice } from './cost.ts'
import { withTotal } from './edit.ts'
import { priceWholeRow } from './pricing.ts'
import {
  type Dish,
  getFurtherAmounts,
  getOwnAmounts,
  getQuantity,
  getRestatedAmount,
  getTotal,
  type Need,
  type Price,
  type Row,
  sumNeeds
} from './row.ts'
import { parseStoredNeeds, type StoredNeeds } from './stored-needs.ts'

/** The columns that users do not edit. */
export interface RowFacts {
  /** See stored-needs.ts. */
  needs: string
  /** `stated` if a quantity of 1 is an amount. `none` if it is not, or if the quantity was counted up from that. */
  amountFact: string
  /** `KIND:PRICE:PER` with the item's own price, and then `:PRICE:PER:UNIT` if the row's price is another. */
  priceFact: string
  /** The JSON of an `OldMark`. Only release 1.4 writes it. */
  recipes: string
  /** The JSON of an array of `OldShare`. Only release 1.4 writes it. */
  shares: string
}

export type RowColumns = PricedItem & { note: string } & RowFacts
type AmountColumns = Amount & { note: string } & Partial<RowFacts>

export const NO_FACTS: RowFacts = { needs: '', amountFact: '', priceFact: '', recipes: '', shares: '' }

const EMPTY_COLUMNS: RowColumns = { ...ONE_PIECE, note: '', ...NO_PRICE, ...NO_SHELF_PRICE, ...NO_FACTS }

export const pickRowColumns = (item: RowColumns): RowColumns =>
  Object.fromEntries(
    Object.keys(EMPTY_COLUMNS).map(key => [key, item[key as keyof RowColumns]])
  ) as unknown as RowColumns

// The lines of a note

/** An amount as a note shows it. */
export interface NoteAmount extends Amount {
  isRestated?: boolean | undefined
}

const HAS_LINE = /^[+≈] /m
const LINE = /^([+≈]) ((?:0|[1-9]\d*)(?:[.,]\d*[1-9])?)(?: (× )?(.{1,12}))?$/u

/** Any other unit follows a `×`, so that a user's `+ 1 spare` is not taken for an amount. */
const isCommonUnit = (unit: string): boolean => findDimension(unit) !== undefined || hasUnitForms(unit)

function parseLine(line: string): NoteAmount | undefined {
  const [, sign, number, times, unit = ''] = LINE.exec(line) ?? []
  const thousandths = number && parseQuantityToThousandths(number)
  if (!thousandths || !(times || isCommonUnit(unit))) return undefined
  if (sign === '+') return { thousandths, unit }
  return unit ? { thousandths, unit, isRestated: true } : undefined
}

function formatLine({ thousandths, unit, isRestated }: NoteAmount, language: Language): string {
  const sign = isRestated ? '≈' : '+'
  return isCommonUnit(unit)
    ? `${sign} ${formatQuantityWithUnit(thousandths, unit, language)}`
    : `${sign} ${formatQuantity(thousandths, language)} × ${unit}`
}

/** Removes the first occurrence of a value from an array, and returns whether there was one. */
const take = <T>(values: T[], value: T): boolean =>
  values.includes(value) && values.splice(values.indexOf(value), 1).length > 0

export interface SplitNote {
  words: string
  restated?: Amount | undefined
  further: Amounts
}

/** @param literal lines that are known to be words */
export function splitNote(note: string, literal: readonly string[] = [], mayRestate = true): SplitNote {
  if (!HAS_LINE.test(note)) return { words: note, further: [] }
  const known = [...literal]
  const lines = note.split('\n').map(text => ({ text, amount: take(known, text) ? undefined : parseLine(text) }))
  const further = lines.filter(({ amount }) => amount && !amount.isRestated).slice(-MAX_FURTHER_AMOUNTS)
  const restated = mayRestate ? lines.find(({ amount }) => amount?.isRestated) : undefined
  const words = lines.filter(line => line !== restated && !further.includes(line)).map(({ text }) => text)
  return {
    words: words.join('\n').trim(),
    restated: restated?.amount && toAmount(restated.amount),
    further: further.map(({ amount }) => amount as Amount)
  }
}

const toAmount = ({ thousandths, unit }: Amount): Amount => ({ thousandths, unit })

const toNoteAmounts = ({ restated, further }: Omit<SplitNote, 'words'>): NoteAmount[] => [
  ...(restated && isValidQuantity(restated.thousandths) ? [{ ...restated, isRestated: true }] : []),
  ...further
]

export const joinNote = (parts: SplitNote, language: Language): string =>
  [parts.words, ...toNoteAmounts(parts).map(amount => formatLine(amount, language))].filter(Boolean).join('\n')

const toSplitNote = (row: Row): SplitNote => ({
  words: row.note,
  restated: getRestatedAmount(row),
  further: getFurtherAmounts(row)
})

/** Returns the amounts that a row shows below its name. */
export const listNoteAmounts = (row: Row): NoteAmount[] => toNoteAmounts(toSplitNote(row))

/** Returns a note as pages show it: its amounts are written like the row's quantity, as in `+ ¼ cup`. */
export function formatRowNote({ note, needs }: { note: string; needs?: string }, language: Language): string {
  const stored = HAS_LINE.test(note) && parseStoredNeeds(needs)
  if (!stored) return note
  const formatNumber = (line: string) => {
    const amount = !stored.literal?.includes(line) && parseLine(line)
    return amount
      ? line.replace(/[\d.,]+/, formatQuantityLabel(roundUpPieces(amount, stored.needs), amount.unit, language))
      : line
  }
  return note.split('\n').map(formatNumber).join('\n')
}

/** Only words count towards the length of a note. */
export const isNoteTooLong = (note: string): boolean =>
  hasMoreCodePointsThan(note, MAX_NOTE_LENGTH) &&
  (hasMoreCodePointsThan(note, MAX_RENDERED_NOTE_LENGTH) ||
    hasMoreCodePointsThan(splitNote(note).words, MAX_NOTE_LENGTH))

/** A change of an amount below a row's name. Without `wanted`, it is removed. */
export interface NoteAmountEdit {
  seen: NoteAmount
  wanted?: Amount | undefined
}

/**
 * Reads a note that a client sends back. A shown amount that it has changed is an edit, one that it has left out stays,
 * and all else is words.
 * @param seen the note as the client got it
 */
export function readEditedNote(sent: string, seen: SplitNote): { words: string; edits: NoteAmountEdit[] } {
  const known = seen.words.split('\n')
  const lines = sent.split('\n').map(text => ({ text, isNew: !take(known, text), amount: parseLine(text) }))
  const edits: NoteAmountEdit[] = []
  let shown = toNoteAmounts(seen)
  // A line is first looked for as it was, then with another number, and then with another unit.
  for (const matches of [isSameAmount, (a: Amount, b: Amount) => areUnitsRelated(a.unit, b.unit), () => true])
    shown = shown.filter(old => {
      const line = lines.find(
        ({ isNew, amount }) => isNew && amount && !amount.isRestated === !old.isRestated && matches(old, amount)
      )
      if (line?.amount && !isSameAmount(old, line.amount)) edits.push({ seen: old, wanted: toAmount(line.amount) })
      return !(line && take(lines, line))
    })
  // Words that were typed at the end of the note have landed on the line of an amount.
  const starts = shown.flatMap(old => ['en', 'pt'].map(language => formatLine(old, language)))
  const words = lines.map(({ text, isNew }) => {
    const start = isNew && starts.find(line => text.startsWith(line) && /^,? \S/.test(text.slice(line.length)))
    return start ? text.slice(start.length).replace(/^,? /, '') : text
  })
  return { words: words.join('\n').trim(), edits }
}

/** Splits the note that a client has seen of an item, which by default is its current one. */
export function splitSeenNote(item: AmountColumns, seen = item.note): SplitNote {
  const { note } = decodeNeeds(item)
  return splitNote(seen, note.split('\n'))
}

// Needs

/** What release 1.4 stored about a row's recipes. */
interface OldMark {
  titles: string[]
  /** Set if the household listed the product too, with the amount that it first gave. */
  own?: Amount
  /** Set if no recipe gave an amount. */
  isUncounted?: true
}

type OldShare = Dish & Pick<Need, 'amounts' | 'words' | 'offered'>

/** Works out the needs of a row from release 1.4 or 1.3. What its dishes do not account for is the household's. */
function listOldNeeds({ titles, own }: OldMark, shares: string | undefined, total: Amounts, isOpen: boolean): Need[] {
  const known = (JSON.parse(shares || '[]') as OldShare[]).filter(({ title }) => !title || titles.includes(title))
  const dishes: Need[] = known.map(({ title, id, ...need }) => ({ dish: { title, id }, ...need }))
  const rest = subtractAmounts(total, sumNeeds(dishes))
  // The rest of a partly bought row has a mark without a dish.
  if (own && titles.length + known.length === 0) return isOpen ? [] : [{ amounts: total, whole: own }]

  const asked = own && !isOpen && (!isOnePiece(own) || rest.length === 0) ? [own] : []
  const unknown = titles.filter(title => !known.some(share => share.title === title))
  if (unknown.length === 0 && known.length > 0) {
    const isLowered = asked.every(({ unit }) => findRelated(total, unit)) && subtractAmounts(asked, rest).length > 0
    const amounts = isLowered ? sumAmounts([...rest, ...subtractAmounts(asked, rest)]) : rest
    return [...(amounts.length > 0 ? [{ amounts }] : []), ...dishes]
  }
  // Release 1.3 did not store what a dish added. Unless only one can have, the amounts belong to none in particular.
  const ownAmounts = own && !isOpen ? (asked[0] ? asked : rest) : []
  const amounts = subtractAmounts(rest, ownAmounts)
  const isOneDish = unknown.length === 1 && !own
  return [
    ...(ownAmounts.length > 0 ? [{ amounts: ownAmounts }] : []),
    ...dishes,
    ...unknown.map(title => ({ dish: { title }, amounts: isOneDish ? amounts : [] })),
    ...(!isOneDish && (amounts.length > 0 || unknown.length === 0) ? [{ dish: { title: '' }, amounts }] : [])
  ]
}

/** Returns the row that a quantity and a note show, for one party. */
export function toWrittenRow(quantity: Amount | undefined, { words, restated, further }: SplitNote, dish?: Dish): Row {
  const amounts = sumAmounts([...(quantity ? [toAmount(quantity)] : []), ...further])
  const need = { amounts, restated: quantity && restateAmount(amounts[0], [{ amounts: [quantity], restated }]) }
  if (dish) return { needs: [{ dish, ...need, words: words.split('\n').filter(Boolean) }], note: words }
  return { needs: quantity || amounts.length === 0 ? [need] : [{ amounts: [] }, need], note: words }
}

/** Returns a row without its price. */
export function decodeNeeds(item: AmountColumns): Row {
  // Most items have nothing to decode, and a list may have thousands.
  if (!item.needs && !item.recipes && !item.amountFact && !HAS_LINE.test(item.note))
    return { needs: [{ amounts: isOnePiece(item) ? [] : [toAmount(item)] }], note: item.note }
  const mark: OldMark | undefined = item.recipes ? JSON.parse(item.recipes) : undefined
  const stored = parseStoredNeeds(item.needs)
  const isCounted = !isOnePiece(item) || item.amountFact === 'stated'
  // Only a recipe gave a row a restated amount. Elsewhere, such a line is what a user wrote.
  const mayRestate = Boolean(stored ?? mark) && (isCounted || (!item.amountFact && !mark?.isUncounted))
  const note = splitNote(item.note, stored?.literal, mayRestate)
  const isStated = isCounted || (!item.amountFact && (mark ? !mark.isUncounted : note.further.length > 0))
  const written = toWrittenRow(isStated ? item : undefined, note)
  const total = getTotal(written)

  if (stored && !mark && areSameAmounts(stored.total, total)) {
    const row = withTotal({ needs: stored.needs, note: note.words }, stored.total)
    if (!getQuantity(row) === !isStated) return row
  }
  if (!mark) {
    const wasOpen = isStated && item.amountFact === 'none'
    return wasOpen ? { ...written, needs: written.needs.map(need => ({ ...need, wasOpen })) } : written
  }
  const isOpen = !isStated && (mark.own !== undefined || total.length > 0)
  const example = { amounts: total, restated: note.restated }
  const needs = listOldNeeds(mark, item.shares, total, isOpen).map(need => ({
    ...need,
    restated: restateAmount(need.amounts[0], [example])
  }))
  return withTotal({ needs: isOpen ? [{ amounts: [] }, ...needs] : needs, note: note.words }, total)
}

function encodeNeeds(row: Row, language: Language): Required<Omit<AmountColumns, 'priceFact'>> {
  const [quantity, parts] = [getQuantity(row), toSplitNote(row)]
  const [first, second] = row.needs as [Need, Need?]
  const lines = row.note.split('\n')
  const literal = lines.filter(parseLine)
  const isPlain =
    !second && !first.dish && !first.restated && !first.whole && parts.further.length + literal.length === 0
  const needs = row.needs.map(({ dish, amounts, restated, words, offered, wasOpen, whole }) => {
    const ownLines = words?.filter(line => lines.includes(line))
    return { dish, amounts, restated, words: ownLines?.[0] ? ownLines : undefined, offered, wasOpen, whole }
  })
  const stored: StoredNeeds = { needs, total: getTotal(row), literal: literal[0] ? literal : undefined }
  const isNone = quantity ? isPlain && first.wasOpen : !isPlain
  const { thousandths, unit } = quantity ?? ONE_PIECE
  return {
    thousandths,
    unit,
    note: joinNote(parts, language),
    needs: isPlain ? '' : JSON.stringify(stored),
    amountFact: quantity && isOnePiece(quantity) ? 'stated' : isNone ? 'none' : '',
    recipes: '',
    shares: ''
  }
}

// Prices

/** The name under which each kind is stored. Release 1.4 wrote `amount` for the first two, and nothing for a guess. */
const STORED_KINDS = { rate: 'rate', amount: 'stated', pack: 'pack', familyPack: 'family', sum: 'total' } as const

/** A price in the form of `priceFact` and of the table `last_prices`. */
export type StoredPrice = PriceInUnit & { price: number; kind: string }

export function decodePrice({ kind: stored, ...item }: StoredPrice): Price {
  const price = { cents: item.price, buys: { thousandths: getPricePer(item), unit: item.unit } }
  const kind = (Object.keys(STORED_KINDS) as Price['kind'][]).find(key => STORED_KINDS[key] === stored)
  if (kind) return { ...price, kind }
  const isRate = isOnePiece(price.buys) || findShelfUnit(item) !== undefined
  return { ...price, kind: isRate ? 'rate' : 'amount', ...(stored === '' && { isGuessed: true }) }
}

export const encodePrice = ({ cents, kind, buys, isGuessed }: Price): StoredPrice => ({
  kind: isGuessed ? '' : STORED_KINDS[kind],
  price: cents,
  pricePer: buys.thousandths === getDefaultPricePer(buys.unit) ? null : buys.thousandths,
  unit: buys.unit
})

const formatPriceFields = ({ price, pricePer }: Partial<PricedItem>): string => `${price}:${pricePer ?? ''}`

/** A fact is void once an older program has changed the price that it was written for. */
function readPriceFact(item: PricedItem & Partial<RowFacts>, row: Row): Price | undefined {
  const { price, pricePer, unit } = item
  if (price === null) return undefined
  const [recorded = '', rowPrice, rowPer, cents, per, perUnit = ''] = (item.priceFact ?? '').split(':')
  const kind = `${rowPrice}:${rowPer}` === formatPriceFields(item) ? recorded : ''
  if (kind === recorded && cents !== undefined)
    return decodePrice({ kind, price: Number(cents), pricePer: per ? Number(per) : null, unit: perUnit })
  const isPack = kind === 'pack' || kind === 'total' || (kind === '' && !getQuantity(row) && pricePer === null)
  if (isPack) return { cents: price, kind: kind === 'total' ? 'sum' : 'pack', buys: ONE_PIECE }
  const own = decodePrice({ kind, price, pricePer, unit })
  return getQuantity(row) || kind === STORED_KINDS.amount ? own : { ...own, kind: 'rate' }
}

/** Release 1.4 did not store how many packs a count was, so that is taken from what the item costs. */
function decodeRowPrice(item: PricedItem & Partial<RowFacts>, row: Row): Price | undefined {
  const [price, cents] = [readPriceFact(item, row), Number(computeRowTotal(item))]
  if (!price || !isPackPrice(price) || computeCost(row, price) === cents) return price
  const count = findRelated(getOwnAmounts(row), '')
  if (count && !isOnePiece(count)) return { cents, kind: 'familyPack', buys: count }
  return cents > Number(computeCost(row, price)) ? priceWholeRow(row, cents, 'sum') : price
}

/** Returns the price columns from which `computeRowTotal` gets the row's cost. */
function encodeRowPrice(row: Row, shown: Amount): Omit<RowColumns, keyof AmountColumns> & { priceFact: string } {
  const suits = ({ buys }: Price) => getQuantity(row) !== undefined && areUnitsRelated(buys.unit, shown.unit)
  const price = row.shelfPrice && suits(row.shelfPrice) ? row.shelfPrice : row.price
  const cost = computeCost(row, price)
  const waiting = [row.shelfPrice, cost === null ? price : undefined].find(other => other && !suits(other))
  const shelfUnit = waiting && findShelfUnit(encodePrice(waiting))
  const shelf = waiting && shelfUnit ? { shelfPrice: waiting.cents, shelfUnit } : NO_SHELF_PRICE
  if (!price || cost === null) return { priceFact: '', ...NO_PRICE, ...shelf }

  const stored = encodePrice(price)
  const converted = convertPrice(stored, shown)
  const each = isCountUnit(shown.unit) ? [{ price: price.cents, pricePer: null }] : []
  const forAll = cost <= MAX_PRICE * CENTS_PER_UNIT ? { price: cost, pricePer: toPricePer('all', shown) } : NO_PRICE
  const candidates = isPackPrice(price) ? [...each, converted] : [converted, ...each]
  const own =
    !isPackPrice(price) && suits(price)
      ? converted
      : (candidates.find(other => computeRowTotal({ ...shown, ...other }) === cost) ?? forAll)
  if (own.price === null) return { ...NO_PRICE, ...shelf, priceFact: '' }
  const short = price.isGuessed ? '' : `${stored.kind}:${formatPriceFields(own)}`
  const read = readPriceFact({ ...shown, ...own, ...shelf, priceFact: short }, row) as Price
  const long = `${stored.kind}:${formatPriceFields(own)}:${formatPriceFields(stored)}:${stored.unit}`
  return { ...own, ...shelf, priceFact: isSamePrice(read, price) ? short : long }
}

const isSamePrice = (a: Price | undefined, b: Price | undefined): boolean =>
  a && b ? a.cents === b.cents && a.kind === b.kind && isSameAmount(a.buys, b.buys) : a === b

// Whole rows

/** Returns the dishes that an item's facts name. A change in the history has these, but not the whole row. */
export function listStoredDishes({ needs, recipes }: Partial<RowFacts>): Need[] {
  if (!recipes) return parseStoredNeeds(needs)?.needs.filter(({ dish }) => dish) ?? []
  return ['', ...(JSON.parse(recipes) as OldMark).titles].map(title => ({ dish: { title }, amounts: [] }))
}

/** Returns the amounts that an item's quantity and note show. */
export function listShownAmounts(item: AmountColumns): Amounts {
  const row = decodeNeeds(item)
  return [getQuantity(row) ?? ONE_PIECE, ...getFurtherAmounts(row)]
}

export function decodeRow(item: AmountColumns & Partial<PricedItem>): Row {
  const row = decodeNeeds(item)
  if (!hasAnyPrice(item)) return row
  const { thousandths, unit, priceFact = '', price = null, pricePer = null } = item
  const { shelfPrice = null, shelfUnit = NO_SHELF_PRICE.shelfUnit } = item
  const priced = { thousandths, unit, priceFact, price, pricePer, shelfPrice, shelfUnit }
  const shelf = { kind: STORED_KINDS.rate, ...shelfPriceToPriceInUnit(priced) }
  return extend(row, {
    price: decodeRowPrice(priced, row),
    shelfPrice: shelf.price === null ? undefined : decodePrice({ ...shelf, price: shelf.price })
  })
}

/** @param language decides the decimal separator in the note */
export function encodeRow(row: Row, language: Language): RowColumns {
  const amounts = encodeNeeds(row, language)
  return extend(amounts, encodeRowPrice(row, toAmount(amounts)))
}

/** Returns an item that holds this row. While its amounts and its price stay the same, so does what it costs. */
export function withRow<I extends RowColumns>(item: I, row: Row, language: Language): I {
  const [before, columns] = [decodeRow(item), encodeRow(row, language)]
  const isSame =
    isSameAmount(item, columns) &&
    areSameAmounts(getTotal(before), getTotal(row)) &&
    isSamePrice(before.price, row.price) &&
    isSamePrice(before.shelfPrice, row.shelfPrice) &&
    computeCost(before) === computeCost(row)
  const { price, pricePer, priceFact } = item
  // A program may have stored what a price is to buy, and no price yet.
  const waiting = price === null && columns.price === null && convertPrice(item, columns)
  return { ...item, ...columns, ...waiting, ...(isSame && { price, pricePer, priceFact }) }
}

/** Returns an item as a page gets it: without the old columns, and with its amounts in the reader's language. */
export function toDisplayedColumns<I extends RowColumns>(item: I, language: Language): I {
  if (!item.needs && !item.recipes) return item
  const columns = encodeNeeds(decodeNeeds(item), language)
  // An old note may have an amount that adds up with the quantity. An edit refers to that quantity.
  return isSameAmount(item, columns)
    ? { ...item, ...columns }
    : { ...item, needs: columns.needs, recipes: '', shares: '' }
}

/** Whether the columns have room for a row. Its quantity may still exceed the maximum. */
export function fitsColumns(row: Row): boolean {
  const further = getFurtherAmounts(row)
  return (
    row.needs.length <= MAX_NEEDS_PER_ROW &&
    further.length <= MAX_FURTHER_AMOUNTS &&
    further.every(({ thousandths }) => isValidQuantity(thousandths)) &&
    !hasMoreCodePointsThan(joinNote(toSplitNote(row), 'en'), MAX_RENDERED_NOTE_LENGTH)
  )
}
