import { cleanEmail } from '../shared/normalize-email.ts'

/** Browsers run this module too, so it uses nothing that old ones lack. */

/** Where most people have their email: how each comes out when it is typed in a hurry, and how it ends. */
const providers: Readonly<Record<string, string>> = {
  'gmail.com': 'gmial gmai gmal gmil gamil gmaill gmali gnail gimail ggmail',
  'hotmail.com': 'hotmial hotmal hotmai hotmil hormail hotnail homail hotamil otmail',
  'outlook.com': 'outlok outloo oulook outook outllok outloook otlook',
  'yahoo.com': 'yaho yahooo yhoo yaoo',
  'icloud.com': 'iclod icoud iclould icluod',
  'sapo.pt': 'spao saop'
}
const known = new Map<string, readonly [name: string, ending: string]>()
for (const provider of Object.keys(providers)) {
  const [name = '', ending = ''] = provider.split('.')
  for (const written of [name, ...(providers[provider] ?? '').split(' ')]) known.set(written, [name, ending])
}

/** No domain ends so. */
const notEnding = /^(?:con|cmo|ocm|comm|vom|xom)$/
/** Real country endings, but typing mistakes after a known provider. */
const hardlyEnding = /^(?:co|cm|om)$/

export interface EmailDoubt {
  email: string
  /** What was probably meant; without it something is missing, and nobody can say what. */
  meant?: string
}

/** What is to be asked about an email before an account depends on it; undefined for one that looks right. */
export function doubtOf(typed: string): EmailDoubt | undefined {
  const email = cleanEmail(typed)
  if (!/^[^\s@]+@[^\s@]+$/u.test(email)) return undefined
  const at = email.lastIndexOf('@')
  const domain = email.slice(at + 1).toLowerCase()
  const [label = '', ...rest] = domain.split('.')
  const provider = known.get(label)
  const [name, usual] = provider ?? [label, 'com']
  const written = rest.join('.')
  const isSlip = notEnding.test(written) || (provider !== undefined && hardlyEnding.test(written))
  const ending = isSlip || (provider !== undefined && written === '') ? usual : written
  const meant = ending === '' ? name : `${name}.${ending}`
  if (meant !== domain) return { email, meant: email.slice(0, at + 1) + meant }
  return ending === '' ? { email } : undefined
}
