import { checkReadConsistency, describeReadConsistency } from '../checker/reads.ts'
import { countListsWrittenViaManyHosts } from '../checker/statistics.ts'
import { checkWriteDurability } from '../checker/write-durability.ts'
import { diffGaleraConflictCounts, readGaleraConflictCounts } from '../probes/conflicts.ts'
import { orUndefined, type ScenarioContext } from '../runner/context.ts'
import type { LabHostName } from '../runner/network.ts'
import { WRITES_VIA_ALL_HOSTS_TIMEOUT_MS } from '../runner/timeouts.ts'
import { isWorkloadWriteKind } from '../workload/history.ts'

const WEB_SERVERS: readonly LabHostName[] = ['web01', 'web02']
const NODES: readonly LabHostName[] = ['mariadb01', 'mariadb02']
/** The number of customers who write to each list, with almost no pause. */
const CUSTOMERS_PER_LIST = 4
const LISTS = 3
const THINK_MS = 2
const MIN_WRITES = 1_500

/**
 * Checks concurrent writes to shared lists, without any fault. Every write increments the list's version, so Galera
 * rolls back one of two that arrive through different nodes at once. The web server retries it with the same
 * idempotency key.
 */
export async function runConcurrentWritersTrial(context: ScenarioContext): Promise<void> {
  context.predict(
    `No fault is injected. ${CUSTOMERS_PER_LIST} customers write on each of ${LISTS} lists through both web servers and both nodes. Galera rolls back one of two concurrent writes; the web server retries it, and the shopper does not notice`
  )
  const before = await readGaleraConflictCounts(context, NODES, WEB_SERVERS)
  const prefix = await context.startWorkload({
    customers: LISTS * CUSTOMERS_PER_LIST,
    perList: CUSTOMERS_PER_LIST,
    thinkMs: THINK_MS,
    probeEveryMs: 200
  })
  const getRequests = () => context.history.filter(request => request.who.startsWith(prefix))
  const countAcknowledged = () =>
    getRequests().filter(({ what, outcome }) => isWorkloadWriteKind(what) && outcome === 'ok').length
  const isDone = async () =>
    countAcknowledged() >= MIN_WRITES && countListsWrittenViaManyHosts(getRequests()).spread === LISTS
  await orUndefined(context.waitFor(`${MIN_WRITES} writes`, WRITES_VIA_ALL_HOSTS_TIMEOUT_MS, isDone, 500))
  await context.stopWorkload()
  const { certificationFailures, aborted, replayed, retries } = diffGaleraConflictCounts(
    before,
    await readGaleraConflictCounts(context, NODES, WEB_SERVERS)
  )

  const history = getRequests()
  const { spread } = countListsWrittenViaManyHosts(history)
  context.check(
    'several customers wrote on each list, through both web servers and both database nodes',
    spread === LISTS && countAcknowledged() >= MIN_WRITES,
    `${countAcknowledged()} writes acknowledged, ${spread} of ${LISTS} lists written by several through both servers and nodes`
  )
  // A transaction that is aborted during certification appears in both counters.
  const conflicts = Math.max(certificationFailures, aborted)
  const retriesByCause = Object.entries(retries)
  const retried = retriesByCause.reduce((sum, [, count]) => sum + count, 0)
  const failed = history.filter(({ outcome }) => outcome !== 'ok').length
  context.addMeasurement({
    name: 'conflicts of several writers on one list',
    unit: `of ${countAcknowledged()} writes`,
    values: [conflicts]
  })
  // A node may abort a no-op transaction just as the web server rolls it back. That one is not retried, so the counts
  // need not match.
  context.check(
    'no conflict between the nodes reaches a shopper: the writes are retried',
    failed === 0 && (conflicts === 0 || retried + replayed > 0),
    `${conflicts} conflicts at least (${certificationFailures} rejected at commit, ${aborted} aborted earlier), ${replayed} replayed by the node, ` +
      `${retried} retried by the web servers (${retriesByCause.map(([cause, count]) => `${cause}: ${count}`).join(', ') || 'none'}), ${failed} requests failed`
  )
  const { ledger, verdict, evidence } = checkWriteDurability(history)
  const reads = checkReadConsistency(history)
  context.checkInvariant(
    'every concurrent write is applied exactly once, and every read is correct',
    verdict === 'good' && ledger.unknown === 0 && reads.wrong === 0,
    `${describeReadConsistency(reads)}; ${[...evidence, ...reads.examples].join('; ')}`
  )
}
