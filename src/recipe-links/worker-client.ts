import { runInWorkerProcess } from '../shared/worker-process.ts'
import type { FetchedPage, ParseRecipeResult } from './recipe.ts'

const WORKER_URL = new URL(
  import.meta.url.endsWith('.ts') ? './recipe-worker.ts' : './recipe-worker.js',
  import.meta.url
)
/** The time that a page gets even if it arrived at the last moment. Load balancers wait a second beyond the deadline. */
export const PARSE_GRACE_MS = 700
const MAX_HEAP_MB = 128

type WorkerResult = ParseRecipeResult | { status: 'siteTimeout' }

/**
 * Parses a page in a new worker process. So no page can block the event loop, and the parser takes memory only while it
 * runs. A page that is not parsed in time counts as a timeout, because it may only have arrived late.
 * @throws the reason of `signal` once that is aborted
 */
export async function parseInWorker(
  page: FetchedPage,
  { timeoutMs, signal }: { timeoutMs: number; signal: AbortSignal | undefined }
): Promise<WorkerResult> {
  const limits = { maxHeapMb: MAX_HEAP_MB, timeoutMs: Math.max(timeoutMs, PARSE_GRACE_MS), signal }
  const outcome = await runInWorkerProcess<ParseRecipeResult>(WORKER_URL, page, limits)
  if (outcome.status === 'done') return outcome.output
  return { status: outcome.status === 'timeout' ? 'siteTimeout' : 'pageTooLarge' }
}
