import { findLongestStorageOutage, groupFileOperations } from '../checker/file-durability.ts'
import { median } from '../checker/statistics.ts'
import {
  createHostFreezeFault,
  createHostKillFault,
  createNetworkCutFault,
  createReleaseSwitchFault,
  createRollingRestartFault,
  type Fault
} from '../faults/index.ts'
import {
  countConnectedGlusterBricks,
  countUnhealedGlusterEntries,
  deleteWorkloadFiles,
  GLUSTER_HOSTS,
  type GlusterVolumeName,
  isNfsMounted,
  RUN_AS_NOBODY_ARGS,
  type RunningFileWorkload,
  startAssetFetchWorkload,
  startGlusterWorkload,
  startNfsWorkload,
  startPictureUploadWorkload,
  WEB_HOSTS,
  waitForGlusterVolumeHeal
} from '../probes/storage.ts'
import type { FaultImpactRecord } from '../report/result.ts'
import { type FaultInjectionOptions, orUndefined, type ScenarioContext } from '../runner/context.ts'
import { NEXT_RELEASE } from '../runner/lab.ts'
import type { LabScenario } from '../runner/scenario.ts'
import { CLUSTER_STATE_WAIT_TIMEOUT_MS } from '../runner/timeouts.ts'
import { checkFaultSurvived, checkScenarioGuarantees } from '../trials/common-checks.ts'
import { checkNoFileLost } from '../trials/file-checks.ts'
import type { FileOperationRecord } from '../workload/storage.ts'

/** The latency target for the list during any storage fault. The list is not on the shared storage. */
const LIST_LATENCY_TARGET_MS = 2_500
/**
 * The latency target for file operations when one of three bricks is lost. An unresponsive brick is dropped after
 * network.ping-timeout.
 */
const FILE_LATENCY_TARGET_MS = 6_000
/** The number of rounds of each single-brick fault, unless --times is given. */
const DEFAULT_ROUNDS = 2

/** One row of the report's table: a fault and the longest gaps in each of its rounds. */
interface FaultRow {
  name: string
  times: number
  writes: number[]
  reads: number[]
  pictures: number[]
  assets: number[]
  list: number[]
  healed: string
}

