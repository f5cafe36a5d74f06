import { closeSync, fsyncSync, openSync } from 'node:fs'

/** The errors of systems that cannot flush a folder: Windows, and its folders when they are mounted in Linux. */
const UNSUPPORTED_FOLDER_FSYNC_CODES = ['EPERM', 'EISDIR', 'EINVAL', 'ENOTSUP']

function fsyncPath(path: string, flags: 'r' | 'r+'): void {
  const descriptor = openSync(path, flags)
  try {
    fsyncSync(descriptor)
  } finally {
    closeSync(descriptor)
  }
}

/** Flushes a file's contents to disk. The file is opened for writing, because Windows requires that. */
export const fsyncFile = (path: string): void => fsyncPath(path, 'r+')

/** Flushes a folder's entries to disk, where the system supports it. */
export function fsyncFolder(path: string): void {
  try {
    fsyncPath(path, 'r')
  } catch (error) {
    if (!UNSUPPORTED_FOLDER_FSYNC_CODES.includes(String((error as NodeJS.ErrnoException).code))) throw error
  }
}
