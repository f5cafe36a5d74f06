import assert from 'node:assert/strict'
import { test } from 'node:test'
import { getTranslatorForLanguage } from '../../src/i18n/index.ts'
import {
  createSignedInClient,
  createTestDatabase,
  eventually,
  extractVisibleText,
  forEachEngine,
  generateAccountDetails,
  needsOwnProcess,
  SESSION_COOKIE_NAME,
  sendTestRequest,
  setUpSuiteSite,
  startTestServerProcess,
  TestClient
} from '../helper.ts'

const DAY_MS = 86_400_000

forEachEngine('sessions', engine => {
  const site = setUpSuiteSite(engine)

  test('a personal device stays signed in over five weeks of holiday, also months after its login', async t => {
    const client = await createSignedInClient(t, site.server)
    const [session] = await site.database.query('select id_hash from sessions order by created_at desc limit 1')
    const where = `where id_hash = '${session?.id_hash}'`
    const letPass = (days: number) => {
      const columns = ['created_at', 'last_seen_at', 'expires_at'].map(name => `${name} = ${name} - ${days * DAY_MS}`)
      return site.database.query(`update sessions set ${columns.join()} ${where}`)
    }
    for (let holiday = 1; holiday <= 6; holiday++) {
      await letPass(35)
      assert.ok(await client.isSignedIn(), `holiday ${holiday}`)
      await eventually(async () => {
        const [row] = await site.database.query(`select last_seen_at from sessions ${where}`)
        assert.ok(Number(row?.last_seen_at) > Date.now() - DAY_MS)
      })
    }
  })

  test('logout requires a confirmation, and invalidates the session cookie', async t => {
    const client = await createSignedInClient(t, site.server)
    const stolen = new Map(client.cookies)
    const confirmationPage = await client.get('/logout')
    assert.equal(confirmationPage.status, 200)
    assert.ok(await client.isSignedIn(), 'a GET does not log out')
    await client.logout()
    assert.equal(await client.isSignedIn(), false)
    const thief = new TestClient(t, site.server)
    for (const [name, value] of stolen) thief.cookies.set(name, value)
    assert.equal(await thief.isSignedIn(), false, 'the old cookie is no longer valid')
  })

  test('login issues a new session id, which prevents session fixation', async t => {
    const { account } = await createSignedInClient(t, site.server)
    const client = await createSignedInClient(t, site.server)
    const planted = new TestClient(t, site.server)
    for (const [name, value] of client.cookies) planted.cookies.set(name, value)
    assert.ok(await planted.isSignedIn(), 'the session is live before the login')
    // GET /login redirects a client that is signed in, so the CSRF token comes from another page.
    await client.get('/conta')
    assert.equal((await client.post('/login', { email: account.email, password: account.password })).status, 303)
    assert.ok(extractVisibleText((await client.get('/conta')).text).includes(account.email))
    assert.notEqual(client.cookies.get(SESSION_COOKIE_NAME), planted.cookies.get(SESSION_COOKIE_NAME))
    assert.equal(await planted.isSignedIn(), false, 'the session id from before the login is no longer valid')
  })

  test('the session cookie is HttpOnly and SameSite=Lax', async t => {
    const client = new TestClient(t, site.server)
    await client.get('/signup')
    const response = await client.post('/signup', { ...generateAccountDetails() })
    const line = response.headers['set-cookie']?.find(cookie => cookie.startsWith(`${SESSION_COOKIE_NAME}=`))
    assert.ok(line, 'signing up sets the session cookie')
    assert.match(line, /; *HttpOnly/i)
    assert.match(line, /; *SameSite=Lax/i)
    assert.match(line, /; *Path=\//i)
  })

  test('the database stores neither session ids nor passwords in plain text', async t => {
    const client = await createSignedInClient(t, site.server)
    const cookie = decodeURIComponent(client.cookies.get(SESSION_COOKIE_NAME) ?? '')
    const rows = [
      ...(await site.database.query('select * from sessions')),
      ...(await site.database.query('select * from clientes'))
    ]
    const stored = JSON.stringify(rows)
    for (const part of cookie.split('.')) assert.ok(!stored.includes(part), 'a part of the cookie is stored')
    assert.ok(!stored.includes(client.account.password))
    const [row] = rows.filter(candidate => candidate.email === client.account.email)
    assert.match(String(row?.password), /^\$argon2id\$/)
  })

  test('the account page lists the account’s sessions, and ends the others with the password', async t => {
    const client = await createSignedInClient(t, site.server)
    const phone = new TestClient(t, site.server)
    await phone.login(client.account)
    const otherUser = await createSignedInClient(t, site.server)
    const page = await client.get('/conta')
    assert.equal(page.status, 200)
    assert.ok(extractVisibleText(page.text).includes(client.account.email))
    assert.ok(extractVisibleText(page.text).includes(phone.address), 'the other session’s IP address is shown')
    assert.ok(!extractVisibleText(page.text).includes(otherUser.address), 'other accounts’ sessions are not shown')
    for (const [password, key] of [
      ['', 'field.required'],
      ['not the password', 'field.passwordWrong']
    ] as const) {
      const rejected = await client.post('/conta/sessoes', { password })
      assert.equal(rejected.status, 400)
      assert.ok(
        extractVisibleText(rejected.text).includes(getTranslatorForLanguage('pt')(key)),
        'the field shows the error'
      )
      assert.ok(await phone.isSignedIn(), 'a wrong password ends no session')
      await client.get('/conta')
    }
    const response = await client.post('/conta/sessoes', { password: client.account.password })
    assert.equal(response.status, 303)
    assert.ok(await client.isSignedIn())
    assert.equal(await phone.isSignedIn(), false)
    assert.ok(await otherUser.isSignedIn(), 'other accounts stay signed in')
  })

  test('an expired session is invalid', async t => {
    const client = await createSignedInClient(t, site.server)
    assert.ok(await client.isSignedIn())
    await site.database.query(`update sessions set expires_at = ${Date.now() - 1000}`)
    assert.equal(await client.isSignedIn(), false)
    assert.equal((await client.get('/')).status, 200)
  })

  test('forged, truncated and malformed session cookies are treated as signed out, without an error', async t => {
    const client = await createSignedInClient(t, site.server)
    const real = client.cookies.get(SESSION_COOKIE_NAME) ?? ''
    assert.ok(real.length > 20)
    const flipped = real.slice(0, 5) + (real[5] === 'a' ? 'b' : 'a') + real.slice(6)
    for (const forged of [
      'x',
      real.slice(0, -1),
      real.slice(0, 10),
      `${real}x`,
      flipped,
      real.toUpperCase(),
      `${real.split('.')[0]}.${'a'.repeat(43)}`,
      '%00%ff%zz',
      '{"customerId":1}',
      '.',
      "' or 1=1 --",
      'a'.repeat(4000),
      '"quoted"'
    ]) {
      const thief = new TestClient(t, site.server)
      thief.cookies.set(SESSION_COOKIE_NAME, forged)
      const list = await thief.get('/carrinho/')
      assert.equal(list.status, 302, `${forged.slice(0, 30)} returned ${list.status}`)
      thief.cookies.set(SESSION_COOKIE_NAME, forged)
      const index = await thief.get('/')
      assert.equal(index.status, 200, `${forged.slice(0, 30)} returned ${index.status}`)
      assert.ok(index.text.includes('href="/login"'))
    }
    assert.ok(await client.isSignedIn(), 'the real one still works')
  })

  test('anonymous GET requests set no session cookie', async () => {
    for (const path of ['/', '/servidor', '/carrinho/', '/health/ready', '/whoami']) {
      const response = await sendTestRequest(`${site.server.url}${path}`)
      const lines = response.headers['set-cookie'] ?? []
      assert.ok(!lines.some(line => line.startsWith(`${SESSION_COOKIE_NAME}=`)), `${path} set ${lines}`)
    }
  })
})

forEachEngine(
  'session lifetime',
  engine => {
    test('a session expires after SESSION_IDLE_MS without use, and each use extends it', needsOwnProcess, async t => {
      const database = await createTestDatabase(t, engine)
      const server = await startTestServerProcess(t, { ...database.env, SESSION_IDLE_MS: '600000' })
      const client = await createSignedInClient(t, server)
      const getExpiry = async () => {
        const [row] = await database.query('select expires_at from sessions')
        return Number(row?.expires_at)
      }
      /** Moves the session's timestamps back, as if it had been idle for that long. */
      const simulateIdle = (minutes: number) =>
        database.query(
          `update sessions set last_seen_at = last_seen_at - ${minutes * 60_000}, expires_at = expires_at - ${minutes * 60_000}`
        )
      for (let use = 1; use <= 3; use++) {
        await simulateIdle(8)
        const before = await getExpiry()
        assert.ok(await client.isSignedIn(), `use ${use}`)
        await eventually(async () => {
          const after = await getExpiry()
          assert.ok(after >= before + 8 * 60_000, `use ${use}: expires at ${after}, previously at ${before}`)
        })
      }
      await simulateIdle(11)
      assert.equal(await client.isSignedIn(), false)
    })

    test('a session stays valid while its secret is in SESSION_SECRET, and no longer', needsOwnProcess, async t => {
      const database = await createTestDatabase(t, engine)
      const oldSecret = 'the old secret of these servers 1234'
      const newSecret = 'the new secret of these servers 5678'
      const oldServer = await startTestServerProcess(t, { ...database.env, SESSION_SECRET: oldSecret })
      const client = await createSignedInClient(t, oldServer)
      const rotatedServer = await startTestServerProcess(t, {
        ...database.env,
        SESSION_SECRET: `${newSecret},${oldSecret}`
      })
      client.moveTo(rotatedServer)
      assert.ok(await client.isSignedIn())
      const finalServer = await startTestServerProcess(t, { ...database.env, SESSION_SECRET: newSecret })
      const newSecretClient = await createSignedInClient(t, rotatedServer)
      newSecretClient.moveTo(finalServer)
      assert.ok(await newSecretClient.isSignedIn(), 'new sessions are signed with the first secret')
      const oldSecretClient = await createSignedInClient(t, oldServer)
      oldSecretClient.moveTo(finalServer)
      assert.equal(await oldSecretClient.isSignedIn(), false, 'a removed secret is no longer accepted')
    })

    test('a session expires after SESSION_MAX_AGE_MS, even if it is in use', needsOwnProcess, async t => {
      const database = await createTestDatabase(t, engine)
      const server = await startTestServerProcess(t, {
        ...database.env,
        SESSION_MAX_AGE_MS: '600000',
        SESSION_IDLE_MS: '600000'
      })
      const client = await createSignedInClient(t, server)
      const [session] = await database.query('select created_at, expires_at from sessions')
      const createdAt = Number(session?.created_at)
      assert.equal(Number(session?.expires_at), createdAt + 600_000)
      // Pretend that the session began nine minutes ago: use can extend it by one more minute at most.
      await database.query(
        `update sessions set created_at = ${createdAt - 540_000}, last_seen_at = ${createdAt - 540_000}, expires_at = ${createdAt + 30_000}`
      )
      assert.ok(await client.isSignedIn())
      await eventually(async () => {
        const [row] = await database.query('select expires_at, last_seen_at from sessions')
        assert.ok(Number(row?.last_seen_at) >= createdAt, `last used: ${row?.last_seen_at}, created: ${createdAt}`)
        assert.equal(Number(row?.expires_at), createdAt + 60_000)
      })
      await database.query(`update sessions set expires_at = ${Date.now() - 1}`)
      assert.equal(await client.isSignedIn(), false)
    })
  },
  { only: ['sqlite'] }
)
