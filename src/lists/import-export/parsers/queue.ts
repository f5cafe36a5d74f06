import { once } from 'node:events'
import { Worker } from 'node:worker_threads'
import type { ImportOptions, ParsedFile, ParseFailure } from '../types.ts'
import { parseLists } from './parse.ts'

const WORKER_URL = new URL(import.meta.url.endsWith('.ts') ? './read-thread.ts' : './read-thread.js', import.meta.url)
/** Up to the size of an ordinary form a text is parsed in place, as a thread costs a quarter of a second to start. */
const MAX_INLINE_LENGTH = 64_000
/** Each queued text stays in memory, even if its sender has gone. */
export const MAX_QUEUED_IMPORTS = 6

let queued = 0
let queueTail: Promise<unknown> = Promise.resolve()

/**
 * Runs `readLists` in a worker thread, one file at a time. A large file takes seconds, and a balancer takes a web server for dead
 * that does not answer for so long.
 */
export async function parseListsQueued(
  text: string,
  options: ImportOptions
): Promise<ParsedFile | ParseFailure | 'busy'> {
  if (text.length <= MAX_INLINE_LENGTH) return parseLists(text, options)
  if (queued >= MAX_QUEUED_IMPORTS) return 'busy'
  queued += 1
  const message = queueTail.then(() => once(new Worker(WORKER_URL, { workerData: [text, options] }), 'message'))
  const release = () => {
    queued -= 1
  }
  queueTail = message.then(release, release)
  const [result] = await message
  return result
}
