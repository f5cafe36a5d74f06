import { runDocker } from '../runner/docker.ts'
import { areHostsHealthy, type FaultFactory } from './fault.ts'

/** Creates a fault that pauses the hosts' processes. Their connections stay open but are unresponsive. */
export const createHostFreezeFault: FaultFactory = (...hosts) => ({
  name: `freeze of ${hosts.join(' and ')}`,
  inject: async lab => void (await runDocker(['pause', ...hosts.map(host => lab.container(host))])),
  heal: async lab => {
    for (const host of hosts) {
      const paused = await runDocker(['inspect', '--format', '{{.State.Paused}}', lab.container(host)])
      if (paused.trim() === 'true') await runDocker(['unpause', lab.container(host)])
    }
  },
  isHealed: lab => areHostsHealthy(lab, hosts)
})
