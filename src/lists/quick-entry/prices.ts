/** Finds the price in a line. A number is a price only with a currency's sign, code or name. */

import { createFieldErrorResult, type FieldValidationResult } from '../../shared/field-error.ts'
import { foldCaseAndAccents } from '../../shared/text.ts'
import { CURRENCY_SIGNS, isWrittenWithoutDecimals, resolveCurrency } from '../prices/currency.ts'
import { MAX_PRICE, parsePriceNumber } from '../prices/price.ts'
import { type PriceBasis, parsePriceBasis } from './price-basis.ts'
import type { KnownShopNameMap } from './shops.ts'
import { PREPOSITIONS } from './words.ts'

export interface WrittenPrice {
  cents: number
  /** A sign or an upper-case ISO 4217 code; empty for a bare number in a price column. */
  currency: string
  /** What the price buys, if the line says so. */
  basis: PriceBasis | undefined
}

/** The folded names of currencies, as voice input writes them. `pounds`, `libras` and `soles` have other meanings. */
const CURRENCY_NAMES: Readonly<Record<string, string>> = {
  '€': 'eur euro euros',
  $: 'dollar dollars dolar dolares pesos',
  R$: 'r$ reais',
  USD: 'usd',
  GBP: 'gbp quid',
  BRL: 'brl',
  CHF: 'chf'
}
export const CURRENCIES_BY_NAME: ReadonlyMap<string, string> = new Map(
  Object.entries(CURRENCY_NAMES).flatMap(([currency, names]) => names.split(' ').map(name => [name, currency] as const))
)
/** The codes that mark any number as a price. Other codes may be words: `1 CUP`, `2 PEN`, `GEL 2.49`. */
const COMMON_CODES =
  'EUR USD GBP BRL CHF CAD AUD NZD MXN ARS CLP COP UYU AOA MZN CVE JPY CNY INR SEK NOK DKK PLN CZK HUF ZAR'.split(' ')

const isoCodes = new Map<string, boolean>()
/** Returns whether `Intl` has a name for a code. Old browsers cannot list the currencies. */
function isIsoCode(code: string): boolean {
  const isKnown =
    isoCodes.get(code) ??
    !new Intl.NumberFormat('en', { style: 'currency', currency: code, currencyDisplay: 'name' })
      .format(2)
      .match(new RegExp(`^(?:2\\.00 )?${code}(?:\\s?2\\.00)?$`))
  isoCodes.set(code, isKnown)
  return isKnown
}

const SIGN = `${CURRENCY_SIGNS.join('|').replace(/\$/g, '\\$')}|r\\$`
/** A space separates thousands only where the first digits are an unlikely quantity: `1 299`, but not `4 120`. */
const NUMBER = String.raw`(?:\d{1,3}(?: \d{3}){2,5}|\d{1,3} 0\d\d|1 \d{3})(?:[.,]\d+)?|[.,]?\d(?:[\d.,'’]*\d)?`
/** The cents in `2€50` and `2 euros e 50`. */
const SPOKEN_CENTS = String.raw`(?:(?: (?:e|y|con|and) )?(\d\d)(?: c[eêé]nt\p{L}*(?=$|[ ,;])|(?=$|[,;] | @)))?`
const CURRENCY_BEFORE = `(${SIGN}|${COMMON_CODES.join('|')}) ?([-−]?)(${NUMBER})`
/** In `leite 2 € 1,29`, the sign belongs to the second number. */
const CURRENCY_AFTER = String.raw`(?!\d+ (?:${SIGN}) \d[\d.,]*(?:$| @|/| \p{L}))(${NUMBER}) ?(${SIGN}|\p{L}{3,7})${SPOKEN_CENTS}`
const PRICE = new RegExp(
  String.raw`(^|[ ([@:=;]|\p{L}[,–—-])([-−]?)(?:${CURRENCY_BEFORE}|${CURRENCY_AFTER})(?=$|[ /)\];]|[,.!](?!\d))`,
  'gu'
)

/** Returns the sign or code that a word beside a number stands for. */
function findCurrency(word: string, number: string, isAtStart: boolean): string | undefined {
  if (CURRENCY_SIGNS.includes(word) || COMMON_CODES.includes(word)) return word
  const isRareCode = !isAtStart && /^[A-Z]{3}$/.test(word) && /[.,]\d\d$/.test(number) && isIsoCode(word)
  return isRareCode ? word : CURRENCIES_BY_NAME.get(foldCaseAndAccents(word))
}

interface PriceMatch {
  start: number
  end: number
  cents: FieldValidationResult<number>
  currency: string
}

