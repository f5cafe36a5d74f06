// Finds the gaps in a row of questions that are sent without waiting for each other. No page in here, so that tests load it.

interface TimedProbe {
  sentAt: number
  isSettled: boolean
  /** Undefined where no answer came. */
  arrivedAt: number | undefined
}

/** `ms` long, to `toMs`; `question` is the one that ended it. */
export interface ResponseGap<Q> {
  fromMs: number
  toMs: number
  ms: number
  failures: number
  probe: Q
}

/** Shorter than this between two good answers is the usual pace. */
const NORMAL_INTERVAL_MS = 400

/**
 * A gap lasts from the arrival of the last good answer to a question sent before the first bad one, to the first arrival
 * of a good answer after. Bad is what got no good answer, and what got it after more than `slowMs`. Questions are looked at
 * in the order of sending, as an answer that never comes is only known by its deadline.
 */
export function createGapDetector<Q extends TimedProbe>(isGood: (probe: Q) => boolean, slowMs: number) {
  let queue: Q[] = []
  let lastGoodAt: number | undefined
  let gap: { fromMs: number; failures: number } | undefined

  /** The gap that ends with this question, if one does. */
  const advance = (probe: Q): ResponseGap<Q> | undefined => {
    const { sentAt, arrivedAt } = probe
    if (arrivedAt === undefined || !isGood(probe)) {
      if (lastGoodAt !== undefined) gap ??= { fromMs: lastGoodAt, failures: 0 }
      if (gap) gap.failures += 1
      return undefined
    }
    if (lastGoodAt !== undefined && arrivedAt - sentAt > slowMs) gap ??= { fromMs: lastGoodAt, failures: 0 }
    // A later question may have been answered earlier.
    const others = queue
      .filter(other => other.isSettled && isGood(other))
      .map(other => other.arrivedAt ?? Number.POSITIVE_INFINITY)
    const toMs = Math.min(arrivedAt, ...others)
    const ended = gap && { ...gap, toMs, ms: Math.round(toMs - gap.fromMs), probe }
    gap = undefined
    lastGoodAt = Math.max(lastGoodAt ?? 0, arrivedAt)
    return ended && (ended.ms > NORMAL_INTERVAL_MS || ended.failures > 0) ? ended : undefined
  }

  return {
    /** A question was sent: an object with `sentAt`, later `isSettled`, and `arrivedAt` where it was answered. */
    add(probe: Q): void {
      queue.push(probe)
    },
    /** Gaps that are known to have ended since the last call. */
    takeEnded(): ResponseGap<Q>[] {
      const ended: ResponseGap<Q>[] = []
      while (queue[0]?.isSettled) {
        const gap = advance(queue[0])
        queue.shift()
        if (gap) ended.push(gap)
      }
      return ended
    },
    /** After a pause: what lies before is no beginning of a gap. */
    reset(): void {
      queue = []
      lastGoodAt = undefined
      gap = undefined
    }
  }
}

interface PresenceChange {
  change: 'gone' | 'back'
  name: string
}

/** A server counts as gone after this many answers in a row from others. */
const ABSENT_AFTER_RESPONSES = 12
const MIN_SHARE = 0.25

/**
 * Infers from the order of answers that a server is `gone` or `back`, which a balancer hides. Only servers that gave at
 * least `usualShare` of the answers before are reported.
 */
export function createAbsenceDetector() {
  let names: string[] = []
  const absent = new Set<string>()
  return {
    /** What changed with this answer, if anything: at most one of each. */
    recordResponse(name: string): PresenceChange[] {
      const changes: PresenceChange[] = []
      if (absent.delete(name)) changes.push({ change: 'back', name })
      names.push(name)
      names = names.slice(-2 * ABSENT_AFTER_RESPONSES)
      const before = names.slice(0, -ABSENT_AFTER_RESPONSES)
      const recent = new Set(names.slice(-ABSENT_AFTER_RESPONSES))
      if (before.length < ABSENT_AFTER_RESPONSES) return changes
      for (const other of new Set(before)) {
        const share = before.filter(responder => responder === other).length / before.length
        if (recent.has(other) || absent.has(other) || share < MIN_SHARE) continue
        absent.add(other)
        changes.push({ change: 'gone', name: other })
      }
      return changes
    },
    reset(): void {
      names = []
      absent.clear()
    }
  }
}
