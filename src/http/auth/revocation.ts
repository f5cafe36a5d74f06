// Tells a device that its session was revoked, so that it deletes its offline copies (web/shared/revocation.ts). A
// device whose session has merely expired keeps them.

import type { FastifyInstance } from 'fastify'
import type { AccountStore } from '../../accounts/store.ts'
import { hashSessionId } from './session-store.ts'

declare module 'fastify' {
  interface FastifyRequest {
    /** Whether the request came without an active session, and with the cookie of a revoked one. */
    isSessionRevoked: boolean
  }
}

/**
 * Must follow the selection of the session. The cookie is never cleared, so every response repeats the signal until the
 * next login: any of them may be lost, or be a redirect, whose headers no script can read.
 */
export function registerRevocationSignal(app: FastifyInstance, { store }: { store: AccountStore }): void {
  app.decorateRequest('isSessionRevoked', false)

  app.addHook('onRequest', async (request, reply) => {
    if (request.account || request.outage || request.verifiedSessionIds.length === 0) return
    const idHashes = request.verifiedSessionIds.map(({ id }) => hashSessionId(id))
    try {
      request.isSessionRevoked = (await store.sessions.findRevoked(request.db, idHashes)).length > 0
    } catch (error) {
      request.outage = error
    }
    if (!request.isSessionRevoked) return
    reply.header('x-carrinho-session', 'revoked')
    // Pictures are in the HTTP cache, which no script can clear. Chrome may hold the response for seconds meanwhile, so
    // this waits for the login page, where the device ends up.
    const isNavigation = request.method === 'GET' && request.headers['sec-fetch-mode'] === 'navigate'
    if (isNavigation && request.routeOptions.url === '/login') reply.header('clear-site-data', '"cache"')
  })
}
