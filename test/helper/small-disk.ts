import { spawnSync } from 'node:child_process'
import { closeSync, openSync, rmSync, writeSync } from 'node:fs'
import { join } from 'node:path'
import { createTempFolder, registerTestCleanup, type TestCleanupScope } from './scope.ts'

export interface SmallTestDisk {
  folder: string
  /** Fills all free space with a ballast file. */
  fill(): void
  /** Deletes the ballast file. */
  free(): void
}

/** Returns a skip reason if a tmpfs cannot be mounted here, otherwise undefined. */
export function skipWithoutTmpfs(): string | undefined {
  if (process.platform !== 'linux') return 'a small disk is a tmpfs, which only Linux has'
  const probe = spawnSync('unshare', ['--mount', 'mount', '-t', 'tmpfs', 'tmpfs', '/mnt'], { encoding: 'utf8' })
  return probe.status === 0 ? undefined : `cannot mount a tmpfs: ${(probe.stderr ?? 'no unshare').trim()}`
}

/** Mounts a tmpfs of `kilobytes` until the test ends. */
export async function mountSmallTestDisk(t: TestCleanupScope, kilobytes: number): Promise<SmallTestDisk> {
  const folder = await createTempFolder(t)
  const run = (command: string, ...args: string[]) => {
    const { status, stderr } = spawnSync(command, args, { encoding: 'utf8' })
    if (status !== 0) throw new Error(`${command}: ${stderr}`)
  }
  run('mount', '-t', 'tmpfs', '-o', `size=${kilobytes}k,mode=0777`, 'tmpfs', folder)
  // A lazy unmount detaches the folder at once, and frees it when its last user exits.
  registerTestCleanup(t, () => run('umount', '--lazy', folder))
  const ballast = join(folder, 'ballast')
  return {
    folder,
    fill() {
      const file = openSync(ballast, 'a')
      try {
        for (const size of [65_536, 4096, 1]) writeUntilFull(file, Buffer.alloc(size))
      } finally {
        closeSync(file)
      }
    },
    free: () => rmSync(ballast, { force: true })
  }
}

function writeUntilFull(file: number, block: Buffer): void {
  try {
    while (true) if (writeSync(file, block) < block.length) return
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code !== 'ENOSPC') throw error
  }
}
