import { cleanEmailAddress } from './normalize-email.ts'

/** The domains of popular e-mail providers, each with the common misspellings of its name. */
const PROVIDER_TYPOS: Readonly<Record<string, string>> = {
  'gmail.com': 'gmial gmai gmal gmil gamil gmaill gmali gnail gimail ggmail',
  'hotmail.com': 'hotmial hotmal hotmai hotmil hormail hotnail homail hotamil otmail',
  'outlook.com': 'outlok outloo oulook outook outllok outloook otlook',
  'yahoo.com': 'yaho yahooo yhoo yaoo',
  'icloud.com': 'iclod icoud iclould icluod',
  'sapo.pt': 'spao saop'
}
const providersBySpelling = new Map<string, readonly [name: string, suffix: string]>()
for (const provider of Object.keys(PROVIDER_TYPOS)) {
  const [name = '', suffix = ''] = provider.split('.')
  for (const spelling of [name, ...(PROVIDER_TYPOS[provider] ?? '').split(' ')])
    providersBySpelling.set(spelling, [name, suffix])
}

/** Misspellings of "com" that are not top-level domains. */
const INVALID_SUFFIX = /^(?:con|cmo|ocm|comm|vom|xom)$/
/** Real country-code domains that are typos when they follow a known provider. */
const UNLIKELY_SUFFIX = /^(?:co|cm|om)$/

export interface EmailTypo {
  email: string
  /** The corrected e-mail address. Undefined if the domain looks incomplete and no correction is known. */
  suggestion?: string
}

/** Checks an e-mail address for a misspelt or incomplete domain. Returns undefined if it finds no such typo. */
export function detectEmailTypo(input: string): EmailTypo | undefined {
  const email = cleanEmailAddress(input)
  if (!/^[^\s@]+@[^\s@]+$/u.test(email)) return undefined
  const at = email.lastIndexOf('@')
  const domain = email.slice(at + 1).toLowerCase()
  const [label = '', ...rest] = domain.split('.')
  const provider = providersBySpelling.get(label)
  const [name, usualSuffix] = provider ?? [label, 'com']
  const enteredSuffix = rest.join('.')
  const isTypo = INVALID_SUFFIX.test(enteredSuffix) || (provider !== undefined && UNLIKELY_SUFFIX.test(enteredSuffix))
  const suffix = isTypo || (provider !== undefined && enteredSuffix === '') ? usualSuffix : enteredSuffix
  const correctedDomain = suffix === '' ? name : `${name}.${suffix}`
  if (correctedDomain !== domain) return { email, suggestion: email.slice(0, at + 1) + correctedDomain }
  return suffix === '' ? { email } : undefined
}
