import { setTimeout as sleep } from 'node:timers/promises'
import type { WebServerRow } from '../cluster/queries.ts'
import { findSharedAddresses, SHARED_ADDRESS_REMEDY, selectRunningServers } from '../cluster/server-addresses.ts'
import { findSilentServers } from '../cluster/silent-servers.ts'
import { fetchSlowDbNodeReport } from '../cluster/slow-nodes.ts'
import type { Config } from '../config/config.ts'
import { describeDatabase } from '../config/database-url.ts'
import { getServerHeartbeatTimeoutMs, NEXT_HEARTBEAT_MS } from '../config/heartbeat-intervals.ts'
import { openFileStore } from '../files/files.ts'
import { formatDuration } from '../i18n/index.ts'
import { findLiveServerPictureFolders } from '../lists/pictures/folder-watch.ts'
import { inspectFolderPairing } from '../lists/pictures/pairing.ts'
import type { Store } from '../open-store.ts'
import { checkSessionSecrets, runSafetyChecks, type SafetyFindings } from '../safety/checks.ts'
import { CliError } from '../shared/errors.ts'
import { RELEASE_VERSION } from '../shared/release.ts'
import type { DbMembership, DurabilityReport } from '../store/dialect.ts'
import { isMissingTableOrColumnError } from '../store/errors.ts'
import { UNFINISHED_RESTORE_PROBLEM } from '../store/migrations/compatibility.ts'
import { inspectSchema } from '../store/migrations/migrate.ts'
import { countListsWithStuckVersion } from '../store/migrations/stuck-lists.ts'
import { print, withStore } from './context.ts'
import { printPlaintextAccountCount } from './migrate.ts'

export function handleStatusCommand({ strict = false }: { strict?: boolean }): Promise<void> {
  return withStore(
    async (store, config) => {
      const durability = await printDatabase(store)
      const silentServers = await printSchemaAndServers(store, config)
      await printAccountCounts(store)
      const { warnings, unknown } = await collectFindings(store, config, durability)
      // Not one of the safety checks, whose log line and metric are about settings.
      warnings.push(...silentServers.map(describeSilentServer))
      if (durability?.nodes.length) print(`settings checked on: ${durability.nodes.join(', ')}`)
      for (const subject of unknown) print(`unknown: ${subject}`)
      for (const warning of warnings) print(`warning: ${warning}`)
      if (strict && warnings.length > 0)
        throw new CliError(`${warnings.length} warning(s); see "Your own cluster" in the manual`)
    },
    { printsWarnings: false }
  )
}

async function collectFindings(
  store: Store,
  config: Config,
  durability: DurabilityReport | undefined
): Promise<SafetyFindings> {
  // A server that has just started can be compared after its peers' next heartbeats.
  const secrets = await checkSessionSecrets(store).catch(() => undefined)
  if (secrets?.unknown.length) await sleep(NEXT_HEARTBEAT_MS)
  const files = openFileStore(config.files, { onStatusChange() {}, onCorruptFile() {} })
  const results = await runSafetyChecks({
    config,
    store,
    inspectDurability: async () => durability,
    checkOwnFolder: async () => (await inspectFolderPairing(store, files)).status
  }).finally(() => files.close())
  return {
    warnings: [...results.values()].flatMap(findings => findings?.warnings ?? []),
    unknown: [...results].flatMap(([subject, findings]) => findings?.unknown ?? [subject])
  }
}

/**
 * Returns the report that the cluster's size comes from, or undefined if it cannot be read.
 * @throws CliError if the node has no quorum
 */
async function printDatabase(store: Store): Promise<DurabilityReport | undefined> {
  const info = await store.dialect.fetchNodeInfo(3000)
  print(`engine: ${store.dialect.engine} ${info.version}`)
  print(`node: ${info.node}`)
  print(`role: ${info.role}`)
  const durability = await store.dialect.inspectDurability().catch(() => undefined)
  print(`cluster size: ${durability?.clusterSize ?? 'unknown'}`)
  const membership = await store.dialect.inspectMembership().catch(() => undefined)
  if (membership) print(`members: ${membership.members.join(', ')}`)
  if (membership?.missingCount) print(`missing members: ${describeMissingMembers(membership)}`)
  if (info.role === 'no quorum') {
    throw new CliError(
      `${info.node} has no quorum, so it serves no queries: start or reconnect the other members (see "Troubleshooting" in the manual)`
    )
  }
  const { slowNodes, nodesOut } = await fetchSlowDbNodeReport(store)
  if (slowNodes.length > 0)
    print(`all writes wait for a slow node: ${slowNodes.join(', ')} (see "Troubleshooting" in the manual)`)
  if (nodesOut.length > 0)
    print(
      `out of service, so a commit may be on one disk only: ${nodesOut.join(', ')} (see "Troubleshooting" in the manual)`
    )
  return durability
}

function describeMissingMembers({ missingCount, candidates }: DbMembership): string {
  if (candidates.length < missingCount) return String(missingCount)
  return `${candidates.length > missingCount ? `${missingCount} of ` : ''}${candidates.join(', ')}`
}

/**
 * Returns the silent servers.
 * @throws CliError if this release cannot use the schema
 */
