import { runDocker } from '../runner/docker.ts'
import type { Lab } from '../runner/lab.ts'
import type { Host } from '../runner/network.ts'
import { areHostsHealthy, type Fault } from './fault.ts'

const CPU_SHARE = 0.05
const PERIOD_US = 100_000

const setQuota = (lab: Lab, hosts: readonly Host[], quotaUs: number) =>
  runDocker([
    'update',
    '--cpu-period',
    String(PERIOD_US),
    '--cpu-quota',
    String(quotaUs),
    ...hosts.map(host => lab.container(host))
  ])

/** How often the host wanted to go on and had to wait, since it started. The file's place depends on the kernel's cgroups. */
async function countThrottledPeriods(lab: Lab, host: Host): Promise<number> {
  const files = '/sys/fs/cgroup/cpu.stat /sys/fs/cgroup/cpu/cpu.stat'
  const text = await lab.exec(host, ['sh', '-c', `cat ${files} 2>/dev/null || true`])
  return Number(/^nr_throttled (\d+)$/m.exec(text)?.[1] ?? 0)
}

/** The hosts get a twentieth of a processor, as from a provider whose credits are used up: alive, and far too slow. */
export const throttleCpu = (...hosts: [Host, ...Host[]]): Fault => {
  let before: number[] = []
  return {
    name: `${hosts.join(' and ')} on ${CPU_SHARE * 100} % of a processor`,
    inject: async lab => {
      before = await Promise.all(hosts.map(host => countThrottledPeriods(lab, host)))
      await setQuota(lab, hosts, CPU_SHARE * PERIOD_US)
    },
    heal: async lab => void (await setQuota(lab, hosts, -1)),
    isHealed: lab => areHostsHealthy(lab, hosts),
    describeEffect: async lab => {
      const throttledPeriods = await Promise.all(
        hosts.map(
          async (host, index) => (await countThrottledPeriods(lab, host)) - (before[index] ?? Number.POSITIVE_INFINITY)
        )
      )
      return throttledPeriods.every(count => count > 0) ? `throttled ${throttledPeriods.join(', ')} times` : undefined
    }
  }
}
