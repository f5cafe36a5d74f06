import assert from 'node:assert/strict'
import { readdir } from 'node:fs/promises'
import { join } from 'node:path'
import { test } from 'node:test'
import { root, tempFolder } from '../helper.ts'
import { assertInstallsFrom, npm } from './npm.ts'

test('the package installs from the file that npm pack creates, and serves', async t => {
  const folder = await tempFolder(t)
  await npm(root, ['pack', '--pack-destination', folder], {})
  const [file = assert.fail('npm pack created no file')] = await readdir(folder)
  await assertInstallsFrom(t, join(folder, file))
})
