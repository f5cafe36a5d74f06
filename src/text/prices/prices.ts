/** Finds the price in a line. */

import { resolveCurrency } from '../../model/prices/currency.ts'
import { parsePriceNumber } from '../../model/prices/price.ts'
import type { FieldValidationResult } from '../../shared/field-error.ts'
import { foldCaseAndAccents } from '../../shared/text.ts'
import type { AmountContext } from '../amounts/notations.ts'
import { getLastWord, ITEM_WORDS, PRICE_WORDS, toPattern } from '../words/index.ts'
import { cacheRegex } from '../words/vocabulary.ts'
import { parseLeadingBasis, parsePriceBasis, type WrittenBasis } from './basis.ts'
import { findMoney, getCurrenciesByName } from './money.ts'

export interface PriceOptions extends AmountContext {
  /** Maps the folded name of each of an account's shops to its original spelling. */
  knownShops?: ReadonlyMap<string, string>
  /** Set if the line has a price as we write it. Without a basis, that is the price of each, even for eggs. */
  hasOwnPrice?: boolean
  /** False if words such as `per kg` before a price stay in the name. */
  readsLeadingBasis?: boolean
  /** The currency of the list, or else of the user's locale. It decides between the meanings of `$`. */
  expectedCurrency?: string | undefined
}

export interface WrittenPrice {
  cents: number
  /** A sign or an upper-case ISO 4217 code; empty if the text names no currency. */
  currency: string
  /** What the price buys, if the line says so. */
  basis: WrittenBasis | undefined
  /** Set after a word that multiplies a count: `12 eggs at 25p`. */
  isMultiplied?: boolean
  /** Set if the basis stands before the price, with its number if it has one: `per 100 g £1.49`. */
  leadingBasis?: { number: string | undefined }
  /** The second price in `1,50 € · 1,99 €/kg`. */
  byMeasure?: WrittenPrice
}

type PriceResult = FieldValidationResult<{ price: WrittenPrice; rest: string } | undefined>

/** Matches leading shops, and a quoted name's placeholder with its amount, whose unit may be `euros`. */
const PREFIX_WITHOUT_PRICE = /^(?:@[^:]*: ?)?(?:\p{Co} \([\d.,]+ \p{L}[^()$]*\))?/u
/** Matches the punctuation and the word that lead to a price: `leite - 1€`, `3 iogurtes a 0,35€`, `3 for $5`. */
const getLeadInRegex = cacheRegex(
  () => `(?:(?:^| )(${toPattern([...PRICE_WORDS.at, ...PRICE_WORDS.for])}))?[ ,;:=@|~→–—-]*$`
)
/** Matches what a row's label has between its total and its price: `4,00 € · 3 por 2,00 €`. */
const getLabelSeparatorRegex = cacheRegex(() => String.raw`^ · (?:([\d.,]+) ${toPattern(PRICE_WORDS.for)} )?$`)
/** Matches the price by weight or volume at the end of a row's label. */
const LABEL_END = / · ([^·@/]+\/(?:kg|lb|l))(?=$| @)/

/** Matches what stands before the price in `3 pizzas 2 for £5`. */
const OFFER = /^(\d.*\p{L}),? ([2-9])$/u

const CURRENCIES_OF_RELEASE_1_1 =
  `€ £ $ US$ CA$ AU$ NZ$ MX$ R$ ¥ ₹ ₩ ₪ ₺ ₴ ₦ ₱ ₡ ₲ zł Kč EUR USD GBP BRL CHF CAD AUD NZD
  MXN ARS CLP COP UYU AOA MZN CVE JPY CNY INR SEK NOK DKK PLN CZK HUF ZAR`.split(/\s+/)

