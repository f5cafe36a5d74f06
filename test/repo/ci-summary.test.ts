import assert from 'node:assert/strict'
import { spawnSync } from 'node:child_process'
import { writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { describe, test } from 'node:test'
import { needsUnixTools } from '../helper/platform.ts'
import { buildChildProcessEnv, createTempFolder, REPO_ROOT, type TestCleanupScope } from '../helper.ts'

/** Runs stages as `.ci/run` does, and returns the exit code and the last 40 lines. */
function runStages(stages: string) {
  const script = `source .ci/stages.sh; CARRINHO_TEST_SEED=7\n${stages}\nfinish`
  const { status, stdout } = spawnSync('bash', ['-uc', script], {
    cwd: REPO_ROOT,
    env: buildChildProcessEnv({}),
    encoding: 'utf8'
  })
  return { status, tail: stdout.trimEnd().split('\n').slice(-40).join('\n') }
}

/** Returns the command that runs a test file with this content through the test runner. */
async function createTestCommand(t: TestCleanupScope, source: string): Promise<string> {
  const file = join(await createTempFolder(t), 'example.test.mjs')
  await writeFile(file, `import { before, describe, test } from 'node:test'\n${source}`)
  return `'${process.execPath}' scripts/test.mjs --fast '${file}'`
}

describe('CI summary', needsUnixTools, () => {
  test('lists each failed test, hook and crashed file with its reason, even after later stages', async t => {
    const failing = await createTestCommand(
      t,
      `describe('the list (mariadb)', () => {
         test('passes', () => {})
         test('adds once', () => { throw new Error('added\\ntwice') })
       })
       describe('the server', () => {
         before(() => { throw new Error('port in use') })
         test('is never reached', () => {})
       })`
    )
    const crashing = await createTestCommand(t, `throw new TypeError('broken import')`)
    const { status, tail } = runStages(`stage one ${failing}\nstage two ${crashing}\nstage three seq 100`)
    assert.equal(status, 1)
    assert.match(tail, /^one: \S*example\.test\.mjs:4 the list \(mariadb\) > adds once: added twice$/m)
    assert.match(tail, /^one: \S+ the server: port in use$/m)
    assert.match(tail, /^two: \S+: TypeError: broken import$/m)
    assert.equal(tail.match(/^(one|two): /gm)?.length, 3)
    assert.match(tail, /^three +passed +\d+:\d\d$/m)
    assert.match(tail, /^total +FAILED +\d+:\d\d$/m)
  })

  test('fits 100 failed tests into the last 40 lines', async t => {
    const source = `for (let n = 0; n < 100; n++) test('case ' + n, () => { throw new Error('reason ' + n) })`
    const { tail } = runStages(`stage many ${await createTestCommand(t, source)}`)
    for (let n = 0; n < 100; n++) assert.match(tail, new RegExp(`case ${n}: reason ${n}\\b`))
    assert.match(tail, /^== Summary/m)
  })

  test('quotes compiler errors, or the last output of another command that fails', () => {
    const { status, tail } = runStages(
      `stage check sh -c 'echo "src/a.ts(1,1): error TS2304: no such name"; seq 100; exit 2'
       stage lab sh -c 'seq 100; echo dockerd did not start; exit 3'`
    )
    assert.equal(status, 1)
    assert.match(tail, /^check: src\/a\.ts\(1,1\): error TS2304: no such name$/m)
    assert.match(tail, /^lab: dockerd did not start\nlab: exit code 3$/m)
  })

  test('exits with 0 and prints the seed if every stage passes', () => {
    const { status, tail } = runStages('stage one true')
    assert.equal(status, 0)
    assert.match(tail, /CARRINHO_TEST_SEED=7\)\none +passed +\S+\ntotal +passed +\S+$/)
  })
})
