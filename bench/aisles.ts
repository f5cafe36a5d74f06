/**
 * `npm run bench -- aisles`: measures the accuracy of the aisle guesses, and what the lexicon costs. With `development`,
 * it scores that set instead, and lists its misses. The misses of the held-out set are never shown.
 */
import { execFileSync } from 'node:child_process'
import { fileURLToPath } from 'node:url'
import { SUPPORTED_LANGUAGES } from '../src/i18n/index.ts'
import { ACCURACY_TARGETS, type NameKind, scoreGuesses } from './aisle-accuracy.ts'
import { formatBenchNumber, median, recordBenchResult } from './results.ts'

const COST_RUNS = 5
const MAX_START_MS = 50
const MAX_MEMORY_MB = 10

function benchmarkCost(): void {
  const script = fileURLToPath(new URL('lexicon-cost.ts', import.meta.url))
  const runs = Array.from(
    { length: COST_RUNS },
    () =>
      JSON.parse(String(execFileSync(process.execPath, [...process.execArgv, '--expose-gc', script]))) as Record<
        string,
        number
      >
  )
  const [startMs, indexMs, megabytes] = ['startMs', 'indexMs', 'megabytes'].map(key =>
    median(runs.map(run => run[key] ?? Number.NaN))
  ) as [number, number, number]
  const format = formatBenchNumber
  recordBenchResult(
    'lexicon: CPU time at start-up',
    `${format(startMs)} ms`,
    `≤ ${MAX_START_MS} ms`,
    startMs <= MAX_START_MS
  )
  recordBenchResult('lexicon: CPU time to index one language, on first use', `${format(indexMs)} ms`, '', true)
  recordBenchResult(
    'lexicon: memory with all indexes',
    `${format(megabytes)} MB`,
    `≤ ${MAX_MEMORY_MB} MB`,
    megabytes <= MAX_MEMORY_MB
  )
}

export function benchmarkAisles([set = 'held-out']: string[]): void {
  if (set !== 'held-out' && set !== 'development')
    throw new Error(`unknown set ${set}: expected held-out or development`)
  for (const language of SUPPORTED_LANGUAGES) {
    for (const kind of Object.keys(ACCURACY_TARGETS) as NameKind[]) {
      const { count, right, wrong, misses } = scoreGuesses(set, language, kind)
      const target = ACCURACY_TARGETS[kind]
      if (set === 'development') console.error(misses.join('\n'))
      recordBenchResult(
        `${language}, ${kind}, ${count} names: right; wrong`,
        `${right.toFixed(1)} %; ${wrong.toFixed(1)} %`,
        `≥ ${target.right} %; ≤ ${target.wrong} %`,
        right >= target.right && wrong <= target.wrong
      )
    }
  }
  if (set === 'held-out') benchmarkCost()
}
