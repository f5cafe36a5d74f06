import { execFileSync } from 'node:child_process'
import { cpSync, mkdirSync, mkdtempSync, realpathSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import type { Scope } from './scope.ts'

const SOURCE = fileURLToPath(new URL('power-cut.c', import.meta.url))

/**
 * What a power cut would leave of a folder: the files as they were last flushed, and no more. A killed process does not
 * show this, as what it wrote is in the kernel's memory.
 */
export function createPowerCutSimulator(t: Scope) {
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
    /** The environment of a program that writes to `from`, and the folder that a power cut leaves. */
    watch(from: string) {
      const flushedDir = createDisk()
      cpSync(from, flushedDir, { recursive: true }) // what is there has been flushed
      return { flushedDir, env: { LD_PRELOAD: library, POWER_CUT_FROM: from, POWER_CUT_TO: flushedDir } }
    }
  }
}
