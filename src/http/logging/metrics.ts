import { createHash, timingSafeEqual } from 'node:crypto'
import type { FastifyInstance, FastifyRequest } from 'fastify'
// Its successor, @prometheus-io/client, has required Node 22 since its first release (0.16.0).
import { Counter, collectDefaultMetrics, Gauge, Histogram, Registry } from 'prom-client'
import type { ServerState } from '../../cluster/server-state.ts'
import { createSlowDbNodeFinder } from '../../cluster/slow-nodes.ts'
import type { Config } from '../../config/config.ts'
import type { FileStore } from '../../files/files.ts'
import type { MailEventListener } from '../../mail/queue-worker.ts'
import { isPrivateAddress } from '../../shared/local-network.ts'
import type { Database } from '../../store/database.ts'
import type { StoreEventListener } from '../../store/events.ts'
import { isForwarded } from '../request/forwarded-headers.ts'
import { isHttps } from '../request/https.ts'

/** A scrape reports the slow nodes that the previous one found, so this must exceed any scrape interval. */
const MAX_SLOW_NODE_REPORT_AGE_MS = 10 * 60_000

export type PrometheusMetrics = ReturnType<typeof createPrometheusMetrics>

/** Creates this process's Prometheus metrics, and the store event handlers that update them. */
export function createPrometheusMetrics(serverName: string) {
  const registry = new Registry()
  registry.setDefaultLabels({ server: serverName })
  collectDefaultMetrics({ register: registry })
  const registers = [registry]

  /** Creates a counter with one label, and returns a function that increments it for a label value. */
  const createLabelledCounter = (label: string, name: string, help: string) => {
    const counter = new Counter({ name, help, labelNames: [label], registers })
    return (value: string) => counter.inc({ [label]: value })
  }

  const durations = new Histogram({
    name: 'carrinho_http_request_duration_seconds',
    help: 'Response time, by method, route and status',
    labelNames: ['method', 'route', 'status'] as const,
    buckets: [0.002, 0.005, 0.01, 0.025, 0.05, 0.1, 0.25, 0.5, 1, 2.5, 5, 10],
    registers
  })
  const pruned = new Counter({
    name: 'carrinho_pruned_rows_total',
    help: 'Expired rows deleted by this server',
    registers
  })

  const safetyWarnings = new Gauge({
    name: 'carrinho_safety_warnings',
    help: 'Warnings about settings that can lose data; carrinho status and the log explain them',
    registers
  })

  const unknownResolved = new Counter({
    name: 'carrinho_unknown_commits_resolved_total',
    help: 'Writes whose outcome was unknown and was resolved by retrying with the same idempotency key',
    registers
  })

  const events: StoreEventListener = {
    retried: createLabelledCounter(
      'cause',
      'carrinho_database_retries_total',
      'Retried transactions and reads, by cause'
    ),
    unknownOutcomeResolved: () => unknownResolved.inc(),
    connectionOpened: createLabelledCounter(
      'node',
      'carrinho_database_connections_opened_total',
      'Connections opened, by database node'
    ),
    connectionDiscarded: createLabelledCounter(
      'reason',
      'carrinho_database_connections_discarded_total',
      'Connections discarded, by reason'
    ),
    connectionChecked: createLabelledCounter(
      'result',
      'carrinho_database_connection_checks_total',
      'Connections pinged before use, by result'
    ),
    causalReadTimedOut: createLabelledCounter(
      'node',
      'carrinho_causal_reads_timed_out_total',
      'Reads that timed out waiting for the database node to apply earlier commits, by node'
    ),
    storageFull: createLabelledCounter(
      'cause',
      'carrinho_storage_full_total',
      'Writes that failed because no database node had disk space, by cause'
    ),
    readOnly: createLabelledCounter(
      'cause',
      'carrinho_read_only_total',
      'Writes that failed because all database nodes were read-only, by cause'
    ),
    nodeUnresponsive: createLabelledCounter(
      'node',
      'carrinho_database_silent_nodes_total',
      'Times a database node became unresponsive and its connections were closed, by node'
    )
  }

  const countSentHint = createLabelledCounter('result', 'carrinho_hints_sent_total', 'Hints sent to peers, by result')
  const countReceivedHint = createLabelledCounter(
    'result',
    'carrinho_hints_received_total',
    'Hints received, by result'
  )

  const push = {
    sent: new Counter({
      name: 'carrinho_push_sent_total',
      help: 'Notifications that a push service accepted',
      registers
    }),
    countFailure: createLabelledCounter(
      'reason',
      'carrinho_push_failed_total',
      'Failed attempts to send a notification, by reason'
    ),
    waiting: new Gauge({
      name: 'carrinho_push_waiting',
      help: 'Notifications in the queue that all web servers share',
      registers
    })
  }

  return {
    registry,
    durations,
    pruned,
    safetyWarnings,
    events,
    countSentHint,
    countReceivedHint,
    push,
    mail: createMailMetrics(registry)
  }
}

/** Adds a gauge whose value is read at scrape time. `read` must do no I/O, so that a scrape works during any outage. */
function addCollectedGauge(registry: Registry, name: string, help: string, read: () => number): void {
  new Gauge({
    name,
    help,
    registers: [registry],
    collect() {
      this.set(read())
    }
  })
}

