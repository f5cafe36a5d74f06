import assert from 'node:assert/strict'
import { execFile } from 'node:child_process'
import { once } from 'node:events'
import { chown, writeFile } from 'node:fs/promises'
import { createServer } from 'node:net'
import { before, test } from 'node:test'
import { promisify } from 'node:util'
import { readAdminCommandConfig } from '../../src/config/config.ts'
import { openDialect } from '../../src/store/database.ts'
import { getRootCause } from '../../src/store/errors.ts'
import { NOOP_STORE_EVENTS } from '../../src/store/events.ts'
import { createSelfSignedCertificate } from '../helper/certificates.ts'
import {
  createSuiteCleanupScope,
  createTempFolder,
  eventually,
  forEachEngine,
  openTestStore,
  queryDatabaseAtUrl,
  registerTestCleanup,
  reserveFreePort,
  startFaultInjectingTcpProxy,
  startPerTestDatabaseServer,
  type TestCleanupScope,
  type TestDatabaseEngine,
  TIMEOUTS
} from '../helper.ts'

const run = promisify(execFile)

interface TlsServer {
  url: string
  /** Path of the self-signed certificate, which is also its own CA. */
  certificate: string
}

/** Starts a private database server whose certificate names `hosts`. Without `hosts` it has no TLS. */
async function startTlsServer(
  t: TestCleanupScope,
  engine: Exclude<TestDatabaseEngine, 'sqlite'>,
  hosts?: string
): Promise<TlsServer> {
  const folder = await createTempFolder(t)
  const { certificate, key } = await createSelfSignedCertificate(folder, hosts)
  if (hosts !== undefined) {
    // The server runs as its own system user, and PostgreSQL rejects a key that another user owns.
    const user = { mariadb: 'mysql', postgres: 'postgres' }[engine]
    if (process.getuid?.() === 0) await chown(key, Number((await run('id', ['-u', user])).stdout), 0)
  }
  const options = {
    mariadb: hosts === undefined ? ['--skip-ssl'] : [`--ssl-cert=${certificate}`, `--ssl-key=${key}`],
    postgres: hosts === undefined ? [] : ['ssl=on', `ssl_cert_file=${certificate}`, `ssl_key_file=${key}`]
  }[engine]
  const url = await startPerTestDatabaseServer(t, engine, folder, {
    options: engine === 'postgres' ? options.flatMap(setting => ['-c', setting]) : options
  })
  assert.ok(url, `${engine} is not installed`)
  return { url, certificate }
}

/** Gets the settings of a database on another host, but is connected to on this one. */
const OTHER_HOST = 'db.example.org'

/** Matches the header of a TLS handshake record. MariaDB's client may send its request for TLS in the same chunk. */
const hasTlsHandshake = (chunk: Buffer): boolean => chunk.includes(Buffer.from([0x16, 0x03, 0x01]))

const IS_ENCRYPTED_SQL = {
  mariadb: "select variable_value <> '' from information_schema.session_status where variable_name = 'Ssl_cipher'",
  postgres: 'select ssl::int from pg_stat_ssl where pid = pg_backend_pid()',
  sqlite: ''
}

