import { checkLedger } from '../checker/ledger.ts'
import { checkReads, describeReads } from '../checker/reads.ts'
import { countSpreadLists } from '../checker/statistics.ts'
import { readConflicts, subtractConflicts } from '../probes/conflicts.ts'
import { ifReached, type Stage } from '../runner/context.ts'
import type { Host } from '../runner/network.ts'
import { WRITES_SPREAD } from '../runner/timeouts.ts'
import { isWrite } from '../workload/history.ts'

const WEBS: readonly Host[] = ['web01', 'web02']
const NODES: readonly Host[] = ['mariadb01', 'mariadb02']
/** So many write on each list, and hardly pause. */
const PER_LIST = 4
const LISTS = 3
const THINK_MS = 2
const WRITES = 1_500

/**
 * Nothing is broken: several people write on a list as fast as they can. Each write raises the list's version, so Galera takes back
 * one of two that come through both nodes at once; it is run again under its key.
 */
export async function writeTogether(stage: Stage): Promise<void> {
  stage.predict(
    `Nothing breaks, and ${PER_LIST} customers write on each of ${LISTS} lists through both web servers and both nodes. Of two writes at once Galera takes one back; the web server runs it again, and the shopper does not notice`
  )
  const before = await readConflicts(stage, NODES, WEBS)
  const prefix = await stage.startWorkload({
    customers: LISTS * PER_LIST,
    perList: PER_LIST,
    thinkMs: THINK_MS,
    probeEveryMs: 200
  })
  const lines = () => stage.history.filter(line => line.who.startsWith(prefix))
  const countDone = () => lines().filter(({ what, outcome }) => isWrite(what) && outcome === 'ok').length
  const isDone = async () => countDone() >= WRITES && countSpreadLists(lines()).spread === LISTS
  await ifReached(stage.waitFor(`${WRITES} writes`, WRITES_SPREAD, isDone, 500))
  await stage.stopWorkload()
  const { refused, aborted, replayed, retries } = subtractConflicts(before, await readConflicts(stage, NODES, WEBS))

  const history = lines()
  const { spread } = countSpreadLists(history)
  stage.claim(
    'several customers wrote on each list, through both web servers and both database nodes',
    spread === LISTS && countDone() >= WRITES,
    `${countDone()} writes acknowledged, ${spread} of ${LISTS} lists written by several through both servers and nodes`
  )
  // One that is taken back while it is being certified is counted as both.
  const conflicts = Math.max(refused, aborted)
  const again = Object.entries(retries)
  const retried = again.reduce((sum, [, count]) => sum + count, 0)
  const failed = history.filter(({ outcome }) => outcome !== 'ok').length
  stage.figure({
    name: 'conflicts of several writers on one list',
    unit: `of ${countDone()} writes`,
    values: [conflicts]
  })
  // A change that comes to nothing may be taken back by a node as the web server calls it off: that one is not run again.
  stage.claim(
    'no conflict between the nodes reaches a shopper: they are run again',
    failed === 0 && (conflicts === 0 || retried + replayed > 0),
    `${conflicts} conflicts at least (${refused} refused at commit, ${aborted} taken back before), ${replayed} replayed by the node, ` +
      `${retried} run again by the web servers (${again.map(([cause, count]) => `${cause}: ${count}`).join(', ') || 'none'}), ${failed} requests failed`
  )
  const { ledger, verdict, evidence } = checkLedger(history)
  const reads = checkReads(history)
  stage.promise(
    'what they wrote is on their lists, all of it once, whenever these are read',
    verdict === 'good' && ledger.unknown === 0 && reads.wrong === 0,
    `${describeReads(reads)}; ${[...evidence, ...reads.examples].join('; ')}`
  )
}
