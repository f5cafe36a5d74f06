import type { FastifyInstance, FastifyReply, FastifyRequest } from 'fastify'
import { createPerKeyQueue } from '../../shared/fair-queue.ts'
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

/** Resolves when the response has been sent or its connection has closed. Call it before the response is sent. */
export function waitUntilSent({ raw: response, request: { socket } }: FastifyReply): Promise<void> {
  return new Promise(resolve => {
    if (socket.destroyed) return resolve()
    const onClose = () => {
      socket.off('close', onClose)
      resolve()
    }
    response.once('close', onClose)
    // A pipelined response that is still waiting for its socket emits no event.
    socket.once('close', onClose)
  })
}

/**
 * Wraps the handler of every route with `readsHistory` that is registered afterwards in `runWithHistoryReadLimit`. A
 * request counts until its response has been sent, because the body stays in memory until then.
 */
export function registerHistoryReadLimit(app: FastifyInstance): void {
  app.addHook('onRoute', route => {
    if (!route.config?.readsHistory) return
    const { handler } = route
    route.handler = function (request, reply) {
      return new Promise((resolve, reject) => {
        runWithHistoryReadLimit(request, async () => {
          const sent = waitUntilSent(reply)
          resolve(await handler.call(this, request, reply))
          await sent
        }).catch(reject)
      })
    }
  })
}
