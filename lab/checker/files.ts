import type { FileOperationRecord } from '../workload/storage.ts'
import { findGaps, type ServiceGap } from './gaps.ts'

/** One who writes or reads, through one host: what has a gap of its own. */
export interface FileTrack {
  name: string
  operations: FileOperationRecord[]
}

/** Of each storage what was written and read through each host; assets and pictures are a track, whichever server answers. */
export function groupFileTracks(operations: readonly FileOperationRecord[]): FileTrack[] {
  const tracks = new Map<string, FileOperationRecord[]>()
  for (const operation of operations.filter(({ what }) => what !== 'final')) {
    const name = getTrackName(operation)
    const existing = tracks.get(name)
    if (existing) existing.push(operation)
    else tracks.set(name, [operation])
  }
  return [...tracks]
    .map(([name, trackOperations]) => ({ name, operations: trackOperations }))
    .sort((a, b) => a.name.localeCompare(b.name))
}

function getTrackName({ storage, host, what }: FileOperationRecord): string {
  if (what === 'asset') return 'assets'
  // A picture is sent through the balancers, to either server.
  return storage === 'pictures' && what === 'write' ? 'pictures sent' : `${storage} ${host} ${what}s`
}

/** The longest time without a good end of what these did, that touches the window. Undefined when nothing ended well around it. */
export function findLongestFileGap(
  operations: readonly FileOperationRecord[],
  fromMs: number,
  toMs: number
): ServiceGap | undefined {
  const successTimes = operations
    .filter(operation => operation.outcome === 'ok')
    .map(operation => operation.at + operation.ms)
  const lastStartedAt = operations.reduce((latest, { at }) => Math.max(latest, at), 0)
  return findGaps(successTimes, lastStartedAt)
    .filter(gap => gap.toMs >= fromMs && gap.fromMs <= toMs)
    .reduce<ServiceGap | undefined>((longest, gap) => (longest && longest.ms >= gap.ms ? longest : gap), undefined)
}

/** A folder as a host reads it at the end: of each file its name, and the hash of its content. */
export type FileHashes = ReadonlyMap<string, string>

export interface FileLedger {
  /** Writes whose end was told, all of which must be there. */
  acknowledged: number
  /** Writes that ended with an error: they may be there, or not. */
  unknown: number
  /** Acknowledged, and not there for this host. */
  lost: string[]
  /** Acknowledged, and there with other bytes. */
  corrupted: string[]
  /** Nobody was told that it is there; it is, with other bytes than those that its name stands for. */
  partial: string[]
  /** Read by somebody meanwhile who found it missing, or other than it was written. */
  badReads: number
  reads: number
}

/** What each host found at the end, against what was acknowledged to whoever wrote. */
export function checkFileLedger(
  operations: readonly FileOperationRecord[],
  hashesByHost: ReadonlyMap<string, FileHashes>
): FileLedger {
  const written = operations.filter(operation => operation.what === 'write')
  const acknowledged = written.filter(operation => operation.outcome === 'ok')
  const reads = operations.filter(operation => operation.what === 'read')
  const lost: string[] = []
  const corrupted: string[] = []
  const partial: string[] = []
  const acknowledgedNames = new Set(acknowledged.map(({ name }) => name))
  for (const [host, hashes] of hashesByHost) {
    for (const { name = '' } of acknowledged) if (!hashes.has(name)) lost.push(`${host}: ${name.slice(0, 12)}`)
    for (const [name, hash] of hashes)
      if (name !== hash) (acknowledgedNames.has(name) ? corrupted : partial).push(`${host}: ${name.slice(0, 12)}`)
  }
  return {
    acknowledged: acknowledged.length,
    unknown: written.length - acknowledged.length,
    lost,
    corrupted,
    partial,
    badReads: reads.filter(operation => operation.outcome === 'missing' || operation.outcome === 'wrong').length,
    reads: reads.length
  }
}
