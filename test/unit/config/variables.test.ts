import assert from 'node:assert/strict'
import { mkdir, readdir, stat } from 'node:fs/promises'
import { join } from 'node:path'
import { describe, test } from 'node:test'
import { type Config, readConfig } from '../../../src/config/config.ts'
import {
  createTempFolder,
  eventually,
  needsOwnProcess,
  reserveFreePort,
  runCliInChildProcess,
  sendTestRequest,
  startTestServerProcess,
  type TestEnvVariables
} from '../../helper.ts'
import { CONFIG_TEST_SESSION_SECRET, getConfigErrors } from './config-errors.ts'

describe('invalid environment variables', () => {
  test('serve exits with 2 and prints one line per invalid variable', needsOwnProcess, async t => {
    const DATA_DIR = await createTempFolder(t)
    const invalidEnv = {
      DATA_DIR,
      PORT: '70000',
      HOST: 'not a host',
      DRAIN_MS: '-1',
      LOG_LEVEL: 'loud',
      SIGNUP: 'maybe',
      SERVER_NAME: 'web 01',
      SERVER_ROUTE: 'a b',
      TRUST_PROXY: '10.0.0.0/33',
      SESSION_SECRET: 'short'
    }
    const { code, stdout, stderr } = await runCliInChildProcess(['serve'], invalidEnv)
    assert.equal(code, 2)
    assert.equal(stdout, '')
    const lines = stderr.trim().split('\n')
    const { DATA_DIR: _, ...invalidVariables } = invalidEnv
    for (const name of Object.keys(invalidVariables)) {
      assert.equal(lines.filter(line => line.includes(`${name}:`)).length, 1, `${name} in:\n${stderr}`)
    }
    assert.equal(lines.length, Object.keys(invalidVariables).length, stderr)
    assert.match(stderr, /70000/)
    assert.ok(!lines.some(line => line.includes('short') && !line.includes('too short')))
    assert.deepEqual(await readdir(DATA_DIR), [], 'no file was created')
  })

  test('each invalid value gives one error that names the variable, and valid values give none', () => {
    for (const [name, invalidValues, validValues] of [
      ['PORT', ['x', '-1', '65536', '1.5', '0x50'], ['0', '5000', '65535']],
      ['HOST', ['a b', '/tmp/s', 'http://x'], ['0.0.0.0', '::', 'localhost', '127.0.0.1']],
      ['DRAIN_MS', ['soon', '3s', '-5'], ['0', '3000']],
      ['SIGNUP', ['yes', 'true'], ['open', 'closed']],
      ['HSTS', ['yes', '1', 'preload'], ['on', 'off', 'subdomains']],
      ['SIGNUP_LIMIT', ['0', '-1', '10001', 'many'], ['1', '100', '10000']],
      ['API_LIMIT', ['0', '-1', '1000001', 'many'], ['1', '600', '1000000']],
      ['PAGE_LIMIT', ['0', '-1', '1000001', 'many'], ['1', '6000', '1000000']],
      ['WRITE_LIMIT', ['0', '-1', '1000001', 'many'], ['1', '1200', '1000000']],
      ['LOGIN_LIMIT', ['0', '-1', '10001', 'many'], ['1', '50', '10000']],
      ['CLUSTER_PAGE', ['yes', '0', 'open'], ['on', 'off', 'OFF']],
      ['SERVER_LINE', ['yes', '1'], ['on', 'off']],
      [
        'PUSH_CONTACT',
        [
          'ana@example.org',
          'mailto:',
          'mailto:ana',
          'mailto: ana@example.org',
          'mailto:<ana@example.org>',
          'http://example.org',
          'https:example.org',
          'https://ana:pw@example.org',
          `https://example.org/${'a'.repeat(200)}`
        ],
        ['mailto:ana+push@example.org', 'https://example.org/@ana', 'https://shop.lan']
      ],
      ['SUPPORT_CONTACT', ['a\nb', 'a'.repeat(201)], ['ana@example.org', 'Ana, 912 345 678']],
      ['LOG_LEVEL', ['verbose'], ['trace', 'silent', 'info']],
      [
        'TRUST_PROXY',
        ['all', '10.0.0.0/99', '0.0.0.0/0', '::/0', 'true', '1.2.3', 'my-balancer'],
        ['10.0.0.1', '10.0.0.0/8, ::1', 'loopback']
      ],
      ['SERVER_NAME', ['web 01', 'a\r\nb', 'x'.repeat(65), 'ção'], ['web01', 'web-01.example']],
      ['SERVER_ROUTE', ['a.b', 'a;b'], ['web01']],
      [
        'PEER_ADDRESS',
        ['web01', '5000', ':5000', 'web01:0', 'web01:65536', 'http://web01:5000', 'web01:5000/', 'a/b:80', 'a:1,b:2'],
        ['web01:5000', 'Web-01.example:80', 'carrinho_web_1:5000']
      ],
      [
        'PEER_ADDRESS',
        ['5000:5000', '10.0.1:5000', '0.0.0.0:5000', '[::]:5000', 'fd00::21:5000', '[fd00::21]', '[web01]:5000'],
        ['10.0.0.1:65535', '[fd00::21]:5000']
      ],
      [
        'METRICS_TOKEN',
        [
          'short',
          'with a space in it',
          'com acentuação e tudo',
          `${CONFIG_TEST_SESSION_SECRET},${CONFIG_TEST_SESSION_SECRET}`
        ],
        [CONFIG_TEST_SESSION_SECRET, `${CONFIG_TEST_SESSION_SECRET}==`]
      ],
      ['CLIENT_HEADERS_MS', ['0', '10s'], ['10000']],
      ['CLIENT_REQUEST_MS', ['0', '-1'], ['30000']],
      ['CLIENT_READ_MS', ['0', 'never'], ['120000']],
      [
        'SESSION_SECRET',
        ['short', `${CONFIG_TEST_SESSION_SECRET},`, `${CONFIG_TEST_SESSION_SECRET},x`],
        [CONFIG_TEST_SESSION_SECRET, `${CONFIG_TEST_SESSION_SECRET}, ${CONFIG_TEST_SESSION_SECRET}2`]
      ]
    ] as const) {
      for (const value of invalidValues) {
        const errors = getConfigErrors({ [name]: value })
        assert.equal(errors.length, 1, `${name}=${JSON.stringify(value)}: ${errors}`)
        assert.ok(errors[0]?.startsWith(`${name}: `), errors[0])
        assert.ok(!errors[0]?.includes('\n') && !errors[0]?.includes('\r'), 'one line')
      }
      for (const value of validValues) assert.deepEqual(getConfigErrors({ [name]: value }), [], `${name}=${value}`)
    }
  })

  test('quoted values are reported, except for credentials, where the quotes are part of the value', () => {
    const quotesRejected = { DB_HOST: 'db', DB_PORT: '3306', PORT: '5000', DATA_DIR: '/a' }
    const quotesAllowed = { DB_USER: 'ana', DB_PW: 'hunter2', SESSION_SECRET: CONFIG_TEST_SESSION_SECRET }
    for (const quote of ['"', "'"]) {
      const wrapInQuotes = (env: object) =>
        Object.fromEntries(Object.entries(env).map(([k, v]) => [k, quote + v + quote]))
      const errors = getConfigErrors({ ...wrapInQuotes(quotesRejected), ...wrapInQuotes(quotesAllowed) })
      assert.deepEqual(errors.map(line => line.split(':')[0]).sort(), Object.keys(quotesRejected).sort())
      for (const line of errors) assert.match(line, /^\w+: is in quotes/)
      // An installation that started with a quoted secret has sessions signed with it.
      const config = readConfig({ ...quotesRejected, ...wrapInQuotes(quotesAllowed) })
      assert.deepEqual(config.sessionSecrets, [quote + CONFIG_TEST_SESSION_SECRET + quote])
    }
  })

  test('a folder path that needs shell expansion is rejected, unless a DATA_DIR of that name exists', async t => {
    for (const name of ['DATA_DIR', 'FILES_DIR']) {
      assert.match(
        getConfigErrors({ [name]: '~/carrinho' }).join(),
        new RegExp(`^${name}: got "~/carrinho", expects a path`)
      )
      assert.deepEqual(getConfigErrors({ [name]: '/home/ana/my lists' }), [])
    }
    const originalCwd = process.cwd()
    process.chdir(await createTempFolder(t))
    t.after(() => process.chdir(originalCwd))
    for (const path of ['~/data', "'data'"]) {
      await mkdir(path, { recursive: true })
      assert.deepEqual(getConfigErrors({ DATA_DIR: path }), [])
    }
  })

  test('error messages never contain a secret', () => {
    const password = 'hunter2-very-secret'
    for (const env of [
      { SESSION_SECRET: `${password},x` },
      { PUBLIC_URL: `https://ana:${password}@lista.example` },
      { OIDC_ISSUER: `ana:${password}@id.example` },
      { METRICS_TOKEN: `${password} ${password}` },
      { DB_HOST: `mysql://ana:${password}@db:99999/carrinho`, SESSION_SECRET: CONFIG_TEST_SESSION_SECRET },
      { DB_HOST: `nosql://ana:${password}@db/carrinho`, SESSION_SECRET: CONFIG_TEST_SESSION_SECRET },
      { DB_HOST: `mysql://ana:${password}%zz@db/carrinho`, SESSION_SECRET: CONFIG_TEST_SESSION_SECRET },
      { DB_HOST: `mysql://ana:${password}@/carrinho`, SESSION_SECRET: CONFIG_TEST_SESSION_SECRET },
      { DB_HOST: `mysql://ana:${password}@db/carrinho?nonsense=1`, SESSION_SECRET: CONFIG_TEST_SESSION_SECRET },
      { DB_HOST: `ana:${password}@db`, SESSION_SECRET: CONFIG_TEST_SESSION_SECRET },
      { DB_HOST: 'db', DB_PW: password, SESSION_SECRET: CONFIG_TEST_SESSION_SECRET },
      { DB_HOST: `mysql://ana:${password}@db/carrinho` }
    ] as TestEnvVariables[]) {
      const errors = getConfigErrors(env)
      assert.ok(errors.length > 0, JSON.stringify(env))
      assert.ok(!errors.join('\n').includes(password), errors.join('\n'))
    }
  })

  test('serve does not print the database password when it exits on an invalid DB_HOST', needsOwnProcess, async () => {
    const password = 'hunter2-very-secret'
    const { code, stdout, stderr } = await runCliInChildProcess(['serve'], {
      DB_HOST: `mysql://ana:${password}@db:99999/carrinho`
    })
    assert.equal(code, 2)
    assert.ok(!`${stdout}${stderr}`.includes(password))
  })

  test('a HOST that cannot be bound gives a one-line error instead of a stack trace', needsOwnProcess, async t => {
    const DATA_DIR = await createTempFolder(t)
    // The first needs a zone id, the second is reserved for documentation, and the third does not resolve.
    for (const HOST of ['fe80::1', '192.0.2.77', 'carrinho.invalid']) {
      const { code, stderr } = await runCliInChildProcess(['serve'], { DATA_DIR, HOST, PORT: '0' })
      assert.equal(code, 2, stderr)
      assert.match(stderr, /^HOST: .+\n$/)
    }
  })

  test('a port in use gives an error message instead of a stack trace', needsOwnProcess, async t => {
    const folder = await createTempFolder(t)
    const first = await startTestServerProcess(t, { DATA_DIR: join(folder, 'a') })
    const second = await runCliInChildProcess(['serve'], {
      DATA_DIR: join(folder, 'b'),
      HOST: '127.0.0.1',
      PORT: String(first.port)
    })
    assert.ok(second.code !== 0 && second.code !== null)
    assert.match(`${second.stdout}${second.stderr}`, new RegExp(String(first.port)))
    assert.doesNotMatch(second.stderr, /^\s+at /m)
  })
})

