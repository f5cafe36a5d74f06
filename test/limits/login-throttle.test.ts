import assert from 'node:assert/strict'
import { before, describe, test } from 'node:test'
import { PASSWORD_HASH_CONCURRENCY } from '../../src/config/config.ts'
import { getTranslatorForLanguage } from '../../src/i18n/index.ts'
import { createSeededTestRandom } from '../helper/seed.ts'
import type { TestServer } from '../helper/test-server.ts'
import {
  createSignedInClient,
  createSuiteCleanupScope,
  createTestDatabase,
  eventually,
  extractVisibleText,
  forEachEngine,
  generateAccountDetails,
  startTestServerProcess,
  type TestAccountDetails,
  TestClient,
  type TestDatabase,
  type TestResponse
} from '../helper.ts'

const FREE_ATTEMPTS = 5
const t = getTranslatorForLanguage('pt')
const random = createSeededTestRandom('throttle')
const randomIndex = (length: number) => Math.floor(random() * length)

/** Returns everything that an attacker can learn from a rejection, except the wait time. */
function fingerprint({ status, text, headers }: TestResponse, email: string): string {
  const words = extractVisibleText(text)
    .replaceAll(email, '…')
    .replace(/\d+ (minutos?|segundos?)( e )?|web-\d+/g, 'n')
  return JSON.stringify([status, Object.keys(headers).sort(), words])
}

const countStatuses = (replies: TestResponse[], ...statuses: number[]) =>
  replies.filter(({ status }) => statuses.includes(status)).length

forEachEngine('concurrent password guesses', engine => {
  const scope = createSuiteCleanupScope()
  let database: TestDatabase
  let servers: TestServer[]

  before(async () => {
    database = await createTestDatabase(scope, engine)
    servers = await Promise.all([
      startTestServerProcess(scope, database.env),
      startTestServerProcess(scope, database.env)
    ])
  })

  /** Opens the login page in `count` new browsers, half on each server. */
  const openLoginPages = (scope: Parameters<typeof createSignedInClient>[0], count: number) =>
    Promise.all(
      Array.from({ length: count }, async (_, index) => {
        const client = new TestClient(scope, servers[index % servers.length] as TestServer)
        await client.get('/login')
        return client
      })
    )

  test('at most five fail across two servers, counting earlier failures, and the rest are throttled alike', async scope => {
    const fingerprints = new Set<string>()
    for (let round = 0; round < FREE_ATTEMPTS; round++) {
      const { account } = await createSignedInClient(scope, servers[0] as TestServer)
      // Each round starts with one more earlier failure, up to one below the limit.
      const earlier = round
      const [first] = await openLoginPages(scope, 1)
      for (let failure = 0; failure < earlier; failure++) {
        assert.equal((await first?.tryLogin({ ...account, password: 'an earlier guess' }))?.status, 401)
      }
      const guessers = await openLoginPages(scope, 30)
      const correctIndex = randomIndex(guessers.length)
      const replies = await Promise.all(
        guessers.map((client, index) =>
          client.post('/login', {
            email: account.email,
            password: index === correctIndex ? account.password : `guess ${round} ${index}`
          })
        )
      )
      const failed = countStatuses(replies, 401)
      assert.ok(
        failed <= FREE_ATTEMPTS - earlier,
        `${failed} of ${replies.length} failed after ${earlier} earlier ones`
      )
      assert.equal(countStatuses(replies, 401, 303, 429), replies.length, String(replies.map(({ status }) => status)))
      // The correct password either got its turn or was throttled like the others.
      assert.ok(
        [303, 429].includes(replies[correctIndex]?.status ?? 0),
        `the correct password got ${replies[correctIndex]?.status}`
      )
      for (const reply of replies) {
        if (reply.status !== 429) continue
        assert.ok(Number(reply.headers['retry-after']) > 0)
        fingerprints.add(fingerprint(reply, account.email))
      }
    }
    assert.equal(fingerprints.size, 1, 'throttled responses reveal nothing about the password')
  })

  test('concurrent logins with the correct password all succeed', async scope => {
    const { account } = await createSignedInClient(scope, servers[0] as TestServer)
    const replies = await Promise.all(
      (await openLoginPages(scope, 12)).map(client => client.post('/login', { ...account }))
    )
    assert.equal(countStatuses(replies, 303), 12, String(replies.map(({ status }) => status)))
  })

  test('at most five wrong current passwords are checked, across the account forms', async scope => {
    for (let round = 1; round <= 4; round++) {
      const client = await createSignedInClient(scope, servers[0] as TestServer)
      const thieves = await Promise.all(
        Array.from({ length: 16 }, async (_, index) => {
          const thief = new TestClient(scope, servers[index % servers.length] as TestServer)
          for (const [name, value] of client.cookies) thief.cookies.set(name, value)
          await thief.get('/conta')
          return thief
        })
      )
      const correctIndex = randomIndex(thieves.length)
      const next = `outra frase ${round} bem comprida`
      const replies = await Promise.all(
        thieves.map((thief, index) => {
          const password = index === correctIndex ? client.account.password : `guess ${index}`
          if (index % 4 === 3) return thief.post('/conta/sessoes', { password })
          return thief.post('/conta/password', { password, new_password: next, new_password_again: next })
        })
      )
      // Sessions that the correct guess ended are redirected to the login page, which reveals nothing.
      const wrongPasswordCount = countStatuses(replies, 400)
      assert.ok(wrongPasswordCount <= FREE_ATTEMPTS, `${wrongPasswordCount} guesses were reported as wrong`)
      for (const reply of replies.filter(({ status }) => status === 429)) {
        assert.ok(
          extractVisibleText(reply.text).includes('demasiadas tentativas falhadas'),
          'both forms show the reason'
        )
      }
      assert.ok(
        [303, 429].includes(replies[correctIndex]?.status ?? 0),
        `the correct password got ${replies[correctIndex]?.status}`
      )
    }
  })
})

