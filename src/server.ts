import type { AddressInfo } from 'node:net'
import { isIPv6 } from 'node:net'
import type { FastifyBaseLogger, FastifyInstance } from 'fastify'
import pino, { type DestinationStream } from 'pino'
import { buildApp } from './app.ts'
import { startDatabaseMonitor } from './cluster/database-monitor.ts'
import { startPeerDiscovery } from './cluster/peers.ts'
import { SHARED_ADDRESS_REMEDY } from './cluster/server-addresses.ts'
import { ServerState } from './cluster/server-state.ts'
import type { Config } from './config/config.ts'
import { describeDatabase, findWrongEngineHint } from './config/database-url.ts'
import { getSessionSecretPath, isSessionSecretGenerated, loadOrCreateSessionSecret } from './config/session-secret.ts'
import { openFileStore } from './files/files.ts'
import { inheritFolderOwner } from './files/owner.ts'
import { createBackgroundFailureLogger } from './http/logging/background-log.ts'
import { withStoreLogging } from './http/logging/database-log.ts'
import { createPrometheusMetrics } from './http/logging/metrics.ts'
import { monitorSharedPictureFolder } from './lists/pictures/folder-watch.ts'
import type { MailEventListener } from './mail/queue-worker.ts'
import { openStore, type Store } from './open-store.ts'
import { startExpiredDataPruning } from './pruning.ts'
import { startSafetyMonitor } from './safety/monitor.ts'
import { CliError, ConfigError } from './shared/errors.ts'
import { listLocalNetworkUrls } from './shared/local-network.ts'
import { advanceCountersIfBackup, type RestoreIdGapReport } from './store/after-restore.ts'
import { assertNoStaleLog } from './store/drivers/sqlite-file.ts'
import type { StoreEventListener } from './store/events.ts'
import { migrate } from './store/migrations/migrate.ts'
import { areOtherServersServing, warmUp } from './warm-up.ts'

/** How long requests in flight may take after the listener has closed. Then the process exits regardless. */
const SHUTDOWN_TIMEOUT_MS = 30_000
const POOL_CLOSE_TIMEOUT_MS = 2000
/**
 * The time within which a second signal is ignored: a terminal and systemd signal every process of a service, and npm
 * forwards its own.
 */
const DUPLICATE_SIGNAL_MS = 1000
/** The number of bytes that are buffered while the log cannot be written. Further lines are dropped. */
const MAX_LOG_BUFFER_BYTES = 1 << 20

interface WebServer {
  app: FastifyInstance
  serverState: ServerState
  /** Closes the listener, finishes the requests in flight, and closes the pool. */
  close(): Promise<void>
}

/**
 * Creates a web server with its store and background jobs. It does not listen yet, and handles no signals.
 * @throws ConfigError if it cannot start with this configuration
 */