/** Returns whether release 1.1 read money as a price. It exported `cucumber 89p` and `voucher A$50` as unquoted names. */
function isPriceInExports(money: string): boolean {
  const [mark = ''] = /[^\d .,'’−-]+/.exec(money) ?? []
  const isName = getCurrenciesByName().has(foldCaseAndAccents(mark))
  return isName || CURRENCIES_OF_RELEASE_1_1.includes(mark) || /^[\d .,]*[.,]\d\d ?[A-Z]{3}$/.test(money)
}

/** Joins the texts before and after a price, without the brackets and punctuation that belonged to it. */
function joinAroundPrice(before: string, after: string): string {
  if (/[([]$/.test(before))
    return /^[)\]]/.test(after) ? before.slice(0, -1).trimEnd() + after.slice(1) : before + after.replace(/^[,; ]+/, '')
  return before === '' ? after.replace(/^[ ,;:=|–—-]*(?:(?:de|of) )?/, '') : before + after.replace(/^[.!]$/, '')
}

function extractOnePrice(
  text: string,
  {
    knownShops,
    expectedCurrency = '',
    readsPrices = true,
    isOwnFormat,
    hasOwnPrice,
    mayBeOwnLine,
    readsLeadingBasis = true
  }: PriceOptions
): PriceResult {
  const amounts = readsPrices
    ? findMoney(text, expectedCurrency, false, isOwnFormat ? isPriceInExports : undefined)
    : []
  if (amounts.length === 0) return { value: undefined }
  const skippedLength = PREFIX_WITHOUT_PRICE.exec(text)?.[0].length ?? 0
  const prices = []
  for (const { start, end, number, currency } of amounts) {
    const isShop = knownShops?.has(foldCaseAndAccents(text.slice(text.lastIndexOf('@', start) + 1, end)))
    if (start < skippedLength || isShop) continue
    const { value: cents, error } = parsePriceNumber(number, resolveCurrency(currency, expectedCurrency))
    if (error) return { error }
    prices.push({ start, end, cents, currency })
  }
  // Beside a price with a sign, `arnica 30c` is a name.
  const signed = prices.filter(({ start, end }) => !/^\d+[pc]$/.test(text.slice(start, end)))
  const [found, second, third] = signed.length > 0 ? signed : prices
  const label = second && getLabelSeparatorRegex().exec(text.slice(found?.end, second.start))
  if (!found || third || (second && !label)) return { value: undefined }
  const { 0: leadIn, 1: leadWord = '', index } = getLeadInRegex().exec(text.slice(0, found.start)) as RegExpExecArray
  let before = text.slice(0, index)
  const lastWord = getLastWord(before)
  if (leadWord === 'a' && lastWord.startsWith('vitamin')) before += ' a'
  else if (ITEM_WORDS.prepositions.has(lastWord) || PRICE_WORDS.limit.has(lastWord)) return { value: undefined }
  const { cents, currency, end } = second ?? found
  const after = (label?.[1] ? `/${label[1]}` : '') + text.slice(end)
  const { basis: trailingBasis, rest } = parsePriceBasis(after)
  const mayLead = readsLeadingBasis && !trailingBasis && !isOwnFormat && !hasOwnPrice && !mayBeOwnLine
  const leading = mayLead ? parseLeadingBasis(before) : undefined
  if (leading) {
    const price = { cents, currency, basis: leading.basis, leadingBasis: { number: leading.number } }
    return { value: { price, rest: joinAroundPrice(leading.rest, rest).trim() } }
  }
  const isFor = !trailingBasis && PRICE_WORDS.for.has(leadWord)
  const [, item = '', number] = (isFor && mayLead && OFFER.exec(before)) || []
  const isOffer = number !== undefined && !ITEM_WORDS.beforeNumber.has(getLastWord(item))
  if (isOffer) before = item
  const basis = trailingBasis ?? (isOffer ? { number, unit: undefined } : isFor ? 'total' : undefined)
  const isMultiplied = PRICE_WORDS.at.has(leadWord) || leadIn.includes('@')
  return { value: { price: { cents, currency, basis, isMultiplied }, rest: joinAroundPrice(before, rest).trim() } }
}

/**
 * Takes the price out of a line. Returns undefined if the line has none, or if it is uncertain: the line has several,
 * or the amount describes the item, as in `vale de 5€`.
 */
export function extractPrice(text: string, options: PriceOptions = {}): PriceResult {
  const [, labelEnd] = LABEL_END.exec(text) ?? []
  // The space lets a code that is also a word count as a currency, which it does not at the start of a line.
  const second = labelEnd ? extractOnePrice(` ${labelEnd}`, options).value : undefined
  const first = second?.rest === '' && extractOnePrice(text.replace(LABEL_END, ''), options).value
  if (!first || first.price.currency !== second.price.currency) return extractOnePrice(text, options)
  const price = { ...first.price, basis: first.price.basis ?? 'total', byMeasure: second.price }
  return { value: { price, rest: first.rest } }
}

/** Returns a text without its price, if it has a valid one. */
export const stripPrice = (text: string, expectedCurrency = ''): string =>
  extractPrice(text, { expectedCurrency }).value?.rest ?? text

/** Returns whether a text contains an amount of money, valid or not. */
export const containsPrice = (text: string, currency = ''): boolean => findMoney(text, currency).length > 0
