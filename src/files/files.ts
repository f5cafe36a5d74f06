import { FileStoreError, type FileStoreProblem } from './errors.ts'
import type { FileJobName, JobInput, JobResult, PictureRejection, ScaledPicture } from './jobs.ts'
import { createFileWorkerPool, type FileWorkerPool } from './worker-pool.ts'

/** Writing and listing may take this many times as long as reading a file. */
const SLOW_JOB_TIMEOUT_FACTOR = 3
const SCALE_TIMEOUT_MS = 30_000
/** While the folder is away, one job tries it this often. All others fail at once. */
const OUTAGE_RETRY_INTERVAL_MS = 2000
const WORKER_IDLE_MS = 30_000

const DISK_FULL_CODES = new Set(['ENOSPC', 'EDQUOT', 'EFBIG'])

interface FileStoreFolder {
  path: string
  /** It is this program's own, and made where it is not there. */
  isOwn: boolean
  /** Longest that it may take to read a file. */
  limitMs: number
}

interface FileStoreEvents {
  /** The folder went away, or is back. */
  onStatusChange(problem: FileStoreProblem | undefined, code: string | undefined): void
  /** A file is not what was put there. */
  onCorruptFile(hash: string): void
}

export type FileStore = ReturnType<typeof openFileStore>

type FolderJobInput<J extends FileJobName> = Omit<JobInput<J>, 'folder'>

/** Files in a folder that may be on another machine: whatever happens to it, an answer comes by its deadline. */
export function openFileStore(folder: FileStoreFolder | undefined, { onStatusChange, onCorruptFile }: FileStoreEvents) {
  // Two kinds, so that nobody waits to see a picture until another one is scaled down.
  const scalePool: FileWorkerPool = createFileWorkerPool({ count: 1, idleMs: WORKER_IDLE_MS })
  const ioPool: FileWorkerPool = createFileWorkerPool({ count: 2, idleMs: WORKER_IDLE_MS })
  let outage: { code: string | undefined; retryAt: number; isProbing: boolean } | undefined
  let isUnshared = false
  const readTimeoutMs = folder?.limitMs ?? 0
  const slowJobTimeoutMs = SLOW_JOB_TIMEOUT_FACTOR * readTimeoutMs

  const markUnavailable = (code: string | undefined) => {
    if (!outage) onStatusChange('away', code)
    outage = { code, retryAt: performance.now() + OUTAGE_RETRY_INTERVAL_MS, isProbing: false }
  }

  const markAvailable = () => {
    if (outage) onStatusChange(undefined, undefined)
    outage = undefined
  }

  const runFolderJob = async <J extends Exclude<FileJobName, 'scale'>>(
    job: J,
    input: FolderJobInput<J>,
    timeoutMs: number
  ): Promise<JobResult<J>> => {
    if (!folder) throw new FileStoreError('off')
    if (isUnshared && job !== 'writeMarker') throw new FileStoreError('foreign')
    if (outage) {
      if (outage.isProbing || performance.now() < outage.retryAt) throw new FileStoreError('away', outage.code)
      outage.isProbing = true
    }
    try {
      const result = await ioPool.run(job, { folder: folder.path, ...input } as JobInput<J>, timeoutMs)
      markAvailable()
      return result
    } catch (error) {
      const { code } = error as NodeJS.ErrnoException
      if (error instanceof FileStoreError) {
        if (error.problem === 'away') markUnavailable(error.code)
        else if (outage) outage.isProbing = false
        throw error
      }
      // One file's trouble, not the folder's.
      if (code === 'EDAMAGED') {
        markAvailable()
        throw error
      }
      if (code !== undefined && DISK_FULL_CODES.has(code)) {
        markAvailable()
        throw new FileStoreError('full', code)
      }
      markUnavailable(code)
      throw new FileStoreError('away', code)
    }
  }

  return {
    folder,

    /** Why no file can be had just now; undefined where they can, as far as is known. Asks nobody. */
    get problem(): FileStoreProblem | undefined {
      return !folder ? 'off' : isUnshared ? 'foreign' : outage ? 'away' : undefined
    },

    /** Makes the picture and its thumbnail from an upload. Needs no folder. @throws FilesError */
    scale: (upload: Uint8Array): Promise<ScaledPicture | { refused: PictureRejection }> =>
      scalePool.run('scale', { upload }, SCALE_TIMEOUT_MS).catch(error => {
        // An upload that crashes the worker counts as broken.
        if (error instanceof FileStoreError && error.code === 'EENDED') return { refused: 'broken' as const }
        throw error instanceof FileStoreError ? new FileStoreError('busy', error.code) : error
      }),

    /** Whole and on the disk when it returns their hashes. @throws FilesError */
    write: (contents: Uint8Array[]): Promise<string[]> =>
      runFolderJob('write', { contents, createFolder: folder?.isOwn === true }, slowJobTimeoutMs),

    /** Undefined where there is no such file, or it is damaged. @throws FilesError */
    read: (hash: string): Promise<Uint8Array | undefined> =>
      runFolderJob('read', { hash, isShared: folder?.isOwn === false }, readTimeoutMs).catch(error => {
        if ((error as NodeJS.ErrnoException).code !== 'EDAMAGED') throw error
        onCorruptFile(hash)
        return undefined
      }),

    /** @see Jobs.old @throws FilesError */
    listOld: (shard: number, olderThanMs: number, limit: number) =>
      runFolderJob('listOld', { shard, olderThanMs, limit }, slowJobTimeoutMs),
    setAside: (hashes: string[], olderThanMs: number) =>
      runFolderJob('setAside', { hashes, olderThanMs }, slowJobTimeoutMs),
    finishSweep: (hashes: string[], toRestore: string[], olderThanMs: number) =>
      runFolderJob('finishSweep', { hashes, toRestore, olderThanMs }, slowJobTimeoutMs),

    /** Leaves a mark, and says whose it does not find. `isNew`: also where none was ever left. @throws FilesError */
    writeMarker: (ownId: string, peerIds: string[], isNew: boolean): Promise<string[]> =>
      runFolderJob('writeMarker', { ownId, peerIds, isNew }, slowJobTimeoutMs),

    /** Notes whether this folder turned out to be a different one from the other servers'. */
    setUnshared(value: boolean): void {
      if (value !== isUnshared) onStatusChange(value ? 'foreign' : undefined, undefined)
      isUnshared = value
    },

    close(): void {
      scalePool.close()
      ioPool.close()
    }
  }
}
