import { connect as connectTcp, isIP, type Socket } from 'node:net'
import mysql, { type Connection, type ConnectionOptions, type QueryError, type ResultSetHeader } from 'mysql2'
import type { DatabasePoolAndTimeouts } from '../../config/config.ts'
import type { ServerDatabaseConfig } from '../../config/database-url.ts'
import type { QueryResult } from '../connection.ts'
import { ConnectionLost, NoConnection, StatementTimeout } from '../pool/errors.ts'
import { toUnsupportedMysqlAuthError } from './mysql-errors.ts'
import { assertSupportedDbVersion } from './server-version.ts'
import { withStatementTimeout } from './statement-timeout.ts'
import { buildDatabaseTlsOptions, connectDbWithPlaintextFallback } from './tls.ts'

/**
 * The settings of every MariaDB session, which override the server's own and its `init_connect`. The character set is
 * repeated because a server may ignore the handshake's (`skip-character-set-client-handshake`). Messages are in English
 * because a key's name is parsed from one.
 */
export const MYSQL_SESSION_SETUP_SQL = `set session time_zone = '+00:00', autocommit = 1, sql_safe_updates = 0, lc_messages = 'en_US',
  character_set_client = utf8mb4, character_set_results = utf8mb4, collation_connection = utf8mb4_unicode_ci`

/**
 * A mysql2 connection together with its socket. Destroying the socket ends the connection at once and fails its
 * statement; the driver's destroy() waits for the peer to close, and leaves the statement pending.
 */
export interface MysqlConnectionWithSocket {
  connection: Connection
  socket: Socket
}

/**
 * Connects to a MariaDB server and checks its version.
 * @throws NoConnection, also if the server is not MariaDB or is too old
 */
export async function openMysqlConnectionWithSocket(
  database: ServerDatabaseConfig,
  limits: DatabasePoolAndTimeouts,
  driverOptions: ConnectionOptions = {}
): Promise<MysqlConnectionWithSocket> {
  const link = await connectDbWithPlaintextFallback(database, settings => open(settings, limits, driverOptions))
  try {
    // Checked first, as an old server would reject the session settings. The version in the greeting may be a proxy's.
    const { rows } = await runUnpreparedMysqlQuery(link, "show variables like 'version'", [], limits.connectMs)
    const version = String(rows[0]?.[1])
    // The session settings and `add column if not exists`, which migrations use, exist only in MariaDB.
    if (!version.includes('MariaDB')) {
      throw new NoConnection('connect', `the server is MySQL or another variant (${version}), expects MariaDB`)
    }
    assertSupportedDbVersion('MariaDB', version)
    return link
  } catch (error) {
    link.socket.destroy()
    throw error
  }
}

async function open(
  database: ServerDatabaseConfig,
  limits: DatabasePoolAndTimeouts,
  driverOptions: ConnectionOptions
): Promise<MysqlConnectionWithSocket> {
  const ssl = database.tls && buildDatabaseTlsOptions(database.tls)
  // A peer that vanishes without FIN is noticed while the connection is idle.
  const keepAlive = { keepAlive: true, keepAliveInitialDelay: 1000 }
  const socket = connectTcp({ host: database.host, port: database.port, noDelay: true, ...keepAlive })
  const settings: ConnectionOptions = {
    // Used only to check the certificate. For an IP address the driver would check `localhost` instead; with a final dot it passes the
    // address on to Node, which ignores the dot.
    host: isIP(database.host) ? `${database.host}.` : database.host,
    port: database.port,
    user: database.user,
    password: database.password,
    database: database.name,
    charset: 'utf8mb4_unicode_ci',
    connectTimeout: limits.connectMs,
    stream: socket,
    rowsAsArray: true,
    maxPreparedStatements: 500,
    // MariaDB types a union of signed and unsigned ids as DECIMAL. Ours are integers below 2^53.
    decimalNumbers: true,
    // In a text query an object would otherwise be expanded into a SQL fragment.
    stringifyObjects: true,
    ...driverOptions,
    // Must stay off, because it loses acknowledged writes on Galera: a query such as `insert …; commit` can report
    // success although the node has aborted its transaction for another node's write.
    multipleStatements: false
  }
  if (ssl) settings.ssl = ssl
  return new Promise((resolve, reject) => {
    const connection = mysql.createConnection(settings)
    if (database.tls?.isOptional) skipTlsUnlessOffered({ connection, socket })
    const fail = (error: unknown) => {
      clearTimeout(timer)
      socket.destroy()
      reject(
        new NoConnection('connect', 'cannot connect to the database', {
          cause: toUnsupportedMysqlAuthError(error) ?? error
        })
      )
    }
    // connectTimeout covers TCP only; a frozen node accepts the connection and then hangs.
    const timer = setTimeout(() => fail(new StatementTimeout(limits.connectMs)), limits.connectMs)
    connection.on('error', () => {}) // without a listener a late error would end the process
    connection.once('connect', () => {
      clearTimeout(timer)
      resolve({ connection, socket })
    })
    connection.once('error', fail)
  })
}