export async function createWebServer(config: Config, logStream: DestinationStream): Promise<WebServer> {
  const isEmbedded = config.database.engine === 'sqlite'
  const serverState = new ServerState(config.serverName, config.readyGraceMs)
  const metrics = createPrometheusMetrics(config.serverName)
  let log: FastifyBaseLogger | undefined
  const loggingEvents = withStoreLogging(metrics.events, () => log)
  const events: StoreEventListener = {
    ...loggingEvents,
    storageFull(cause, origin) {
      loggingEvents.storageFull(cause, origin)
      serverState.markStorageFull(cause)
    },
    readOnly(cause, origin) {
      loggingEvents.readOnly(cause, origin)
      if (serverState.markReadOnly(cause)) log?.error({ cause }, 'database is read-only')
    }
  }
  const store = await openStore(config, events, { mayCreate: true })
  if (isSessionSecretGenerated(config)) {
    config = { ...config, sessionSecrets: [loadSessionSecret(config.dataDir)] }
  }
  const skipped = isEmbedded ? await prepareEmbeddedDatabase(store, config) : undefined
  const shouldWarmUp = await areOtherServersServing(store, config)
  const files = openFileStore(config.files, {
    onStatusChange(problem, code) {
      if (problem === undefined) log?.info('picture storage available again')
      else log?.error({ problem, code }, 'picture storage unavailable')
    },
    onCorruptFile: file => log?.error({ file }, 'picture checksum mismatch, file not served')
  })
  const app = await buildApp({
    config,
    serverState,
    store,
    files,
    metrics,
    compilesViewsAtStart: shouldWarmUp,
    logger: {
      level: config.logLevel,
      serializers: { err: serializeError },
      base: { server: config.serverName },
      stream: logStream
    }
  })
  log = app.log
  app.log.info({ release: serverState.version, database: describeDatabase(config.database) }, 'starting')
  if (skipped) app.log.warn(skipped, 'started from a backup, advanced ids and versions')
  if (shouldWarmUp) {
    warmUp()
    app.log.info('warmed up, because other servers are serving')
  }
  if (!config.files) app.log.info('FILES_DIR is not set, pictures are disabled')
  const folderWatch = await monitorSharedPictureFolder({
    store,
    files,
    serverState,
    onError: error => log?.warn({ err: error }, 'failed to check FILES_DIR'),
    onUnseenChange(unseen) {
      if (unseen.length > 0) log?.error({ unseen }, 'FILES_DIR is not shared with the other servers')
      else log?.info('FILES_DIR is shared with the other servers')
    }
  })

  const safetyMonitor = startSafetyMonitor({ config, serverState, store, files, metrics }, app.log)
  const peers = startPeerDiscovery(store, serverState, {
    isBehindBalancer: config.trustProxy.length > 0,
    sessionSecrets: config.sessionSecrets,
    onServersChange: safetyMonitor.wake,
    onSharedAddress: (address, peer) =>
      app.log.warn({ address, peer }, `a server on another host has the same address; ${SHARED_ADDRESS_REMEDY}`),
    onError: createBackgroundFailureLogger(app, 'failed to write heartbeat')
  })
  const monitor = startDatabaseMonitor(
    store,
    serverState,
    peers,
    ({ reachable, failure, reason, peerWithDatabase, problem, isWritable }) => {
      if (peerWithDatabase !== undefined)
        app.log.error(
          { elsewhere: peerWithDatabase },
          'database unreachable from this server, but reachable from a peer'
        )
      else if (problem !== undefined) app.log.error({ problem }, 'database schema is incompatible with this release')
      else if (isWritable) app.log.info('database is writable again')
      else if (reachable) app.log.info({ engine: store.dialect.engine }, 'database reachable')
      else app.log.error({ failure, reason, hint: findWrongEngineHint(config.database) }, 'database unreachable')
    }
  )
  // Requests get a 503 until the schema has been read, and a load balancer may send them as soon as the port is open.
  await monitor.firstPoll
  const stopPruning = startExpiredDataPruning(store, files, serverState, (error, pruned) => {
    if (error) app.log.warn({ err: error }, 'pruning failed')
    else if (pruned > 0) app.log.info({ pruned }, 'pruned')
    metrics.pruned.inc(pruned)
  })

  const stopMailing = await startMail(config, { store, serverState, events: metrics.mail }, app.log)

  const close = async () => {
    monitor.stop()
    stopPruning()
    await Promise.all([app.close(), stopMailing?.(), safetyMonitor.stop()])
    // Only after the last request: `migrate` must see this server for as long as it uses the schema.
    await peers.stop()
    await folderWatch?.stop()
    files.close()
    await store.dialect.close(POOL_CLOSE_TIMEOUT_MS)
  }
  return { app, serverState, close }
}

/**
 * Serves until SIGTERM, SIGINT or SIGHUP, then shuts down gracefully: reports not ready, keeps serving for DRAIN_MS,
 * closes the listener, finishes the requests in flight, closes the pool and exits 0. Another signal more than a second
 * later exits at once.
 * @throws ConfigError if it cannot start with this configuration
 */
