import { cleanEmailAddress } from '../shared/normalize-email.ts'

/** Browsers run this module too, so it uses nothing that old ones lack. */

/** Where most people have their email: how each comes out when it is typed in a hurry, and how it ends. */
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

/** No domain ends so. */
const INVALID_SUFFIX = /^(?:con|cmo|ocm|comm|vom|xom)$/
/** Real country endings, but typing mistakes after a known provider. */
const UNLIKELY_SUFFIX = /^(?:co|cm|om)$/

export interface EmailTypo {
  email: string
  /** What was probably meant; without it something is missing, and nobody can say what. */
  suggestion?: string
}

/** What is to be asked about an email before an account depends on it; undefined for one that looks right. */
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
