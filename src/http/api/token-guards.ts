// The hooks around the authentication of a scope whose clients use API tokens.

import rateLimit from '@fastify/rate-limit'
import type { FastifyInstance } from 'fastify'
import type { ServerState } from '../../cluster/server-state.ts'
import type { Config } from '../../config/config.ts'
import { databaseUnavailableError } from '../../shared/errors.ts'
import type { AccountRateLimits } from '../request/account-limits.ts'
import { isReadRequest } from '../request/context.ts'
import { getApiCaller } from './bearer.ts'
import { ApiProblem } from './problem.ts'

export function requireCompatibleSchema(scope: FastifyInstance, serverState: ServerState): void {
  scope.addHook('onRequest', async () => {
    // On an incompatible schema, even the token's row could be misread.
    const { schemaProblem } = serverState
    if (schemaProblem) throw databaseUnavailableError(new Error(schemaProblem))
  })
}

/** Limits each token's requests in this scope, and counts writes against the account's limit. */
export async function registerTokenRateLimits(
  scope: FastifyInstance,
  { config, rateLimits }: { config: Config; rateLimits: AccountRateLimits }
): Promise<void> {
  // Each server counts separately: counters in the database would add a write to every API read.
  await scope.register(rateLimit, {
    max: config.apiLimit,
    timeWindow: 60_000,
    enableDraftSpec: true,
    keyGenerator: request => getApiCaller(request).tokenId,
    errorResponseBuilder: (_request, { ttl, max }) =>
      new ApiProblem('rate_limited', { params: { max, wait: Math.ceil(ttl / 1000) } })
  })
  // After the token's own limit, so that one runaway client does not use up the account's.
  scope.addHook('preParsing', async request => {
    if (isReadRequest(request)) return
    const waitSeconds = await rateLimits.countWrite(request)
    if (waitSeconds === undefined) return
    throw new ApiProblem('rate_limited', {
      text: 'tooManyWrites.api',
      params: { max: config.writeLimit, wait: waitSeconds },
      headers: { 'retry-after': String(waitSeconds) }
    })
  })
}