function findPrices(text: string, expectedCurrency = ''): PriceMatch[] {
  const prices: PriceMatch[] = []
  PRICE.lastIndex = 0
  for (let match = /\d/.test(text) && PRICE.exec(text); match; match = PRICE.exec(text)) {
    const [whole, lead = '', minus, before, innerMinus, first, number = first ?? '', word = before ?? '', cents] = match
    const start = match.index + lead.length
    const currency = findCurrency(word, number, start === 0)
    // The word may start the next price: `2 EUR 1.29`.
    if (currency === undefined) PRICE.lastIndex = start + 1
    else
      prices.push({
        start,
        end: match.index + whole.length,
        cents:
          minus || innerMinus
            ? createFieldErrorResult('field.price', { max: MAX_PRICE })
            : parsePriceNumber(
                cents ? `${number},${cents}` : number,
                isWrittenWithoutDecimals(resolveCurrency(currency, expectedCurrency))
              ),
        currency
      })
  }
  return prices
}

/** Matches leading shops, and a quoted name's placeholder with its amount, whose unit may be `euros`. */
const PREFIX_WITHOUT_PRICE = /^(?:@[^:]*: ?)?(?:\p{Co} \([\d.,]+ \p{L}[^()$]*\))?/u
/** Matches the punctuation and the word that lead to a price: `leite - 1€`, `3 iogurtes a 0,35€`, `3 for $5`. */
const LEAD_IN = /(?:(?:^| )(a|at|x|×|por|for))?[ ,;:=@|~→–—-]*$/
/** Matches the folded words after which an amount of money describes the item: `gift under $20`. */
const LIMIT_WORD = /^(?:under|over|max|maximo|menos|mais|mas)$/

/** Joins the texts before and after a price, without the brackets and punctuation that belonged to it. */
function joinAroundPrice(before: string, after: string): string {
  if (/[([]$/.test(before))
    return /^[)\]]/.test(after) ? before.slice(0, -1).trimEnd() + after.slice(1) : before + after.replace(/^[,; ]+/, '')
  return before === '' ? after.replace(/^[ ,;:=|–—-]*(?:(?:de|of) )?/, '') : before + after.replace(/^[.!]$/, '')
}

/**
 * Takes the price out of a line. Returns undefined if the line has none, or if it is uncertain: the line has several,
 * or the amount describes the item, as in `vale de 5€`.
 * @param expectedCurrency the list's currency, or else the locale's
 */
export function extractPrice(
  text: string,
  knownShops: KnownShopNameMap = new Map(),
  expectedCurrency = ''
): FieldValidationResult<{ price: WrittenPrice; rest: string } | undefined> {
  const skippedLength = PREFIX_WITHOUT_PRICE.exec(text)?.[0].length ?? 0
  const prices = findPrices(text, expectedCurrency).filter(
    ({ start, end }) =>
      start >= skippedLength && !knownShops.has(foldCaseAndAccents(text.slice(text.lastIndexOf('@', start) + 1, end)))
  )
  const error = prices.find(({ cents }) => cents.error)?.cents.error
  if (error) return { error }
  const [found, second] = prices
  if (found?.cents.value === undefined || second) return { value: undefined }
  const { 1: leadWord, index } = LEAD_IN.exec(text.slice(0, found.start)) as RegExpExecArray
  let before = text.slice(0, index)
  const lastWord = foldCaseAndAccents(before.slice(before.lastIndexOf(' ') + 1))
  if (leadWord === 'a' && lastWord.startsWith('vitamin')) before += ' a'
  else if (PREPOSITIONS.has(lastWord) || LIMIT_WORD.test(lastWord)) return { value: undefined }
  const { basis = /^(?:por|for)$/.test(leadWord ?? '') ? 'total' : undefined, rest } = parsePriceBasis(
    text.slice(found.end)
  )
  return {
    value: {
      price: { cents: found.cents.value, currency: found.currency, basis },
      rest: joinAroundPrice(before, rest).trim()
    }
  }
}

/** Returns a text without its price, if it has a valid one. */
export const stripPrice = (text: string): string => extractPrice(text).value?.rest ?? text

/** Returns whether a text contains an amount of money, valid or not. */
export const containsPrice = (text: string): boolean => findPrices(text).length > 0

const CURRENCY_IN_HEADER = new RegExp(`^(?:${SIGN}|${COMMON_CODES.join('|')}) ?`)

/**
 * Parses a table cell that holds only a price. Returns undefined for any other cell.
 * @param suffix what a price column's header adds to its numbers, such as `€/kg`; with it, a cell needs no currency
 */
export function parsePriceCell(
  cell: string,
  suffix?: string,
  expectedCurrency = ''
): FieldValidationResult<WrittenPrice> | undefined {
  const basisText = suffix?.replace(CURRENCY_IN_HEADER, '').replace(/^(?=\p{L})/u, ' ') ?? ''
  // The last candidate adds a sign only so that a bare number parses.
  const candidates =
    suffix === undefined ? [cell] : [cell + basisText, cell, `${cell} ${suffix}`, `${cell} €${basisText}`]
  for (const [index, text] of candidates.entries()) {
    // The name makes a rare currency's code count, as it does not at the start of a line.
    const { value, error } = extractPrice(`_ ${text}`, undefined, expectedCurrency)
    if (error) return { error }
    if (value?.rest === '_') return { value: index < 3 ? value.price : { ...value.price, currency: '' } }
  }
  return undefined
}
