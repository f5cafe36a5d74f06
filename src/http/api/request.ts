import { setTimeout as sleep } from 'node:timers/promises'
import type { FastifyInstance, FastifyReply, FastifyRequest } from 'fastify'
import Type from 'typebox'
import { matchesIfNoneMatch, parseEtags } from '../response/etags.ts'
import { getCaller } from './bearer.ts'
import { Problem } from './problem.ts'

const idempotencyKeySchema = Type.String({
  pattern: '^("[!#-~]{1,200}"|[!#-~]{1,200})$',
  description:
    'A key chosen by the client, such as a UUID. A request that is retried with the same key is applied only once; a different request with that key is rejected.',
  examples: ['8a7d4c0e-3f5b-4c3a-9a57-0c5f0a1f7d11']
})
const etagHeaderSchema = (description: string) => Type.String({ description, examples: ['"12"'] })

/** What every write carries. */
export const writeHeadersSchema = Type.Object({ 'Idempotency-Key': idempotencyKeySchema })

export const optionalIfMatchHeadersSchema = Type.Object({
  'Idempotency-Key': idempotencyKeySchema,
  'If-Match': Type.Optional(etagHeaderSchema('Applies the request only if the current ETag is one of these.'))
})

/** For what would overwrite what somebody else may have changed: whoever wants that says so, with `*`. */
export const requiredIfMatchHeadersSchema = Type.Object({
  'Idempotency-Key': idempotencyKeySchema,
  'If-Match': etagHeaderSchema('The ETag that the client last read, or `*` to apply the request unconditionally.')
})

export const readHeadersSchema = Type.Object({
  'If-None-Match': Type.Optional(etagHeaderSchema('An ETag. If it still matches, the response is 304.'))
})

export const emptyQuerySchema = Type.Object({}, { additionalProperties: false })

/** The key of a write, without the quotes that it may come in. */
export function getIdempotencyKey({ headers }: FastifyRequest): string {
  const header = String(headers['idempotency-key'])
  return header.startsWith('"') ? header.slice(1, -1) : header
}

export const formatVersionEtag = (version: number): string => `"${version}"`

/** Reads `If-Match` as versions: none for `*`, and the impossible version -1 where no tag is ours. */
export function parseIfMatch({ headers }: FastifyRequest): { ifVersions?: number[] } {
  const tags = parseEtags(headers['if-match'] ?? '*')
  if (tags === '*') return {}
  const versions = tags.flatMap(tag => /^"(\d{1,15})"$/.exec(tag)?.[1] ?? []).map(Number)
  return { ifVersions: versions.length > 0 ? versions : [-1] }
}

/** Sends what is at this version, or that it still is what the program has. */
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

/** Marks the answer to a repeated request. */
export function markIfReplayed(reply: FastifyReply, status: 'done' | 'already'): FastifyReply {
  return status === 'already' ? reply.header('idempotency-replayed', 'true') : reply
}

/** How long a repeated request waits for the first one. */
const IN_PROGRESS_WAIT_MS = 2000
const RETRY_AFTER_SECONDS = 1

/**
 * The same request a second time while the first is still being answered: as a rule it waits a moment, finds the first one's
 * change, and answers the same. A balancer that repeats a request does not bother the client so. Where the first one takes
 * long, because the database does, the second is told that it is in progress. On another web server the database holds
 * it back instead.
 */
export function registerInProgressGuard(api: FastifyInstance): void {
  const inProgress = new Map<string, Promise<void>>()
  const releases = new WeakMap<FastifyRequest, () => void>()

  api.addHook('preHandler', async request => {
    if (request.method === 'GET' || request.method === 'HEAD') return
    const accountKey = `${getCaller(request).account.id} ${getIdempotencyKey(request)}`
    let timeout: Promise<string> | undefined
    for (let earlier = inProgress.get(accountKey); earlier !== undefined; earlier = inProgress.get(accountKey)) {
      timeout ??= sleep(IN_PROGRESS_WAIT_MS, 'timeout', { ref: false })
      if ((await Promise.race([earlier, timeout])) === 'timeout') {
        throw new Problem('in_progress', { headers: { 'retry-after': String(RETRY_AFTER_SECONDS) } })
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

  // Sent or failed, and whether anybody is still there to read it.
  api.addHook('onSend', async request => {
    releases.get(request)?.()
    releases.delete(request)
  })
}
