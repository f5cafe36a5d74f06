import { runDocker } from '../runner/docker.ts'
import { areHostsHealthy, type FaultFactory } from './fault.ts'

/** Creates a fault that stops the hosts gracefully, allowing them 20 s to exit. */
export const createHostShutdownFault: FaultFactory = (...hosts) => ({
  name: `stop of ${hosts.join(' and ')}`,
  inject: async lab =>
    void (await runDocker(['stop', '--time', '20', ...hosts.map(host => lab.container(host))], { timeoutMs: 60_000 })),
  heal: async lab => void (await runDocker(['start', ...hosts.map(host => lab.container(host))])),
  isHealed: lab => areHostsHealthy(lab, hosts)
})
