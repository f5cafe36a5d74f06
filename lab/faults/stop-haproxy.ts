import type { LabHostName } from '../runner/network.ts'
import { areHostsHealthy, type Fault } from './fault.ts'

/**
 * Creates a fault that stops only the HAProxy service, as in the report's experiments 2 and 4. The host and its
 * Keepalived keep running.
 */
export const createHaproxyStopFault = (host: LabHostName): Fault => ({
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
