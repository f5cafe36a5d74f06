import rateLimit from '@fastify/rate-limit'
import type { FastifyInstance, FastifyReply, FastifyRequest } from 'fastify'
import type { Tokens } from '../../accounts/tokens/service.ts'
import type { Lifecycle } from '../../cluster/server-state.ts'
import type { Config } from '../../config/config.ts'
import { databaseUnavailable } from '../../shared/errors.ts'
import { listDoor, parseListId } from '../auth/list-access.ts'
import type { FloodLog } from '../logging/log-throttle.ts'
import type { WriteCounter } from '../request/write-limit.ts'
import { failureLog } from '../response/error-handler.ts'
import { bearer, getCaller } from './bearer.ts'
import { bodies } from './bodies.ts'
import { document } from './openapi.ts'
import { describeProblem, Problem, problemSchema, toProblem } from './problem.ts'
import { refuseInProgress } from './request.ts'
import { validation } from './validation.ts'

export const API = '/api/v1'

export const isOfApi = (url: string): boolean => /^\/api\/v1(?:[/?]|$)/.test(url)

interface ApiParts {
  config: Config
  lifecycle: Lifecycle
  tokens: Tokens
  flood: FloodLog
  countWrite: WriteCounter
  /** Adds the routes, below API. */
  routes: (api: FastifyInstance) => void
}

/**
 * What programs speak to: a token with each request, no cookie, JSON in and out, a problem for whatever goes wrong. Returns
 * what is said of it all, once the application is ready.
 */
export async function api(
  app: FastifyInstance,
  { config, lifecycle, tokens, flood, countWrite, routes }: ApiParts
): Promise<() => object> {
  let described: () => object = () => ({})
  await app.register(
    async scope => {
      problems(scope, flood)
      bodies(scope)
      // No shared cache may keep a list.
      scope.addHook('onSend', async (_request, reply) => {
        if (!reply.hasHeader('cache-control')) reply.header('cache-control', 'private, no-cache')
      })
      scope.addSchema(problemSchema)
      described = await document(scope)

      await scope.register(async authorised => {
        // Here, where the routes add schemas: a scope with schemas of its own does not inherit it.
        validation(authorised)
        authorised.addHook('onRequest', async () => {
          // On another schema even a token may not be what it seems.
          if (!lifecycle.isSchemaFit) throw databaseUnavailable(new Error('this release cannot serve on the schema'))
        })
        bearer(authorised, { tokens })
        // Counted by each server for itself: a table of counters would cost every read of the API a write.
        await authorised.register(rateLimit, {
          max: config.apiLimit,
          timeWindow: 60_000,
          enableDraftSpec: true,
          keyGenerator: request => getCaller(request).tokenId,
          errorResponseBuilder: (_request, { ttl, max }) =>
            new Problem('rate_limited', { params: { max, wait: Math.ceil(ttl / 1000) } })
        })
        // After the token's own limit, so that one runaway client does not use up the account's.
        authorised.addHook('preParsing', async request => {
          const wait = await countWrite(request)
          if (wait === undefined) return
          throw new Problem('rate_limited', {
            text: 'tooManyWrites.api',
            params: { max: config.writeLimit, wait },
            headers: { 'retry-after': String(wait) }
          })
        })
        refuseInProgress(authorised)
        listDoor(authorised, { readId: parseListId, baseOf: id => `${API}/lists/${id}` })
        routes(authorised)
      })
    },
    { prefix: API }
  )
  return () => described()
}

/** The one way from whatever went wrong to its answer. */
export function answerProblem(raw: unknown, request: FastifyRequest, reply: FastifyReply): FastifyReply {
  const { body, headers } = describeProblem(toProblem(raw), request)
  return reply.status(body.status).headers(headers).type('application/problem+json').send(body)
}

function problems(scope: FastifyInstance, flood: FloodLog): void {
  const noteFailure = failureLog(flood)
  scope.setErrorHandler((raw, request, reply) => {
    noteFailure(raw, request)
    const problem = toProblem(raw)
    request.refusal = problem.code
    return answerProblem(problem, request, reply)
  })

  const known = new Map<string, { pattern: RegExp; methods: Set<string> }>()
  scope.addHook('onRoute', ({ url, method }) => {
    const pattern = new RegExp(`^${url.replace(/:\w+/g, '[^/]+')}/?$`)
    const route = known.get(url) ?? { pattern, methods: new Set() }
    for (const one of [method].flat()) route.methods.add(one)
    known.set(url, route)
  })
  scope.setNotFoundHandler((request, reply) => {
    const path = request.url.split('?', 1)[0] ?? ''
    const methods = [...known.values()].filter(({ pattern }) => pattern.test(path)).flatMap(it => [...it.methods])
    const problem =
      methods.length === 0
        ? new Problem('not_found')
        : new Problem('method_not_allowed', { headers: { allow: [...new Set(methods)].sort().join(', ') } })
    request.refusal = problem.code
    return answerProblem(problem, request, reply)
  })
}
