import type { ChildProcess } from 'node:child_process'
import { createInterface } from 'node:readline'
import type { Readable } from 'node:stream'
import { setTimeout as sleep } from 'node:timers/promises'
import { checkFileLedger, type FileHashes, type FileLedger } from '../checker/files.ts'
import { orUndefined, type ScenarioContext } from '../runner/context.ts'
import { HOST_POLL_INTERVAL_MS } from '../runner/lab.ts'
import type { Host } from '../runner/network.ts'
import { STATE_TIMEOUT_MS, STORAGE_CLEANUP_TIMEOUT_MS, WORKLOAD_END_TIMEOUT_MS } from '../runner/timeouts.ts'
import { awaitWithTimeout } from '../runner/waiting.ts'
import type { PictureWorkloadOptions } from '../workload/pictures.ts'
import type { FileOperationRecord, StorageWorkloadOptions } from '../workload/storage.ts'

export const STORAGE_HOSTS = ['gluster01', 'gluster02', 'gluster03'] as const
export const WEB_HOSTS = ['web01', 'web02'] as const
/** Volumes by what they are called here, and where web servers have them. */
const VOLUMES = { replica: 'web', arbiter: 'arbiter' } as const
export type GlusterVolume = keyof typeof VOLUMES

/** Rhythm of each writer and each reader. */
const FILE_INTERVAL_MS = 50
const WORKER_RESTART_DELAY_MS = 300
/** So that a reader that began anew has something to read. */
const REPLAYED_MESSAGES = 200

/** Files being written and read through both web servers, and how they are looked at in the end. */
export interface FileWorkload {
  operations: FileOperationRecord[]
  /** Nothing is written and read until it returns. */
  whilePaused<T>(action: () => Promise<T>): Promise<T>
  /** Returns when all of them have done what they were at. */
  end(): Promise<void>
  /** Reads every file that is there through each web server, and compares with what was written. Call it after `end`. */
  check(): Promise<FileLedger>
}

/**
 * On each web server a writer and a reader, 50 ms apart: each reads what the other server's writer was told is there, at once
 * and again later.
 */
export function startGlusterWorkload(context: ScenarioContext, storage: GlusterVolume): FileWorkload {
  return startFileWorkload(context, storage, `/srv/${VOLUMES[storage]}/measured`)
}

/** The same on the NFS server: through the web servers' mounts where the kernel has NFS, and otherwise through libnfs. */
export function startNfsWorkload(context: ScenarioContext, isMounted: boolean): FileWorkload {
  return startFileWorkload(context, 'nfs', isMounted ? '/srv/nfs' : `nfs://${context.lab.address('nfs01')}/export`)
}

export async function isNfsMounted(context: ScenarioContext): Promise<boolean> {
  for (const host of WEB_HOSTS) {
    const matches = await context.lab.exec(host, ['grep', '-c', ' /srv/nfs nfs4 ', '/proc/mounts']).catch(() => '')
    if (matches === '') return false
  }
  return true
}

function startFileWorkload(context: ScenarioContext, storage: GlusterVolume | 'nfs', where: string): FileWorkload {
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
      return checkFileLedger(operations, new Map(hashesByHost))
    }
  }
}

/** Between two pictures of the customer who sends them. */
const PICTURE_INTERVAL_MS = 400

/** A customer sends pictures through the site, and looks at each through either web server. */
export function startPictureWorkload(context: ScenarioContext): Omit<FileWorkload, 'whilePaused'> {
  const operations: FileOperationRecord[] = []
  const servers = Object.fromEntries(WEB_HOSTS.map(host => [host, `http://${context.lab.address(host)}:5000`]))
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
      const hashesByHost = WEB_HOSTS.map(host => {
        const hostReads = finalReads.filter(operation => operation.host === host)
        return [
          host,
          new Map(hostReads.map(({ name = '', outcome }) => [name, outcome === 'ok' ? name : outcome]))
        ] as const
      })
      return checkFileLedger(operations, new Map(hashesByHost))
    }
  }
}

/** A page's style sheet, read through the site as browsers do. */
export function startAssetWorkload(context: ScenarioContext): Pick<FileWorkload, 'operations' | 'end'> {
  const operations: FileOperationRecord[] = []
  const options = { storage: 'site', host: 'client', where: context.lab.site, everyMs: FILE_INTERVAL_MS }
  const { end } = startWorker(context, 'client', 'storage', options, operation => operations.push(operation))
  context.addCleanup('assets', end)
  return { operations, end }
}

