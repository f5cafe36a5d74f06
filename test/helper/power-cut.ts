import { execFileSync } from 'node:child_process'
import { cpSync, mkdirSync, mkdtempSync, realpathSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import type { TestCleanupScope } from './scope.ts'

const SOURCE = fileURLToPath(new URL('power-cut.c', import.meta.url))

/**
 * Simulates a power cut by maintaining a copy of a folder that has only the flushed data. Killing a process is not
 * enough, because its unflushed writes survive in the page cache.
 */
export function createPowerCutSimulator(t: TestCleanupScope) {
  const folder = realpathSync(mkdtempSync(join(tmpdir(), 'carrinho-power-cut-')))
  t.after(() => rmSync(folder, { recursive: true, force: true }))
  const library = join(folder, 'power-cut.so')
  execFileSync('cc', ['-shared', '-fPIC', '-O1', '-o', library, SOURCE, '-ldl', '-lpthread'], { stdio: 'inherit' })
  let diskCount = 0
  const createDisk = () => {
    const disk = join(folder, `disk-${diskCount++}`)
    mkdirSync(disk)
    return disk
  }
  return {
    createDisk,
    /**
     * Returns the environment for a process that writes to `from`, and the folder with what would survive a power cut.
     */
    watch(from: string) {
      const flushedDir = createDisk()
      cpSync(from, flushedDir, { recursive: true }) // existing files count as flushed
      return { flushedDir, env: { LD_PRELOAD: library, POWER_CUT_FROM: from, POWER_CUT_TO: flushedDir } }
    }
  }
}
