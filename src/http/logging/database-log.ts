import type { FastifyBaseLogger } from 'fastify'
import type { EventOrigin, StoreEvents } from '../../store/events.ts'

/** Reasons that tell of no trouble: a connection's time was up, or one came late and was not needed any more. */
const ROUTINE_DISCARD_REASONS = new Set(['age', 'surplus'])

/**
 * Counts the store's events and logs each in one line, with the id of the request whose session met it.
 * @param log undefined until there is one
 */
export function withStoreLogging(counters: StoreEvents, getLogger: () => FastifyBaseLogger | undefined): StoreEvents {
  return {
    ...counters,
    retried(cause, origin) {
      counters.retried(cause, origin)
      getLogger()?.info({ ...toOriginFields(origin), cause }, 'retrying database operation')
    },
    unknownOutcomeResolved(origin) {
      counters.unknownOutcomeResolved(origin)
      getLogger()?.info(toOriginFields(origin), 'resolved commit with unknown outcome')
    },
    causalReadTimedOut(node, origin) {
      counters.causalReadTimedOut(node, origin)
      getLogger()?.info({ ...toOriginFields(origin), node }, 'causal read timed out')
    },
    connectionDiscarded(reason, node, origin) {
      counters.connectionDiscarded(reason, node, origin)
      getLogger()?.[ROUTINE_DISCARD_REASONS.has(reason) ? 'debug' : 'info'](
        { ...toOriginFields(origin), reason, node },
        'connection discarded'
      )
    },
    storageFull(cause, origin) {
      counters.storageFull(cause, origin)
      getLogger()?.warn({ ...toOriginFields(origin), cause }, 'write failed: database storage is full')
    },
    readOnly(cause, origin) {
      counters.readOnly(cause, origin)
      getLogger()?.info({ ...toOriginFields(origin), cause }, 'write failed: all database nodes are read-only')
    },
    nodeUnresponsive(node) {
      counters.nodeUnresponsive(node)
      getLogger()?.warn({ node }, 'database node unresponsive, closing its connections')
    }
  }
}

/** As in the lines about requests. What is undefined is left out of the line. */
function toOriginFields(origin: EventOrigin | undefined): { reqId?: string | undefined; job?: string | undefined } {
  return { reqId: origin?.requestId, job: origin?.job }
}