async function printSchemaAndServers(store: Store, config: Config): Promise<WebServerRow[]> {
  const { blockers } = await inspectSchema(store.dialect)
  if (blockers.length > 0) throw new CliError(blockers.join('\n'))
  const { found, known, problem, pendingContracts } = await store.readSchemaVersion(store.createSession())
  print(`schema version: ${found} (this release, ${RELEASE_VERSION}, knows ${known})`)
  print(`database: ${describeDatabase(config.database)}`)
  if (found === 0 && problem !== UNFINISHED_RESTORE_PROBLEM)
    print('this database was never migrated: unless the site is new, check DB_HOST first')
  const silentServers = await confirmSilentServers(store)
  const now = Date.now()
  const servers = await findServers(store, now)
  if (servers.length === 0) print('no web server has written a heartbeat recently')
  for (const server of servers)
    print(`${describeServer(server)}, seen ${Math.max(0, Math.round((now - server.seenAt) / 1000))} s ago`)
  for (const server of silentServers)
    print(`${describeServer(server)}, silent for ${formatDuration('en', (now - server.seenAt) / 1000)}`)
  for (const line of await describeSharedAddresses(store, servers)) print(line)
  for (const line of new Set(await describePictureFolders(store, config, servers))) print(line)
  if (problem !== undefined) throw new CliError(problem)
  for (const name of pendingContracts)
    print(`pending migration; run carrinho migrate when all servers are upgraded: ${name}`)
  const stuckListCount = await store.dialect.migrator.withConnection(countListsWithStuckVersion)
  if (stuckListCount > 0) print(`lists with a broken version counter: ${stuckListCount} (carrinho migrate)`)
  return silentServers
}

const describeServer = ({ name, release, address }: WebServerRow): string =>
  `server: ${name}, release ${release}, at ${address || 'an unknown address'}`

const describeSilentServer = ({ name }: WebServerRow): string =>
  `the web server ${name} is silent, and did not shut down cleanly: it is down, or cannot write to this database; start it, or its replacement with SERVER_NAME=${name}. This warning ends a day after its last heartbeat`

async function printAccountCounts(store: Store): Promise<void> {
  const { accounts, plaintext, withoutKey } = await store.accounts.count(store.createSession())
  print(`accounts: ${accounts}`)
  printPlaintextAccountCount(plaintext)
  if (withoutKey > 0) {
    print(
      `accounts that are not adopted yet, or cannot log in as an older one has their e-mail: ${withoutKey} (carrinho migrate)`
    )
  }
}

const ignoreMissingTable = (error: unknown): never[] => {
  if (isMissingTableOrColumnError('table', error)) return []
  throw error
}

/**
 * Returns the servers that stay silent for one more heartbeat. That excludes a server that has just started or regained
 * the database, and one whose clock is behind.
 */
async function confirmSilentServers(store: Store): Promise<WebServerRow[]> {
  const earlier = await findSilentServers(store).catch(ignoreMissingTable)
  if (earlier.length === 0) return []
  await sleep(NEXT_HEARTBEAT_MS)
  const later = await findSilentServers(store)
  return later.filter(({ name, seenAt }) => !earlier.some(before => before.name === name && before.seenAt !== seenAt))
}

/** Returns the servers with a recent heartbeat, sorted by name; none if the `servers` table does not exist yet. */
const findServers = async (store: Store, now: number) => {
  const servers = await store.servers
    .findSeenSince(store.createSession(), now - getServerHeartbeatTimeoutMs(store.dialect.engine))
    .catch(ignoreMissingTable)
  return servers.toSorted((a, b) => a.name.localeCompare(b.name))
}

/**
 * Returns a status line for each address that running servers share. If any address is listed twice, it waits for the
 * next heartbeats, which show whether both servers run.
 */
async function describeSharedAddresses(store: Store, servers: WebServerRow[]): Promise<string[]> {
  // All servers of the embedded database are on one host.
  if (store.dialect.engine === 'sqlite' || findSharedAddresses(servers).size === 0) return []
  await sleep(NEXT_HEARTBEAT_MS)
  const running = selectRunningServers(servers, await findServers(store, Date.now()))
  return Array.from(findSharedAddresses(running), ([address, group]) => {
    const names = group.map(({ name }) => name).join(', ')
    return `servers on different hosts have the same address, ${address}: ${names} (${SHARED_ADDRESS_REMEDY})`
  })
}

/**
 * Returns status lines about picture storage: which servers have a picture folder, and which of them do not share it.
 */
async function describePictureFolders(
  store: Store,
  { files, database }: Config,
  servers: WebServerRow[]
): Promise<string[]> {
  if (database.engine === 'sqlite') return [`pictures: in ${files?.path}`]
  const folders = await findLiveServerPictureFolders(store, store.createSession()).catch(ignoreMissingTable)
  if (folders.length === 0 && servers.length === 0 && files) return [`pictures: in ${files.path}`]
  if (folders.length === 0) return ['pictures: no server has FILES_DIR set']
  // The row of a folder outlasts its server for a minute.
  const reported = folders.filter(({ name, unseen }) => unseen !== '' || servers.some(server => server.name === name))
  return reported.map(({ name, unseen }) =>
    unseen === ''
      ? `pictures: ${name} shares FILES_DIR with the other servers`
      : `pictures: ${name} does not share FILES_DIR with ${unseen.replaceAll(',', ', ')}`
  )
}
