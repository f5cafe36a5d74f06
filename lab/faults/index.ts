import { isLabHostName, type LabHostName } from '../runner/network.ts'
import { createCpuThrottleFault } from './cpu-throttle.ts'
import { createHaproxyCrashFault } from './crash-haproxy.ts'
import { createDesyncFault } from './desync.ts'
import type { Fault } from './fault.ts'
import { createDbConnectionLimitFault } from './full-connections.ts'
import { createHostFreezeFault } from './host-freeze.ts'
import { createHostKillFault } from './host-kill.ts'
import { createHostShutdownFault } from './host-shutdown.ts'
import { createClockJumpFault } from './jump-clock.ts'
import { createDatabaseUnreachableFault } from './lose-database.ts'
import { createQuorumLossFault } from './lose-quorum.ts'
import { createMigrateFirstRolloutFault, createServerFirstRolloutFault } from './migration-rollout.ts'
import { createNetworkCutFault } from './network-cut.ts'
import { createStaleSurvivorNodeFault } from './old-survivor.ts'
import { createOneWayPartitionFault } from './one-way-partition.ts'
import { createClusterPowerCutFault } from './power-cut.ts'
import { createHaproxyReloadFault } from './reload-haproxy.ts'
import { createRollingRestartFault } from './rolling-restart.ts'
import { createOomKillFault } from './run-out-of-memory.ts'
import { createSlowDatabaseFault } from './slow-database.ts'
import { createSlowDiskFault } from './slow-disk.ts'
import { createSlowSurvivorFault } from './slow-survivor.ts'
import { createHaproxyStopFault } from './stop-haproxy.ts'
import { createKeepalivedStopFault } from './stop-keepalived.ts'
import { createReleaseSwitchFault } from './switch-release.ts'
import { createUnrelatedStartFault } from './unrelated-start.ts'
import { createWebPartitionFault } from './web-partition.ts'

export type { Fault } from './fault.ts'
export {
  createClockJumpFault,
  createClusterPowerCutFault,
  createCpuThrottleFault,
  createDatabaseUnreachableFault,
  createDbConnectionLimitFault,
  createDesyncFault,
  createHaproxyCrashFault,
  createHaproxyReloadFault,
  createHaproxyStopFault,
  createHostFreezeFault,
  createHostKillFault,
  createHostShutdownFault,
  createKeepalivedStopFault,
  createMigrateFirstRolloutFault,
  createNetworkCutFault,
  createOneWayPartitionFault,
  createOomKillFault,
  createQuorumLossFault,
  createReleaseSwitchFault,
  createRollingRestartFault,
  createServerFirstRolloutFault,
  createSlowDatabaseFault,
  createSlowDiskFault,
  createSlowSurvivorFault,
  createStaleSurvivorNodeFault,
  createUnrelatedStartFault,
  createWebPartitionFault
}

interface FaultDefinition {
  hosts: 'none' | 'one' | 'some'
  /** Restricts the fault to hosts whose name matches. */
  hostPattern?: RegExp
  create(...hosts: [LabHostName, ...LabHostName[]]): Fault
}

const FAULT_DEFINITIONS: Readonly<Record<string, FaultDefinition>> = {
  kill: { hosts: 'some', create: createHostKillFault },
  stop: { hosts: 'some', create: createHostShutdownFault },
  freeze: { hosts: 'some', create: createHostFreezeFault },
  cut: { hosts: 'some', create: createNetworkCutFault },
  rolling: { hosts: 'some', create: createRollingRestartFault },
  'crash-haproxy': { hosts: 'some', hostPattern: /^haproxy/, create: createHaproxyCrashFault },
  'stop-haproxy': { hosts: 'one', hostPattern: /^haproxy/, create: createHaproxyStopFault },
  'stop-keepalived': { hosts: 'one', hostPattern: /^(haproxy|apache)/, create: createKeepalivedStopFault },
  'slow-database': { hosts: 'some', hostPattern: /^(mariadb|pg0)/, create: createSlowDatabaseFault },
  'full-connections': { hosts: 'some', hostPattern: /^(mariadb|pg0)/, create: createDbConnectionLimitFault },
  mute: { hosts: 'one', hostPattern: /^(mariadb|pg0)/, create: createOneWayPartitionFault },
  starve: { hosts: 'some', create: createCpuThrottleFault },
  'slow-disk': { hosts: 'some', hostPattern: /^mariadb/, create: createSlowDiskFault },
  desync: { hosts: 'one', hostPattern: /^mariadb/, create: createDesyncFault },
  'run-out-of-memory': { hosts: 'some', hostPattern: /^(mariadb|pg0)/, create: createOomKillFault },
  'jump-clock': { hosts: 'some', hostPattern: /^web/, create: createClockJumpFault },
  'reload-haproxy': { hosts: 'some', hostPattern: /^haproxy/, create: createHaproxyReloadFault },
  'lose-database': { hosts: 'some', hostPattern: /^web/, create: createDatabaseUnreachableFault },
  'partition-web': { hosts: 'none', create: createWebPartitionFault },
  'lose-quorum': { hosts: 'one', hostPattern: /^mariadb/, create: createQuorumLossFault },
  'old-survivor': { hosts: 'one', hostPattern: /^mariadb/, create: createStaleSurvivorNodeFault },
  'next-release': { hosts: 'some', hostPattern: /^web/, create: createMigrateFirstRolloutFault },
  'next-release-server-first': { hosts: 'some', hostPattern: /^web/, create: createServerFirstRolloutFault },
  'switch-release': {
    hosts: 'some',
    hostPattern: /^web/,
    create: (...hosts) => createReleaseSwitchFault('99.0.0', ...hosts)
  },
  'power-cut': { hosts: 'none', create: createClusterPowerCutFault }
}

export const FAULT_NAMES = Object.keys(FAULT_DEFINITIONS)

/**
 * Creates a fault from its command-line name and hosts.
 * @throws Error that lists the valid choices
 */
export function createFaultByName(name: string, hosts: string[]): Fault {
  const definition = Object.hasOwn(FAULT_DEFINITIONS, name) ? FAULT_DEFINITIONS[name] : undefined
  if (!definition) throw new Error(`unknown fault "${name}"; expected one of ${FAULT_NAMES.join(', ')}`)
  const validHosts = hosts.filter(isLabHostName)
  const hasValidHostCount = { none: hosts.length === 0, one: validHosts.length === 1, some: validHosts.length > 0 }[
    definition.hosts
  ]
  if (!hasValidHostCount || validHosts.length !== hosts.length) {
    const expected = { none: 'no host', one: 'one host, such as haproxy01', some: 'one or more hosts, such as web01' }
    throw new Error(`${name} takes ${expected[definition.hosts]}`)
  }
  const unsupportedHost = validHosts.find(host => definition.hostPattern?.test(host) === false)
  if (unsupportedHost) throw new Error(`${name} does not apply to ${unsupportedHost}`)
  return definition.create(...(validHosts as [LabHostName, ...LabHostName[]]))
}
