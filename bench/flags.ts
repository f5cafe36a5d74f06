/**
 * `npm run bench -- flags`: measures what each V8 flag gains, and what a server without any setting costs. Every round
 * starts a new server for each variant, because V8's decisions last for the life of a process. A round's servers run at
 * the same time, so that other load on the machine affects all alike.
 */
import { mkdtemp, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import autocannon from 'autocannon'
import { getCpuMsBetween, readThreadCpuTimes } from './cpu.ts'
import { BENCH_ACCOUNT_EMAIL, BENCH_PASSWORD } from './fill.ts'
import { PRODUCTION_RUNTIME, type RuntimeSettings, startBenchServer } from './processes.ts'
import { formatBenchNumber, median, recordBenchResult } from './results.ts'
import { BENCH_ITEM_NAMES, BenchHttpClient } from './visitor.ts'

const ROUNDS = Number(process.env.BENCH_ROUNDS ?? 3)
/** The pages that are measured. As many are requested before, so that V8 has optimised the code. */
const PAGES = Number(process.env.BENCH_REQUESTS ?? 2000)
const CONNECTIONS = 16
/** Long, because the servers compete for the CPU. */
const TIMEOUT_SECONDS = 120

const { flags, env } = PRODUCTION_RUNTIME
const VARIANTS: [label: string, runtime: RuntimeSettings][] = [
  ['all settings', PRODUCTION_RUNTIME],
  ...flags.map((flag): [string, RuntimeSettings] => [
    `without ${flag}`,
    { flags: flags.filter(other => other !== flag), env }
  ]),
  ['no flags and no glibc settings, as with npm start', { flags: [], env: {} }]
]

interface Cost {
  pageCpuMs: number
  peakMb: number
}

async function requestPages({ url, cookie }: BenchHttpClient): Promise<void> {
  const result = await autocannon({
    url: `${url}/carrinho/`,
    headers: { cookie },
    connections: CONNECTIONS,
    amount: PAGES,
    timeout: TIMEOUT_SECONDS
  })
  if (result['2xx'] !== PAGES) throw new Error('some page requests failed')
}

/** Measures the page of 20 items on a new server with the embedded database, which `npm start` uses. */
async function measureCost(runtime: RuntimeSettings): Promise<Cost> {
  const folder = await mkdtemp(join(tmpdir(), 'carrinho-bench-'))
  const app = await startBenchServer({ DATA_DIR: folder, DRAIN_MS: '0' }, undefined, runtime)
  try {
    const visitor = new BenchHttpClient(app.url)
    await visitor.signUp('Ana Martins', BENCH_ACCOUNT_EMAIL, BENCH_PASSWORD)
    for (const name of BENCH_ITEM_NAMES.slice(0, 20)) await visitor.add(name, 2, 'Mercado')
    await requestPages(visitor)
    const before = readThreadCpuTimes(app.pid)
    await requestPages(visitor)
    return { pageCpuMs: getCpuMsBetween(before, readThreadCpuTimes(app.pid)) / PAGES, peakMb: app.peakMb() }
  } finally {
    await app.stop()
    await rm(folder, { recursive: true })
  }
}

function formatMedianAndRange(values: number[]): string {
  const range = [Math.min(...values), Math.max(...values)].map(formatBenchNumber)
  return `${formatBenchNumber(median(values))} (${range.join(' to ')})`
}

export async function benchmarkRuntimeFlags(): Promise<void> {
  const rounds: Cost[][] = []
  while (rounds.length < ROUNDS) rounds.push(await Promise.all(VARIANTS.map(([, runtime]) => measureCost(runtime))))
  for (const [index, [label]] of VARIANTS.entries()) {
    const getCost = (round: Cost[], variant = index) => round[variant] as Cost
    const cpu = formatMedianAndRange(rounds.map(round => getCost(round).pageCpuMs / getCost(round, 0).pageCpuMs))
    const memory = formatMedianAndRange(rounds.map(round => getCost(round).peakMb))
    const ms = formatBenchNumber(median(rounds.map(round => getCost(round).pageCpuMs)))
    const measured = `a page ${ms} ms, relative to all settings ${cpu}; peak memory ${memory} MB`
    recordBenchResult(`Node ${process.versions.node}, ${label}`, measured, 'no target', true)
  }
}