export const scenario: LabScenario = {
  number: '09',
  title: 'Shared storage: the web content and files on GlusterFS, and on NFS',
  source: 'The pgpool, PostgreSQL and GlusterFS document; NFS: the three Apache servers lab',
  async run(context) {
    const { settings } = context
    const { short = false } = settings
    const holdMs = 3_000
    const times = settings.times ?? (short ? 1 : DEFAULT_ROUNDS)
    const rows: FaultRow[] = []
    context.explain(
      'gluster01–03 store three copies of one volume. web01 and web02 mount it for their release and the customers’ uploads. nfs01 stores a single copy'
    )
    await orUndefined(
      context.waitFor('all mounts see all bricks', CLUSTER_STATE_WAIT_TIMEOUT_MS, async () => {
        const counts = await Promise.all(WEB_HOSTS.map(host => countConnectedGlusterBricks(context, host, 'replica')))
        return counts.every(count => count === GLUSTER_HOSTS.length)
      })
    )
    await deleteWorkloadFiles(context)
    const releases = await readRunningReleases(context)
    context.check(
      'both web servers run the release that was written once, to the volume',
      new Set(releases).size === 1 && releases[0] !== '',
      `${WEB_HOSTS.map((host, index) => `${host} ${releases[index] || 'nothing'}`).join(', ')}`
    )

    await context.startWorkload({ customers: 4 })
    const assets = startAssetFetchWorkload(context)
    const pictures = startPictureUploadWorkload(context)
    const replica = startGlusterWorkload(context, 'replica')
    const siteOperations = { assets: assets.operations, pictures: pictures.operations }
    await context.pause(3_000)

    const breakStorage = async (
      workload: RunningFileWorkload,
      volume: GlusterVolumeName,
      fault: Fault,
      options: FaultInjectionOptions
    ) => {
      const record = await context.runFault(fault, { holdMs, holdUntilServed: true, ...options })
      const healedMs = await waitForHealWhilePaused(context, workload, volume)
      await waitForFiles(context, pictures.operations)
      recordRound(context, rows, record, workload, siteOperations, healedMs)
      return record
    }
    /** Runs a fault of one brick of three, which may only cause a short delay. */
    const breakOneBrick = async (fault: Fault, options: FaultInjectionOptions) => {
      const records: FaultImpactRecord[] = []
      for (let round = 0; round < times; round += 1)
        records.push(await breakStorage(replica, 'replica', fault, options))
      checkFaultSurvived(context, records, { withinMs: LIST_LATENCY_TARGET_MS })
      checkFileOperationsResumed(context, records, replica.operations)
      checkFileOperationsResumed(context, records, pictures.operations, 'nobody who sends or looks at pictures')
      return records
    }

    if (!short) {
      context.predict('A brick is killed: its connections are closed, and the other two continue at once')
      await breakOneBrick(createHostKillFault('gluster02'), {
        explanation: 'The kernel closes the connections of a killed process, so no client has to wait for a timeout'
      })
    }
    context.predict(
      'A brick hangs: its connections stay open, and every file operation waits until the brick times out'
    )
    await breakOneBrick(createHostFreezeFault('gluster02'), {
      explanation:
        'network.ping-timeout is 1 s here. With the default of 42 s, every writer and reader would have been blocked that long'
    })
    if (!short) {
      context.predict('A brick is cut off from the network: file operations wait for the same timeout')
      await breakOneBrick(createNetworkCutFault('gluster03'), {
        explanation:
          'A mount cannot distinguish a network cut from a hang, and need not: it drops any brick that misses its ping'
      })
      context.predict('The server named in both mounts dies: it only supplied the list of bricks, so they keep working')
      await breakOneBrick(createHostKillFault('gluster01'), {
        explanation:
          'A mount asks one server for the list of bricks, and then talks to all of them. No file goes through that one server'
      })
      context.predict(
        'A web server starts while that server is down: the mount uses the next one (backup-volfile-servers)'
      )
      await checkStartWithoutBrick(context, replica, 'gluster01')
    }

    context.predict(
      'Two of three bricks die: the last copy could be stale, so reads and writes fail. Lists still work, because they are in the database'
    )
    const outage = await breakStorage(replica, 'replica', createHostKillFault('gluster02', 'gluster03'), {
      explanation:
        'With cluster.quorum-type auto, two of three must agree. File operations fail at once with ENOTCONN instead of blocking. Pages and style sheets are served; pictures are not'
    })
    checkFaultSurvived(context, outage, { withinMs: LIST_LATENCY_TARGET_MS })
    checkFileOperationsStopped(context, outage, replica.operations)
    checkPicturesUnavailable(context, outage, pictures.operations)

    await replica.end()
    checkNoFileLost(context, 'three copies', await replica.check())

    context.predict(
      'A release is deployed while customers shop and upload pictures: it is written once, the symlink is switched, and the servers restart one at a time'
    )
    const deployment = await context.runFault(createReleaseSwitchFault(NEXT_RELEASE, ...WEB_HOSTS), {
      holdMs: 1_000,
      holdUntilServed: true,
      duringFault: async () => {
        const runningReleases = await readRunningReleases(context)
        context.check(
          'both web servers run the new release',
          runningReleases.every(release => release === NEXT_RELEASE),
          runningReleases.join(', ')
        )
      },
      explanation:
        'A server keeps running the release that it started with, whose folder is retained. A rollback switches the same symlink'
    })
    recordRound(context, rows, deployment, undefined, siteOperations, undefined)
    checkFaultSurvived(context, deployment, { withinMs: LIST_LATENCY_TARGET_MS })

    if (!short) {
      context.explain('Repeat with an arbiter: two copies, and a third server that stores only file names')
      const arbiter = startGlusterWorkload(context, 'arbiter')
      await context.pause(2_000)
      context.predict('One of the two servers with a copy dies: the other and the arbiter are two of three')
      const dataBrickKill = await breakStorage(arbiter, 'arbiter', createHostKillFault('gluster01'), {
        variant: 'with an arbiter'
      })
      checkFileOperationsResumed(context, [dataBrickKill], arbiter.operations)
      context.predict('The arbiter dies: two copies are two of three')
      const arbiterKill = await breakStorage(arbiter, 'arbiter', createHostKillFault('gluster03'), {
        variant: 'the arbiter'
      })
      checkFileOperationsResumed(context, [arbiterKill], arbiter.operations)
      checkFaultSurvived(context, [dataBrickKill, arbiterKill], {
        withinMs: LIST_LATENCY_TARGET_MS,
        label: 'a brick’s death beside an arbiter'
      })
      await arbiter.end()
      checkNoFileLost(context, 'two copies and an arbiter', await arbiter.check())
      await checkArbiterStoresOnlyNames(context)
    }

    const isMounted = await isNfsMounted(context)
    context.explain(
      `NFS, with nfs01 as the only server. ${isMounted ? 'The web servers have mounted it' : 'This machine’s kernel has no NFS: files are written and read through libnfs, not through a mount'}`
    )
    const nfs = startNfsWorkload(context, isMounted)
    await context.pause(2_000)
    context.predict('nfs01 dies: there is no second server, so file operations fail')
    const nfsKill = await context.runFault(createHostKillFault('nfs01'), {
      holdMs,
      holdUntilServed: true,
      afterHeal: () => waitForFiles(context, nfs.operations),
      explanation:
        'One server is a single point of failure. After a restart it first waits for clients to reclaim their open files (Grace_Period)'
    })
    recordRound(context, rows, nfsKill, nfs, siteOperations, undefined)
    checkFaultSurvived(context, nfsKill, { withinMs: LIST_LATENCY_TARGET_MS })
    checkFileOperationsStopped(context, nfsKill, nfs.operations)
    await nfs.end()
    checkNoFileLost(context, 'NFS', await nfs.check(), isMounted)

    await Promise.all([assets.end(), pictures.end()])
    checkNoFileLost(context, 'pictures of items', await pictures.check())
    const failedAssets = assets.operations.filter(operation => operation.outcome !== 'ok')
    context.check(
      'whatever the storage does, a page’s style sheet is served: web servers have it in memory',
      assets.operations.length > 0 && failedAssets.length === 0,
      [
        `${failedAssets.length} of ${assets.operations.length} requests failed`,
        ...failedAssets.slice(0, 5).map(operation => describeFailure(context, operation))
      ].join('; ')
    )
    context.checkLatency(
      `whatever the storage does, nobody waits ${LIST_LATENCY_TARGET_MS / 1000} s for a page’s style sheet`,
      rows.every(row => row.assets.every(ms => ms < LIST_LATENCY_TARGET_MS)),
      rows.map(row => `${row.name}: ${Math.max(...row.assets)} ms`).join('; ')
    )
    await context.stopWorkload()
    await checkScenarioGuarantees(context)
    context.addTable(toTable(rows))
    for (const { name, writes } of rows)
      context.addMeasurement({ name: `${name}: longest gap of a writer`, unit: 'ms', values: writes })
  }
}

