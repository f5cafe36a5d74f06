import type { LookupAddress } from 'node:dns'
import { lookup, Resolver } from 'node:dns/promises'
import { createFairQueue } from '../shared/fair-queue.ts'

export type HostResolver = (hostname: string, signal: AbortSignal) => Promise<LookupAddress[]>

/** Short enough to connect within a request's deadline if a name server ignores only the query for IPv6. */
const QUERY_LIMITS = { timeout: 1500, tries: 2 }

/**
 * Creates a resolver that asks DNS directly, and so ignores `/etc/hosts`. Node runs only two calls of `dns.lookup` at once
 * and cannot cancel them, so one slow name server would delay every other lookup, including that of DB_HOST.
 * @param servers the name servers; by default the system's
 * @param fallback resolves one name at a time if no name server accepts queries. On some Windows machines, Node finds none.
 */
export function createDnsResolver(
  servers?: string[],
  fallback: HostResolver = hostname => lookup(hostname, { all: true })
): HostResolver {
  const runInTurn = createFairQueue(1)
  return async (hostname, signal) => {
    const resolver = new Resolver(QUERY_LIMITS)
    if (servers) resolver.setServers(servers)
    signal.addEventListener('abort', () => resolver.cancel())
    const [v4, v6] = await Promise.allSettled([resolver.resolve4(hostname), resolver.resolve6(hostname)])
    if (v4.status === 'rejected' && v6.status === 'rejected') {
      if (![v4, v6].some(({ reason }) => reason.code === 'ECONNREFUSED')) throw v4.reason
      return runInTurn(hostname, () => {
        signal.throwIfAborted()
        return fallback(hostname, signal)
      })
    }
    const list = (result: typeof v4, family: number) =>
      result.status === 'fulfilled' ? result.value.map(address => ({ address, family })) : []
    return [...list(v4, 4), ...list(v6, 6)]
  }
}
