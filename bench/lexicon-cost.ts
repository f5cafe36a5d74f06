/** Prints what the lexicon costs a new process, as JSON. aisles.ts runs this with `--expose-gc`. */
import { PARSER_LANGUAGES } from '../src/i18n/languages.ts'
import { measureOwnCpuMs } from './cpu.ts'

function readMemoryMb(): number {
  globalThis.gc?.()
  const { heapUsed, external } = process.memoryUsage()
  return (heapUsed + external) / 1024 / 1024
}

const memoryBefore = readMemoryMb()
const { readLexiconFiles } = await import('../src/model/aisles/lexicon-files.ts')
const { getLexicon, listProductNames } = await import('../src/model/aisles/lexicon.ts')
const { completeProductName } = await import('../src/model/aisles/completions.ts')
// The import has already read the files, but its time is mostly that of compiling TypeScript.
const startMs = await measureOwnCpuMs(() => PARSER_LANGUAGES.map(readLexiconFiles))
const indexMs = (await measureOwnCpuMs(() => PARSER_LANGUAGES.map(getLexicon))) / PARSER_LANGUAGES.length
for (const language of PARSER_LANGUAGES) completeProductName('ba', language, 1, [])
const megabytes = readMemoryMb() - memoryBefore

const { findProductIcon } = await import('../src/model/aisles/icons.ts')
const names = listProductNames('pt', 'pantry')
/** Each round has new strings, as rows from the database do, so that no hash is cached. */
async function measureIconUs(rounds: number): Promise<number> {
  const items: { name: string; aisle: string }[] = JSON.parse(
    JSON.stringify(Array.from({ length: rounds }, () => names.map(name => ({ name, aisle: 'pantry' }))).flat())
  )
  return (1000 * (await measureOwnCpuMs(() => items.map(item => findProductIcon(item, 'pt'))))) / items.length
}
const newIconUs = await measureIconUs(1)
const cachedIconUs = await measureIconUs(100)
console.log(JSON.stringify({ startMs, indexMs, megabytes, newIconUs, cachedIconUs }))
