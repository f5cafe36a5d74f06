import type { RequestRecord } from '../workload/history.ts'

/** The time for which a request may wait for the database: the web servers' DB_REQUEST_MS. */
const REQUEST_DEADLINE_MS = 8_000

/**
 * The customer requests that may fail during a fault:
 * - a number: at most that many;
 * - `in flight`: one action per customer and round, on the dead host's connections or sent before the virtual IP
 * address moved;
 * - `a page that retries`: requests that waited for the database until their deadline, or that followed such a request,
 * provided that each got the application's own 503.
 */
export type FailedRequestAllowance = number | 'in flight' | 'a page that retries'

type Failure = Pick<RequestRecord, 'at' | 'ms' | 'server' | 'status' | 'operation' | 'attempt'>

/**
 * Counts the actions that failed. A second click or a retry that gets no response is part of the same interruption,
 * whose duration is covered by a latency check. Every error response counts.
 */
function countInterruptions(failures: readonly Failure[]): number {
  const responses = failures.filter(request => request.status !== undefined)
  const firstAttempts = failures.filter(request => request.status === undefined && (request.attempt ?? 1) === 1)
  return responses.length + new Set(firstAttempts.map(request => request.operation ?? request)).size
}

/**
 * Returns whether the failed requests are within the allowance.
 * @param failures the customers' failed requests in all rounds
 * @param perRound the failed requests that overlap each round
 */
export function areFailuresWithinAllowance(
  allowance: FailedRequestAllowance | undefined,
  failures: readonly Failure[],
  perRound: readonly (readonly Failure[])[],
  customerCount: number
): boolean {
  if (allowance === 'in flight')
    return (
      perRound.every(round => countInterruptions(round) <= customerCount) &&
      countInterruptions(failures) <= customerCount * perRound.length
    )
  if (allowance !== 'a page that retries') return failures.length <= (allowance ?? 0)
  // Each request either waited until its deadline, or arrived when its web server had already been without a database
  // for that long.
  const timedOut = failures.filter(request => request.ms >= 0.95 * REQUEST_DEADLINE_MS)
  const isExcused = (request: Failure) =>
    timedOut.some(
      other =>
        other.server === request.server &&
        other.at <= request.at &&
        request.at <= other.at + other.ms + REQUEST_DEADLINE_MS
    )
  return failures.every(request => request.status === 503 && isExcused(request))
}

/** Counts failures by kind, as in `2 × read 503 from web01`. An error response without a server is a balancer's own. */
export function describeFailedRequests(failures: readonly RequestRecord[]): string {
  const counts = new Map<string, number>()
  for (const { what, status, error, server } of failures) {
    const name = `${what} ${status === undefined ? (error ?? '?') : `${status} from ${server ?? 'a balancer'}`}`
    counts.set(name, (counts.get(name) ?? 0) + 1)
  }
  return [...counts].map(([name, count]) => `${count} × ${name}`).join(', ') || 'none'
}
