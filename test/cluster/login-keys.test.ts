import assert from 'node:assert/strict'
import { test } from 'node:test'
import {
  createSignedInClient,
  createTestDatabase,
  extractVisibleText,
  forEachEngine,
  generateAccountDetails,
  runCliInChildProcess,
  startTestServerProcess,
  TestClient
} from '../helper.ts'
import { buildLegacySetupSql, createTestDatabaseFromSql, runMigrateCliOrFail, TEST_PASSWORD } from './legacy-tables.ts'

forEachEngine('accounts are matched by their normalised e-mail key, byte for byte', engine => {
  const nearMisses = [
    'ínes@example.org',
    'inés@example.org ',
    'INÉS@example.org',
    'ines@éxample.org',
    'ines@example.org.'
  ]

  test('`user passwd` changes no account for a similar but different e-mail address', async t => {
    const database = await createTestDatabaseFromSql(t, engine, buildLegacySetupSql(engine))
    const readPasswords = () => database.query('select password from clientes order by id_cliente')
    // Test both before and after the rows are adopted.
    await runMigrateCliOrFail(database)
    await database.query('update clientes set email_key = null')
    for (const adopted of [false, true]) {
      if (adopted) await runMigrateCliOrFail(database)
      const before = await readPasswords()
      for (const email of nearMisses) {
        const result = await runCliInChildProcess(
          ['user', 'passwd', email, '--password-stdin'],
          database.env,
          TEST_PASSWORD
        )
        assert.equal(result.code, 1, `${email}: ${result.stdout}`)
        assert.match(result.stderr, /no account/)
      }
      assert.deepEqual(await readPasswords(), before)
    }
  })

  test('addresses that differ only by whitespace, case or invisible characters resolve to the oldest account', async t => {
    const tables = buildLegacySetupSql(engine)
    const database = await createTestDatabaseFromSql(t, engine, tables.slice(0, 2))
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
    const output = await runMigrateCliOrFail(database)
    if (engine !== 'sqlite') assert.match(output, /adopted 3 account.*\n.*3 account\(s\), id_cliente 2, 4, 5/)
    const server = await startTestServerProcess(t, database.env)
    for (const [email, id] of [
      ['ínes@example.org', 1],
      [' ÍNES@EXAMPLE.ORG\t', 1],
      ['rui@example.org', 3],
      ['\u200erui@example.org', 3],
      ['ines@example.org', 6]
    ] as const) {
      const result = await runCliInChildProcess(
        ['user', 'passwd', email, '--password-stdin'],
        database.env,
        TEST_PASSWORD
      )
      assert.equal(result.code, 0, `${JSON.stringify(email)}: ${result.stderr}`)
      const client = new TestClient(t, server)
      await client.login({ email, password: TEST_PASSWORD })
      assert.ok(extractVisibleText((await client.get('/conta')).text).includes(`Pessoa ${id}`), email)
    }
  })

  test('an account whose stored key has an invisible character can log in, even beside one without it', async t => {
    const database = await createTestDatabase(t, engine)
    const server = await startTestServerProcess(t, database.env)
    const [clean, hidden, alone] = ['ana@example.org', 'an\u200ba@example.org', 'so\u00adzinha@example.org']
    await new TestClient(t, server).signup({ email: clean, name: 'Ana', password: `${TEST_PASSWORD} 1` })
    await new TestClient(t, server).signup({ email: 'x@example.org', name: 'Outra', password: `${TEST_PASSWORD} 2` })
    await new TestClient(t, server).signup({ email: 'y@example.org', name: 'Só', password: `${TEST_PASSWORD} 3` })
    const placeholder = (n: number) => (engine === 'postgres' ? `$${n}` : '?')
    const rekey = (to: string, from: string) =>
      database.query(
        `update clientes set email = ${placeholder(1)}, email_key = ${placeholder(2)} where email = ${placeholder(3)}`,
        [to, to, from]
      )
    await rekey(hidden, 'x@example.org')
    await rekey(alone, 'y@example.org')
    const login = (email: string, n: number) =>
      new TestClient(t, server).login({ email, password: `${TEST_PASSWORD} ${n}` })
    await login(hidden, 2)
    await login(alone, 3)
    await login(clean, 1)
    await runMigrateCliOrFail(database)
    await login(hidden, 2)
    await login(clean, 1)
    await login(alone, 3)
    await login('sozinha@example.org', 3)
    const visitor = new TestClient(t, server)
    await visitor.get('/signup')
    const taken = await visitor.post('/signup', {
      email: '\u202aana@example.org\u202c',
      name: 'Ana',
      password: TEST_PASSWORD
    })
    assert.equal(taken.status, 400, 'the e-mail is taken')
  })
})

forEachEngine('a unique violation on an unrelated index', engine => {
  test('returns 500, not "already added" or "e-mail taken", until migrate repairs the schema', async t => {
    const database = await createTestDatabase(t, engine)
    const server = await startTestServerProcess(t, database.env)
    const client = await createSignedInClient(t, server)
    assert.equal((await client.addItem({ tipo: 'Um' })).status, 303)
    await database.query('create unique index one_shop on compras (local)')
    await database.query('create unique index one_name on clientes (nome)')
    const rejected = await client.addItem({ tipo: 'Dois' })
    assert.equal(rejected.status, 500)
    const visitor = new TestClient(t, server)
    await visitor.get('/signup')
    assert.equal(
      (await visitor.post('/signup', { ...generateAccountDetails(), name: client.account.name })).status,
      500
    )
    if (engine === 'sqlite') await server.stop()
    await runMigrateCliOrFail(database)
    const restarted = engine === 'sqlite' ? await startTestServerProcess(t, database.env) : server
    client.moveTo(restarted)
    assert.equal((await client.addItem({ tipo: 'Dois' })).status, 303)
    assert.equal((await client.items()).length, 2)
    await new TestClient(t, restarted).signup({ ...generateAccountDetails(), name: client.account.name })
  })
})
