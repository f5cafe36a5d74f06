import { runDocker } from '../runner/docker.ts'
import type { LabCluster } from '../runner/lab.ts'
import type { LabHostName } from '../runner/network.ts'
import { areHostsHealthy, type FaultFactory } from './fault.ts'

const WRITES_PER_SECOND = 10
const UNLIMITED = 0
/** Disks recover one after the other, which must not make the last one look like the only slow one. */
const RECOVERY_INTERVAL_SECONDS = 3

/** Returns the container's id, or an empty string if it is not running. */
const findRunningId = async (lab: LabCluster, host: LabHostName): Promise<string> =>
  (await runDocker(['inspect', '--format', '{{if .State.Running}}{{.Id}}{{end}}', lab.container(host)])).trim()

/** Uses one helper container for all hosts, because on a busy machine two would start seconds apart. */
async function setWriteLimit(ids: readonly string[], writesPerSecond: number, intervalSeconds: number): Promise<void> {
  await runDocker([
    'run',
    '--rm',
    '--network=none',
    '--cgroupns=host',
    `--volumes-from=${ids[0]}:ro`,
    '--volume=/sys/fs/cgroup:/cgroup',
    '--entrypoint=throttle-disk',
    'carrinho-mariadb',
    String(writesPerSecond),
    String(intervalSeconds),
    ...ids
  ])
}

/** Creates a fault that limits the disks of MariaDB hosts to ten writes a second, like a volume without burst credits. */
export const createSlowDiskFault: FaultFactory = (...hosts) => ({
  name: `a disk of ${WRITES_PER_SECOND} writes a second on ${hosts.join(' and ')}`,
  inject: async lab => {
    const ids = await Promise.all(hosts.map(host => findRunningId(lab, host)))
    if (ids.includes('')) throw new Error(`${hosts[ids.indexOf('')]} is not running`)
    await setWriteLimit(ids, WRITES_PER_SECOND, 0)
  },
  heal: async lab => {
    // A container loses its limit when it stops.
    const ids = (await Promise.all(hosts.map(host => findRunningId(lab, host)))).filter(Boolean)
    if (ids.length > 0) await setWriteLimit(ids, UNLIMITED, RECOVERY_INTERVAL_SECONDS)
  },
  isHealed: lab => areHostsHealthy(lab, hosts)
})
