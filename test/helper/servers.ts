import assert from 'node:assert/strict'
import { spawn } from 'node:child_process'
import { join } from 'node:path'
import { before } from 'node:test'
import { setTimeout as sleep } from 'node:timers/promises'
import { createTestDatabase, type TestDatabase } from './databases.ts'
import type { Engine } from './engines.ts'
import { freePort } from './ports.ts'
import { buildChildEnv, CLI_PATH, DEFAULT_SERVER_ENV, type Env, killOnExit, REPO_ROOT } from './processes.ts'
import { isQuickRun } from './quick-run.ts'
import { request } from './requests.ts'
import { defer, isSuiteScope, type Scope, suiteScope } from './scope.ts'
import type { TestServer } from './test-server.ts'
import { eventually, TIMEOUTS } from './timeouts.ts'

export type { TestServer }

export interface ServerOptions {
  /** The health check to wait for; `none` returns as soon as the process is spawned. */
  waitFor?: 'ready' | 'live' | 'none'
  /** The CLI path of another build. */
  cli?: string
}

/**
 * Under `npm test` a server handles too few requests to benefit from V8's optimising compiler, which takes a quarter of
 * the CPU time at start-up.
 */
const QUICK_RUN_NODE_FLAGS = isQuickRun ? ['--no-opt', '--import', join(REPO_ROOT, 'test/helper/light-hashes.mjs')] : []

/**
 * Starts `carrinho serve` in a child process. It trusts X-Forwarded-For from 127.0.0.1, so that each client has its own
 * IP address.
 */
export async function startServer(t: Scope, env: Env, options: ServerOptions = {}): Promise<TestServer> {
  assert.ok(!isQuickRun || isSuiteScope(t), 'a test that starts its own server must use the needsOwnProcess options')
  const port = env.PORT ? Number(env.PORT) : await freePort()
  const name = env.SERVER_NAME ?? `web-${port}`
  const child = killOnExit(
    spawn(process.execPath, [...QUICK_RUN_NODE_FLAGS, options.cli ?? CLI_PATH, 'serve'], {
      env: buildChildEnv({ ...DEFAULT_SERVER_ENV, ...env, PORT: String(port), SERVER_NAME: name }),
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
  defer(t, () => server.kill())
  const waitFor = options.waitFor ?? 'ready'
  if (waitFor === 'none') return server
  // The server prints a line when it listens. Polling before that would take CPU time from its start-up.
  await Promise.race([firstOutput, exited, sleep(TIMEOUTS.start, undefined, { ref: false })])
  const hasExited = () => child.exitCode !== null || child.signalCode !== null
  const isUp = async () => {
    if (hasExited()) return
    const { status } = await request(`${server.url}/health/${waitFor}`)
    assert.equal(status, 200, `the server is not ${waitFor}:\n${logs.slice(-20).join('\n')}`)
  }
  await eventually(isUp, { timeoutMs: TIMEOUTS.start })
  assert.ok(!hasExited(), `the server exited:\n${logs.slice(-20).join('\n')}`)
  return server
}

export interface Site {
  scope: Scope
  database: TestDatabase
  server: TestServer
}

/**
 * Sets up one database and one web server for all tests of a file or `describe`. The fields are filled in before the
 * first test. Under `npm test` the server runs in the test process to save CPU time, unless `start` is `startServer`.
 */
export function sharedSite(engine: Engine, env: Env = {}, start?: typeof startServer): Site {
  const scope = suiteScope()
  const site = { scope } as Site
  before(async () => {
    site.database = await createTestDatabase(scope, engine)
    start ??= isQuickRun ? (await import('./in-process.ts')).startInProcessServer : startServer
    site.server = await start(scope, { ...site.database.env, ...env })
  })
  return site
}
