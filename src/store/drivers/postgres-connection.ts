import { createHash } from 'node:crypto'
import pg from 'pg'
import type { DatabasePoolAndTimeouts } from '../../config/config.ts'
import type { ServerDatabaseConfig } from '../../config/database-url.ts'
import type { DbConnection, DbNodeInfo, QueryResult, StatementConnectionState } from '../connection.ts'
import { ConnectionLost, NoConnection } from '../pool/errors.ts'
import { BaseDbServerConnection, DB_PING_SQL, IDLE_TRANSACTION_TIMEOUT_SECONDS } from './base-connection.ts'
import {
  isSqlStateCode,
  keepsPostgresConnectionUsable,
  toUnsupportedPostgresAuthError,
  UnconfirmedCommitError
} from './postgres-errors.ts'
import { assertSupportedDbVersion } from './server-version.ts'
import { withStatementTimeout } from './statement-timeout.ts'
import { buildDatabaseTlsOptions, connectDbWithPlaintextFallback } from './tls.ts'

/** A SQL comment that makes pgpool send the statement after it to the primary. PostgreSQL itself ignores it. */
export const PGPOOL_PRIMARY_HINT = '/*NO LOAD BALANCE*/ '

/**
 * Builds a statement that makes the primary end a transaction which is idle for `ms`, or whose client is unreachable
 * that long (a half-received statement does not count as idle). It avoids `set`, which pgpool also sends to the
 * standby: every transaction is idle there, and ending that session would end the client's.
 */
export function buildIdleTransactionTimeoutSql(ms: number, scope: 'session' | 'transaction'): string {
  const settings = {
    idle_in_transaction_session_timeout: ms,
    tcp_user_timeout: ms,
    tcp_keepalives_idle: 1,
    tcp_keepalives_interval: 1
  }
  const calls = Object.entries(settings).map(
    ([name, value]) => `set_config('${name}', '${value}', ${scope === 'transaction'})`
  )
  return `${PGPOOL_PRIMARY_HINT}select ${calls.join(', ')}`
}

/**
 * Builds the calls that make a commit's success mean that it is durable, where the SQL `condition` holds. They raise
 * `synchronous_commit` from `off`, and keep the server from hiding the warning about a cancelled wait.
 */
function buildDurableCommitCalls(scope: 'session' | 'transaction', condition = 'true'): string {
  const replace = (name: string, unsafeValue: string, value: string): string =>
    `case when ${condition} and current_setting('${name}') = '${unsafeValue}' then set_config('${name}', '${value}', ${scope === 'transaction'}) end`
  return `${replace('synchronous_commit', 'off', 'local')}, ${replace('client_min_messages', 'error', 'warning')}`
}

/**
 * The server's function that warns when a commit's wait for a standby is cancelled. The warning has no code of its own,
 * and its text and severity are translated.
 */
const STANDBY_WAIT_ROUTINE = 'SyncRepWaitForLSN'

