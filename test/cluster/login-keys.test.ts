import assert from 'node:assert/strict'
import { test } from 'node:test'
import {
  Client,
  createTestDatabase,
  forEachEngine,
  newAccount,
  runCli,
  signedIn,
  startServer,
  visibleText
} from '../helper.ts'
import { createDatabaseWithTables, legacyTablesFor, runMigrateCommand, TEST_PASSWORD } from './legacy-tables.ts'

forEachEngine('accounts are compared by their own key, byte for byte', engine => {
  const nearMisses = [
    'ínes@example.org',
    'inés@example.org ',
    'INÉS@example.org',
    'ines@éxample.org',
    'ines@example.org.'
  ]

  test('and an e-mail that nobody has gets nobody a new password', async t => {
    const database = await createDatabaseWithTables(t, engine, legacyTablesFor(engine))
    const readPasswords = () => database.query('select password from clientes order by id_cliente')
    // Before and after their rows are adopted.
    await runMigrateCommand(database)
    await database.query('update clientes set email_key = null')
    for (const adopted of [false, true]) {
      if (adopted) await runMigrateCommand(database)
      const before = await readPasswords()
      for (const email of nearMisses) {
        const result = await runCli(['user', 'passwd', email, '--password-stdin'], database.env, TEST_PASSWORD)
        assert.equal(result.code, 1, `${email}: ${result.stdout}`)
        assert.match(result.stderr, /no account/)
      }
      assert.deepEqual(await readPasswords(), before)
    }
  })

  test('and those that differ by white space, line ends, capitals or invisible characters are one, the oldest', async t => {
    const tables = legacyTablesFor(engine)
    const database = await createDatabaseWithTables(t, engine, tables.slice(0, 2))
    const storedEmails = [
      '\tÍNES@Example.org\r\n',
      'ínes@example.org',
      ' rui@example.org\u00a0',
      'RU\u200bI@example.org',
      'I\u0301nes@example.org',
      'ines@example.org'
    ]
    const placeholder = (n: number) => (engine === 'postgres' ? `$${n}` : '?')
    for (const [i, email] of storedEmails.entries()) {
      await database.query(
        `insert into clientes (id_cliente, nome, email, password) values (${i + 1}, ${placeholder(1)}, ${placeholder(2)}, 'x')`,
        [`Pessoa ${i + 1}`, email]
      )
    }
    const output = await runMigrateCommand(database)
    if (engine !== 'sqlite') assert.match(output, /adopted 3 account.*\n.*3 account\(s\), id_cliente 2, 4, 5/)
    const server = await startServer(t, database.env)
    for (const [email, id] of [
      ['ínes@example.org', 1],
      [' ÍNES@EXAMPLE.ORG\t', 1],
      ['rui@example.org', 3],
      ['\u200erui@example.org', 3],
      ['ines@example.org', 6]
    ] as const) {
      const result = await runCli(['user', 'passwd', email, '--password-stdin'], database.env, TEST_PASSWORD)
      assert.equal(result.code, 0, `${JSON.stringify(email)}: ${result.stderr}`)
      const client = new Client(t, server)
      await client.login({ email, password: TEST_PASSWORD })
      assert.ok(visibleText((await client.get('/conta')).text).includes(`Pessoa ${id}`), email)
    }
  })

  test('and whose key was made with an invisible character still gets in, also beside one without', async t => {
    const database = await createTestDatabase(t, engine)
    const server = await startServer(t, database.env)
    const [clean, hidden, alone] = ['ana@example.org', 'an\u200ba@example.org', 'so\u00adzinha@example.org']
    await new Client(t, server).signup({ email: clean, name: 'Ana', password: `${TEST_PASSWORD} 1` })
    await new Client(t, server).signup({ email: 'x@example.org', name: 'Outra', password: `${TEST_PASSWORD} 2` })
    await new Client(t, server).signup({ email: 'y@example.org', name: 'Só', password: `${TEST_PASSWORD} 3` })
    const placeholder = (n: number) => (engine === 'postgres' ? `$${n}` : '?')
    const rekey = (to: string, from: string) =>
      database.query(
        `update clientes set email = ${placeholder(1)}, email_key = ${placeholder(2)} where email = ${placeholder(3)}`,
        [to, to, from]
      )
    await rekey(hidden, 'x@example.org')
    await rekey(alone, 'y@example.org')
    const login = (email: string, n: number) =>
      new Client(t, server).login({ email, password: `${TEST_PASSWORD} ${n}` })
    await login(hidden, 2)
    await login(alone, 3)
    await login(clean, 1)
    await runMigrateCommand(database)
    await login(hidden, 2)
    await login(clean, 1)
    await login(alone, 3)
    await login('sozinha@example.org', 3)
    const visitor = new Client(t, server)
    await visitor.get('/signup')
    const taken = await visitor.post('/signup', {
      email: '\u202aana@example.org\u202c',
      name: 'Ana',
      password: TEST_PASSWORD
    })
    assert.equal(taken.status, 400, 'the e-mail is taken')
  })
})

forEachEngine('only a collision on the key itself', engine => {
  test('means that an item was sent already, or that an e-mail is taken', async t => {
    const database = await createTestDatabase(t, engine)
    const server = await startServer(t, database.env)
    const client = await signedIn(t, server)
    assert.equal((await client.addItem({ tipo: 'Um' })).status, 303)
    await database.query('create unique index one_shop on compras (local)')
    await database.query('create unique index one_name on clientes (nome)')
    const rejected = await client.addItem({ tipo: 'Dois' })
    assert.equal(rejected.status, 500)
    const visitor = new Client(t, server)
    await visitor.get('/signup')
    assert.equal((await visitor.post('/signup', { ...newAccount(), name: client.account.name })).status, 500)
    if (engine === 'sqlite') await server.stop()
    await runMigrateCommand(database)
    const restarted = engine === 'sqlite' ? await startServer(t, database.env) : server
    client.moveTo(restarted)
    assert.equal((await client.addItem({ tipo: 'Dois' })).status, 303)
    assert.equal((await client.items()).length, 2)
    await new Client(t, restarted).signup({ ...newAccount(), name: client.account.name })
  })
})
