import type { FastifyInstance, FastifyRequest } from 'fastify'
import type { ServerState } from '../../cluster/server-state.ts'
import { getRequestLanguage } from '../../http/request/language.ts'
import { formatDuration, formatLongDate, formatTime } from '../../i18n/index.ts'
import type { Database } from '../../store/database.ts'

/** The timeout of the database ping. A node that does not respond in time is shown as absent. */
const NODE_PING_TIMEOUT_MS = 1000

/**
 * Pings the database and returns the engine, and the name and role of the node that responded. Both are null if none
 * did.
 */
export async function identifyDatabaseNode(request: FastifyRequest, { dialect: { engine } }: Database) {
  try {
    const { node, role } = await request.db.ping(NODE_PING_TIMEOUT_MS)
    return { engine, node, role }
  } catch {
    return { engine, node: null, role: null }
  }
}

const ENGINE_NAMES = { mysql: 'MariaDB', postgres: 'PostgreSQL', sqlite: 'SQLite' }

const getLocalAddress = (request: FastifyRequest) => request.socket.localAddress?.replace(/^::ffff:/, '') ?? '?'

export interface ServerInfoRouteDeps {
  serverState: ServerState
  store: Database
}

/**
 * Registers `/whoami`, which identifies this server and its database node as JSON. It costs one round trip and waits
 * for nothing else.
 */
export function registerWhoamiRoute(app: FastifyInstance, { serverState, store }: ServerInfoRouteDeps): void {
  app.get('/whoami', async (request, reply) => {
    reply.header('cache-control', 'no-store')
    return {
      server: serverState.serverName,
      address: getLocalAddress(request),
      time: new Date().toISOString(),
      version: serverState.version,
      uptimeSeconds: Math.round(process.uptime()),
      database: await identifyDatabaseNode(request, store)
    }
  })
}

/** Registers `/servidor`, the HTML version of `/whoami`, modelled on the lab guide's test page. */
export function registerServerInfoPage(app: FastifyInstance, { serverState, store }: ServerInfoRouteDeps): void {
  app.get('/servidor', { config: { worksInOutage: true } }, async (request, reply) => {
    const lang = getRequestLanguage(request)
    const now = new Date()
    const info = {
      server: serverState.serverName,
      address: getLocalAddress(request),
      date: formatLongDate(lang, now),
      time: formatTime(lang, now),
      version: serverState.version,
      uptime: formatDuration(lang, process.uptime()),
      ...(await identifyDatabaseNode(request, store)),
      engine: ENGINE_NAMES[store.dialect.engine]
    }
    return reply.page('site/server', { info })
  })
}
