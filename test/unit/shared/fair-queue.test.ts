import assert from 'node:assert/strict'
import { describe, test } from 'node:test'
import { createFairQueue, createPerKeyQueue } from '../../../src/shared/fair-queue.ts'

/** Creates a task that runs until its `end` is called. */
function createTask(log: string[], name: string) {
  let end: () => void = () => {}
  const ended = new Promise<void>(resolve => {
    end = resolve
  })
  const run = async () => {
    log.push(name)
    await ended
    return name
  }
  return { run, end: () => end() }
}

const nextTick = () => new Promise(resolve => setImmediate(resolve))

describe('fair queue', () => {
  test('runs every task, at most `concurrency` at a time', async () => {
    const queue = createFairQueue(3)
    let running = 0
    let maxRunning = 0
    const results = await Promise.all(
      Array.from({ length: 40 }, (_, index) =>
        queue('a', async () => {
          running++
          maxRunning = Math.max(maxRunning, running)
          await nextTick()
          running--
          return index
        })
      )
    )
    assert.equal(maxRunning, 3)
    assert.deepEqual(results, [...results.keys()])
  })

  test('alternates between kinds, so a flood of one kind does not starve another', async () => {
    const queue = createFairQueue(1)
    const log: string[] = []
    const signups = Array.from({ length: 200 }, (_, index) => createTask(log, `crowd ${index}`))
    const tasks = signups.map(({ run }) => queue('signup', run))
    const logins = Array.from({ length: 5 }, (_, index) => createTask(log, `login ${index}`))
    tasks.push(...logins.map(({ run }) => queue('login', run)))
    for (const { end } of [...signups, ...logins]) end()
    await Promise.all(tasks)
    const positions = logins.map((_, index) => log.indexOf(`login ${index}`))
    assert.deepEqual(positions, [2, 4, 6, 8, 10])
    assert.equal(new Set(log).size, 205)
  })

  test("rejects a task as busy when its kind's queue is full, and still accepts other kinds", async () => {
    const queue = createFairQueue(1)
    const log: string[] = []
    const first = createTask(log, 'first')
    const tasks: Promise<unknown>[] = [queue('a', first.run)]
    for (let index = 0; index < 200; index++) tasks.push(queue('a', nextTick))
    await assert.rejects(queue('a', nextTick), { code: 'busy' })
    tasks.push(queue('b', nextTick))
    first.end()
    await Promise.all(tasks)
    assert.equal(await queue('a', async () => 'free again'), 'free again')
  })

  test('releases the slot of a task that throws', async () => {
    const queue = createFairQueue(1)
    await assert.rejects(
      queue('a', async () => {
        throw new Error('it failed')
      }),
      /it failed/
    )
    assert.equal(await queue('b', async () => 7), 7)
  })

  test('createPerKeyQueue runs tasks with the same key in order, and other keys concurrently', async () => {
    const queue = createPerKeyQueue(1)
    const log: string[] = []
    const [first, second, other] = [createTask(log, 'first'), createTask(log, 'second'), createTask(log, 'other')]
    const tasks = [queue('a', first.run), queue('a', second.run), queue('b', other.run)]
    await nextTick()
    assert.deepEqual(log, ['first', 'other'])
    first.end()
    await tasks[0]
    await nextTick()
    assert.deepEqual(log, ['first', 'other', 'second'])
    second.end()
    other.end()
    await Promise.all(tasks)
  })
})
