import type { ChildProcess } from 'node:child_process'
import { createInterface } from 'node:readline'
import type { Readable } from 'node:stream'
import { setTimeout as sleep } from 'node:timers/promises'
import { checkFileDurability, type FileDurabilityReport, type HashesByFileName } from '../checker/file-durability.ts'
import { orUndefined, type ScenarioContext } from '../runner/context.ts'
import { LAB_HOST_POLL_INTERVAL_MS } from '../runner/lab.ts'
import type { LabHostName } from '../runner/network.ts'
import {
  CLUSTER_STATE_WAIT_TIMEOUT_MS,
  LAB_FILE_CLEANUP_TIMEOUT_MS,
  WORKLOAD_END_TIMEOUT_MS
} from '../runner/timeouts.ts'
import { awaitOrUndefinedOnTimeout } from '../runner/waiting.ts'
import type { PictureWorkloadOptions } from '../workload/pictures.ts'
import type { FileOperationRecord, StorageWorkloadOptions } from '../workload/storage.ts'

export const GLUSTER_HOSTS = ['gluster01', 'gluster02', 'gluster03'] as const
export const WEB_HOSTS = ['web01', 'web02'] as const
/**
 * Maps the lab's name for each GlusterFS volume to its real name, which is also its folder under /srv on the web
 * servers.
 */
const VOLUMES = { replica: 'web', arbiter: 'arbiter' } as const
export type GlusterVolumeName = keyof typeof VOLUMES

/** The interval between the operations of each writer and reader. */
const FILE_INTERVAL_MS = 50
const WORKER_RESTART_DELAY_MS = 300
/** The number of messages replayed to a restarted worker, so that its reader has files to read. */
const REPLAYED_MESSAGES = 200

/** A running workload that writes and reads files through both web servers. */
export interface RunningFileWorkload {
  operations: FileOperationRecord[]
  /** Pauses all writers and readers while `action` runs. */
  whilePaused<T>(action: () => Promise<T>): Promise<T>
  /** Stops the workers, and resolves when they have finished their current operation. */
  end(): Promise<void>
  /** Reads every file through each web server and compares it with the recorded writes. Call it after `end`. */
  check(): Promise<FileDurabilityReport>
}

/**
 * Starts a writer and a reader on each web server, each running every 50 ms. A reader reads the files acknowledged to
 * the other server's writer, immediately and again later.
 */
export function startGlusterWorkload(context: ScenarioContext, storage: GlusterVolumeName): RunningFileWorkload {
  return startFileWorkload(context, storage, `/srv/${VOLUMES[storage]}/measured`)
}

/**
 * Starts the file workload on the NFS server: through the web servers' mounts if the kernel supports NFS, otherwise
 * through libnfs.
 */
export function startNfsWorkload(context: ScenarioContext, isMounted: boolean): RunningFileWorkload {
  return startFileWorkload(context, 'nfs', isMounted ? '/srv/nfs' : `nfs://${context.lab.address('nfs01')}/export`)
}

export async function isNfsMounted(context: ScenarioContext): Promise<boolean> {
  for (const host of WEB_HOSTS) {
    const matches = await context.lab.exec(host, ['grep', '-c', ' /srv/nfs nfs4 ', '/proc/mounts']).catch(() => '')
    if (matches === '') return false
  }
  return true
}

function startFileWorkload(
  context: ScenarioContext,
  storage: GlusterVolumeName | 'nfs',
  where: string
): RunningFileWorkload {
  const operations: FileOperationRecord[] = []
  const workers: ReturnType<typeof startWorker>[] = WEB_HOSTS.map((host, index) =>
    startWorker(context, host, 'storage', { storage, host, where, everyMs: FILE_INTERVAL_MS }, operation => {
      operations.push(operation)
      if (operation.what === 'write' && operation.outcome === 'ok') workers[1 - index]?.send({ name: operation.name })
    })
  )
  const end = async () => void (await Promise.all(workers.map(worker => worker.end())))
  context.addCleanup(`files on ${storage}`, end)
  const broadcast = (message: unknown) => workers.map(worker => worker.send(message))
  return {
    operations,
    async whilePaused(action) {
      broadcast({ rests: true })
      try {
        return await action()
      } finally {
        broadcast({ rests: false })
      }
    },
    end,
    async check() {
      const hashesByHost = await Promise.all(
        WEB_HOSTS.map(async host => [host, await readFileHashes(context, host, where)] as const)
      )
      return checkFileDurability(operations, new Map(hashesByHost))
    }
  }
}

