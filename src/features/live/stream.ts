import type { OutgoingHttpHeaders, ServerResponse } from 'node:http'
import type { FastifyInstance, FastifyRequest } from 'fastify'
import type { TokenService } from '../../accounts/tokens/service.ts'
import type { ServerState } from '../../cluster/server-state.ts'
import { authenticateBearer } from '../../http/api/bearer.ts'
import { wantsJson } from '../../http/request/language.ts'
import type { ListVersionWatcher, WatchedListVersion } from '../../lists/watcher.ts'

/**
 * The interval of keep-alive events. A page drops a stream after 8 s of silence (web/shared/live-updates.ts), and load
 * balancers after 20 s.
 */
const HEARTBEAT_INTERVAL_MS = 3000
/** The approximate time after which a stream ends. The browser reconnects, and its session is checked again. */
const STREAM_LIFETIME_MS = 5 * 60_000
/** The limit of event streams per account and server. Opening one more ends the oldest. */
const MAX_STREAMS = 20

interface Stream {
  response: ServerResponse
  accountId: number
  endAt: number
  end: () => void
}

interface LiveUpdateDeps {
  serverState: ServerState
  tokenService: TokenService
  watcher: ListVersionWatcher
}

/**
 * Registers `/eventos`, a server-sent event stream of list versions, without list contents. Clients whose stream is cut
 * in transit can request the same URL as JSON.
 */
export function registerLiveUpdateRoute(
  scope: FastifyInstance,
  { serverState, tokenService, watcher }: LiveUpdateDeps
): void {
  const streams = new Set<Stream>()

  const findAccountId = async (request: FastifyRequest): Promise<number | undefined> => {
    if (request.account) return request.account.id
    const caller = await authenticateBearer(request, tokenService)
    return caller && 'account' in caller ? caller.account.id : undefined
  }

  scope.get('/eventos', { compress: false }, async (request, reply) => {
    const accountId = await findAccountId(request)
    reply.header('cache-control', 'no-store')
    // Browsers do not reconnect after any status other than 200.
    if (accountId === undefined) return reply.status(401).send({ error: 'unauthenticated' })
    if (wantsJson(request)) return { lists: await watcher.getVersions(request.db, accountId) }

    // Without the second header nginx buffers the stream.
    reply.headers({ 'content-type': 'text/event-stream; charset=utf-8', 'x-accel-buffering': 'no' })
    reply.hijack()
    const response = reply.raw
    response.writeHead(200, reply.getHeaders() as OutgoingHttpHeaders)
    if (request.method === 'HEAD') return void response.end()
    // The delay is random, so that the browsers of a server that stops do not all reconnect at once.
    response.write(`retry: ${Math.round(200 + Math.random() * 800)}\n\n`)
    let isReady = false
    const stopWatching = watcher.watch(accountId, updates => {
      // `ready` follows the first updates, which cover every list of the account.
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
      accountId,
      end,
      endAt: performance.now() + STREAM_LIFETIME_MS * (0.8 + Math.random() * 0.4)
    }
    const accountStreams = [...streams].filter(other => other.accountId === accountId)
    if (accountStreams.length >= MAX_STREAMS) accountStreams[0]?.end()
    streams.add(stream)
    response.once('close', end)
  })

  const timer = setInterval(() => {
    const now = performance.now()
    for (const stream of streams) {
      if (serverState.isDraining || stream.endAt <= now) stream.end()
      else stream.response.write(formatSignalEvent('alive'))
    }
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
const formatListEvent = (update: WatchedListVersion): string => `event: list\ndata: ${JSON.stringify(update)}\n\n`
