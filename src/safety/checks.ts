// Finds the settings that would lose data. `carrinho status` prints the findings, and each web server logs them.

import { readdir } from 'node:fs/promises'
import { basename, dirname } from 'node:path'
import type { WebServerDetails } from '../cluster/queries.ts'
import { compareSessionSecrets } from '../cluster/secret-fingerprints.ts'
import type { Config } from '../config/config.ts'
import { getServerHeartbeatTimeoutMs } from '../config/heartbeat-intervals.ts'
import { getSiteIdPath } from '../files/markers.ts'
import { findLiveServerPictureFolders } from '../lists/pictures/folder-watch.ts'
import type { FolderPairing } from '../lists/pictures/pairing.ts'
import type { Store } from '../open-store.ts'
import type { DbSession } from '../store/db-session.ts'
import type { DurabilityReport } from '../store/dialect.ts'
import { parseFolderReport } from './folder-report.ts'

const QUERY_TIMEOUT_MS = 3000

export type SafetyFindings = Pick<DurabilityReport, 'warnings' | 'unknown'>

interface SafetyCheckDeps {
  config: Config
  store: Store
  inspectDurability: () => Promise<SafetyFindings | undefined>
  /** Checks this process's own picture folder. It is called only if there is one. */
  checkOwnFolder: () => Promise<FolderPairing['status']>
}

/**
 * Runs every check, and returns the findings by the check's subject. They are undefined if a check failed, as during an
 * outage.
 */
export async function runSafetyChecks(deps: SafetyCheckDeps): Promise<Map<string, SafetyFindings | undefined>> {
  const checks: Record<string, () => Promise<SafetyFindings | undefined>> = {
    'the environment': async () => ({ warnings: deps.config.warnings, unknown: [] }),
    'which site the picture folder belongs to': () => checkFolderOwner(deps),
    'whether the picture folder is shared': () => checkFolderSharing(deps.store),
    "the web servers' secrets": () => checkSessionSecrets(deps.store),
    "the database's settings": deps.inspectDurability
  }
  const results = new Map<string, SafetyFindings | undefined>()
  // One at a time, to leave the pool's connections to requests.
  for (const [subject, check] of Object.entries(checks)) results.set(subject, await check().catch(() => undefined))
  return results
}

const createSession = (store: Store): DbSession => store.createJobSession('safety checks', QUERY_TIMEOUT_MS)

async function findRunningServers(store: Store): Promise<WebServerDetails[]> {
  const since = Date.now() - getServerHeartbeatTimeoutMs(store.dialect.engine)
  const servers = await store.servers.findDetailsSeenSince(createSession(store), since)
  return servers.toSorted((a, b) => a.name.localeCompare(b.name))
}

export async function checkSessionSecrets(store: Store): Promise<SafetyFindings> {
  const findings: SafetyFindings = { warnings: [], unknown: [] }
  const servers = await findRunningServers(store)
  for (const [index, server] of servers.entries()) {
    for (const peer of servers.slice(index + 1)) {
      const pair = `${server.name} and ${peer.name}`
      const comparison = compareSessionSecrets(server, peer)
      if (comparison === 'unknown') findings.unknown.push(`whether the secrets of ${pair} match`)
      if (comparison === 'mismatch') {
        findings.warnings.push(
          `${pair} disagree about SESSION_SECRET: users lose their logins, and their forms are rejected; set the same value on both`
        )
      }
    }
  }
  return findings
}

/** Includes what the web servers report, because `status` may run on a host without the folder. */
async function checkFolderOwner({
  config: { files },
  store,
  checkOwnFolder
}: SafetyCheckDeps): Promise<SafetyFindings> {
  const { siteId } = await store.pictures.getSite(createSession(store))
  const paths = new Set<string>()
  const accessWarnings = new Set<string>()
  for (const { name, rejectedFolder } of await findRunningServers(store)) {
    if (!rejectedFolder) continue
    const { path, errorCode } = parseFolderReport(rejectedFolder)
    if (errorCode === undefined) paths.add(path)
    else {
      accessWarnings.add(
        `${name} cannot use the picture folder ${path} (${errorCode}): pictures can be neither shown nor uploaded; mount it, and give it and its files to the service's user`
      )
    }
  }
  const unknown: string[] = []
  if (files && (!(await isFolderUnused(files)) || (await store.pictures.hasAny(createSession(store))))) {
    const status = await checkOwnFolder().catch(() => undefined)
    if (status === undefined) unknown.push(`which site ${files.path} belongs to`)
    if (status === 'rejected') paths.add(files.path)
    // The servers notice a reassignment only at their next check.
    if (status === 'paired') paths.delete(files.path)
  }
  const warnings = Array.from(
    paths,
    path =>
      `the picture folder ${path} does not belong to this database, or is not mounted: earlier pictures may be missing, and those uploaded now can be lost; mount it, or correct DB_HOST, DATA_DIR or FILES_DIR. Only if any other site's pictures in it may be deleted, reassign the folder with: echo ${siteId} > ${quoteForShell(getSiteIdPath(path))}`
  )
  return { warnings: [...warnings, ...accessWarnings], unknown }
}

/**
 * Whether the folder is a private one that does not exist yet. Only its parent is read, which is on a local disk and so
 * cannot hang.
 */
const isFolderUnused = async ({ path, isOwn }: { path: string; isOwn: boolean }): Promise<boolean> =>
  isOwn && !(await readdir(dirname(path))).includes(basename(path))

const quoteForShell = (text: string): string => `'${text.replaceAll("'", `'\\''`)}'`

async function checkFolderSharing(store: Store): Promise<SafetyFindings> {
  const folders = await findLiveServerPictureFolders(store, createSession(store))
  const warnings = folders
    .filter(({ unseen }) => unseen !== '')
    .map(
      ({ name, unseen }) =>
        `${name} has another picture folder than ${unseen.replaceAll(',', ', ')}: each lacks the pictures uploaded to the other; set FILES_DIR to one shared folder`
    )
  return { warnings, unknown: [] }
}
