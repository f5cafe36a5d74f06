import type { RequestRecord } from '../workload/history.ts'

export interface ServiceGap {
  /** Unix time of the last good answer before it. */
  fromMs: number
  toMs: number
  ms: number
}

/** A web server answered, and it had an answer of a database node too. */
export const hasDatabaseNode = (request: RequestRecord) => request.node !== undefined

/** Unix time in milliseconds. */
export interface TimeSpan {
  fromMs: number
  toMs: number
}

export const doSpansOverlap = (a: TimeSpan, b: TimeSpan) => a.toMs >= b.fromMs && a.fromMs <= b.toMs

/** Every time between two good answers to the probe, and that after the last one if more were sent. Times are those at which answers arrived. */
function listGaps(history: readonly RequestRecord[], isAccepted: (request: RequestRecord) => boolean): ServiceGap[] {
  const probes = history.filter(request => request.what === 'probe')
  const responseTimes = probes
    .filter(request => request.outcome === 'ok' && isAccepted(request))
    .map(request => request.at + request.ms)
  // An outage that lasts until the end of the history has no answer after it.
  return findGaps(
    responseTimes,
    probes.reduce((latest, { at }) => Math.max(latest, at), 0)
  )
}

/** Every time between two of these, and that from the last one to when the last attempt began. */
export function findGaps(times: readonly number[], lastAttempt: number): ServiceGap[] {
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
 * The longest time without a good answer to a probe that touches the window. Undefined when no probe was answered in or around it.
 * @param isGood what a good answer must have besides
 */
export function findLongestGap(
  history: readonly RequestRecord[],
  windowFromMs: number,
  windowToMs: number,
  isAccepted: (request: RequestRecord) => boolean = () => true
): ServiceGap | undefined {
  const window = { fromMs: windowFromMs, toMs: windowToMs }
  return findLongest(listGaps(history, isAccepted).filter(gap => doSpansOverlap(gap, window)))
}

interface Pause extends TimeSpan {
  ms: number
  who: string
  what: RequestRecord['what']
  request: RequestRecord
}

/** For each of the customers' requests how long its action had taken by its end, repetitions included. */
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

/** The longest time any customer had to wait for one action, repetitions included, among those that touch the window. */
export function findLongestPause(history: readonly RequestRecord[], windowFromMs: number, windowToMs: number) {
  const window = { fromMs: windowFromMs, toMs: windowToMs }
  const longest = findLongest(listPauses(history).filter(pause => doSpansOverlap(pause, window)))
  return longest && { fromMs: longest.fromMs, ms: longest.ms, who: longest.who, what: longest.what }
}

export interface SteadyStateStats {
  /** Longest gap of the probe, the same for answers that name a database node, and a customer's longest wait; null where nothing was measured. */
  longestGapMs: number | null
  longestDatabaseGapMs: number | null
  longestPauseMs: number | null
  /** When the longest of the three began. */
  atMs: number | null
  failed: RequestRecord[]
}

/**
 * What was noticed while nothing was broken: gaps and waits that touch no fault.
 * @param watched the times at which customers shopped; between them nobody asked, which is no gap
 */
export function findGapsOutsideFaults(
  history: readonly RequestRecord[],
  workloadSpans: readonly TimeSpan[],
  faults: readonly TimeSpan[]
): SteadyStateStats {
  const isOutsideFaults = (span: TimeSpan) => !faults.some(fault => doSpansOverlap(span, fault))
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
    findLongestSteadyGap(hasDatabaseNode),
    findLongest(pauses)
  ] as const
  return {
    longestGapMs: longest[0]?.ms ?? null,
    longestDatabaseGapMs: longest[1]?.ms ?? null,
    longestPauseMs: longest[2]?.ms ?? null,
    atMs: findLongest(longest.filter(span => span !== undefined))?.fromMs ?? null,
    failed: pauses.map(({ request }) => request).filter(request => request.outcome !== 'ok')
  }
}
