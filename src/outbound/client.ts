import { type IncomingHttpHeaders, type IncomingMessage, request as requestHttp } from 'node:http'
import { request as requestHttps } from 'node:https'
import { addAbortSignal, pipeline, type Readable, type Transform } from 'node:stream'
import { createBrotliDecompress, createUnzip } from 'node:zlib'
import { RELEASE_VERSION } from '../shared/release.ts'
import { checkDestination, createGuardedLookup, type Destination } from './destinations.ts'
import { OutboundError } from './errors.ts'
import { createDnsResolver, type HostResolver } from './resolver.ts'

const USER_AGENT = `carrinho/${RELEASE_VERSION} (self-hosted shopping list)`
const MAX_REDIRECTS = 5
const REDIRECT_STATUSES = [301, 302, 303, 307, 308]
/** Sites send long policies and many cookies, which exceed Node's default of 16 KB. */
const MAX_HEADER_BYTES = 64 * 1024

/** How long each of a host's addresses is tried. Node's 250 ms are too few for a site on another continent. */
const CONNECT_ATTEMPT_MS = 2000

const MAX_ERROR_BODY_BYTES = 4096
const ERROR_BODY_TIMEOUT_MS = 2000

const DECOMPRESSORS = new Map<string, () => Transform>([
  ['gzip', createUnzip],
  ['x-gzip', createUnzip],
  ['deflate', createUnzip],
  ['br', createBrotliDecompress]
])

interface RequestOptions {
  headers?: Record<string, string | number>
  /** The deadline for everything: DNS, redirects and the body. */
  timeoutMs: number
  /** Aborts the request, which then fails with the signal's reason. */
  signal?: AbortSignal
}

export interface OutboundResponse {
  status: number
  headers: IncomingHttpHeaders
  body: Buffer
}

export type OutboundClient = ReturnType<typeof createOutboundClient>

/**
 * Creates the client for URLs that users supply. It connects only to public addresses on ports 80 and 443, and to the
 * `allowed` hosts. It uses no cookies, proxy or connection pool. Callers limit the rate for each account.
 */
export function createOutboundClient(allowed: readonly string[], resolveHost: HostResolver = createDnsResolver()) {
  const send = (
    destination: Destination,
    headers: RequestOptions['headers'],
    signal: AbortSignal,
    body?: Buffer
  ): Promise<IncomingMessage> =>
    new Promise((resolve, reject) => {
      const { url, isTrusted } = destination
      const options = {
        method: body ? 'POST' : 'GET',
        headers: { 'user-agent': USER_AGENT, ...headers },
        lookup: isTrusted ? undefined : createGuardedLookup(resolveHost, signal),
        autoSelectFamilyAttemptTimeout: CONNECT_ATTEMPT_MS,
        agent: false,
        maxHeaderSize: MAX_HEADER_BYTES,
        signal
      }
      const request = (url.protocol === 'https:' ? requestHttps : requestHttp)(url, options, resolve)
      // After a 101 response, Node closes the request without any other event.
      request.on('error', reject).on('close', () => reject(new OutboundError('unreachable')))
      request.end(body)
    })

  const checkPostUrl = (url: string): Destination => checkDestination(url, { allowed, requiresHttps: true })

  return {
    /**
     * Fetches a URL, following redirects. The body is decompressed, and is empty unless the status is 2xx.
     * @throws OutboundError
     */
    get: (url: string, options: RequestOptions & { maxBytes: number }): Promise<OutboundResponse> =>
      withDeadline(options, async signal => {
        let destination = checkDestination(url, { allowed })
        for (let redirects = 0; redirects <= MAX_REDIRECTS; redirects++) {
          const response = await send(destination, { 'accept-encoding': 'gzip, br', ...options.headers }, signal)
          const { statusCode: status = 0, headers } = response
          if (status >= 200 && status < 300) {
            return { status, headers, body: await readBody(response, options.maxBytes, signal) }
          }
          response.destroy()
          if (!REDIRECT_STATUSES.includes(status) || !headers.location) return { status, headers, body: Buffer.of() }
          // Node decodes headers as Latin-1, whereas browsers read this one as UTF-8.
          const location = Buffer.from(headers.location, 'latin1').toString()
          destination = checkDestination(new URL(location, destination.url).href, { allowed })
        }
        throw new OutboundError('tooManyRedirects')
      }),

    /**
     * Posts a body over HTTPS, or to an allowed host. Follows no redirect. Of the response's body, it reads only the
     * start of an error's.
     * @throws OutboundError
     */
    post: (url: string, body: Buffer, options: RequestOptions): Promise<OutboundResponse> =>
      withDeadline(options, async signal => {
        const response = await send(checkPostUrl(url), options.headers, signal, body)
        const { statusCode: status = 0, headers } = response
        const errorBody = status >= 400 ? await readErrorBody(response) : Buffer.of()
        response.destroy()
        return { status, headers, body: errorBody }
      }),

    /**
     * Checks a URL for `post`, as far as that is possible without DNS.
     * @throws OutboundError
     */
    checkPostUrl
  }
}

/** Runs `work` with a signal for the deadline, and converts its errors to `OutboundError`. */
async function withDeadline<R>(
  { timeoutMs, signal }: RequestOptions,
  work: (signal: AbortSignal) => Promise<R>
): Promise<R> {
  signal?.throwIfAborted()
  const controller = new AbortController()
  const abort = () => controller.abort()
  const timer = setTimeout(abort, timeoutMs)
  signal?.addEventListener('abort', abort)
  try {
    return await work(controller.signal)
  } catch (error) {
    signal?.throwIfAborted()
    if (controller.signal.aborted) throw new OutboundError('timeout')
    throw error instanceof OutboundError ? error : new OutboundError('unreachable', (error as { code?: string }).code)
  } finally {
    clearTimeout(timer)
    signal?.removeEventListener('abort', abort)
  }
}

async function readBody(response: IncomingMessage, maxBytes: number, signal: AbortSignal): Promise<Buffer> {
  const decompressor = DECOMPRESSORS.get(response.headers['content-encoding']?.trim().toLowerCase() ?? '')?.()
  // `pipeline` passes errors on to its last stream, where the loop below gets them.
  const body: Readable = decompressor ? pipeline(response, decompressor, () => {}) : response
  const chunks: Buffer[] = []
  let bytes = 0
  for await (const chunk of addAbortSignal(signal, body)) {
    bytes += chunk.length
    if (bytes > maxBytes) throw new OutboundError('tooLarge')
    chunks.push(chunk)
  }
  return Buffer.concat(chunks)
}

/** Returns as much of the start of a body as arrives in time. */
async function readErrorBody(response: IncomingMessage): Promise<Buffer> {
  let body: Buffer = Buffer.of()
  try {
    for await (const chunk of addAbortSignal(AbortSignal.timeout(ERROR_BODY_TIMEOUT_MS), response)) {
      body = Buffer.concat([body, chunk])
      if (body.length >= MAX_ERROR_BODY_BYTES) break
    }
  } catch {
    // The status is valid without the body.
  }
  return body.subarray(0, MAX_ERROR_BODY_BYTES)
}