/** The interval between picture uploads. */
const PICTURE_INTERVAL_MS = 400

/**
 * Starts a customer who uploads pictures through the site and downloads each again.
 * @param servers the URLs to download from, by name. Defaults to both web servers
 */
export function startPictureUploadWorkload(
  context: ScenarioContext,
  servers = Object.fromEntries(WEB_HOSTS.map(host => [host, `http://${context.lab.address(host)}:5000`]))
): Omit<RunningFileWorkload, 'whilePaused'> {
  const operations: FileOperationRecord[] = []
  const options: PictureWorkloadOptions = {
    site: context.lab.site,
    run: context.runId,
    servers,
    everyMs: PICTURE_INTERVAL_MS
  }
  const { end } = startWorker(context, 'client', 'pictures', options, operation => operations.push(operation))
  context.addCleanup('pictures', end)
  return {
    operations,
    end,
    async check() {
      const finalReads = operations.filter(
        operation => operation.what === 'final' && (operation.outcome === 'ok' || operation.outcome === 'wrong')
      )
      const hashesByHost = Object.keys(servers).map(host => {
        const hostReads = finalReads.filter(operation => operation.host === host)
        return [
          host,
          new Map(hostReads.map(({ name = '', outcome }) => [name, outcome === 'ok' ? name : outcome]))
        ] as const
      })
      return checkFileDurability(operations, new Map(hashesByHost))
    }
  }
}

/** Starts a reader that keeps fetching a page's style sheet through the site, as browsers do. */
export function startAssetFetchWorkload(context: ScenarioContext): Pick<RunningFileWorkload, 'operations' | 'end'> {
  const operations: FileOperationRecord[] = []
  const options = { storage: 'site', host: 'client', where: context.lab.site, everyMs: FILE_INTERVAL_MS }
  const { end } = startWorker(context, 'client', 'storage', options, operation => operations.push(operation))
  context.addCleanup('assets', end)
  return { operations, end }
}

/** Starts a workload script on a host, and restarts it when the host restarts, as in a deployment. */
function startWorker(
  context: ScenarioContext,
  host: LabHostName,
  script: 'storage' | 'pictures',
  options: StorageWorkloadOptions | PictureWorkloadOptions,
  onOperation: (operation: FileOperationRecord) => void
) {
  const sentMessages: string[] = []
  let isStopped = false
  let stderr = ''
  let child: ChildProcess
  const start = () => {
    child = context.lab.spawnOnHost(host, ['node', `/lab/workload/${script}.ts`, JSON.stringify(options)], 'nobody')
    child.stderr?.on('data', chunk => {
      stderr += chunk
    })
    child.stdin?.on('error', () => undefined)
    child.stdin?.write(sentMessages.slice(-REPLAYED_MESSAGES).join(''))
    createInterface({ input: child.stdout as Readable }).on('line', text => {
      const operation = parseFileOperation(text)
      if (!operation) return
      context.files.push(operation)
      onOperation(operation)
    })
  }
  const ended = (async () => {
    for (;;) {
      start()
      const code = await new Promise<number | null>(resolve => child.on('close', resolve))
      if (isStopped) return code
      await sleep(WORKER_RESTART_DELAY_MS)
      if (isStopped) return 0
    }
  })()
  return {
    send(message: unknown) {
      const text = `${JSON.stringify(message)}\n`
      sentMessages.push(text)
      if (child.stdin?.writable) child.stdin.write(text)
    },
    async end() {
      if (isStopped) return
      isStopped = true
      child.stdin?.end()
      const code = await awaitOrUndefinedOnTimeout(WORKLOAD_END_TIMEOUT_MS, ended)
      if (code === undefined) child.kill('SIGKILL')
      if (code !== 0) throw new Error(`files through ${host}: ${stderr.trim().slice(-500) || (code ?? 'timed out')}`)
    }
  }
}

/** Returns undefined for a line that was truncated because its host died. */
function parseFileOperation(text: string): FileOperationRecord | undefined {
  try {
    return JSON.parse(text) as FileOperationRecord
  } catch {
    return undefined
  }
}

/** A command prefix that runs as `nobody`, like the application. An NFS server maps root to an anonymous user. */
export const RUN_AS_NOBODY_ARGS = ['setpriv', '--reuid=nobody', '--regid=nogroup', '--clear-groups']

/**
 * Builds a script that prints each file's hash and name. Each command is retried, and the script fails if it keeps
 * failing: a server that has just started may refuse to open a file, which must not be mistaken for corrupted content.
 */
