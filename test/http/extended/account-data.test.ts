import assert from 'node:assert/strict'
import { describe, type TestContext, test } from 'node:test'
import { getTableColumns, getTableName } from 'drizzle-orm'
import mysql from 'mysql2/promise'
import pg from 'pg'
import {
  ACCOUNT_TABLES,
  LIST_TABLES,
  type OwnedTable,
  TABLES_WITH_ROWS_ON_OTHERS_LISTS
} from '../../../src/store/owned-tables.ts'
import { items, NON_LEGACY_TABLES } from '../../../src/store/tables.ts'
import {
  createSignedInClient,
  createTestDatabase,
  eventually,
  extractVisibleText,
  findHtmlInputByName,
  forEachEngine,
  generateAccountDetails,
  insertLegacyAccount,
  needsManyRows,
  needsOwnProcess,
  openTestStore,
  queryTestAccountIdByEmail,
  setUpSuiteSite,
  startTestServerProcess,
  TestClient,
  type TestDatabase,
  type TestDatabaseEngine,
  TIMEOUTS
} from '../../helper.ts'

type Row = Record<string, unknown>
interface DataExport {
  madeAt: string
  account: { id: number; name: string; email: string }
  lists: Row[]
  items: Row[]
  changes: Row[]
  sessions: Row[]
}

/** Counts, per table, the rows that belong to the account or to its (former) lists. */
async function countOwnedRows(database: TestDatabase, id: number, lists: number[]): Promise<Record<string, number>> {
  const count = async (table: string, column: string, ids: number[]) => {
    const [row] = await database.query(`select count(*) as n from ${table} where ${column} in (${ids.join(', ')})`)
    return Number(row?.n)
  }
  const counts: Record<string, number> = { clientes: await count('clientes', 'id_cliente', [id]) }
  const add = async ({ table, ownerColumn }: OwnedTable, ids: number[]) => {
    const name = `${getTableName(table)} by ${ownerColumn.name}`
    counts[name] = await count(getTableName(table), ownerColumn.name, ids)
  }
  for (const owned of [...ACCOUNT_TABLES, ...TABLES_WITH_ROWS_ON_OTHERS_LISTS]) await add(owned, [id])
  for (const owned of LIST_TABLES) await add(owned, lists.length > 0 ? lists : [-1])
  return counts
}

const getOwnedListIds = async (database: TestDatabase, id: number) =>
  (await database.query(`select id from lists where owner_id = ${id}`)).map(row => Number(row.id))

const zeroCounts = (counts: Record<string, number>) => Object.fromEntries(Object.keys(counts).map(name => [name, 0]))

/** Waits until all rows are deleted. A server that is slow, or has much to delete, responds before that. */
const waitUntilPurged = (database: TestDatabase, id: number, lists: number[]): Promise<void> =>
  eventually(
    async () => {
      const counts = await countOwnedRows(database, id, lists)
      assert.deepEqual(counts, zeroCounts(counts))
    },
    { timeoutMs: 2 * TIMEOUTS.recovery }
  )

/** Makes the database reuse account ids, as happens after an import or in a table created without AUTOINCREMENT. */
const resetAccountIdSequence = (database: TestDatabase, nextId: number) =>
  database.query(
    {
      sqlite: `update sqlite_sequence set seq = ${nextId - 1} where name = 'clientes'`,
      mariadb: `alter table clientes auto_increment = ${nextId}`,
      postgres: `select setval(pg_get_serial_sequence('clientes', 'id_cliente'), ${nextId}, false)`
    }[database.engine]
  )

/** Inserts as many items and changes as years of shopping would leave. */
async function insertItemsAndChanges(
  database: TestDatabase,
  id: number,
  itemCount: number,
  changeCount: number
): Promise<void> {
  const [list] = await getOwnedListIds(database, id)
  const insertRows = async (count: number, row: (n: number) => string, into: string) => {
    for (let from = 0; from < count; from += 2000) {
      const rows = Array.from({ length: Math.min(2000, count - from) }, (_, n) => row(from + n))
      await database.query(`insert into ${into} values ${rows.join(', ')}`)
    }
  }
  const at = Date.now()
  await insertRows(itemCount, n => `(${id}, 'artigo ${n}', 1, 'loja')`, 'compras (id_cliente, tipo, quantidade, local)')
  await insertRows(
    changeCount,
    n => `(${list}, ${n + 100}, ${id}, 'key-${id}-${n}', 'x', 'add', null, '{}', ${at})`,
    'changes (list_id, version, account_id, change_key, digest, kind, item_id, detail, at)'
  )
  await database.query(`update lists set version = ${changeCount + 200} where id = ${list}`)
}

