import type { FastifyReply, FastifyRequest } from 'fastify'
import type { Account } from '../../accounts/login/device-token.ts'
import { clearCookie } from '../request/cookies.ts'
import { SESSION_COOKIE_NAME } from './session-cookie.ts'
import { loadSession } from './session-selection.ts'
import { hashSessionId, NO_SESSION_ID, withCurrentRequest } from './session-store.ts'

/** Returns the hash of the current session's id. Only for routes behind `requireLogin`. */
export function getCurrentSessionHash({ account, session }: FastifyRequest): string {
  if (!account) throw new Error('a route that requires login ran without a session')
  return hashSessionId(session.sessionId)
}

/**
 * Runs `action` and restores the previous session if it fails. Otherwise the library would save the new session while
 * sending the response.
 */
async function changeSession(request: FastifyRequest, action: () => Promise<void>): Promise<void> {
  const { session, isSharedComputer } = request
  try {
    await withCurrentRequest(request.account && request, action)
  } catch (error) {
    Object.assign(request, { session, isSharedComputer })
    throw error
  }
}

/**
 * Signs the account in under a fresh session id, and resolves once the session is stored. The library would save it
 * only while sending the response, too late to show an error page.
 * @param isShared whether this is a shared computer; defaults to the setting of the session being replaced
 * @throws AppError if the session could not be stored
 */
export const startLoginSession = (
  request: FastifyRequest,
  account: Account,
  isShared = request.isSharedComputer
): Promise<void> =>
  changeSession(request, async () => {
    request.isSharedComputer = isShared
    // `regenerate` would keep the session's key in the store, which must be the hash of its id.
    await request.session.destroy()
    await loadSession(request, NO_SESSION_ID)
    const { session, headers, ip } = request
    const userAgent = (headers['user-agent'] ?? '').replace(/[^\x20-\x7e]/g, '').slice(0, 255)
    Object.assign(session, {
      signedIn: { account, createdAt: Date.now() },
      device: { userAgent, address: ip.slice(0, 64) }
    })
    await withCurrentRequest(request, () => session.save())
  })

export async function endLoginSession(request: FastifyRequest, reply: FastifyReply): Promise<void> {
  await changeSession(request, () => request.session.destroy())
  clearCookie(reply, SESSION_COOKIE_NAME)
}
