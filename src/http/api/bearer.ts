import type { FastifyInstance, FastifyRequest } from 'fastify'
import type { ApiCaller, TokenService } from '../../accounts/tokens/service.ts'
import { logSecurityEvent } from '../logging/security-log.ts'
import { isReadRequest } from '../request/context.ts'
import { ApiProblem, type ApiProblemCode } from './problem.ts'

declare module 'fastify' {
  interface FastifyRequest {
    /** The API client that a token authenticated. */
    caller: ApiCaller | undefined
  }
}

/** Builds the `WWW-Authenticate` value that reports a token error (RFC 6750). */
const buildChallenge = (error?: string, extraParams = '') =>
  `Bearer realm="carrinho"${error === undefined ? '' : `, error="${error}"`}${extraParams}`

export async function authenticateBearer(request: FastifyRequest, tokenService: TokenService) {
  const [, token] = /^Bearer +(\S+) *$/i.exec(request.headers.authorization ?? '') ?? []
  if (token === undefined) return { status: 'missing' } as const
  return authenticateToken(request, tokenService, token)
}

/** Authenticates an API token, and logs a rejected one. */
export async function authenticateToken(request: FastifyRequest, tokenService: TokenService, token: string) {
  const result = await tokenService.authenticate(request.db, token)
  switch (result.status) {
    case 'valid':
      return result
    case 'mistyped':
    case 'unknown':
      logSecurityEvent(request, 'token.refused', { account: null, why: result.status })
      return result
    case 'expired':
    case 'revoked':
      logSecurityEvent(request, 'token.refused', {
        account: result.accountId,
        why: result.status,
        token: result.tokenId
      })
      return result
  }
}

export function decorateWithCaller(app: FastifyInstance): void {
  app.decorateRequest('caller', undefined)
  // The security log reads `request.account`, as it does for pages.
  app.decorateRequest('account', {
    getter() {
      return this.caller?.account
    }
  })
}

/**
 * Requires a valid bearer token on every request of this scope, with the `write` scope for writes. Cookies are ignored.
 */
export function requireBearerToken(app: FastifyInstance, { tokenService }: { tokenService: TokenService }): void {
  decorateWithCaller(app)
  app.addHook('onRequest', async request => {
    const result = await authenticateBearer(request, tokenService)
    if (result.status === 'missing') throw createAuthProblem('token_missing', buildChallenge())
    if (result.status !== 'valid') {
      const challenge = buildChallenge('invalid_token', `, error_description="the token is ${result.status}"`)
      throw createAuthProblem(`token_${result.status}`, challenge)
    }
    const { caller } = result
    request.caller = caller
    if (isReadRequest(request) || caller.scope === 'write') return
    logSecurityEvent(request, 'token.refused', { token: caller.tokenId, why: 'scope' })
    throw createAuthProblem('wrong_scope', buildChallenge('insufficient_scope', ', scope="write"'))
  })
}

const createAuthProblem = (code: ApiProblemCode, challenge: string) =>
  new ApiProblem(code, { headers: { 'www-authenticate': challenge } })

/** Returns the authenticated API client. Only for routes that require a token. */
export function getApiCaller({ caller }: FastifyRequest): ApiCaller {
  if (!caller) throw new Error('an API route ran without a token')
  return caller
}