function createMailMetrics(registry: Registry): MailEventListener {
  const registers = [registry]
  const sent = new Counter({ name: 'carrinho_mail_sent_total', help: 'Mails that the mail server accepted', registers })
  const failed = new Counter({
    name: 'carrinho_mail_failed_total',
    help: 'Failed attempts to send a mail, by reason',
    labelNames: ['reason'] as const,
    registers
  })
  const waiting = new Gauge({
    name: 'carrinho_mail_waiting',
    help: 'Mails in the queue that all web servers share',
    registers
  })
  let oldestQueuedAt: number | null = null
  addCollectedGauge(
    registry,
    'carrinho_mail_oldest_seconds',
    'Age of the oldest queued mail that the rate limit has not postponed; 0 if there is none',
    () => (oldestQueuedAt === null ? 0 : Math.max(0, Date.now() - oldestQueuedAt) / 1000)
  )
  return {
    sent: () => sent.inc(),
    failed: reason => failed.inc({ reason }),
    queueRead(summary) {
      waiting.set(summary.length)
      oldestQueuedAt = summary.oldestQueuedAt
    }
  }
}

function addSlowNodeMetrics(registry: Registry, store: Database): void {
  const findSlowNodes = createSlowDbNodeFinder(store, MAX_SLOW_NODE_REPORT_AGE_MS)
  addCollectedGauge(
    registry,
    'carrinho_database_slow_nodes',
    'Database nodes that delay all writes, as of the previous scrape',
    () => findSlowNodes().slowNodes.length
  )
  addCollectedGauge(
    registry,
    'carrinho_database_nodes_out',
    'Database nodes that are out of service, so that commits do not wait for them, as of the previous scrape',
    () => findSlowNodes().nodesOut.length
  )
}

function addPictureMetrics(registry: Registry, files: FileStore): void {
  addCollectedGauge(
    registry,
    'carrinho_pictures_unavailable',
    '1 while the picture folder hangs, fails, or is not the one that the other servers use',
    () => (files.problem === 'away' || files.problem === 'foreign' ? 1 : 0)
  )
  new Counter({
    name: 'carrinho_pictures_failed_total',
    help: 'Failed operations on picture files, by reason',
    labelNames: ['reason'] as const,
    registers: [registry],
    collect() {
      this.reset()
      for (const [reason, count] of Object.entries(files.failureCounts)) this.inc({ reason }, count)
    }
  })
}

interface MetricsDeps {
  config: Config
  metrics: PrometheusMetrics
  serverState: ServerState
  store: Database
  files: FileStore
}

export function registerMetrics(
  app: FastifyInstance,
  { config, metrics, serverState, store, files }: MetricsDeps
): void {
  const { dialect } = store
  const { registry } = metrics
  const registers = [registry]
  addCollectedGauge(registry, 'carrinho_ready', '1 while balancers should send requests here', () =>
    serverState.getReadiness().ready ? 1 : 0
  )
  addCollectedGauge(
    registry,
    'carrinho_siblings',
    'Addresses of peer web servers seen in the last ten minutes, which are queried when the database is unreachable from this server',
    () => serverState.peerCount
  )
  addSlowNodeMetrics(registry, store)
  addPictureMetrics(registry, files)
  new Gauge({
    name: 'carrinho_database_connections',
    help: 'The pool: open and idle connections, and callers waiting for one',
    labelNames: ['state'] as const,
    registers,
    collect() {
      for (const [state, value] of Object.entries(dialect.gauges())) this.set({ state }, value)
    }
  })

  /** Adds a counter whose total is maintained elsewhere and read at scrape time, which avoids a call per event. */
  const addCollectedCounter = (name: string, help: string, read: () => number) =>
    new Counter({
      name,
      help,
      registers,
      collect() {
        this.reset()
        this.inc(read())
      }
    })
  addCollectedCounter(
    'carrinho_causal_reads_total',
    'Reads that see all earlier commits on any node: on Galera they wait for them, behind pgpool they stay on the primary',
    () => dialect.causalReads.total
  )
  addCollectedCounter(
    'carrinho_causal_read_seconds_total',
    'Time spent in causal reads, including the wait',
    () => dialect.causalReads.ms / 1000
  )

  app.addHook('onResponse', (request, reply, done) => {
    const { method, routeOptions } = request
    metrics.durations.observe(
      { method, route: routeOptions.url ?? 'none', status: reply.statusCode },
      reply.elapsedTime / 1000
    )
    done()
  })

  const hasToken = config.metricsToken === undefined ? undefined : createBearerCheck(config.metricsToken)
  app.get('/metrics', async (request, reply) => {
    reply.header('cache-control', 'no-store')
    if (!hasToken && !isDirectPrivateRequest(request)) {
      reply.status(403)
      return {
        error: 'forbidden',
        message: 'Scrape from a private address without a proxy, or set METRICS_TOKEN.',
        requestId: request.id
      }
    }
    if (hasToken && !hasToken(request.headers.authorization)) {
      reply.status(401).header('www-authenticate', 'Bearer realm="metrics"')
      return { error: 'unauthorized', requestId: request.id }
    }
    reply.type(registry.contentType)
    return registry.metrics()
  })
}

/** This server has no TLS, so a request for its HTTPS URL came through a proxy, even one that adds no header. */
const isDirectPrivateRequest = (request: FastifyRequest): boolean =>
  isPrivateAddress(request.socket.remoteAddress ?? '') && !isForwarded(request) && !isHttps(request)

/** Creates a check that an `Authorization` header carries the token. */
function createBearerCheck(token: string): (authorization: string | undefined) => boolean {
  // Compare hashes: they have the equal length that timingSafeEqual needs, and do not reveal the token's length.
  const hash = (text: string) => createHash('sha256').update(text).digest()
  const expected = hash(token)
  return (authorization = '') => {
    const [, presented = ''] = /^bearer +(\S+)$/i.exec(authorization) ?? []
    return timingSafeEqual(hash(presented), expected)
  }
}
