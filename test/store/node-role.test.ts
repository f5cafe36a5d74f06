import assert from 'node:assert/strict'
import { test } from 'node:test'
import { createTestDatabase, forEachEngine, runCliInChildProcess, startFaultInjectingTcpProxy } from '../helper.ts'

const PACKET_HEADER_BYTES = 4

const encodeReadOnlyRow = (value: string): Buffer =>
  Buffer.from(`\x09read_only${String.fromCharCode(value.length)}${value}`)

/** Changes `read_only` in a response to SHOW VARIABLES, because only MariaDB 12 accepts all of its values. */
function rewriteReadOnly(chunk: Buffer, value: string): Buffer {
  const [before, after] = [encodeReadOnlyRow('OFF'), encodeReadOnlyRow(value)]
  const offset = chunk.indexOf(before)
  if (offset === -1) return chunk
  chunk[offset - PACKET_HEADER_BYTES] = after.length
  return Buffer.concat([chunk.subarray(0, offset), after, chunk.subarray(offset + before.length)])
}

forEachEngine(
  'the role of a node',
  engine => {
    test('is standby for every value of read_only but OFF', async t => {
      const database = await createTestDatabase(t, engine)
      const port = Number(new URL(database.url ?? '').port)
      for (const value of ['OFF', 'ON', 'NO_LOCK', 'NO_LOCK_NO_ADMIN']) {
        const proxy = await startFaultInjectingTcpProxy(t, port, undefined, chunk => rewriteReadOnly(chunk, value))
        const { stdout } = await runCliInChildProcess(['status'], database.envWithPort(proxy.port))
        assert.match(stdout, value === 'OFF' ? /primary/ : /standby/, value)
      }
    })
  },
  { only: ['mariadb'] }
)
