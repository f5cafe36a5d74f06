import type { PrepareStatementInfo } from 'mysql2'
import type { DatabasePoolAndTimeouts } from '../../config/config.ts'
import type { ServerDatabaseConfig } from '../../config/database-url.ts'
import type { DbConnection, DbNodeInfo, DbNodeRole, QueryResult, StatementConnectionState } from '../connection.ts'
import { NoConnection } from '../pool/errors.ts'
import { BaseDbServerConnection, DB_PING_SQL, IDLE_TRANSACTION_TIMEOUT_SECONDS } from './base-connection.ts'
import { isPreparedStatementLimitError } from './mysql-errors.ts'
import { escapeIfLongText } from './mysql-long-texts.ts'
import {
  awaitMysqlResultWithTimeout,
  MYSQL_SESSION_SETUP_SQL,
  type MysqlConnectionWithSocket,
  openMysqlConnectionWithSocket,
  ROW_RETURNING_SQL_PATTERN,
  runUnpreparedMysqlQuery
} from './mysql-socket.ts'

/** Returns the statement timeout in the whole seconds that the server's variables take. */
export const toStatementSeconds = ({ statementMs }: DatabasePoolAndTimeouts): number =>
  Math.max(1, Math.ceil(statementMs / 1000))

/**
 * Opens a MariaDB connection and configures its session.
 * @param causalReads makes reads on any Galera node wait for writes that were already acknowledged (wsrep_sync_wait)
 * @throws NoConnection
 */
export async function connectMysql(
  database: ServerDatabaseConfig,
  limits: DatabasePoolAndTimeouts,
  causalReads: boolean
): Promise<DbConnection> {
  const link = await openMysqlConnectionWithSocket(database, limits)
  const seconds = toStatementSeconds(limits)
  try {
    // SIMULTANEOUS_ASSIGNMENT: every assignment of an UPDATE sees the old row, as in the other databases.
    // max_statement_time: the server, too, ends a statement at its deadline.
    // query_cache_type: a cached SELECT would not report that its transaction was rolled back.
    // optimizer_scan_setup_cost: small tables would be scanned in full, so a change would lock all users' items.
    await runUnpreparedMysqlQuery(
      link,
      `${MYSQL_SESSION_SETUP_SQL}, innodb_lock_wait_timeout = ${seconds}, max_statement_time = ${seconds},
       sql_mode = 'STRICT_ALL_TABLES,NO_ENGINE_SUBSTITUTION,SIMULTANEOUS_ASSIGNMENT',
       idle_transaction_timeout = ${IDLE_TRANSACTION_TIMEOUT_SECONDS}, query_cache_type = off
       /*M!110100 , optimizer_scan_setup_cost = 100000 */`,
      [],
      limits.connectMs
    )
    const connection = new MysqlConnection(link, database.host, causalReads)
    await connection.fetchNodeInfo(limits.connectMs)
    // A server that was built without Galera rejects the variable.
    if (connection.isGaleraNode) {
      await runUnpreparedMysqlQuery(link, `set session wsrep_sync_wait = ${causalReads ? 7 : 0}`, [], limits.connectMs)
    }
    await connection.check(limits.connectMs)
    return connection
  } catch (error) {
    link.socket.destroy()
    throw error
  }
}

/**
 * The prefix that turns off the wait for a causal read for one statement. It is an executable comment, so that
 * ROW_RETURNING_SQL_PATTERN still matches the statement after it.
 */
const NO_SYNC_WAIT_PREFIX = '/*M! set statement wsrep_sync_wait = 0 for */ '

const GALERA_PING_SQL = `${DB_PING_SQL}, variable_value from information_schema.global_status
  where variable_name = 'wsrep_cluster_status'`

const CHARSET_VARIABLES = `'character_set_client', 'character_set_connection', 'character_set_results'`

interface PreparedStatement {
  info: PrepareStatementInfo
  isSelect: boolean
}

class MysqlConnection extends BaseDbServerConnection {
  /** Known after `fetchNodeInfo`. */
  isGaleraNode = false
  #maxPacketBytes = Number.POSITIVE_INFINITY
  readonly #link: MysqlConnectionWithSocket
  readonly #usesSyncWait: boolean
  readonly #prepared = new Map<string, PreparedStatement>()
  readonly #destroy = () => this.destroy()

  /** @param usesSyncWait on a Galera node, the session has wsrep_sync_wait set */
  constructor(link: MysqlConnectionWithSocket, host: string, usesSyncWait: boolean) {
    super(host, link.connection)
    this.#link = link
    this.#usesSyncWait = usesSyncWait
  }

