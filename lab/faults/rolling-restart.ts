import { runDocker } from '../runner/docker.ts'
import { areHostsHealthy, type FaultFactory } from './fault.ts'

/**
 * Creates a fault that performs a rolling restart, as in a deployment or upgrade: each host is stopped gracefully,
 * started, and healthy again before the next one stops.
 */
export const createRollingRestartFault: FaultFactory = (...hosts) => ({
  name: `rolling restart of ${hosts.join(' and ')}`,
  inject: async lab => {
    for (const host of hosts) {
      await runDocker(['stop', '--time', '20', lab.container(host)], { timeoutMs: 60_000 })
      await runDocker(['start', lab.container(host)])
      await lab.waitUntilHealthy(host)
    }
  },
  heal: async lab => void (await runDocker(['start', ...hosts.map(host => lab.container(host))])),
  isHealed: lab => areHostsHealthy(lab, hosts)
})
