/**
 * The reason why a file operation failed:
 * - `off`: no folder is configured.
 * - `away`: the folder timed out or returned an error.
 * - `foreign`: the folder is not shared with the other servers.
 * - `full`: the disk is full.
 * - `busy`: too many jobs are waiting.
 */
export type FileStoreFailureReason = 'off' | 'away' | 'foreign' | 'full' | 'busy'

export class FileStoreError extends Error {
  readonly problem: FileStoreFailureReason
  /** The system error code, for the log. */
  readonly code: string | undefined

  constructor(problem: FileStoreFailureReason, code?: string) {
    super(code === undefined ? problem : `${problem}: ${code}`)
    this.name = 'FileStoreError'
    this.problem = problem
    this.code = code
  }
}
