import { once } from 'node:events'
import { Worker } from 'node:worker_threads'
import { MAX_IMPORTED_EXPORT_BYTES } from '../../limits.ts'
import type { ImportParseOptions, ParsedFile, ParseFailure } from '../types.ts'
import { checkImportSize } from './own-exports.ts'
import { parseImportText } from './parse.ts'

const WORKER_URL = new URL(import.meta.url.endsWith('.ts') ? './read-thread.ts' : './read-thread.js', import.meta.url)
/**
 * The maximum length of a text that is parsed on the main thread. If it consists of the shortest lines, that takes about
 * as long as starting a worker.
 */
const MAX_INLINE_LENGTH = 16_000
/** How many large imports may be queued for parsing. Each stays in memory, even if its client has disconnected. */
export const MAX_QUEUED_IMPORTS = 6

let queued = 0
let queuedLength = 0
let queueTail: Promise<unknown> = Promise.resolve()

/**
 * Runs `parseImportText`, for large texts in a worker thread and one at a time. Returns `busy` if the queue is full. A
 * large file takes seconds to parse, and a load balancer marks a server that is unresponsive for so long as down.
 */
export async function parseImportTextQueued(
  text: string,
  options: ImportParseOptions
): Promise<ParsedFile | ParseFailure | 'busy'> {
  if (text.length <= MAX_INLINE_LENGTH) return parseImportText(text, options)
  const tooLarge = checkImportSize(text, text.length)
  if (tooLarge) return tooLarge
  if (queued >= MAX_QUEUED_IMPORTS || queuedLength + text.length > MAX_IMPORTED_EXPORT_BYTES) return 'busy'
  queued += 1
  queuedLength += text.length
  const message = queueTail.then(() => once(new Worker(WORKER_URL, { workerData: [text, options] }), 'message'))
  const release = () => {
    queued -= 1
    queuedLength -= text.length
  }
  queueTail = message.then(release, release)
  const [result] = await message
  return result
}
