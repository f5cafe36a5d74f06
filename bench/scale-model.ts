/** The model of a shopper's week, which turns measured costs into capacity. docs/sizing.md states its assumptions. */
import { availableParallelism, cpus } from 'node:os'

export const BENCH_ITEMS_PER_LIST = 20
/** The number of items that a shopper is assumed to add, tick and finally clear in a week. */
export const ASSUMED_ITEMS_PER_WEEK = 15
const CHANGES_PER_WEEK = 2 * ASSUMED_ITEMS_PER_WEEK + 1
const VISITS_PER_WEEK = 10
/** The time for which a list is visible. A hidden page closes its stream. */
const STREAM_MINUTES_PER_WEEK = 60
/** The average time after which the server ends a stream, and the browser reconnects. */
const STREAM_LIFETIME_MINUTES = 5
/** The open pages, other than the author's, that refresh after a change. */
const OTHER_OPEN_PAGES = 1
const SUGGESTIONS_PER_ITEM = 3
/** The time for which changes are stored before they are pruned: a year. */
const RETENTION_WEEKS = 52

/** The share of a week's load that falls in its busiest hour, and the CPU utilisation allowed in that hour. */
const PEAK_HOUR_SHARE = 0.05
const MAX_CPU_UTILISATION = 0.5

export type BenchOperationName =
  | 'page'
  | 'suggestion'
  | 'add'
  | 'tick'
  | 'clear'
  | 'streamOpen'
  | 'streamMinute'
  | 'login'

const WEEK: { label: string; operation: BenchOperationName; count: number }[] = [
  { label: 'open the list', operation: 'page', count: VISITS_PER_WEEK },
  { label: 'fetch suggestions', operation: 'suggestion', count: SUGGESTIONS_PER_ITEM * ASSUMED_ITEMS_PER_WEEK },
  { label: 'add an item', operation: 'add', count: ASSUMED_ITEMS_PER_WEEK },
  { label: 'tick an item', operation: 'tick', count: ASSUMED_ITEMS_PER_WEEK },
  { label: 'clear the ticked items', operation: 'clear', count: 1 },
  // A refresh fetches the same page as opening the list.
  { label: 'refresh after a change', operation: 'page', count: CHANGES_PER_WEEK * (1 + OTHER_OPEN_PAGES) },
  {
    label: 'open an event stream',
    operation: 'streamOpen',
    count: VISITS_PER_WEEK + STREAM_MINUTES_PER_WEEK / STREAM_LIFETIME_MINUTES
  },
  { label: 'keep a stream open for a minute', operation: 'streamMinute', count: STREAM_MINUTES_PER_WEEK },
  { label: 'log in', operation: 'login', count: 0.25 }
]

export interface OperationCpuCost {
  webMs: number
  /** NaN if the database runs on another machine. */
  databaseMs: number
}

/** Disk space in bytes, including indexes. An account includes its list and one session. */
export type DiskBytesPerRow = Record<'account' | 'item' | 'change', number>

export interface DatabaseSizingResult {
  engine: string
  sizes: DiskBytesPerRow
  getCost(operation: BenchOperationName): OperationCpuCost
}

const formatMs = (value: number) => (Number.isNaN(value) ? '–' : value.toFixed(2))
const formatRounded = (value: number) =>
  Number.isFinite(value) ? value.toLocaleString('en', { maximumSignificantDigits: 2 }) : '–'
const formatRow = (...cells: (string | number)[]) => `| ${cells.join(' | ')} |`

const getBytesPerShopper = ({ account, item, change }: DiskBytesPerRow): number =>
  account + BENCH_ITEMS_PER_LIST * item + RETENTION_WEEKS * CHANGES_PER_WEEK * change

/** Formats the results as Markdown: one table, followed by the conditions of the measurement. */
export function formatServerSizingTable(
  results: DatabaseSizingResult[],
  size: Record<'accounts' | 'items' | 'streams', number>
): string {
  const columns = results.flatMap(({ engine, getCost, sizes }) => [
    { title: `${engine}: web server`, getMs: (operation: BenchOperationName) => getCost(operation).webMs, disk: '' },
    {
      title: `${engine}: database`,
      getMs: (operation: BenchOperationName) => getCost(operation).databaseMs,
      disk: formatRounded(getBytesPerShopper(sizes) / 1e6)
    }
  ])
  const weekMs = columns.map(({ getMs }) =>
    WEEK.reduce((sum, { operation, count }) => sum + count * getMs(operation), 0)
  )
  const shoppersPerCpu = weekMs.map(ms => (MAX_CPU_UTILISATION * 3_600_000) / (PEAK_HOUR_SHARE * ms))
  const [accounts, items, streams] = [size.accounts, size.items, size.streams].map(n => n.toLocaleString('en'))
  return [
    formatRow('CPU time, ms', 'times a week', ...columns.map(({ title }) => title)),
    `|${'---|'.repeat(columns.length + 2)}`,
    ...WEEK.map(({ label, operation, count }) =>
      formatRow(label, count, ...columns.map(({ getMs }) => formatMs(getMs(operation))))
    ),
    formatRow("a shopper's week", '', ...weekMs.map(formatRounded)),
    formatRow('**shoppers per CPU core**', '', ...shoppersPerCpu.map(formatRounded)),
    formatRow('**disk per shopper after a year, MB**', '', ...columns.map(({ disk }) => disk)),
    '',
    `Measured with ${accounts} other accounts, ${items} items and ${streams} open streams, on ${availableParallelism()} cores (${cpus()[0]?.model.trim()}) with Node ${process.versions.node}.`
  ].join('\n')
}
