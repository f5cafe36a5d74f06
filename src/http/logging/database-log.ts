import type { FastifyBaseLogger } from 'fastify'
import type { DbEventOrigin, StoreEventListener } from '../../store/events.ts'

/**
 * Discard reasons that indicate no problem: the connection reached its maximum age, or opened after it was no longer
 * needed.
 */
const ROUTINE_DISCARD_REASONS = new Set(['age', 'surplus'])

/**
 * Wraps the store's event counters so that events are also logged, with the request id or job that caused them.
 * @param getLogger returns undefined until the logger exists
 */
export function withStoreLogging(
  counters: StoreEventListener,
  getLogger: () => FastifyBaseLogger | undefined
): StoreEventListener {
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

/** Uses the same field name as the request log. Undefined fields are omitted from the log line. */
function toOriginFields(origin: DbEventOrigin | undefined): { reqId?: string | undefined; job?: string | undefined } {
  return { reqId: origin?.requestId, job: origin?.job }
}
