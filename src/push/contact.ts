import { isIP } from 'node:net'
import { isPublicAddress } from '../outbound/public-address.ts'

/** The top-level domains that are reserved for local use, and those that routers and offices use without being assigned. */
const PRIVATE_DOMAIN =
  /\.(localhost|local|internal|arpa|test|invalid|lan|home|corp|intranet|private|localdomain|fritz\.box)$/

/** Whether a `mailto:` or HTTP(S) URL names a host that cannot be reached from the Internet. Does not use DNS. */
export function isPrivateContact(contact: string): boolean {
  const { hostname, pathname } = new URL(contact)
  const host = (hostname || pathname.replace(/^.*@/, '')).toLowerCase().replace(/^\[|\]$|\.$/g, '')
  return isIP(host) === 0 ? !host.includes('.') || PRIVATE_DOMAIN.test(host) : !isPublicAddress(host)
}
