import assert from 'node:assert/strict'
import { spawnSync } from 'node:child_process'
import { closeSync, copyFileSync, mkdirSync, openSync } from 'node:fs'
import { join } from 'node:path'
import { createTestDatabase, type TestDatabase } from './databases.ts'
import { skipUnlessInCi, type TestDatabaseEngine } from './engines.ts'
import { CLI_PATH, runCliInChildProcess } from './processes.ts'
import { createTempFolder, type TestCleanupScope } from './scope.ts'

/** The dump and restore commands from docs/backup.md, for the database at a URL. */
const commands = {
  mariadb: {
    dump: (url: URL) => ['mariadb-dump', ...buildMariadbClientArgs(url), '--single-transaction', url.pathname.slice(1)],
    restore: (url: URL) => ['mariadb', ...buildMariadbClientArgs(url), url.pathname.slice(1)]
  },
  postgres: {
    dump: (url: URL) => ['pg_dump', '--format=custom', url.href],
    restore: (url: URL) => ['pg_restore', '--no-owner', `--dbname=${url.href}`]
  }
}

export const buildMariadbClientArgs = (url: URL) => [
  `--host=${url.hostname}`,
  `--port=${url.port}`,
  `--user=${url.username}`,
  '--default-character-set=utf8mb4'
]

export function runCommandWithFileStdio(
  command: string[],
  env: NodeJS.ProcessEnv,
  files: { stdin?: string; stdout?: string }
): void {
  const stdin = files.stdin === undefined ? ('ignore' as const) : openSync(files.stdin, 'r')
  const stdout = files.stdout === undefined ? ('ignore' as const) : openSync(files.stdout, 'wx', 0o600)
  const [program = '', ...args] = command
  const { status, stderr } = spawnSync(program, args, { env, stdio: [stdin, stdout, 'pipe'], encoding: 'utf8' })
  for (const file of [stdin, stdout]) if (typeof file === 'number') closeSync(file)
  assert.equal(status, 0, `${program}: ${stderr}`)
}

/** Returns a skip reason if the engine's backup program is not installed, otherwise undefined. */
export function skipWithoutDumpProgram(engine: TestDatabaseEngine): string | undefined {
  const program = { sqlite: process.execPath, mariadb: 'mariadb-dump', postgres: 'pg_dump' }[engine]
  const isInstalled = spawnSync(program, ['--version']).status === 0
  return skipUnlessInCi(isInstalled ? undefined : `${program} is not installed`)
}

/**
 * Backs up a database and restores it into a new one, which it returns. `cliPath` is the build that backs up SQLite.
 */
export async function cloneDatabaseViaBackup(
  t: TestCleanupScope,
  database: TestDatabase,
  cliPath = CLI_PATH
): Promise<TestDatabase> {
  const { engine } = database
  const file = join(await createTempFolder(t), 'backup')
  const restored = await createTestDatabase(t, engine, { migrate: false })
  if (engine === 'sqlite') {
    const { code, stderr } = await runCliInChildProcess(['backup', file], database.env, '', cliPath)
    assert.equal(code, 0, stderr)
    const folder = String(restored.env.DATA_DIR)
    mkdirSync(folder)
    copyFileSync(file, join(folder, 'carrinho.db'))
    copyFileSync(join(String(database.env.DATA_DIR), 'session-secret'), join(folder, 'session-secret'))
    return restored
  }
  const from = new URL(String(database.url))
  const env = { ...process.env, MYSQL_PWD: from.password }
  runCommandWithFileStdio(commands[engine].dump(from), env, { stdout: file })
  runCommandWithFileStdio(commands[engine].restore(new URL(String(restored.url))), env, { stdin: file })
  return restored
}
