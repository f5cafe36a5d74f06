import { type ChildProcess, spawn } from 'node:child_process'
import { once } from 'node:events'
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { fileURLToPath } from 'node:url'
import { reserveFreePort } from '../scripts/ports.mjs'
// @ts-expect-error: plain JavaScript, because npm test needs it before any package is installed
import { startTestDependencies } from '../scripts/servers.mjs'
import { registerTestCleanup, type TestCleanupScope } from '../test/helper/scope.ts'

const root = fileURLToPath(new URL('..', import.meta.url))
const START_TIMEOUT_MS = 60_000
/**
 * Environment variables that lift the limits on requests and on history, because the benchmarks send requests as fast as
 * they can with one account.
 */
export const NO_LIMITS = { WRITE_LIMIT: '1000000', PAGE_LIMIT: '1000000', API_LIMIT: '1000000', HISTORY_LIMIT_MB: '0' }

/** The V8 flags and glibc settings with which Node is started. */
export interface RuntimeSettings {
  flags: string[]
  env: Record<string, string>
}

/** The settings of the Dockerfile and of deploy/carrinho.service. */
export const PRODUCTION_RUNTIME: RuntimeSettings = {
  flags: ['--max-semi-space-size=8'],
  env: { MALLOC_ARENA_MAX: '1', MALLOC_MMAP_THRESHOLD_: '8388608', GLIBC_TUNABLES: 'glibc.malloc.hugetlb=1' }
}

/** Returns the settings with which `npm start` runs the server in `folder`. */
export function readNpmStartRuntime(folder = root): RuntimeSettings {
  const { scripts } = JSON.parse(readFileSync(join(folder, 'package.json'), 'utf8')) as { scripts: { start: string } }
  return { flags: [...new Set(scripts.start.match(/--\S+/g))], env: {} }
}

export interface BenchServerProcess {
  pid: number
  url: string
  /** Time from the start of the process to its first successful readiness check. */
  readyMs: number
  /** Returns the current resident memory. */
  residentMb(): number
  /** Returns the peak resident memory so far. */
  peakMb(): number
}

/**
 * Starts the wanted programs, such as `mariadb`, and sets their CARRINHO_TEST_… variables in this process.
 * @throws Error if one is unavailable
 */
export async function startBenchDependencies(scope: TestCleanupScope, wanted: readonly string[]): Promise<void> {
  const { env, missing, stop } = await startTestDependencies({ wanted })
  registerTestCleanup(scope, stop)
  if (missing.length > 0) throw new Error(`${missing[0].name} is unavailable: ${missing[0].reason}`)
  Object.assign(process.env, env)
}

/** Starts the web server built in `folder` and waits until it is ready. */
export async function startBenchServer(
  scope: TestCleanupScope,
  env: Record<string, string>,
  folder = root,
  runtime = PRODUCTION_RUNTIME
): Promise<BenchServerProcess> {
  const port = await reserveFreePort()
  return spawnServerUntilReady(scope, port, '/health/ready', () =>
    spawn(process.execPath, [...runtime.flags, 'dist/cli.js', 'serve'], {
      cwd: folder,
      env: {
        ...process.env,
        ...runtime.env,
        ...NO_LIMITS,
        ...env,
        PORT: String(port),
        HOST: '127.0.0.1',
        DRAIN_MS: '0'
      },
      stdio: ['ignore', 'ignore', 'inherit']
    })
  )
}

/**
 * Spawns a server and polls it until it is ready. Throws if it exits or is not ready within a minute.
 * @param path a URL path that returns 200 once the server is ready
 */
export async function spawnServerUntilReady(
  scope: TestCleanupScope,
  port: number,
  path: string,
  spawnServer: () => ChildProcess
): Promise<BenchServerProcess> {
  const url = `http://127.0.0.1:${port}`
  const startedAt = performance.now()
  const child = spawnServer()
  for (;;) {
    const response = await fetch(url + path).catch(() => undefined)
    await response?.arrayBuffer()
    if (response?.ok) break
    if (child.exitCode !== null || performance.now() - startedAt > START_TIMEOUT_MS) {
      child.kill('SIGKILL')
      throw new Error('the web server did not start')
    }
    await sleep(5)
  }
  registerTestCleanup(scope, () => child.kill('SIGTERM') && once(child, 'exit'))
  const readStatusMb = (field: string) =>
    Number(new RegExp(`${field}:\\s+(\\d+)`).exec(readFileSync(`/proc/${child.pid}/status`, 'utf8'))?.[1]) / 1024
  return {
    pid: child.pid ?? 0,
    url,
    readyMs: performance.now() - startedAt,
    residentMb: () => readStatusMb('VmRSS'),
    peakMb: () => readStatusMb('VmHWM')
  }
}

export async function runCliForBench(args: string[], env: Record<string, string>, folder = root): Promise<void> {
  const child = spawn(process.execPath, ['dist/cli.js', ...args], {
    cwd: folder,
    env: { ...process.env, ...env },
    stdio: ['ignore', 'ignore', 'inherit']
  })
  const [code] = await once(child, 'exit')
  if (code !== 0) throw new Error(`carrinho ${args.join(' ')} exited with code ${code}`)
}