describe('the registry of account-owned and list-owned tables', () => {
  test('includes every table that has an account, owner or list id column', () => {
    const registered = [...ACCOUNT_TABLES, ...LIST_TABLES, ...TABLES_WITH_ROWS_ON_OTHERS_LISTS].map(
      ({ table, ownerColumn }) => `${getTableName(table)}.${ownerColumn.name}`
    )
    const owners = [...NON_LEGACY_TABLES, items].flatMap(table =>
      Object.entries(getTableColumns(table))
        .filter(([name]) => ['accountId', 'ownerId'].includes(name))
        .map(([, column]) => `${getTableName(table)}.${column.name}`)
    )
    assert.deepEqual(
      owners.filter(owner => !registered.includes(owner)),
      [],
      'a table is missing from ACCOUNT_TABLES: its rows would survive account deletion'
    )
    const lists = [...NON_LEGACY_TABLES].filter(table => 'listId' in table && !('accountId' in table))
    assert.deepEqual(
      lists.filter(table => !LIST_TABLES.some(owned => owned.table === table)).map(getTableName),
      [],
      'a table with a listId column is missing from LIST_TABLES'
    )
  })
})

forEachEngine('account data export', engine => {
  const site = setUpSuiteSite(engine)

  test('contains the account, lists, items, changes and sessions, but no secrets or other accounts’ data', async t => {
    const other = await createSignedInClient(t, site.server)
    await other.addItem({ tipo: 'segredo de outra' })
    const client = await createSignedInClient(t, site.server)
    for (const tipo of ['Pão "de" água', 'Leite 🥛']) await client.addItem({ tipo })
    await client.addItem({ tipo: 'Sai' })
    const removed = (await client.items()).find(({ tipo }) => tipo === 'Sai')
    await client.post('/apagar_artigo', { id: String(removed?.id) })

    const response = await client.get('/conta/copia.json')
    assert.equal(response.status, 200)
    assert.match(response.headers['content-type'] ?? '', /^application\/json/)
    assert.match(
      response.headers['content-disposition'] ?? '',
      /^attachment; filename="carrinho-\d{4}-\d\d-\d\d\.json"$/
    )
    assert.equal(response.headers['cache-control'], 'no-store')
    const exported = response.json() as DataExport
    const id = await queryTestAccountIdByEmail(site.database, client.account.email)
    assert.deepEqual(exported.account, { id, name: client.account.name, email: client.account.email })
    assert.deepEqual(exported.items.map(({ type }) => type).sort(), ['Leite 🥛', 'Pão "de" água'])
    assert.equal(exported.lists.length, 1)
    assert.deepEqual(
      exported.changes.map(({ version, kind }) => [version, kind]),
      [
        [1, 'add'],
        [2, 'add'],
        [3, 'add'],
        [4, 'remove']
      ]
    )
    assert.equal(typeof exported.changes[0]?.detail, 'object')
    assert.ok(Math.abs(Date.parse(String(exported.changes[0]?.at)) - Date.now()) < 10 * 60_000)
    assert.equal(exported.sessions.length, 1)
    assert.match(String(exported.sessions[0]?.createdAt), /^\d{4}-\d\d-\d\dT/)

    const [session] = await site.database.query(`select id_hash from sessions where customer_id = ${id}`)
    const [stored] = await site.database.query(`select password from clientes where id_cliente = ${id}`)
    for (const secret of [
      session?.id_hash,
      stored?.password,
      client.account.password,
      other.account.email,
      'segredo'
    ]) {
      assert.ok(!response.text.includes(String(secret)), String(secret))
    }
    assert.doesNotMatch(response.text, /argon2|digest/)
  })

  test('is complete for a long list and a long history', async t => {
    const client = await createSignedInClient(t, site.server)
    await client.addItem()
    await insertItemsAndChanges(
      site.database,
      await queryTestAccountIdByEmail(site.database, client.account.email),
      1203,
      2406
    )
    const exported = (await client.get('/conta/copia.json')).json() as DataExport
    assert.equal(exported.items.length, 1204)
    assert.equal(new Set(exported.items.map(({ id }) => id)).size, 1204)
    assert.equal(new Set(exported.changes.map(({ version }) => version)).size, 2407)
  })

  test('redirects an anonymous client to the login page', async t => {
    const anonymous = new TestClient(t, site.server)
    const response = await anonymous.get('/conta/copia.json')
    assert.equal(response.status, 302)
    assert.match(response.headers.location ?? '', /^\/login\?next=/)
  })
})

