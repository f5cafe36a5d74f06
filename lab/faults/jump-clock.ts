import type { LabCluster } from '../runner/lab.ts'
import type { LabHostName } from '../runner/network.ts'
import { areHostsHealthy, type Fault } from './fault.ts'

/** How far the clocks are set ahead, as on a machine that interprets its UTC hardware clock as local time. */
const CLOCK_OFFSET_MS = 2 * 60 * 60_000

const setClock = (lab: LabCluster, host: LabHostName, aheadMs: number) =>
  lab.exec(host, ['node', '/lab/workload/set-clock.ts', String(aheadMs)])

/** Returns how far the web server's clock is ahead of this computer's, which is the lab's reference. */
async function readClockOffsetMs(lab: LabCluster, host: LabHostName): Promise<number> {
  const { body } = await lab.get('/whoami', { host: `${lab.address(host)}:5000` })
  return Date.parse((JSON.parse(body) as { time: string }).time) - Date.now()
}

/**
 * Creates a fault that sets the clocks of these running web servers ahead; healing resets them. The other servers and
 * the database keep the correct time.
 */
export const createClockJumpFault = (...hosts: [LabHostName, ...LabHostName[]]): Fault => {
  let aheadMs: number[] = []
  return {
    name: `clock of ${hosts.join(' and ')} ${CLOCK_OFFSET_MS / 3_600_000} h ahead`,
    inject: async lab => {
      for (const host of hosts) await setClock(lab, host, CLOCK_OFFSET_MS)
      aheadMs = await Promise.all(hosts.map(host => readClockOffsetMs(lab, host)))
    },
    heal: async lab => {
      for (const host of hosts) await setClock(lab, host, 0)
    },
    isHealed: lab => areHostsHealthy(lab, hosts),
    describeEffect: async () =>
      aheadMs.length > 0 && aheadMs.every(ms => ms > CLOCK_OFFSET_MS / 2)
        ? `ahead by ${aheadMs.map(ms => `${Math.round(ms / 1000)} s`).join(', ')}`
        : undefined
  }
}
