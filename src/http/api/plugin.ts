import type { FastifyInstance, FastifyReply, FastifyRequest } from 'fastify'
import type { TokenService } from '../../accounts/tokens/service.ts'
import type { ServerState } from '../../cluster/server-state.ts'
import type { Config } from '../../config/config.ts'
import { parseListId, requireListAccess } from '../auth/list-access.ts'
import type { LogThrottle } from '../logging/log-throttle.ts'
import type { AccountRateLimits } from '../request/account-limits.ts'
import { createRequestErrorLogger } from '../response/error-handler.ts'
import { requireBearerToken } from './bearer.ts'
import { registerJsonBodyParser } from './bodies.ts'
import { registerIdempotencyKeyLock } from './etag-and-idempotency-headers.ts'
import { yieldDuringLongBodies } from './long-body.ts'
import { registerOpenApi } from './openapi.ts'
import { ApiProblem, buildProblemResponse, problemSchema, toApiProblem } from './problem.ts'
import { registerTokenRateLimits, requireCompatibleSchema } from './token-guards.ts'
import { registerSchemaValidation } from './validation.ts'

export const API_PREFIX = '/api/v1'

export const isApiUrl = (url: string): boolean => /^\/api\/v1(?:[/?]|$)/.test(url)

interface ApiDeps {
  config: Config
  serverState: ServerState
  tokenService: TokenService
  logThrottled: LogThrottle
  rateLimits: AccountRateLimits
  /** Registers the routes, relative to `API_PREFIX`. */
  registerRoutes: (api: FastifyInstance) => void
}

/**
 * Registers the JSON API: bearer tokens instead of cookies, and a problem response for every error. Returns a function
 * that gives the OpenAPI document once the application is ready.
 */
export async function registerApi(
  app: FastifyInstance,
  { config, serverState, tokenService, logThrottled, rateLimits, registerRoutes }: ApiDeps
): Promise<() => object> {
  let getDocument: () => object = () => ({})
  await app.register(
    async scope => {
      registerProblemHandlers(scope, logThrottled)
      registerJsonBodyParser(scope)
      // Shared caches must not store a list.
      scope.addHook('onSend', async (_request, reply) => {
        if (!reply.hasHeader('cache-control')) reply.header('cache-control', 'private, no-cache')
      })
      yieldDuringLongBodies(scope)
      scope.addSchema(problemSchema)
      getDocument = await registerOpenApi(scope)

      await scope.register(async authenticated => {
        // Registered in the scope where the routes add schemas, because a scope with its own schemas does not inherit
        // the validator.
        registerSchemaValidation(authenticated)
        requireCompatibleSchema(authenticated, serverState)
        requireBearerToken(authenticated, { tokenService })
        await registerTokenRateLimits(authenticated, { config, rateLimits })
        registerIdempotencyKeyLock(authenticated)
        requireListAccess(authenticated, { parseId: parseListId, getBasePath: id => `${API_PREFIX}/lists/${id}` })
        registerRoutes(authenticated)
      })
    },
    { prefix: API_PREFIX }
  )
  return () => getDocument()
}

/** Sends any error as an RFC 9457 problem response. */
export function sendProblem(raw: unknown, request: FastifyRequest, reply: FastifyReply): FastifyReply {
  const { body, headers } = buildProblemResponse(toApiProblem(raw), request)
  return reply.status(body.status).headers(headers).type('application/problem+json').send(body)
}

function registerProblemHandlers(scope: FastifyInstance, logThrottled: LogThrottle): void {
  const logFailure = createRequestErrorLogger(logThrottled)
  scope.setErrorHandler((raw, request, reply) => {
    // A problem that a route threw itself, such as the 502 for a recipe's site, is no failure of this server.
    if (!(raw instanceof ApiProblem)) logFailure(raw, request)
    const problem = toApiProblem(raw)
    request.errorCode = problem.code
    return sendProblem(problem, request, reply)
  })

  const routesByUrl = new Map<string, { pattern: RegExp; methods: Set<string> }>()
  scope.addHook('onRoute', ({ url, method }) => {
    const pattern = new RegExp(`^${url.replace(/:\w+/g, '[^/]+')}/?$`)
    const route = routesByUrl.get(url) ?? { pattern, methods: new Set() }
    for (const name of [method].flat()) route.methods.add(name)
    routesByUrl.set(url, route)
  })
  scope.setNotFoundHandler((request, reply) => {
    const path = request.url.split('?', 1)[0] ?? ''
    const methods = [...routesByUrl.values()]
      .filter(({ pattern }) => pattern.test(path))
      .flatMap(route => [...route.methods])
    const problem =
      methods.length === 0
        ? new ApiProblem('not_found')
        : new ApiProblem('method_not_allowed', { headers: { allow: [...new Set(methods)].sort().join(', ') } })
    request.errorCode = problem.code
    return sendProblem(problem, request, reply)
  })
}
