import { existsSync, readFileSync, statSync } from 'node:fs'

/**
 * File systems that several machines may have open. SQLite's connections find each other's writes in memory that they share through a
 * file (-shm): another machine has its own, and on some of these each process has.
 */
const SHARED =
  /^(?:nfs\d?|cifs|smb\w*|afs|ceph|lustre|gpfs|beegfs|fuse\.(?:sshfs|glusterfs|ceph|ceph-fuse|rclone|s3fs|juicefs))$/

/** Exists on Linux, except in a chroot without /proc. */
const MOUNTS = '/proc/self/mountinfo'

/** The kind of network drive that a folder is on; undefined on a disk of this machine, and where nothing says what it is on. */
export function networkDriveOf(folder: string): string | undefined {
  if (!existsSync(MOUNTS)) return undefined
  const { dev } = statSync(folder)
  const device = `${(dev >> 8) & 0xfff}:${(dev & 0xff) | ((dev >>> 12) & 0xfff00)}`
  // statfs would not tell one FUSE file system from another.
  const type = readFileSync(MOUNTS, 'utf8')
    .split('\n')
    .find(line => line.split(' ')[2] === device)
    ?.split(' - ')[1]
    ?.split(' ')[0]
  return type !== undefined && SHARED.test(type) ? type : undefined
}
