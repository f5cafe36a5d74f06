import { once } from 'node:events'
import { Worker } from 'node:worker_threads'
import type { NotRead, ReadFile, ReadOptions } from '../types.ts'
import { readLists } from './parse.ts'

const THREAD = new URL(import.meta.url.endsWith('.ts') ? './read-thread.ts' : './read-thread.js', import.meta.url)
/** Up to the size of an ordinary form a text is parsed in place, as a thread costs a quarter of a second to start. */
const SHORT = 64_000
/** Each queued text stays in memory, even if its sender has gone. */
export const MAX_QUEUED = 6

let queued = 0
let last: Promise<unknown> = Promise.resolve()

/**
 * Runs `readLists` in a worker thread, one file at a time. A large file takes seconds, and a balancer takes a web server for dead
 * that does not answer for so long.
 */
export async function queueRead(text: string, options: ReadOptions): Promise<ReadFile | NotRead | 'busy'> {
  if (text.length <= SHORT) return readLists(text, options)
  if (queued >= MAX_QUEUED) return 'busy'
  queued += 1
  const message = last.then(() => once(new Worker(THREAD, { workerData: [text, options] }), 'message'))
  const leave = () => {
    queued -= 1
  }
  last = message.then(leave, leave)
  const [read] = await message
  return read
}
