import { sumMetricByLabel } from '../checker/metrics.ts'
import { checkReadConsistency, describeReadConsistency } from '../checker/reads.ts'
import { measureSessionContinuity, quantile } from '../checker/statistics.ts'
import { checkWriteDurability } from '../checker/write-durability.ts'
import type { ScenarioContext } from '../runner/context.ts'
import type { LabHostName } from '../runner/network.ts'
import { WRITES_VIA_ALL_HOSTS_TIMEOUT_MS } from '../runner/timeouts.ts'
import type { RequestRecord } from '../workload/history.ts'
import { checkChangeLogsOnAllNodes, checkEnoughItemsToVerify } from './common-checks.ts'

/**
 * The CAUSAL_READS setting of each turn. Both settings run twice in mirrored order, so that drift in the machine's
 * speed affects them equally.
 */
const ORDER = ['off', 'on', 'on', 'off'] as const
/**
 * The warm-up time of each turn, for which the web servers restart. Reads during this time are checked, but their
 * latency is ignored.
 */
const WARM_UP_MS = 5_000
const MEASURE_MS = 10_000
/**
 * The minimum number of reads through a different web server than the last write. On a slow machine, the workload
 * continues until it is reached.
 */
const MIN_CROSS_SERVER_READS = 100
/** A short think time, because stale reads happen immediately after a write is acknowledged. */
const THINK_MS = 30
/**
 * Without causal reads, a final read can be stale too, and the last write would count as lost. So it waits far longer
 * than any condition makes a node lag.
 */
const CATCH_UP_MS = 2_000
const PAGE_COUNT_DURATION_MS = 8_000
const WEB_SERVERS: readonly LabHostName[] = ['web01', 'web02']
const CUSTOMERS = 6

type CausalReadsSetting = (typeof ORDER)[number]

/** A condition, such as replication lag, under which reads are compared with causal reads on and off. */
export interface StaleReadTrialCondition {
  name: string
  begin?(context: ScenarioContext): Promise<void>
  end?(context: ScenarioContext): Promise<void>
}

interface SettingResult {
  condition: string
  setting: CausalReadsSetting
  history: RequestRecord[]
  /** The durations of the list reads after warm-up, in milliseconds. */
  readLatencies: number[]
}

/**
 * Runs the same workload with CAUSAL_READS on and off under each condition, and reports stale reads and read latency.
 */
export async function compareCausalReadsOnAndOff(
  context: ScenarioContext,
  mechanism: string,
  nodes: readonly LabHostName[],
  conditions: readonly StaleReadTrialCondition[]
): Promise<void> {
  context.explain(
    `A read just after a write, often on another node: how often does it miss the write? ${mechanism}: off and on in turn (CAUSAL_READS)`
  )
  const results: SettingResult[] = []
  for (const { name, begin, end } of conditions) {
    context.predict(`${name}: when on, reads are slower but never stale; when off, some may be stale`)
    const resultsBySetting = new Map<CausalReadsSetting, SettingResult>()
    await begin?.(context)
    try {
      for (const setting of ORDER) {
        const result = resultsBySetting.get(setting) ?? { condition: name, setting, history: [], readLatencies: [] }
        resultsBySetting.set(setting, result)
        await runWorkloadTurn(context, result)
      }
    } finally {
      await end?.(context)
      await context.lab.reconfigure({ CAUSAL_READS: 'on' }, ['web01', 'web02'])
    }
    results.push(...resultsBySetting.values())
  }
  await checkCausalReadsPerPage(context)

  await checkChangeLogsOnAllNodes(context)
  for (const { condition, setting, history } of results) {
    const { ledger, verdict } = checkWriteDurability(history)
    const reads = checkReadConsistency(history)
    const title = `${condition}, ${setting}`
    context.checkInvariant(
      `${title}: nothing acknowledged is lost`,
      verdict === 'good',
      `${ledger.acknowledged} acknowledged, ${ledger.lost} lost`
    )
    checkEnoughItemsToVerify(context, history, `${title}: `)
    const evidence = `${describeReadConsistency(reads)}, ${reads.otherServer} of them through another web server. ${reads.examples.join('; ')}`
    if (setting === 'off') {
      context.observe(`${title}: ${evidence}`)
    } else {
      context.checkInvariant(
        `${title}: no list misses a write that was acknowledged before`,
        reads.wrong === 0 && reads.otherServer > MIN_CROSS_SERVER_READS,
        evidence
      )
    }
    const servingNodes = new Set(history.flatMap(request => (request.what === 'read' ? (request.node ?? []) : [])))
    context.observe(`${title}: reads were served by ${[...servingNodes].sort().join(', ')} of ${nodes.join(', ')}`)
  }
  context.addTable({
    title: 'Stale reads, both ways',
    note: `${CUSTOMERS} customers read their list immediately after each write, through two web servers. The setting is off (the control run) or on, in the order off, on, on, off, for ${(WARM_UP_MS + MEASURE_MS) / 1000} s each. All hosts run on one machine, where a node catches up within a millisecond or two; a real network takes longer. A count of 0 does not prove that stale reads are impossible.`,
    head: [
      '',
      mechanism,
      'reads after a write',
      'through another web server',
      'stale',
      'share',
      'logins repeated',
      'read, median ms',
      'read, p99 ms'
    ],
    rows: results.map(({ condition, setting, history, readLatencies }) => {
      const { checked, otherServer, kinds } = checkReadConsistency(history)
      const { stale = 0 } = kinds
      return [
        condition,
        setting,
        checked,
        otherServer,
        stale,
        `${((100 * stale) / Math.max(1, checked)).toFixed(2)} %`,
        measureSessionContinuity(history).repeatedLogins,
        quantile(readLatencies, 0.5),
        quantile(readLatencies, 0.99)
      ]
    })
  })
}

