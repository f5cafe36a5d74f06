import { spawnSync } from 'node:child_process'
import { mkdirSync, writeFileSync } from 'node:fs'
import { basename, join } from 'node:path'
import type { TestContext } from 'node:test'
import { skipUnlessInCi } from './engines.ts'
import { createTempFolder, registerTestCleanup } from './scope.ts'

const run = (command: string, ...args: string[]): string => {
  const { status, stdout, stderr, error } = spawnSync(command, args, { encoding: 'utf8' })
  if (status !== 0) throw new Error(`${command} ${args.join(' ')}: ${error?.message ?? stderr}`)
  return stdout.trim()
}

export interface Ext4TestDisk {
  folder: string
  /**
   * Triggers a file system error, so that the kernel remounts the disk read-only, even for files that are already open.
   */
  fail(): void
  /** Blocks every writer uninterruptibly in the kernel, like a snapshot that never finishes. */
  freeze(): void
  thaw(): void
  /** Sets the immutable attribute on these files, which also stops root from writing to them. */
  lock(...names: string[]): void
  unlock(...names: string[]): void
  /** Runs e2fsck and mounts the disk again. No process may have a file open on it. */
  repair(): void
}

/**
 * Mounts an ext4 image until the test ends. If that is impossible, skips the test and returns undefined; in CI it
 * throws.
 */
export async function mountExt4TestDisk(t: TestContext): Promise<Ext4TestDisk | undefined> {
  const base = await createTempFolder(t)
  const image = join(base, 'image')
  const folder = join(base, 'disk')
  mkdirSync(folder)
  const mount = () => run('mount', '-o', 'loop,errors=remount-ro', image, folder)
  try {
    run('truncate', '--size=32M', image)
    run('mkfs.ext4', '-q', image)
    mount()
  } catch (error) {
    t.skip(skipUnlessInCi(`no ext4 to mount: ${(error as Error).message}`))
    return undefined
  }
  const lockedFiles = new Set<string>()
  let isFrozen = false
  const thaw = () => {
    if (isFrozen) run('fsfreeze', '--unfreeze', folder)
    isFrozen = false
  }
  const setImmutable = (sign: '+i' | '-i', names: string[]) => {
    for (const name of names) {
      run('chattr', sign, join(folder, name))
      if (sign === '+i') lockedFiles.add(name)
      else lockedFiles.delete(name)
    }
  }
  registerTestCleanup(t, () => {
    thaw()
    setImmutable('-i', [...lockedFiles])
    run('umount', '--lazy', folder)
  })
  return {
    folder,
    fail: () =>
      writeFileSync(`/sys/fs/ext4/${basename(run('findmnt', '-no', 'SOURCE', folder))}/trigger_fs_error`, '1'),
    freeze() {
      run('fsfreeze', '--freeze', folder)
      isFrozen = true
    },
    thaw,
    lock: (...names) => setImmutable('+i', names),
    unlock: (...names) => setImmutable('-i', names),
    repair() {
      run('umount', folder)
      spawnSync('e2fsck', ['-fy', image])
      mount()
    }
  }
}
