import type { FastifyBaseLogger } from 'fastify'

/** The maximum number of message kinds tracked per window. Kinds derived from client input must not exhaust memory. */
const MAX_KINDS = 50

declare module 'fastify' {
  interface FastifyInstance {
    logThrottled: LogThrottle
  }
}

export interface LogThrottle {
  /** Calls `write`, unless a message of this `kind` was logged recently. In that case the message is only counted. */
  (kind: string, write: () => void): void
  /** Logs the counts of the messages suppressed so far. */
  flush(): void
}

/**
 * Creates a throttle for log messages that any client can trigger at will. The first message of a kind is logged
 * immediately. Further ones are counted, and reported in one warning per `windowMs` until they stop.
 */
export function createLogThrottle(log: FastifyBaseLogger, windowMs = 1000): LogThrottle {
  const counts = new Map<string, number>()
  let timer: NodeJS.Timeout | undefined

  const flush = () => {
    for (const [kind, suppressed] of counts) {
      if (suppressed === 0) counts.delete(kind)
      else {
        log.warn({ kind, more: suppressed }, 'similar log messages suppressed')
        counts.set(kind, 0)
      }
    }
    timer = undefined
    if (counts.size > 0) timer = setTimeout(flush, windowMs).unref()
  }

  const logThrottled = (requestedKind: string, write: () => void) => {
    const kind = counts.has(requestedKind) || counts.size < MAX_KINDS ? requestedKind : 'others'
    const count = counts.get(kind)
    counts.set(kind, count === undefined ? 0 : count + 1)
    if (count === undefined) write()
    timer ??= setTimeout(flush, windowMs).unref()
  }
  return Object.assign(logThrottled, {
    flush() {
      clearTimeout(timer)
      flush()
      clearTimeout(timer)
    }
  })
}
