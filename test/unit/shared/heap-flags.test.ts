import assert from 'node:assert/strict'
import { spawnSync } from 'node:child_process'
import { test } from 'node:test'
import { buildChildProcessEnv, REPO_ROOT } from '../../helper.ts'

const PRINT_TAG_ON_EXIT = `data:text/javascript,
  import { cachedDataVersionTag } from 'node:v8';
  process.on('exit', () => console.log('tag', cachedDataVersionTag()))`
const HEAP_FLAGS = ['--heap-growing-percent=30', '--no-allocation-site-pretenuring']

/** Returns V8's hash of its flags when the command ends. An invalid port makes `serve` end at once. */
function readFlagsHash(nodeFlags: string[], command: string) {
  const { stdout, stderr } = spawnSync(
    process.execPath,
    [...nodeFlags, '--import', PRINT_TAG_ON_EXIT, 'dist/cli.js', command],
    { cwd: REPO_ROOT, env: buildChildProcessEnv({ PORT: 'none' }), encoding: 'utf8' }
  )
  assert.match(stdout, /^tag \d+$/m, stderr)
  return /^tag (\d+)$/m.exec(stdout)?.[1]
}

test('carrinho serve runs with the heap flags, as if Node had been started with them', () => {
  const served = readFlagsHash([], 'serve')
  assert.equal(served, readFlagsHash(HEAP_FLAGS, '--version'))
  assert.notEqual(served, readFlagsHash([], '--version'))
})

test("carrinho serve keeps the values on Node's command line", () => {
  const ownFlags = ['--heap_growing_percent=50', '--allocation-site-pretenuring']
  assert.equal(readFlagsHash(ownFlags, 'serve'), readFlagsHash(ownFlags, '--version'))
})
