/**
 * `npm run bench -- imports`: measures what the largest allowed file of each format costs a web server when it is
 * uploaded through the import form.
 */
import { randomUUID } from 'node:crypto'
import { writeXlsx } from 'hucre/xlsx'
import { MAX_IMPORT_BYTES, MAX_ITEMS_PER_LIST } from '../src/model/limits.ts'
import { getProcessTreeCpuMs } from './cpu.ts'
import { measureLongestHealthCheck } from './health-checks.ts'
import { type BenchServerProcess, startBenchServer } from './processes.ts'
import { formatBenchNumber, recordBenchResult } from './results.ts'
import { runWithCleanup } from './scope.ts'
import { BenchHttpClient } from './visitor.ts'

const names = Array.from({ length: MAX_ITEMS_PER_LIST }, (_, n) => `Produto ${n}.`)
/** This note on every item brings a file close to the size limit. */
const note = ''.padEnd(MAX_IMPORT_BYTES / MAX_ITEMS_PER_LIST - 64, 'sem sal ')
const buildLines = (formatLine: (name: string) => string) => names.map(formatLine).join('\n')

const files: Record<string, () => string | Promise<Uint8Array>> = {
  text: () => buildLines(name => `2 kg ${name} ${note.slice(0, 100)} @Mercado`),
  Markdown: () => `# Casa\n\n${buildLines(name => `- [ ] 2 kg ${name}\n  > ${note}`)}`,
  CSV: () => `Artigo;Quantidade;Nota\n${buildLines(name => `${name};2 kg;${note}`)}`,
  'CSV of 100 columns': () => `Artigo${';x'.repeat(99)}\n${buildLines(name => name + ';1,25'.repeat(99))}`,
  JSON: () => JSON.stringify(names.map(name => ({ name, note }))),
  workbook: () =>
    writeXlsx({ sheets: [{ name: 'Casa', rows: [['Artigo', 'Nota'], ...names.map(name => [name, name + note])] }] })
}

/** Reports CPU time, peak memory and event loop blocking for each import format. */
export async function benchmarkFileImports(serverEnv: Record<string, string>): Promise<void> {
  for (const [format, buildFile] of Object.entries(files)) {
    // Each file gets a new server, because a process records only one memory peak.
    await runWithCleanup(async scope =>
      measureImport(await startBenchServer(scope, serverEnv), format, await buildFile())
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
      "a wait under 1,100 ms, after which the lab's HAProxy marks a server as down",
      waitMs < 1100
    )
  }
}