forEachEngine(
  'TLS to the database',
  engine => {
    if (engine === 'sqlite') return
    const t = createSuiteCleanupScope()
    let localhostServer: TlsServer
    let ipServer: TlsServer
    let plainServer: TlsServer
    before(async () => {
      localhostServer = await startTlsServer(t, engine, 'DNS:localhost,IP:127.0.0.2')
      ipServer = await startTlsServer(t, engine, 'DNS:db.example.org,IP:127.0.0.1')
      plainServer = await startTlsServer(t, engine)
    })

    function buildUrl(server: TlsServer, host: string, query: string): string {
      const url = new URL(server.url)
      url.hostname = host
      url.pathname = engine === 'mariadb' ? 'mysql' : 'postgres'
      url.search = query
      return url.href
    }

    /** Puts a proxy in front of a server, which counts the connections that have sent anything. */
    async function startProxy(scope: TestCleanupScope, server: TlsServer, isLost = (_chunk: Buffer) => false) {
      const url = new URL(server.url)
      const connections = new Set<object>()
      const proxy = await startFaultInjectingTcpProxy(scope, Number(url.port), (chunk, connection) => {
        connections.add(connection)
        return isLost(chunk) ? 'lose' : undefined
      })
      url.port = String(proxy.port)
      return { ...server, url: url.href, proxy, connections }
    }

    /** Returns whether the connection is encrypted, or the error message if connecting fails. */
    async function connect(
      server: TlsServer,
      host: string,
      query: string,
      connectMs = '10000'
    ): Promise<boolean | string> {
      const config = readAdminCommandConfig({ DB_HOST: buildUrl(server, host, query), DB_CONNECT_MS: connectMs })
      assert.ok(config.database.engine !== 'sqlite')
      if (host === OTHER_HOST) config.database.host = '127.0.0.1'
      const dialect = await openDialect(config, NOOP_STORE_EVENTS)
      try {
        const [row] = await dialect.migrator.withConnection(runQuery => runQuery(IS_ENCRYPTED_SQL[engine]))
        return Number(row?.[0]) === 1
      } catch (error) {
        return String(getRootCause(error))
      } finally {
        await dialect.close(0)
      }
    }

    for (const mode of ['ssl-mode=VERIFY_IDENTITY', 'sslmode=verify-full', 'ssl=true', '']) {
      test(`verifies the certificate and the host name: ${mode || 'an authority and no mode'}`, async () => {
        const trusting = ({ certificate }: TlsServer) => `${mode}&ssl-ca=${certificate}`
        assert.equal(await connect(localhostServer, 'localhost', trusting(localhostServer)), true)
        assert.equal(await connect(ipServer, '127.0.0.1', trusting(ipServer)), true)
        assert.match(
          String(await connect(localhostServer, '127.0.0.1', trusting(localhostServer))),
          /127\.0\.0\.1 is not in the cert's list/
        )
        assert.match(
          String(await connect(ipServer, 'localhost', trusting(ipServer))),
          /localhost\. is not in the cert's/
        )
        assert.match(String(await connect(localhostServer, 'localhost', trusting(ipServer))), /self-signed/)
      })
    }

    for (const mode of [
      'ssl_mode=VERIFY_CA',
      'sslmode=verify-ca',
      'ssl-mode=REQUIRED',
      'sslmode=require',
      'sslmode=prefer'
    ]) {
      test(`verifies the certificate against the CA, but not the host name: ${mode}`, async () => {
        assert.equal(
          await connect(localhostServer, '127.0.0.1', `${mode}&sslrootcert=${localhostServer.certificate}`),
          true
        )
        const untrusted = await connect(localhostServer, 'localhost', `${mode}&sslrootcert=${ipServer.certificate}`)
        assert.match(String(untrusted), /self-signed/)
      })
    }

    test('without a CA, require and prefer accept any certificate, disable uses no TLS, and verify modes fail', async () => {
      for (const mode of ['REQUIRED', 'require', 'PREFERRED', 'prefer', 'allow']) {
        assert.equal(await connect(localhostServer, '127.0.0.1', `ssl-mode=${mode}`), true, mode)
      }
      for (const mode of ['DISABLED', 'disable']) {
        assert.equal(await connect(localhostServer, '127.0.0.1', `ssl-mode=${mode}`), false, mode)
      }
      for (const mode of ['VERIFY_CA', 'verify-full']) {
        assert.match(String(await connect(localhostServer, 'localhost', `ssl-mode=${mode}`)), /self-signed/, mode)
      }
    })

    test('falls back to plain text only with ssl-mode prefer or allow', async () => {
      for (const mode of ['PREFERRED', 'prefer', 'allow']) {
        assert.equal(await connect(plainServer, 'localhost', `ssl-mode=${mode}`), false, mode)
      }
      for (const mode of ['REQUIRED', 'verify-ca', 'verify-full']) {
        assert.match(String(await connect(plainServer, 'localhost', `ssl-mode=${mode}`)), /does not support/, mode)
      }
    })

    test('by default, another host is reached with TLS if it offers it, and this machine without', async () => {
      assert.equal(await connect(localhostServer, OTHER_HOST, ''), true)
      assert.equal(await connect(localhostServer, OTHER_HOST, 'ssl-mode=disable'), false)
      assert.equal(await connect(plainServer, OTHER_HOST, ''), false)
      assert.equal(await connect(localhostServer, 'localhost', ''), false)
    })

    test('a failed handshake leads to plain text, unless TLS is required', async t => {
      const server = await startProxy(t, localhostServer, hasTlsHandshake)
      assert.equal(await connect(server, OTHER_HOST, ''), false)
      assert.equal(await connect(server, OTHER_HOST, 'ssl-mode=prefer'), false)
      assert.equal(typeof (await connect(server, OTHER_HOST, 'ssl-mode=require')), 'string')
    })

    test('a wrong password is not sent again in plain text', async t => {
      const server = await startProxy(t, localhostServer)
      const url = Object.assign(new URL(server.url), { password: 'wrong' }).href
      assert.match(String(await connect({ ...server, url }, OTHER_HOST, '')), /Access denied|password authentication/)
      assert.equal(server.connections.size, 1)
    })

    test('a timeout is not followed by a second attempt', async t => {
      let connectionCount = 0
      const silent = createServer(socket => {
        connectionCount++
        socket.on('error', () => {}).resume()
      })
      const port = await reserveFreePort()
      await once(silent.listen(port, '127.0.0.1'), 'listening')
      registerTestCleanup(t, () => silent.close())
      const url = Object.assign(new URL(plainServer.url), { port }).href
      assert.match(
        String(await connect({ ...plainServer, url }, OTHER_HOST, '', '200')),
        /timeout|no response|ETIMEDOUT/
      )
      await eventually(() => assert.equal(connectionCount, 1))
    })

    test('the statements on an encrypted connection fail as soon as its node is found unresponsive', async t => {
      const server = await startProxy(t, localhostServer)
      const env = { DB_HOST: buildUrl(server, '127.0.0.1', 'ssl-mode=prefer'), DB_STATEMENT_MS: '60000' }
      const store = await openTestStore(t, env)
      const read = () => store.dialect.run(store.createSession(TIMEOUTS.response), 'select 1', [], true)
      await eventually(async () => {
        await read()
        const { watching, idle } = store.dialect.gauges()
        assert.ok(watching > 0 && idle > 0)
      })
      server.proxy.freeze()
      await assert.rejects(read(), { name: 'ConnectionLost' })
    })

    if (engine === 'mariadb') {
      test('a server without TLS sees no aborted connection, which it would log', async () => {
        const readCount = () =>
          queryDatabaseAtUrl(engine, plainServer.url, "show global status like 'Aborted_connects'")
        const before = await readCount()
        assert.equal(await connect(plainServer, OTHER_HOST, 'ssl-mode=prefer'), false)
        assert.deepEqual(await readCount(), before)
      })
    } else {
      test('hostnossl in pg_hba.conf leads to plain text, unless TLS is required', async t => {
        const server = await startTlsServer(t, engine, 'DNS:localhost')
        const [row] = await queryDatabaseAtUrl(engine, server.url, 'show hba_file')
        await writeFile(String(row?.hba_file), 'hostnossl all all 127.0.0.1/32 scram-sha-256\n')
        await queryDatabaseAtUrl(engine, server.url, 'select pg_reload_conf()')
        await eventually(async () =>
          assert.match(String(await connect(server, OTHER_HOST, 'ssl-mode=require')), /no pg_hba.conf entry/)
        )
        assert.equal(await connect(server, OTHER_HOST, 'ssl-mode=prefer'), false)
      })
    }
  },
  { only: ['mariadb', 'postgres'] }
)
