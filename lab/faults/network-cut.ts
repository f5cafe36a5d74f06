import { runDocker } from '../runner/docker.ts'
import { areHostsHealthy, type FaultFactory } from './fault.ts'

/**
 * A shell script that renames a reconnected host's interface to eth0. Docker creates a new one each time (eth1, then
 * eth2), but Keepalived and pgpool expect their address on eth0, as after plugging a cable back in. Web servers lack
 * the permission to rename it, and do not need to.
 */
const RENAME_TO_ETH0_SCRIPT = `
  command -v ip >/dev/null || exit 0
  name=$(ip -o -4 address show to "$1/32" | awk '{ print $2 }')
  [ "$name" != eth0 ] || exit 0
  route=$(ip route show default | sed "s/dev $name/dev eth0/")
  ip link set "$name" down 2>/dev/null || exit 0
  ip link set "$name" name eth0 && ip link set eth0 up || exit 1
  echo "$name $(cat /sys/class/net/eth0/ifindex)" >/run/engine-name
  [ -z "$route" ] || ip route replace $route`

/**
 * A shell script that restores the interface name that Docker assigned. Docker would not remove a renamed interface, so
 * the host would stay connected.
 */
const RESTORE_INTERFACE_NAME_SCRIPT = `
  read -r name index 2>/dev/null </run/engine-name || exit 0
  rm /run/engine-name
  [ "$index" = "$(cat /sys/class/net/eth0/ifindex)" ] || exit 0
  ip link set eth0 down && ip link set eth0 name "$name"`

/**
 * Creates a fault that disconnects the hosts from the network, like a pulled cable: no packets pass, and no peer is
 * notified.
 */
export const createNetworkCutFault: FaultFactory = (...hosts) => ({
  name: `network cut of ${hosts.join(' and ')}`,
  inject: async lab => {
    for (const host of hosts) {
      await runDocker(['exec', lab.container(host), 'sh', '-c', RESTORE_INTERFACE_NAME_SCRIPT])
      await runDocker(['network', 'disconnect', `${lab.project}_lab`, lab.container(host)])
    }
  },
  heal: async lab => {
    for (const host of hosts) {
      const networks = await runDocker([
        'inspect',
        '--format',
        '{{json .NetworkSettings.Networks}}',
        lab.container(host)
      ])
      if (!Object.hasOwn(JSON.parse(networks), `${lab.project}_lab`))
        await runDocker(['network', 'connect', '--ip', lab.address(host), `${lab.project}_lab`, lab.container(host)])
      await runDocker(['exec', lab.container(host), 'sh', '-c', RENAME_TO_ETH0_SCRIPT, 'sh', lab.address(host)])
    }
  },
  isHealed: lab => areHostsHealthy(lab, hosts)
})