forEachEngine('account deletion', engine => {
  const site = setUpSuiteSite(engine)

  const postDeletion = async (client: TestClient, password: string) => {
    await client.get('/conta/apagar')
    return client.post('/conta/apagar', { password })
  }

  test('shows a confirmation page, and requires the password and a CSRF token', async t => {
    const client = await createSignedInClient(t, site.server)
    await client.addItem()
    const account = await client.get('/conta')
    assert.match(account.text, /href="\/conta\/apagar"/)
    const confirmationPage = await client.get('/conta/apagar')
    assert.equal(confirmationPage.status, 200)
    assert.ok(extractVisibleText(confirmationPage.text).includes(client.account.email), 'the page names the account')
    for (const password of ['', 'not the password']) {
      const response = await postDeletion(client, password)
      assert.equal(response.status, 400)
      assert.equal(findHtmlInputByName(response.text, 'password')?.['aria-invalid'], 'true')
    }
    assert.equal(
      (await client.postRaw('/conta/apagar', { password: client.account.password })).status,
      403,
      'no CSRF token'
    )
    assert.equal((await client.items()).length, 1)
  })

  test('deletes all of the account’s rows, ends all its sessions and frees the e-mail address', async t => {
    const other = await createSignedInClient(t, site.server)
    await other.addItem()
    const client = await createSignedInClient(t, site.server)
    const { account } = client
    await client.addItem()
    const phone = new TestClient(t, site.server)
    await phone.login(account)
    await new TestClient(t, site.server).tryLogin({ ...account, password: 'a wrong guess' })
    const id = await queryTestAccountIdByEmail(site.database, account.email)
    const lists = await getOwnedListIds(site.database, id)
    const [before] = await site.database.query('select count(*) as n from login_failures')

    const response = await postDeletion(client, account.password)
    assert.equal(response.status, 303)
    assert.equal(response.headers.location, '/')
    await waitUntilPurged(site.database, id, lists)
    const [after] = await site.database.query('select count(*) as n from login_failures')
    assert.equal(
      Number(before?.n) - Number(after?.n),
      1,
      'the account’s login failures are deleted, the network’s remain'
    )
    assert.equal(await client.isSignedIn(), false)
    assert.equal(await phone.isSignedIn(), false)
    assert.equal((await new TestClient(t, site.server).tryLogin(account)).status, 401)
    assert.equal((await other.items()).length, 1, 'other accounts are unaffected')

    const newcomer = new TestClient(t, site.server)
    await newcomer.signup(account)
    assert.deepEqual(await newcomer.items(), [])
  })

  test('also deletes an account created by the Flask application', async t => {
    const flask = await insertLegacyAccount(site.database)
    const client = new TestClient(t, site.server)
    await client.login(flask)
    await client.addItem()
    const lists = await getOwnedListIds(site.database, flask.id)
    assert.equal((await postDeletion(client, flask.password)).status, 303)
    await waitUntilPurged(site.database, flask.id, lists)
  })

  test(
    'a reused account id inherits no data, whether the account was deleted in the application or by SQL',
    needsOwnProcess,
    async t => {
      const database = await createTestDatabase(t, engine)
      const server = await startTestServerProcess(t, database.env)
      const first = await createSignedInClient(t, server)
      await first.addItem({ tipo: 'do primeiro' })
      const id = await queryTestAccountIdByEmail(database, first.account.email)
      assert.equal((await postDeletion(first, first.account.password)).status, 303)
      await waitUntilPurged(database, id, [])
      await resetAccountIdSequence(database, id)
      const second = await createSignedInClient(t, server)
      assert.equal(await queryTestAccountIdByEmail(database, second.account.email), id)
      assert.deepEqual(await second.items(), [])
      assert.equal(await first.isSignedIn(), false)

      // Delete by SQL from the legacy tables only. Rows in the other tables remain.
      await second.addItem({ tipo: 'da segunda' })
      await database.query(`delete from compras where id_cliente = ${id}`)
      await database.query(`delete from clientes where id_cliente = ${id}`)
      await resetAccountIdSequence(database, id)
      const third = await createSignedInClient(t, server)
      assert.equal(await queryTestAccountIdByEmail(database, third.account.email), id)
      const exported = await third.get('/conta/copia.json')
      assert.doesNotMatch(exported.text, /da segunda/)
      assert.equal((exported.json() as DataExport).changes.length, 0)

      await third.addItem({ tipo: 'da terceira' })
      await database.query(`delete from compras where id_cliente = ${id}`)
      await database.query(`delete from clientes where id_cliente = ${id}`)
      await resetAccountIdSequence(database, id)
      const flask = await insertLegacyAccount(database)
      assert.equal(flask.id, id)
      const fourth = new TestClient(t, server)
      await fourth.login(flask)
      assert.equal((await fourth.items()).length, 2, 'the items inserted with the account remain')
      assert.equal(((await fourth.get('/conta/copia.json')).json() as DataExport).changes.length, 0)
      assert.equal(await third.isSignedIn(), false)
    }
  )

  test('purges an account with 10,000 items and 100,000 changes', needsManyRows, async t => {
    const client = await createSignedInClient(t, site.server)
    await client.addItem()
    const id = await queryTestAccountIdByEmail(site.database, client.account.email)
    const lists = await getOwnedListIds(site.database, id)
    await insertItemsAndChanges(site.database, id, 10_000, 100_000)
    assert.equal((await postDeletion(client, client.account.password)).status, 303)
    assert.equal(await client.isSignedIn(), false)
    await waitUntilPurged(site.database, id, lists)
  })
})

