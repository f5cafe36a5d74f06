import assert from 'node:assert/strict'
import { test } from 'node:test'
import { createMariadbUser, queryAsMariadbAdmin } from '../helper/mariadb-accounts.ts'
import {
  createTestDatabase,
  eventually,
  type FaultInjectingTcpProxy,
  forEachEngine,
  getTestDatabasePort,
  runCliInChildProcess,
  scaledTimeout,
  sendTestRequest,
  skipUnlessInCi,
  startFaultInjectingTcpProxy,
  startTestServerProcess,
  type TestCleanupScope
} from '../helper.ts'

forEachEngine(
  'a PostgreSQL database that is not in UTF-8',
  engine => {
    for (const encoding of ['LATIN1', 'SQL_ASCII', 'WIN1252']) {
      test(`is rejected by migrate and status before any table is created: ${encoding}`, async t => {
        const create = `encoding '${encoding}' template template0 lc_collate 'C' lc_ctype 'C'`
        const database = await createTestDatabase(t, engine, { migrate: false, create })
        for (const command of ['migrate', 'status']) {
          const { code, stderr } = await runCliInChildProcess([command], database.env)
          assert.equal(code, 1)
          assert.match(stderr, new RegExp(`is in ${encoding} and cannot store .*encoding 'UTF8'`))
        }
        const tables = await database.query("select tablename from pg_tables where schemaname = 'public'")
        assert.deepEqual(tables, [])
      })
    }
  },
  { only: ['postgres'] }
)

/** Asserts that serve, migrate and status report `message`, without the driver's own error text. */
async function assertReported(
  t: TestCleanupScope,
  databaseEnv: Record<string, string | undefined>,
  message: RegExp,
  proxy?: FaultInjectingTcpProxy
) {
  // Allow a generous connect timeout, or the timeout would be the only error reported.
  const env = { ...databaseEnv, DB_CONNECT_MS: scaledTimeout(3000) }
  for (const command of ['migrate', 'status']) {
    const { code, stderr } = await runCliInChildProcess([command], env)
    assert.equal(code, 1, stderr)
    assert.match(stderr, message, command)
    assert.doesNotMatch(stderr, /TODO|^\s+at /m)
    assert.ok(!stderr.includes('secret'))
  }
  // A database that is slow at first is logged as unresponsive. The real cause must still be logged afterwards.
  proxy?.freeze()
  const server = await startTestServerProcess(t, env, { waitFor: 'live' })
  if (proxy) await eventually(() => assert.match(server.logs.join('\n'), /no free connection in time/))
  await proxy?.restore()
  await eventually(() => assert.match(server.logs.join('\n'), message))
  assert.doesNotMatch(server.logs.join('\n'), /TODO/)
  assert.equal((await sendTestRequest(`${server.url}/health/live`)).status, 200, 'the server is still running')
}

forEachEngine(
  'a MariaDB account with an unsupported authentication plugin',
  engine => {
    for (const [library, identified, message] of [
      [
        'auth_ed25519',
        "identified via ed25519 using password('secret')",
        /logs in with client_ed25519.*mysql_native_password/
      ],
      // Not the newer auth_pam: it runs a helper program, and if that is not allowed, the server that all tests share
      // exits.
      ['auth_pam_v1', 'identified via pam', /logs in with dialog.*mysql_native_password/]
    ] as const) {
      test(`is reported clearly by serve, migrate and status: ${library}`, async t => {
        const database = await createTestDatabase(t, engine)
        const hasPlugin = await queryAsMariadbAdmin(`install soname '${library}'`).then(
          () => true,
          error => /already|exists/i.test(String(error)) // a test before this one installed it
        )
        if (!hasPlugin) return t.skip(skipUnlessInCi(`this server has no ${library}`))
        await assertReported(t, await createMariadbUser(t, database, identified), message)
      })
    }
  },
  { only: ['mariadb'] }
)

forEachEngine(
  'a PostgreSQL server that requests an unsupported authentication method',
  engine => {
    for (const [kind, name] of [
      [7, 'GSSAPI'],
      [9, 'SSPI'],
      [2, 'Kerberos']
    ] as const) {
      test(`is reported clearly by serve, migrate and status: ${name}`, async t => {
        const database = await createTestDatabase(t, engine)
        // Replace the server's authentication request (`R`, length, method) with one for another method.
        const proxy = await startFaultInjectingTcpProxy(t, getTestDatabasePort(database), undefined, chunk =>
          chunk[0] === 82 && chunk.readInt32BE(5) === 10 ? Buffer.from([82, 0, 0, 0, 8, 0, 0, 0, kind]) : chunk
        )
        await assertReported(t, database.envWithPort(proxy.port), new RegExp(`${name}.*scram-sha-256`), proxy)
      })
    }
  },
  { only: ['postgres'] }
)

forEachEngine(
  'an unsupported database server',
  engine => {
    const older = engine === 'mariadb' ? '10.4' : '13'
    const cases: [string, (version: string) => [string, string], RegExp][] = [
      [
        'an old release',
        // Keep the length, because the packet has a length prefix.
        version => [version, `${older}.`.padEnd(version.length, '9')],
        engine === 'mariadb'
          ? /MariaDB 10\.4\.\d+.*expects MariaDB 10\.5 or/
          : /PostgreSQL 13\.\d+.*expects PostgreSQL 14 or/
      ]
    ]
    if (engine === 'mariadb') cases.push(['MySQL', () => ['MariaDB', 'Percona'], /is MySQL.*expects MariaDB/])
    for (const [title, rename, message] of cases) {
      test(`is reported clearly by serve, migrate and status: ${title}`, async t => {
        const database = await createTestDatabase(t, engine, { migrate: false })
        const [row] = await database.query(
          engine === 'mariadb' ? 'select version() as version' : "select current_setting('server_version') as version"
        )
        const [actual, replacement] = rename(/^[\d.]+/.exec(String(row?.version))?.[0] ?? '')
        const proxy = await startFaultInjectingTcpProxy(t, getTestDatabasePort(database), undefined, chunk =>
          Buffer.from(chunk.toString('latin1').replaceAll(actual, replacement), 'latin1')
        )
        await assertReported(t, database.envWithPort(proxy.port), message, proxy)
      })
    }
  },
  { only: ['mariadb', 'postgres'] }
)