forEachEngine('the login throttle', engine => {
  const scope = createSuiteCleanupScope()
  let database: TestDatabase
  let server: TestServer
  let other: TestServer

  before(async () => {
    database = await createTestDatabase(scope, engine)
    ;[server, other] = await Promise.all([
      startTestServerProcess(scope, database.env),
      startTestServerProcess(scope, database.env)
    ])
  })

  const lockOut = async (scope: Parameters<typeof createSignedInClient>[0], email: string) => {
    const attacker = new TestClient(scope, server)
    for (let failure = 1; failure <= FREE_ATTEMPTS + 1; failure++) await attacker.tryLogin({ email, password: 'guess' })
    assert.equal((await attacker.tryLogin({ email, password: 'guess' })).status, 429)
    return attacker
  }

  test("an attacker's failures do not lock out the account's known browsers", async scope => {
    const owner = await createSignedInClient(scope, server)
    const phone = new TestClient(scope, other)
    await phone.login(owner.account)
    await owner.logout()
    await lockOut(scope, owner.account.email)
    assert.equal(
      (await new TestClient(scope, server).tryLogin(owner.account)).status,
      429,
      'a new browser is throttled'
    )
    owner.moveTo(other)
    await owner.login(owner.account)
    await phone.logout()
    phone.moveTo(server)
    await phone.login(owner.account)
  })

  test('a known browser has five attempts of its own, which do not count against others', async scope => {
    const owner = await createSignedInClient(scope, server)
    const phone = new TestClient(scope, server)
    await phone.login(owner.account)
    await owner.logout()
    for (let failure = 1; failure <= FREE_ATTEMPTS; failure++) {
      assert.equal((await owner.tryLogin({ ...owner.account, password: 'guess' })).status, 401)
      owner.moveTo(failure % 2 ? other : server)
    }
    assert.equal((await owner.tryLogin(owner.account)).status, 429)
    await phone.logout()
    await phone.login(owner.account)
    await new TestClient(scope, server).login(owner.account)
  })

  test("a device token is ignored if it is another account's, altered or forged", async scope => {
    const owner = await createSignedInClient(scope, server)
    const attacker = await createSignedInClient(scope, server)
    await attacker.logout()
    await lockOut(scope, owner.account.email)
    const deviceToken = attacker.cookies.get('carrinho_known') ?? ''
    assert.ok(deviceToken.length > 40, 'signing up sets a device token')
    const [ownerId, attackerId] = await Promise.all(
      [owner, attacker].map(async ({ account }) => {
        const [row] = await database.query(`select id_cliente from clientes where email = '${account.email}'`)
        return String(row?.id_cliente)
      })
    )
    const flash = owner.cookies.get('carrinho_flash') ?? ''
    for (const forged of [
      deviceToken,
      deviceToken.replace(`${attackerId}.`, `${ownerId}.`),
      deviceToken.split('~')[0] ?? '',
      deviceToken.slice(0, -1),
      `${ownerId}.${'a'.repeat(22)}.${'b'.repeat(22)}~${deviceToken.split('~')[1]}`,
      flash,
      '%00%ff%zz',
      '~',
      '!'.repeat(3000)
    ]) {
      attacker.cookies.set('carrinho_known', forged)
      assert.equal((await attacker.tryLogin(owner.account)).status, 429, forged.slice(0, 40))
    }
  })

  test('after a password change, earlier browsers share five attempts and do not lock out the owner', async scope => {
    const thief = await createSignedInClient(scope, server)
    const { account } = thief
    const second = new TestClient(scope, server)
    await second.login(account)
    const owner = new TestClient(scope, server)
    await owner.login(account)
    await owner.get('/conta')
    const password = 'só a dona sabe desta'
    const form = { password: account.password, new_password: password, new_password_again: password }
    assert.equal((await owner.post('/conta/password', form)).status, 303)
    for (const client of [thief, second]) client.cookies.delete('carrinho_session')
    const guesses = []
    for (let index = 0; index < 2 * FREE_ATTEMPTS; index++) {
      guesses.push((await (index % 2 ? thief : second).tryLogin({ ...account, password: `guess ${index}` })).status)
    }
    assert.deepEqual(guesses, [...Array(FREE_ATTEMPTS).fill(401), ...Array(FREE_ATTEMPTS).fill(429)])
    await owner.logout()
    await owner.login({ ...account, password })
  })

  test('an IPv6 /64 counts as one address, but IPv4-mapped addresses count separately', async scope => {
    const LIMIT = 6
    const strict = await startTestServerProcess(scope, { ...database.env, LOGIN_LIMIT: String(LIMIT) })
    const guess = async (address: string) => {
      const client = new TestClient(scope, strict)
      const headers = { 'x-forwarded-for': address }
      await client.get('/login', headers)
      return (await client.post('/login', { email: generateAccountDetails().email, password: 'guess' }, headers)).status
    }
    // Fails `count` logins, replacing the N in the IP address with a different number each time.
    const fail = async (addressPattern: string, count: number) => {
      for (let index = 0; index < count; index++)
        assert.equal(await guess(addressPattern.replace('N', (index + 1).toString(16))), 401)
    }
    const net = '5eed'
    await fail(`2001:db8:${net}:1::N`, LIMIT)
    assert.equal(await guess(`2001:db8:${net}:1:aaaa::1`), 429)
    assert.equal(await guess(`2001:db8:${net}:2::1`), 401)
    await fail('::ffff:203.0.113.7', LIMIT)
    assert.equal(await guess('203.0.113.7'), 429)
    assert.equal(await guess('::ffff:203.0.113.8'), 401, 'mapped IPv4 addresses are not grouped by their /64')
  })

  test('failures recorded by a clock that was far ahead do not throttle', async scope => {
    const { account } = await createSignedInClient(scope, server)
    await lockOut(scope, account.email)
    for (const hours of [24, 24 * 365]) {
      await database.query(`update login_failures set failed_at = ${Date.now() + hours * 3_600_000}`)
      await new TestClient(scope, server).login(account)
    }
  })

  test('failures recorded by a clock that was slightly ahead throttle for at most 15 minutes', async scope => {
    const { account } = await createSignedInClient(scope, server)
    await lockOut(scope, account.email)
    await database.query(`update login_failures set failed_at = ${Date.now() + 10 * 60_000}`)
    const reply = await new TestClient(scope, server).tryLogin(account)
    assert.equal(reply.status, 429)
    assert.ok(Number(reply.headers['retry-after']) <= 15 * 60)
  })
})

