import assert from 'node:assert/strict'
import { test } from 'node:test'
import { createMariadbUser, queryAsMariadbAdmin } from '../helper/mariadb-accounts.ts'
import {
  createTestDatabase,
  eventually,
  forEachEngine,
  getDatabasePort,
  request,
  runCli,
  type Scope,
  scaledTimeout,
  skipUnlessInCi,
  startServer,
  startTcpProxy,
  type TcpProxy
} from '../helper.ts'

forEachEngine(
  'a database that cannot store all text',
  engine => {
    for (const encoding of ['LATIN1', 'SQL_ASCII', 'WIN1252']) {
      test(`is refused by migrate and status before anything is made in it: ${encoding}`, async t => {
        const create = `encoding '${encoding}' template template0 lc_collate 'C' lc_ctype 'C'`
        const database = await createTestDatabase(t, engine, { migrate: false, create })
        for (const command of ['migrate', 'status']) {
          const { code, stderr } = await runCli([command], database.env)
          assert.equal(code, 1)
          assert.match(stderr, new RegExp(`is in ${encoding} and cannot store .*encoding 'UTF8'`))
        }
        const tables = await database.query("select tablename from pg_tables where schemaname = 'public'")
        assert.deepEqual(tables, [])
      })
    }
  },
  ['postgres']
)

/** Serve, migrate and status say this in a line, and go on saying nothing of the driver's. */
async function assertReported(
  t: Scope,
  databaseEnv: Record<string, string | undefined>,
  message: RegExp,
  proxy?: TcpProxy
) {
  // Where a connection takes longer than it may, there is nothing to tell but that.
  const env = { ...databaseEnv, DB_CONNECT_MS: scaledTimeout(3000) }
  for (const command of ['migrate', 'status']) {
    const { code, stderr } = await runCli([command], env)
    assert.equal(code, 1, stderr)
    assert.match(stderr, message, command)
    assert.doesNotMatch(stderr, /TODO|^\s+at /m)
    assert.ok(!stderr.includes('secret'))
  }
  // A server that is slow at first has been told of as one that does not answer, before it says what is wrong.
  proxy?.freeze()
  const server = await startServer(t, env, { waitFor: 'live' })
  if (proxy) await eventually(() => assert.match(server.logs.join('\n'), /no free connection in time/))
  await proxy?.restore()
  await eventually(() => assert.match(server.logs.join('\n'), message))
  assert.doesNotMatch(server.logs.join('\n'), /TODO/)
  assert.equal((await request(`${server.url}/health/live`)).status, 200, 'the server is still running')
}

forEachEngine(
  'an account that logs in as the driver cannot',
  engine => {
    for (const [library, identified, message] of [
      [
        'auth_ed25519',
        "identified via ed25519 using password('secret')",
        /logs in with client_ed25519.*mysql_native_password/
      ],
      // Not the newer auth_pam: it runs a program of its own, and where the server may not run it, the server ends, for all tests.
      ['auth_pam_v1', 'identified via pam', /logs in with dialog.*mysql_native_password/]
    ] as const) {
      test(`is told in a line: ${library}`, async t => {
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
  ['mariadb']
)

forEachEngine(
  'a server that asks for what the driver cannot',
  engine => {
    for (const [kind, name] of [
      [7, 'GSSAPI'],
      [9, 'SSPI'],
      [2, 'Kerberos']
    ] as const) {
      test(`is told in a line: ${name}`, async t => {
        const database = await createTestDatabase(t, engine)
        // The server's own request, for another way: `R`, a length, the kind.
        const proxy = await startTcpProxy(t, getDatabasePort(database), undefined, chunk =>
          chunk[0] === 82 && chunk.readInt32BE(5) === 10 ? Buffer.from([82, 0, 0, 0, 8, 0, 0, 0, kind]) : chunk
        )
        await assertReported(t, database.envWithPort(proxy.port), new RegExp(`${name}.*scram-sha-256`), proxy)
      })
    }
  },
  ['postgres']
)

forEachEngine(
  'a server that lacks what the statements need',
  engine => {
    const older = engine === 'mariadb' ? '10.4' : '13'
    const cases: [string, (version: string) => [string, string], RegExp][] = [
      [
        'an old release',
        // Of the same length, as the text stands in the server's packets behind its own.
        version => [version, `${older}.`.padEnd(version.length, '9')],
        engine === 'mariadb'
          ? /MariaDB 10\.4\.\d+.*expects MariaDB 10\.5 or/
          : /PostgreSQL 13\.\d+.*expects PostgreSQL 14 or/
      ]
    ]
    if (engine === 'mariadb') cases.push(['MySQL', () => ['MariaDB', 'Percona'], /is MySQL.*expects MariaDB/])
    for (const [title, rename, message] of cases) {
      test(`is told in a line: ${title}`, async t => {
        const database = await createTestDatabase(t, engine, { migrate: false })
        const [row] = await database.query(
          engine === 'mariadb' ? 'select version() as version' : "select current_setting('server_version') as version"
        )
        const [actual, replacement] = rename(/^[\d.]+/.exec(String(row?.version))?.[0] ?? '')
        const proxy = await startTcpProxy(t, getDatabasePort(database), undefined, chunk =>
          Buffer.from(chunk.toString('latin1').replaceAll(actual, replacement), 'latin1')
        )
        await assertReported(t, database.envWithPort(proxy.port), message, proxy)
      })
    }
  },
  ['mariadb', 'postgres']
)
