import { serverBusyError } from '../../shared/errors.ts'

/** The longest queue of each kind. Further work is refused as busy. */
const MAX_QUEUE_LENGTH = 200
const MAX_WAIT_MS = 6000

export type TaskQueue = <R>(kind: string, work: () => Promise<R>) => Promise<R>

/**
 * Lets work run, at most `places` at a time. Each kind has a queue of its own and the queues take turns, so that a crowd
 * of one kind, however large, costs another at most half of the places.
 * The function that it returns throws AppError busy when its queue is full, or nothing was free in time.
 */
export function createFairQueue(concurrency: number): TaskQueue {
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
      }, MAX_WAIT_MS)
      queue.push(proceed)
    })
  }

  /** The place goes to the queue that has waited longest for one, which then goes to the end. */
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

/** Work under one key runs at most `places` at a time, in the order in which it came. */
export function createPerKeyQueue(concurrency: number): TaskQueue {
  const queues = new Map<string, { run: TaskQueue; pending: number }>()

  return async (key, work) => {
    const entry = queues.get(key) ?? { run: createFairQueue(concurrency), pending: 0 }
    queues.set(key, entry)
    entry.pending++
    try {
      return await entry.run(key, work)
    } finally {
      if (--entry.pending === 0) queues.delete(key)
    }
  }
}
