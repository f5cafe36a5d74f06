import type { Host } from '../runner/network.ts'
import { areHealthy, type Fault } from './fault.ts'

const TIMES = 10

/** Reloads it, and counts the processes that took over from one another. */
const RELOAD = `
  for time in $(seq ${TIMES}); do
    old=$(cat /run/haproxy.pid)
    service haproxy reload >/dev/null || exit 1
    [ "$(cat /run/haproxy.pid)" = "$old" ] || echo $time
    sleep 0.3
  done`

/** HAProxy takes its configuration anew ten times in a row, as when certificates or servers are changed one by one. */
export const reloadHaproxy = (...hosts: [Host, ...Host[]]): Fault => {
  let counts: number[] = []
  return {
    name: `HAProxy reloaded ${TIMES} times on ${hosts.join(' and ')}`,
    inject: async lab => {
      const said = await Promise.all(hosts.map(host => lab.exec(host, ['sh', '-c', RELOAD])))
      counts = said.map(text => text.split('\n').filter(Boolean).length)
    },
    heal: async () => undefined,
    isHealed: lab => areHealthy(lab, hosts),
    effect: async () =>
      counts.length > 0 && counts.every(count => count === TIMES)
        ? `${TIMES} times another process took over`
        : undefined
  }
}
