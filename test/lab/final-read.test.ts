import assert from 'node:assert/strict'
import { spawn } from 'node:child_process'
import { createInterface } from 'node:readline'
import { test } from 'node:test'
import type { RequestRecord } from '../../lab/workload/history.ts'
import { createTestDatabase, needsOwnProcess, registerTestCleanup, startTestServerProcess } from '../helper.ts'

const DELAY_MS = 500

test('the workload gives lagging nodes time to catch up before its final reads', needsOwnProcess, async t => {
  const server = await startTestServerProcess(t, (await createTestDatabase(t, 'sqlite')).env)
  const options = {
    site: server.url,
    run: 'r1',
    customers: 1,
    perList: 1,
    prefix: 'c',
    probeEveryMs: 20,
    thinkMs: 4,
    finalReadDelayMs: DELAY_MS
  }
  const workload = spawn(
    process.execPath,
    ['--import', './scripts/typescript.mjs', 'lab/workload/main.ts', JSON.stringify(options)],
    { stdio: ['pipe', 'pipe', 'inherit'] }
  )
  registerTestCleanup(t, () => workload.kill())
  const history: RequestRecord[] = []
  for await (const line of createInterface({ input: workload.stdout })) {
    history.push(JSON.parse(line))
    if (history.at(-1)?.what === 'add') workload.stdin.end()
  }
  const final = history.find(({ what }) => what === 'final')
  const lastAdd = history.findLast(({ what }) => what === 'add')
  assert.ok(final && lastAdd)
  const waitedMs = final.at - (lastAdd.at + lastAdd.ms)
  // A timer can fire slightly early.
  assert.ok(waitedMs > 0.9 * DELAY_MS, `${waitedMs} ms`)
})
