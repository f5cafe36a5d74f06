import { isUtf8 } from 'node:buffer'
import type { FastifyInstance, FastifyRequest } from 'fastify'
import type { TokenService } from '../../accounts/tokens/service.ts'
import { authenticateToken, decorateWithCaller } from '../../http/api/bearer.ts'
import { ApiProblem, type ApiProblemCode } from '../../http/api/problem.ts'
import { logSecurityEvent } from '../../http/logging/security-log.ts'
import { isReadRequest } from '../../http/request/context.ts'
import { toEmailLookupKey } from '../../shared/normalize-email.ts'

const unauthorizedError = (code: ApiProblemCode): ApiProblem =>
  new ApiProblem(code, {
    text: 'caldav.error.credentials',
    headers: { 'www-authenticate': 'Basic realm="carrinho", charset="UTF-8"' }
  })

function findCredentials({ headers }: FastifyRequest): { email: string; token: string } | undefined {
  const [, encoded = ''] = /^Basic +(\S+) *$/i.exec(headers.authorization ?? '') ?? []
  const bytes = Buffer.from(encoded, 'base64')
  // Python's requests ignores the challenge's charset.
  const text = bytes.toString(isUtf8(bytes) ? 'utf8' : 'latin1')
  const colon = text.lastIndexOf(':')
  return colon < 0 ? undefined : { email: text.slice(0, colon), token: text.slice(colon + 1).trim() }
}

/** Requires an account's e-mail address and one of its API tokens, with the `write` scope for writes. */
export function requireBasicToken(scope: FastifyInstance, tokenService: TokenService): void {
  decorateWithCaller(scope)
  scope.addHook('onRequest', async request => {
    const credentials = findCredentials(request)
    // Apps start without credentials, so this is no security event.
    if (!credentials) throw unauthorizedError('token_missing')
    const result = await authenticateToken(request, tokenService, credentials.token)
    if (result.status !== 'valid') throw unauthorizedError(`token_${result.status}`)
    const { caller } = result
    if (toEmailLookupKey(credentials.email) !== toEmailLookupKey(caller.account.email)) {
      logSecurityEvent(request, 'token.refused', { account: caller.account.id, token: caller.tokenId, why: 'email' })
      throw unauthorizedError('token_unknown')
    }
    request.caller = caller
    if (isReadRequest(request) || caller.scope === 'write') return
    logSecurityEvent(request, 'token.refused', { token: caller.tokenId, why: 'scope' })
    throw new ApiProblem('wrong_scope')
  })
}
