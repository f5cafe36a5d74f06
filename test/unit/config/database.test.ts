import assert from 'node:assert/strict'
import { X509Certificate } from 'node:crypto'
import { writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { describe, test } from 'node:test'
import { rootCertificates } from 'node:tls'
import { readConfig } from '../../../src/config/config.ts'
import type { ServerDatabaseConfig } from '../../../src/config/database-url.ts'
import { fc } from '../../helper/fast-check.ts'
import {
  createTempFolder,
  needsOwnProcess,
  reduceCaseCountInQuickRun,
  runCliInChildProcess,
  type TestEnvVariables
} from '../../helper.ts'
import { CONFIG_TEST_SESSION_SECRET, getConfigErrors } from './config-errors.ts'

function readDatabaseConfig(env: TestEnvVariables): ServerDatabaseConfig {
  const { database } = readConfig({ SESSION_SECRET: CONFIG_TEST_SESSION_SECRET, ...env })
  assert.ok(database.engine !== 'sqlite')
  return database
}

describe('DB_HOST', () => {
  test('accepts a legacy SQLAlchemy URL', () => {
    const { tls, ...database } = readDatabaseConfig({
      DB_HOST: 'mysql+pymysql://brun0:toor@192.168.1.250:3306/carrinho'
    })
    assert.equal(tls?.isOptional, true)
    assert.deepEqual(database, {
      engine: 'mysql',
      host: '192.168.1.250',
      port: 3306,
      user: 'brun0',
      password: 'toor',
      name: 'carrinho'
    })
  })

  test('accepts a bare host name or IP address, with the other settings from the DB_* variables', () => {
    const baseEnv = { DB_USER: 'ana', DB_PW: 'p@ss:w/rd#1' }
    for (const host of ['db', 'db.example.org', '192.168.1.250', '::1', '[::1]', 'db_1']) {
      const database = readDatabaseConfig({ DB_HOST: host, ...baseEnv })
      assert.equal(database.host, host.replace(/[[\]]/g, ''))
      assert.equal(database.engine, 'mysql')
      assert.equal(database.port, 3306)
      assert.equal(database.name, 'carrinho')
      assert.equal(database.password, baseEnv.DB_PW)
    }
    const postgres = readDatabaseConfig({ DB_HOST: 'db', ...baseEnv, DB_ENGINE: 'postgresql', DB_NAME: 'lista' })
    assert.equal(postgres.engine, 'postgres')
    assert.equal(postgres.port, 5432)
    assert.equal(postgres.name, 'lista')
    assert.equal(readDatabaseConfig({ DB_HOST: 'db', ...baseEnv, DB_PORT: '3307' }).port, 3307)
  })

  test('strips a trailing line break from DB_PW', () => {
    const baseEnv = { DB_HOST: 'db', DB_USER: 'ana' }
    for (const end of ['\n', '\r\n'])
      assert.equal(readDatabaseConfig({ ...baseEnv, DB_PW: ` a b ${end}` }).password, ' a b ')
  })

  test('accepts DB_PORT in the tcp://host:port form that Kubernetes sets', () => {
    const baseEnv = { DB_HOST: 'db', DB_USER: 'ana', DB_PW: 'x' }
    assert.equal(readDatabaseConfig({ ...baseEnv, DB_PORT: 'tcp://10.96.0.10:3307' }).port, 3307)
    assert.equal(readDatabaseConfig({ ...baseEnv, DB_PORT: 'tcp://[fd00::a]:3307' }).port, 3307)
    assert.equal(
      getConfigErrors({ ...baseEnv, SESSION_SECRET: CONFIG_TEST_SESSION_SECRET, DB_PORT: 'tcp://10.96.0.10' }).length,
      1
    )
  })

  test('reports every missing variable', () => {
    const errors = getConfigErrors({ DB_HOST: 'db' }).map(line => line.split(':')[0])
    assert.deepEqual(errors.sort(), ['DB_PW', 'DB_USER', 'SESSION_SECRET'])
  })

  test('selects SQLite when empty, as compose files may set it', () => {
    assert.equal(readConfig({ DB_HOST: '' }).database.engine, 'sqlite')
  })

  const part = fc.string({ unit: 'grapheme', minLength: 1, maxLength: 20 }).filter(text => text.trim() !== '')
  const host = fc.oneof(
    fc.domain(),
    fc.ipV4(),
    fc.constantFrom('localhost', 'db', 'haproxy03', 'db_1'),
    fc.ipV6().map(address => `[${address}]`)
  )
  const scheme = fc.constantFrom('mysql', 'mariadb', 'postgres', 'postgresql', 'MySQL', 'POSTGRES')
  const driver = fc.constantFrom('', '+pymysql', '+mysqldb', '+psycopg2', '+asyncpg')

  test('does not treat a database name of dots as a relative path', () => {
    for (const name of ['.', '..', '%2e', '%2E%2e']) {
      assert.equal(readDatabaseConfig({ DB_HOST: `mysql://u:p@db/${name}` }).name, decodeURIComponent(name))
      assert.equal(
        readDatabaseConfig({ DB_HOST: `mysql://u:p@db/${name}?charset=utf8mb4` }).name,
        decodeURIComponent(name)
      )
    }
  })

  test('round-trips any URL-encoded user, password and database name', () => {
    fc.assert(
      fc.property(
        scheme,
        driver,
        part,
        part,
        host,
        fc.option(fc.integer({ min: 1, max: 65_535 }), { nil: undefined }),
        part.filter(name => !name.includes('/')),
        (scheme, driver, user, password, host, port, name) => {
          const [u, p, n] = [user, password, name].map(encodeURIComponent)
          const url = `${scheme}${driver}://${u}:${p}@${host}${port === undefined ? '' : `:${port}`}/${n}`
          const database = readDatabaseConfig({ DB_HOST: url })
          const engine = scheme.toLowerCase().startsWith('postgres') ? 'postgres' : 'mysql'
          assert.equal(database.engine, engine)
          assert.equal(database.user, user)
          assert.equal(database.password, password)
          assert.equal(database.port, port ?? (engine === 'mysql' ? 3306 : 5432))
          assert.equal(database.name, name)
          if (!host.includes(':')) assert.equal(database.host, host.toLowerCase())
        }
      )
    )
  })

  test('parses any text or reports one-line configuration errors, and throws nothing else', () => {
    const pieces = fc.array(
      fc.oneof(
        fc.constantFrom(
          'mysql',
          '://',
          '@',
          ':',
          '/',
          '?',
          '#',
          '%',
          '[',
          ']',
          '+',
          '\\',
          ' ',
          '::1',
          '3306',
          '%zz',
          'ssl=1'
        ),
        fc.string({ maxLength: 6 })
      ),
      { maxLength: 12 }
    )
    fc.assert(
      fc.property(
        pieces.map(list => list.join('')),
        DB_HOST => {
          const errors = getConfigErrors({
            DB_HOST,
            SESSION_SECRET: CONFIG_TEST_SESSION_SECRET,
            DB_USER: 'u',
            DB_PW: 'p'
          })
          for (const line of errors) {
            assert.match(line, /^DB_\w+: /)
            assert.doesNotMatch(line, /[\r\n]/)
          }
        }
      ),
      { numRuns: reduceCaseCountInQuickRun(500) }
    )
  })

  test('never repeats any part of the password in an error about an invalid URL', () => {
    // These characters keep each piece distinct from the fixed text of any message.
    const piece = fc.string({ unit: fc.constantFrom(...'QXZ0123456789'), minLength: 6, maxLength: 12 })
    const separator = fc.constantFrom(
      ...'/?#@:%\\[]&=+ \t\n;,!|',
      '://',
      '%zz',
      '?ssl-mode=',
      '&sslmode=',
      '?ssl-ca=/',
      '?charset=',
      '@db/',
      '@db?',
      ':12/',
      ':99999'
    )
    const password = fc.array(fc.tuple(piece, separator), { minLength: 1, maxLength: 4 })
    const shapes = fc.constantFrom(
      (p: string) => `mysql://u:${p}@db/x`,
      (p: string) => `mysql://u:12/${p}@db/x`,
      (p: string) => `mysql://u@v:12/${p}@db/x`,
      (p: string) => `mysql://u:${p}@db:0/x`,
      (p: string) => `mysql://u:${p}@db:70000/x`,
      (p: string) => `mysql://u:${p}@/x`,
      (p: string) => `mysql://u:${p}@db/x/y`,
      (p: string) => `mysql://u:${p}@db/x?ssl-mode=maybe`,
      (p: string) => `mysql://u:${p}@db/x?${p}`,
      (p: string) => `mysql://u:${p}@db/x?password=${p}`,
      (p: string) => `mysql://u:${p}@db/x?${p}=1&sslmode=${p}&ssl-key=/${p}&charset=${p}`,
      (p: string) => `mysql://u:${p}%@db/x`,
      (p: string) => `mysql://u:${p}`,
      (p: string) => `mysql://${p}`,
      (p: string) => `mysql:///${p}`,
      (p: string) => `postgres://u:${p}/x`,
      (p: string) => `redis://u:${p}@db/x`,
      (p: string) => `mysql//u:${p}@db/x`,
      (p: string) => `mysql:u:${p}@db/x`,
      (p: string) => `u:${p}://db/x`,
      (p: string) => `u:${p}@db`,
      (p: string) => `mysql+${p}://u:${p}@db/x`,
      (p: string) => `://u:${p}@db/x`
    )
    fc.assert(
      fc.property(password, shapes, (pieces, buildUrl) => {
        const rawPassword = pieces.map(([text, separator]) => text + separator).join('')
        const output = getConfigErrors({
          DB_HOST: buildUrl(rawPassword),
          SESSION_SECRET: CONFIG_TEST_SESSION_SECRET,
          DB_USER: 'u',
          DB_PW: 'p'
        }).join('\n')
        for (const [text] of pieces) assert.ok(!output.includes(text), `${buildUrl(rawPassword)}\n${output}`)
      }),
      { numRuns: reduceCaseCountInQuickRun(3000) }
    )
  })

  test('accepts an unescaped password in full or rejects it, but never truncates it', () => {
    const piece = fc.string({ unit: fc.constantFrom(...'abcXYZ019/?#@:\\[]&=+ \t!|'), minLength: 1, maxLength: 12 })
    fc.assert(
      fc.property(piece, fc.constantFrom('/x', '', '?sslmode=disable', ':3306/x'), (password, end) => {
        const env = { DB_HOST: `mysql://u:${password}@db${end}`, SESSION_SECRET: CONFIG_TEST_SESSION_SECRET }
        if (getConfigErrors(env).length > 0) return
        const database = readDatabaseConfig(env)
        assert.equal(database.password, password)
        assert.equal(database.host, 'db')
      }),
      { numRuns: reduceCaseCountInQuickRun(2000) }
    )
  })

  test(
    'makes serve, migrate, status and user passwd exit with 2 without printing the password, if invalid',
    needsOwnProcess,
    async () => {
      for (const command of [['serve'], ['migrate'], ['status'], ['user', 'passwd', 'a@b.pt', '--password-stdin']]) {
        const DB_HOST = 'mysql://u:12/geheim99@db/x'
        const { code, stdout, stderr } = await runCliInChildProcess(
          command,
          { DB_HOST, SESSION_SECRET: CONFIG_TEST_SESSION_SECRET },
          'long enough\n'
        )
        assert.equal(code, 2, stderr)
        assert.match(stderr, /^DB_HOST: .*%2F/)
        assert.ok(!`${stdout}${stderr}`.includes('geheim'), stderr)
      }
    }
  )

  test('prefers TLS unless the host is this machine', () => {
    const readModes = (host: string) =>
      [{ DB_HOST: `postgres://u:p@${host}/x` }, { DB_HOST: host, DB_USER: 'u', DB_PW: 'p' }].map(
        env => readDatabaseConfig(env).tls?.isOptional
      )
    for (const host of ['db', '192.168.1.250', '[fd00::1]', 'localhost.example.org', '127.example.org'])
      assert.deepEqual(readModes(host), [true, true], host)
    for (const host of ['localhost', 'LocalHost', '127.0.0.1', '127.0.1.1', '[::1]'])
      assert.deepEqual(readModes(host), [undefined, undefined], host)
  })

  test('takes the TLS mode from DB_SSL_MODE, unless a URL has its own', () => {
    const bareHost = { DB_HOST: 'db', DB_USER: 'u', DB_PW: 'p' }
    assert.equal(readDatabaseConfig({ ...bareHost, DB_SSL_MODE: 'disable' }).tls, undefined)
    assert.equal(readDatabaseConfig({ ...bareHost, DB_SSL_MODE: 'VERIFY_IDENTITY' }).tls?.verifyHost, true)
    assert.equal(readDatabaseConfig({ DB_HOST: 'mysql://u@localhost', DB_SSL_MODE: 'require' }).tls?.isOptional, false)
    assert.equal(readDatabaseConfig({ DB_HOST: 'mysql://u@db?ssl=0', DB_SSL_MODE: 'require' }).tls, undefined)
    const env = { ...bareHost, DB_SSL_MODE: 'perhaps', SESSION_SECRET: CONFIG_TEST_SESSION_SECRET }
    assert.match(getConfigErrors(env).join(), /^DB_SSL_MODE: got "perhaps", expects disable, prefer/)
  })

  test('reads TLS settings from MySQL-style and PostgreSQL-style parameters, and rejects invalid ones', async t => {
    const url = 'mysql://u:p@db/x'
    const files = { caFile: undefined, certFile: undefined, keyFile: undefined }
    for (const [queries, isOptional, verify, verifyHost] of [
      [['ssl-mode=PREFERRED', 'sslmode=prefer', 'sslmode=allow'], true, false, false],
      [['ssl-mode=REQUIRED', 'ssl_mode=required', 'sslmode=require'], false, false, false],
      [['ssl-mode=VERIFY_CA', 'sslmode=verify-ca'], false, true, false],
      [['ssl-mode=VERIFY_IDENTITY', 'ssl_mode=verify-identity', 'sslmode=verify-full', 'ssl=true'], false, true, true]
    ] as const) {
      for (const query of queries) {
        const { tls } = readDatabaseConfig({ DB_HOST: `${url}?${query}` })
        assert.deepEqual(tls, { isOptional, verify, verifyHost, ...files }, query)
      }
    }
    const noCertificate = import.meta.filename
    for (const query of ['?sslmode=disable', '?ssl-mode=DISABLED', '?ssl=false', `?ssl=0&ssl-ca=${noCertificate}`]) {
      assert.equal(readDatabaseConfig({ DB_HOST: `${url}${query}` }).tls, undefined, query)
    }
    const derFile = join(await createTempFolder(t), 'ca.der')
    await writeFile(derFile, new X509Certificate(String(rootCertificates[0])).raw)
    for (const query of [
      'ssl-mode=perhaps',
      'sslrootcert=/nowhere/ca.pem',
      `sslmode=require&sslcert=${noCertificate}`,
      `ssl-ca=${noCertificate}`,
      `ssl-ca=${derFile}`,
      'verify=1'
    ]) {
      assert.equal(
        getConfigErrors({ DB_HOST: `${url}?${query}`, SESSION_SECRET: CONFIG_TEST_SESSION_SECRET }).length,
        1,
        query
      )
    }
  })
})
