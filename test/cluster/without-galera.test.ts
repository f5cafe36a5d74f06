import assert from 'node:assert/strict'
import { test } from 'node:test'
import { createConnection } from 'mysql2/promise'
import {
  createSignedInClient,
  createTestDatabase,
  forEachEngine,
  runCliInChildProcess,
  sendTestRequest,
  startFaultInjectingTcpProxy,
  startTestServerProcess
} from '../helper.ts'

/** Renames Galera's variables in a client's packet, so that the server knows none of them, as if built without it. */
function renameWsrepVariables(chunk: Buffer): undefined {
  chunk.write(chunk.toString('latin1').replaceAll('wsrep_', 'other_'), 'latin1')
}

forEachEngine(
  'a server that was built without Galera',
  engine => {
    for (const CAUSAL_READS of ['on', 'off']) {
      test(`works for migrate, status and serve, with CAUSAL_READS=${CAUSAL_READS}`, async t => {
        const database = await createTestDatabase(t, engine)
        const url = new URL(database.url ?? '')
        const proxy = await startFaultInjectingTcpProxy(t, Number(url.port), renameWsrepVariables)
        url.port = String(proxy.port)
        const connection = await createConnection(url.href)
        await assert.rejects(connection.query('set wsrep_sync_wait = 0'), /Unknown system variable/)
        await connection.end()

        const env = { ...database.envWithPort(proxy.port), CAUSAL_READS }
        for (const command of ['migrate', 'status']) {
          const { code, stderr } = await runCliInChildProcess([command], env)
          assert.equal(code, 0, stderr)
        }
        const server = await startTestServerProcess(t, env)
        const client = await createSignedInClient(t, server)
        assert.equal((await client.addItem({ tipo: 'Leite' })).status, 303)
        assert.equal((await client.items())[0]?.tipo, 'Leite')
        assert.equal((await client.get('/cluster')).status, 200)
        assert.equal((await sendTestRequest(`${server.url}/health/database`)).status, 200)
      })
    }
  },
  { only: ['mariadb'] }
)
