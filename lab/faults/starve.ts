import { docker } from '../runner/docker.ts'
import type { Lab } from '../runner/lab.ts'
import type { Host } from '../runner/network.ts'
import { areHealthy, type Fault } from './fault.ts'

const SHARE = 0.05
const PERIOD_US = 100_000

const setQuota = (lab: Lab, hosts: readonly Host[], quotaUs: number) =>
  docker([
    'update',
    '--cpu-period',
    String(PERIOD_US),
    '--cpu-quota',
    String(quotaUs),
    ...hosts.map(host => lab.container(host))
  ])

/** How often the host wanted to go on and had to wait, since it started. The file's place depends on the kernel's cgroups. */
async function countWaits(lab: Lab, host: Host): Promise<number> {
  const files = '/sys/fs/cgroup/cpu.stat /sys/fs/cgroup/cpu/cpu.stat'
  const text = await lab.exec(host, ['sh', '-c', `cat ${files} 2>/dev/null || true`])
  return Number(/^nr_throttled (\d+)$/m.exec(text)?.[1] ?? 0)
}

/** The hosts get a twentieth of a processor, as from a provider whose credits are used up: alive, and far too slow. */
export const starve = (...hosts: [Host, ...Host[]]): Fault => {
  let before: number[] = []
  return {
    name: `${hosts.join(' and ')} on ${SHARE * 100} % of a processor`,
    inject: async lab => {
      before = await Promise.all(hosts.map(host => countWaits(lab, host)))
      await setQuota(lab, hosts, SHARE * PERIOD_US)
    },
    heal: async lab => void (await setQuota(lab, hosts, -1)),
    isHealed: lab => areHealthy(lab, hosts),
    effect: async lab => {
      const waits = await Promise.all(
        hosts.map(async (host, index) => (await countWaits(lab, host)) - (before[index] ?? Number.POSITIVE_INFINITY))
      )
      return waits.every(count => count > 0) ? `made to wait ${waits.join(', ')} times` : undefined
    }
  }
}
