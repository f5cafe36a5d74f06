import { existsSync, readFileSync, statSync } from 'node:fs'

/**
 * File systems that several machines may have mounted. SQLite connections see each other's writes through shared memory
 * (the -shm file), but each machine has its own copy of it, and on some of these file systems each process does.
 */
const NETWORK_FILE_SYSTEMS =
  /^(?:nfs\d?|cifs|smb\w*|afs|ceph|lustre|gpfs|beegfs|fuse\.(?:sshfs|glusterfs|ceph|ceph-fuse|rclone|s3fs|juicefs))$/

/** The file that lists this process's mounts. It exists on Linux, except in a chroot without /proc. */
const MOUNT_INFO_PATH = '/proc/self/mountinfo'

/**
 * Returns the type of the network file system that a folder is on, such as `nfs4`; undefined for a local disk, or if
 * the mount is unknown.
 */
export function detectNetworkFileSystemType(folder: string): string | undefined {
  if (!existsSync(MOUNT_INFO_PATH)) return undefined
  const { dev } = statSync(folder)
  const device = `${(dev >> 8) & 0xfff}:${(dev & 0xff) | ((dev >>> 12) & 0xfff00)}`
  // statfs cannot distinguish one FUSE file system from another.
  const type = readFileSync(MOUNT_INFO_PATH, 'utf8')
    .split('\n')
    .find(line => line.split(' ')[2] === device)
    ?.split(' - ')[1]
    ?.split(' ')[0]
  return type !== undefined && NETWORK_FILE_SYSTEMS.test(type) ? type : undefined
}
