import rateLimit from '@fastify/rate-limit'
import type { FastifyInstance } from 'fastify'
import { AppError } from '../errors.ts'
import { clientNetwork } from './client-network.ts'

/**
 * Looks at links, each minute and network: nobody guesses one, and nobody keeps the database busy with it. An open list of a guest
 * looks twelve times a minute.
 */
const MAX_LOOKS = 300

/** For pages whose address opens a list to whoever has it. */
export async function linkScope(pages: FastifyInstance): Promise<void> {
  await pages.register(rateLimit, {
    max: MAX_LOOKS,
    timeWindow: 60_000,
    keyGenerator: ({ ip }) => clientNetwork(ip),
    errorResponseBuilder: (_request, { ttl }) =>
      new AppError('rate_limited', 429, 'busy', { retryAfterSeconds: Math.ceil(ttl / 1000) })
  })
  pages.addHook('onSend', async (_request, reply) => {
    // No search engine, no cache, and no site that is led to from here, is to have the address or what is there.
    reply.headers({ 'x-robots-tag': 'noindex', 'referrer-policy': 'same-origin', 'cache-control': 'no-store' })
  })
}
