/** `npm run bench -- inputs`: the CPU time of worst-case input, relative to ordinary work in the same run. */
import { hash } from 'node:crypto'
import { readLists } from '../src/lists/import-export/parsers/parse.ts'
import { longValueCalls } from '../test/helper/long-field-values.ts'
import { forEachLongestInput } from '../test/helper/longest-inputs.ts'
import { figure, report } from './results.ts'

/** The most that a request may cost, in SHA-256 hashes of 10 MB: about 50 ms on a current CPU. */
const MAX_REQUEST_HASHES = 7
/** About a second. Parsers are called directly, past their forms' limits; a quadratic pattern takes several times this. */
const MAX_VALUE_HASHES = 140
/** The first run includes compilation, and others may include garbage collection. */
const RUNS = 3
const MAX_RUNS = 10

async function measureCpuMs(work: () => unknown): Promise<number> {
  const before = process.cpuUsage()
  await work()
  const { user, system } = process.cpuUsage(before)
  return (user + system) / 1000
}

async function measureLeastCpuMs(work: () => unknown): Promise<number> {
  let least = Number.POSITIVE_INFINITY
  for (let run = 0; run < RUNS; run++) least = Math.min(least, await measureCpuMs(work))
  return least
}

interface Costliest {
  ms: number
  label: string
}

async function findCostliestValue(): Promise<Costliest> {
  let costliest = { ms: 0, label: '' }
  for (const { label, run } of longValueCalls) {
    const ms = await measureLeastCpuMs(run)
    if (ms > costliest.ms) costliest = { ms, label }
  }
  return costliest
}

async function findCostliestRequest(): Promise<Costliest> {
  let costliest = { ms: 0, label: '' }
  const cleanups: (() => unknown)[] = []
  try {
    await forEachLongestInput({ after: cleanup => void cleanups.push(cleanup) }, async (label, prepare) => {
      // Only a candidate for the maximum is worth measuring again.
      let ms = Number.POSITIVE_INFINITY
      for (let run = 0; run < MAX_RUNS && ms > costliest.ms; run++) {
        ms = Math.min(ms, await measureCpuMs(await prepare()))
      }
      if (ms > costliest.ms) costliest = { ms, label }
    })
  } finally {
    for (const cleanup of cleanups) await cleanup()
  }
  return costliest
}

export async function measureInputs(): Promise<void> {
  const header = 'Artigo;Quantidade\n'
  const rows = Array.from({ length: 9000 }, (_, index) => `${`sal ${index} `.padEnd(440, 'de mesa ')};1\n`)
  const [wide, long] = [header + 'a;'.repeat(2_000_000), header + rows.join('')]
  const ratio = (await measureLeastCpuMs(() => readLists(wide))) / (await measureLeastCpuMs(() => readLists(long)))
  report('a CSV row of two million cells, to a file of ordinary rows of that size', figure(ratio), 'below 1', ratio < 1)

  const bytes = Buffer.alloc(10_000_000, 'a')
  const hashMs = await measureLeastCpuMs(() => hash('sha256', bytes))
  for (const [what, { ms, label }, maxHashes] of [
    ['field value', await findCostliestValue(), MAX_VALUE_HASHES],
    ['request', await findCostliestRequest(), MAX_REQUEST_HASHES]
  ] as const) {
    report(
      `the costliest ${what}, to a SHA-256 hash of 10 MB`,
      `${figure(ms / hashMs)} (${figure(ms)} ms, ${label})`,
      `at most ${maxHashes}`,
      ms <= maxHashes * hashMs
    )
  }
}
