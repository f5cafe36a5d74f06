/** Currencies and their signs. */

import { centsToDecimal } from './price.ts'

/** The currency of a list whose user's locale implies none. */
export const FALLBACK_CURRENCY = 'EUR'

/** The currencies that each sign can mean. The first is assumed if the list's or the locale's is not among them. */
const CURRENCIES_BY_SIGN: Readonly<Record<string, string>> = {
  '€': 'EUR',
  '£': 'GBP EGP GIP FKP SHP SSP SYP LBP',
  $:
    'USD CAD AUD NZD SGD HKD MXN ARS CLP COP CUP DOP UYU BRL CVE MOP JMD TTD NAD TWD ' +
    'BBD BMD BND BSD BZD FJD GYD KYD LRD SBD SRD TOP WST XCD',
  US$: 'USD',
  CA$: 'CAD',
  AU$: 'AUD',
  A$: 'AUD',
  HK$: 'HKD',
  NT$: 'TWD',
  EC$: 'XCD',
  RD$: 'DOP',
  C$: 'CAD NIO',
  NZ$: 'NZD',
  MX$: 'MXN',
  R$: 'BRL',
  '¥': 'JPY CNY',
  '￥': 'JPY CNY',
  'JP¥': 'JPY',
  'CN¥': 'CNY',
  '฿': 'THB',
  '₫': 'VND',
  '₽': 'RUB',
  FCFA: 'XAF XOF',
  'F CFA': 'XOF XAF',
  CFPF: 'XPF',
  '₹': 'INR',
  '₩': 'KRW',
  '₪': 'ILS',
  '₺': 'TRY',
  '₴': 'UAH',
  '₦': 'NGN',
  '₱': 'PHP',
  '₡': 'CRC',
  '₲': 'PYG',
  zł: 'PLN',
  Kč: 'CZK'
}

/** The same for signs that may be part of a name, as in `leite 2 S/ lactose`. */
const CURRENCIES_BY_WORDLIKE_SIGN: Readonly<Record<string, string>> = {
  'S/': 'PEN',
  'S/.': 'PEN',
  Bs: 'BOB VES',
  'Bs.': 'BOB VES',
  'Bs.S': 'VES',
  Gs: 'PYG',
  'Gs.': 'PYG',
  'Cg.': 'XCG',
  Kz: 'AOA',
  MTn: 'MZN',
  kr: 'SEK NOK DKK ISK',
  'kr.': 'DKK ISK NOK SEK',
  Rp: 'IDR'
}
export const WORDLIKE_SIGNS: readonly string[] = Object.keys(CURRENCIES_BY_WORDLIKE_SIGN)

/** The signs that mark a price, longest first. */
export const CURRENCY_SIGNS: readonly string[] = Object.keys(CURRENCIES_BY_SIGN).sort((a, b) => b.length - a.length)

/** The codes that mark any number as a price. Other codes may be words: `1 CUP`, `2 PEN`, `GEL 2.49`. */
export const COMMON_CODES = `EUR USD GBP BRL CHF CAD AUD NZD MXN ARS CLP COP UYU AOA MZN CVE JPY CNY INR
  SEK NOK DKK PLN CZK HUF ZAR PYG KRW VND IDR ISK PKR XAF XOF`.split(/\s+/)

const isoCodes = new Map<string, boolean>()
/** Returns whether `Intl` has a name for a code. Old browsers cannot list the currencies. */
export function isIsoCode(code: string): boolean {
  if (!/^[A-Z]{3}$/.test(code)) return false
  const isKnown =
    isoCodes.get(code) ??
    !new Intl.NumberFormat('en', { style: 'currency', currency: code, currencyDisplay: 'name' })
      .format(2)
      .match(new RegExp(`^(?:2\\.00 )?${code}(?:\\s?2\\.00)?$`))
  isoCodes.set(code, isKnown)
  return isKnown
}

/**
 * Returns the ISO 4217 code that a sign or code means. An empty one means the expected currency.
 * @param expected the list's currency, or else the locale's; it decides between the meanings of `$`
 */
export function resolveCurrency(signOrCode: string, expected: string): string {
  const meanings = (
    CURRENCIES_BY_SIGN[signOrCode] ??
    CURRENCIES_BY_WORDLIKE_SIGN[signOrCode] ??
    (signOrCode || expected)
  ).split(' ')
  return meanings.includes(expected) ? expected : (meanings[0] as string)
}

export interface MoneyFormat {
  currency: string
  /** The `Intl` locale of the user's language and region. */
  moneyLocale: string
}

const MAX_CACHED_FORMATTERS = 500
const formatters = new Map<string, Intl.NumberFormat>()

/** Formats cents as money to be read, never to be parsed: `12,40 €`, `R$ 12,40`. */
export function formatMoney(cents: number | bigint, { currency, moneyLocale }: MoneyFormat): string {
  const decimal = centsToDecimal(cents)
  // A currency without cents, such as the yen, shows decimals only if the amount has any.
  const hasCents = !decimal.endsWith('.00')
  const key = `${moneyLocale} ${currency} ${hasCents}`
  let formatter = formatters.get(key)
  if (!formatter) {
    formatter = new Intl.NumberFormat(moneyLocale, {
      style: 'currency',
      currency,
      ...(hasCents && { minimumFractionDigits: 2, maximumFractionDigits: 2 })
    })
    if (formatters.size >= MAX_CACHED_FORMATTERS) formatters.clear()
    formatters.set(key, formatter)
  }
  // `format` takes a decimal string without converting it to a floating-point number.
  return formatter.format(decimal as unknown as number)
}
