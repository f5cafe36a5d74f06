import type { RequestRecord } from '../workload/history.ts'

/** DB_REQUEST_MS, as the web servers have it. */
const REQUEST_DEADLINE_MS = 8_000

/**
 * Which of the customers' requests may fail:
 * - a number: at most that many;
 * - `in flight`: one action for each customer and repetition, on the dead host's connections or sent before the address moved;
 * - `a page that retries`: those that waited for the database as long as a request may, or came after one that did, if each
 *   got the site's own 503.
 */
export type FailureAllowance = number | 'in flight' | 'a page that retries'

type Failure = Pick<RequestRecord, 'at' | 'ms' | 'server' | 'status' | 'operation' | 'attempt'>

/**
 * Counts the actions that failed. A second click or a retry that gets no response is part of the same interruption: how
 * long that lasts is a latency claim. Every error response counts.
 */
function countInterruptions(failures: readonly Failure[]): number {
  const responses = failures.filter(request => request.status !== undefined)
  const firstAttempts = failures.filter(request => request.status === undefined && (request.attempt ?? 1) === 1)
  return responses.length + new Set(firstAttempts.map(request => request.operation ?? request)).size
}

/**
 * @param bad the customers' failed requests, of all repetitions
 * @param perRound those that touch each repetition
 */
export function areFailuresAllowed(
  allowance: FailureAllowance | undefined,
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
  // Each waited as long as it may, or came while its web server had been without a database for that long.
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

export function describeFailures(failures: readonly RequestRecord[]): string {
  const counts = new Map<string, number>()
  for (const { what, status, error } of failures) {
    const name = `${what} ${status ?? error ?? '?'}`
    counts.set(name, (counts.get(name) ?? 0) + 1)
  }
  return [...counts].map(([name, count]) => `${count} × ${name}`).join(', ') || 'none'
}
