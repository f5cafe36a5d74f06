import { existsSync, readFileSync, statSync } from 'node:fs'

/**
 * File systems that several machines may have open. SQLite's connections find each other's writes in memory that they share through a
 * file (-shm): another machine has its own, and on some of these each process has.
 */
const NETWORK_FILE_SYSTEMS =
  /^(?:nfs\d?|cifs|smb\w*|afs|ceph|lustre|gpfs|beegfs|fuse\.(?:sshfs|glusterfs|ceph|ceph-fuse|rclone|s3fs|juicefs))$/

/** Exists on Linux, except in a chroot without /proc. */
const MOUNT_INFO_PATH = '/proc/self/mountinfo'

/** The kind of network drive that a folder is on; undefined on a disk of this machine, and where nothing says what it is on. */
export function findNetworkFileSystem(folder: string): string | undefined {
  if (!existsSync(MOUNT_INFO_PATH)) return undefined
  const { dev } = statSync(folder)
  const device = `${(dev >> 8) & 0xfff}:${(dev & 0xff) | ((dev >>> 12) & 0xfff00)}`
  // statfs would not tell one FUSE file system from another.
  const type = readFileSync(MOUNT_INFO_PATH, 'utf8')
    .split('\n')
    .find(line => line.split(' ')[2] === device)
    ?.split(' - ')[1]
    ?.split(' ')[0]
  return type !== undefined && NETWORK_FILE_SYSTEMS.test(type) ? type : undefined
}
