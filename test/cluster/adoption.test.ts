import assert from 'node:assert/strict'
import { createHmac, pbkdf2Sync, scryptSync } from 'node:crypto'
import { test } from 'node:test'
import {
  createTestDatabase,
  extractVisibleText,
  forEachEngine,
  migrateTestDatabase,
  runCliInChildProcess,
  startTestServerProcess,
  TestClient,
  type TestDatabase
} from '../helper.ts'

/** The legacy schema, as printed in the lab guide, section 2.1.3. */
const legacyTables = [
  `create table clientes(
    id_cliente int auto_increment,
    nome varchar(255) not null,
    email varchar(255) not null,
    password varchar(255) not null,
    primary key(id_cliente)
);`,
  `create table compras(
    id_compras int auto_increment,
    id_cliente int,
    tipo varchar(255) not null,
    quantidade int not null,
    local varchar(255) not null,
    primary key(id_compras),
    foreign key(id_cliente)
    references clientes(id_cliente)
);`
]

/** Builds the hash that werkzeug.security.generate_password_hash stores. */
function werkzeugPbkdf2(password: string, salt: string): string {
  return `pbkdf2:sha256:150000$${salt}$${pbkdf2Sync(password, salt, 150_000, 32, 'sha256').toString('hex')}`
}

function werkzeugScrypt(password: string, salt: string): string {
  const options = { N: 32_768, r: 8, p: 1, maxmem: 64 * 1024 * 1024 }
  return `scrypt:32768:8:1$${salt}$${scryptSync(password, salt, 64, options).toString('hex')}`
}

/** Builds a Werkzeug hash with method sha256, which many tutorials use. */
const werkzeugSha256 = (password: string, salt: string) =>
  `sha256$${salt}$${createHmac('sha256', salt).update(password).digest('hex')}`

const users = {
  pbkdf2: { name: 'João Conceição', email: 'joao@example.org', password: 'pão com manteiga' },
  scrypt: { name: 'Inês', email: 'Ines.Magalhaes@Example.org', password: 'segredo da inês 1' },
  plain: { name: 'Rui', email: 'rui@example.org', password: 'passwordsegura' },
  first: { name: 'Zé Primeiro', email: 'ze@example.org', password: 'o primeiro zé' },
  second: { name: 'Zé Segundo', email: 'ze@example.org', password: 'o segundo zé' },
  alsoPlain: { name: 'Eva', email: 'eva@example.org', password: 'umdoistres' },
  sha256: { name: 'Ana', email: 'ana@example.org', password: 'como no tutorial' }
}

const customerRows: [string, string, string][] = [
  [users.pbkdf2.name, users.pbkdf2.email, werkzeugPbkdf2(users.pbkdf2.password, 'aB3dEf9h')],
  [users.scrypt.name, users.scrypt.email, werkzeugScrypt(users.scrypt.password, 'Zz0Yy1Xx2Ww3Vv4U')],
  [users.plain.name, users.plain.email, users.plain.password],
  [users.first.name, users.first.email, werkzeugPbkdf2(users.first.password, '12345678')],
  [users.second.name, users.second.email, werkzeugPbkdf2(users.second.password, '87654321')],
  [users.alsoPlain.name, users.alsoPlain.email, users.alsoPlain.password],
  [users.sha256.name, users.sha256.email, werkzeugSha256(users.sha256.password, 'Xx2Ww3Vv')]
]

const purchases: [number | null, string, number, string][] = [
  [1, 'Laranjas', 5, 'PingoDoce'],
  [2, 'Maçãs', 2, 'Pingo Doce – não'],
  [1, 'Peras', 3, 'PingoDoce'],
  [null, 'De ninguém', 1, 'Lado nenhum'],
  [4, 'x'.repeat(255), 2_147_483_647, 'y'.repeat(255)],
  [5, 'Do segundo', 0, ''],
  [3, '<b>Negrito</b>', -3, "O'Neill"],
  [null, 'Também de ninguém', 2, 'Algures']
]

async function createLegacyDatabase(
  t: Parameters<typeof createTestDatabase>[0],
  engine: 'mariadb'
): Promise<TestDatabase> {
  const database = await createTestDatabase(t, engine, { migrate: false, create: 'character set latin1' })
  for (const statement of legacyTables) await database.query(statement)
  for (const row of customerRows)
    await database.query('insert into clientes(nome, email, password) values (?, ?, ?)', row)
  for (const row of purchases) {
    await database.query('insert into compras(id_cliente, tipo, quantidade, local) values (?, ?, ?, ?)', row)
  }
  return database
}

const SELECT_CUSTOMERS = 'select id_cliente, nome, email, password from clientes order by id_cliente'
const SELECT_PURCHASES = 'select id_compras, id_cliente, tipo, quantidade, local from compras order by id_compras'

