import { domainToUnicode } from 'node:url'
import { toEmailLookupKey } from '../shared/normalize-email.ts'

/** Comments, quotes and angle brackets, which mail servers ignore in an address. */
const DECORATION = /\([^()]*\)|["<>\\]/g

/** Removes what a sender can vary and still reach the same mailbox: a plus tag, the spelling of the domain, and dots at Gmail. */
function toCanonical(email: string): string {
  const [local = '', host = ''] = email.replace(DECORATION, '').split('@')
  const [user = ''] = local.split('+')
  const domain = (domainToUnicode(host) || host).replace(/\.$/, '')
  return ['gmail.com', 'googlemail.com'].includes(domain)
    ? `${user.replaceAll('.', '')}@gmail.com`
    : `${user}@${domain}`
}

/**
 * Returns the key under which mail to an address is rate-limited. All aliases of a mailbox share one key. The canonical
 * address has a separate key, so that accounts with aliases cannot delay its mail.
 */
export function getMailboxRateLimitKey(address: string): string {
  const email = toEmailLookupKey(address)
  const canonical = toCanonical(email)
  return canonical === email ? email : `alias of ${canonical}`
}