function describeFailure(context: ScenarioContext, { at, ms, error, outcome }: FileOperationRecord): string {
  const startMs = at - context.startedAt
  const fault = context.faults.find(({ atMs, untilMs }) => atMs <= startMs + ms && startMs <= untilMs)
  return `${error ?? outcome} after ${ms} ms, at ${(startMs / 1000).toFixed(1)} s (${fault?.name ?? 'no fault'})`
}

/** Returns the release that each web server runs, taken from its process's working directory. */
async function readRunningReleases(context: ScenarioContext): Promise<string[]> {
  const command = 'basename "$(readlink "/proc/$(pgrep -x -f "node .*dist/cli.js serve")/cwd")"'
  return Promise.all(
    WEB_HOSTS.map(async host => (await context.lab.exec(host, [...RUN_AS_NOBODY_ARGS, 'sh', '-c', command])).trim())
  )
}

function getLongestGapMs(
  operations: readonly FileOperationRecord[],
  kind: FileOperationRecord['what'],
  fromMs: number,
  toMs: number
): number {
  const tracks = groupFileOperations(operations.filter(operation => operation.what === kind))
  if (tracks.length === 0) return Number.POSITIVE_INFINITY
  return Math.max(
    ...tracks.map(track => findLongestStorageOutage(track.operations, fromMs, toMs)?.ms ?? Number.POSITIVE_INFINITY)
  )
}

