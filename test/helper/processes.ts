import assert from 'node:assert/strict'
import { type ChildProcess, spawn } from 'node:child_process'
import { once } from 'node:events'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { isQuickTestRun } from './quick-run.ts'
import { scaledTimeout, TIMEOUTS } from './timeouts.ts'

export const REPO_ROOT = fileURLToPath(new URL('../..', import.meta.url))
export const CLI_PATH = join(REPO_ROOT, 'dist/cli.js')

/** True under `npm run coverage`, where servers and commands run from src/, because only those files are measured. */
export const isCoverageRun = Boolean(process.env.NODE_V8_COVERAGE)

/** Returns the arguments with which Node.js runs `carrinho`. */
export const getCliNodeArgs = (cliPath = CLI_PATH): string[] =>
  isCoverageRun && cliPath === CLI_PATH
    ? ['--import', import.meta.resolve('../../scripts/typescript.mjs'), join(REPO_ROOT, 'src/cli.ts')]
    : [cliPath]

export type TestEnvVariables = Record<string, string | undefined>

/**
 * Builds a child process's environment. It inherits only a few variables, so that a developer's DB_HOST never reaches a
 * test.
 */
export function buildChildProcessEnv(env: TestEnvVariables): NodeJS.ProcessEnv {
  const { PATH, HOME, TMPDIR, LANG } = process.env
  return { PATH, HOME, TMPDIR, LANG, NODE_ENV: 'production', ...env }
}

/** The application's default timeouts, scaled for a slow machine. */
const scaledTimeouts: TestEnvVariables = {
  DB_CONNECT_MS: scaledTimeout(1000),
  DB_STATEMENT_MS: scaledTimeout(2000),
  DB_REQUEST_MS: scaledTimeout(8000),
  FILES_MS: scaledTimeout(1500)
}

/** The environment of every web server in tests, unless a test overrides it. */
export const DEFAULT_TEST_SERVER_ENV: TestEnvVariables = {
  HOST: '127.0.0.1',
  // Lets each test client have its own IP address, through X-Forwarded-For.
  TRUST_PROXY: '127.0.0.1',
  DRAIN_MS: '0',
  // The browsers and API clients of a test all share one IP address.
  SIGNUP_LIMIT: '10000',
  // Load tests and the simulation write much faster than a person.
  WRITE_LIMIT: '1000000',
  API_LIMIT: '100000',
  ...scaledTimeouts
}

const children = new Set<ChildProcess>()
process.on('exit', () => {
  for (const child of children) child.kill('SIGKILL')
})
// Without a listener, these signals end the process before its 'exit' handlers run.
for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP'] as const) process.once(signal, () => process.exit(1))

export function killChildOnExit(child: ChildProcess): ChildProcess {
  children.add(child)
  child.once('exit', () => children.delete(child))
  return child
}

interface CliProcessResult {
  code: number | null
  stdout: string
  stderr: string
}

/** Runs `carrinho` until it exits. Standard input is empty by default; `cliPath` selects another build. */
export async function runCliInChildProcess(
  args: string[],
  env: TestEnvVariables = {},
  stdin = '',
  cliPath = CLI_PATH
): Promise<CliProcessResult> {
  assert.ok(!isQuickTestRun, 'a test that runs a command must use the needsOwnProcess options')
  const child = killChildOnExit(
    spawn(process.execPath, [...getCliNodeArgs(cliPath), ...args], {
      env: buildChildProcessEnv({ ...scaledTimeouts, ...env })
    })
  )
  const result: CliProcessResult = { code: null, stdout: '', stderr: '' }
  child.stdout?.on('data', chunk => {
    result.stdout += chunk
  })
  child.stderr?.on('data', chunk => {
    result.stderr += chunk
  })
  // A command that reads no input may exit before stdin is written.
  child.stdin?.on('error', () => {})
  child.stdin?.end(stdin)
  const timer = setTimeout(() => child.kill('SIGKILL'), TIMEOUTS.command)
  const [code] = await once(child, 'close')
  clearTimeout(timer)
  result.code = code
  return result
}
