/** Currencies and their signs. This module runs on the server and in all supported browsers, including the oldest. */

import { centsToDecimal } from './price.ts'

/** The currency of a list whose user's locale implies none. */
export const FALLBACK_CURRENCY = 'EUR'

/** The currencies that each sign can mean. The first is assumed if the list's or the locale's is not among them. */
const CURRENCIES_BY_SIGN: Readonly<Record<string, string>> = {
  '€': 'EUR',
  '£': 'GBP EGP GIP',
  $: 'USD CAD AUD NZD SGD HKD MXN ARS CLP COP CUP DOP UYU BRL CVE MOP JMD TTD NAD',
  US$: 'USD',
  CA$: 'CAD',
  AU$: 'AUD',
  NZ$: 'NZD',
  MX$: 'MXN',
  R$: 'BRL',
  '¥': 'JPY CNY',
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

/** The signs that mark a price, longest first. */
export const CURRENCY_SIGNS: readonly string[] = Object.keys(CURRENCIES_BY_SIGN).sort((a, b) => b.length - a.length)

/**
 * Returns the ISO 4217 code that a sign or code means.
 * @param expected the list's currency, or else the locale's; it decides between the meanings of `$`
 */
export function resolveCurrency(signOrCode: string, expected: string): string {
  const meanings = (CURRENCIES_BY_SIGN[signOrCode] ?? signOrCode).split(' ')
  return meanings.includes(expected) ? expected : (meanings[0] as string)
}

/**
 * The currencies whose prices `Intl` or shops write without decimals. They are listed, because `Intl`'s data differs
 * between browsers.
 */
const CURRENCIES_WITHOUT_DECIMALS = new Set(
  `ADP AFN ALL AMD AOA ARS BIF BYR CLP COP CRC CVE DJF ESP GNF GYD HUF IDR IQD IRR ISK ITL JPY KMF KPW KRW LAK LBP LUF MGA
  MGF MMK MNT MRO NGN PKR PYG RSD RWF SLL SOS STD SYP TMM TRL TWD TZS UGX UYI UYU UZS VND VUV XAF XOF XPF YER ZMK
  ZWD`.split(/\s+/)
)

export const isWrittenWithoutDecimals = (code: string): boolean => CURRENCIES_WITHOUT_DECIMALS.has(code)

/** The `Intl` locale of each language. Plain `pt` would be that of Brazil. */
export const LOCALES = { pt: 'pt-PT', en: 'en', es: 'es' } as const

const formatters = new Map<string, Intl.NumberFormat>()

/** Formats cents as money in a language: `12,40 €`, `€12.40`. */
export function formatMoney(cents: number | bigint, currency: string, language: 'pt' | 'en' | 'es'): string {
  const decimal = centsToDecimal(cents)
  // A currency without cents, such as the yen, shows decimals only if the amount has any.
  const hasCents = !decimal.endsWith('.00')
  const key = `${language} ${currency} ${hasCents}`
  let formatter = formatters.get(key)
  if (!formatter) {
    formatter = new Intl.NumberFormat(LOCALES[language], {
      style: 'currency',
      currency,
      ...(hasCents && { minimumFractionDigits: 2, maximumFractionDigits: 2 })
    })
    formatters.set(key, formatter)
  }
  // `format` takes a decimal string without converting it to a floating-point number.
  return formatter.format(decimal as unknown as number)
}
