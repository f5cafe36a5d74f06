import type { FastifyInstance, FastifyRequest } from 'fastify'
import type { ApiCaller, TokenService } from '../../accounts/tokens/service.ts'
import { logSecurityEvent } from '../logging/security-log.ts'
import { ApiProblem, type ApiProblemCode } from './problem.ts'

declare module 'fastify' {
  interface FastifyRequest {
    /** The API client that the bearer token authenticated. */
    caller: ApiCaller | undefined
  }
}

/** Builds the `WWW-Authenticate` value that reports a token error (RFC 6750). */
const buildChallenge = (error?: string, extraParams = '') =>
  `Bearer realm="carrinho"${error === undefined ? '' : `, error="${error}"`}${extraParams}`

/** Authenticates the request's bearer token, and logs a rejected one. Returns undefined if the request has no token. */
export async function authenticateBearer(request: FastifyRequest, tokenService: TokenService) {
  const [, token] = /^Bearer +(\S+) *$/i.exec(request.headers.authorization ?? '') ?? []
  if (token === undefined) return undefined
  const caller = await tokenService.authenticate(request.db, token)
  if ('reason' in caller) {
    const { accountId = null, tokenId } = 'accountId' in caller ? caller : {}
    logSecurityEvent(request, 'token.refused', {
      account: accountId,
      why: caller.reason,
      ...(tokenId && { token: tokenId })
    })
  }
  return caller
}

/**
 * Requires a valid bearer token on every request of this scope, with the `write` scope for writes. Cookies are ignored.
 */
export function requireBearerToken(app: FastifyInstance, { tokenService }: { tokenService: TokenService }): void {
  app.decorateRequest('caller', undefined)
  // The security log reads `request.account`, as it does for pages.
  app.decorateRequest('account', {
    getter() {
      return this.caller?.account
    }
  })

  app.addHook('onRequest', async request => {
    const caller = await authenticateBearer(request, tokenService)
    if (!caller) throw createAuthProblem('token_missing', buildChallenge())
    if ('reason' in caller) {
      const { reason } = caller
      throw createAuthProblem(
        `token_${reason}`,
        buildChallenge('invalid_token', `, error_description="the token is ${reason}"`)
      )
    }
    request.caller = caller
    const isRead = request.method === 'GET' || request.method === 'HEAD'
    if (isRead || caller.scope === 'write') return
    logSecurityEvent(request, 'token.refused', { token: caller.tokenId, why: 'scope' })
    throw createAuthProblem('wrong_scope', buildChallenge('insufficient_scope', ', scope="write"'))
  })
}

const createAuthProblem = (code: ApiProblemCode, challenge: string) =>
  new ApiProblem(code, { headers: { 'www-authenticate': challenge } })

/** Returns the authenticated API client. Only for routes behind `requireBearerToken`. */
export function getApiCaller({ caller }: FastifyRequest): ApiCaller {
  if (!caller) throw new Error('an API route ran without a token')
  return caller
}
