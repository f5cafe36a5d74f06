import rateLimit from '@fastify/rate-limit'
import type { FastifyInstance, FastifyRequest } from 'fastify'
import { AppError } from '../../shared/errors.ts'
import { getClientNetwork } from '../request/client-network.ts'

/**
 * The maximum number of requests per minute from one network, not counting those for verified links. This limits the
 * guessing of tokens.
 */
const MAX_UNVERIFIED_REQUESTS = 300
/**
 * The maximum number of requests per minute from one network for one verified link. An open guest page polls twelve
 * times a minute.
 */
const MAX_LINK_REQUESTS = 3000
/**
 * The maximum number of verified links held in memory. Beyond it, the least recently used one is evicted and must be
 * verified again.
 */
const MAX_VERIFIED_LINKS = 5000

/** Returns undefined on routes without a token. */
function getLinkKey({ ip, params }: FastifyRequest): string | undefined {
  const { token } = params as { token?: string }
  return token === undefined ? undefined : `${getClientNetwork(ip)} ${token}`
}

/**
 * Adds rate limits and privacy headers to the pages of guest links, invitations, reset links and the OpenID sign-in. A
 * link counts as verified for a network once a request for it from there has succeeded, so these routes must respond to
 * an unknown token with an error status.
 */
export async function registerPublicLinkGuards(pages: FastifyInstance): Promise<void> {
  const verified = new Set<string>()
  const findVerifiedKey = (request: FastifyRequest) => {
    const key = getLinkKey(request)
    return key !== undefined && verified.has(key) ? key : undefined
  }

  await pages.register(rateLimit, {
    global: false,
    timeWindow: 60_000,
    keyGenerator: request => findVerifiedKey(request) ?? getClientNetwork(request.ip),
    max: (_request, key) => (verified.has(key) ? MAX_LINK_REQUESTS : MAX_UNVERIFIED_REQUESTS),
    errorResponseBuilder: (_request, { ttl }) =>
      new AppError('rate_limited', 429, 'tooManyRequests', { retryAfterSeconds: Math.ceil(ttl / 1000) })
  })
  // Runs after the body is parsed, so that the error page can preserve the form, and before the token is looked up.
  pages.addHook('preHandler', pages.rateLimit())

  pages.addHook('onSend', async (request, reply) => {
    // Keep the URL and the content away from search engines, caches and linked sites.
    reply.headers({ 'x-robots-tag': 'noindex', 'referrer-policy': 'same-origin', 'cache-control': 'no-store' })
    const key = getLinkKey(request)
    if (key === undefined || reply.statusCode >= 400) return
    verified.delete(key)
    verified.add(key)
    const [oldest = ''] = verified
    if (verified.size > MAX_VERIFIED_LINKS) verified.delete(oldest)
  })
}
