import { runDocker } from '../runner/docker.ts'
import { HOST_RECOVERY_TIMEOUT_MS } from '../runner/timeouts.ts'
import { areHostsHealthy, type FaultFactory } from './fault.ts'

/**
 * Creates a fault that kills all processes of the hosts at once with SIGKILL. Docker does not restart them
 * automatically.
 */
export const createHostKillFault: FaultFactory = (...hosts) => ({
  name: `kill -9 of ${hosts.join(' and ')}`,
  inject: async lab => void (await runDocker(['kill', ...hosts.map(host => lab.container(host))])),
  heal: async lab =>
    void (await runDocker(['start', ...hosts.map(host => lab.container(host))], {
      timeoutMs: HOST_RECOVERY_TIMEOUT_MS
    })),
  isHealed: lab => areHostsHealthy(lab, hosts)
})
