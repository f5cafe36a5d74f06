import { readFileSync } from 'node:fs'
import { DatabaseSync } from '@photostructure/sqlite'
import argon2 from 'argon2'
import mysql from 'mysql2/promise'
import pg from 'pg'
import { getParentPid, getProcessName } from './cpu.ts'
import { BENCH_PASSWORD } from './fill.ts'

/**
 * The number of items inserted for one account at a time, so that the accounts' rows are interleaved as real visits
 * would leave them.
 */
const ITEMS_PER_VISIT = 5
const BATCH_SIZE = 100_000

export interface BenchDatabaseSeeder {
  run(sql: string): Promise<unknown>
  /** Returns the column `n` of a query's first row. */
  queryNumber(sql: string): Promise<number>
  /** Inserts `count` accounts with ids starting at `from`, each with an empty list and a session. */
  addAccounts(from: number, count: number): Promise<void>
  /**
   * Inserts `count` items in total, each with its change, spread over `accounts` accounts with ids starting at `from`.
   */
  addItems(from: number, accounts: number, count: number): Promise<void>
  /** Returns the size in bytes of each table, including its indexes. */
  getTableSizes(): Promise<Record<string, number>>
  /** Returns the id of the database's main process, or undefined if it runs on another machine. */
  findPid(): Promise<number | undefined>
  end(): Promise<void>
}

export const getSeededAccountEmail = (account: number) => `p${account}@example.org`
const TABLES = ['clientes', 'compras', 'lists', 'changes', 'sessions']

/**
 * The SQL fragments that differ between engines: number series (column `n`), division, concatenation, hashes, JSON and
 * random keys.
 */
interface SqlDialect {
  series(from: number, to: number): string
  /** Integer division. */
  divide(a: string, b: number): string
  concat(...parts: string[]): string
  hash(text: string): string
  json(pairs: string): string
  key: string
}

const mariadb: SqlDialect = {
  series: (from, to) => `(select seq as n from seq_${from}_to_${to}) s`,
  divide: (a, b) => `(${a} div ${b})`,
  concat: (...parts) => `concat(${parts.join(', ')})`,
  hash: text => `left(sha2(${text}, 256), 43)`,
  json: pairs => `json_object(${pairs})`,
  key: 'uuid()'
}
const postgres: SqlDialect = {
  series: (from, to) => `generate_series(${from}, ${to}) as s(n)`,
  divide: (a, b) => `(${a} / ${b})`,
  concat: (...parts) => `concat(${parts.join(', ')})`,
  hash: text => `left(encode(sha256((${text})::text::bytea), 'hex'), 43)`,
  json: pairs => `json_build_object(${pairs})::text`,
  key: 'gen_random_uuid()::text'
}
const sqlite: SqlDialect = {
  series: (from, to) =>
    `(with recursive s(n) as (select ${from} union all select n + 1 from s where n < ${to}) select n from s) s`,
  divide: (a, b) => `(${a} / ${b})`,
  concat: (...parts) => `(${parts.join(' || ')})`,
  hash: () => 'lower(hex(randomblob(21)))',
  json: pairs => `json_object(${pairs})`,
  key: 'lower(hex(randomblob(16)))'
}

