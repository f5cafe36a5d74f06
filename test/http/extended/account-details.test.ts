import assert from 'node:assert/strict'
import { test } from 'node:test'
import {
  createSignedInClient,
  extractVisibleText,
  findHtmlInputByName,
  findHtmlTagAttributes,
  forEachEngine,
  generateAccountDetails,
  insertLegacyAccount,
  setUpSuiteSite,
  TestClient
} from '../../helper.ts'

forEachEngine('changing an account’s name and e-mail address', engine => {
  const site = setUpSuiteSite(engine, { env: { SIGNUP_LIMIT: '10000' } })

  const postIdentity = async (client: TestClient, form: Record<string, string>) => {
    await client.get('/conta')
    const shown = Object.fromEntries(
      ['name', 'email', 'was_name', 'was_email'].map(name => [name, client.hidden(name) ?? ''])
    )
    return client.post('/conta/identidade', { ...shown, ...form })
  }

  test('keeps the sessions, moves the login to the new e-mail address and frees the old one', async t => {
    const client = await createSignedInClient(t, site.server)
    const phone = new TestClient(t, site.server)
    await phone.login(client.account)
    await client.addItem()
    const { password, email: oldEmail } = client.account
    const email = generateAccountDetails().email
    const response = await postIdentity(client, {
      name: 'Ana Sousa Dias',
      email: `  ${email.toUpperCase()}\u200b`,
      password
    })
    assert.equal(response.status, 303)
    assert.equal(response.headers.location, '/conta')
    const page = extractVisibleText((await client.get('/conta')).text)
    assert.ok(page.includes('Ana Sousa Dias') && page.includes(email.toUpperCase()))
    assert.ok(await phone.isSignedIn(), 'other sessions remain valid')
    assert.ok(extractVisibleText((await phone.get('/conta')).text).includes(email.toUpperCase()))

    const otherClient = new TestClient(t, site.server)
    await otherClient.login({ email, password })
    assert.equal((await otherClient.items()).length, 1)
    assert.equal((await new TestClient(t, site.server).tryLogin({ email: oldEmail, password })).status, 401)
    const newcomer = new TestClient(t, site.server)
    await newcomer.get('/signup')
    assert.equal(
      (await newcomer.post('/signup', { ...generateAccountDetails(), email: oldEmail })).status,
      303,
      'the old e-mail address is free'
    )
    assert.deepEqual(await newcomer.items(), [])
  })

  test('changing the name from a stale page does not revert a newer e-mail address', async t => {
    const client = await createSignedInClient(t, site.server)
    const { password, email: oldEmail, name } = client.account
    const staleClient = new TestClient(t, site.server)
    await staleClient.login(client.account)
    await staleClient.get('/conta')
    const email = generateAccountDetails().email
    assert.equal((await postIdentity(client, { email, password })).status, 303)
    const form = { name: 'Outro Nome', email: oldEmail, was_name: name, was_email: oldEmail, password }
    assert.equal((await staleClient.post('/conta/identidade', form)).status, 303)
    const text = extractVisibleText((await client.get('/conta')).text)
    assert.ok(text.includes('Outro Nome') && text.includes(email) && !text.includes(oldEmail))
  })

  test('accepts the account’s own e-mail address in a different case', async t => {
    const client = await createSignedInClient(t, site.server)
    const { password, email } = client.account
    assert.equal((await postIdentity(client, { email: email.toUpperCase(), password })).status, 303)
    await new TestClient(t, site.server).login({ email, password })
  })

  test('rejects another account’s e-mail address with a field error, ignoring case and spaces, also for a Flask account', async t => {
    const client = await createSignedInClient(t, site.server)
    const { account: other } = await createSignedInClient(t, site.server)
    const flask = await insertLegacyAccount(site.database)
    const { password } = client.account
    for (const email of [other.email, other.email.toUpperCase(), ` ${flask.email}`]) {
      const response = await postIdentity(client, { name: 'Nova', email, password })
      assert.equal(response.status, 400, email)
      assert.equal(findHtmlInputByName(response.text, 'email')?.['aria-invalid'], 'true')
      assert.equal(findHtmlInputByName(response.text, 'name')?.value, 'Nova', 'the input is preserved')
      assert.ok(!response.text.includes(password))
    }
    const text = extractVisibleText((await client.get('/conta')).text)
    assert.ok(text.includes(client.account.email) && text.includes(client.account.name), 'nothing changed')
    await new TestClient(t, site.server).login(flask)
  })

  test('only one of two concurrent requests for the same e-mail address succeeds', async t => {
    for (let round = 0; round < 5; round++) {
      const clients = [await createSignedInClient(t, site.server), await createSignedInClient(t, site.server)]
      const email = generateAccountDetails().email
      const responses = await Promise.all(
        clients.map(client => postIdentity(client, { email, password: client.account.password }))
      )
      assert.deepEqual(responses.map(({ status }) => status).sort(), [303, 400])
    }
  })

  test('invalid input gets a field error and changes nothing', async t => {
    const client = await createSignedInClient(t, site.server)
    const { password } = client.account
    for (const [field, form] of [
      ['name', { name: '', password }],
      ['name', { name: 'a'.repeat(141), password }],
      ['name', { name: 'a\u0000b', password }],
      ['email', { email: 'ana', password }],
      ['email', { email: '', password }],
      ['email', { email: `${'a'.repeat(260)}@example.org`, password }],
      ['password', { name: 'Outra', password: '' }],
      ['password', { name: 'Outra', password: 'not the password' }]
    ] as const) {
      const response = await postIdentity(client, form)
      const label = JSON.stringify(form).slice(0, 40)
      assert.equal(response.status, 400, label)
      const input = findHtmlTagAttributes(response.text, 'input').find(({ id }) => id === `f-identity-${field}`)
      assert.equal(input?.['aria-invalid'], 'true', label)
    }
    const text = extractVisibleText((await client.get('/conta')).text)
    assert.ok(text.includes(client.account.email) && text.includes(client.account.name))
  })

  test('asks for confirmation of an e-mail address that looks mistyped', async t => {
    const client = await createSignedInClient(t, site.server)
    const { password, email: oldEmail } = client.account
    const email = `${oldEmail.split('@')[0]}@gmial.com`
    const confirmation = await postIdentity(client, { email, password, ask: '1' })
    assert.equal(confirmation.status, 400)
    const corrected = email.replace('gmial', 'gmail')
    const choices = findHtmlTagAttributes(confirmation.text, 'button').filter(({ name }) => name === 'sure')
    assert.deepEqual(
      choices.map(({ value }) => value),
      [corrected, email]
    )
    assert.equal((await postIdentity(client, { email, password, sure: corrected })).status, 303)
    await new TestClient(t, site.server).login({ email: corrected, password })
  })

  test('works for a Flask account, even if its stored e-mail address is invalid', async t => {
    const flask = await insertLegacyAccount(site.database)
    const client = new TestClient(t, site.server)
    await client.login(flask)
    // Sign-up and login both reject such an address, but an account that is already signed in may have one.
    await site.database.query(`update clientes set email = 'lia' where id_cliente = ${flask.id}`)
    assert.equal((await postIdentity(client, { name: 'Lia', password: flask.password })).status, 303)
    const email = generateAccountDetails().email
    assert.equal((await postIdentity(client, { email, password: flask.password })).status, 303)
    const otherClient = new TestClient(t, site.server)
    await otherClient.login({ email, password: flask.password })
    assert.equal((await otherClient.items()).length, 2)
  })
})

