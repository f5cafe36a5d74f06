import type { FastifyReply, FastifyRequest } from 'fastify'
import { rawValue } from '../../shared/form-schema.ts'
import { logSecurityEvent } from '../logging/security-log.ts'
import { getFormBody } from '../request/body-parser.ts'
import { respond } from '../response/respond.ts'
import { signOut } from './session.ts'

/**
 * Has the browser forget what our scripts kept, unless the page says that taps wait in its tab, perhaps another account's. Not
 * "cookies", which would take those of other sites of the domain, the language and the message of the next page, nor "cache":
 * Chrome takes seconds for it, and no page is in it.
 */
export function clearBrowserStorage(request: FastifyRequest, reply: FastifyReply): void {
  if (rawValue(getFormBody(request), 'kept') === '') reply.header('clear-site-data', '"storage"')
}

export async function logOut(request: FastifyRequest, reply: FastifyReply): Promise<unknown> {
  const { account } = request
  if (account) {
    // What was sent is read before anything is done.
    clearBrowserStorage(request, reply)
    await signOut(request, reply)
    logSecurityEvent(request, 'logout', { account: account.id })
  }
  return respond(request, reply, {
    redirectTo: '/',
    ...(account && { flash: { kind: 'info', key: 'flash.signedOut' } })
  })
}