forEachEngine('the sign-up throttle', engine => {
  const LIMIT = 20
  const scope = createSuiteCleanupScope()
  let database: TestDatabase
  let servers: [TestServer, TestServer]

  before(async () => {
    database = await createTestDatabase(scope, engine)
    const env = { ...database.env, SIGNUP_LIMIT: String(LIMIT) }
    servers = await Promise.all([startTestServerProcess(scope, env), startTestServerProcess(scope, env)])
  })

  const signUpFrom = async (
    scope: Parameters<typeof createSignedInClient>[0],
    address: string,
    index: number,
    account = generateAccountDetails()
  ) => {
    const client = new TestClient(scope, servers[index % 2] as TestServer)
    const headers = { 'x-forwarded-for': address }
    await client.get('/signup', headers)
    return client.post('/signup', { ...account }, headers)
  }

  test('throttles one network on every server, but not other networks or logins', async scope => {
    const { account } = await createSignedInClient(scope, servers[0])
    const address = (index: number) => `2001:db8:77:1::${index.toString(16)}`
    for (let index = 1; index <= LIMIT; index++)
      assert.equal((await signUpFrom(scope, address(index), index)).status, 303, `sign-up ${index}`)
    for (const index of [100, 101]) {
      const newUser = generateAccountDetails()
      const reply = await signUpFrom(scope, address(index), index, newUser)
      assert.equal(reply.status, 429)
      assert.ok(Number(reply.headers['retry-after']) > 0 && Number(reply.headers['retry-after']) <= 900)
      const message = t('signup.throttled', { wait: '' }).split('.')[0] ?? '-'
      assert.ok(extractVisibleText(reply.text).includes(message))
      assert.ok(reply.text.includes(newUser.email), 'the input is kept')
      assert.ok(!reply.text.includes(newUser.password))
    }
    assert.equal((await signUpFrom(scope, '2001:db8:77:2::1', 0)).status, 303)
    const client = new TestClient(scope, servers[0])
    const headers = { 'x-forwarded-for': address(1) }
    await client.get('/login', headers)
    assert.equal((await client.post('/login', { ...account }, headers)).status, 303, 'logins are counted separately')
  })

  test('limits probing for registered e-mail addresses, and then responds identically to all', async scope => {
    const { account } = await createSignedInClient(scope, servers[0])
    const statuses = []
    for (let index = 0; index < 6; index++)
      statuses.push(
        (await signUpFrom(scope, '198.51.100.9', index, { ...generateAccountDetails(), email: account.email })).status
      )
    assert.deepEqual(statuses, [400, 400, 400, 400, 429, 429], 'a fifth of the limit')
    const unusedAccount = generateAccountDetails()
    const responseFingerprints = await Promise.all(
      [account.email, unusedAccount.email].map(async email =>
        fingerprint(await signUpFrom(scope, '198.51.100.9', 0, { ...unusedAccount, email }), email)
      )
    )
    assert.equal(responseFingerprints[0], responseFingerprints[1])
    const [row] = await database.query(`select count(*) as n from clientes where email = '${unusedAccount.email}'`)
    assert.equal(Number(row?.n), 0)
  })

  test('concurrent sign-ups from one IP address exceed the limit only slightly', async scope => {
    const replies = await Promise.all(
      Array.from({ length: 40 }, (_, index) => signUpFrom(scope, '198.51.100.77', index))
    )
    // On a busy machine the last requests in the queue get 503.
    assert.equal(countStatuses(replies, 303, 429, 503), replies.length, String(replies.map(({ status }) => status)))
    while (replies.at(-1)?.status !== 429) {
      assert.ok(replies.length < 100, 'sign-ups were never throttled')
      replies.push(await signUpFrom(scope, '198.51.100.77', replies.length))
    }
    const created = countStatuses(replies, 303)
    // Each server may have a few sign-ups in progress when the limit is reached.
    assert.ok(
      created >= LIMIT && created <= LIMIT + 2 * (PASSWORD_HASH_CONCURRENCY + 1),
      `${created} accounts were created`
    )
  })
})

