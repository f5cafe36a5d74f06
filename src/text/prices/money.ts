/** Finds amounts of money in a text. A number is one only with a currency's sign, code or name. */

import {
  COMMON_CODES,
  CURRENCY_SIGNS,
  isIsoCode,
  resolveCurrency,
  WORDLIKE_SIGNS
} from '../../model/prices/currency.ts'
import { centsToDecimal, isWrittenWithoutDecimals } from '../../model/prices/price.ts'
import { foldCaseAndAccents } from '../../shared/text.ts'
import { hasCapitalisedNouns, PRICE_WORDS, toMeanings, toPattern } from '../words/index.ts'
import { cacheByVocabulary } from '../words/vocabulary.ts'

interface WrittenMoney {
  start: number
  end: number
  /** The number as written, in whole units: `-1,29`, or `0.89` for `89p`. */
  number: string
  /** A sign or an upper-case ISO 4217 code; empty for the cents of any currency. */
  currency: string
}

export const getCurrenciesByName = cacheByVocabulary(() => toMeanings(PRICE_WORDS.currencies))
const listDollarNames = (): string[] =>
  [...getCurrenciesByName().keys()].filter(name => getCurrenciesByName().get(name)?.endsWith('$'))

const SIGN = toPattern([...CURRENCY_SIGNS, 'r$'])
const MARK = `${SIGN}|${toPattern(WORDLIKE_SIGNS)}|[A-Z]{3}`
/** A space separates thousands only where the first digits are an unlikely quantity: `1 299`, but not `4 120`. */
const PLAIN_NUMBER = String.raw`(?:\d{1,3}(?: \d{3}){2,5}|\d{1,3} 0\d\d|1 \d{3})(?:[.,]\d+)?|[.,]?\d(?:[\d.,'’´]*\d)?`
/** One number only in a currency without decimals: `12 500 COP`, but not `iPhone 15 999 €`. */
const SPACED_THOUSANDS = /\d{2,3} [1-9]\d\d/
const getMoneyRegex = cacheByVocabulary(() => {
  const number = String.raw`\d+[.,]${toPattern(PRICE_WORDS.noCents)}|${PLAIN_NUMBER}`
  // The cents in `2€50` and `2 euros e 50`.
  const spokenCents = String.raw`(?:(?: ${toPattern(PRICE_WORDS.and)} | (?=\d\d c[eêé]nt))?(\d\d|\d(?= c))(?: c[eêé]nt[a-z]*|(?=$|[,;] | @)))?`
  // A code may say which currency a sign means: `$1.990 CLP`.
  const currencyBefore = `(${MARK}) ?([-−]?)(${number})(?: (${toPattern([...COMMON_CODES, ...listDollarNames()])})(?! ?\\d))?`
  // In `leite 2 € 1,29`, `size 4 £10` and `leche 2 PEN 4.50`, the currency belongs to the second number.
  const countBeforeMoney = String.raw`\d+ (?:${SIGN} ?\d|(?:${MARK}) \d+[.,]\d\d)[\d.,]*(?:$| @|/| [·\p{L}])`
  const currencyAfter = String.raw`(?!${countBeforeMoney})(${number}|${SPACED_THOUSANDS.source}) ?(${MARK}|[¢pc]|ct|\p{L}{3,8})${spokenCents}`
  return new RegExp(
    String.raw`(^|[ ([@:=;]|\p{L}[,–—-])([-−]?)(?:${currencyBefore}|${currencyAfter})(?=$|[ /)\];]|[,.!](?!\d))`,
    'gu'
  )
})
/** Rules out most texts, and is much faster than the full pattern. */
const MAY_HAVE_MONEY = new RegExp(String.raw`${MARK}|\d ?(?:[¢pc]|[A-Za-zÀ-ÿ]{3})`)
const NO_BREAK_THOUSANDS = new RegExp(
  String.raw`(\d)[\u00a0\u202f](?=\d{3}(?:\s\d{3})?(?:,\d+)?\s(?:${MARK}|F\sCFA))`,
  'g'
)

/** Removes the no-break spaces in a printed `12 345,00 €`. As plain spaces, they would set off a quantity. */
export const joinPrintedThousands = (text: string): string => text.replace(NO_BREAK_THOUSANDS, '$1')

