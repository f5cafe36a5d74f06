import { lchownSync, statSync } from 'node:fs'
import { dirname } from 'node:path'

/** The errors of file systems without owners, of shares that do not trust root, and of unmapped ids in a container. */
const UNSUPPORTED_CHOWN_CODES = ['EPERM', 'EACCES', 'ENOTSUP', 'ENOSYS', 'EINVAL']

/**
 * Gives a file or folder that root has just created to the owner of its parent folder. The site's files are private, so
 * the service's user could not open them otherwise.
 */
export function inheritFolderOwner(path: string): void {
  if (process.geteuid?.() !== 0) return
  const { uid, gid } = statSync(dirname(path))
  if (uid === 0) return
  try {
    lchownSync(path, uid, gid)
  } catch (error) {
    if (!UNSUPPORTED_CHOWN_CODES.includes(String((error as NodeJS.ErrnoException).code))) throw error
  }
}
