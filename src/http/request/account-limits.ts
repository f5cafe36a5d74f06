import rateLimit from '@fastify/rate-limit'
import type { FastifyInstance, FastifyRequest } from 'fastify'
import type { Config } from '../../config/config.ts'
import { AppError } from '../../shared/errors.ts'
import { getCurrentSessionHash } from '../auth/login-session.ts'
import { getSignedInAccount } from '../auth/require-login.ts'
import { isReadRequest } from './context.ts'

/** Counts a request. Returns the seconds to wait if it exceeds the limit, and otherwise undefined. */
type RequestCounter = (request: FastifyRequest) => Promise<number | undefined>

export interface AccountRateLimits {
  countWrite: RequestCounter
  countPageRead: RequestCounter
}

function getCounterKey(request: FastifyRequest): string {
  const { list, routeOptions }: Partial<FastifyRequest> = request
  // Per owner, or more links would multiply the limit. Guests must not use up the owner's own allowance.
  if (list?.guestLink !== undefined) return `guests ${list.ownerId}`
  // Per session, so that a stolen session or token cannot prevent the user from revoking it.
  if (/^\/conta(\/|$)/.test(routeOptions?.url ?? '')) return `session ${getCurrentSessionHash(request)}`
  return `account ${getSignedInAccount(request).id}`
}

async function createCounter(app: FastifyInstance, maxPerMinute: number): Promise<RequestCounter> {
  let counter!: ReturnType<FastifyInstance['createRateLimit']>
  // Use a separate scope, or other scopes would inherit this limiter's decorators instead of getting their own.
  await app.register(async scope => {
    await scope.register(rateLimit, { global: false })
    counter = scope.createRateLimit({ max: maxPerMinute, timeWindow: 60_000, keyGenerator: getCounterKey })
  })
  return async request => {
    const result = await counter(request)
    return !result.isAllowed && result.isExceeded ? result.ttlInSeconds : undefined
  }
}

/**
 * Creates the per-minute counters. Each web server counts in its own memory, because counters in the database would add
 * a write to every request.
 */
export async function createAccountRateLimits(
  app: FastifyInstance,
  { writeLimit, pageLimit }: Config
): Promise<AccountRateLimits> {
  return { countWrite: await createCounter(app, writeLimit), countPageRead: await createCounter(app, pageLimit) }
}

/**
 * Rate-limits the pages of signed-in users or guests. Runs after the body is parsed, so that the error page can
 * preserve a form.
 */
export function registerAccountRateLimits(pages: FastifyInstance, limits: AccountRateLimits): void {
  pages.addHook('preHandler', async request => {
    const isRead = isReadRequest(request)
    const retryAfterSeconds = await (isRead ? limits.countPageRead(request) : limits.countWrite(request))
    if (retryAfterSeconds === undefined) return
    throw new AppError('rate_limited', 429, isRead ? 'tooManyPages' : 'tooManyWrites', { retryAfterSeconds })
  })
}
