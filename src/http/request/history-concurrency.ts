import type { FastifyInstance, FastifyRequest } from 'fastify'
import { createPerKeyQueue } from '../../accounts/passwords/fair-queue.ts'
import { getAccount } from '../auth/require-login.ts'

declare module 'fastify' {
  interface FastifyContextConfig {
    /** The handler reads the history of a list, and runs in the account's turn. @see inHistoryTurn */
    readsHistory?: true
  }
}

/** A read of the history can hold a change of 10,000 items, so one account must not run many at once. */
const historyQueue = createPerKeyQueue(2)

/** Runs a read of the history when the account has fewer than two running on this server. @throws AppError busy */
export const queueHistoryRead = <R>(request: FastifyRequest, read: () => Promise<R>): Promise<R> =>
  historyQueue(String(getAccount(request).id), read)

/** Applies `readsHistory` to the routes that are added afterwards. */
export function registerHistoryQueue(app: FastifyInstance): void {
  app.addHook('onRoute', route => {
    if (!route.config?.readsHistory) return
    const { handler } = route
    route.handler = function (request, reply) {
      return queueHistoryRead(request, async () => handler.call(this, request, reply))
    }
  })
}
