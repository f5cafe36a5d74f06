import assert from 'node:assert/strict'
import { execFile } from 'node:child_process'
import { chown } from 'node:fs/promises'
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
  forEachEngine,
  startPerTestDatabaseServer,
  type TestCleanupScope,
  type TestDatabaseEngine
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

    /** Returns whether the connection is encrypted, or the error message if connecting fails. */
    async function connect(server: TlsServer, host: string, query: string): Promise<boolean | string> {
      const url = new URL(server.url)
      url.hostname = host
      url.pathname = engine === 'mariadb' ? 'mysql' : 'postgres'
      url.search = query
      const config = readAdminCommandConfig({ DB_HOST: url.href, DB_CONNECT_MS: '10000' })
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
  },
  { only: ['mariadb', 'postgres'] }
)
