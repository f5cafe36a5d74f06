/** `npm run bench -- inputs`: the CPU time of worst-case input, relative to ordinary work in the same run. */
import { hash } from 'node:crypto'
import { parseImportText } from '../src/formats/parsers/parse.ts'
import { WORST_CASE_FIELD_PARSER_CALLS } from '../test/helper/long-field-values.ts'
import { forEachWorstCaseInput } from '../test/helper/longest-inputs.ts'
import type { TestCleanupScope } from '../test/helper/scope.ts'
import { getProcessTreeCpuMs, measureOwnCpuMs } from './cpu.ts'
import { formatBenchNumber, recordBenchResult } from './results.ts'

/** The maximum cost of a request, in SHA-256 hashes of 10 MB: about 50 ms on a current CPU. */
const MAX_REQUEST_HASHES = 7
/**
 * The maximum cost of parsing one value, in the same unit: about a second. Parsers are called directly, bypassing the
 * forms' length limits; a quadratic pattern takes several times this.
 */
const MAX_VALUE_HASHES = 140
/**
 * The number of runs, of which the fastest counts. The first run includes compilation, and others may include garbage
 * collection.
 */
const RUNS = 3
const MAX_RUNS = 10

async function measureMinCpuMs(work: () => unknown): Promise<number> {
  let min = Number.POSITIVE_INFINITY
  for (let run = 0; run < RUNS; run++) min = Math.min(min, await measureOwnCpuMs(work))
  return min
}

interface CostliestInput {
  ms: number
  label: string
}

async function findCostliestValue(): Promise<CostliestInput> {
  let costliest = { ms: 0, label: '' }
  for (const { label, run } of WORST_CASE_FIELD_PARSER_CALLS) {
    const ms = await measureMinCpuMs(run)
    if (ms > costliest.ms) costliest = { ms, label }
  }
  return costliest
}

/** A request whose input is an import's file. It starts a worker process, whose cost would hide all other requests. */
const IMPORT_LABEL = /^(?:POST \/listas\/importar text|post \/api\/v1\/import \/):/

async function measureCpuMsWithWorkers(work: () => unknown): Promise<number> {
  const before = getProcessTreeCpuMs(process.pid)
  await work()
  return getProcessTreeCpuMs(process.pid) - before
}

async function findCostliestRequests(scope: TestCleanupScope): Promise<Record<'import' | 'other', CostliestInput>> {
  const costliest = { import: { ms: 0, label: '' }, other: { ms: 0, label: '' } }
  await forEachWorstCaseInput(scope, async (label, prepare) => {
    const kind = IMPORT_LABEL.test(label) ? 'import' : 'other'
    const measure = kind === 'import' ? measureCpuMsWithWorkers : measureOwnCpuMs
    // Only a candidate for the maximum is worth measuring again.
    let ms = Number.POSITIVE_INFINITY
    for (let run = 0; run < MAX_RUNS && ms > costliest[kind].ms; run++) {
      ms = Math.min(ms, await measure(await prepare()))
    }
    if (ms > costliest[kind].ms) costliest[kind] = { ms, label }
  })
  return costliest
}

export async function benchmarkWorstCaseInputs(scope: TestCleanupScope): Promise<void> {
  const header = 'Artigo;Quantidade\n'
  const rows = Array.from({ length: 9000 }, (_, index) => `${`sal ${index} `.padEnd(440, 'de mesa ')};1\n`)
  const [wide, long] = [header + 'a;'.repeat(2_000_000), header + rows.join('')]
  const ratio =
    (await measureMinCpuMs(() => parseImportText(wide))) / (await measureMinCpuMs(() => parseImportText(long)))
  recordBenchResult(
    'a CSV row of two million cells, relative to a file of ordinary rows of that size',
    formatBenchNumber(ratio),
    'below 1',
    ratio < 1
  )

  const bytes = Buffer.alloc(10_000_000, 'a')
  const hashMs = await measureMinCpuMs(() => hash('sha256', bytes))
  const requests = await findCostliestRequests(scope)
  for (const [inputKind, { ms, label }, maxHashes] of [
    ['field value', await findCostliestValue(), MAX_VALUE_HASHES],
    ['import', requests.import, MAX_REQUEST_HASHES],
    ['other request', requests.other, MAX_REQUEST_HASHES]
  ] as const) {
    recordBenchResult(
      `the costliest ${inputKind}, relative to a SHA-256 hash of 10 MB`,
      `${formatBenchNumber(ms / hashMs)} (${formatBenchNumber(ms)} ms, ${label})`,
      `at most ${maxHashes}`,
      ms <= maxHashes * hashMs
    )
  }
}
