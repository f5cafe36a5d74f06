/** `npm run bench -- imports`: what the largest file of each format costs a web server, sent through the import page's form. */
import { writeXlsx } from 'hucre/xlsx'
import { MAX_FILE } from '../src/lists/formats/lists-in-file.ts'
import { MAX_ITEMS } from '../src/lists/item-schema.ts'
import { clockOf, usedSince } from './cpu.ts'
import { figure, report } from './figures.ts'
import { EMAIL, PASSWORD } from './fill.ts'
import type { Running } from './processes.ts'
import { Visitor } from './visitor.ts'

const names = Array.from({ length: MAX_ITEMS }, (_, n) => `Produto ${n}.`)
/** With this note on each item, a file has nearly the largest size. */
const note = ''.padEnd(MAX_FILE / MAX_ITEMS - 64, 'sem sal ')
const lines = (write: (name: string) => string) => names.map(write).join('\n')

const files: Record<string, () => string | Promise<Uint8Array>> = {
  text: () => lines(name => `2 kg ${name} (${note}) @Mercado`),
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
    await visitor.logIn(EMAIL, PASSWORD)
    const body = new FormData()
    body.set('csrf_token', visitor.csrfToken)
    body.set('file', new Blob([Buffer.from(await make())]), 'lista')
    const [clock, mb] = [clockOf(app.pid), app.residentMb()]
    const answer = await fetch(`${app.url}/listas/importar`, {
      method: 'POST',
      headers: { cookie: visitor.cookie },
      body
    })
    await answer.arrayBuffer()
    if (answer.status !== 200) throw new Error(`the preview of ${format} answered ${answer.status}`)
    const cost = `${figure(usedSince(clock, clockOf(app.pid)))} ms; ${figure(app.peakMb() - mb)} MB`
    report(`the largest import as ${format}: processor time; memory more at its peak`, cost, 'told, no aim', true)
    await app.stop()
  }
}
