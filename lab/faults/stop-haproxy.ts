import type { Host } from '../runner/network.ts'
import { areHostsHealthy, type Fault } from './fault.ts'

/** Stops only the HAProxy service, as in the report's experiments 2 and 4. The host and its Keepalived keep running. */
export const stopHaproxy = (host: Host): Fault => ({
  name: `service haproxy stop on ${host}`,
  inject: async lab => void (await lab.exec(host, ['service', 'haproxy', 'stop'])),
  heal: async lab => {
    const isRunning = await lab.exec(host, ['service', 'haproxy', 'status']).then(
      () => true,
      () => false
    )
    if (!isRunning) await lab.exec(host, ['service', 'haproxy', 'start'])
  },
  isHealed: lab => areHostsHealthy(lab, [host])
})
