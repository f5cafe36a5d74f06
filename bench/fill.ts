/** Fills the benchmarks' databases with plain SQL, which is much faster than the forms. */
import { randomUUID } from 'node:crypto'
import argon2 from 'argon2'
import type { BenchDatabase } from './database.ts'

export const BENCH_ACCOUNT_EMAIL = 'bench@example.org'
export const BENCH_PASSWORD = 'a password for the bench'
export const BENCH_PASSWORD_HASH = await argon2.hash(BENCH_PASSWORD, {
  memoryCost: 19_456,
  timeCost: 2,
  parallelism: 1
})

const SHOPS = ['Mercearia', 'Padaria', 'Talho', 'Mercado']
const LITERAL_ROWS_PER_INSERT = 1000
const GENERATED_ROWS_PER_INSERT = 100_000
/**
 * The number of items inserted for one account at a time, so that the accounts' rows are interleaved as real visits
 * would leave them.
 */
const ITEMS_PER_VISIT = 5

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
const DIALECTS = { mariadb, postgres, sqlite }

const quote = (text: string): string => `'${text.replaceAll("'", "''")}'`

async function insertRows(
  db: BenchDatabase,
  tableAndColumns: string,
  count: number,
  buildValues: (n: number) => string
): Promise<void> {
  for (let from = 0; from < count; from += LITERAL_ROWS_PER_INSERT) {
    const length = Math.min(LITERAL_ROWS_PER_INSERT, count - from)
    const rows = Array.from({ length }, (_, n) => `(${buildValues(from + n)})`)
    await db.run(`insert into ${tableAndColumns} values ${rows.join(', ')}`)
  }
}

/** Returns the quantity and the shop of a list's `n`th item, so that the items are spread over four shops. */
export const getQuantityAndShop = (n: number) => ({ quantity: 1 + (n % 12), shop: SHOPS[n % SHOPS.length] ?? '' })

export const getAccountId = (db: BenchDatabase, email: string): Promise<number> =>
  db.queryNumber(`select id_cliente as n from clientes where email_key = '${email}'`)

/** Inserts an account, and returns its id. */
export async function insertAccount(db: BenchDatabase, email: string, hash = BENCH_PASSWORD_HASH): Promise<number> {
  await db.run(`insert into clientes (nome, email, password, email_key)
    values ('Ana Martins', '${email}', '${hash}', '${email}')`)
  return getAccountId(db, email)
}

/** Inserts items without a history into an account's first list. */
export function insertItems(
  db: BenchDatabase,
  account: number,
  count: number,
  getValues = getQuantityAndShop
): Promise<void> {
  return insertRows(db, 'compras (id_cliente, tipo, quantidade, local)', count, n => {
    const { quantity, shop } = getValues(n)
    return `${account}, 'Produto número ${n}', ${quantity}, '${shop}'`
  })
}

/** Returns the id at which `insertItemsWithHistory` starts. It is high enough to leave room for generated items. */
export const getFirstItemId = (account: number): number => 500_000_000 + account * 1_000_000

/**
 * Inserts `items` items and a history of `changes` changes into a generated account's list. The changes after the
 * additions tick and untick the items.
 * @param names the names to use in turn, instead of numbered ones
 */
export async function insertItemsWithHistory(
  db: BenchDatabase,
  account: number,
  items: number,
  changes: number,
  names?: readonly string[]
): Promise<void> {
  const first = getFirstItemId(account)
  const now = Date.now()
  const buildItem = (n: number) => {
    const { quantity, shop } = getQuantityAndShop(n)
    const unit = n % 3 === 0 ? 'kg' : ''
    const type = names?.[n % names.length] ?? `Produto número ${n}`
    return { uid: null, type, thousandths: quantity * 1000, unit, shop, note: '', doneAt: null }
  }
  await insertRows(db, 'compras (id_compras, id_cliente, tipo, quantidade, local, unit, thousandths)', items, n => {
    const { type, thousandths, unit, shop } = buildItem(n)
    return `${first + n}, ${account}, ${quote(type)}, ${thousandths / 1000}, '${shop}', '${unit}', ${thousandths}`
  })
  const columns = 'list_id, version, account_id, change_key, digest, kind, item_id, detail, at'
  await insertRows(db, `changes (${columns})`, changes, n => {
    const id = first + (n % items)
    const at = now - (changes - n) * 1000
    const isTick = Math.floor(n / items) % 2 === 1
    const [before, after] = isTick ? [{ doneAt: null }, { doneAt: at }] : [{ doneAt: at - 1000 }, { doneAt: null }]
    const change = n < items ? { id, before: null, after: buildItem(n) } : { id, before, after }
    const detail = JSON.stringify({ items: [change] })
    const kind = n < items ? 'add' : 'tick'
    return `${account}, ${n + 1}, ${account}, '${randomUUID()}', '-', '${kind}', ${id}, ${quote(detail)}, ${at}`
  })
  await db.run(`update lists set version = ${changes} where id = ${account}`)
}