/** Checks that a page makes exactly one causal read. Only the probe runs, because writes make reads of their own. */
async function checkCausalReadsPerPage(context: ScenarioContext): Promise<void> {
  context.predict('A page reads the session, then the list, and waits for earlier writes only once, on the first read')
  /** Reads both counters from one scrape, so that only requests in flight can be in one and not in the other. */
  const readCounts = async () => {
    const counts = { reads: 0, pages: 0 }
    for (const host of WEB_SERVERS) {
      const { body } = await context.lab.get('/metrics', {
        host: `${context.lab.address(host)}:5000`,
        accept: 'text/plain'
      })
      for (const count of sumMetricByLabel(body, 'carrinho_causal_reads_total', 'server').values())
        counts.reads += count
      counts.pages +=
        sumMetricByLabel(body, 'carrinho_http_request_duration_seconds_count', 'route').get('/carrinho/') ?? 0
    }
    return counts
  }
  await context.startWorkload({ customers: 0, probeEveryMs: 20 })
  const before = await readCounts()
  await context.pause(PAGE_COUNT_DURATION_MS)
  const after = await readCounts()
  await context.stopWorkload()
  const [reads, pages] = [after.reads - before.reads, after.pages - before.pages]
  const perPage = Math.round((100 * reads) / pages) / 100
  context.addMeasurement({ name: 'causal reads of a page', unit: 'of two reads', values: [perPage] })
  context.check(
    'a page waits once, not with each of its reads',
    perPage > 0.9 && perPage < 1.1,
    `${reads} causal reads of ${pages} pages, ${perPage} a page`
  )
}

async function runWorkloadTurn(context: ScenarioContext, result: SettingResult): Promise<void> {
  await context.lab.reconfigure({ CAUSAL_READS: result.setting }, ['web01', 'web02'])
  await context.pause(2_000)
  const prefix = await context.startWorkload({
    customers: CUSTOMERS,
    thinkMs: THINK_MS,
    probeEveryMs: 200,
    finalReadDelayMs: result.setting === 'off' ? CATCH_UP_MS : 0
  })
  const warmAt = Date.now() + WARM_UP_MS
  const getRequests = () => context.history.filter(request => request.who.startsWith(prefix))
  await context.pause(WARM_UP_MS + MEASURE_MS)
  const hasEnoughReads = async () => checkReadConsistency(getRequests()).otherServer > MIN_CROSS_SERVER_READS
  await context.waitFor('enough reads through another web server', WRITES_VIA_ALL_HOSTS_TIMEOUT_MS, hasEnoughReads)
  await context.stopWorkload()
  const history = getRequests()
  result.history.push(...history)
  const reads = history.filter(request => request.what === 'read' && request.outcome === 'ok' && request.at >= warmAt)
  result.readLatencies.push(...reads.map(request => request.ms))
}