/** The greeting's packet header and protocol version, which the server's version follows. */
const GREETING_VERSION_OFFSET = 5
/** The version's terminator, the connection id, a part of the salt and a filler, which the capabilities follow. */
const GREETING_BYTES_AFTER_VERSION = 14
const TLS_CAPABILITY = 0x800

/**
 * Makes the driver log in without TLS if the server's greeting does not offer it. The driver would hang up, and MariaDB
 * logs a warning for each such connection, and counts it towards `max_connect_errors`.
 */
function skipTlsUnlessOffered({ connection, socket }: MysqlConnectionWithSocket): void {
  socket.prependOnceListener('data', (greeting: Buffer) => {
    const versionEnd = greeting.indexOf(0, GREETING_VERSION_OFFSET)
    const offset = versionEnd + GREETING_BYTES_AFTER_VERSION
    const isComplete = versionEnd !== -1 && offset + 2 <= greeting.length
    if (isComplete && (greeting.readUInt16LE(offset) & TLS_CAPABILITY) === 0) delete connection.config.ssl
  })
}

/** Matches a statement that returns rows, with or without a comment before it. */
export const ROW_RETURNING_SQL_PATTERN = /^\s*(?:\/\*.*?\*\/\s*)?(?:select|show)\b/i

/** Runs one MariaDB statement over the text protocol, without preparing it. */
export const runUnpreparedMysqlQuery = (
  { connection, socket }: MysqlConnectionWithSocket,
  sql: string,
  values: unknown[],
  timeoutMs: number,
  destroy: () => void = () => socket.destroy()
): Promise<QueryResult> =>
  awaitMysqlResultWithTimeout(
    timeoutMs,
    destroy,
    done => connection.query(sql, values, done),
    ROW_RETURNING_SQL_PATTERN.test(sql)
  )

type DriverCallback = (error: QueryError | null, result: unknown) => void

/**
 * Runs a mysql2 call with a timeout, and converts its callback into a QueryResult.
 * @param isSelect treats an OK packet without rows as a lost connection: taking it for an empty result would sign users
 * out
 * @throws StatementTimeout, ConnectionLost or the server's error
 */
export const awaitMysqlResultWithTimeout = (
  timeoutMs: number,
  destroy: () => void,
  start: (done: DriverCallback) => void,
  isSelect = false
): Promise<QueryResult> =>
  withStatementTimeout(timeoutMs, destroy, (resolve, reject) =>
    start((error, result) => {
      // An error with a SQL state comes from the server; any other means that the connection broke.
      if (error) reject(error.sqlState === undefined ? new ConnectionLost(error) : error)
      else if (Array.isArray(result)) resolve({ rows: result as unknown[][], affectedRows: 0 })
      // A connection that is out of sync with the server would otherwise pass for an empty result.
      else if (isSelect) reject(new ConnectionLost(new Error('a SELECT returned no result set')))
      else {
        const { affectedRows, insertId } = result as ResultSetHeader
        resolve({ rows: [], affectedRows, insertId })
      }
    })
  )
