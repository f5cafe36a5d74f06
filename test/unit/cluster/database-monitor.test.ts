import assert from 'node:assert/strict'
import { describe, type TestContext, test } from 'node:test'
import { setImmediate as flushPromises } from 'node:timers/promises'
import { startDatabaseMonitor } from '../../../src/cluster/database-monitor.ts'
import { ServerState } from '../../../src/cluster/server-state.ts'

/** Starts a monitor on a fake clock, with a peer that always reaches the database. */
function startMonitor(t: TestContext) {
  t.mock.timers.enable({ apis: ['setInterval'] })
  const database = { silentMs: 0 }
  const store = {
    dialect: { msSinceLastResponse: () => database.silentMs },
    createJobSession: () => undefined,
    readSchemaVersion: () => new Promise(() => {})
  } as unknown as Parameters<typeof startDatabaseMonitor>[0]
  const state = new ServerState('web01', 10_000)
  state.peerCount = 1
  const findPeer = async () => 'web02'
  const peers = { findPeerWithDatabase: findPeer, findWritablePeer: findPeer }
  t.after(startDatabaseMonitor(store, state, peers, () => {}).stop)

  async function runFor(ms: number) {
    for (let elapsedMs = 0; elapsedMs < ms; elapsedMs += 100) {
      database.silentMs += 100
      t.mock.timers.tick(100)
      await flushPromises()
    }
  }
  /** Lets time pass without running a timer, as a blocked event loop does. */
  const stallFor = (ms: number) => {
    database.silentMs += ms
  }
  return { database, state, runFor, stallFor }
}

describe('the database monitor', () => {
  test('refers requests to a peer after half a second of silence', async t => {
    const { state, runFor } = startMonitor(t)
    await runFor(500)
    assert.equal(state.peerWithDatabase, undefined)
    await runFor(100)
    assert.equal(state.peerWithDatabase, 'web02')
  })

  test('gives the database time to respond after the server itself has stalled', async t => {
    const { database, state, runFor, stallFor } = startMonitor(t)
    stallFor(2000)
    await runFor(300)
    assert.equal(state.peerWithDatabase, undefined)
    database.silentMs = 0
    await runFor(300)
    assert.equal(state.databaseReachability, 'reachable')
  })

  test('refers requests to a peer if the database stays silent after a stall', async t => {
    const { state, runFor, stallFor } = startMonitor(t)
    stallFor(2000)
    await runFor(600)
    assert.equal(state.peerWithDatabase, 'web02')
  })
})
