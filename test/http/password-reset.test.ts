import assert from 'node:assert/strict'
import { describe, test } from 'node:test'
import { siteWithMail } from '../helper/mailbox.ts'
import { Client, forEachEngine, newAccount, sharedSite, signedIn, visibleText } from '../helper.ts'

const NEXT = 'uma frase nova e comprida'

forEachEngine('a forgotten password', engine => {
  const site = siteWithMail(engine)

  /** Asks on the page that the login leads to. */
  const ask = async (client: Client, email: string, headers: Record<string, string> = {}) => {
    await client.get('/recuperar', headers)
    return client.post('/recuperar', { email }, headers)
  }
  const choose = async (client: Client, link: string, password = NEXT, again = password) => {
    await client.get(link)
    return client.post(link, { new_password: password, new_password_again: again })
  }

  test('is replaced by a link that comes by mail, and all who were signed in are out', async t => {
    const owner = await signedIn(t, site.server)
    const { email, password } = owner.account
    const client = new Client(t, site.server)
    await client.get('/login')
    assert.match(client.page, /href="\/recuperar"/)
    const reply = await ask(client, ` ${email.toUpperCase()}`)
    assert.equal(reply.status, 303)
    const link = await site.mailbox.resetLink(email)

    const page = await client.get(link)
    assert.equal(page.status, 200)
    assert.equal(page.headers['referrer-policy'], 'same-origin')
    assert.match(page.headers['cache-control'] ?? '', /no-store/)
    assert.match(visibleText(page.text), new RegExp(email))
    const saved = await choose(client, link)
    assert.equal(saved.headers.location, '/login')
    assert.match(visibleText((await client.get('/login')).text), /A palavra-passe foi mudada/)

    assert.equal(await owner.isSignedIn(), false)
    assert.equal((await client.tryLogin({ email, password })).status, 401)
    await client.login({ email, password: NEXT })
    const [, notice] = await site.mailbox.to(email, 2)
    assert.equal(notice?.headers.get('subject'), 'A sua palavra-passe foi mudada')
  })

  test('is set once, and not by another link of before', async t => {
    const { email } = (await signedIn(t, site.server)).account
    const client = new Client(t, site.server)
    await ask(client, email)
    const first = await site.mailbox.resetLink(email)
    await ask(client, email)
    const second = await site.mailbox.resetLink(email, 2)
    assert.notEqual(first, second)
    assert.equal((await choose(client, first)).status, 303)
    for (const link of [first, second]) {
      const reply = await choose(client, link, 'outra frase nova e comprida')
      assert.equal(reply.status, 410)
      assert.match(visibleText(reply.text), /Já foi usada, ou a palavra-passe mudou entretanto/)
      assert.match(reply.text, /href="\/recuperar"/)
    }
    await client.login({ email, password: NEXT })
  })

  test('is set by one of two who send the form at once', async t => {
    const { email } = (await signedIn(t, site.server)).account
    const [one, other] = [new Client(t, site.server), new Client(t, site.server)]
    await ask(one, email)
    const link = await site.mailbox.resetLink(email)
    const replies = await Promise.all([choose(one, link), choose(other, link, 'outra frase nova e comprida')])
    assert.deepEqual(replies.map(({ status }) => status).sort(), [303, 410])
  })

  test('is not set by a link that is too old, or that never was', async t => {
    const { email } = (await signedIn(t, site.server)).account
    const client = new Client(t, site.server)
    await ask(client, email)
    const link = await site.mailbox.resetLink(email)
    await site.database.query(`update password_resets set expires_at = ${Date.now() - 1} where closed_at is null`)
    const old = await choose(client, link)
    assert.equal(old.status, 410)
    assert.match(visibleText(old.text), /Passou do prazo/)
    const wrong = await client.get(`${link.slice(0, -1)}`)
    assert.equal(wrong.status, 404)
    assert.match(visibleText(wrong.text), /Não está completa/)
  })

  test('is chosen by the rules of every password, and a refusal uses no link up', async t => {
    const { email } = (await signedIn(t, site.server)).account
    const client = new Client(t, site.server)
    await ask(client, email)
    const link = await site.mailbox.resetLink(email)
    for (const [password, again, said] of [
      ['curta', 'curta', /É curta/],
      ['palavra-passe', 'palavra-passe', /demasiado comum/],
      [email, email, /demasiado parecida/],
      [NEXT, 'outra', /Não é igual/]
    ] as const) {
      const reply = await choose(client, link, password, again)
      assert.equal(reply.status, 400)
      assert.match(visibleText(reply.text), said)
      assert.ok(!reply.text.includes(`value="${password}"`) || password === email)
    }
    assert.equal((await choose(client, link)).status, 303)
  })

  test('is answered alike for an e-mail that nobody has, which gets no mail', async t => {
    const { email } = (await signedIn(t, site.server)).account
    const stranger = newAccount().email
    const answers = []
    for (const address of [email, stranger]) {
      const client = new Client(t, site.server)
      const begin = performance.now()
      const { status, headers } = await ask(client, address)
      assert.ok(performance.now() - begin >= 300)
      answers.push({
        status,
        location: headers.location,
        text: visibleText((await client.get(headers.location ?? '')).text)
      })
    }
    assert.deepEqual(answers[0], answers[1])
    await site.mailbox.to(email)
    assert.ok(!site.mailbox.mails.some(({ to }) => to === stranger))
  })

  test('is asked for five times an hour, and then after a wait, whoever asks and whoever it is', async t => {
    const { email } = (await signedIn(t, site.server)).account
    for (const address of [email, newAccount().email]) {
      for (let time = 1; time <= 5; time++) assert.equal((await ask(new Client(t, site.server), address)).status, 303)
      const reply = await ask(new Client(t, site.server), address)
      assert.equal(reply.status, 429)
      assert.ok(Number(reply.headers['retry-after']) > 0)
      assert.match(visibleText(reply.text), /Foram pedidas demasiadas ligações/)
    }
    await site.mailbox.to(email, 5)
  })

  test('lets whoever failed too often in again', async t => {
    const { email } = (await signedIn(t, site.server)).account
    const client = new Client(t, site.server)
    for (let time = 1; time <= 6; time++) await client.tryLogin({ email, password: 'a wrong guess' })
    await ask(client, email)
    assert.equal((await client.tryLogin({ email, password: 'a wrong guess' })).status, 429)
    await choose(client, await site.mailbox.resetLink(email))
    await client.login({ email, password: NEXT })
  })

  test('leaves no token in the log or in the queue, and a line for each step', async t => {
    const { email } = (await signedIn(t, site.server)).account
    const client = new Client(t, site.server)
    await ask(client, email)
    const link = await site.mailbox.resetLink(email)
    const token = link.split('/').at(-1) ?? ''
    await choose(client, link, 'curta')
    await choose(client, link)
    await client.get(link)
    const log = site.server.logs.join('\n')
    for (const event of ['reset.asked', 'password.reset', 'reset.refused'])
      assert.match(log, new RegExp(`"event":"${event}"`))
    assert.match(log, /"kind":"reset".*a mail was sent/)
    for (const secret of [token, email, NEXT]) assert.ok(!log.includes(secret))
    for (const table of ['mails', 'password_resets']) {
      assert.ok(!JSON.stringify(await site.database.query(`select * from ${table}`)).includes(token))
    }
  })
})

describe('a forgotten password, of many from one network', () => {
  const site = siteWithMail('sqlite', { LOGIN_LIMIT: '3' })

  test('has to wait, and those of others do not', async t => {
    const ask = async (client: Client) => {
      await client.get('/recuperar')
      return (await client.post('/recuperar', { email: newAccount().email })).status
    }
    const client = new Client(t, site.server)
    const statuses = []
    for (let time = 1; time <= 4; time++) statuses.push(await ask(client))
    assert.deepEqual(statuses, [303, 303, 303, 429])
    assert.equal(await ask(new Client(t, site.server)), 303)
  })
})

describe('a forgotten password, where there is no mail', () => {
  const site = sharedSite('sqlite')

  test('is what whoever runs the site is asked about', async t => {
    const client = new Client(t, site.server)
    assert.match(visibleText((await client.get('/login')).text), /Peça uma nova a quem gere este site/)
    assert.match(visibleText((await client.get('/recuperar')).text), /Peça a quem gere este site uma ligação/)
    assert.equal((await client.post('/recuperar', { email: newAccount().email })).status, 405)
  })
})
