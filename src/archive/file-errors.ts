import { CliError } from '../shared/errors.ts'

/** An error of the file system, with the file or folder that it concerns. */
export class FileError extends CliError {
  readonly path: string
  readonly code: string | undefined

  constructor(path: string, { message, code }: NodeJS.ErrnoException) {
    super(`${path}: ${message}`)
    this.path = path
    this.code = code
  }
}

/**
 * Runs file operations, whose errors name no path when a read or write fails, and look like those of a database's socket.
 * @throws FileError for a failed system call
 */
export async function withPathInErrors<R>(path: string, work: () => R | Promise<R>): Promise<R> {
  try {
    return await work()
  } catch (error) {
    throw error instanceof Error && 'syscall' in error ? new FileError(path, error as NodeJS.ErrnoException) : error
  }
}