/** Adds one round's gaps to the fault's row. For writers and readers, the longer gap of the two servers counts. */
function recordRound(
  context: ScenarioContext,
  rows: FaultRow[],
  record: FaultImpactRecord,
  workload: RunningFileWorkload | undefined,
  { assets, pictures }: Record<'assets' | 'pictures', readonly FileOperationRecord[]>,
  healedMs: number | undefined
): void {
  const [from, to] = [context.startedAt + record.atMs, context.startedAt + record.untilMs]
  let row = rows.find(({ name }) => name === record.name)
  if (!row) {
    row = { name: record.name, times: 0, writes: [], reads: [], pictures: [], assets: [], list: [], healed: '–' }
    rows.push(row)
  }
  row.times += 1
  row.assets.push(getLongestGapMs(assets, 'asset', from, to))
  row.list.push(record.longestGapMs ?? Number.POSITIVE_INFINITY)
  row.pictures.push(Math.max(getLongestGapMs(pictures, 'write', from, to), getLongestGapMs(pictures, 'read', from, to)))
  context.observe(
    `longest gap of a page’s style sheet ${row.assets.at(-1)} ms, of a customer’s pictures ${row.pictures.at(-1)} ms`
  )
  if (workload) {
    row.writes.push(getLongestGapMs(workload.operations, 'write', from, to))
    row.reads.push(getLongestGapMs(workload.operations, 'read', from, to))
    const failed = workload.operations.filter(
      operation => operation.outcome !== 'ok' && operation.at + operation.ms >= from && operation.at <= to
    )
    const errors = [...new Set(failed.map(({ what, error, outcome }) => `${what}: ${error ?? outcome}`))]
    context.observe(
      `longest gap of a writer ${row.writes.at(-1)} ms, of a reader ${row.reads.at(-1)} ms; ${failed.length} file operations failed${errors.length > 0 ? ` (${errors.join(', ')})` : ''}`
    )
  }
  if (healedMs !== undefined) {
    row.healed = `${Math.round(Math.max(healedMs, Number.parseInt(row.healed, 10) || 0))}`
    context.observe(`nothing left to heal ${healedMs} ms after the brick returned`)
  }
}

/**
 * Pauses the file workload while the volume heals. Every writer and reader succeeds once before and after, so that the
 * pause is not counted as a fault's gap.
 */
async function waitForHealWhilePaused(
  context: ScenarioContext,
  workload: RunningFileWorkload,
  volume: GlusterVolumeName
): Promise<number | undefined> {
  await waitForFiles(context, workload.operations)
  const healedMs = await workload.whilePaused(() => waitForGlusterVolumeHeal(context, volume))
  await waitForFiles(context, workload.operations)
  return healedMs
}

async function checkStartWithoutBrick(
  context: ScenarioContext,
  workload: RunningFileWorkload,
  deadHost: (typeof GLUSTER_HOSTS)[number]
): Promise<void> {
  let connectedBricks = 0
  const options = {
    variant: 'and web01 is started again meanwhile',
    holdUntilServed: true,
    duringFault: async () => {
      await createRollingRestartFault('web01').inject(context.lab)
      connectedBricks = await countConnectedGlusterBricks(context, 'web01', 'replica')
    }
  }
  // Pause the file workload: this fault's effect on files is already measured, and every new file would have to be
  // healed.
  const record = await workload.whilePaused(() => context.runFault(createHostKillFault(deadHost), options))
  await waitForHealWhilePaused(context, workload, 'replica')
  checkFaultSurvived(context, record, { withinMs: LIST_LATENCY_TARGET_MS })
  context.check(
    'a web server starts while the first server in its mount options is down',
    connectedBricks === GLUSTER_HOSTS.length - 1,
    `web01 in service, with ${connectedBricks} of ${GLUSTER_HOSTS.length} bricks`
  )
}

function checkFileOperationsResumed(
  context: ScenarioContext,
  records: readonly FaultImpactRecord[],
  operations: readonly FileOperationRecord[],
  subject = 'no writer and no reader of files'
): void {
  const [first] = records as [FaultImpactRecord]
  const gaps = records.map(({ atMs, untilMs }) => {
    const [from, to] = [context.startedAt + atMs, context.startedAt + untilMs]
    return Math.max(getLongestGapMs(operations, 'write', from, to), getLongestGapMs(operations, 'read', from, to))
  })
  const lastStruckAt = context.startedAt + Math.max(...records.map(({ struckMs }) => struckMs))
  const tracks = groupFileOperations(operations)
  const resumed = tracks.filter(track =>
    track.operations.some(operation => operation.outcome === 'ok' && operation.at > lastStruckAt)
  )
  context.check(
    `${first.name}: ${subject} stays blocked`,
    tracks.length > 0 && resumed.length === tracks.length,
    `${resumed.length} of ${tracks.length} writers and readers succeeded again`
  )
  context.checkLatency(
    `${first.name}: ${subject} waits ${FILE_LATENCY_TARGET_MS / 1000} s`,
    gaps.every(gap => gap < FILE_LATENCY_TARGET_MS),
    `${gaps.join(', ')} ms`
  )
}

/**
 * Checks that file operations end with an error during the fault instead of hanging or succeeding, and that they
 * succeed again afterwards.
 */
