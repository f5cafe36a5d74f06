import { isIPv4, isIPv6 } from 'node:net'
import { type EnvReader, isHostNameOrIpAddress, quoteUrlHidingCredentials } from './env-reader.ts'
import { getHostAndPort } from './outbound.ts'

/** The addresses that a server may listen on, but that name no host. */
const WILDCARD_HOSTS = ['0.0.0.0', '[::]']

/** Reads PEER_ADDRESS, in the form of `getHostAndPort`. Errors go to `reader`. */
export function readPeerAddress(reader: EnvReader): string | undefined {
  const value = reader.text('PEER_ADDRESS')
  if (value === undefined) return undefined
  const host = /^(.+):[1-9]\d*$/.exec(value)?.[1]
  const url = URL.canParse(`http://${value}`) ? new URL(`http://${value}`) : undefined
  if (host !== undefined && url !== undefined && isReachableHost(host, url)) return getHostAndPort(url)
  reader.fail(
    `PEER_ADDRESS: got ${quoteUrlHidingCredentials(value)}, expects the host and port at which the other web servers reach this one, as in web01.home:5000, 192.168.1.21:5000 or [fd00::21]:5000`
  )
  return undefined
}

function isReachableHost(host: string, { hostname }: URL): boolean {
  if (WILDCARD_HOSTS.includes(hostname)) return false
  if (host.startsWith('[')) return isIPv6(host.slice(1, -1))
  // A URL takes any number for an IPv4 address, such as the first half of Docker's 5000:5000.
  return isIPv4(hostname) ? host === hostname : isHostNameOrIpAddress(host)
}
