import assert from 'node:assert/strict'
import { cp, readdir, readFile, writeFile } from 'node:fs/promises'
import { join, relative } from 'node:path'
import { test } from 'node:test'
import { createTempFolder, REPO_ROOT } from '../helper.ts'
import { assertPackageInstallsAndStarts, runNpm } from './npm.ts'

test('the package installs from the file that npm pack creates, and serves', async t => {
  const folder = await createTempFolder(t)
  await runNpm(REPO_ROOT, ['pack', '--pack-destination', folder], {})
  const [file = assert.fail('npm pack created no file')] = await readdir(folder)
  await assertPackageInstallsAndStarts(t, join(folder, file))
})

/** These need the repository, from which Compose builds the image. */
const COMPOSE_FILES = ['Caddyfile', 'backup.sh', 'docker-compose.yml', 'restore.sh'].map(name => `deploy/${name}`)
/** What an operator may keep in deploy/, and git ignores. */
const OPERATOR_FILE = /^deploy\/(\.env|.*\.tar\.gz|docker-compose\.override\.yml|ansible\/inventory\.yml)$/

test('the package has the files of deploy/, and nothing that an operator has put there', async t => {
  const folder = await createTempFolder(t)
  await cp(join(REPO_ROOT, 'deploy'), join(folder, 'deploy'), { recursive: true })
  const { scripts: _, ...manifest } = JSON.parse(await readFile(join(REPO_ROOT, 'package.json'), 'utf8'))
  await writeFile(join(folder, 'package.json'), JSON.stringify(manifest))
  const entries = await readdir(join(folder, 'deploy'), { recursive: true, withFileTypes: true })
  const expected = entries
    .filter(entry => entry.isFile())
    .map(entry => relative(folder, join(entry.parentPath, entry.name)))
    .filter(path => !COMPOSE_FILES.includes(path) && !OPERATOR_FILE.test(path))
  for (const parent of new Set(entries.map(entry => entry.parentPath))) {
    for (const name of ['.env', 'site.zip', 'backup.tar.gz', 'site.pem', 'secrets.json', 'inventory.yml'])
      await writeFile(join(parent, name), 'secret')
  }

  const [{ files }] = JSON.parse((await runNpm(folder, ['pack', '--dry-run', '--json'], {})).stdout)
  assert.deepEqual(files.map(({ path }: { path: string }) => path).sort(), [...expected, 'package.json'].sort())
})
