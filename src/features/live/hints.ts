import type { FastifyInstance } from 'fastify'
import { HINT_PATH, type HintCodec, MAX_HINT_BYTES } from '../../cluster/hints/codec.ts'
import type { PrometheusMetrics } from '../../http/logging/metrics.ts'
import type { ListVersionWatcher } from '../../lists/live/watcher.ts'

/**
 * Registers the route at which peers report what they have changed. Anyone can reach it, so the response is the same
 * whether or not the hint is accepted.
 */
export function registerHintRoute(
  scope: FastifyInstance,
  { hintCodec, watcher, metrics }: { hintCodec: HintCodec; watcher: ListVersionWatcher; metrics: PrometheusMetrics }
): void {
  scope.post(HINT_PATH, { bodyLimit: MAX_HINT_BYTES }, ({ body }, reply) => {
    const hint = hintCodec.decode(typeof body === 'string' ? body : '')
    metrics.countReceivedHint(hint.status)
    if (hint.status === 'accepted') watcher.refresh(hint.topics)
    reply.status(204).send()
  })
}
