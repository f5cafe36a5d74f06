import type { LabHostName } from '../runner/network.ts'
import { areHostsHealthy, type Fault } from './fault.ts'

const RELOAD_COUNT = 10

/**
 * A shell script that reloads HAProxy repeatedly, and prints a line each time a new process has taken over the same
 * listening sockets. Replacing a socket resets the connections in its queue, but too rarely for ten reloads to show it.
 */
const RELOAD_SCRIPT = `
  list_sockets() { ss --listening --tcp --numeric --extended | grep -o 'ino:[0-9]*' | sort; }
  sockets=$(list_sockets)
  [ -n "$sockets" ] || exit 1
  for time in $(seq ${RELOAD_COUNT}); do
    old=$(cat /run/haproxy.pid)
    service haproxy reload >/dev/null || exit 1
    [ "$(cat /run/haproxy.pid)" != "$old" ] && [ "$(list_sockets)" = "$sockets" ] && echo $time
    sleep 0.3
  done`

/**
 * Creates a fault that reloads HAProxy's configuration ten times in a row, as when certificates or servers are changed
 * one by one.
 */
export const createHaproxyReloadFault = (...hosts: [LabHostName, ...LabHostName[]]): Fault => {
  let counts: number[] = []
  return {
    name: `HAProxy reloaded ${RELOAD_COUNT} times on ${hosts.join(' and ')}`,
    inject: async lab => {
      const outputs = await Promise.all(hosts.map(host => lab.exec(host, ['sh', '-c', RELOAD_SCRIPT])))
      counts = outputs.map(text => text.split('\n').filter(Boolean).length)
    },
    heal: async () => undefined,
    isHealed: lab => areHostsHealthy(lab, hosts),
    describeEffect: async () =>
      counts.length > 0 && counts.every(count => count === RELOAD_COUNT)
        ? `${RELOAD_COUNT} times another process took over the listening sockets`
        : undefined
  }
}
