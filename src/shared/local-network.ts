import { existsSync } from 'node:fs'
import { type NetworkInterfaceInfo, networkInterfaces } from 'node:os'
import ipaddr from 'ipaddr.js'

/** The files by which Docker and Podman mark a container. */
const CONTAINER_MARKERS = ['/.dockerenv', '/run/.containerenv']
/** Matches the names of the networks that a machine shares only with its containers and virtual machines. */
const VIRTUAL_INTERFACE = /^(docker|br-|veth|virbr|podman|cni|lx[cd]br|vmnet|vmware|vboxnet|virtualbox|bridge\d)/i
/** The MAC address of an interface that has none, such as a VPN's tunnel. */
const NO_MAC = '00:00:00:00:00:00'

/** Returns the name of an IP address's range, such as `loopback`, or undefined for a host name. */
function findRange(host: string): string | undefined {
  const address = host.replace(/^\[(.*)\]$/, '$1')
  return ipaddr.isValid(address) ? ipaddr.process(address).range() : undefined
}

/** Whether a host name or IP address leads every device to itself. */
export const isOwnDeviceHost = (host: string): boolean =>
  /(^|\.)localhost\.?$/.test(host) || ['loopback', 'unspecified'].includes(findRange(host) ?? '')

/** Whether an IP address is a loopback, private or link-local one, which no client on the internet can have. */
export const isPrivateAddress = (address: string): boolean =>
  ['loopback', 'private', 'uniqueLocal', 'linkLocal'].includes(findRange(address) ?? '')

const isOnLocalNetwork = ({ family, address, mac }: NetworkInterfaceInfo): boolean =>
  family === 'IPv4' && mac !== NO_MAC && findRange(address) === 'private'

/**
 * Lists the URLs at which other devices on the local network reach a server that listens on all interfaces. The list
 * is empty for any other `host`, and in a container, which knows neither its host's address nor the published port.
 */
export function listLocalNetworkUrls(host: string, port: number): string[] {
  if (findRange(host) !== 'unspecified' || CONTAINER_MARKERS.some(path => existsSync(path))) return []
  return Object.entries(readInterfaces())
    .flatMap(([name, addresses = []]) => (VIRTUAL_INTERFACE.test(name) ? [] : addresses))
    .filter(isOnLocalNetwork)
    .map(({ address }) => `http://${address}:${port}`)
}

function readInterfaces(): ReturnType<typeof networkInterfaces> {
  try {
    return networkInterfaces()
  } catch {
    // A sandbox may forbid the query, as systemd's RestrictAddressFamilies does.
    return {}
  }
}