describe('a flood of sign-ups', () => {
  /** More than the 200 that may wait for the password hasher. */
  const SIGNUP_COUNT = 210
  /** How long a request may wait for the hasher before it gets 503. */
  const QUEUE_TIMEOUT_MS = 6000

  test('does not make logins wait behind it for the password hasher', async scope => {
    const database = await createTestDatabase(scope, 'sqlite')
    const server = await startTestServerProcess(scope, database.env)
    const clients = await Promise.all(Array.from({ length: 6 }, () => createSignedInClient(scope, server)))
    const statuses = new Set<number>()
    let isStopped = false
    let sent = 0
    let signedUp = 0
    const signupLoops = Array.from({ length: SIGNUP_COUNT }, async () => {
      while (!isStopped) {
        const client = new TestClient(scope, server)
        await client.get('/signup')
        sent++
        const { status } = await client.post('/signup', { ...generateAccountDetails() })
        statuses.add(status)
        if (status === 303) signedUp++
      }
    })

    /** Returns the number of sign-ups that finished while the login waited. A slow machine may time it out: then it is retried. */
    const logIn = async ({ email, password }: TestAccountDetails): Promise<number> => {
      const client = new TestClient(scope, server)
      for (let attempt = 1; attempt <= 10; attempt++) {
        await client.get('/login')
        const [signedUpBefore, startedAt] = [signedUp, performance.now()]
        const { status } = await client.post('/login', { email, password })
        const overtaken = signedUp - signedUpBefore
        assert.ok(overtaken < SIGNUP_COUNT / 2, `a login waited for ${overtaken} sign-ups`)
        if (status === 303) return overtaken
        assert.equal(status, 503)
        assert.ok(performance.now() - startedAt >= QUEUE_TIMEOUT_MS, 'a login was rejected because the queue was full')
      }
      assert.fail('a login never got its turn')
    }
    try {
      await eventually(() => assert.ok(sent >= SIGNUP_COUNT && signedUp > 0, 'the sign-ups have started'))
      for (let round = 0; round < 4; round++) {
        const overtaken = await Promise.all(clients.map(({ account }) => logIn(account)))
        scope.diagnostic(`sign-ups that finished during each login: ${overtaken}`)
      }
    } finally {
      isStopped = true
      await Promise.all(signupLoops)
    }
    assert.deepEqual(
      [...statuses].filter(status => status !== 503),
      [303]
    )
  })
})