async function createSeeders(
  { series, divide, concat, hash, json, key }: SqlDialect,
  run: (sql: string) => Promise<unknown>
): Promise<Pick<BenchDatabaseSeeder, 'addAccounts' | 'addItems'>> {
  const password = await argon2.hash(BENCH_PASSWORD, { memoryCost: 19_456, timeCost: 2, parallelism: 1 })
  const now = Date.now()
  return {
    async addAccounts(from, count) {
      const accounts = series(from, from + count - 1)
      const email = concat("'p'", 'n', "'@example.org'")
      await run(`insert into clientes (id_cliente, nome, email, password, email_key)
        select n, ${concat("'Ana Martins '", 'n')}, ${email}, '${password}', ${email} from ${accounts}`)
      await run(`insert into lists (id, owner_id, first_of, name, version, created_at)
        select n, n, n, '', 0, ${now} from ${accounts}`)
      await run(`insert into sessions
          (id_hash, customer_id, created_at, last_seen_at, expires_at, made_on, user_agent, address)
        select ${hash('n')}, n, ${now}, ${now}, ${now + 86_400_000}, 'web01',
          'Mozilla/5.0 (X11; Linux x86_64) AppleWebKit/537.36 (KHTML, like Gecko) Chrome/142.0.0.0 Safari/537.36', '192.0.2.1'
        from ${accounts}`)
    },
    async addItems(from, accounts, count) {
      const account = `${from} + ${divide('n', ITEMS_PER_VISIT)} % ${accounts}`
      const version = `${divide('n', ITEMS_PER_VISIT * accounts)} * ${ITEMS_PER_VISIT} + n % ${ITEMS_PER_VISIT} + 1`
      const type = concat("'Produto número '", 'n % 500')
      const quantity = '1 + n % 12'
      for (let first = 0; first < count; first += BATCH_SIZE) {
        const numbers = series(first, Math.min(first + BATCH_SIZE, count) - 1)
        await run(`insert into compras (id_cliente, tipo, quantidade, local)
          select ${account}, ${type}, ${quantity}, 'Mercearia' from ${numbers}`)
        await run(`insert into changes
            (list_id, version, account_id, change_key, digest, kind, item_id, detail, at)
          select ${account}, ${version}, ${account}, ${key}, ${hash('n')}, 'add', n + 1,
            ${json(`'type', ${type}, 'quantity', ${quantity}, 'shop', 'Mercearia'`)}, ${now}
          from ${numbers}`)
      }
      await run(`update lists set version = ${Math.ceil(count / accounts) + ITEMS_PER_VISIT}
        where id between ${from} and ${from + accounts - 1}`)
    }
  }
}

export async function openMariadbSeeder(url: string): Promise<BenchDatabaseSeeder> {
  const db = await mysql.createConnection(url)
  const run = (sql: string) => db.query(sql)
  return {
    run,
    queryNumber: async sql => Number((await db.query<mysql.RowDataPacket[]>(sql))[0][0]?.n),
    ...(await createSeeders(mariadb, run)),
    async getTableSizes() {
      await db.query(`analyze table ${TABLES.join(', ')}`)
      const [rows] = await db.query<mysql.RowDataPacket[]>(
        `select table_name as name, data_length + index_length as bytes from information_schema.tables
         where table_schema = database()`
      )
      return Object.fromEntries(rows.map(({ name, bytes }) => [name, Number(bytes)]))
    },
    async findPid() {
      const [[row]] = await db.query<mysql.RowDataPacket[]>('select @@pid_file as file')
      try {
        const pid = Number(readFileSync(row?.file, 'utf8'))
        return /^(mariadbd|mysqld)/.test(getProcessName(pid) ?? '') ? pid : undefined
      } catch {
        return undefined
      }
    },
    end: () => db.end()
  }
}

export async function openPostgresSeeder(url: string): Promise<BenchDatabaseSeeder> {
  const db = new pg.Client({ connectionString: url })
  await db.connect()
  const run = (sql: string) => db.query(sql)
  return {
    run,
    queryNumber: async sql => Number((await db.query(sql)).rows[0]?.n),
    ...(await createSeeders(postgres, run)),
    async getTableSizes() {
      for (const table of TABLES) await db.query(`vacuum analyze ${table}`)
      const { rows } = await db.query(
        `select relname as name, pg_total_relation_size(oid) as bytes from pg_class
         where relkind = 'r' and relnamespace = 'public'::regnamespace`
      )
      return Object.fromEntries(rows.map(({ name, bytes }) => [name, Number(bytes)]))
    },
    async findPid() {
      const { rows } = await db.query('select pg_backend_pid() as pid')
      const parent = getParentPid(rows[0].pid)
      return parent !== undefined && getProcessName(parent) === 'postgres' ? parent : undefined
    },
    end: () => db.end()
  }
}

/**
 * Opens a web server's SQLite database for seeding.
 * @param folder the server's DATA_DIR, already migrated
 */
export async function openSqliteSeeder(folder: string): Promise<BenchDatabaseSeeder> {
  const db = new DatabaseSync(`${folder}/carrinho.db`, { timeout: 60_000 })
  const run = async (sql: string) => db.exec(sql)
  return {
    run,
    queryNumber: async sql => Number(db.prepare(sql).get()?.n),
    ...(await createSeeders(sqlite, run)),
    getTableSizes: async () => ({}),
    findPid: async () => undefined,
    async end() {
      db.close()
    }
  }
}