forEachEngine(
  'adopting the legacy Flask database',
  engine => {
    if (engine !== 'mariadb') return

    test('migrate loses and changes no row, whether it runs once or twice', async t => {
      const database = await createLegacyDatabase(t, engine)
      const [customers, items] = [await database.query(SELECT_CUSTOMERS), await database.query(SELECT_PURCHASES)]
      assert.equal(customers.length, customerRows.length)
      assert.equal(items[1]?.tipo, 'Maçãs')
      for (let run = 1; run <= 2; run++) {
        await migrateTestDatabase(database.env)
        assert.deepEqual(await database.query(SELECT_CUSTOMERS), customers)
        assert.deepEqual(await database.query(SELECT_PURCHASES), items)
      }
    })

    test('login accepts Werkzeug hashes and upgrades them to argon2id', async t => {
      const database = await createLegacyDatabase(t, engine)
      await migrateTestDatabase(database.env)
      const server = await startTestServerProcess(t, database.env)
      for (const [user, id] of [
        [users.pbkdf2, 1],
        [users.scrypt, 2],
        [users.first, 4],
        [users.sha256, 7]
      ] as const) {
        const readPasswordHash = async () =>
          String((await database.query(`select password from clientes where id_cliente = ${id}`))[0]?.password)
        const before = await readPasswordHash()
        assert.notEqual(
          (await new TestClient(t, server).tryLogin({ ...user, password: `${user.password}x` })).status,
          303
        )
        assert.equal(await readPasswordHash(), before, 'a wrong password leaves the hash unchanged')
        const client = new TestClient(t, server)
        await client.login(user)
        assert.match(await readPasswordHash(), /^\$argon2id\$/)
        const names = (await client.items()).map(item => item.tipo).sort()
        const expectedNames = purchases.filter(([owner]) => owner === id).map(([, tipo]) => tipo)
        assert.deepEqual(names, expectedNames.sort())
        await new TestClient(t, server).login(user)
        await new TestClient(t, server).login({ ...user, email: user.email.toLowerCase() })
      }
    })

    test('existing items are shown, and new items can hold text outside latin1', async t => {
      const database = await createLegacyDatabase(t, engine)
      await migrateTestDatabase(database.env)
      const server = await startTestServerProcess(t, database.env)
      const client = new TestClient(t, server)
      await client.login(users.pbkdf2)
      assert.equal((await client.addItem({ tipo: '🍊 Ελιές 日本', local: 'Łódź' })).status, 303)
      const page = extractVisibleText((await client.get('/carrinho/')).text)
      for (const text of ['Laranjas', 'Peras', '🍊 Ελιές 日本', 'Łódź']) assert.ok(page.includes(text), text)
      const first = new TestClient(t, server)
      await first.login(users.first)
      assert.deepEqual(
        (await first.items()).map(item => [item.tipo, item.quantidade]),
        [['x'.repeat(255), 2_147_483_647]]
      )
      assert.equal((await first.get('/carrinho/')).status, 200)
    })

    test('a plaintext password is rejected until `carrinho user passwd` replaces it', async t => {
      const database = await createLegacyDatabase(t, engine)
      for (const command of ['migrate', 'status']) {
        const { code, stdout, stderr } = await runCliInChildProcess([command], database.env)
        assert.equal(code, 0, stderr)
        assert.match(stdout, /plaintext password, which cannot log in: 2\b/, command)
      }
      const server = await startTestServerProcess(t, database.env)
      assert.notEqual((await new TestClient(t, server).tryLogin(users.plain)).status, 303)
      const newPassword = 'uma palavra-passe nova'
      const changed = await runCliInChildProcess(
        ['user', 'passwd', users.plain.email, '--password-stdin'],
        database.env,
        `${newPassword}\n`
      )
      assert.equal(changed.code, 0, changed.stderr)
      const client = new TestClient(t, server)
      await client.login({ ...users.plain, password: newPassword })
      assert.deepEqual(
        (await client.items()).map(item => item.tipo),
        ['<b>Negrito</b>']
      )
      assert.notEqual((await new TestClient(t, server).tryLogin(users.plain)).status, 303)
      const after = await runCliInChildProcess(['status'], database.env)
      assert.match(after.stdout, /plain.*\b1\b|\b1\b.*plain/i)
    })

    test('only the first of two accounts with the same e-mail address can log in, as in Flask', async t => {
      const database = await createLegacyDatabase(t, engine)
      await migrateTestDatabase(database.env)
      const server = await startTestServerProcess(t, database.env)
      const client = new TestClient(t, server)
      await client.login(users.first)
      assert.ok(extractVisibleText((await client.get('/conta')).text).includes(users.first.name))
      assert.notEqual((await new TestClient(t, server).tryLogin(users.second)).status, 303)
      const visitor = new TestClient(t, server)
      await visitor.get('/signup')
      assert.equal((await visitor.post('/signup', { ...users.second })).status, 400, 'the e-mail is taken')
    })

    test('the next migrate adopts an account that Flask inserted after the first', async t => {
      const database = await createLegacyDatabase(t, engine)
      await migrateTestDatabase(database.env)
      const password = 'chegou depois'
      const hash = werkzeugPbkdf2(password, 'depois99')
      await database.query('insert into clientes(nome, email, password) values (?, ?, ?)', [
        'Lia',
        'lia@example.org',
        hash
      ])
      const status = await runCliInChildProcess(['status'], database.env)
      assert.match(status.stdout, /accounts that are not adopted yet, or cannot log in/)
      await migrateTestDatabase(database.env)
      const server = await startTestServerProcess(t, database.env)
      await new TestClient(t, server).login({ email: 'lia@example.org', password })
    })
  },
  { only: ['mariadb'] }
)
