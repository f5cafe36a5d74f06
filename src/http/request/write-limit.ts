import rateLimit from '@fastify/rate-limit'
import type { FastifyInstance, FastifyRequest } from 'fastify'
import { AppError } from '../../shared/errors.ts'
import { getSignedInAccount } from '../auth/require-login.ts'
import { getCurrentSessionHash } from '../auth/session.ts'

/** Counts a request if it is a write. Returns the seconds to wait if it exceeds the limit, and otherwise undefined. */
export type WriteRateLimiter = (request: FastifyRequest) => Promise<number | undefined>

function getCounterKey(request: FastifyRequest): string {
  const { list, routeOptions }: Partial<FastifyRequest> = request
  // Per owner, or more links would multiply the limit. Guests must not use up the owner's own allowance.
  if (list?.guestLink !== undefined) return `guests ${list.ownerId}`
  // Per session, so that a stolen session or token cannot prevent the user from revoking it.
  if (routeOptions?.url?.startsWith('/conta/')) return `session ${getCurrentSessionHash(request)}`
  return `account ${getSignedInAccount(request).id}`
}

/**
 * Creates the per-minute write counter. Each web server counts in its own memory, because counters in the database
 * would double the writes.
 */
export async function createWriteRateLimiter(app: FastifyInstance, maxPerMinute: number): Promise<WriteRateLimiter> {
  let counter!: ReturnType<FastifyInstance['createRateLimit']>
  // Use a separate scope, or other scopes would inherit this limiter's decorators instead of getting their own.
  await app.register(async scope => {
    await scope.register(rateLimit, { global: false })
    counter = scope.createRateLimit({ max: maxPerMinute, timeWindow: 60_000, keyGenerator: getCounterKey })
  })
  return async request => {
    if (request.method === 'GET' || request.method === 'HEAD') return undefined
    const result = await counter(request)
    return !result.isAllowed && result.isExceeded ? result.ttlInSeconds : undefined
  }
}

/**
 * Rate-limits writes on pages for signed-in users or guests. Runs after the body is parsed, so that the error page can
 * preserve the form.
 */
export function registerWriteRateLimit(pages: FastifyInstance, countWrite: WriteRateLimiter): void {
  pages.addHook('preHandler', async request => {
    const retryAfterSeconds = await countWrite(request)
    if (retryAfterSeconds !== undefined) throw new AppError('rate_limited', 429, 'tooManyWrites', { retryAfterSeconds })
  })
}
