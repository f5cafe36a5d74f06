import { runDocker } from '../runner/docker.ts'
import type { LabCluster } from '../runner/lab.ts'
import type { LabHostName } from '../runner/network.ts'
import { areHostsHealthy, type FaultFactory } from './fault.ts'

const WRITES_PER_SECOND = 10
const UNLIMITED = 0

async function setWriteLimit(lab: LabCluster, host: LabHostName, writesPerSecond: number): Promise<void> {
  const id = (
    await runDocker(['inspect', '--format', '{{if .State.Running}}{{.Id}}{{end}}', lab.container(host)])
  ).trim()
  // A container loses its limit when it stops.
  if (!id && writesPerSecond === UNLIMITED) return
  if (!id) throw new Error(`${host} is not running`)
  await runDocker([
    'run',
    '--rm',
    '--network=none',
    '--cgroupns=host',
    `--pid=container:${id}`,
    `--volumes-from=${id}:ro`,
    '--volume=/sys/fs/cgroup:/cgroup',
    '--entrypoint=throttle-disk',
    'carrinho-mariadb',
    id,
    String(writesPerSecond)
  ])
}

/** Creates a fault that limits the disks of MariaDB hosts to ten writes a second, like a volume without burst credits. */
export const createSlowDiskFault: FaultFactory = (...hosts) => ({
  name: `a disk of ${WRITES_PER_SECOND} writes a second on ${hosts.join(' and ')}`,
  inject: async lab => void (await Promise.all(hosts.map(host => setWriteLimit(lab, host, WRITES_PER_SECOND)))),
  heal: async lab => void (await Promise.all(hosts.map(host => setWriteLimit(lab, host, UNLIMITED)))),
  isHealed: lab => areHostsHealthy(lab, hosts)
})
