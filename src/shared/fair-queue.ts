import { serverBusyError } from './errors.ts'

/** The maximum number of waiting tasks of each kind. Further tasks are rejected as busy. */
const MAX_QUEUE_LENGTH = 200
const MAX_WAIT_MS = 6000

export type QueuedTaskRunner = <R>(kind: string, work: () => Promise<R>) => Promise<R>

/**
 * Creates a queue that runs at most `concurrency` tasks at a time. Each kind of task waits in its own queue and the
 * queues are served round-robin, so a flood of one kind takes at most half of the slots from another. The returned
 * function throws AppError busy if its queue is full or the wait times out.
 */
export function createFairQueue(concurrency: number, maxWaitMs = MAX_WAIT_MS): QueuedTaskRunner {
  const queues = new Map<string, (() => void)[]>()
  let running = 0

  const acquire = (kind: string): Promise<void> | void => {
    if (running < concurrency) {
      running++
      return
    }
    const queue = queues.get(kind) ?? []
    if (queue.length >= MAX_QUEUE_LENGTH) throw serverBusyError()
    queues.set(kind, queue)
    return new Promise((resolve, reject) => {
      const proceed = () => {
        clearTimeout(timer)
        resolve()
      }
      const timer = setTimeout(() => {
        queue.splice(queue.indexOf(proceed), 1)
        if (queue.length === 0) queues.delete(kind)
        reject(serverBusyError())
      }, maxWaitMs)
      queue.push(proceed)
    })
  }

  /** Gives the slot to the queue that has waited longest, and moves that queue to the back. */
  const release = () => {
    const [next] = queues
    if (!next) {
      running--
      return
    }
    const [kind, queue] = next
    const proceed = queue.shift()
    queues.delete(kind)
    if (queue.length > 0) queues.set(kind, queue)
    proceed?.()
  }

  return async (kind, work) => {
    await acquire(kind)
    try {
      return await work()
    } finally {
      release()
    }
  }
}

/** Creates a queue that runs at most `concurrency` tasks per key at a time, in order of arrival. */
export function createPerKeyQueue(concurrency: number, maxWaitMs = MAX_WAIT_MS): QueuedTaskRunner {
  const queues = new Map<string, { run: QueuedTaskRunner; pending: number }>()

  return async (key, work) => {
    const entry = queues.get(key) ?? { run: createFairQueue(concurrency, maxWaitMs), pending: 0 }
    queues.set(key, entry)
    entry.pending++
    try {
      return await entry.run(key, work)
    } finally {
      if (--entry.pending === 0) queues.delete(key)
    }
  }
}

/**
 * Creates a queue that runs at most `concurrency` tasks at a time, and only one per key. So the slow tasks of one key
 * leave the other slots free.
 */
export function createOnePerKeyQueue(concurrency: number, maxWaitMs = MAX_WAIT_MS): QueuedTaskRunner {
  const keyQueue = createPerKeyQueue(1, maxWaitMs)
  const sharedQueue = createFairQueue(concurrency, maxWaitMs)
  return (key, work) => keyQueue(key, () => sharedQueue(key, work))
}
