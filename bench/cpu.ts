import { readdirSync, readFileSync } from 'node:fs'
import { setTimeout as sleep } from 'node:timers/promises'

/**
 * The length of one unit of CPU time in /proc. Linux reports hundredths of a second, whatever the kernel's tick rate.
 */
const TICK_MS = 10

interface ProcessStat {
  name: string
  isRunning: boolean
  parentPid: number
  /** CPU time of all the process's threads. */
  ownMs: number
  /** CPU time of the children that have exited. */
  exitedChildrenMs: number
}

function readStat(pid: number): ProcessStat | undefined {
  let text: string
  try {
    text = readFileSync(`/proc/${pid}/stat`, 'utf8')
  } catch {
    return undefined
  }
  const [, name = '', rest = ''] = /^\d+ \((.*)\) (.*)$/s.exec(text) ?? []
  const fields = rest.split(' ').map(Number)
  const [user = 0, system = 0, endedUser = 0, endedSystem = 0] = fields.slice(11, 15)
  return {
    name,
    isRunning: rest.startsWith('R'),
    parentPid: fields[1] ?? 0,
    ownMs: (user + system) * TICK_MS,
    exitedChildrenMs: (endedUser + endedSystem) * TICK_MS
  }
}

/** Returns the CPU time that a process and its children, including exited ones, have used so far. */
export function getProcessTreeCpuMs(pid: number): number {
  const self = readStat(pid)
  if (!self) throw new Error(`no such process: ${pid}`)
  const children = readdirSync('/proc')
    .filter(name => /^\d+$/.test(name))
    .map(name => readStat(Number(name)))
    .filter(stat => stat?.parentPid === pid)
  return self.ownMs + self.exitedChildrenMs + children.reduce((sum, child) => sum + (child?.ownMs ?? 0), 0)
}

/**
 * Waits, for at most a minute, until the database process has finished the background work that follows a bulk insert.
 */
export async function waitUntilProcessIdle(pid: number | undefined): Promise<void> {
  if (pid === undefined) return
  for (let second = 0; second < 60; second++) {
    const before = getProcessTreeCpuMs(pid)
    await sleep(1000)
    if (getProcessTreeCpuMs(pid) - before <= 20) return
  }
}

/** Returns the CPU time of this process's children that have exited. */
export const readExitedChildrenCpuMs = (): number => readStat(process.pid)?.exitedChildrenMs ?? 0

export const getProcessName = (pid: number): string | undefined => readStat(pid)?.name
export const getParentPid = (pid: number): number | undefined => readStat(pid)?.parentPid

/** CPU time in milliseconds of each thread of a process and of its children, by thread id. */
type ThreadCpuTimes = ReadonlyMap<string, number>

function readThreadCpuTimes(pid: number): ThreadCpuTimes {
  const children = readFileSync(`/proc/${pid}/task/${pid}/children`, 'utf8').match(/\d+/g) ?? []
  return new Map([String(pid), ...children].flatMap(readThreadTimes))
}

/** Returns the CPU time used between two snapshots. Threads and children that exited in between are not counted. */
const getCpuMsBetween = (before: ThreadCpuTimes, after: ThreadCpuTimes): number =>
  [...after].reduce((sum, [thread, ms]) => sum + ms - (before.get(thread) ?? 0), 0)

const readThreadMs = (pid: number | string, thread = pid): number =>
  Number.parseInt(readFileSync(`/proc/${pid}/task/${thread}/schedstat`, 'utf8'), 10) / 1e6

function readThreadTimes(pid: string): [string, number][] {
  try {
    return readdirSync(`/proc/${pid}/task`).map(thread => [thread, readThreadMs(pid, thread)])
  } catch {
    return []
  }
}

/** The CPU time of a web server and of its database, each with its child processes. */
export interface CpuCost {
  webMs: number
  /** Zero if the database is not measured. */
  databaseMs: number
  totalMs: number
}

/** Returns the CPU time for each of the `count` requests that `work` sends. */
export async function measureCpuCost(
  { webPid, databasePid }: { webPid: number; databasePid?: number | undefined },
  count: number,
  work: () => Promise<unknown>
): Promise<CpuCost> {
  const pids = databasePid === undefined ? [webPid] : [webPid, databasePid]
  const snapshots = pids.map(pid => ({ pid, before: readThreadCpuTimes(pid) }))
  await work()
  const [webMs = 0, databaseMs = 0] = snapshots.map(
    ({ pid, before }) => getCpuMsBetween(before, readThreadCpuTimes(pid)) / count
  )
  return { webMs, databaseMs, totalMs: webMs + databaseMs }
}

/**
 * Returns the CPU time of one request, until the work that follows its response has ended. It counts the database and
 * the web server's main thread, because the compiler's threads would swamp so short a measurement.
 */
export async function measureRequestCpuMs<Result>(
  { webPid, databasePid }: { webPid: number; databasePid?: number | undefined },
  send: () => Promise<Result>
): Promise<{ cpuMs: number; result: Result }> {
  const readDatabase = (): ThreadCpuTimes => (databasePid === undefined ? new Map() : readThreadCpuTimes(databasePid))
  const [webBefore, databaseBefore] = [readThreadMs(webPid), readDatabase()]
  const result = await send()
  let webAfter: number
  do {
    webAfter = readThreadMs(webPid)
    await sleep(1)
  } while (readStat(webPid)?.isRunning || readThreadMs(webPid) > webAfter)
  return { cpuMs: webAfter - webBefore + getCpuMsBetween(databaseBefore, readDatabase()), result }
}

/** Returns the CPU time that `work` takes in this process. */
export async function measureOwnCpuMs(work: () => unknown): Promise<number> {
  const before = process.cpuUsage()
  await work()
  const { user, system } = process.cpuUsage(before)
  return (user + system) / 1000
}
