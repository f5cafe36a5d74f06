import { runDocker } from '../runner/docker.ts'
import type { LabCluster } from '../runner/lab.ts'
import type { LabHostName } from '../runner/network.ts'
import { areHostsHealthy, type Fault } from './fault.ts'

const CPU_SHARE = 0.05
const PERIOD_US = 100_000

const setQuota = (lab: LabCluster, hosts: readonly LabHostName[], quotaUs: number) =>
  runDocker([
    'update',
    '--cpu-period',
    String(PERIOD_US),
    '--cpu-quota',
    String(quotaUs),
    ...hosts.map(host => lab.container(host))
  ])

/**
 * Returns how often the host has been throttled since it started. The file's location depends on the cgroup version.
 */
async function countThrottledPeriods(lab: LabCluster, host: LabHostName): Promise<number> {
  const files = '/sys/fs/cgroup/cpu.stat /sys/fs/cgroup/cpu/cpu.stat'
  const text = await lab.exec(host, ['sh', '-c', `cat ${files} 2>/dev/null || true`])
  return Number(/^nr_throttled (\d+)$/m.exec(text)?.[1] ?? 0)
}

/**
 * Creates a fault that limits the hosts to 5 % of a CPU, like a cloud instance that has used up its credits: alive, but
 * far too slow.
 */
export const createCpuThrottleFault = (...hosts: [LabHostName, ...LabHostName[]]): Fault => {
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