const buildNfsListingScript = (where: string) => `set -e
  whole=$(mktemp)
  again() { for n in 1 2 3 4 5 6 7 8 9 10; do "$@" >"$whole" && return; sleep 1; done; return 1; }
  again nfs-ls '${where}?version=4'
  names=$(awk 'length($NF) == 64 && $NF !~ /[^0-9a-f]/ { print $NF }' "$whole")
  for name in $names; do
    again nfs-cat "${where}/$name?version=4"
    echo "$(sha256sum <"$whole" | cut -d' ' -f1) $name"
  done
  rm "$whole"`

/** Returns each file's content hash as the host sees it. Skips incomplete files, whose names start with a dot. */
async function readFileHashes(context: ScenarioContext, host: LabHostName, where: string): Promise<HashesByFileName> {
  const command = where.startsWith('nfs:')
    ? buildNfsListingScript(where)
    : `cd ${where} && find . -maxdepth 1 -type f -regex '\\./[0-9a-f]*' -printf '%P\\0' | xargs -0r -n 100 -P 4 sha256sum`
  const output = await context.lab.exec(host, [...RUN_AS_NOBODY_ARGS, 'sh', '-c', command], {
    timeoutMs: 5 * CLUSTER_STATE_WAIT_TIMEOUT_MS
  })
  return new Map(
    output
      .split('\n')
      .filter(Boolean)
      .map(line => line.split(/\s+/) as [string, string])
      .map(([hash, name]) => [name, hash])
  )
}

/** Deletes the files of earlier runs, so that the folders contain only this run's files. */
export async function deleteWorkloadFiles(context: ScenarioContext): Promise<void> {
  const volumes = Object.values(VOLUMES).map(volume => `/srv/${volume}/measured`)
  const empty = (host: LabHostName, folders: string[]) =>
    context.lab.exec(host, ['find', ...folders, '-mindepth', '1', '-delete'], {
      timeoutMs: LAB_FILE_CLEANUP_TIMEOUT_MS
    })
  await Promise.all([empty('web01', volumes), empty('nfs01', ['/export'])])
}

/**
 * Counts the entries that still have to be healed on all bricks. Returns undefined unless every brick reports a count.
 */
export async function countUnhealedGlusterEntries(
  context: ScenarioContext,
  storage: GlusterVolumeName
): Promise<number | undefined> {
  const healthyHost = await findHealthyStorageHost(context)
  if (!healthyHost) return undefined
  const countEntries = async (...args: string[]) => {
    const output = await context.lab
      .exec(healthyHost, ['gluster', 'volume', 'heal', VOLUMES[storage], ...args])
      .catch(() => '')
    const counts = [...output.matchAll(/Number of entries: (\d+)$/gm)].map(([, count]) => Number(count))
    return counts.length === GLUSTER_HOSTS.length ? counts.reduce((sum, count) => sum + count, 0) : undefined
  }
  // `info` locks each entry that it inspects and would slow the heal, so run it only once the bricks' own counts are 0.
  const counted = await countEntries('statistics', 'heal-count')
  return counted === 0 ? countEntries('info') : counted
}

async function findHealthyStorageHost(context: ScenarioContext): Promise<LabHostName | undefined> {
  for (const host of GLUSTER_HOSTS) if (await context.lab.isHealthy(host)) return host
  return undefined
}

/** Returns the number of bricks that a web server's mount reports as connected. */
export async function countConnectedGlusterBricks(
  context: ScenarioContext,
  host: LabHostName,
  storage: GlusterVolumeName
): Promise<number> {
  const volume = VOLUMES[storage]
  const command = `cat /srv/${volume}/.meta/graphs/active/${volume}-client-*/private | grep -c '^connected = 1'`
  return Number((await context.lab.exec(host, ['sh', '-c', command]).catch(() => '0')).trim())
}

/**
 * Waits until both web servers see all three bricks and no entry needs healing.
 * @returns the wait in milliseconds, or undefined on timeout
 */
export async function waitForGlusterVolumeHeal(
  context: ScenarioContext,
  storage: GlusterVolumeName
): Promise<number | undefined> {
  return orUndefined(
    context.waitFor(
      `${storage}: nothing left to heal`,
      3 * CLUSTER_STATE_WAIT_TIMEOUT_MS,
      async () => {
        for (const host of WEB_HOSTS)
          if ((await countConnectedGlusterBricks(context, host, storage)) < GLUSTER_HOSTS.length) return false
        return (await countUnhealedGlusterEntries(context, storage)) === 0
      },
      LAB_HOST_POLL_INTERVAL_MS
    )
  )
}