forEachEngine('throttling on the account page', engine => {
  const site = setUpSuiteSite(engine, { env: { SIGNUP_LIMIT: '10' } })

  test('wrong passwords are counted across forms, and then every form returns 429', async t => {
    const client = await createSignedInClient(t, site.server)
    const password = 'a wrong guess'
    const forms = [
      ['/conta/identidade', { name: 'Outra', email: client.account.email, password }],
      ['/conta/apagar', { password }],
      ['/conta/sessoes', { password }]
    ] as const
    for (let guess = 0; guess < 5; guess++) {
      const [path, form] = forms[guess % 3] as (typeof forms)[number]
      await client.get('/conta')
      assert.equal((await client.post(path, { ...form })).status, 400)
    }
    for (const [path, form] of forms) {
      await client.get('/conta')
      const response = await client.post(path, { ...form, password: client.account.password })
      assert.equal(response.status, 429, path)
      assert.ok(Number(response.headers['retry-after']) > 0)
    }
    assert.ok(await client.isSignedIn())
  })

  test('repeated attempts to use a taken e-mail address return 429, as do sign-ups from that network', async t => {
    const client = await createSignedInClient(t, site.server)
    const taken = (await createSignedInClient(t, site.server)).account.email
    const { password } = client.account
    const changeEmail = async (email: string) => {
      await client.get('/conta')
      return client.post('/conta/identidade', { name: client.account.name, email, password })
    }
    // The limit is a fifth of the sign-ups allowed per network.
    for (let attempt = 0; attempt < 2; attempt++) assert.equal((await changeEmail(taken)).status, 400)
    for (const email of [taken, generateAccountDetails().email]) {
      const response = await changeEmail(email)
      assert.equal(response.status, 429)
      assert.ok(Number(response.headers['retry-after']) > 0)
    }
    await client.logout()
    await client.get('/signup')
    assert.equal((await client.post('/signup', { ...generateAccountDetails() })).status, 429)
  })
})
