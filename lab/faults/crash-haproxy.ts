import type { LabCluster } from '../runner/lab.ts'
import type { LabHostName } from '../runner/network.ts'
import { areHostsHealthy, type Fault } from './fault.ts'

const readHaproxyPid = async (lab: LabCluster, host: LabHostName) =>
  (await lab.exec(host, ['cat', '/run/haproxy.pid']).catch(() => '')).trim()

/**
 * Creates a fault that kills only the HAProxy processes with SIGKILL. Healing does nothing, because the hosts restart a
 * crashed HAProxy themselves.
 */
export const createHaproxyCrashFault = (...hosts: [LabHostName, ...LabHostName[]]): Fault => {
  const crashedPids = new Map<LabHostName, string>()
  return {
    name: `crash of HAProxy on ${hosts.join(' and ')}`,
    inject: async lab => {
      for (const host of hosts) crashedPids.set(host, await readHaproxyPid(lab, host))
      await Promise.all(hosts.map(host => lab.exec(host, ['kill', '-KILL', crashedPids.get(host) as string])))
    },
    heal: async () => undefined,
    isHealed: lab => areHostsHealthy(lab, hosts),
    describeEffect: async lab => {
      const newPids = await Promise.all(hosts.map(host => readHaproxyPid(lab, host)))
      return hosts.every((host, index) => newPids[index] !== '' && newPids[index] !== crashedPids.get(host))
        ? `restarted automatically: process ${hosts.map((host, index) => `${crashedPids.get(host)} and then ${newPids[index]}`).join(', ')}`
        : undefined
    }
  }
}
