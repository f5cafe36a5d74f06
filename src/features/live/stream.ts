import type { OutgoingHttpHeaders, ServerResponse } from 'node:http'
import type { FastifyInstance, FastifyReply, FastifyRequest } from 'fastify'
import type { AccountStore } from '../../accounts/store.ts'
import type { TokenService } from '../../accounts/tokens/service.ts'
import type { ServerState } from '../../cluster/server-state.ts'
import type { Config } from '../../config/config.ts'
import { authenticateBearer } from '../../http/api/bearer.ts'
import { requireGuestAccess } from '../../http/auth/list-access.ts'
import { getCurrentSessionHash } from '../../http/auth/login-session.ts'
import { registerPublicLinkGuards } from '../../http/auth/public-links.ts'
import { createBackgroundFailureLogger } from '../../http/logging/background-log.ts'
import { wantsJson } from '../../http/request/language.ts'
import { isInvitation, type SubscriberId } from '../../lists/live/queries.ts'
import type { ListVersionWatcher, WatchedListVersion } from '../../lists/live/watcher.ts'
import type { SharingService } from '../../lists/sharing/service.ts'

/**
 * The interval of keep-alive events. A page drops a stream after 8 s of silence (web/shared/event-stream.ts), and load
 * balancers after 20 s.
 */
const HEARTBEAT_INTERVAL_MS = 3000
/** The approximate time after which a stream ends. The browser reconnects, and its session is checked again. */
const STREAM_LIFETIME_MS = 5 * 60_000
/** The limit of event streams on this server for each account, and for each guest link. */
const MAX_STREAMS = 20

interface Stream {
  response: ServerResponse
  subscriber: SubscriberId
  /** Undefined if the client is not signed in. */
  sessionHash: string | undefined
  endAt: number
  end: () => void
}

interface LiveUpdateDeps {
  config: Config
  serverState: ServerState
  sharingService: SharingService
  store: AccountStore
  tokenService: TokenService
  watcher: ListVersionWatcher
}

/**
 * Registers the server-sent event streams of list versions, without list contents: `/eventos` for an account, and
 * `/p/:token/eventos` for a guest. Clients whose stream is cut in transit can request `/eventos` as JSON.
 */
export async function registerEventStreamRoutes(
  scope: FastifyInstance,
  { config, serverState, sharingService, store, tokenService, watcher }: LiveUpdateDeps
): Promise<void> {
  const streams = new Set<Stream>()

  const findAccountId = async (request: FastifyRequest): Promise<number | undefined> => {
    if (request.account) return request.account.id
    const result = await authenticateBearer(request, tokenService)
    return result.status === 'valid' ? result.caller.account.id : undefined
  }

  const findStreams = (subscriber: SubscriberId) => [...streams].filter(stream => stream.subscriber === subscriber)

  const openStream = (request: FastifyRequest, reply: FastifyReply, subscriber: SubscriberId): void => {
    // Peers need an address for their hints, also where no balancer reveals it.
    if (config.trustProxy.length === 0) serverState.learnAddress(request.socket)
    // Without the second header nginx buffers the stream.
    reply.headers({ 'content-type': 'text/event-stream; charset=utf-8', 'x-accel-buffering': 'no' })
    reply.hijack()
    const response = reply.raw
    // By default, HAProxy holds each event of a chunked response for 200 ms. API clients still get chunks, without which
    // some HTTP libraries wait for a full buffer.
    if (request.method === 'GET' && !/^bearer /i.test(request.headers.authorization ?? '')) {
      response.removeHeader('transfer-encoding')
      reply.header('connection', 'close')
    }
    response.writeHead(200, reply.getHeaders() as OutgoingHttpHeaders)
    if (request.method === 'HEAD') {
      response.end()
      return
    }
    // The delay is random, so that the browsers of a server that stops do not all reconnect at once.
    response.write(`retry: ${Math.round(200 + Math.random() * 800)}\n\n`)
    let isReady = false
    const stopWatching = watcher.watch(subscriber, updates => {
      // `ready` follows the first updates, which cover every list of the subscriber.
      response.write(updates.map(formatListEvent).join('') + (isReady ? '' : formatSignalEvent('ready')))
      isReady = true
    })
    // Cleans up without waiting for `close`, which may never come: a write after the end would crash the process.
    const end = () => {
      streams.delete(stream)
      stopWatching()
      response.end()
    }
    const stream: Stream = {
      response,
      subscriber,
      sessionHash: request.account && getCurrentSessionHash(request),
      end,
      endAt: performance.now() + STREAM_LIFETIME_MS * (0.8 + Math.random() * 0.4)
    }
    const earlier = findStreams(subscriber)
    if (earlier.length >= MAX_STREAMS) earlier[0]?.end()
    streams.add(stream)
    response.once('close', end)
  }

  scope.get('/eventos', { compress: false }, async (request, reply) => {
    const accountId = await findAccountId(request)
    reply.header('cache-control', 'no-store')
    // Browsers do not reconnect after any status other than 200.
    if (accountId === undefined) return reply.status(401).send({ error: 'unauthenticated' })
    if (wantsJson(request)) return { lists: await watcher.getVersions(request.db, accountId) }
    return openStream(request, reply, accountId)
  })

  await scope.register(async guestScope => {
    await registerPublicLinkGuards(guestScope)
    requireGuestAccess(guestScope, sharingService)
    guestScope.get('/p/:token/eventos', { compress: false }, async (request, reply) => {
      const linkId = request.list.guestLink as string
      reply.header('cache-control', 'no-store')
      // Further guests rely on their page's poll. If they replaced the oldest stream, all would keep reconnecting.
      if (findStreams(linkId).length >= MAX_STREAMS) return reply.status(429).send({ error: 'rate_limited' })
      return openStream(request, reply, linkId)
    })
  })

  /** One query covers all streams. A browser then reconnects, and learns of the revocation from the response. */
  const endRevokedStreams = async (): Promise<void> => {
    const idHashes = new Set([...streams].flatMap(({ sessionHash }) => sessionHash ?? []))
    const db = store.createJobSession('checking sessions', HEARTBEAT_INTERVAL_MS)
    db.allowStaleReads = true
    const revoked = new Set(await store.sessions.findRevoked(db, [...idHashes]))
    for (const { sessionHash, end } of streams) if (sessionHash && revoked.has(sessionHash)) end()
  }
  const logCheckFailure = createBackgroundFailureLogger(scope, 'failed to check the sessions of event streams')

  const timer = setInterval(() => {
    const now = performance.now()
    for (const stream of streams) {
      if (serverState.isDraining || stream.endAt <= now) stream.end()
      else stream.response.write(formatSignalEvent('alive'))
    }
    endRevokedStreams().catch(logCheckFailure)
  }, HEARTBEAT_INTERVAL_MS)
  timer.unref()
  scope.addHook('preClose', done => {
    clearInterval(timer)
    watcher.stop()
    for (const stream of streams) stream.end()
    done()
  })
}

/** Formats an event without a payload. It needs dummy data, because browsers drop an event that has none. */
const formatSignalEvent = (event: string): string => `event: ${event}\ndata: 1\n\n`
const formatListEvent = (update: WatchedListVersion): string =>
  isInvitation(update) ? formatSignalEvent('invitation') : `event: list\ndata: ${JSON.stringify(update)}\n\n`
