import type { FaultFactory } from './fault.ts'
import { createHostKillFault } from './host-kill.ts'

/** Creates a fault that cuts the hosts' network and then kills them. As in a power cut, no peer sees a connection close. */
export const createSwitchOffFault: FaultFactory = (...hosts) => ({
  ...createHostKillFault(...hosts),
  name: `power cut of ${hosts.join(' and ')}`,
  inject: async lab => {
    await Promise.all(hosts.map(host => lab.exec(host, ['ip', 'link', 'set', 'eth0', 'down'])))
    await createHostKillFault(...hosts).inject(lab)
  }
})
