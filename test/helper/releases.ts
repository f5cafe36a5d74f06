import { execFile, spawnSync } from 'node:child_process'
import { existsSync } from 'node:fs'
import { chmod, cp, mkdir, mkdtemp, readFile, rename, rm, symlink, writeFile } from 'node:fs/promises'
import { dirname, join } from 'node:path'
import { promisify } from 'node:util'
import { skipUnlessInCi } from './engines.ts'
import { REPO_ROOT } from './processes.ts'
import { createTempFolder, type TestCleanupScope } from './scope.ts'

/**
 * Copies the current build as a release with another version and extra migrations (file name to SQL, the same for every
 * engine). Returns its CLI path, for `startServer` and `runCli`.
 */
export async function createFakeRelease(
  t: TestCleanupScope,
  version: string,
  migrations: Record<string, string> = {}
): Promise<string> {
  const folder = await createTempFolder(t)
  for (const copied of ['dist', 'migrations'])
    await cp(join(REPO_ROOT, copied), join(folder, copied), { recursive: true })
  for (const shared of ['node_modules', 'views', 'resources'])
    await symlink(join(REPO_ROOT, shared), join(folder, shared))
  const packageJson = JSON.parse(await readFile(join(REPO_ROOT, 'package.json'), 'utf8'))
  await writeFile(join(folder, 'package.json'), JSON.stringify({ ...packageJson, version }))
  for (const [name, text] of Object.entries(migrations)) {
    for (const engine of ['mysql', 'postgres', 'sqlite']) {
      await writeFile(join(folder, 'migrations', engine, `${name}.sql`), text)
    }
  }
  return join(folder, 'dist/cli.js')
}

/**
 * Checks out and installs an earlier commit, and returns its CLI path. The result is cached, because installing takes a
 * minute.
 */
export async function installEarlierRelease(commit: string): Promise<string> {
  const folder = join(REPO_ROOT, 'node_modules/.cache/carrinho', commit)
  const cliPath = join(folder, 'dist/cli.js')
  if (existsSync(cliPath)) return cliPath
  // Several test processes may install at once. Each uses its own folder, and the first to finish moves it into place.
  await mkdir(dirname(folder), { recursive: true })
  const ownFolder = await mkdtemp(`${folder}-`)
  const run = promisify(execFile)
  try {
    await run('sh', ['-c', `git archive ${commit} | tar -x -C '${ownFolder}'`], { cwd: REPO_ROOT })
    await run('npm', ['install', '--no-audit', '--no-fund', '--no-save'], { cwd: ownFolder, maxBuffer: 2 ** 26 })
    await chmod(ownFolder, 0o755)
    await rename(ownFolder, folder)
  } catch (error) {
    await rm(ownFolder, { recursive: true, force: true })
    if (!existsSync(cliPath)) throw error
  }
  return cliPath
}

/** Returns a skip reason if the commit is missing from this clone, otherwise undefined. */
export const skipWithoutCommit = (commit: string): string | undefined =>
  skipUnlessInCi(
    spawnSync('git', ['cat-file', '-e', commit], { cwd: REPO_ROOT }).status === 0
      ? undefined
      : `the commit ${commit} was not cloned`
  )