function checkFileOperationsStopped(
  context: ScenarioContext,
  record: FaultImpactRecord,
  operations: readonly FileOperationRecord[]
): void {
  // Skip the first second, in which operations in flight may still succeed.
  const [from, to] = [context.startedAt + record.struckMs + 1_000, context.startedAt + record.healingMs]
  const during = operations.filter(
    operation => operation.at + operation.ms >= from && operation.at + operation.ms <= to
  )
  const ok = during.filter(operation => operation.outcome === 'ok').length
  const after = operations.filter(operation => operation.outcome === 'ok' && operation.at > to).length
  context.check(
    `${record.name}: file operations fail during the fault and resume afterwards`,
    ok === 0 && during.length > 0 && after > 0,
    `meanwhile ${ok} of ${during.length} file operations succeeded; afterwards ${after}`
  )
}

/**
 * Checks that picture requests that fail during the fault get the application's own 503, not a timeout or another
 * error.
 */
function checkPicturesUnavailable(
  context: ScenarioContext,
  record: FaultImpactRecord,
  operations: readonly FileOperationRecord[]
): void {
  const [from, to] = [context.startedAt + record.struckMs, context.startedAt + record.healingMs]
  const ended = operations.filter(operation => operation.at + operation.ms >= from && operation.at + operation.ms <= to)
  const failed = ended.filter(operation => operation.outcome !== 'ok')
  const longest = Math.max(0, ...ended.map(({ ms }) => ms))
  context.check(
    `${record.name}: the site returns 503 for pictures`,
    failed.length > 0 && failed.every(({ error }) => error === '503'),
    `${failed.length} of ${ended.length} returned ${[...new Set(failed.map(({ error }) => error))].join(', ')}; the longest took ${longest} ms`
  )
}

/** Waits until every writer and reader has completed another operation successfully. */
async function waitForFiles(context: ScenarioContext, operations: readonly FileOperationRecord[]): Promise<void> {
  const since = Date.now()
  await orUndefined(
    context.waitFor('files are written and read again', 2 * CLUSTER_STATE_WAIT_TIMEOUT_MS, async () =>
      groupFileOperations(operations).every(track =>
        track.operations.some(operation => operation.outcome === 'ok' && operation.at > since)
      )
    )
  )
}

async function checkArbiterStoresOnlyNames(context: ScenarioContext): Promise<void> {
  const sizes = await Promise.all(
    GLUSTER_HOSTS.map(async host => {
      const command = 'cd /data/bricks/arbiter/measured && ls | wc -l && cat * | wc -c'
      const [files, bytes] = (await context.lab.exec(host, ['sh', '-c', command])).trim().split(/\s+/).map(Number)
      return { host, files, bytes }
    })
  )
  const [first, second, arbiter] = sizes
  context.check(
    'the arbiter stores every file name and no file content',
    arbiter?.bytes === 0 && arbiter.files === first?.files && first?.bytes === second?.bytes && (first?.bytes ?? 0) > 0,
    sizes.map(({ host, files, bytes }) => `${host} ${files} files, ${bytes} bytes`).join('; ')
  )
  const unhealed = await countUnhealedGlusterEntries(context, 'arbiter')
  context.check('at the end nothing is left to heal', unhealed === 0, `${unhealed ?? 'not all bricks respond'}`)
}

function toTable(rows: readonly FaultRow[]) {
  const formatSpread = (values: readonly number[]) => {
    const measured = values.filter(Number.isFinite)
    if (measured.length === 0) return '–'
    return measured.length === 1 ? `${measured[0]}` : `${Math.round(median(measured))} / ${Math.max(...measured)}`
  }
  return {
    title: 'The longest time without a file',
    note:
      'In milliseconds; median / worst if a fault was repeated. Each of two web servers runs a writer and a reader, at 50 ms intervals; the slower ' +
      'server counts. Measured from the fault, which lasts 5 s, until two seconds after it is healed. The last column is the time from then until ' +
      'nothing was left to heal and both web servers saw all three bricks, with the writers paused.',
    head: [
      'fault',
      'times',
      'a writer',
      'a reader',
      'a customer’s picture',
      'a page’s style sheet',
      'the list',
      'healed after'
    ],
    rows: rows.map(row => [
      row.name,
      row.times,
      formatSpread(row.writes),
      formatSpread(row.reads),
      formatSpread(row.pictures),
      formatSpread(row.assets),
      formatSpread(row.list),
      row.healed
    ])
  }
}
