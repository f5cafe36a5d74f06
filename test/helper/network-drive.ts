import assert from 'node:assert/strict'
import { spawn, spawnSync } from 'node:child_process'
import { once } from 'node:events'
import { createTempFolder, registerTestCleanup, type TestCleanupScope } from './scope.ts'

/** A minimal FUSE server (see linux/fuse.h) that serves one empty folder. */
const FUSE_SERVER_SOURCE = `
  const { readSync, writeSync } = require('node:fs')
  const [GETATTR, INIT, FORGET] = [3, 26, 2]
  const request = Buffer.alloc(1 << 20)
  while (readSync(3, request) > 0) {
    const operation = request.readUInt32LE(4)
    if (operation === FORGET) continue
    const answer = Buffer.alloc(16 + ({ [GETATTR]: 104, [INIT]: 64 }[operation] ?? 0))
    answer.writeUInt32LE(answer.length, 0)
    request.copy(answer, 8, 8, 16)
    if (operation === INIT) {
      answer.writeUInt32LE(7, 16)
      answer.writeUInt32LE(31, 20)
      answer.writeUInt32LE(4096, 36)
    } else if (operation === GETATTR) {
      answer.writeUInt32LE(1, 32)
      answer.writeUInt32LE(0o40755, 92)
      answer.writeUInt32LE(2, 96)
    } else answer.writeInt32LE(-38, 4)
    writeSync(3, answer)
  }
`

/** Mounts an empty folder that the kernel reports as an sshfs network drive, until the test ends. */
export async function mountFakeNetworkDrive(t: TestCleanupScope): Promise<string> {
  const folder = await createTempFolder(t)
  const mount = `exec 3<>/dev/fuse && mount -i -t fuse.sshfs -o fd=3,rootmode=40000,user_id=0,group_id=0 host:/ '${folder}'`
  const server = spawn(
    'sh',
    ['-c', `${mount} && echo mounted && exec "$0" -e "$1"`, process.execPath, FUSE_SERVER_SOURCE],
    {
      stdio: ['ignore', 'pipe', 'inherit']
    }
  )
  const exited = once(server, 'exit')
  registerTestCleanup(t, async () => {
    spawnSync('umount', ['--lazy', folder])
    server.kill('SIGKILL')
    await exited
  })
  await Promise.race([once(server.stdout, 'data'), exited])
  assert.equal(server.exitCode, null, 'the FUSE mount failed')
  return folder
}
