import type { RequestRecord } from '../workload/history.ts'

export interface AvailabilityGap {
  /** Unix time of the last successful response before the gap. */
  fromMs: number
  toMs: number
  ms: number
}

/** Returns whether the response names a database node, which shows that the web server reached the database. */
export const didRequestReachDatabase = (request: RequestRecord) => request.node !== undefined

/** An interval in Unix time, in milliseconds. */
export interface TimeInterval {
  fromMs: number
  toMs: number
}

export const doIntervalsOverlap = (a: TimeInterval, b: TimeInterval) => a.toMs >= b.fromMs && a.fromMs <= b.toMs

/**
 * Lists the intervals between the arrivals of successful probe responses, plus the interval after the last one if more
 * probes were sent.
 */
function listGaps(
  history: readonly RequestRecord[],
  isAccepted: (request: RequestRecord) => boolean
): AvailabilityGap[] {
  const probes = history.filter(request => request.what === 'probe')
  const responseTimes = probes
    .filter(request => request.outcome === 'ok' && isAccepted(request))
    .map(request => request.at + request.ms)
  // An outage that lasts until the end of the history has no response after it.
  return findGapsBetweenTimes(
    responseTimes,
    probes.reduce((latest, { at }) => Math.max(latest, at), 0)
  )
}

/**
 * Returns the intervals between consecutive `times`, plus the interval from the last one to the start of the last
 * attempt.
 */
export function findGapsBetweenTimes(times: readonly number[], lastAttempt: number): AvailabilityGap[] {
  const sorted = [...times].sort((a, b) => a - b)
  const last = sorted.at(-1)
  if (last === undefined) return []
  if (lastAttempt > last) sorted.push(lastAttempt)
  return sorted
    .slice(1)
    .map((toMs, index) => ({ fromMs: sorted[index] as number, toMs }))
    .map(span => ({ ...span, ms: Math.round(span.toMs - span.fromMs) }))
}

const findLongest = <T extends { ms: number }>(spans: readonly T[]): T | undefined =>
  spans.reduce<T | undefined>((longest, span) => (longest && longest.ms >= span.ms ? longest : span), undefined)

/**
 * Returns the longest interval without a successful probe that overlaps the window, or undefined if no probe succeeded
 * in or around it.
 * @param isAccepted an additional condition that a successful probe must meet
 */
export function findLongestAvailabilityGap(
  history: readonly RequestRecord[],
  windowFromMs: number,
  windowToMs: number,
  isAccepted: (request: RequestRecord) => boolean = () => true
): AvailabilityGap | undefined {
  const window = { fromMs: windowFromMs, toMs: windowToMs }
  return findLongest(listGaps(history, isAccepted).filter(gap => doIntervalsOverlap(gap, window)))
}

interface Pause extends TimeInterval {
  ms: number
  who: string
  what: RequestRecord['what']
  request: RequestRecord
}

/**
 * Returns, for each customer request, how long its action had taken when the request ended, including earlier attempts.
 */
function listPauses(history: readonly RequestRecord[]): Pause[] {
  const startedAt = new Map<string, number>()
  return history
    .filter(request => request.who !== 'probe')
    .map(request => {
      const { who, what, at } = request
      const key = `${who} ${what}`
      if ((request.attempt ?? 1) === 1) startedAt.set(key, at)
      const fromMs = startedAt.get(key) ?? at
      const toMs = at + request.ms
      return { fromMs, toMs, ms: Math.round(toMs - fromMs), who, what, request }
    })
}

/** Describes the request that ended a pause, and how much of its time it spent on the database. */
function describePause({ request }: Pause): string {
  const { what, attempt = 1, ms, server = 'no web server', node, databaseMs, roundTrips } = request
  const database =
    databaseMs === undefined ? '' : `, ${Math.round(databaseMs)} ms of them in ${roundTrips} round trips to ${node}`
  return `${what}${attempt > 1 ? `, attempt ${attempt}` : ''}: ${Math.round(ms)} ms on ${server}${database}`
}

/**
 * Returns the longest wait of a customer for one action, including retries, among the actions that overlap the window.
 */
export function findLongestCustomerWait(history: readonly RequestRecord[], windowFromMs: number, windowToMs: number) {
  const window = { fromMs: windowFromMs, toMs: windowToMs }
  const longest = findLongest(listPauses(history).filter(pause => doIntervalsOverlap(pause, window)))
  return (
    longest && {
      fromMs: longest.fromMs,
      ms: longest.ms,
      who: longest.who,
      what: longest.what,
      description: describePause(longest)
    }
  )
}

export interface SteadyStateStats {
  /**
   * The longest gap between successful probes, the longest gap between probes that reached a database node, and a
   * customer's longest wait. Each is null if nothing was measured.
   */
  longestGapMs: number | null
  longestDatabaseGapMs: number | null
  longestPauseMs: number | null
  /** Describes the request that ended the longest wait. */
  pauseDescription: string | undefined
  /** The start of the longest of the three. */
  atMs: number | null
  failed: RequestRecord[]
}

/**
 * Returns the longest gaps, the longest wait and the failed requests that overlap no fault.
 * @param workloadSpans the periods in which the workload ran. No requests are sent between them, so that time is not a
 * gap
 */
export function findGapsOutsideFaults(
  history: readonly RequestRecord[],
  workloadSpans: readonly TimeInterval[],
  faults: readonly TimeInterval[]
): SteadyStateStats {
  const isOutsideFaults = (span: TimeInterval) => !faults.some(fault => doIntervalsOverlap(span, fault))
  const findLongestSteadyGap = (isAccepted: (request: RequestRecord) => boolean) =>
    findLongest(
      workloadSpans.flatMap(span =>
        listGaps(
          history.filter(request => request.at >= span.fromMs && request.at <= span.toMs),
          isAccepted
        ).filter(isOutsideFaults)
      )
    )
  const pauses = listPauses(history).filter(isOutsideFaults)
  const longest = [
    findLongestSteadyGap(() => true),
    findLongestSteadyGap(didRequestReachDatabase),
    findLongest(pauses)
  ] as const
  return {
    longestGapMs: longest[0]?.ms ?? null,
    longestDatabaseGapMs: longest[1]?.ms ?? null,
    longestPauseMs: longest[2]?.ms ?? null,
    pauseDescription: longest[2] && describePause(longest[2]),
    atMs: findLongest(longest.filter(span => span !== undefined))?.fromMs ?? null,
    failed: pauses.map(({ request }) => request).filter(request => request.outcome !== 'ok')
  }
}
