/**
 * `npm run bench -- imports`: measures what the largest allowed file of each format costs a web server when it is
 * uploaded through the import form.
 */
import { randomUUID } from 'node:crypto'
import { MAX_ITEMS_PER_LIST } from '../src/model/limits.ts'
import { getProcessTreeCpuMs } from './cpu.ts'
import { MAX_HEALTH_CHECK_MS, measureLongestHealthCheck } from './health-checks.ts'
import { type BenchServerProcess, startBenchServer } from './processes.ts'
import { formatBenchNumber, recordBenchResult } from './results.ts'
import { runWithCleanup } from './scope.ts'
import { LARGEST_FILES } from './stall-inputs.ts'
import { BenchHttpClient } from './visitor.ts'

/** Reports CPU time, peak memory and event loop blocking for each import format. */
export async function benchmarkFileImports(serverEnv: Record<string, string>): Promise<void> {
  for (const [format, buildFile] of Object.entries(LARGEST_FILES)) {
    // Each file gets a new server, because a process records only one memory peak.
    await runWithCleanup(async scope =>
      measureImport(await startBenchServer(scope, serverEnv), format, await buildFile(MAX_ITEMS_PER_LIST))
    )
  }
}

async function measureImport(app: BenchServerProcess, format: string, file: string | Uint8Array): Promise<void> {
  const visitor = await new BenchHttpClient(app.url).signUp(`${randomUUID()}@example.org`)
  const body = new FormData()
  body.set('csrf_token', visitor.csrfToken)
  body.set('file', new Blob([Buffer.from(file)]), 'lista')
  const residentMbBefore = app.residentMb()
  for (const [step, status] of [
    ['look', 200],
    ['import', 303]
  ] as const) {
    body.set('do', step)
    const cpuMsBefore = getProcessTreeCpuMs(app.pid)
    const waitMs = await measureLongestHealthCheck(app, async () => {
      const headers = { cookie: visitor.cookie }
      const response = await fetch(`${app.url}/listas/importar`, {
        method: 'POST',
        headers,
        body,
        redirect: 'manual'
      })
      await response.arrayBuffer()
      if (response.status !== status) throw new Error(`${step} of ${format} returned ${response.status}`)
    })
    recordBenchResult(
      `the largest ${format}, ${step}: CPU time; additional peak memory without the worker; longest wait of other requests`,
      `${formatBenchNumber(getProcessTreeCpuMs(app.pid) - cpuMsBefore)} ms; ${formatBenchNumber(app.peakMb() - residentMbBefore)} MB; ${formatBenchNumber(waitMs)} ms`,
      `a wait of at most ${MAX_HEALTH_CHECK_MS} ms`,
      waitMs <= MAX_HEALTH_CHECK_MS
    )
  }
}
