import { isIPv4, isIPv6 } from 'node:net'

/**
 * Returns the network under which an IP address is rate-limited: an IPv4 address itself, or the /64 of an IPv6 address,
 * because one client controls a whole /64. IPv4-mapped (`::ffff:192.0.2.1`) and NAT64 (`64:ff9b::192.0.2.1`) addresses
 * count as their IPv4 address, or they would all share one /64.
 */
export function getClientNetwork(address: string): string {
  if (isIPv4(address)) return address
  const withoutZone = address.replace(/%.*$/, '')
  if (!isIPv6(withoutZone)) return address
  const groups = expandIpv6(withoutZone)
  const prefix = groups.slice(0, 6).join(':')
  if (prefix === '0:0:0:0:0:ffff' || prefix === '64:ff9b:0:0:0:0') {
    return groups
      .slice(6)
      .flatMap(group => [Number.parseInt(group, 16) >> 8, Number.parseInt(group, 16) & 255])
      .join('.')
  }
  return `${groups.slice(0, 4).join(':')}::/64`
}

/** Returns the eight groups of an IPv6 address, in lower case and without leading zeros. */
function expandIpv6(address: string): string[] {
  // The URL parser normalises the address, and writes an IPv4 ending as two groups.
  const [head = '', tail] = new URL(`http://[${address}]`).hostname.slice(1, -1).split('::')
  const before = head === '' ? [] : head.split(':')
  const after = tail ? tail.split(':') : []
  return [...before, ...Array<string>(8 - before.length - after.length).fill('0'), ...after]
}
