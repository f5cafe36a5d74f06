import assert from 'node:assert/strict'
import type { ChildProcess } from 'node:child_process'
import { subscribe, unsubscribe } from 'node:diagnostics_channel'
import { describe, test } from 'node:test'
import { createFileWorkerPool, type FileWorkerPool } from '../../src/files/worker-pool.ts'
import {
  createSignedInClient,
  createTestDatabase,
  type Ext4TestDisk,
  eventually,
  extractVisibleText,
  findPictureLinksInHtml,
  generateTestJpeg,
  mountExt4TestDisk,
  scaledTimeout,
  startTestServerProcess,
  submitPictureForm,
  type TestCleanupScope
} from '../helper.ts'

const TIMEOUT_MS = Number(scaledTimeout(300))

/** Stores `count` files concurrently and returns the outcome of each: 'kept' or an error code. */
async function storeConcurrently(workers: FileWorkerPool, { folder }: Ext4TestDisk, count: number): Promise<string[]> {
  const jobs = Array.from({ length: count }, (_, n) =>
    workers.run('write', { folder, contents: [Buffer.from(`file ${n}`)], createFolder: true }, TIMEOUT_MS)
  )
  const outcomes = await Promise.allSettled(jobs)
  return outcomes.map(outcome => (outcome.status === 'fulfilled' ? 'kept' : String(outcome.reason.code)))
}

function startWorkers(t: TestCleanupScope): FileWorkerPool {
  const workers = createFileWorkerPool({ count: 2, idleMs: 60_000 })
  t.after(() => workers.close())
  return workers
}

const waitForRecovery = (workers: FileWorkerPool, disk: Ext4TestDisk) =>
  eventually(async () => {
    assert.equal(workers.stuck, 0)
    assert.deepEqual(await storeConcurrently(workers, disk, 3), ['kept', 'kept', 'kept'])
  })

test('a file worker that hangs before it starts its job is replaced', async t => {
  const children: ChildProcess[] = []
  const recordChild = (message: unknown) => children.push((message as { process: ChildProcess }).process)
  subscribe('child_process', recordChild)
  t.after(() => unsubscribe('child_process', recordChild))
  const workers = createFileWorkerPool({ count: 1, idleMs: 600_000 })
  t.after(() => workers.close())
  const scale = () => workers.run('scale', { upload: Buffer.from('not a picture') }, 600_000)
  const result = await scale()
  const [child] = children as [ChildProcess]

  child.kill('SIGSTOP')
  t.mock.timers.enable({ apis: ['setTimeout'] })
  const unstarted = scale()
  t.mock.timers.tick(20_000)
  await assert.rejects(unstarted, { problem: 'busy' })
  t.mock.timers.tick(20_000)
  t.mock.timers.reset()
  assert.equal(workers.stuck, 1)
  await eventually(() => assert.equal(workers.stuck, 0))
  assert.deepEqual(await scale(), result)
})

describe('file workers that are stuck on a frozen disk', () => {
  test('are limited to three: further jobs fail with ESTUCK until the disk recovers', async t => {
    const disk = await mountExt4TestDisk(t)
    if (!disk) return
    const workers = startWorkers(t)
    assert.deepEqual(await storeConcurrently(workers, disk, 1), ['kept'])
    disk.freeze()
    for (let stuck = 1; stuck <= 3; stuck++) {
      assert.deepEqual(await storeConcurrently(workers, disk, 1), ['ETIMEDOUT'])
      assert.equal(workers.stuck, stuck)
    }
    for (let attempt = 1; attempt <= 3; attempt++)
      assert.deepEqual(await storeConcurrently(workers, disk, 1), ['ESTUCK'])
    assert.equal(workers.stuck, 3)
    disk.thaw()
    await waitForRecovery(workers, disk)
  })

  test('are limited to three for concurrent jobs too, and the queued jobs fail with ESTUCK', async t => {
    const disk = await mountExt4TestDisk(t)
    if (!disk) return
    const workers = startWorkers(t)
    disk.freeze()
    const outcomes = await storeConcurrently(workers, disk, 8)
    assert.deepEqual(outcomes.toSorted(), [...Array(5).fill('ESTUCK'), ...Array(3).fill('ETIMEDOUT')])
    assert.equal(workers.stuck, 3)
    disk.thaw()
    await waitForRecovery(workers, disk)
  })

  test('affect only pictures, which recover automatically, and do not block shutdown', async t => {
    const disk = await mountExt4TestDisk(t)
    if (!disk) return
    const database = await createTestDatabase(t, 'sqlite')
    const server = await startTestServerProcess(t, { ...database.env, FILES_DIR: disk.folder, FILES_MS: '100' })
    const client = await createSignedInClient(t, server)
    await client.addItem({ tipo: 'iogurte' })
    const id = Number((await client.items())[0]?.id)
    const page = `/carrinho/artigo/${id}/fotografias`
    const jpeg = await generateTestJpeg()
    await eventually(async () => assert.equal((await submitPictureForm(client, id, jpeg)).status, 303))
    disk.freeze()
    // One job is attempted every two seconds, until three workers are stuck.
    await eventually(async () => {
      const rejected = await submitPictureForm(client, id, await generateTestJpeg())
      assert.equal(rejected.status, 503)
      assert.match(extractVisibleText(rejected.text), /As fotografias não estão disponíveis/)
      assert.ok(
        server.logs.some(line => line.includes('ESTUCK')),
        server.logs.slice(-5).join('\n')
      )
    })
    assert.equal((await client.addItem({ tipo: 'leite' })).status, 303)
    disk.thaw()
    await eventually(async () =>
      assert.equal((await submitPictureForm(client, id, await generateTestJpeg())).status, 303)
    )
    assert.ok(findPictureLinksInHtml((await client.get(page)).text).length >= 2)
    disk.freeze()
    assert.equal((await submitPictureForm(client, id, await generateTestJpeg())).status, 503)
    assert.equal(await server.stop(), 0)
  })
})