  get hasCausalReads(): boolean {
    return this.isGaleraNode && this.#usesSyncWait
  }

  async run(
    text: string,
    params: unknown[],
    timeoutMs: number,
    { isCaughtUp = false, inTransaction = false }: StatementConnectionState = {}
  ): Promise<QueryResult> {
    const statement = isCaughtUp ? this.#withoutSyncWait(text) : text
    // If a Galera node aborts a transaction for another node's write while it prepares a SELECT in it, it reports
    // success and autocommits each statement that follows. For a statement sent as text it returns the error.
    const prepared = inTransaction ? undefined : await this.#prepare(statement, timeoutMs)
    if (prepared) return this.#execute(prepared, params, timeoutMs)
    const values = params.map(value => escapeIfLongText(value, this.#maxPacketBytes))
    return runUnpreparedMysqlQuery(this.#link, statement, values, timeoutMs, this.#destroy)
  }

  #withoutSyncWait(text: string): string {
    return this.hasCausalReads ? NO_SYNC_WAIT_PREFIX + text : text
  }

  #execute({ info, isSelect }: PreparedStatement, params: unknown[], timeoutMs: number): Promise<QueryResult> {
    return awaitMysqlResultWithTimeout(timeoutMs, this.#destroy, done => info.execute(params, done), isSelect)
  }

  /**
   * Prepares a statement once per connection; the application has a few dozen. Returns undefined if the server has
   * reached `max_prepared_stmt_count`, which all its users share, so another application's leak can exhaust it.
   */
  async #prepare(statement: string, timeoutMs: number): Promise<PreparedStatement | undefined> {
    const cached = this.#prepared.get(statement)
    if (cached) return cached
    const info = await new Promise<PrepareStatementInfo>((resolve, reject) => {
      awaitMysqlResultWithTimeout(timeoutMs, this.#destroy, done => {
        this.#link.connection.prepare(statement, (error, info) => {
          if (info) resolve(info)
          done(error, [])
        })
      }).catch(reject)
    }).catch(error => {
      if (isPreparedStatementLimitError(error)) return undefined
      throw error
    })
    if (!info) return undefined
    const prepared = { info, isSelect: ROW_RETURNING_SQL_PATTERN.test(statement) }
    this.#prepared.set(statement, prepared)
    return prepared
  }

  async check(timeoutMs: number): Promise<void> {
    await runUnpreparedMysqlQuery(this.#link, this.#withoutSyncWait(DB_PING_SQL), [], timeoutMs, this.#destroy)
  }

  override async ping(timeoutMs: number): Promise<DbNodeRole> {
    if (!this.isGaleraNode) return super.ping(timeoutMs)
    const sql = this.#withoutSyncWait(GALERA_PING_SQL)
    const { rows } = await runUnpreparedMysqlQuery(this.#link, sql, [], timeoutMs, this.#destroy)
    return rows[0]?.[1] === 'Primary' ? this.role : 'no quorum'
  }

  /** SHOW never waits for causal consistency here, because bit 8 of wsrep_sync_wait is not set. */
  async fetchNodeInfo(timeoutMs: number): Promise<DbNodeInfo> {
    const { rows } = await runUnpreparedMysqlQuery(
      this.#link,
      `show variables where variable_name in ('hostname', 'version', 'read_only', 'max_allowed_packet', 'wsrep_on', 'wsrep_node_name', ${CHARSET_VARIABLES})`,
      [],
      timeoutMs,
      this.#destroy
    )
    const variables = new Map(rows.map(row => [String(row[0]), String(row[1])]))
    const wrongCharsets = [...variables].filter(
      ([name, value]) => name.startsWith('character_set_') && value !== 'utf8mb4'
    )
    if (wrongCharsets.length > 0) {
      const charsets = wrongCharsets.map(([name, value]) => `${name} ${value}`).join(', ')
      throw new NoConnection('connect', `the connection does not use utf8mb4, which would garble text: ${charsets}`)
    }
    this.#maxPacketBytes = Number(variables.get('max_allowed_packet') ?? this.#maxPacketBytes)
    this.isGaleraNode = variables.get('wsrep_on') === 'ON'
    this.node = (this.isGaleraNode && variables.get('wsrep_node_name')) || variables.get('hostname') || this.node
    // Besides ON, MariaDB 12 has NO_LOCK and NO_LOCK_NO_ADMIN.
    this.role = (variables.get('read_only') ?? 'OFF') === 'OFF' ? 'primary' : 'standby'
    return { node: this.node, role: this.role, version: variables.get('version') ?? 'unknown' }
  }

  protected destroySocket(): void {
    this.#link.socket.destroy()
  }
}
