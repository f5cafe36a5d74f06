import type { LabHostName } from '../runner/network.ts'
import { areHostsHealthy, type Fault } from './fault.ts'

/**
 * Creates a fault that simulates the kernel's OOM killer by killing the process that uses the most memory: the MariaDB
 * server, or a PostgreSQL process, after which PostgreSQL ends all sessions and recovers. Healing does nothing, because
 * the hosts recover by themselves.
 */
export const createOomKillFault = (...hosts: [LabHostName, ...LabHostName[]]): Fault => {
  let killedProcesses: string[] = []
  return {
    name: `the largest process of ${hosts.join(' and ')} ended for want of memory`,
    inject: async lab => {
      const killLargestScript =
        'set -- $(ps -eo pid=,rss=,comm= --sort=-rss | head -n 1) && kill -KILL $1 && echo "$3, $(($2 / 1024)) MB"'
      killedProcesses = await Promise.all(hosts.map(host => lab.exec(host, ['sh', '-c', killLargestScript])))
    },
    heal: async () => undefined,
    isHealed: lab => areHostsHealthy(lab, hosts),
    describeEffect: async () =>
      killedProcesses.length > 0 ? `killed ${killedProcesses.map(text => text.trim()).join('; ')}` : undefined
  }
}
