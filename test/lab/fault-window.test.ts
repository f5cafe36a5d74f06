import assert from 'node:assert/strict'
import { test } from 'node:test'
import { ScenarioContext } from '../../lab/runner/context.ts'
import { LabCluster } from '../../lab/runner/lab.ts'

test('a request that fails after the hosts are healthy, but before the site serves again, counts against the fault', async t => {
  t.mock.method(console, 'log', () => undefined)
  const context = new ScenarioContext(new LabCluster('08'), '.', new AbortController().signal, {})
  const recoverLate = () => {
    context.history.push({ at: Date.now(), ms: 0, who: 'c01', what: 'add', outcome: 'unknown', status: 503 })
    context.history.push({ at: Date.now(), ms: 0, who: 'probe', what: 'probe', outcome: 'ok', node: 'pg01' })
  }
  const fault = {
    name: 'kill -9 of all PostgreSQL hosts',
    inject: async () => undefined,
    heal: async () => undefined,
    isHealed: async () => {
      setTimeout(recoverLate, 200)
      return true
    }
  }

  const record = await context.runFault(fault, { holdMs: 0, settleMs: 0 })

  assert.equal(record.failedRequests, 1)
  assert.notEqual(record.servedAgainMs, null)
})
