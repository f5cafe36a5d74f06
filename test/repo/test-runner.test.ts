import assert from 'node:assert/strict'
import { spawnSync } from 'node:child_process'
import { test } from 'node:test'
import { fileURLToPath } from 'node:url'

test('npm test -- --fast exits with 1 for a file that needs the full run, and says so', () => {
  const file = 'test/cluster/pictures.test.ts'
  const { status, stdout, stderr } = spawnSync(process.execPath, ['scripts/test.mjs', '--fast', file], {
    cwd: fileURLToPath(new URL('../..', import.meta.url)),
    encoding: 'utf8',
    timeout: 60_000
  })
  assert.deepEqual([status, stdout], [1, ''])
  assert.ok(stderr.includes(`${file} needs the full run: npm run test:all -- ${file}`), stderr)
})

test('the TypeScript loader uses nothing that this version of Node deprecates', () => {
  const args = ['--throw-deprecation', '--import', './scripts/typescript.mjs', 'src/shared/release.ts']
  const { status, stderr } = spawnSync(process.execPath, args, {
    cwd: new URL('../..', import.meta.url),
    encoding: 'utf8'
  })
  assert.equal(status, 0, stderr)
})
