import assert from 'node:assert/strict'
import { spawnSync } from 'node:child_process'
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { test } from 'node:test'
import { buildChildProcessEnv, isCoverageRun, REPO_ROOT } from '../helper/processes.ts'
import { needsOwnProcess } from '../helper/quick-run.ts'

const skip = needsOwnProcess.skip || (isCoverageRun && 'it would delete the data of this run')

test('npm run coverage measures a server in its own process, and includes files that are never loaded', {
  skip
}, () => {
  const { status, stdout, stderr } = spawnSync(process.execPath, ['scripts/coverage.mjs', 'test/http/search.test.ts'], {
    cwd: REPO_ROOT,
    env: buildChildProcessEnv({ CARRINHO_TEST_ENGINES: 'sqlite' }),
    encoding: 'utf8'
  })
  assert.equal(status, 0, stdout + stderr)
  assert.match(stdout, /^Lines covered: [1-9]\d* of \d+/m)
  const uncalled = readFileSync(join(REPO_ROOT, '.test/coverage/uncalled-functions.txt'), 'utf8')
  assert.doesNotMatch(uncalled, /function registerSearch/)
  assert.match(uncalled, /^src\/store\/pool\/pool\.ts:\d+ /m)
})
