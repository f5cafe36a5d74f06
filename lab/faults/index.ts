import { type Host, isHost } from '../runner/network.ts'
import { crashHaproxy } from './crash-haproxy.ts'
import { cutNetwork } from './cut.ts'
import type { Fault } from './fault.ts'
import { freezeHosts } from './freeze.ts'
import { exhaustConnections } from './full-connections.ts'
import { jumpClock } from './jump-clock.ts'
import { killHosts } from './kill.ts'
import { cutOffFromDatabase } from './lose-database.ts'
import { loseQuorum } from './lose-quorum.ts'
import { dropPacketsToPeers } from './mute.ts'
import { rollOutNextRelease, rollOutNextReleaseServerFirst } from './next-release.ts'
import { leaveStaleSurvivor } from './old-survivor.ts'
import { cutPower } from './power-cut.ts'
import { reloadHaproxy } from './reload-haproxy.ts'
import { restartHostsInTurn } from './rolling.ts'
import { runOutOfMemory } from './run-out-of-memory.ts'
import { delayDatabaseStatements } from './slow-database.ts'
import { throttleCpu } from './starve.ts'
import { stopHosts } from './stop.ts'
import { stopHaproxy } from './stop-haproxy.ts'
import { stopKeepalived } from './stop-keepalived.ts'
import { switchRelease } from './switch-release.ts'

export type { Fault } from './fault.ts'
export {
  crashHaproxy,
  cutNetwork,
  cutOffFromDatabase,
  cutPower,
  delayDatabaseStatements,
  dropPacketsToPeers,
  exhaustConnections,
  freezeHosts,
  jumpClock,
  killHosts,
  leaveStaleSurvivor,
  loseQuorum,
  reloadHaproxy,
  restartHostsInTurn,
  rollOutNextRelease,
  rollOutNextReleaseServerFirst,
  runOutOfMemory,
  stopHaproxy,
  stopHosts,
  stopKeepalived,
  switchRelease,
  throttleCpu
}

interface FaultDefinition {
  hosts: 'none' | 'one' | 'some'
  /** Restricts the fault to hosts whose name matches. */
  hostPattern?: RegExp
  create(...hosts: [Host, ...Host[]]): Fault
}

const FAULT_DEFINITIONS: Readonly<Record<string, FaultDefinition>> = {
  kill: { hosts: 'some', create: killHosts },
  stop: { hosts: 'some', create: stopHosts },
  freeze: { hosts: 'some', create: freezeHosts },
  cut: { hosts: 'some', create: cutNetwork },
  rolling: { hosts: 'some', create: restartHostsInTurn },
  'crash-haproxy': { hosts: 'some', hostPattern: /^haproxy/, create: crashHaproxy },
  'stop-haproxy': { hosts: 'one', hostPattern: /^haproxy/, create: stopHaproxy },
  'stop-keepalived': { hosts: 'one', hostPattern: /^(haproxy|apache)/, create: stopKeepalived },
  'slow-database': { hosts: 'some', hostPattern: /^(mariadb|pg0)/, create: delayDatabaseStatements },
  'full-connections': { hosts: 'some', hostPattern: /^(mariadb|pg0)/, create: exhaustConnections },
  mute: { hosts: 'one', hostPattern: /^(mariadb|pg0)/, create: dropPacketsToPeers },
  starve: { hosts: 'some', create: throttleCpu },
  'run-out-of-memory': { hosts: 'some', hostPattern: /^(mariadb|pg0)/, create: runOutOfMemory },
  'jump-clock': { hosts: 'some', hostPattern: /^web/, create: jumpClock },
  'reload-haproxy': { hosts: 'some', hostPattern: /^haproxy/, create: reloadHaproxy },
  'lose-database': { hosts: 'some', hostPattern: /^web/, create: cutOffFromDatabase },
  'lose-quorum': { hosts: 'one', hostPattern: /^mariadb/, create: loseQuorum },
  'old-survivor': { hosts: 'one', hostPattern: /^mariadb/, create: leaveStaleSurvivor },
  'next-release': { hosts: 'some', hostPattern: /^web/, create: rollOutNextRelease },
  'next-release-server-first': { hosts: 'some', hostPattern: /^web/, create: rollOutNextReleaseServerFirst },
  'switch-release': { hosts: 'some', hostPattern: /^web/, create: (...hosts) => switchRelease('99.0.0', ...hosts) },
  'power-cut': { hosts: 'none', create: cutPower }
}

export const FAULT_NAMES = Object.keys(FAULT_DEFINITIONS)

/**
 * Creates a fault from its command-line name and hosts.
 * @throws Error that lists the valid choices
 */
export function parseFault(name: string, hosts: string[]): Fault {
  const definition = Object.hasOwn(FAULT_DEFINITIONS, name) ? FAULT_DEFINITIONS[name] : undefined
  if (!definition) throw new Error(`unknown fault "${name}"; expected one of ${FAULT_NAMES.join(', ')}`)
  const validHosts = hosts.filter(isHost)
  const hasValidHostCount = { none: hosts.length === 0, one: validHosts.length === 1, some: validHosts.length > 0 }[
    definition.hosts
  ]
  if (!hasValidHostCount || validHosts.length !== hosts.length) {
    const expected = { none: 'no host', one: 'one host, such as haproxy01', some: 'one or more hosts, such as web01' }
    throw new Error(`${name} takes ${expected[definition.hosts]}`)
  }
  const unsupportedHost = validHosts.find(host => definition.hostPattern?.test(host) === false)
  if (unsupportedHost) throw new Error(`${name} does not apply to ${unsupportedHost}`)
  return definition.create(...(validHosts as [Host, ...Host[]]))
}