/** Begins anew when its host is started again, as in a deployment. */
function startWorker(
  context: ScenarioContext,
  host: Host,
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
      const code = await awaitWithTimeout(WORKLOAD_END_TIMEOUT_MS, ended)
      if (code === undefined) child.kill('SIGKILL')
      if (code !== 0) throw new Error(`files through ${host}: ${stderr.trim().slice(-500) || (code ?? 'timed out')}`)
    }
  }
}

/** Undefined for what was cut off in the middle, because its host went away. */
function parseFileOperation(text: string): FileOperationRecord | undefined {
  try {
    return JSON.parse(text) as FileOperationRecord
  } catch {
    return undefined
  }
}

/** As the application: an NFS server takes root for nobody in particular. */
export const RUN_AS_NOBODY_ARGS = ['setpriv', '--reuid=nobody', '--regid=nogroup', '--clear-groups']

/**
 * Each command until it ends well, or the listing fails: a server that has just started may refuse to open a file, and the hash of
 * what did not come is not that of other bytes.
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

/** Each file's name and the hash of its content, as the host has them. Those that were still being written begin with a dot. */
async function readFileHashes(context: ScenarioContext, host: Host, where: string): Promise<FileHashes> {
  const command = where.startsWith('nfs:')
    ? buildNfsListingScript(where)
    : `cd ${where} && find . -maxdepth 1 -type f -regex '\\./[0-9a-f]*' -printf '%P\\0' | xargs -0r -n 100 -P 4 sha256sum`
  const output = await context.lab.exec(host, [...RUN_AS_NOBODY_ARGS, 'sh', '-c', command], {
    timeoutMs: 5 * STATE_TIMEOUT_MS
  })
  return new Map(
    output
      .split('\n')
      .filter(Boolean)
      .map(line => line.split(/\s+/) as [string, string])
      .map(([hash, name]) => [name, hash])
  )
}

/** What was written in earlier runs goes: the folders hold this run's files alone. */
export async function deleteWorkloadFiles(context: ScenarioContext): Promise<void> {
  const volumes = Object.values(VOLUMES).map(volume => `/srv/${volume}/measured`)
  const empty = (host: Host, folders: string[]) =>
    context.lab.exec(host, ['find', ...folders, '-mindepth', '1', '-delete'], { timeoutMs: STORAGE_CLEANUP_TIMEOUT_MS })
  await Promise.all([empty('web01', volumes), empty('nfs01', ['/export'])])
}

/** Entries that a brick has and another still lacks, of all the bricks; undefined when not all of them say so. */
export async function countUnhealedEntries(
  context: ScenarioContext,
  storage: GlusterVolume
): Promise<number | undefined> {
  const healthyHost = await findHealthyStorageHost(context)
  if (!healthyHost) return undefined
  const countEntries = async (...args: string[]) => {
    const output = await context.lab
      .exec(healthyHost, ['gluster', 'volume', 'heal', VOLUMES[storage], ...args])
      .catch(() => '')
    const counts = [...output.matchAll(/Number of entries: (\d+)$/gm)].map(([, count]) => Number(count))
    return counts.length === STORAGE_HOSTS.length ? counts.reduce((sum, count) => sum + count, 0) : undefined
  }
  // `info` locks each entry that it looks at, and would be in the way of the heal: only when the bricks' own counts are 0.
  const counted = await countEntries('statistics', 'heal-count')
  return counted === 0 ? countEntries('info') : counted
}

async function findHealthyStorageHost(context: ScenarioContext): Promise<Host | undefined> {
  for (const host of STORAGE_HOSTS) if (await context.lab.isHealthy(host)) return host
  return undefined
}

/** How many of the bricks each web server's mount is connected to, as the mount itself says. */
export async function countConnectedBricks(
  context: ScenarioContext,
  host: Host,
  storage: GlusterVolume
): Promise<number> {
  const volume = VOLUMES[storage]
  const command = `cat /srv/${volume}/.meta/graphs/active/${volume}-client-*/private | grep -c '^connected = 1'`
  return Number((await context.lab.exec(host, ['sh', '-c', command]).catch(() => '0')).trim())
}

/** Healed: every server and web server sees all three bricks, and no brick lacks anything. @returns how long it took; undefined: it is not */
export async function waitForVolumeHeal(context: ScenarioContext, storage: GlusterVolume): Promise<number | undefined> {
  return orUndefined(
    context.waitFor(
      `${storage}: nothing left to heal`,
      3 * STATE_TIMEOUT_MS,
      async () => {
        for (const host of WEB_HOSTS)
          if ((await countConnectedBricks(context, host, storage)) < STORAGE_HOSTS.length) return false
        return (await countUnhealedEntries(context, storage)) === 0
      },
      HOST_POLL_INTERVAL_MS
    )
  )
}
