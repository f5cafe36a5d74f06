import assert from 'node:assert/strict'
import { execFile, spawn } from 'node:child_process'
import { once } from 'node:events'
import { existsSync } from 'node:fs'
import { mkdir, rm, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { test } from 'node:test'
import { promisify } from 'node:util'
import { createTempFolder, REPO_ROOT, skipUnlessInCi } from '../helper.ts'

const run = promisify(execFile)
const skipReason = skipUnlessInCi(
  process.platform === 'linux' && existsSync('/usr/bin/apt-get') ? undefined : 'this machine has no apt-get'
)

test('scripts/apt-get.sh waits while another apt-get holds the lock, and passes other errors on', {
  skip: skipReason ?? false
}, async t => {
  const folder = await createTempFolder(t)
  await mkdir(join(folder, 'lists/partial'), { recursive: true })
  await writeFile(join(folder, 'status'), '')
  // Use private lists and locks, and no package sources.
  const options = [
    `Dir::State::lists=${folder}/lists`,
    `Dir::State::status=${folder}/status`,
    `Dir::Cache=${folder}`,
    'Dir::Etc::sourcelist=/dev/null',
    'Dir::Etc::sourceparts=/dev/null',
    'APT::Sandbox::User='
  ].flatMap(option => ['-o', option])
  const holdFile = join(folder, 'held')
  await writeFile(holdFile, '')
  const lockHolder = spawn('apt-get', [
    ...options,
    '-o',
    `APT::Update::Pre-Invoke::=echo it has the lock; while [ -e ${holdFile} ]; do sleep 0.1; done`,
    'update'
  ])
  const lockHolderExit = once(lockHolder, 'exit')
  await once(lockHolder.stdout, 'data')

  const waiting = spawn(join(REPO_ROOT, 'scripts/apt-get.sh'), [...options, 'update'])
  const [stderr] = await once(waiting.stderr, 'data')
  assert.equal(String(stderr), 'waiting for another apt-get to end\n')
  await rm(holdFile)
  assert.deepEqual(await once(waiting, 'exit'), [0, null])
  assert.deepEqual(await lockHolderExit, [0, null])

  await assert.rejects(run(join(REPO_ROOT, 'scripts/apt-get.sh'), [...options, 'no-such-thing']), /Invalid operation/)
})
