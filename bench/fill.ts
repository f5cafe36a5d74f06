import argon2 from 'argon2'
import mysql, { type Connection } from 'mysql2/promise'
import pg from 'pg'

export const BENCH_ACCOUNT_EMAIL = 'bench@example.org'
export const PHONE_BENCH_ACCOUNT_EMAIL = 'phone@example.org'
/**
 * The e-mail addresses of the accounts for concurrent logins. Each login needs its own account, because attempts on one
 * account are serialised.
 */
export const BENCH_LOGIN_EMAIL_ADDRESSES = Array.from({ length: 8 }, (_, n) => `guest-${n}@example.org`)
export const BENCH_PASSWORD = 'a password for the bench'
const SHOPS = ['Mercearia', 'Padaria', 'Talho', 'Mercado']

/** Inserts the benchmark accounts: one with 20 items, one with 30, and empty ones for concurrent logins. */
export async function seedMariadbBenchAccounts(url: string): Promise<void> {
  const db = await mysql.createConnection(url)
  const hash = await argon2.hash(BENCH_PASSWORD, { memoryCost: 19_456, timeCost: 2, parallelism: 1 })
  for (const [id, email, count] of [
    [1, BENCH_ACCOUNT_EMAIL, 20],
    [2, PHONE_BENCH_ACCOUNT_EMAIL, 30],
    ...BENCH_LOGIN_EMAIL_ADDRESSES.map((email, n) => [3 + n, email, 0] as const)
  ] as const) {
    await db.execute('insert into clientes (id_cliente, nome, email, password, email_key) values (?, ?, ?, ?, ?)', [
      id,
      'Ana Martins',
      email,
      hash,
      email
    ])
    await insertItems(db, count, () => id)
  }
  await db.end()
}

/** Inserts 20 items into PostgreSQL for the benchmark account, which must have signed up already. */
export async function seedPostgresBenchItems(url: string): Promise<void> {
  const db = new pg.Client({ connectionString: url })
  await db.connect()
  const { rows } = await db.query('select id_cliente from clientes where email = $1', [BENCH_ACCOUNT_EMAIL])
  const id = rows[0].id_cliente
  for (let n = 0; n < 20; n++) {
    await db.query('insert into compras (id_cliente, tipo, quantidade, local) values ($1, $2, $3, $4)', [
      id,
      `Produto número ${n}`,
      1 + (n % 12),
      SHOPS[n % SHOPS.length]
    ])
  }
  await db.end()
}

const insertItems = (db: Connection, count: number, getAccountId: (n: number) => number) =>
  insertRows(db, 'compras (id_cliente, tipo, quantidade, local)', count, n => [
    getAccountId(n),
    `Produto número ${n}`,
    1 + (n % 12),
    SHOPS[n % SHOPS.length] ?? ''
  ])

async function insertRows(
  db: Connection,
  tableAndColumns: string,
  count: number,
  buildRow: (n: number) => unknown[]
): Promise<void> {
  const batchSize = 5000
  for (let from = 0; from < count; from += batchSize) {
    const rows = Array.from({ length: Math.min(batchSize, count - from) }, (_, i) => buildRow(from + i))
    await db.query(`insert into ${tableAndColumns} values ?`, [rows])
  }
}
