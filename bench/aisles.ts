/**
 * `npm run bench -- aisles`: measures the accuracy of the aisle guesses, the coverage of the icons, and what the lexicon
 * costs. With `development`, it scores that set instead, and lists its misses and its icons. The misses of the held-out
 * set are never shown.
 */

import { execFileSync } from 'node:child_process'
import { fileURLToPath } from 'node:url'
import type { Language } from '../src/i18n/index.ts'
import {
  ACCURACY_TARGETS,
  MEASURED_LANGUAGES,
  MIN_WEEKLY_ICON_COVERAGE,
  type NameKind,
  type NameSet,
  readNames,
  readWeeklyList,
  scoreGuesses,
  scoreIcons
} from './aisle-accuracy.ts'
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
  const [startMs, indexMs, megabytes, newIconUs, cachedIconUs] = [
    'startMs',
    'indexMs',
    'megabytes',
    'newIconUs',
    'cachedIconUs'
  ].map(key => median(runs.map(run => run[key] ?? Number.NaN))) as [number, number, number, number, number]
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
  recordBenchResult(
    'icon: CPU time for a new name; for a cached one',
    `${format(newIconUs)} µs; ${cachedIconUs.toFixed(2)} µs`,
    '',
    true
  )
}

function benchmarkIcons(set: NameSet, language: Language): void {
  const weekly = scoreIcons(readWeeklyList(language), language)
  const all = scoreIcons(readNames(set, language, 'list'), language)
  if (set === 'development') console.error(all.found.sort().join('\n'))
  recordBenchResult(
    `${language}, names with an icon: weekly list; ${set} list names`,
    `${weekly.coverage.toFixed(1)} %; ${all.coverage.toFixed(1)} %`,
    `≥ ${MIN_WEEKLY_ICON_COVERAGE} % of the weekly list`,
    weekly.coverage >= MIN_WEEKLY_ICON_COVERAGE
  )
}

export function benchmarkAisles([set = 'held-out']: string[]): void {
  if (set !== 'held-out' && set !== 'development')
    throw new Error(`unknown set ${set}: expected held-out or development`)
  for (const language of MEASURED_LANGUAGES) {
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
    benchmarkIcons(set, language)
  }
  if (set === 'held-out') benchmarkCost()
}
