/** `npm run bench -- imports`: what the largest file of each format costs a web server, sent through the import page's form. */
import { randomUUID } from 'node:crypto'
import { setTimeout as sleep } from 'node:timers/promises'
import { writeXlsx } from 'hucre/xlsx'
import { MAX_FILE } from '../src/lists/import-export/types.ts'
import { MAX_ITEMS } from '../src/lists/items/schema.ts'
import { cpuMs } from './cpu.ts'
import { PASSWORD } from './fill.ts'
import type { Running } from './processes.ts'
import { figure, report } from './results.ts'
import { Visitor } from './visitor.ts'

const names = Array.from({ length: MAX_ITEMS }, (_, n) => `Produto ${n}.`)
/** With this note on each item, a file has nearly the largest size. */
const note = ''.padEnd(MAX_FILE / MAX_ITEMS - 64, 'sem sal ')
const lines = (write: (name: string) => string) => names.map(write).join('\n')

const files: Record<string, () => string | Promise<Uint8Array>> = {
  text: () => lines(name => `2 kg ${name} ${note.slice(0, 100)} @Mercado`),
  Markdown: () => `# Casa\n\n${lines(name => `- [ ] 2 kg ${name}\n  > ${note}`)}`,
  CSV: () => `Artigo;Quantidade;Nota\n${lines(name => `${name};2 kg;${note}`)}`,
  'CSV of 100 columns': () => `Artigo${';x'.repeat(99)}\n${lines(name => name + ';1,25'.repeat(99))}`,
  JSON: () => JSON.stringify(names.map(name => ({ name, note }))),
  workbook: () =>
    writeXlsx({ sheets: [{ name: 'Casa', rows: [['Artigo', 'Nota'], ...names.map(name => [name, name + note])] }] })
}

/** @param serve starts a web server: each file gets its own, as a process remembers only its highest use of memory */
export async function measureImports(serve: () => Promise<Running>): Promise<void> {
  for (const [format, make] of Object.entries(files)) {
    const app = await serve()
    const visitor = new Visitor(app.url)
    await visitor.signUp('Ana Martins', `${randomUUID()}@example.org`, PASSWORD)
    const body = new FormData()
    body.set('csrf_token', visitor.csrfToken)
    body.set('file', new Blob([Buffer.from(await make())]), 'lista')
    const mb = app.residentMb()
    for (const [step, status] of [
      ['look', 200],
      ['import', 303]
    ] as const) {
      body.set('do', step)
      const clock = cpuMs(app.pid)
      const waitMs = await longestWait(app, async () => {
        const headers = { cookie: visitor.cookie }
        const answer = await fetch(`${app.url}/listas/importar`, { method: 'POST', headers, body, redirect: 'manual' })
        await answer.arrayBuffer()
        if (answer.status !== status) throw new Error(`${step} of ${format} answered ${answer.status}`)
      })
      report(
        `the largest ${format}, ${step}: processor time; memory more at its peak; others' longest wait`,
        `${figure(cpuMs(app.pid) - clock)} ms; ${figure(app.peakMb() - mb)} MB; ${figure(waitMs)} ms`,
        "a wait under 1,100 ms, after which the lab's HAProxy takes a server for dead",
        waitMs < 1100
      )
    }
    await app.stop()
  }
}

/** How long the slowest health check took while `work` ran. */
async function longestWait(app: Running, work: () => Promise<void>): Promise<number> {
  const done = work().then(() => true)
  let longest = 0
  while (!(await Promise.race([done, sleep(20)]))) {
    const since = performance.now()
    await (await fetch(`${app.url}/health/live`)).arrayBuffer()
    longest = Math.max(longest, performance.now() - since)
  }
  return longest
}
