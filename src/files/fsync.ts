import { closeSync, fsyncSync, openSync } from 'node:fs'

/** Flushes a file's contents, or a folder's entries, to disk. */
export function fsyncPath(path: string): void {
  const descriptor = openSync(path, 'r')
  try {
    fsyncSync(descriptor)
  } finally {
    closeSync(descriptor)
  }
}
