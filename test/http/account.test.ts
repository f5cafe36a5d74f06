import assert from 'node:assert/strict'
import { pbkdf2Sync } from 'node:crypto'
import { test } from 'node:test'
import { getTranslatorForLanguage } from '../../src/i18n/index.ts'
import {
  Client,
  createTestDatabase,
  findInput,
  findTags,
  forEachEngine,
  needsOwnProcess,
  newAccount,
  request,
  sharedSite,
  signedIn,
  startServer,
  visibleText
} from '../helper.ts'

forEachEngine('accounts', engine => {
  const site = sharedSite(engine)

  test('who signs up is signed in, and sees an empty list', async t => {
    const client = new Client(t, site.server)
    await client.get('/signup')
    const account = newAccount()
    const response = await client.post('/signup', { ...account })
    assert.equal(response.status, 303)
    assert.ok(await client.isSignedIn())
    assert.deepEqual(await client.items(), [])
  })

  test('the list asks who is signed out to sign in, and leads there afterwards', async t => {
    const { account } = await signedIn(t, site.server)
    const client = new Client(t, site.server)
    const redirect = await client.get('/carrinho/')
    assert.equal(redirect.status, 302)
    assert.equal(redirect.headers.location, '/login?next=%2Fcarrinho%2F')
    const response = await client.tryLogin(account, '/carrinho/')
    assert.equal(response.status, 303)
    assert.equal(response.headers.location, '/carrinho/')
    assert.ok(await client.isSignedIn())
  })

  test('an account that another application adds while servers run can log in at once, and its e-mail is taken', async t => {
    const password = 'escrito à mão 77'
    const hash = `pbkdf2:sha256:1000$c2FsdHNhbHQ$${pbkdf2Sync(password, 'c2FsdHNhbHQ', 1000, 32, 'sha256').toString('hex')}`
    const email = newAccount().email
    await site.database.query(
      `insert into clientes (nome, email, password) values ('Lia', ' ${email.toUpperCase()}', '${hash}')`
    )
    await site.database.query(
      `insert into compras (id_cliente, tipo, quantidade, local) select max(id_cliente), 'pão', 2, 'padaria' from clientes`
    )

    const anonymous = new Client(t, site.server)
    await anonymous.get('/signup')
    assert.equal((await anonymous.post('/signup', { ...newAccount(), email })).status, 400, 'the e-mail is taken')
    assert.notEqual((await anonymous.tryLogin({ email, password: 'not the password' })).status, 303)

    const owner = new Client(t, site.server)
    await owner.login({ email, password })
    assert.deepEqual(
      (await owner.items()).map(({ tipo }) => tipo),
      ['pão']
    )
    const [row] = await site.database.query(`select email_key from clientes where email_key = '${email}'`)
    assert.ok(row, 'the login filled in email_key')
    await new Client(t, site.server).login({ email, password })
  })

  test(
    'who was signed in to an account that was deleted is not signed in to the next one with its id',
    needsOwnProcess,
    async t => {
      const database = await createTestDatabase(t, engine)
      const server = await startServer(t, database.env)
      const deletedClient = await signedIn(t, server)
      await database.query('delete from clientes')
      // As after an import, or in a table that was made without AUTOINCREMENT.
      await database.query(
        {
          sqlite: `delete from sqlite_sequence where name = 'clientes'`,
          mariadb: 'alter table clientes auto_increment = 1',
          postgres: `select setval(pg_get_serial_sequence('clientes', 'id_cliente'), 1, false)`
        }[engine]
      )
      const newClient = await signedIn(t, server)
      const rows = await database.query('select id_cliente from clientes')
      assert.deepEqual(
        rows.map(row => Number(row.id_cliente)),
        [1]
      )
      assert.ok(await newClient.isSignedIn())
      assert.ok(!(await deletedClient.isSignedIn()))
    }
  )

  test('after signing in a person is where they wanted to go, never on another site', async t => {
    const { account } = await signedIn(t, site.server)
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
      const client = new Client(t, site.server)
      await client.get('/login')
      const response = await client.post('/login', { ...account, next: next ?? '' })
      assert.equal(response.status, 303)
      const location = response.headers.location ?? ''
      if (expected) assert.equal(location, expected)
      assert.match(location, /^\//, `next=${next} led to ${location}`)
      assert.equal(new URL(location, site.server.url).origin, site.server.url, `next=${next} led to ${location}`)
    }
  })

  test('a wrong password and an unknown account get the same answer', async t => {
    const { account } = await signedIn(t, site.server)
    const results = []
    for (const email of [account.email, newAccount().email]) {
      const client = new Client(t, site.server)
      const response = await client.tryLogin({ email, password: 'not the password' })
      assert.equal(findInput(response.text, 'email')?.value, email, 'the e-mail input is preserved')
      assert.doesNotMatch(response.text, /not the password/)
      const pageText = visibleText(response.text).replaceAll(email, '…')
      results.push({ status: response.status, pageText, retryAfter: response.headers['retry-after'] })
    }
    assert.deepEqual(results[0], results[1])
    assert.notEqual(results[0]?.status, 303)
  })

  test('a wrong password and an unknown account take the same work, and so the same time', async t => {
    const { account } = await signedIn(t, site.server)
    const client = new Client(t, site.server)
    await client.get('/login')
    // The processor's time, which other programs do not lengthen.
    const readCpuSeconds = async () => {
      const { text } = await request(`${site.server.url}/metrics`)
      return Number(/^process_cpu_user_seconds_total\S* (\S+)$/m.exec(text)?.[1])
    }
    const measureLoginCpu = async (email: string) => {
      const before = await readCpuSeconds()
      await client.post('/login', { email, password: 'wrong' })
      return (await readCpuSeconds()) - before
    }
    let [wrongPasswordCpu, unknownAccountCpu] = [0, 0]
    // Fewer than the throttle counts for one account.
    for (let round = 0; round < 4; round++) {
      wrongPasswordCpu += await measureLoginCpu(account.email)
      unknownAccountCpu += await measureLoginCpu(newAccount().email)
    }
    const ratio = unknownAccountCpu / wrongPasswordCpu
    assert.ok(ratio > 0.5 && ratio < 2, `unknown takes ${ratio.toFixed(2)} times the CPU time of a wrong password`)
  })

  test('e-mail addresses are the same in upper and lower case', async t => {
    const { account } = await signedIn(t, site.server)
    await new Client(t, site.server).login({ ...account, email: account.email.toUpperCase() })
    const second = new Client(t, site.server)
    await second.get('/signup')
    const response = await second.post('/signup', { ...newAccount(), email: account.email.toUpperCase() })
    assert.equal(response.status, 400)
    assert.equal(findInput(response.text, 'email')?.['aria-invalid'], 'true')
  })

  test('two people who sign up with one e-mail at the same moment get one account', async t => {
    const account = newAccount()
    const clients = [new Client(t, site.server), new Client(t, site.server)]
    for (const client of clients) await client.get('/signup')
    const responses = await Promise.all(clients.map(client => client.post('/signup', { ...account })))
    assert.deepEqual(responses.map(response => response.status).sort(), [303, 400])
  })

  test('what is wrong with a sign-up is told at its field, with what was typed kept', async t => {
    const valid = newAccount()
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
      const client = new Client(t, site.server)
      await client.get('/signup')
      const response = await client.post('/signup', { ...valid, [field]: value })
      const label = `${field}=${JSON.stringify(value.slice(0, 20))}`
      assert.equal(response.status, 400, label)
      assert.equal(findInput(response.text, field)?.['aria-invalid'], 'true', label)
      for (const other of ['email', 'name'] as const) {
        if (other !== field) assert.equal(findInput(response.text, other)?.value, valid[other], label)
      }
      assert.equal(findInput(response.text, 'password')?.value ?? '', '', 'a password is never sent back')
    }
  })

  test('whoever signs up with an email that looks mistyped is asked first, and has a button for either', async t => {
    const tag = newAccount().email.split('@')[0]
    for (const [chosen, entered] of [
      [`${tag}.a@gmail.com`, `${tag}.a@gmail`],
      [`${tag}.b@gmail`, `${tag}.b@gmail`]
    ] as const) {
      const client = new Client(t, site.server)
      await client.get('/signup')
      const account = { ...newAccount(), email: entered }
      const confirmation = await client.post('/signup', { ...account, ask: '1' })
      assert.equal(confirmation.status, 400)
      assert.equal(await client.isSignedIn(), false)
      const buttons = findTags(confirmation.text, 'button')
      const choices = buttons.filter(({ name }) => name === 'sure').map(({ value }) => value)
      assert.deepEqual(choices, [`${entered}.com`, entered])
      const [, form = ''] = confirmation.text.split(`action="/signup"`)
      assert.equal(findTags(form, 'button')[0]?.name, 'ask', 'the default button, which Enter submits')
      assert.equal((await client.post('/signup', { ...account, sure: chosen })).status, 303)
      await new Client(t, site.server).login({ ...account, email: chosen })
    }
  })

  test('a program, or a page from before an upgrade, signs up with any email', async t => {
    const client = new Client(t, site.server)
    await client.get('/signup')
    const account = { ...newAccount(), email: `${newAccount().email.split('@')[0]}@localhost` }
    assert.equal((await client.post('/signup', account)).status, 303)
  })

  test('the login says what to do with a forgotten password', async t => {
    const { text } = await new Client(t, site.server).get('/login')
    assert.ok(visibleText(text).includes(getTranslatorForLanguage('pt')('login.forgotten')))
  })

  test('a change of password needs the current one, and the new one twice', async t => {
    const client = await signedIn(t, site.server)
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
      const input = findTags(response.text, 'input').find(({ id }) => id === `f-${field}`)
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
    const other = new Client(t, site.server)
    assert.notEqual((await other.tryLogin(client.account)).status, 303)
    await other.login({ ...client.account, password: newPassword })
  })

  test('the account’s page has its forms in closed sections that say what is there, and opens the one that was refused', async t => {
    const client = await signedIn(t, site.server)
    await new Client(t, site.server).login(client.account)
    const getOpenStates = (html: string) => findTags(html, 'details').map(({ open }) => open !== undefined)
    const { text } = await client.get('/conta')
    assert.deepEqual(getOpenStates(text), [false, false, false, false])
    const summaries = [...text.matchAll(/<summary>(.*?)<\/summary>/gs)].map(([, inside = '']) => visibleText(inside))
    assert.ok(summaries[0]?.includes(`${client.account.name} · ${client.account.email}`))
    assert.ok(summaries[2]?.includes(getTranslatorForLanguage('pt')('account.sessions.count', { count: 2 })))
    for (const [index, path] of ['identidade', 'password', 'sessoes'].entries()) {
      await client.get('/conta')
      const rejected = await client.post(`/conta/${path}`, { password: '' })
      assert.equal(rejected.status, 400)
      assert.deepEqual(
        getOpenStates(rejected.text),
        [0, 1, 2, 3].map(section => section === index),
        path
      )
    }
  })

  test('who signs out does so at the end of the account’s page', async t => {
    const client = await signedIn(t, site.server)
    const { text } = await client.get('/conta')
    const [, main = ''] = text.split('<main')
    assert.ok(findTags(main, 'form').some(({ action }) => action === '/logout'))
    assert.equal((await client.post('/logout', {})).status, 303)
    assert.equal(await client.isSignedIn(), false)
  })

  test('a change of password ends the other sessions', async t => {
    const client = await signedIn(t, site.server)
    const other = new Client(t, site.server)
    await other.login(client.account)
    const newPassword = 'outra frase bem comprida'
    await client.get('/conta')
    const form = { password: client.account.password, new_password: newPassword, new_password_again: newPassword }
    assert.equal((await client.post('/conta/password', form)).status, 303)
    assert.equal(await other.isSignedIn(), false)
  })

  test('pages of an account are for who is signed in', async t => {
    const client = new Client(t, site.server)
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

  test('programs that are signed out get a 401 as JSON', async t => {
    const client = new Client(t, site.server)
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
  'closed sign-up',
  engine => {
    const site = sharedSite(engine, { SIGNUP: 'closed' })

    test('nobody can sign up', async t => {
      const client = new Client(t, site.server)
      const page = await client.get('/signup')
      assert.ok([403, 404].includes(page.status), `status ${page.status}`)
      for (const path of ['/', '/signup', '/login']) {
        assert.doesNotMatch((await client.get(path)).text, /(href|action)="\/signup/, path)
      }
      const response = await client.post('/signup', { ...newAccount() })
      assert.ok([403, 404].includes(response.status), `status ${response.status}`)
    })
  },
  ['sqlite']
)
