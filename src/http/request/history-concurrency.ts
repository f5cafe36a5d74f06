import type { FastifyInstance, FastifyRequest } from 'fastify'
import { createPerKeyQueue } from '../../accounts/passwords/fair-queue.ts'
import { getSignedInAccount } from '../auth/require-login.ts'

declare module 'fastify' {
  interface FastifyContextConfig {
    /**
     * The handler reads a list's history, so its concurrency is limited per account.
     * @see runWithHistoryReadLimit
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
export const runWithHistoryReadLimit = <R>(request: FastifyRequest, read: () => Promise<R>): Promise<R> =>
  historyQueue(String(getSignedInAccount(request).id), read)

/** Wraps the handler of every route with `readsHistory` that is registered afterwards in `runWithHistoryReadLimit`. */
export function registerHistoryReadLimit(app: FastifyInstance): void {
  app.addHook('onRoute', route => {
    if (!route.config?.readsHistory) return
    const { handler } = route
    route.handler = function (request, reply) {
      return runWithHistoryReadLimit(request, async () => handler.call(this, request, reply))
    }
  })
}
