import type { Line } from '../workload/history.ts'

/** DB_REQUEST_MS, as the web servers have it. */
const REQUEST_DEADLINE_MS = 8_000

/**
 * Which of the customers' requests may fail:
 * - a number: at most that many;
 * - `in flight`: one action for each customer and repetition, on the dead host's connections or sent before the address moved;
 * - `a page that retries`: those that waited for the database as long as a request may, or came after one that did, if each
 *   got the site's own 503.
 */
export type Allowance = number | 'in flight' | 'a page that retries'

type Failure = Pick<Line, 'at' | 'ms' | 'server' | 'status' | 'operation' | 'attempt'>

/**
 * Counts the actions that failed. A second click or a retry that gets no response is part of the same interruption: how
 * long that lasts is a latency claim. Every error response counts.
 */
function countInterruptions(failures: readonly Failure[]): number {
  const responses = failures.filter(line => line.status !== undefined)
  const firstAttempts = failures.filter(line => line.status === undefined && (line.attempt ?? 1) === 1)
  return responses.length + new Set(firstAttempts.map(line => line.operation ?? line)).size
}

/**
 * @param bad the customers' failed requests, of all repetitions
 * @param perRound those that touch each repetition
 */
export function mayFail(
  allowed: Allowance | undefined,
  bad: readonly Failure[],
  perRound: readonly (readonly Failure[])[],
  customers: number
): boolean {
  if (allowed === 'in flight')
    return (
      perRound.every(round => countInterruptions(round) <= customers) &&
      countInterruptions(bad) <= customers * perRound.length
    )
  if (allowed !== 'a page that retries') return bad.length <= (allowed ?? 0)
  // Each waited as long as it may, or came while its web server had been without a database for that long.
  const patient = bad.filter(line => line.ms >= 0.95 * REQUEST_DEADLINE_MS)
  const isExcused = (line: Failure) =>
    patient.some(
      other =>
        other.server === line.server && other.at <= line.at && line.at <= other.at + other.ms + REQUEST_DEADLINE_MS
    )
  return bad.every(line => line.status === 503 && isExcused(line))
}

export function describeFailures(bad: readonly Line[]): string {
  const counts = new Map<string, number>()
  for (const { what, status, error } of bad) {
    const name = `${what} ${status ?? error ?? '?'}`
    counts.set(name, (counts.get(name) ?? 0) + 1)
  }
  return [...counts].map(([name, count]) => `${count} × ${name}`).join(', ') || 'none'
}
