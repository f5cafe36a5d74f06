import type { FastifyInstance, FastifyRequest } from 'fastify'
import { createPerKeyQueue } from '../../accounts/passwords/fair-queue.ts'
import { getAccount } from '../auth/require-login.ts'

declare module 'fastify' {
  interface FastifyContextConfig {
    /**
     * The handler reads a list's history, so its concurrency is limited per account.
     * @see queueHistoryRead
     */
    readsHistory?: true
  }
}

/** A history read can load a change of 10,000 items, so one account must not run many at once. */
const historyQueue = createPerKeyQueue(2)

/**
 * Runs a history read once the account has fewer than two running on this server.
 * @throws AppError busy
 */
export const queueHistoryRead = <R>(request: FastifyRequest, read: () => Promise<R>): Promise<R> =>
  historyQueue(String(getAccount(request).id), read)

/** Wraps the handler of every route with `readsHistory` that is registered afterwards in `queueHistoryRead`. */
export function registerHistoryQueue(app: FastifyInstance): void {
  app.addHook('onRoute', route => {
    if (!route.config?.readsHistory) return
    const { handler } = route
    route.handler = function (request, reply) {
      return queueHistoryRead(request, async () => handler.call(this, request, reply))
    }
  })
}
