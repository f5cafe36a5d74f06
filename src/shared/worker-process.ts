/**
 * Runs one job on untrusted input in a new process, under a memory limit and a deadline. A worker thread cannot do this:
 * the server's `--max-old-space-size` overrides its `resourceLimits`, and one large allocation beyond them aborts the
 * whole server.
 */

import { type ChildProcess, fork, type Serializable } from 'node:child_process'

export interface WorkerLimits {
  maxHeapMb: number
  /** Includes the start of the process. */
  timeoutMs: number
  signal?: AbortSignal | undefined
}

type WorkerReply<Output> = { status: 'done'; output: Output } | { status: 'failed'; error: unknown }
type WorkerOutcome<Output> = { status: 'done'; output: Output } | { status: 'timeout' | 'outOfMemory' }

/** The exit code with which Node aborts on Windows. Elsewhere, it ends with a signal. */
const ABORT_EXIT_CODE = 134

const runningWorkers = new Set<ChildProcess>()
process.once('exit', () => {
  for (const worker of runningWorkers) worker.kill('SIGKILL')
})

function spawnWorker(script: URL, maxHeapMb: number): ChildProcess {
  // Only TypeScript needs this process's flags, for its loader.
  const loaderFlags = script.pathname.endsWith('.ts') ? process.execArgv : []
  return fork(script, {
    execArgv: [...loaderFlags, `--max-old-space-size=${maxHeapMb}`, '--max-semi-space-size=8'],
    serialization: 'advanced',
    // The server's environment, with its passwords and NODE_OPTIONS, is not passed on.
    env: { MALLOC_ARENA_MAX: '1' },
    stdio: ['ignore', 'ignore', 'ignore', 'ipc']
  })
}

/**
 * Passes `input` to a script that calls `serveWorkerJob`.
 * @throws the job's own error; the reason of `signal` once that is aborted
 */
export async function runInWorkerProcess<Output>(
  script: URL,
  input: Serializable,
  { maxHeapMb, timeoutMs, signal }: WorkerLimits
): Promise<WorkerOutcome<Output>> {
  signal?.throwIfAborted()
  const worker = spawnWorker(script, maxHeapMb)
  runningWorkers.add(worker)
  const finished = new AbortController()
  let timer: NodeJS.Timeout | undefined
  try {
    return await new Promise<WorkerOutcome<Output>>((resolve, reject) => {
      timer = setTimeout(resolve, timeoutMs, { status: 'timeout' })
      signal?.addEventListener('abort', () => reject(signal.reason), { signal: finished.signal })
      worker.on('error', reject)
      worker.once('message', (reply: WorkerReply<Output>) =>
        reply.status === 'done' ? resolve(reply) : reject(reply.error)
      )
      worker.once('exit', (code, exitSignal) => {
        // V8 aborts or traps at the heap's limit, and the kernel kills at a container's.
        if (code === ABORT_EXIT_CODE || /^SIG(?:ABRT|TRAP|KILL)$/.test(exitSignal ?? ''))
          resolve({ status: 'outOfMemory' })
        else reject(new Error(`The worker process exited with ${exitSignal ?? code}`))
      })
      // A write fails if the worker has ended, and its exit says why.
      worker.send(input, () => {})
    })
  } finally {
    clearTimeout(timer)
    finished.abort()
    runningWorkers.delete(worker)
    if (worker.pid) worker.kill('SIGKILL')
  }
}

/** Runs the job in a worker process, which then waits until the server kills it or exits. */
export function serveWorkerJob<Input>(job: (input: Input) => unknown): void {
  const send = (reply: WorkerReply<unknown>) => process.send?.(reply)
  process.on('message', async input => {
    try {
      send({ status: 'done', output: await job(input as Input) })
    } catch (error) {
      send({ status: 'failed', error })
    }
  })
  // A terminal signals the whole process group, but the server still needs the result while it drains.
  for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP'] as const) process.on(signal, () => {})
}
