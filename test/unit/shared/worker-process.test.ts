import assert from 'node:assert/strict'
import { describe, test } from 'node:test'
import { runInWorkerProcess, type WorkerLimits } from '../../../src/shared/worker-process.ts'
import { needsOwnProcess } from '../../helper.ts'

const SCRIPT = new URL('../../helper/sample-worker.ts', import.meta.url)
const run = (job: string, limits?: Partial<WorkerLimits>) =>
  runInWorkerProcess<number>(SCRIPT, job, { maxHeapMb: 64, timeoutMs: 600_000, ...limits })

describe('a worker process', needsOwnProcess, () => {
  test('has its own heap limit, whatever the server’s flags and NODE_OPTIONS say', async t => {
    const { env, execArgv } = process
    t.after(() => Object.assign(process, { env, execArgv }))
    process.execArgv = [...execArgv, '--max-old-space-size=512']
    process.env = { ...env, NODE_OPTIONS: '--max-old-space-size=512' }
    const outcome = await run('getHeapMb')
    assert.ok(outcome.status === 'done' && outcome.output < 128, JSON.stringify(outcome))
  })

  test('ends alone when large allocations exceed its heap', async () => {
    assert.deepEqual(await run('allocate'), { status: 'outOfMemory' })
  })

  test('is stopped at its deadline, or by the signal', async () => {
    assert.deepEqual(await run('hang', { timeoutMs: 1000 }), { status: 'timeout' })
    await assert.rejects(run('hang', { signal: AbortSignal.timeout(100) }), { name: 'TimeoutError' })
  })

  test('passes on the job’s error', () => assert.rejects(run('fail'), SyntaxError))
})
