import { type ChildProcess, fork } from 'node:child_process'
import { fileURLToPath } from 'node:url'
import { FilesError } from './errors.ts'
import type { Answer, Ask, JobName, Report } from './jobs.ts'

const PROGRAM = fileURLToPath(new URL(import.meta.url.endsWith('.ts') ? './worker.ts' : './worker.js', import.meta.url))
/** The most processes that may hang on a lost disk, where even SIGKILL does not end them. */
const MAX_STUCK = 3
const MAX_WAITING = 30
/** The longest wait for a job to begin: in the queue, and for a process to start. */
const BEGIN_MS = 20_000

interface WorkersOptions {
  /** Processes that work at a time. */
  count: number
  /** After this long without a job they end. */
  idleMs: number
}

interface Job {
  job: JobName
  ask: unknown
  /** From when it is begun. */
  limitMs: number
  resolve: (answer: never) => void
  reject: (error: Error) => void
  timer: NodeJS.Timeout
}

interface Worker {
  child: ChildProcess
  busyWith: Job | undefined
  idle: NodeJS.Timeout | undefined
}

export type Workers = ReturnType<typeof createWorkers>

/**
 * Processes that do what may take long, or for ever: reading and writing files, and reckoning with pictures. Neither the
 * event loop nor its threads wait for them. One that misses its deadline is given up and killed; where that does not end it,
 * as it waits in the kernel, it counts as stuck, and with three of those nothing is tried any more until one ends.
 */
export function createWorkers({ count, idleMs }: WorkersOptions) {
  const workers = new Set<Worker>()
  const stuck = new Set<ChildProcess>()
  const waiting: Job[] = []
  let orders = 0
  let isClosed = false

  const settle = (job: Job) => {
    clearTimeout(job.timer)
    const at = waiting.indexOf(job)
    if (at >= 0) waiting.splice(at, 1)
  }

  const refuse = (job: Job, code: string) => {
    settle(job)
    job.reject(new FilesError('away', code))
  }

  const drop = (worker: Worker) => {
    workers.delete(worker)
    clearTimeout(worker.idle)
    const { child } = worker
    if (child.exitCode === null && child.signalCode === null) {
      stuck.add(child)
      child.once('exit', () => {
        stuck.delete(child)
        next()
      })
      child.kill('SIGKILL')
      // A killed process usually exits at once. In case it does not, waiting jobs are refused as new ones are.
      if (stuck.size >= MAX_STUCK) for (const job of [...waiting]) refuse(job, 'ESTUCK')
      // A stuck child must not keep the server from exiting.
      child.unref()
      child.channel?.unref()
    }
  }

  const rest = (worker: Worker) => {
    worker.busyWith = undefined
    worker.idle = setTimeout(() => {
      workers.delete(worker)
      if (worker.child.connected) worker.child.disconnect()
    }, idleMs).unref()
    worker.child.unref()
    worker.child.channel?.unref()
    next()
  }

  /** The worker exited or could not start. The disk need not be the cause: it may have run out of memory. */
  const end = (worker: Worker) => {
    if (!workers.delete(worker)) return
    clearTimeout(worker.idle)
    if (worker.busyWith) refuse(worker.busyWith, 'EENDED')
    next()
  }

  const employ = (): Worker => {
    const child = fork(PROGRAM, [], {
      serialization: 'advanced',
      // The server's environment, with its passwords, is not passed on.
      env: { MALLOC_ARENA_MAX: '2', UV_THREADPOOL_SIZE: '2' },
      stdio: ['ignore', 'ignore', 'ignore', 'ipc']
    })
    const worker: Worker = { child, busyWith: undefined, idle: undefined }
    workers.add(worker)
    child.on('error', () => end(worker))
    child.once('exit', () => end(worker))
    return worker
  }

  const begun = (job: Job) => {
    clearTimeout(job.timer)
    job.timer = setTimeout(() => {
      refuse(job, 'ETIMEDOUT')
      const worker = [...workers].find(({ busyWith }) => busyWith === job)
      if (worker) {
        worker.busyWith = undefined
        drop(worker)
        next()
      }
    }, job.limitMs)
  }

  const give = (worker: Worker, job: Job) => {
    clearTimeout(worker.idle)
    worker.busyWith = job
    const id = ++orders
    const { child } = worker
    const listen = (report: Report) => {
      if (report.id !== id) return
      if ('begun' in report) return begun(job)
      child.off('message', listen)
      settle(job)
      if ('failure' in report)
        job.reject(Object.assign(new Error(report.failure.message), { code: report.failure.code }))
      else job.resolve(report.answer as never)
      rest(worker)
    }
    child.on('message', listen)
    child.ref()
    child.channel?.ref()
    child.send({ id, job: job.job, ask: job.ask }, error => {
      if (error) end(worker)
    })
  }

  function next(): void {
    while (waiting.length > 0 && !isClosed) {
      const free = [...workers].find(worker => worker.busyWith === undefined)
      // Working processes count against MAX_STUCK, as each may become stuck.
      if (!free && workers.size >= Math.min(count, MAX_STUCK - stuck.size)) return
      const job = waiting.shift() as Job
      give(free ?? employ(), job)
    }
  }

  return {
    /**
     * What a worker answers, within the limit once it has begun.
     * @throws FilesError `away` when it does not, `busy` when too many wait; otherwise the worker's own error, with its code
     */
    ask<J extends JobName>(job: J, ask: Ask<J>, limitMs: number): Promise<Answer<J>> {
      if (isClosed || stuck.size >= MAX_STUCK) return Promise.reject(new FilesError('away', 'ESTUCK'))
      if (waiting.length >= MAX_WAITING) return Promise.reject(new FilesError('busy'))
      return new Promise((resolve, reject) => {
        const one: Job = {
          job,
          ask,
          limitMs,
          resolve: resolve as (answer: never) => void,
          reject,
          // A job that never began is `busy`, not `away`: the disk may be fine.
          timer: setTimeout(() => {
            settle(one)
            reject(new FilesError('busy'))
          }, BEGIN_MS)
        }
        waiting.push(one)
        next()
      })
    },

    /** Processes that could not be ended. */
    get stuck(): number {
      return stuck.size
    },

    close(): void {
      isClosed = true
      for (const job of [...waiting]) refuse(job, 'ECLOSED')
      for (const { child, idle } of workers) {
        clearTimeout(idle)
        child.kill('SIGKILL')
      }
      workers.clear()
    }
  }
}
