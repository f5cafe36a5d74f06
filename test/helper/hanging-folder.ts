import assert from 'node:assert/strict'
import { spawn, spawnSync } from 'node:child_process'
import { defer, type Scope } from './scope.ts'

/** Why there can be no folder that hangs; undefined where there can. */
export function skipWithoutFuse(): string | undefined {
  if (process.platform !== 'linux') return 'a hanging folder needs a FUSE mount, which needs Linux'
  const probe = spawnSync('unshare', ['--mount', 'sh', '-c', hangingMountCommand('/mnt', 'true')], { encoding: 'utf8' })
  return probe.status === 0 ? undefined : `cannot mount a FUSE file system: ${(probe.stderr ?? 'no unshare').trim()}`
}

/** A file system whose server never says a word: who looks into it waits, as on a brick that froze. */
const hangingMountCommand = (folder: string, whileMounted: string) =>
  `exec 3<>/dev/fuse && mount -i -t fuse -o fd=3,rootmode=40000,user_id=0,group_id=0 hanging ${folder} && ${whileMounted}`

export interface HangingFolder {
  /** Its server dies: who looks is told that there is none. */
  killServer(): Promise<void>
  /** The folder below is there again. */
  unmount(): void
}

/** Whatever looks into this folder hangs, until the test ends. */
export async function hangFolder(t: Scope, folder: string): Promise<HangingFolder> {
  const server = spawn('sh', ['-c', hangingMountCommand(`'${folder}'`, 'echo mounted && exec cat')], {
    stdio: ['pipe', 'pipe', 'inherit']
  })
  const exited = new Promise<void>(resolve => server.once('exit', () => resolve()))
  let isMounted = false
  const unmount = () => {
    if (isMounted) spawnSync('umount', ['--lazy', folder])
    isMounted = false
  }
  const killServer = async () => {
    server.kill('SIGKILL')
    await exited
  }
  defer(t, async () => {
    unmount()
    await killServer()
  })
  await Promise.race([new Promise(resolve => server.stdout.once('data', resolve)), exited])
  assert.equal(server.exitCode, null, 'the FUSE mount failed')
  isMounted = true
  return { killServer, unmount: unmount }
}
