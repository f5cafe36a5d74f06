import { parseLanguageRange } from '../../i18n/language-range.ts'
import { FALLBACK_CURRENCY } from './currency.ts'

/** The regions that use each currency. A region that is not listed uses the euro, or gets it as the fallback. */
const REGIONS_BY_CURRENCY: Readonly<Record<string, string>> = {
  // 419 is Latin America as a whole, where most prices are written with a dollar sign.
  USD: 'US PR EC SV PA TL 419 AS BQ DG FM GU IO MH MP PW TC UM VG VI ZW',
  AUD: 'AU CC CX KI NF NR TV',
  NZD: 'NZ CK NU PN TK',
  XCD: 'AG AI DM GD KN LC MS VC',
  GBP: 'GB GG GS IM JE',
  DKK: 'DK FO GL',
  NOK: 'NO SJ',
  CHF: 'CH LI',
  XOF: 'GW SN CI',
  XAF: 'GQ CM'
}
/** Currencies whose code starts with the code of their only region. */
const NATIONAL_CURRENCIES =
  'AED AOA ARS BBD BMD BND BOB BRL BSD BZD CAD CLP CNY COP CRC CUP CVE CZK DOP EGP FJD FKP GHS GIP GTQ GYD HKD ' +
  'HNL HUF IDR ILS INR ISK JMD JPY KES KRW KYD LBP LRD MAD MOP MXN MYR MZN NAD NGN NIO PEN PHP PKR PLN PYG RON ' +
  'RSD RUB SAR SBD SEK SGD SHP SRD SSP STN SYP THB TOP TRY TTD TWD UAH UYU VES VND WST ZAR'

const currenciesByRegion = new Map([
  ...NATIONAL_CURRENCIES.split(' ').map(code => [code.slice(0, 2), code] as const),
  ...Object.entries(REGIONS_BY_CURRENCY).flatMap(([code, regions]) =>
    regions.split(' ').map(region => [region, code] as const)
  )
])

/** The currencies that a list's options offer. */
export const COMMON_CURRENCIES: readonly string[] = [...new Set([FALLBACK_CURRENCY, ...currenciesByRegion.values()])]

const knownCodes = new Set(Intl.supportedValuesOf('currency'))

/** Returns whether a value is an upper-case ISO 4217 code. */
export const isCurrencyCode = (value: unknown): value is string => knownCodes.has(value as string)

/** Returns the currency of the first locale in an `Accept-Language` header: `BRL` for `pt-BR`, `PLN` for `pl`. */
export function getLocaleCurrency(acceptLanguage = ''): string {
  const locale = parseLanguageRange(acceptLanguage)
  // This application's Portuguese is that of Portugal, whereas the language's likely region is Brazil.
  if (locale === undefined || (locale.language === 'pt' && !locale.region)) return FALLBACK_CURRENCY
  return currenciesByRegion.get(locale.region ?? locale.maximize().region ?? '') ?? FALLBACK_CURRENCY
}
