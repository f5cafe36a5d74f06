import type { WebServerRow } from './queries.ts'

export const SHARED_ADDRESS_REMEDY = 'set PEER_ADDRESS on each to the host:port at which the others reach it'

/** Groups the servers that have an address by that address. */
export function groupByAddress(servers: readonly WebServerRow[]): Map<string, WebServerRow[]> {
  const grouped = new Map<string, WebServerRow[]>()
  for (const server of servers) {
    if (server.address !== '') grouped.set(server.address, [...(grouped.get(server.address) ?? []), server])
  }
  return grouped
}

/** Returns the addresses that several of these servers have registered, each with those servers. */
export const findSharedAddresses = (servers: readonly WebServerRow[]): Map<string, WebServerRow[]> =>
  new Map([...groupByAddress(servers)].filter(([, group]) => group.length > 1))

/**
 * Returns the servers that wrote a heartbeat between two reads of the table, and kept their address. They ran at the
 * same time, so any that share an address are on different hosts. One read cannot tell that: a killed server leaves its
 * row, and its successor has the same address.
 */
export const selectRunningServers = (
  earlier: readonly WebServerRow[],
  later: readonly WebServerRow[]
): WebServerRow[] =>
  later.filter(({ id, address, seenAt }) =>
    earlier.some(before => before.id === id && before.address === address && before.seenAt !== seenAt)
  )
