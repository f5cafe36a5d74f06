import { getHeapStatistics } from 'node:v8'
import { serveWorkerJob } from '../../src/shared/worker-process.ts'

// The worker of test/unit/shared/worker-process.test.ts.

const JOBS = {
  getHeapMb: () => getHeapStatistics().heap_size_limit / 2 ** 20,
  // In a worker thread, this would abort the whole process.
  allocate: () => Array.from({ length: 10 }, () => new Array(10_000_000).fill(0)).length,
  hang: () => Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0),
  fail: () => JSON.parse('{')
}

serveWorkerJob((name: keyof typeof JOBS) => JOBS[name]())
