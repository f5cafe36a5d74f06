import { execFile, spawnSync } from 'node:child_process'
import { existsSync } from 'node:fs'
import { cp, mkdir, readFile, symlink, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { promisify } from 'node:util'
import { skipUnlessInCi } from './engines.ts'
import { root } from './processes.ts'
import { type Scope, tempFolder } from './scope.ts'

/**
 * This build as another release, with further migrations, the same for every database: file name to text. The program that
 * `startServer` and `cli` take.
 */
export async function otherRelease(
  t: Scope,
  version: string,
  migrations: Record<string, string> = {}
): Promise<string> {
  const folder = await tempFolder(t)
  for (const copied of ['dist', 'migrations']) await cp(join(root, copied), join(folder, copied), { recursive: true })
  for (const shared of ['node_modules', 'views', 'resources']) await symlink(join(root, shared), join(folder, shared))
  const about = JSON.parse(await readFile(join(root, 'package.json'), 'utf8'))
  await writeFile(join(folder, 'package.json'), JSON.stringify({ ...about, version }))
  for (const [name, text] of Object.entries(migrations)) {
    for (const engine of ['mysql', 'postgres', 'sqlite']) {
      await writeFile(join(folder, 'migrations', engine, `${name}.sql`), text)
    }
  }
  return join(folder, 'dist/cli.js')
}

/** The program of an earlier release: its commit checked out and installed, once on a machine, as that takes a minute. */
export async function earlierRelease(commit: string): Promise<string> {
  const folder = join(root, 'node_modules/.cache/carrinho', commit)
  const program = join(folder, 'dist/cli.js')
  if (existsSync(program)) return program
  await mkdir(folder, { recursive: true })
  const run = promisify(execFile)
  await run('sh', ['-c', `git archive ${commit} | tar -x -C '${folder}'`], { cwd: root })
  await run('npm', ['install', '--no-audit', '--no-fund', '--no-save'], { cwd: folder, maxBuffer: 2 ** 26 })
  return program
}

/** Why an earlier release cannot be started here; undefined when it can. */
export const skipWithout = (commit: string): string | undefined =>
  skipUnlessInCi(
    spawnSync('git', ['cat-file', '-e', commit], { cwd: root }).status === 0
      ? undefined
      : `the commit ${commit} was not cloned`
  )
