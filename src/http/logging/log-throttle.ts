import type { FastifyBaseLogger } from 'fastify'

/** Kinds that are told apart within one window; what is made of a stranger's input must not fill the memory. */
const MAX_KINDS = 50

declare module 'fastify' {
  interface FastifyInstance {
    logThrottled: LogThrottle
  }
}

export interface LogThrottle {
  /** Writes the line by `write`, unless one of its `kind` was written just now: then it is counted. */
  (kind: string, write: () => void): void
  /** Writes what was counted so far. */
  flush(): void
}

/**
 * For lines that strangers can cause as many of as they like. The first of a kind is written at once; what follows is counted
 * and told in one warning each `windowMs`, for as long as it goes on.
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
