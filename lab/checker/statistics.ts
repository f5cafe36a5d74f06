import { getWorkloadListOwner, isWorkloadWriteKind, type RequestRecord } from '../workload/history.ts'
import { groupBy } from './group.ts'
import { groupAttemptsIntoWrites } from './write-attempts.ts'

export interface RequestOutcomeCounts {
  total: number
  ok: number
  failed: number
  unknown: number
}

export function countRequestsByOutcome(history: readonly RequestRecord[]): RequestOutcomeCounts {
  const count = (outcome: RequestRecord['outcome']) => history.filter(request => request.outcome === outcome).length
  return { total: history.length, ok: count('ok'), failed: count('fail'), unknown: count('unknown') }
}

/** Counts the successful responses per web server, database node or balancer, sorted by name. */
export function countSuccessesPerHost(
  history: readonly RequestRecord[],
  field: 'server' | 'node' | 'balancer'
): Record<string, number> {
  const counts = new Map<string, number>()
  for (const request of history) {
    const name = request[field]
    if (name && request.outcome === 'ok') counts.set(name, (counts.get(name) ?? 0) + 1)
  }
  return Object.fromEntries([...counts].sort(([a], [b]) => a.localeCompare(b)))
}

export interface SessionContinuityStats {
  /** The number of sessions started by signing up or logging in. */
  logins: number
  /** The number of times that a signed-in customer was sent to the login page. */
  repeatedLogins: number
  /** The number of customers whose session was served by more than one web server. */
  movedBetweenServers: number
}

export function measureSessionContinuity(history: readonly RequestRecord[]): SessionContinuityStats {
  const logins = history.filter(
    request => (request.what === 'login' || request.what === 'signup') && request.outcome === 'ok'
  ).length
  const signedInAt = new Map<string, number>()
  for (const request of history) {
    if ((request.what !== 'login' && request.what !== 'signup') || request.outcome !== 'ok') continue
    const at = request.at + request.ms
    signedInAt.set(request.who, Math.min(signedInAt.get(request.who) ?? at, at))
  }
  // A login prompt is correct for a customer whose sign-in was never acknowledged.
  const repeatedLogins = history.filter(
    request => request.loggedOut && (signedInAt.get(request.who) ?? Number.POSITIVE_INFINITY) <= request.at
  ).length
  const servers = new Map<string, Set<string>>()
  for (const request of history) {
    if (request.who === 'probe' || !request.server || request.outcome !== 'ok') continue
    servers.set(request.who, (servers.get(request.who) ?? new Set()).add(request.server))
  }
  return { logins, repeatedLogins, movedBetweenServers: [...servers.values()].filter(names => names.size > 1).length }
}

const getAcknowledgedWrites = (history: readonly RequestRecord[]) =>
  groupAttemptsIntoWrites(history).filter(({ outcome }) => outcome === 'ok')

export const countAcknowledgedWrites = (history: readonly RequestRecord[]): number =>
  getAcknowledgedWrites(history).length

/** Formats the acknowledged writes by kind, for example `120 add, 60 tick`. */
export function describeWriteCountsByKind(history: readonly RequestRecord[]): string {
  const counts = [...groupBy(getAcknowledgedWrites(history), ({ what }) => what)].map(
    ([what, writes]) => `${writes.length} ${what}`
  )
  const offlineCount = history.filter(request => request.noted).length
  return `${counts.join(', ') || 'nothing'}${offlineCount > 0 ? ` (${offlineCount} of them offline)` : ''}`
}

/** Counts the writes that had at least one attempt with an unknown outcome. */
export function countUnconfirmedWrites(history: readonly RequestRecord[]): number {
  return new Set(
    history
      .filter(request => request.outcome === 'unknown')
      .map(request => `${getWorkloadListOwner(request)} ${request.operation ?? request.item ?? ''}`)
  ).size
}

/**
 * Counts all written lists, and those whose acknowledged writes came from several customers through several web servers
 * and at least `minNodes` database nodes.
 * @param minNodes the number of nodes that accept writes: 1 for PostgreSQL
 */
export function countListsWrittenViaManyHosts(
  history: readonly RequestRecord[],
  minNodes = 2
): { lists: number; spread: number } {
  const lists = new Map<string, { writers: Set<string>; servers: Set<string>; nodes: Set<string> }>()
  for (const request of history) {
    if (!isWorkloadWriteKind(request.what) || request.outcome !== 'ok') continue
    const list = lists.get(getWorkloadListOwner(request)) ?? {
      writers: new Set(),
      servers: new Set(),
      nodes: new Set()
    }
    lists.set(getWorkloadListOwner(request), list)
    list.writers.add(request.who)
    if (request.server) list.servers.add(request.server)
    if (request.node) list.nodes.add(request.node)
  }
  const spread = [...lists.values()].filter(
    list => list.writers.size > 1 && list.servers.size > 1 && list.nodes.size >= minNodes
  )
  return { lists: lists.size, spread: spread.length }
}

/** Returns the median, which for an even count is the mean of the two middle values. Throws if there are no values. */
export function median(values: readonly number[]): number {
  if (values.length === 0) throw new Error('median of an empty array')
  const sorted = values.toSorted((a, b) => a - b)
  const middle = Math.floor(sorted.length / 2)
  const upper = sorted[middle] as number
  return sorted.length % 2 ? upper : (upper + (sorted[middle - 1] as number)) / 2
}

/** Returns the smallest value that at least `fraction` of the values do not exceed. Throws if there are no values. */
export function quantile(values: readonly number[], fraction: number): number {
  const sorted = values.toSorted((a, b) => a - b)
  const found = sorted[Math.max(0, Math.ceil(fraction * sorted.length) - 1)]
  if (found === undefined) throw new Error('quantile of an empty array')
  return found
}
