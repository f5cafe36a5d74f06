// Chooses among a request's session cookies. The library supports only one cookie name and value, and clears a cookie
// that it cannot read, which may belong to another carrinho on this host, as cookies ignore ports. So it is given only
// the first verified id, and the others are loaded afterwards.

import type { FastifyRequest } from 'fastify'
import { SESSION_COOKIE_NAME } from './session-cookie.ts'
import { isSharedId, NO_SESSION_ID, withCurrentRequest } from './session-store.ts'

export function passFirstIdToLibrary(request: FastifyRequest, runLibraryHook: () => void): void {
  request.isSharedComputer = request.verifiedSessionIds.some(({ id }) => isSharedId(id))
  const [first] = request.verifiedSessionIds
  const shouldLoad = first !== undefined && !request.outage
  request.cookies = shouldLoad ? { [SESSION_COOKIE_NAME]: first.id } : {}
  withCurrentRequest(shouldLoad ? request : undefined, runLibraryHook)
}

/** Replaces the request's session. For `NO_SESSION_ID`, it gets a new one that is not stored. */
export const loadSession = (request: FastifyRequest, id: string): Promise<void> =>
  new Promise<void>((resolve, reject) => {
    withCurrentRequest(request, () =>
      request.server.decryptSession(id, request, error => (error ? reject(error) : resolve()))
    )
  })

/** Looks up every verified session id, so that the cookie of an ended session cannot hide an active one. */
async function findLive(request: FastifyRequest) {
  const live = []
  for (const [index, verifiedId] of request.verifiedSessionIds.entries()) {
    if (index > 0) await loadSession(request, verifiedId.id)
    if (request.outage) return undefined
    const { account, session } = request
    if (account) live.push({ accountId: account.id, session, verifiedId })
  }
  const hostOnly = live.filter(({ verifiedId }) => verifiedId.hasHostPrefix)
  const [first, ...others] = hostOnly.length > 0 ? hostOnly : live
  // Sessions of several accounts mean that a cookie was planted. It is unknown which, so none is accepted.
  return others.some(({ accountId }) => accountId !== first?.accountId) ? undefined : first
}

/** Runs after the library's hook, and leaves the request with its active session or with none. */
export async function selectSession(request: FastifyRequest): Promise<void> {
  // Otherwise the library would clear an ended session's cookie, under a name that another carrinho may use.
  request.cookies = {}
  const found = await findLive(request)
  if (request.outage) return
  if (found) {
    request.session = found.session
    request.isSharedComputer = isSharedId(found.verifiedId.id)
    request.verifiedSessionIds = [found.verifiedId]
  } else if (request.account) await loadSession(request, NO_SESSION_ID)
}
