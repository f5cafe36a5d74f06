import type { FastifyReply, FastifyRequest } from 'fastify'
import { rawValue } from '../../shared/form-schema.ts'
import { logSecurityEvent } from '../logging/security-log.ts'
import { getFormBody } from '../request/body-parser.ts'
import { respond } from '../response/respond.ts'
import { signOut } from './session.ts'

/**
 * Sends `Clear-Site-Data: "storage"`, unless the form reports unsent changes in its tab, which may be another
 * account's. "cookies" is left out because it would also clear other sites of the domain, the language and the flash
 * message. "cache" is left out because Chrome takes seconds to clear it, and it holds no pages.
 */
export function clearBrowserStorage(request: FastifyRequest, reply: FastifyReply): void {
  if (rawValue(getFormBody(request), 'kept') === '') reply.header('clear-site-data', '"storage"')
}

export async function logOut(request: FastifyRequest, reply: FastifyReply): Promise<unknown> {
  const { account } = request
  if (account) {
    // Read the form first, so that an invalid body fails before the session ends.
    clearBrowserStorage(request, reply)
    await signOut(request, reply)
    logSecurityEvent(request, 'logout', { account: account.id })
  }
  return respond(request, reply, {
    redirectTo: '/',
    ...(account && { flash: { kind: 'info', key: 'flash.signedOut' } })
  })
}
