/** Compares what each route costs on the older sites with what it costs on the fresh one. */
import { groupBy } from '../../src/shared/group-by.ts'
import { formatBenchNumber, median, recordBenchResult } from '../results.ts'
import type { RequestCost, Sample } from './meter.ts'

/** The most that a request may cost on each older site, relative to the fresh one. */
const MAX_RATIOS = [1.5, 2]
/** Below this, CPU time is mostly noise, so a cheaper request is compared as if it had cost this much. */
const MIN_COMPARED_MS = 1

/** For each age, the samples of each round. */
export type SamplesByAge = Sample[][][]

interface Row {
  label: string
  costs: RequestCost[]
  ratios: number[]
  /** How much larger the answer is on each older site; at least 1. */
  growths: number[]
  /** The worst ratio, relative to its target. The target grows with the answer. */
  excess: number
}

const getLabel = ({ route, variant }: Sample): string => (variant ? `${route}, ${variant}` : route)
const mean = (values: readonly number[]): number => values.reduce((sum, value) => sum + value, 0) / values.length

/** Returns the median round's cost. A round may call a route several times, and then counts with its mean. */
function summarize(rounds: readonly Map<string, Sample[]>[], label: string): RequestCost {
  const calls = rounds.flatMap(round => (round.has(label) ? [round.get(label) as Sample[]] : []))
  const get = (key: keyof RequestCost) => median(calls.map(samples => mean(samples.map(sample => sample[key]))))
  return { cpuMs: get('cpuMs'), roundTrips: get('roundTrips'), bytes: get('bytes') }
}

function toRow(label: string, costs: RequestCost[]): Row {
  const [fresh, ...older] = costs as [RequestCost, ...RequestCost[]]
  const ratios = older.map(({ cpuMs }) => cpuMs / Math.max(fresh.cpuMs, MIN_COMPARED_MS))
  const growths = older.map(({ bytes }) => Math.max(1, bytes / Math.max(fresh.bytes, 1)))
  const excess = Math.max(...ratios.map((ratio, age) => ratio / (Number(MAX_RATIOS[age]) * Number(growths[age]))))
  return { label, costs, ratios, growths, excess }
}

const joinNumbers = (values: readonly number[]): string => values.map(formatBenchNumber).join(' / ')

/** Records a row for each route and variant, the worst first. Figures are of the sites from fresh to oldest. */
export function reportRoutes(engine: string, samplesByAge: SamplesByAge): void {
  const grouped = samplesByAge.map(rounds => rounds.map(samples => groupBy(samples, getLabel)))
  const labels = new Set(samplesByAge.flat(2).map(getLabel))
  const rows = [...labels].map(label =>
    toRow(
      label,
      grouped.map(rounds => summarize(rounds, label))
    )
  )
  for (const { label, costs, ratios, growths, excess } of rows.sort((a, b) => b.excess - a.excess)) {
    const [times, trips] = [costs.map(({ cpuMs }) => cpuMs), costs.map(({ roundTrips }) => Math.round(roundTrips))]
    const growth = growths.some(factor => factor >= 1.1) ? `, times the answer's ${joinNumbers(growths)}` : ''
    recordBenchResult(
      `${engine}: ${label}`,
      `${joinNumbers(ratios)} (${joinNumbers(times)} ms; ${joinNumbers(trips)} round trips)`,
      `at most ${joinNumbers(MAX_RATIOS)}${growth}`,
      excess <= 1
    )
  }
}
