import type { LabCluster } from '../runner/lab.ts'
import type { LabHostName } from '../runner/network.ts'
import { areHostsHealthy, type Fault } from './fault.ts'
import { createRollingRestartFault } from './rolling-restart.ts'

const readCurrentRelease = async (lab: LabCluster, host: LabHostName) =>
  (await lab.exec(host, ['sh', '-c', 'basename "$(readlink /srv/web/current)"'])).trim()

/**
 * Creates a fault that deploys a release on shared storage: writes it once, points the `current` symlink at it, and
 * restarts each web server in turn. Healing restores the symlink and restarts them again.
 */
export function createReleaseSwitchFault(release: string, ...hosts: [LabHostName, ...LabHostName[]]): Fault {
  const [first] = hosts
  let previousRelease: string | undefined
  return {
    name: `release ${release} written once, ${hosts.join(' and ')} started again by turns`,
    inject: async lab => {
      previousRelease = await readCurrentRelease(lab, first)
      await lab.exec(first, ['deploy', release])
      await createRollingRestartFault(...hosts).inject(lab)
    },
    heal: async lab => {
      if (previousRelease === undefined || previousRelease === (await readCurrentRelease(lab, first))) return
      await lab.exec(first, ['switch-release', previousRelease])
      await createRollingRestartFault(...hosts).inject(lab)
    },
    isHealed: lab => areHostsHealthy(lab, hosts)
  }
}
