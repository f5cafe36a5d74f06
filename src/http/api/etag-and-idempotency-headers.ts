import { setTimeout as sleep } from 'node:timers/promises'
import type { FastifyInstance, FastifyReply, FastifyRequest } from 'fastify'
import Type from 'typebox'
import { matchesIfNoneMatch, parseEtags } from '../response/etags.ts'
import { getApiCaller } from './bearer.ts'
import { ApiProblem } from './problem.ts'

declare module 'fastify' {
  interface FastifyContextConfig {
    /** The route stores nothing although it is a POST, so its requests need no key and do not wait for each other. */
    ignoresIdempotencyKey?: true
  }
}

const idempotencyKeySchema = Type.String({
  pattern: '^("[!#-~]{1,200}"|[!#-~]{1,200})$',
  description:
    'A key chosen by the client, such as a UUID. A request that is retried with the same key is applied only once; a different request with that key is rejected.',
  examples: ['8a7d4c0e-3f5b-4c3a-9a57-0c5f0a1f7d11']
})
const etagHeaderSchema = (description: string) => Type.String({ description, examples: ['"12"'] })

export const IDEMPOTENCY_KEY_HEADER = { 'Idempotency-Key': idempotencyKeySchema }

export const IF_MATCH_HEADERS = {
  optional: {
    'If-Match': Type.Optional(etagHeaderSchema('Applies the request only if the current ETag is one of these.'))
  },
  required: {
    'If-Match': etagHeaderSchema('The ETag that the client last read, or `*` to apply the request unconditionally.')
  }
}

export const IF_NONE_MATCH_HEADER = {
  'If-None-Match': Type.Optional(etagHeaderSchema('An ETag. If it still matches, the response is 304.'))
}

/** Returns the `Idempotency-Key` header without its optional quotes. */
export function getIdempotencyKey({ headers }: FastifyRequest): string {
  const header = String(headers['idempotency-key'])
  return header.startsWith('"') ? header.slice(1, -1) : header
}

export const formatVersionEtag = (version: number): string => `"${version}"`

/**
 * Parses `If-Match` into the acceptable versions. Returns no condition for `*` or a missing header, and the impossible
 * version -1 if no tag is a version.
 */
export function parseIfMatch({ headers }: FastifyRequest): { ifVersions?: number[] } {
  const tags = parseEtags(headers['if-match'] ?? '*')
  if (tags === '*') return {}
  const versions = tags.flatMap(tag => /^"(\d{1,15})"$/.exec(tag)?.[1] ?? []).map(Number)
  return { ifVersions: versions.length > 0 ? versions : [-1] }
}

/** Sends `body` with `version` as its ETag, or 304 if `If-None-Match` matches. */
export function sendWithEtag(
  request: FastifyRequest,
  reply: FastifyReply,
  version: number,
  body: object
): FastifyReply {
  const etag = formatVersionEtag(version)
  reply.header('etag', etag)
  return matchesIfNoneMatch(request, etag) ? reply.status(304).send() : reply.send(body)
}

/** Sets the `Idempotency-Replayed` header if the request had already been applied. */
export function setHeaderIfReplayed(reply: FastifyReply, status: 'applied' | 'replayed'): FastifyReply {
  return status === 'replayed' ? reply.header('idempotency-replayed', 'true') : reply
}

/** How long a retry waits for the original request to finish. */
const IN_PROGRESS_WAIT_MS = 2000
const RETRY_AFTER_SECONDS = 1

/**
 * Makes a write wait while another with the same account and idempotency key is in progress on this server. Usually it
 * then replays the first one's response, so the client does not notice a load balancer's retry. If the first one takes
 * too long, the second gets `in_progress`. Across web servers, the database blocks the second request instead.
 */
export function registerIdempotencyKeyLock(api: FastifyInstance): void {
  const inProgress = new Map<string, Promise<void>>()
  const releases = new WeakMap<FastifyRequest, () => void>()

  api.addHook('preHandler', async request => {
    if (request.method === 'GET' || request.method === 'HEAD' || request.routeOptions.config.ignoresIdempotencyKey)
      return
    const accountKey = `${getApiCaller(request).account.id} ${getIdempotencyKey(request)}`
    let timeout: Promise<string> | undefined
    for (let earlier = inProgress.get(accountKey); earlier !== undefined; earlier = inProgress.get(accountKey)) {
      timeout ??= sleep(IN_PROGRESS_WAIT_MS, 'timeout', { ref: false })
      if ((await Promise.race([earlier, timeout])) === 'timeout') {
        throw new ApiProblem('in_progress', { headers: { 'retry-after': String(RETRY_AFTER_SECONDS) } })
      }
    }
    const finished = new Promise<void>(resolve => {
      releases.set(request, () => {
        inProgress.delete(accountKey)
        resolve()
      })
    })
    inProgress.set(accountKey, finished)
  })

  // `onSend` runs after success and failure alike, even if the client has disconnected.
  api.addHook('onSend', async request => {
    releases.get(request)?.()
    releases.delete(request)
  })
}