const findCertainCurrency = (word: string): string | undefined =>
  CURRENCY_SIGNS.includes(word) || COMMON_CODES.includes(word)
    ? word
    : getCurrenciesByName().get(foldCaseAndAccents(word))

/** Returns the sign or code that a word can stand for, including those with other meanings: `CUP`, `GEL`, `S/`. */
export const findCurrency = (word: string): string | undefined =>
  findCertainCurrency(word) ?? (WORDLIKE_SIGNS.includes(word) || isIsoCode(word) ? word : undefined)

/** Returns the currency of `89p`, `59¢` or `99 cents`. `1080p`, `tent 2p`, `2 c flour` and `50 Cent` have none. */
function findCurrencyOfCents(written: string, expected: string): string | undefined {
  const [, word = ''] = /^\d{1,3} ?([a-zêé¢]+)$/.exec(written) ?? []
  if (word === '¢') return '$'
  if (word.length === 1 && !/^\d\d[pc]$/.test(written) && !(expected === 'GBP' && /^\dp$/.test(written)))
    return undefined
  if (PRICE_WORDS.pence.has(word)) return '£'
  return PRICE_WORDS.cents.has(foldCaseAndAccents(word)) ? '' : undefined
}

/** Turns `14,-` into `14,00`. */
export const fillInCents = (number: string): string =>
  number.replace(/^(\d+[.,])(\D+)$/, (whole, units, dash) => (PRICE_WORDS.noCents.has(dash) ? `${units}00` : whole))

function toMoney(match: RegExpExecArray, expected: string, isCell: boolean): WrittenMoney | undefined {
  const [whole, lead = '', minus = '', before = '', innerMinus = '', first = '', code] = match
  const [written = first, word = code ?? before, cents] = match.slice(7)
  const number = fillInCents(written)
  const [start, end] = [match.index + lead.length, match.index + whole.length]
  const currency = findCurrency(word)
  if (currency === undefined) {
    // `10c flour`, `99 cent store`.
    if (start === 0 && !isCell && /^c(?:ent)?$/.test(word)) return undefined
    const text = whole.slice(lead.length)
    const sign = findCurrencyOfCents(start > 0 && hasCapitalisedNouns() ? text.replace(' C', ' c') : text, expected)
    return sign === undefined ? undefined : { start, end, number: centsToDecimal(Number(number)), currency: sign }
  }
  if (code && !findCertainCurrency(before)) return undefined
  const resolved = resolveCurrency(currency, expected)
  if (SPACED_THOUSANDS.exec(number)?.[0] === number && !isWrittenWithoutDecimals(resolved)) return undefined
  // A sign or code that is also a word needs more evidence: `4,50 PEN`, but not `1 CUP` or `SHOWER GEL 2.49`.
  const hasDecimals = /[.,]\d\d0?$/.test(number)
  const isLikely =
    resolved === expected
      ? !before || hasDecimals || isWrittenWithoutDecimals(resolved) || !isIsoCode(word)
      : !before && /[.,]\d\d$/.test(number) && isIsoCode(word)
  if (!isCell && !(isLikely && start > 0) && !findCertainCurrency(word)) return undefined
  return { start, end, number: minus + innerMinus + number + (cents ? `,${cents.padStart(2, '0')}` : ''), currency }
}

/**
 * @param expected the list's currency, or else the locale's
 * @param isCell whether the text has no name, to which a word such as `GEL` could belong
 * @param accepts rules out money by how it is written
 */
export function findMoney(text: string, expected = '', isCell = false, accepts = (_: string) => true): WrittenMoney[] {
  const found: WrittenMoney[] = []
  if (!/\d/.test(text) || !MAY_HAVE_MONEY.test(text)) return found
  const regex = getMoneyRegex()
  for (let match = regex.exec(text); match; match = regex.exec(text)) {
    const money = toMoney(match, expected, isCell)
    if (money && accepts(text.slice(money.start, money.end))) found.push(money)
    // A part of the match may start the next amount: `UHT 1,29 €`.
    else regex.lastIndex = match.index + (match[1]?.length ?? 0) + 1
  }
  return found
}