/** drizzle puts each part of a union in parentheses. */
const SELECT_PATTERN = /^[\s(]*select\b/i

/**
 * Opens a PostgreSQL connection. With `onPrimary`, pgpool sends all its reads to the primary.
 * @throws NoConnection
 */
export async function connectPostgres(
  database: ServerDatabaseConfig,
  limits: DatabasePoolAndTimeouts,
  onPrimary: boolean
): Promise<DbConnection> {
  const connection = await connectDbWithPlaintextFallback(database, settings => open(settings, limits, onPrimary))
  try {
    await connection.configureSession(limits)
    const { role } = await connection.fetchNodeInfo(limits.connectMs)
    // While pgpool has no primary, which lasts a second or two, it sends even these statements to a standby.
    if (onPrimary && role === 'standby') throw new Error(`${connection.node} is a standby, whose reads may be stale`)
    await connection.check(limits.connectMs)
    return connection
  } catch (error) {
    connection.destroy()
    throw new NoConnection('connect', 'cannot connect to the database', { cause: error })
  }
}

async function open(
  database: ServerDatabaseConfig,
  limits: DatabasePoolAndTimeouts,
  onPrimary: boolean
): Promise<PostgresConnection> {
  const client = new pg.Client({
    host: database.host,
    port: database.port,
    user: database.user,
    password: database.password,
    database: database.name,
    ssl: database.tls ? buildDatabaseTlsOptions(database.tls) : false,
    connectionTimeoutMillis: limits.connectMs,
    keepAlive: true,
    keepAliveInitialDelayMillis: 1000,
    application_name: 'carrinho',
    types: { getTypeParser }
  })
  const connection = new PostgresConnection(client, database.host, onPrimary)
  catchParserErrors(client)
  try {
    await client.connect()
    return connection
  } catch (error) {
    connection.destroy()
    throw new NoConnection('connect', 'cannot connect to the database', {
      cause: toUnsupportedPostgresAuthError(error) ?? error
    })
  }
}

/**
 * Makes a protocol parse error end the connection. The driver throws it from its socket listener, which would end the
 * process.
 */
function catchParserErrors(client: pg.Client): void {
  const { connection } = client
  connection.once(client.ssl ? 'sslconnect' : 'connect', () => {
    const { stream } = connection
    const parsers = stream.listeners('data')
    stream.removeAllListeners('data')
    for (const parse of parsers) {
      stream.on('data', chunk => {
        try {
          parse(chunk)
        } catch (error) {
          stream.destroy(error as Error)
        }
      })
    }
  })
}

const INT8_OID = 20
/** Parses int8 as a number: ours hold milliseconds and counts, far below 2^53. */
const getTypeParser = ((oid: number, format: 'text') =>
  oid === INT8_OID ? Number : pg.types.getTypeParser(oid, format)) as typeof pg.types.getTypeParser

/**
 * The names of prepared statements, by their text. A name is a hash of the text: with a counter, web servers that share a pooler's
 * session would run each other's statements.
 */
const statementNames = new Map<string, string>()
/** Set once a pooler is found to share sessions (PgBouncer's transaction mode). Statements are no longer prepared then. */
let areSessionsShared = false
const DUPLICATE_PREPARED_STATEMENT = '42P05'
const NO_SUCH_STATEMENT = '26000'

function getStatementName(text: string): string {
  const name =
    statementNames.get(text) ?? `carrinho_${createHash('sha256').update(text).digest('base64url').slice(0, 22)}`
  statementNames.set(text, name)
  return name
}

/** Returns a function that gives the rest of a timeout which several statements share. */
function startCountdown(timeoutMs: number): () => number {
  const deadline = performance.now() + timeoutMs
  return () => Math.max(1, deadline - performance.now())
}

class PostgresConnection extends BaseDbServerConnection {
  readonly hasCausalReads: boolean
  readonly #client: pg.Client
  readonly #destroy = () => this.destroy()
  /** The statement to run after every `begin`. Undefined unless the connection goes through a pooler. */
  #transactionSetup: string | undefined
  /** Once set, no statement succeeds any more. The pool then discards the connection. */
  #hasUnconfirmedCommit = false

  constructor(client: pg.Client, host: string, onPrimary: boolean) {
    super(host, client)
    this.#client = client
    this.hasCausalReads = onPrimary
    client.on('notice', ({ routine }) => {
      if (routine === STANDBY_WAIT_ROUTINE) this.#hasUnconfirmedCommit = true
    })
  }

  /**
   * Sets the session's timeouts and durability. A pooler may run each transaction in another session, so behind one every
   * transaction sets them again. It is recognised by the process id that it sends at login, which is not the backend's.
   */
  async configureSession({ statementMs, connectMs }: DatabasePoolAndTimeouts): Promise<void> {
    const idleMs = IDLE_TRANSACTION_TIMEOUT_SECONDS * 1000
    const { processID } = this.#client as pg.Client & { processID: number | null }
    const isDirect = `pg_backend_pid() = ${processID}`
    await this.run(`set statement_timeout = ${statementMs}`, [], connectMs)
    // In a pooler's session, `local` would outlast this connection, and override the operator's change to `on`.
    const { rows } = await this.run(
      `${buildIdleTransactionTimeoutSql(idleMs, 'session')}, ${buildDurableCommitCalls('session', isDirect)}, ${isDirect}`,
      [],
      connectMs
    )
    if (rows[0]?.at(-1) === true) return
    this.#transactionSetup = `${buildIdleTransactionTimeoutSql(idleMs, 'transaction')}, set_config('statement_timeout', '${statementMs}', true), ${buildDurableCommitCalls('transaction')}`
  }

  run(text: string, params: unknown[], timeoutMs: number, state: StatementConnectionState = {}): Promise<QueryResult> {
    const setup = this.#transactionSetup
    if (setup === undefined) return this.#query(text, params, timeoutMs, state)
    if (state.isAutocommitWrite) return this.#runInOwnTransaction(text, params, startCountdown(timeoutMs))
    if (text !== 'begin') return this.#query(text, params, timeoutMs, state)
    // Two queries, as pgpool would send one with two statements to the primary alone.
    const getRemainingMs = startCountdown(timeoutMs)
    return this.#query(text, [], timeoutMs).then(() => this.#query(setup, [], getRemainingMs()))
  }

  /** Behind a pooler, only a transaction gives a write our settings. */
  async #runInOwnTransaction(text: string, params: unknown[], getRemainingMs: () => number): Promise<QueryResult> {
    try {
      await this.run('begin', [], getRemainingMs())
      const result = await this.#query(text, params, getRemainingMs(), { needsPrimary: true })
      await this.#query('commit', [], getRemainingMs())
      return result
    } catch (error) {
      if (keepsPostgresConnectionUsable(error)) await this.#query('rollback', [], getRemainingMs()).catch(this.#destroy)
      throw error
    }
  }

  #query(
    text: string,
    params: unknown[],
    timeoutMs: number,
    { needsPrimary = false, isUnnamed = false }: StatementConnectionState = {}
  ): Promise<QueryResult> {
    const isSelect = SELECT_PATTERN.test(text)
    const routedText = isSelect && (needsPrimary || this.hasCausalReads) ? PGPOOL_PRIMARY_HINT + text : text
    // The server parses and plans a named statement once per connection. Statements without parameters are sent
    // unnamed.
    const statement =
      params.length > 0 && !isUnnamed && !areSessionsShared
        ? { name: getStatementName(routedText), text: routedText }
        : { text: routedText }
    return withStatementTimeout(timeoutMs, this.#destroy, (resolve, reject) =>
      this.#client.query(
        { ...statement, values: params, rowMode: 'array' },
        (error: unknown, result: pg.QueryArrayResult) => {
          if (error) {
            // A socket's EPIPE looks like a SQLSTATE, and a DatabaseError about unreadable bytes has none.
            const code = error instanceof pg.DatabaseError ? error.code : undefined
            const isBehindPooler = this.#transactionSetup !== undefined
            if (code === DUPLICATE_PREPARED_STATEMENT || (code === NO_SUCH_STATEMENT && isBehindPooler))
              areSessionsShared = true
            reject(isSqlStateCode(code) ? error : new ConnectionLost(error))
          } else if (this.#hasUnconfirmedCommit) {
            reject(new UnconfirmedCommitError())
          } else if (result.rows.length === 0 && result.command !== 'SELECT' && isSelect) {
            // This is the result of some other statement. Taking it for an empty result would sign users out.
            reject(new ConnectionLost(new Error('a SELECT returned no result set')))
          } else resolve({ rows: result.rows, affectedRows: result.rowCount ?? 0 })
        }
      )
    )
  }

  async check(timeoutMs: number): Promise<void> {
    await this.run(DB_PING_SQL, [], timeoutMs)
  }

  /**
   * Queries the node's details. Its name is `cluster_name` if set, otherwise its IP address. The query has no function
   * that pgpool keeps on the primary, so it reaches the same node as this connection's reads.
   */
  async fetchNodeInfo(timeoutMs: number): Promise<DbNodeInfo> {
    const { rows } = await this.run(
      `select current_setting('cluster_name'), host(inet_server_addr()), current_setting('in_hot_standby', true), current_setting('server_version'), current_setting('client_encoding')`,
      [],
      timeoutMs
    )
    const [name, address, inRecovery, version, encoding] = rows[0] ?? []
    if (encoding !== 'UTF8') {
      throw new NoConnection('connect', `the connection does not use UTF8, which would garble text: ${encoding}`)
    }
    assertSupportedDbVersion('PostgreSQL', String(version))
    this.node = String(name || address || this.node)
    this.role = inRecovery === 'on' ? 'standby' : 'primary'
    return { node: this.node, role: this.role, version: String(version) }
  }

  protected destroySocket(): void {
    this.#client.connection.stream.destroy()
  }
}
