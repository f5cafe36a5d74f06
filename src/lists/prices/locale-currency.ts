import { FALLBACK_CURRENCY } from './currency.ts'

/** The regions that use each currency. A region that is not listed uses the euro, or gets it as the fallback. */
const REGIONS_BY_CURRENCY: Readonly<Record<string, string>> = {
  USD: 'US PR EC SV PA TL',
  GBP: 'GB GG IM JE',
  CHF: 'CH LI',
  XOF: 'GW SN CI',
  XAF: 'GQ CM'
}
/** Currencies whose code starts with the code of their only region. */
const NATIONAL_CURRENCIES =
  'AED AOA ARS AUD BOB BRL CAD CLP CNY COP CRC CUP CVE CZK DKK DOP EGP GHS GTQ HKD HNL HUF IDR ILS INR ISK JMD JPY KES ' +
  'KRW MAD MOP MXN MYR MZN NAD NGN NIO NOK NZD PEN PHP PKR PLN PYG RON RSD RUB SAR SEK SGD STN THB TRY TTD TWD UAH UYU ' +
  'VES VND ZAR'

const currenciesByRegion = new Map([
  ...NATIONAL_CURRENCIES.split(' ').map(code => [code.slice(0, 2), code] as const),
  ...Object.entries(REGIONS_BY_CURRENCY).flatMap(([code, regions]) =>
    regions.split(' ').map(region => [region, code] as const)
  )
])

/** The ISO 4217 codes that a list can have. */
export const CURRENCY_CODES: readonly string[] = Intl.supportedValuesOf('currency')

export const isCurrencyCode = (value: unknown): value is string => CURRENCY_CODES.includes(value as string)

/** Returns the currency of the region of the first language in an `Accept-Language` header: `BRL` for `pt-BR`. */
export function getLocaleCurrency(acceptLanguage = ''): string {
  const region = /^\s*[a-z]{2,3}(?:-[a-z]{4})?-([a-z]{2})\b/i.exec(acceptLanguage)?.[1] ?? ''
  return currenciesByRegion.get(region.toUpperCase()) ?? FALLBACK_CURRENCY
}
