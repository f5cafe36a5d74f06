import assert from 'node:assert/strict'
import { spawn } from 'node:child_process'
import { setTimeout as sleep } from 'node:timers/promises'
import { reserveFreePort } from './ports.ts'
import {
  buildChildProcessEnv,
  DEFAULT_TEST_SERVER_ENV,
  getCliNodeArgs,
  isCoverageRun,
  killChildOnExit,
  type TestEnvVariables
} from './processes.ts'
import { isQuickTestRun } from './quick-run.ts'
import { sendTestRequest } from './requests.ts'
import { isSuiteCleanupScope, registerTestCleanup, type TestCleanupScope } from './scope.ts'
import type { TestServer } from './test-server.ts'
import { eventually, TIMEOUTS } from './timeouts.ts'

export type { TestServer }

interface TestServerOptions {
  /** The health check to wait for; `none` returns as soon as the process is spawned. */
  waitFor?: 'ready' | 'live' | 'none'
  /** The CLI path of another build. */
  cli?: string
  /** A command that replaces itself with the server's, which is appended to it. */
  launcher?: string[]
}

/**
 * The extra Node.js flags of a server under `npm test`: light password hashes, and no optimising compiler. Such a
 * server handles too few requests to benefit from that compiler, which takes a quarter of the CPU time at start-up.
 */
const QUICK_RUN_NODE_FLAGS = isQuickTestRun ? ['--no-opt', '--import', import.meta.resolve('./light-hashes.mjs')] : []

/**
 * Starts `carrinho serve` in a child process. It trusts X-Forwarded-For from 127.0.0.1, so that each client has its own
 * IP address.
 */
export async function startTestServerProcess(
  t: TestCleanupScope,
  env: TestEnvVariables,
  options: TestServerOptions = {}
): Promise<TestServer> {
  assert.ok(
    !isQuickTestRun || isSuiteCleanupScope(t),
    'a test that starts its own server must use the needsOwnProcess options'
  )
  const port = env.PORT ? Number(env.PORT) : await reserveFreePort()
  const name = env.SERVER_NAME ?? `web-${port}`
  const [command = '', ...args] = [...(options.launcher ?? []), process.execPath, ...QUICK_RUN_NODE_FLAGS]
  const child = killChildOnExit(
    spawn(command, [...args, ...getCliNodeArgs(options.cli), 'serve'], {
      env: buildChildProcessEnv({ ...DEFAULT_TEST_SERVER_ENV, ...env, PORT: String(port), SERVER_NAME: name }),
      stdio: ['ignore', 'pipe', 'pipe']
    })
  )
  const logs: string[] = []
  for (const stream of [child.stdout, child.stderr]) {
    let rest = ''
    stream?.setEncoding('utf8').on('data', (chunk: string) => {
      const lines = (rest + chunk).split('\n')
      rest = lines.pop() ?? ''
      logs.push(...lines)
    })
  }
  const firstOutput = new Promise(resolve => child.stdout?.once('data', resolve))
  const exited = new Promise<number | null>(resolve => child.once('exit', code => resolve(code)))
  const server: TestServer = {
    url: `http://127.0.0.1:${port}`,
    port,
    name,
    process: child,
    logs,
    exited,
    async stop(signal = 'SIGTERM') {
      child.kill(signal)
      const timer = setTimeout(() => child.kill('SIGKILL'), TIMEOUTS.stop)
      const code = await exited
      clearTimeout(timer)
      return code
    },
    async kill() {
      child.kill('SIGKILL')
      await exited
    }
  }
  // A process that is killed writes no coverage.
  registerTestCleanup(t, () => (isCoverageRun ? server.stop() : server.kill()))
  const waitFor = options.waitFor ?? 'ready'
  if (waitFor === 'none') return server
  // The server prints a line when it listens. Polling before that would take CPU time from its start-up.
  await Promise.race([firstOutput, exited, sleep(TIMEOUTS.start, undefined, { ref: false })])
  const hasExited = () => child.exitCode !== null || child.signalCode !== null
  const isUp = async () => {
    if (hasExited()) return
    const { status } = await sendTestRequest(`${server.url}/health/${waitFor}`)
    assert.equal(status, 200, `the server is not ${waitFor}:\n${logs.slice(-20).join('\n')}`)
  }
  await eventually(isUp, { timeoutMs: TIMEOUTS.start })
  assert.ok(!hasExited(), `the server exited:\n${logs.slice(-20).join('\n')}`)
  return server
}
