import assert from 'node:assert/strict'
import { pbkdf2Sync } from 'node:crypto'
import { describe, test } from 'node:test'
import argon2 from 'argon2'
import { getTranslatorForLanguage } from '../../src/i18n/index.ts'
import {
  createSignedInClient,
  createTestDatabase,
  extractVisibleText,
  findHtmlInputByName,
  findHtmlTagAttributes,
  forEachEngine,
  generateAccountDetails,
  needsOwnProcess,
  setUpSuiteSite,
  startTestServerProcess,
  TestClient
} from '../helper.ts'

forEachEngine('accounts', engine => {
  const site = setUpSuiteSite(engine)

  test('sign-up signs the user in, with an empty list', async t => {
    const client = new TestClient(t, site.server)
    await client.get('/signup')
    const account = generateAccountDetails()
    const response = await client.post('/signup', { ...account })
    assert.equal(response.status, 303)
    assert.ok(await client.isSignedIn())
    assert.deepEqual(await client.items(), [])
  })

  test('the list redirects an anonymous client to the login page, and back after login', async t => {
    const { account } = await createSignedInClient(t, site.server)
    const client = new TestClient(t, site.server)
    const redirect = await client.get('/carrinho/')
    assert.equal(redirect.status, 302)
    assert.equal(redirect.headers.location, '/login?next=%2Fcarrinho%2F')
    const response = await client.tryLogin(account, '/carrinho/')
    assert.equal(response.status, 303)
    assert.equal(response.headers.location, '/carrinho/')
    assert.ok(await client.isSignedIn())
  })

  test('an account inserted by another application at run time can log in at once, and its e-mail address is taken', async t => {
    const password = 'escrito à mão 77'
    const hash = `pbkdf2:sha256:1000$c2FsdHNhbHQ$${pbkdf2Sync(password, 'c2FsdHNhbHQ', 1000, 32, 'sha256').toString('hex')}`
    const email = generateAccountDetails().email
    await site.database.query(
      `insert into clientes (nome, email, password) values ('Lia', ' ${email.toUpperCase()}', '${hash}')`
    )
    await site.database.query(
      `insert into compras (id_cliente, tipo, quantidade, local) select max(id_cliente), 'pão', 2, 'padaria' from clientes`
    )

    const anonymous = new TestClient(t, site.server)
    await anonymous.get('/signup')
    assert.equal(
      (await anonymous.post('/signup', { ...generateAccountDetails(), email })).status,
      400,
      'the e-mail is taken'
    )
    assert.notEqual((await anonymous.tryLogin({ email, password: 'not the password' })).status, 303)

    const owner = new TestClient(t, site.server)
    await owner.login({ email, password })
    assert.deepEqual(
      (await owner.items()).map(({ tipo }) => tipo),
      ['pão']
    )
    const [row] = await site.database.query(`select email_key from clientes where email_key = '${email}'`)
    assert.ok(row, 'the login filled in email_key')
    await new TestClient(t, site.server).login({ email, password })
  })

  test('a deleted account’s session is not valid for a new account with the same id', needsOwnProcess, async t => {
    const database = await createTestDatabase(t, engine)
    const server = await startTestServerProcess(t, database.env)
    const deletedClient = await createSignedInClient(t, server)
    await database.query('delete from clientes')
    // Reuse the id, as happens after an import or in a table created without AUTOINCREMENT.
    await database.query(
      {
        sqlite: `delete from sqlite_sequence where name = 'clientes'`,
        mariadb: 'alter table clientes auto_increment = 1',
        postgres: `select setval(pg_get_serial_sequence('clientes', 'id_cliente'), 1, false)`
      }[engine]
    )
    const newClient = await createSignedInClient(t, server)
    const rows = await database.query('select id_cliente from clientes')
    assert.deepEqual(
      rows.map(row => Number(row.id_cliente)),
      [1]
    )
    assert.ok(await newClient.isSignedIn())
    assert.ok(!(await deletedClient.isSignedIn()))
  })

  test('login redirects to a local next path, and never to another site', async t => {
    const { account } = await createSignedInClient(t, site.server)
    for (const [next, expected] of [
      ['/conta', '/conta'],
      ['/carrinho/?before=7', '/carrinho/?before=7'],
      ['//evil.example/', undefined],
      ['https://evil.example/', undefined],
      ['/\\evil.example', undefined],
      ['/.//evil.example', undefined],
      ['/x/..//evil.example', undefined],
      ['/%2e//evil.example', undefined],
      ['\\\\evil.example', undefined],
      ['/\t/evil.example', undefined],
      ['javascript:alert(1)', undefined],
      ['evil.example', undefined],
      ['/\r\nset-cookie: a=b', undefined]
    ]) {
      const client = new TestClient(t, site.server)
      await client.get('/login')
      const response = await client.post('/login', { ...account, next: next ?? '' })
      assert.equal(response.status, 303)
      const location = response.headers.location ?? ''
      if (expected) assert.equal(location, expected)
      assert.match(location, /^\//, `next=${next} led to ${location}`)
      assert.equal(new URL(location, site.server.url).origin, site.server.url, `next=${next} led to ${location}`)
    }
  })

  test('a wrong password and an unknown account get the same response', async t => {
    const { account } = await createSignedInClient(t, site.server)
    const results = []
    for (const email of [account.email, generateAccountDetails().email]) {
      const client = new TestClient(t, site.server)
      const response = await client.tryLogin({ email, password: 'not the password' })
      assert.equal(findHtmlInputByName(response.text, 'email')?.value, email, 'the e-mail input is preserved')
      assert.doesNotMatch(response.text, /not the password/)
      const pageText = extractVisibleText(response.text).replaceAll(email, '…')
      results.push({ status: response.status, pageText, retryAfter: response.headers['retry-after'] })
    }
    assert.deepEqual(results[0], results[1])
    assert.notEqual(results[0]?.status, 303)
  })

  test('e-mail addresses are case-insensitive at login and sign-up', async t => {
    const { account } = await createSignedInClient(t, site.server)
    await new TestClient(t, site.server).login({ ...account, email: account.email.toUpperCase() })
    const second = new TestClient(t, site.server)
    await second.get('/signup')
    const response = await second.post('/signup', { ...generateAccountDetails(), email: account.email.toUpperCase() })
    assert.equal(response.status, 400)
    assert.equal(findHtmlInputByName(response.text, 'email')?.['aria-invalid'], 'true')
  })

  test('two concurrent sign-ups with the same e-mail address create one account', async t => {
    const account = generateAccountDetails()
    const clients = [new TestClient(t, site.server), new TestClient(t, site.server)]
    for (const client of clients) await client.get('/signup')
    const responses = await Promise.all(clients.map(client => client.post('/signup', { ...account })))
    assert.deepEqual(responses.map(response => response.status).sort(), [303, 400])
  })

  test('an invalid sign-up gets a field error and preserves the input, except the password', async t => {
    const valid = generateAccountDetails()
    for (const [field, value] of [
      ['email', ''],
      ['email', 'ana'],
      ['email', 'ana@'],
      ['email', 'ana@exa mple.org'],
      ['email', `${'a'.repeat(260)}@example.org`],
      ['name', ''],
      ['name', '   '],
      ['name', 'a'.repeat(300)],
      ['name', 'a\u0000b'],
      ['password', ''],
      ['password', 'short'],
      ['password', 'x'.repeat(5000)]
    ] as const) {
      const client = new TestClient(t, site.server)
      await client.get('/signup')
      const response = await client.post('/signup', { ...valid, [field]: value })
      const label = `${field}=${JSON.stringify(value.slice(0, 20))}`
      assert.equal(response.status, 400, label)
      assert.equal(findHtmlInputByName(response.text, field)?.['aria-invalid'], 'true', label)
      for (const other of ['email', 'name'] as const) {
        if (other !== field) assert.equal(findHtmlInputByName(response.text, other)?.value, valid[other], label)
      }
      assert.equal(findHtmlInputByName(response.text, 'password')?.value ?? '', '', 'a password is never sent back')
    }
  })

  test('sign-up asks for confirmation of an e-mail address that looks mistyped, with a button for each spelling', async t => {
    const tag = generateAccountDetails().email.split('@')[0]
    for (const [chosen, entered] of [
      [`${tag}.a@gmail.com`, `${tag}.a@gmail`],
      [`${tag}.b@gmail`, `${tag}.b@gmail`]
    ] as const) {
      const client = new TestClient(t, site.server)
      await client.get('/signup')
      const account = { ...generateAccountDetails(), email: entered }
      const confirmation = await client.post('/signup', { ...account, ask: '1' })
      assert.equal(confirmation.status, 400)
      assert.equal(await client.isSignedIn(), false)
      const buttons = findHtmlTagAttributes(confirmation.text, 'button')
      const choices = buttons.filter(({ name }) => name === 'sure').map(({ value }) => value)
      assert.deepEqual(choices, [`${entered}.com`, entered])
      const [, form = ''] = confirmation.text.split(`action="/signup"`)
      assert.equal(findHtmlTagAttributes(form, 'button')[0]?.name, 'ask', 'the default button, which Enter submits')
      assert.equal((await client.post('/signup', { ...account, sure: chosen })).status, 303)
      await new TestClient(t, site.server).login({ ...account, email: chosen })
    }
  })

  test('sign-up without the ask field (a script or a pre-upgrade page) skips the e-mail typo check', async t => {
    const client = new TestClient(t, site.server)
    await client.get('/signup')
    const account = { ...generateAccountDetails(), email: `${generateAccountDetails().email.split('@')[0]}@localhost` }
    assert.equal((await client.post('/signup', account)).status, 303)
  })

  test('the login page explains what to do about a forgotten password', async t => {
    const { text } = await new TestClient(t, site.server).get('/login')
    assert.ok(extractVisibleText(text).includes(getTranslatorForLanguage('pt')('login.forgotten')))
  })

  test('a password change requires the current password, and the new one twice', async t => {
    const client = await createSignedInClient(t, site.server)
    const { password } = client.account
    const newPassword = 'uma frase bem comprida'
    for (const [field, form] of [
      ['password', { password: 'wrong one', new_password: newPassword, new_password_again: newPassword }],
      ['new_password', { password, new_password: 'short', new_password_again: 'short' }],
      ['new_password_again', { password, new_password: newPassword, new_password_again: `${newPassword}!` }]
    ] as const) {
      await client.get('/conta')
      const response = await client.post('/conta/password', { ...form })
      assert.equal(response.status, 400, field)
      const input = findHtmlTagAttributes(response.text, 'input').find(({ id }) => id === `f-${field}`)
      assert.equal(input?.['aria-invalid'], 'true', field)
      assert.ok(!response.text.includes(newPassword), 'a password is never sent back')
    }
    await client.get('/conta')
    const response = await client.post('/conta/password', {
      password,
      new_password: newPassword,
      new_password_again: newPassword
    })
    assert.equal(response.status, 303)
    assert.ok(await client.isSignedIn(), 'the current session remains valid')
    const other = new TestClient(t, site.server)
    assert.notEqual((await other.tryLogin(client.account)).status, 303)
    await other.login({ ...client.account, password: newPassword })
  })

  test('the account page has collapsed sections with summaries, and expands the one whose form was rejected', async t => {
    const client = await createSignedInClient(t, site.server)
    await new TestClient(t, site.server).login(client.account)
    const getOpenStates = (html: string) =>
      findHtmlTagAttributes(html.replace(/<footer.*/s, ''), 'details').map(({ open }) => open !== undefined)
    const { text } = await client.get('/conta')
    assert.deepEqual(getOpenStates(text), [false, false, false, false, false])
    const summaries = [...text.matchAll(/<summary>(.*?)<\/summary>/gs)].map(([, inside = '']) =>
      extractVisibleText(inside)
    )
    assert.ok(summaries[0]?.includes(`${client.account.name} · ${client.account.email}`))
    assert.ok(summaries[2]?.includes(getTranslatorForLanguage('pt')('account.sessions.count', { count: 2 })))
    for (const [index, path] of ['identidade', 'password', 'sessoes'].entries()) {
      await client.get('/conta')
      const rejected = await client.post(`/conta/${path}`, { password: '' })
      assert.equal(rejected.status, 400)
      assert.deepEqual(
        getOpenStates(rejected.text),
        [0, 1, 2, 3, 4].map(section => section === index),
        path
      )
    }
  })

  test('the account page has a working logout form', async t => {
    const client = await createSignedInClient(t, site.server)
    const { text } = await client.get('/conta')
    const [, main = ''] = text.split('<main')
    assert.ok(findHtmlTagAttributes(main, 'form').some(({ action }) => action === '/logout'))
    assert.equal((await client.post('/logout', {})).status, 303)
    assert.equal(await client.isSignedIn(), false)
  })

  test('a password change ends the other sessions', async t => {
    const client = await createSignedInClient(t, site.server)
    const other = new TestClient(t, site.server)
    await other.login(client.account)
    const newPassword = 'outra frase bem comprida'
    await client.get('/conta')
    const form = { password: client.account.password, new_password: newPassword, new_password_again: newPassword }
    assert.equal((await client.post('/conta/password', form)).status, 303)
    assert.equal(await other.isSignedIn(), false)
  })

  test('account and list routes redirect an anonymous client to the login page', async t => {
    const client = new TestClient(t, site.server)
    const page = await client.get('/conta')
    assert.equal(page.status, 302)
    assert.equal(page.headers.location, '/login?next=%2Fconta')
    await client.get('/login')
    for (const path of ['/conta/password', '/conta/sessoes', '/carrinho/', '/apagar_artigo']) {
      const response = await client.post(path, { id: '1', password: 'a', product_type: 'a', quantity: '1', local: 'a' })
      assert.ok([302, 303].includes(response.status), `${path} returned ${response.status}`)
      assert.match(response.headers.location ?? '', /^\/login/)
    }
  })

  test('JSON requests without a session get 401 as JSON', async t => {
    const client = new TestClient(t, site.server)
    const list = await client.getJson('/carrinho/')
    assert.equal(list.status, 401)
    assert.equal((list.json() as { error: string }).error, 'unauthenticated')
    await client.get('/login')
    const removed = await client.postJson('/apagar_artigo', { id: 1 })
    assert.equal(removed.status, 401)
    assert.equal((removed.json() as { error: string }).error, 'unauthenticated')
  })
})

forEachEngine(
  'SIGNUP=closed',
  engine => {
    const site = setUpSuiteSite(engine, { env: { SIGNUP: 'closed' } })

    test('rejects sign-ups and hides the links to the sign-up page', async t => {
      const client = new TestClient(t, site.server)
      const page = await client.get('/signup')
      assert.ok([403, 404].includes(page.status), `status ${page.status}`)
      for (const path of ['/', '/signup', '/login']) {
        assert.doesNotMatch((await client.get(path)).text, /(href|action)="\/signup/, path)
      }
      const response = await client.post('/signup', { ...generateAccountDetails() })
      assert.ok([403, 404].includes(response.status), `status ${response.status}`)
    })
  },
  { only: ['sqlite'] }
)

describe('the work of a failed login', () => {
  // The server runs in this process, where its calls of argon2 can be counted.
  const site = setUpSuiteSite('sqlite', { server: 'in-process' })

  test('a wrong password and an unknown account each cost one argon2 check with the same parameters', async t => {
    const { account } = await createSignedInClient(t, site.server)
    const verify = t.mock.method(argon2, 'verify')
    const listCheckedParameters = async (email: string) => {
      verify.mock.resetCalls()
      await new TestClient(t, site.server).tryLogin({ email, password: 'not the password' })
      return verify.mock.calls.map(({ arguments: [hash] }) => hash.split('$').slice(1, 4).join())
    }
    const forWrongPassword = await listCheckedParameters(account.email)
    assert.equal(forWrongPassword.length, 1)
    assert.deepEqual(await listCheckedParameters(generateAccountDetails().email), forWrongPassword)
  })
})
