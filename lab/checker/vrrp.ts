export interface VrrpAdvert {
  /** Unix time in milliseconds. */
  at: number
  from: string
  version: number
  priority: number
  routerId: number
}

/** Parses VRRP advertisements from tcpdump output (`-nn -tt -v`, one line per packet), skipping other packets. */
export function parseVrrpAdverts(lines: readonly string[]): VrrpAdvert[] {
  return lines.flatMap(line => {
    const at = /^(\d+\.\d+)/.exec(line)?.[1]
    const advert = /([\d.]+) > 224\.0\.0\.18: .*VRRPv(\d), Advertisement, .*vrid (\d+), prio (\d+)/.exec(line)
    if (!at || !advert) return []
    const [, from = '', version, routerId, priority] = advert
    return [
      { at: Number(at) * 1000, from, version: Number(version), routerId: Number(routerId), priority: Number(priority) }
    ]
  })
}
