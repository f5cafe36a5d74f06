import assert from 'node:assert/strict'
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import net from 'node:net'
import { killChildOnExit } from './processes.ts'
import { registerTestCleanup, type TestCleanupScope } from './scope.ts'
import { eventually, TIMEOUTS } from './timeouts.ts'

const tryConnect = async (port: number): Promise<void> => {
  const socket = net.connect(port, '127.0.0.1')
  try {
    await once(socket, 'connect')
  } finally {
    socket.destroy()
  }
}

/**
 * Runs a proxy executable until the scope ends. Resolves once it listens on all `ports`. Its output is collected in
 * `logs`.
 */
export async function startProxyProcess(
  t: TestCleanupScope,
  [program, ...args]: [string, ...string[]],
  ports: Iterable<number>,
  env: NodeJS.ProcessEnv = process.env
): Promise<{ logs: string[] }> {
  const child = killChildOnExit(spawn(program, args, { env, stdio: ['ignore', 'pipe', 'pipe'] }))
  const exited = new Promise<void>(resolve => child.once('exit', () => resolve()))
  const logs: string[] = []
  for (const stream of [child.stdout, child.stderr]) {
    stream?.setEncoding('utf8').on('data', (chunk: string) => logs.push(chunk))
  }
  registerTestCleanup(t, async () => {
    child.kill('SIGTERM')
    const timer = setTimeout(() => child.kill('SIGKILL'), TIMEOUTS.stop)
    await exited
    clearTimeout(timer)
  })
  await eventually(async () => {
    if (child.exitCode !== null) return
    // A proxy opens its ports one after another.
    for (const port of ports) await tryConnect(port)
  })
  assert.equal(child.exitCode, null, `${program} exited:\n${logs.join('')}`)
  return { logs }
}
