import { MAX_IMPORT_BYTES, MAX_IMPORTED_EXPORT_BYTES } from '../../../model/limits.ts'
import { AppError } from '../../../shared/errors.ts'
import { createOnePerKeyQueue } from '../../../shared/fair-queue.ts'
import { runInWorkerProcess, type WorkerLimits } from '../../../shared/worker-process.ts'
import { rejectFile } from '../collector.ts'
import { ZIP_SIGNATURE } from '../decode.ts'
import { checkImportSize } from '../own-exports.ts'
import { type ImportJob, type ImportReading, readImport } from './reading.ts'

const WORKER_URL = new URL(
  import.meta.url.endsWith('.ts') ? './import-worker.ts' : './import-worker.js',
  import.meta.url
)
/** The heap fits the largest export. The timeout ends before that of most proxies, so that the user gets the reason. */
const WORKER_LIMITS: WorkerLimits = { maxHeapMb: 256, timeoutMs: 45_000 }
/** A larger export gets proportionally more time, so that a slow machine can still read it. */
const LENGTH_PER_TIMEOUT = 10 * 1024 * 1024
const MAX_WORKERS = 2

/** A text within both limits is read on the main thread, which takes less time than starting a worker. */
const MAX_INLINE_LENGTH = 16_000
const MAX_INLINE_CELLS = 1000

/** A queued import stays in memory, even if its client has disconnected. One account cannot fill the queue. */
export const MAX_QUEUED_PER_ACCOUNT = 3
const MAX_QUEUED_LENGTH_PER_ACCOUNT = MAX_IMPORTED_EXPORT_BYTES
const MAX_QUEUED_LENGTH = MAX_QUEUED_LENGTH_PER_ACCOUNT + 2 * MAX_IMPORT_BYTES

interface QueuedImport {
  accountId: number
  length: number
}

const workerQueue = createOnePerKeyQueue(MAX_WORKERS, WORKER_LIMITS.timeoutMs)
const queued = new Set<QueuedImport>()

const sumLengths = (imports: QueuedImport[]): number => imports.reduce((sum, { length }) => sum + length, 0)

function hasRoomFor(entry: QueuedImport): boolean {
  const all = [...queued, entry]
  const own = all.filter(({ accountId }) => accountId === entry.accountId)
  return (
    own.length <= MAX_QUEUED_PER_ACCOUNT &&
    sumLengths(own) <= MAX_QUEUED_LENGTH_PER_ACCOUNT &&
    sumLengths(all) <= MAX_QUEUED_LENGTH
  )
}

/** An archive's size says nothing about the work of reading it. */
const isQuickToRead = (text: string): boolean =>
  !text.startsWith(ZIP_SIGNATURE) && text.split(/\r\n|[\t-\r\u0085\u2028\u2029,;|]/).length <= MAX_INLINE_CELLS

/**
 * Runs `readImport`, in a worker process unless the source is a short text. Returns `busy` if the queue is full or the
 * wait times out.
 */
export async function readImportQueued(
  accountId: number,
  job: ImportJob,
  limits = WORKER_LIMITS
): Promise<ImportReading | { status: 'busy' }> {
  const { source } = job
  const { length } = source
  const start = typeof source === 'string' ? source : new TextDecoder().decode(source.subarray(0, MAX_INLINE_LENGTH))
  if (length <= MAX_INLINE_LENGTH && isQuickToRead(start)) return readImport(job)
  const tooLarge = checkImportSize(start, length)
  if (tooLarge) return { status: 'done', parsed: tooLarge }
  const entry = { accountId, length }
  if (!hasRoomFor(entry)) return { status: 'busy' }
  const timeoutMs = limits.timeoutMs * Math.max(1, length / LENGTH_PER_TIMEOUT)
  queued.add(entry)
  try {
    const outcome = await workerQueue(String(accountId), () =>
      runInWorkerProcess<ImportReading>(WORKER_URL, job, { ...limits, timeoutMs })
    )
    if (outcome.status === 'done') return outcome.output
    return { status: 'done', parsed: rejectFile(outcome.status === 'timeout' ? 'import.tooSlow' : 'import.tooComplex') }
  } catch (error) {
    if (error instanceof AppError && error.code === 'busy') return { status: 'busy' }
    throw error
  } finally {
    queued.delete(entry)
  }
}
