import assert from 'node:assert/strict'
import { readdir } from 'node:fs/promises'
import { join } from 'node:path'
import { test } from 'node:test'
import { createTempFolder, REPO_ROOT } from '../helper.ts'
import { assertPackageInstallsAndStarts, runNpm } from './npm.ts'

test('the package installs from the file that npm pack creates, and serves', async t => {
  const folder = await createTempFolder(t)
  await runNpm(REPO_ROOT, ['pack', '--pack-destination', folder], {})
  const [file = assert.fail('npm pack created no file')] = await readdir(folder)
  await assertPackageInstallsAndStarts(t, join(folder, file))
})