describe('default configuration', () => {
  test('uses SQLite, allows sign-up and listens on 0.0.0.0:5000', () => {
    const config = readConfig({})
    const defaults: Partial<Config> = {
      host: config.host,
      port: config.port,
      signup: config.signup,
      clusterPage: config.clusterPage,
      serverLine: config.serverLine,
      drainMs: config.drainMs,
      logLevel: config.logLevel,
      trustProxy: config.trustProxy,
      clientLimits: config.clientLimits,
      metricsToken: config.metricsToken
    }
    assert.deepEqual(defaults, {
      host: '0.0.0.0',
      port: 5000,
      signup: 'open',
      clusterPage: true,
      serverLine: false,
      drainMs: 3000,
      logLevel: 'info',
      trustProxy: [],
      clientLimits: { headersMs: 10_000, requestMs: 30_000, readMs: 120_000 },
      metricsToken: undefined
    })
    assert.equal(config.database.engine, 'sqlite')
  })

  test(
    'serve prints its URL, and creates the data folder and secret with owner-only permissions',
    needsOwnProcess,
    async t => {
      const folder = join(await createTempFolder(t), 'deep', 'data')
      const port = await reserveFreePort()
      const server = await startTestServerProcess(t, { DATA_DIR: folder, PORT: String(port), HOST: '0.0.0.0' })
      await eventually(() =>
        assert.ok(
          server.logs.some(line => line.includes(`http://localhost:${port}`)),
          server.logs.join('\n')
        )
      )
      assert.equal((await sendTestRequest(server.url)).status, 200)
      for (const name of await readdir(folder)) {
        if (/secret/.test(name)) assert.equal((await stat(join(folder, name))).mode & 0o077, 0, name)
      }
      assert.equal((await stat(folder)).mode & 0o077, 0)
    }
  )
})
