import assert from 'node:assert/strict'
import { test } from 'node:test'
import { ServerState } from '../../src/cluster/server-state.ts'

const schema = { found: 1, known: 1, problem: undefined, pendingContracts: [] }

test('ServerState reports whether all servers had lost the database when a peer reaches it first', () => {
  const serverState = new ServerState('web01', 10_000)
  serverState.peerCount = 1
  const events: [string, boolean][] = []
  serverState.onPeerOnly((server, wasLost) => void events.push([server, wasLost]))

  serverState.recordDatabaseResponse(schema)
  serverState.markDatabaseUnresponsive()
  serverState.recordPeerCheck(undefined)
  // A pgpool without a primary accepts connections but never responds.
  serverState.markDatabaseReachable()
  serverState.markDatabaseUnresponsive()
  serverState.recordPeerCheck('web02')
  assert.deepEqual(events, [['web02', true]])

  serverState.recordDatabaseResponse(schema)
  serverState.markDatabaseReachable()
  serverState.markDatabaseUnresponsive()
  serverState.recordPeerCheck('web02')
  assert.deepEqual(events.at(-1), ['web02', false], 'only this server lost the database')
})