export async function runWebServer(config: Config): Promise<void> {
  assertNoStaleLog(config.database)
  // Synchronous, because asynchronous writes would compete with password hashes for the thread pool.
  const stream = pino.destination({ dest: 1, sync: true, maxLength: MAX_LOG_BUFFER_BYTES })
  // Keeps serving when the log cannot be written, as on a closed terminal or a full disk.
  stream.on('error', () => {})
  const { app, serverState, close } = await createWebServer(config, stream)

  const shutDown = async () => {
    serverState.markDraining()
    app.log.info({ drainMs: config.drainMs }, 'draining')
    await new Promise(resolve => setTimeout(resolve, config.drainMs))
    setTimeout(() => {
      app.log.error('shutdown timed out with requests still in flight')
      process.exit(1)
    }, SHUTDOWN_TIMEOUT_MS).unref()
    await close()
    app.log.info('shutdown complete')
    process.exit(0)
  }
  let firstSignalAt = Number.NEGATIVE_INFINITY
  for (const signal of ['SIGTERM', 'SIGINT', 'SIGHUP'] as const) {
    process.on(signal, () => {
      if (serverState.isDraining) {
        if (performance.now() - firstSignalAt > DUPLICATE_SIGNAL_MS) process.exit(1)
        return
      }
      firstSignalAt = performance.now()
      shutDown().catch(error => {
        app.log.fatal({ err: error }, 'graceful shutdown failed')
        process.exit(1)
      })
    })
  }

  try {
    await app.listen({ host: config.host, port: config.port })
  } catch (error) {
    throw toListenError(error, config)
  }
  serverState.markServing()
  const listener = app.server.address() as AddressInfo
  process.stdout.write(`carrinho listens on ${formatListenUrl(listener)}\n`)
  // Programs that read the log expect only JSON besides the line above.
  if (process.stdout.isTTY) {
    for (const url of listLocalNetworkUrls(listener.address, listener.port))
      process.stdout.write(`on the local network: ${url}\n`)
  }
}

/**
 * Migrates the embedded database, and skips ids and versions if it is a restored backup.
 * @throws CliError if its disk is full
 */
async function prepareEmbeddedDatabase(
  { dialect }: Store,
  { database }: Config
): Promise<RestoreIdGapReport | undefined> {
  try {
    await migrate(dialect)
    return await advanceCountersIfBackup(dialect)
  } catch (error) {
    if (dialect.classifyError(error) !== 'full') throw error
    throw new CliError(`${describeDatabase(database)}: ${(error as Error).message}; free some space, and start again`)
  }
}

/** Starts the mail worker. Its module is loaded only if a mail server is configured. */
async function startMail(
  { mail }: Config,
  deps: { store: Store; serverState: ServerState; events: MailEventListener },
  log: FastifyBaseLogger
) {
  if (!mail) return undefined
  const { startMailWorker } = await import('./mail/queue-worker.ts')
  return startMailWorker({ ...deps, mail, log: (level, fields, message) => log[level](fields, message) })
}

interface SerializedError {
  [key: string]: unknown
  type: string
  message: string
  stack: string
}

/** Serialises an error for the log, without what database drivers attach to it: statements, values and rows. */
function serializeError(error: Error): SerializedError {
  const { name, message, stack = '', cause } = error
  const code = 'code' in error ? error.code : undefined
  return { type: name, code, message, stack, cause: cause instanceof Error ? serializeError(cause) : undefined }
}

function loadSessionSecret(dataDir: string): string {
  try {
    const secret = loadOrCreateSessionSecret(dataDir)
    inheritFolderOwner(getSessionSecretPath(dataDir))
    return secret
  } catch (error) {
    if (error instanceof ConfigError) throw error
    const reason = error instanceof Error ? error.message : String(error)
    throw new ConfigError([`DATA_DIR: ${reason}, expects a folder this user may write to`])
  }
}

function toListenError(error: unknown, { host, port }: Config): unknown {
  const { code, syscall } = error as NodeJS.ErrnoException
  switch (code) {
    case 'EADDRINUSE':
      return new ConfigError([`PORT: ${port} is in use already, expects a free port`])
    case 'EACCES':
      return new ConfigError([`PORT: this user may not listen on ${port}, expects one from 1024 up`])
    case 'EADDRNOTAVAIL':
    case 'ENOTFOUND':
      return new ConfigError([`HOST: ${host} is not an address of this machine`])
    default:
      // For example a machine without IPv6, an address without its zone, or an unresponsive name server.
      return syscall === undefined ? error : new ConfigError([`HOST: cannot listen on ${host} (${syscall}: ${code})`])
  }
}

function formatListenUrl({ address, port }: AddressInfo): string {
  if (address === '0.0.0.0' || address === '::') return `http://localhost:${port}`
  return `http://${isIPv6(address) ? `[${address}]` : address}:${port}`
}
