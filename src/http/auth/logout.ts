import type { FastifyReply, FastifyRequest } from 'fastify'
import { rawValue } from '../../shared/form-schema.ts'
import { logSecurityEvent } from '../logging/security-log.ts'
import { getFormBody } from '../request/body-parser.ts'
import { sendRedirect } from '../response/respond.ts'
import { endLoginSession } from './login-session.ts'

/**
 * Sends `Clear-Site-Data: "storage"`, unless the form reports unsent changes in its tab, which may be another
 * account's. "cookies" is left out because it would also clear other sites of the domain, the language and the flash
 * message. "cache" is left out because Chrome takes seconds to clear it, and it holds no pages.
 */
export function setClearSiteDataHeader(request: FastifyRequest, reply: FastifyReply): void {
  if (rawValue(getFormBody(request), 'kept') === '') reply.header('clear-site-data', '"storage"')
}

export async function handleLogoutRequest(request: FastifyRequest, reply: FastifyReply): Promise<unknown> {
  const { account } = request
  if (account) {
    // Read the form first, so that an invalid body fails before the session ends.
    setClearSiteDataHeader(request, reply)
    await endLoginSession(request, reply)
    logSecurityEvent(request, 'logout', { account: account.id })
  }
  return sendRedirect(reply, {
    redirectTo: '/',
    ...(account && { flash: { kind: 'info', key: 'flash.signedOut' } })
  })
}
