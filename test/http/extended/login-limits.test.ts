import assert from 'node:assert/strict'
import { test } from 'node:test'
import { formatDuration } from '../../../src/i18n/index.ts'
import {
  createSignedInClient,
  extractVisibleText,
  forEachEngine,
  generateAccountDetails,
  setUpSuiteSite,
  TestClient
} from '../../helper.ts'

forEachEngine('login throttling', engine => {
  const site = setUpSuiteSite(engine)

  test('after five failures an account gets 429 with Retry-After', async t => {
    const client = await createSignedInClient(t, site.server)
    const attacker = new TestClient(t, site.server)
    for (let failure = 1; failure <= 5; failure++) {
      const response = await attacker.tryLogin({ email: client.account.email, password: `guess ${failure}` })
      assert.notEqual(response.status, 429, `failure ${failure}`)
    }
    const response = await attacker.tryLogin(client.account)
    assert.equal(response.status, 429, 'even the correct password is throttled')
    const seconds = Number(response.headers['retry-after'])
    assert.ok(Number.isInteger(seconds) && seconds > 0 && seconds <= 15 * 60, `Retry-After: ${seconds}`)
    const [, wait] =
      /demasiadas tentativas falhadas\. Espere (.+?) e tente/.exec(extractVisibleText(response.text)) ?? []
    assert.equal(wait, formatDuration('pt', seconds), 'the page states the same wait')
    assert.ok(await client.isSignedIn(), 'existing sessions remain valid')
    assert.equal((await client.addItem()).status, 303)
  })

  test('an unknown account is throttled in the same way', async t => {
    const attacker = new TestClient(t, site.server)
    const { email } = generateAccountDetails()
    const statuses = []
    for (let failure = 1; failure <= 6; failure++) {
      statuses.push((await attacker.tryLogin({ email, password: 'guess' })).status)
    }
    assert.equal(statuses.at(-1), 429)
    assert.ok(!statuses.slice(0, 5).includes(429), String(statuses))
  })

  test('an IP address that tries many accounts is throttled, and others are not', async t => {
    const attacker = new TestClient(t, site.server)
    await attacker.get('/login')
    const guess = () => attacker.post('/login', { email: generateAccountDetails().email, password: 'guess' })
    const statuses: number[] = []
    for (let round = 1; round <= 8 && !statuses.includes(429); round++) {
      const responses = await Promise.all(Array.from({ length: 20 }, guess))
      statuses.push(...responses.map(response => response.status))
    }
    assert.ok(statuses.includes(429), 'never throttled')
    assert.equal((await guess()).status, 429)
    const { account } = await createSignedInClient(t, site.server)
    await new TestClient(t, site.server).login(account)
  })

  test('only failed logins are recorded', async t => {
    const countFailures = async () =>
      Number((await site.database.query('select count(*) as n from login_failures'))[0]?.n ?? Number.NaN)
    const { account } = await createSignedInClient(t, site.server)
    const before = await countFailures()
    await new TestClient(t, site.server).login(account)
    assert.equal(await countFailures(), before)
    await new TestClient(t, site.server).tryLogin({ ...account, password: 'wrong' })
    assert.ok((await countFailures()) > before)
  })

  test('failures older than 15 minutes are not counted', async t => {
    const { account } = await createSignedInClient(t, site.server)
    const attacker = new TestClient(t, site.server)
    for (let failure = 1; failure <= 6; failure++) await attacker.tryLogin({ ...account, password: 'guess' })
    await site.database.query(`update login_failures set failed_at = failed_at - ${16 * 60_000}`)
    await new TestClient(t, site.server).login(account)
  })
})
