import type { FastifyBaseLogger } from 'fastify'
import { isFolderConfigError } from '../lists/pictures/folder-watch.ts'
import { pairPictureFolder } from '../lists/pictures/pairing.ts'
import type { ServiceDeps } from '../services.ts'
import { type Poller, startPolling } from '../shared/polling.ts'
import { runSafetyChecks } from './checks.ts'
import { formatFolderReport } from './folder-report.ts'

const CHECK_INTERVAL_MS = 30_000

/** Runs the safety checks in the background, counts their warnings, and logs each when it appears and when it ends. */
export function startSafetyMonitor(
  { config, store, files, serverState, metrics }: ServiceDeps,
  log: FastifyBaseLogger
): Poller {
  let folderStatus: 'paired' | 'rejected' | undefined
  const checkOwnFolder = async () => {
    // Checking a private folder again would keep a worker process running. The sweep always checks for itself.
    if (folderStatus === 'paired' && files.folder?.isOwn) return folderStatus
    folderStatus = await pairPictureFolder(store, files).catch(error => {
      if (files.folder && isFolderConfigError(error)) {
        serverState.rejectedFolder = formatFolderReport({ path: files.folder.path, errorCode: error.code })
      }
      throw error
    })
    serverState.rejectedFolder = folderStatus === 'rejected' ? (files.folder?.path ?? null) : null
    return folderStatus
  }

  const warningsBySubject = new Map<string, string[]>()
  const listWarnings = () => new Set([...warningsBySubject.values()].flat())

  const check = async () => {
    const previous = listWarnings()
    const inspectDurability = () => store.dialect.inspectDurability()
    for (const [subject, findings] of await runSafetyChecks({ config, store, inspectDurability, checkOwnFolder })) {
      // A check that failed keeps its warnings, because an outage resolves nothing.
      if (findings) warningsBySubject.set(subject, findings.warnings)
    }
    const current = listWarnings()
    for (const warning of current) if (!previous.has(warning)) log.warn({ warning }, 'unsafe configuration')
    for (const resolved of previous)
      if (!current.has(resolved)) log.info({ resolved }, 'configuration warning resolved')
    metrics.safetyWarnings.set(current.size)
  }

  return startPolling(
    async () => {
      const isPostponed = !serverState.isSchemaCompatible || serverState.databaseReachability !== 'reachable'
      if (!isPostponed) await check()
      return isPostponed
    },
    CHECK_INTERVAL_MS,
    err => log.warn({ err }, 'safety checks failed')
  )
}
