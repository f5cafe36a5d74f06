import type { LabHostName } from '../runner/network.ts'
import { areHostsHealthy, type Fault } from './fault.ts'

/** Creates a fault that stops only Keepalived, gracefully. HAProxy keeps serving its existing connections. */
export const createKeepalivedStopFault = (host: LabHostName): Fault => ({
  name: `keepalived stopped on ${host}`,
  // The host's supervisor does not restart Keepalived while this file exists.
  inject: async lab =>
    void (await lab.exec(host, ['sh', '-c', 'touch /run/no-keepalived && kill -TERM $(cat /run/keepalived.pid)'])),
  heal: async lab => void (await lab.exec(host, ['rm', '-f', '/run/no-keepalived'])),
  isHealed: lab => areHostsHealthy(lab, [host])
})