forEachEngine(
  'account deletion on a cluster',
  engine => {
    test('also deletes a change that is committed while the deletion is running', async t => {
      const database = await createTestDatabase(t, engine)
      const server = await startTestServerProcess(t, database.env)
      const client = await createSignedInClient(t, server)
      await client.addItem()
      const id = await queryTestAccountIdByEmail(database, client.account.email)
      const lists = await getOwnedListIds(database, id)
      const [list] = lists
      // Like every change: first increment the list's version, then insert the change row before the commit.
      const transaction = await beginOpenTransaction(
        t,
        engine,
        String(database.url),
        `update lists set version = version + 1 where id = ${list}`
      )
      await client.get('/conta/apagar')
      const response = client.post('/conta/apagar', { password: client.account.password })
      // The deletion has removed all earlier changes and now waits for the lock on the list.
      await eventually(async () => {
        const [row] = await database.query(`select count(*) as n from changes where list_id = ${list}`)
        assert.equal(Number(row?.n), 0)
      })
      await transaction.run(`insert into changes (list_id, version, account_id, change_key, digest, kind, item_id, detail, at)
        values (${list}, 99, ${id}, 'late', 'x', 'edit', null, '{}', ${Date.now()})`)
      await transaction.run('commit')
      assert.equal((await response).status, 303)
      await waitUntilPurged(database, id, lists)
    })

    test('blocks login after a server is killed during the deletion, and pruning completes the purge', {
      skip: engine === 'sqlite'
    }, async t => {
      const database = await createTestDatabase(t, engine)
      const doomedServer = await startTestServerProcess(t, database.env)
      const client = await createSignedInClient(t, doomedServer)
      await client.addItem()
      const id = await queryTestAccountIdByEmail(database, client.account.email)
      const lists = await getOwnedListIds(database, id)
      await insertItemsAndChanges(database, id, 5000, 60_000)
      assert.equal((await client.get('/conta/apagar')).status, 200)
      const response = client.post('/conta/apagar', { password: client.account.password }).then(
        ({ status }) => status,
        () => 'connection lost'
      )
      await eventually(async () => {
        const isClosed = Number.isNaN(await queryTestAccountIdByEmail(database, client.account.email))
        assert.ok(isClosed, 'the account is still open')
      })
      await doomedServer.kill()
      await response
      const before = await countOwnedRows(database, id, lists)
      assert.equal(before.clientes, 1, 'the server was killed too late: the deletion had finished')

      const nextServer = await startTestServerProcess(t, database.env)
      assert.equal((await new TestClient(t, nextServer).tryLogin(client.account)).status, 401)
      client.moveTo(nextServer)
      assert.equal(await client.isSignedIn(), false)
      await new TestClient(t, nextServer).signup({ ...generateAccountDetails(), email: client.account.email })
      const { pruneExpiredData } = await import('../../../src/pruning.ts')
      const store = await openTestStore(t, database.env)
      // Every server runs this periodically.
      await pruneExpiredData(store)
      const after = await countOwnedRows(database, id, lists)
      assert.deepEqual(after, zeroCounts(after))
    })
  },
  { only: ['mariadb', 'postgres'] }
)

/** Begins a transaction on a separate connection, runs `firstStatement` and leaves the transaction open. */
async function beginOpenTransaction(t: TestContext, engine: TestDatabaseEngine, url: string, firstStatement: string) {
  const open = async (): Promise<{ run(statement: string): Promise<unknown> }> => {
    if (engine === 'mariadb') {
      const connection = await mysql.createConnection(url)
      t.after(() => connection.destroy())
      return { run: statement => connection.query(statement) }
    }
    const client = new pg.Client(url)
    client.on('error', () => {})
    await client.connect()
    t.after(() => client.end())
    return { run: statement => client.query(statement) }
  }
  const connection = await open()
  await connection.run('begin')
  await connection.run(firstStatement)
  return connection
}
