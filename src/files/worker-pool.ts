import { type ChildProcess, fork } from 'node:child_process'
import { fileURLToPath } from 'node:url'
import { FileStoreError } from './errors.ts'
import type { FileJobName, FileWorkerReply, JobInput, JobResult } from './worker-messages.ts'

const WORKER_SCRIPT = fileURLToPath(
  new URL(import.meta.url.endsWith('.ts') ? './worker.ts' : './worker.js', import.meta.url)
)
/** The maximum number of processes that may hang on a lost disk, where even SIGKILL does not end them. */
const MAX_STUCK_WORKERS = 3
const MAX_QUEUED_JOBS = 30
/** The maximum wait for a job to start, including the time in the queue and the process start-up. */
const START_TIMEOUT_MS = 20_000

interface WorkerPoolOptions {
  /** The maximum number of worker processes. */
  count: number
  /** A worker exits after this long without a job. */
  idleMs: number
}

interface Job {
  job: FileJobName
  input: unknown
  /** Measured from when the worker starts the job. */
  timeoutMs: number
  resolve: (result: never) => void
  reject: (error: Error) => void
  timer: NodeJS.Timeout
}

interface Worker {
  child: ChildProcess
  currentJob: Job | undefined
  idleTimer: NodeJS.Timeout | undefined
}

export type FileWorkerPool = ReturnType<typeof createFileWorkerPool>

/**
 * Creates a pool of child processes for file I/O and picture scaling, so that a slow or hanging job blocks neither the
 * event loop nor its thread pool. A worker that times out is killed. If it is blocked in the kernel and does not exit,
 * it counts as stuck. With three stuck workers, all jobs fail until one exits.
 */
export function createFileWorkerPool({ count, idleMs }: WorkerPoolOptions) {
  const workers = new Set<Worker>()
  const stuck = new Set<ChildProcess>()
  const queue: Job[] = []
  let lastMessageId = 0
  let isClosed = false

  const dequeue = (job: Job) => {
    clearTimeout(job.timer)
    const index = queue.indexOf(job)
    if (index >= 0) queue.splice(index, 1)
  }

  const failJob = (job: Job, code: string) => {
    dequeue(job)
    job.reject(new FileStoreError('away', code))
  }

  const killWorker = (worker: Worker) => {
    workers.delete(worker)
    clearTimeout(worker.idleTimer)
    const { child } = worker
    if (child.exitCode === null && child.signalCode === null) {
      stuck.add(child)
      child.once('exit', () => {
        stuck.delete(child)
        dispatch()
      })
      child.kill('SIGKILL')
      // A killed process usually exits immediately. In case it does not, fail the queued jobs just like new ones.
      if (stuck.size >= MAX_STUCK_WORKERS) for (const job of [...queue]) failJob(job, 'ESTUCK')
      // A stuck child must not keep the server from exiting.
      child.unref()
      child.channel?.unref()
    }
  }

  const releaseWorker = (worker: Worker) => {
    worker.currentJob = undefined
    worker.idleTimer = setTimeout(() => {
      workers.delete(worker)
      if (worker.child.connected) worker.child.disconnect()
    }, idleMs).unref()
    worker.child.unref()
    worker.child.channel?.unref()
    dispatch()
  }

  /**
   * Handles a worker that exited or failed to start. The disk need not be the cause: the worker may have run out of
   * memory.
   */
  const handleExit = (worker: Worker) => {
    if (!workers.delete(worker)) return
    clearTimeout(worker.idleTimer)
    if (worker.currentJob) failJob(worker.currentJob, 'EENDED')
    dispatch()
  }

  const spawnWorker = (): Worker => {
    const child = fork(WORKER_SCRIPT, [], {
      serialization: 'advanced',
      // The server's environment, with its passwords, is not passed on.
      env: { MALLOC_ARENA_MAX: '2', UV_THREADPOOL_SIZE: '2' },
      stdio: ['ignore', 'ignore', 'ignore', 'ipc']
    })
    const worker: Worker = { child, currentJob: undefined, idleTimer: undefined }
    workers.add(worker)
    child.on('error', () => handleExit(worker))
    child.once('exit', () => handleExit(worker))
    return worker
  }

  const startJobTimeout = (job: Job, timeoutMs = job.timeoutMs) => {
    clearTimeout(job.timer)
    job.timer = setTimeout(() => {
      failJob(job, 'ETIMEDOUT')
      const worker = [...workers].find(({ currentJob }) => currentJob === job)
      if (worker) {
        worker.currentJob = undefined
        killWorker(worker)
        dispatch()
      }
    }, timeoutMs)
  }

  const assignJob = (worker: Worker, job: Job) => {
    clearTimeout(worker.idleTimer)
    worker.currentJob = job
    const id = ++lastMessageId
    const { child } = worker
    const onMessage = (reply: FileWorkerReply) => {
      if (reply.id !== id) return
      if (reply.status === 'started') return startJobTimeout(job)
      child.off('message', onMessage)
      dequeue(job)
      if (reply.status === 'done') job.resolve(reply.result as never)
      else job.reject(Object.assign(new Error(reply.message), { code: reply.code }))
      releaseWorker(worker)
    }
    child.on('message', onMessage)
    child.ref()
    child.channel?.ref()
    child.send({ id, job: job.job, input: job.input }, error => {
      if (error) handleExit(worker)
    })
  }

  function dispatch(): void {
    while (queue.length > 0 && !isClosed) {
      const idleWorker = [...workers].find(worker => worker.currentJob === undefined)
      // Running workers count against MAX_STUCK_WORKERS, because each may become stuck.
      if (!idleWorker && workers.size >= Math.min(count, MAX_STUCK_WORKERS - stuck.size)) return
      const job = queue.shift() as Job
      assignJob(idleWorker ?? spawnWorker(), job)
    }
  }

  return {
    /**
     * Runs a job in a worker and returns its result. The timeout starts when the job does.
     * @throws FileStoreError `away` if the worker times out or exits, `busy` if too many jobs are waiting; otherwise
     * the worker's own error, with its code
     */
    run<J extends FileJobName>(job: J, input: JobInput<J>, timeoutMs: number): Promise<JobResult<J>> {
      if (isClosed || stuck.size >= MAX_STUCK_WORKERS) return Promise.reject(new FileStoreError('away', 'ESTUCK'))
      if (queue.length >= MAX_QUEUED_JOBS) return Promise.reject(new FileStoreError('busy'))
      return new Promise((resolve, reject) => {
        const queued: Job = {
          job,
          input,
          timeoutMs,
          resolve: resolve as (result: never) => void,
          reject,
          // A job that never started is `busy`, not `away`: the disk may be fine.
          timer: setTimeout(() => {
            dequeue(queued)
            reject(new FileStoreError('busy'))
            // Its worker may have been spawned a moment ago, so give it time to start before it counts as hung.
            if ([...workers].some(({ currentJob }) => currentJob === queued)) startJobTimeout(queued, START_TIMEOUT_MS)
          }, START_TIMEOUT_MS)
        }
        queue.push(queued)
        dispatch()
      })
    },

    /** The number of killed workers that have not exited. */
    get stuck(): number {
      return stuck.size
    },

    close(): void {
      isClosed = true
      for (const job of [...queue]) failJob(job, 'ECLOSED')
      for (const { child, idleTimer } of workers) {
        clearTimeout(idleTimer)
        child.kill('SIGKILL')
      }
      workers.clear()
    }
  }
}