export const getGeneratedAccountEmail = (account: number): string => `p${account}@example.org`

/** Generates `count` accounts with ids starting at `from`, each with an empty list and a session. */
export async function generateAccounts(db: BenchDatabase, from: number, count: number): Promise<void> {
  const { series, concat, hash } = DIALECTS[db.engine]
  const now = Date.now()
  const accounts = series(from, from + count - 1)
  const email = concat("'p'", 'n', "'@example.org'")
  await db.run(`insert into clientes (id_cliente, nome, email, password, email_key)
    select n, ${concat("'Ana Martins '", 'n')}, ${email}, '${BENCH_PASSWORD_HASH}', ${email} from ${accounts}`)
  await db.run(`insert into lists (id, owner_id, first_of, name, version, created_at)
    select n, n, n, '', 0, ${now} from ${accounts}`)
  await db.run(`insert into sessions
      (id_hash, customer_id, created_at, last_seen_at, expires_at, made_on, user_agent, address)
    select ${hash('n')}, n, ${now}, ${now}, ${now + 86_400_000}, 'web01',
      'Mozilla/5.0 (X11; Linux x86_64) AppleWebKit/537.36 (KHTML, like Gecko) Chrome/142.0.0.0 Safari/537.36', '192.0.2.1'
    from ${accounts}`)
}

/** Generates `count` items in total, each with its change, spread over `accounts` accounts with ids starting at `from`. */
export async function generateItems(db: BenchDatabase, from: number, accounts: number, count: number): Promise<void> {
  const { series, divide, concat, hash, json, key } = DIALECTS[db.engine]
  const now = Date.now()
  const account = `${from} + ${divide('n', ITEMS_PER_VISIT)} % ${accounts}`
  const version = `${divide('n', ITEMS_PER_VISIT * accounts)} * ${ITEMS_PER_VISIT} + n % ${ITEMS_PER_VISIT} + 1`
  const name = concat("'Produto número '", 'n % 500')
  const quantity = '1 + n % 12'
  for (let first = 0; first < count; first += GENERATED_ROWS_PER_INSERT) {
    const numbers = series(first, Math.min(first + GENERATED_ROWS_PER_INSERT, count) - 1)
    await db.run(`insert into compras (id_cliente, tipo, quantidade, local)
      select ${account}, ${name}, ${quantity}, 'Mercearia' from ${numbers}`)
    await db.run(`insert into changes
        (list_id, version, account_id, change_key, digest, kind, item_id, detail, at)
      select ${account}, ${version}, ${account}, ${key}, ${hash('n')}, 'add', n + 1,
        ${json(`'type', ${name}, 'quantity', ${quantity}, 'shop', 'Mercearia'`)}, ${now}
      from ${numbers}`)
  }
  await db.run(`update lists set version = ${Math.ceil(count / accounts) + ITEMS_PER_VISIT}
    where id between ${from} and ${from + accounts - 1}`)
}

/** Updates the query planner's statistics, as a database server eventually does by itself. */
export async function analyzeTables(db: BenchDatabase): Promise<void> {
  const tables = 'clientes, compras, lists, changes, sessions, purchases, remembered'
  if (db.engine === 'mariadb') await db.run(`analyze table ${tables}`)
  if (db.engine === 'postgres') await db.run(`vacuum analyze ${tables}`)
}
