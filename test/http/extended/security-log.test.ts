import assert from 'node:assert/strict'
import { test } from 'node:test'
import type { TestServer } from '../../helper/test-server.ts'
import {
  createInvitationLinkViaForm,
  createSignedInClient,
  createTestApiToken,
  eventually,
  findHtmlInputByName,
  forEachEngine,
  generateAccountDetails,
  sendTestRequest,
  setUpSuiteSite,
  shareFirstListViaForms,
  TestClient
} from '../../helper.ts'

interface SecurityEvent {
  level: number
  time: number
  server: string
  event: string
  account: number | null
  address: string
  reqId: string
  waitSeconds?: number
  ended?: number
  item?: number
}

const getEvents = (server: TestServer, from = 0): SecurityEvent[] =>
  server.logs
    .slice(from)
    .filter(line => line.startsWith('{') && line.includes('"event"'))
    .map(line => JSON.parse(line) as SecurityEvent)

forEachEngine('the security log', engine => {
  // Uses the default log level.
  const site = setUpSuiteSite(engine)

  /** Runs `action`, waits until exactly the expected events are logged, and returns them. */
  const expectEvents = async (expected: string[], action: () => Promise<unknown>): Promise<SecurityEvent[]> => {
    const from = site.server.logs.length
    await action()
    return eventually(() => {
      const events = getEvents(site.server, from)
      assert.deepEqual(
        events.map(({ event }) => event),
        expected
      )
      return events
    })
  }

  const getAccountId = async (email: string) => {
    const [row] = await site.database.query(`select id_cliente from clientes where email = '${email}'`)
    return Number(row?.id_cliente)
  }

  test('has one line per account event, with the account and IP address, and never a secret', async t => {
    const client = new TestClient(t, site.server)
    const account = generateAccountDetails()
    const newPassword = 'uma frase nova e comprida'
    const secrets = [account.password, newPassword, 'a wrong guess', account.email, account.name]
    const recordCookies = () => {
      for (const value of client.cookies.values()) if (value.length > 12) secrets.push(value, decodeURIComponent(value))
      const token = client.csrf()
      if (token) secrets.push(token)
    }

    const [signedUp] = await expectEvents(['signup'], () => client.signup(account))
    const id = await getAccountId(account.email)
    assert.equal(signedUp?.account, id)
    assert.equal(signedUp?.address, client.address)
    assert.equal(signedUp?.level, 30, 'info')
    assert.equal(signedUp?.server, site.server.name)
    assert.ok(Math.abs(Date.now() - (signedUp?.time ?? 0)) < 10 * 60_000)
    assert.match(signedUp?.reqId ?? '', /^[\w-]{8,}$/)
    const lines = site.server.logs.filter(line => line.includes(String(signedUp?.reqId)))
    assert.ok(
      lines.every(line => line.split('"reqId"').length === 2),
      'each line has reqId once'
    )
    recordCookies()

    const [loggedOut] = await expectEvents(['logout'], () => client.logout())
    assert.equal(loggedOut?.account, id)
    const [failed] = await expectEvents(['login.failed'], () =>
      client.tryLogin({ ...account, password: 'a wrong guess' })
    )
    assert.equal(failed?.account, id)
    const [unknownAccount] = await expectEvents(['login.failed'], () =>
      client.tryLogin({ email: `nobody-${account.email}`, password: account.password })
    )
    assert.equal(unknownAccount?.account, null)
    const [loggedIn] = await expectEvents(['login'], () => client.login(account))
    assert.deepEqual([loggedIn?.account, loggedIn?.address], [id, client.address])
    recordCookies()

    const phone = new TestClient(t, site.server)
    await expectEvents(['login'], () => phone.login(account))
    await client.get('/conta')
    await expectEvents(['password.wrong'], () => client.post('/conta/sessoes', { password: 'a wrong guess' }))
    const [ended] = await expectEvents(['sessions.ended'], () =>
      client.post('/conta/sessoes', { password: account.password })
    )
    assert.deepEqual([ended?.account, ended?.ended], [id, 1])
    await client.get('/conta')
    const form = { password: account.password, new_password: newPassword, new_password_again: newPassword }
    const [changed] = await expectEvents(['password.changed'], () => client.post('/conta/password', form))
    assert.deepEqual([changed?.account, changed?.ended], [id, 0])
    recordCookies()

    const email = `nova-${account.email}`
    secrets.push(email)
    await client.get('/conta')
    const identity = { name: 'Ana de Outro Nome', email, password: newPassword }
    await expectEvents(['name.changed', 'email.changed'], () => client.post('/conta/identidade', identity))
    await client.get('/conta')
    await expectEvents(['password.wrong'], () =>
      client.post('/conta/identidade', { ...identity, name: 'Ana', password: 'a wrong guess' })
    )
    await client.get('/conta')
    const originalIdentity = { ...identity, email: account.email }
    await expectEvents(['email.changed'], () => client.post('/conta/identidade', originalIdentity))
    const [exported] = await expectEvents(['data.copied'], () => client.get('/conta/copia.json'))
    assert.equal(exported?.account, id)
    await client.get('/conta/apagar')
    await expectEvents(['password.wrong'], () => client.post('/conta/apagar', { password: 'a wrong guess' }))

    const otherClient = new TestClient(t, site.server)
    await expectEvents([...Array(5).fill('login.failed'), 'login.throttled'], async () => {
      for (let guess = 0; guess < 6; guess++) await otherClient.tryLogin({ ...account, password: 'a wrong guess' })
    })
    const throttled = getEvents(site.server).findLast(({ event }) => event === 'login.throttled')
    assert.deepEqual([throttled?.account, throttled?.address], [id, otherClient.address])
    assert.ok((throttled?.waitSeconds ?? 0) > 0)
    assert.deepEqual(Object.keys(throttled ?? {}).sort(), [
      'account',
      'address',
      'event',
      'level',
      'msg',
      'reqId',
      'server',
      'time',
      'waitSeconds'
    ])

    const signupClient = new TestClient(t, site.server)
    await signupClient.get('/signup')
    await expectEvents(['signup.taken'], () =>
      signupClient.post('/signup', { ...generateAccountDetails(), email: account.email })
    )

    const deletedUser = await createSignedInClient(t, site.server)
    const deletedUserId = await getAccountId(deletedUser.account.email)
    secrets.push(deletedUser.account.password, deletedUser.account.email)
    await deletedUser.get('/conta')
    await expectEvents(['email.taken'], () =>
      deletedUser.post('/conta/identidade', { ...deletedUser.account, email: account.email })
    )
    await deletedUser.get('/conta/apagar')
    const [deleted] = await expectEvents(['account.deleted'], () =>
      deletedUser.post('/conta/apagar', { password: deletedUser.account.password })
    )
    assert.equal(deleted?.account, deletedUserId)

    for (const secret of secrets) {
      assert.ok(secret.length > 3)
      assert.deepEqual(
        site.server.logs.filter(line => line.includes(secret)),
        [],
        `${secret} is in the log`
      )
    }
  })

  test('records an attempt to delete another account’s item, which the response does not reveal', async t => {
    const owner = await createSignedInClient(t, site.server)
    await owner.addItem()
    const [item] = await owner.items()
    const otherClient = await createSignedInClient(t, site.server)
    const [rejection] = await expectEvents(['refused.owner'], async () => {
      const foreign = await otherClient.postJson('/apagar_artigo', { id: item?.id })
      const missing = await otherClient.postJson('/apagar_artigo', { id: 2_000_000_000 })
      assert.equal(foreign.status, missing.status)
      assert.deepEqual(foreign.json(), {
        ...(missing.json() as object),
        databaseNode: (foreign.json() as { databaseNode: string }).databaseNode
      })
    })
    assert.equal(rejection?.account, await getAccountId(otherClient.account.email))
    assert.equal(rejection?.item, Number(item?.id))
    assert.equal((await owner.items()).length, 1)
  })

  test('user input cannot inject a log line', async t => {
    const client = new TestClient(t, site.server)
    const [failed] = await expectEvents(['login.failed'], () =>
      client.tryLogin({ email: 'a"},{"event":"login","account":1}@example.org', password: '\n{"event":"login"}' })
    )
    assert.equal(failed?.account, null)
    assert.equal(findHtmlInputByName(client.page, 'email')?.value, 'a"},{"event":"login","account":1}@example.org')
  })

  test('records link and membership changes from both the API and the pages', async t => {
    const [ana, rui] = [await createSignedInClient(t, site.server), await createSignedInClient(t, site.server)]
    const owner = new TestClient(t, site.server, await createTestApiToken(site, ana.account.email, 'write')).api
    const member = new TestClient(t, site.server, await createTestApiToken(site, rui.account.email, 'write')).api
    const joinedAndLeft = ['invitation.made', 'invitation.accepted', 'member.changed']
    await expectEvents(['guest.linked', ...joinedAndLeft], async () => {
      await owner.post('/lists/first/guest-links', {})
      const { url } = (await owner.post('/lists/first/invitations', {})).json() as { url: string }
      await member.post(`/invitations/${url.split('/').at(-1)}/accept`)
      await owner.delete(`/lists/first/members/${await getAccountId(rui.account.email)}`)
    })
    await expectEvents(joinedAndLeft, async () => rui.post(`${await shareFirstListViaForms(ana, rui)}/partilhar/sair`))
  })

  test('records a token that the event stream rejected', async () => {
    const headers = { authorization: 'Bearer carrinho_0' }
    await expectEvents(['token.refused'], () => sendTestRequest(`${site.server.url}/eventos`, { headers }))
  })

  test('omits a link’s token, also for requests that match no route', async t => {
    const link = await createInvitationLinkViaForm(await createSignedInClient(t, site.server), { guest: '1' })
    const secret = link.slice('/p/'.length)
    for (const [method, path] of [
      ['OPTIONS', link],
      ['GET', `/api/v1/invitations/${secret}/accept`]
    ] as const) {
      const { headers } = await sendTestRequest(site.server.url + path, { method })
      await eventually(() => assert.ok(site.server.logs.some(line => line.includes(String(headers['x-request-id'])))))
    }
    assert.deepEqual(
      site.server.logs.filter(line => line.includes(secret)),
      []
    )
  })
})
