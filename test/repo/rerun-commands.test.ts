import assert from 'node:assert/strict'
import { spawnSync } from 'node:child_process'
import { realpath, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { describe, test } from 'node:test'
import { needsUnixTools } from '../helper/platform.ts'
import { buildChildProcessEnv, createTempFolder, needsOwnProcess, REPO_ROOT, type TestCleanupScope } from '../helper.ts'

const IMPORTS = `
  import { after, before, describe, test } from 'node:test'
  import { forEachEngine } from '${import.meta.resolve('../helper/engines.ts')}'
`

/** Returns the file's path, quoted for the shell. */
async function writeTestFile(t: TestCleanupScope, source: string, name = 'an example.test.mjs'): Promise<string> {
  const file = join(await realpath(await createTempFolder(t)), name)
  await writeFile(file, IMPORTS + source)
  return `'${file}'`
}

/** Runs a command line, and returns its result with the rerun commands that it printed. */
function runInShell(command = '') {
  const { status, stdout } = spawnSync('sh', ['-c', command], {
    cwd: REPO_ROOT,
    env: buildChildProcessEnv({ npm_config_update_notifier: 'false', NODE_V8_COVERAGE: '' }),
    encoding: 'utf8'
  })
  return { status, stdout, commands: [...(stdout.match(/(?<=^ {2})(\w+=\S+ )*npm test -- .*/gm) ?? [])] }
}

function assertFails(command: string | undefined, reason: RegExp): string {
  const { status, stdout } = runInShell(command)
  assert.equal(status, 1, `${command}\n${stdout}`)
  assert.match(stdout, reason)
  return stdout
}

describe('the rerun command of a failed test', { skip: needsUnixTools.skip || needsOwnProcess.skip }, () => {
  for (const [mode, flag, isQuick] of [
    ['quick', '--fast', true],
    ['full', '', false]
  ]) {
    test(`repeats a nested test of a ${mode} run with its seed, patience and engines`, async t => {
      const title = JSON.stringify('Ana\'s "maçãs" cost $HOME `2` (50%) [a|b] \\ /x/ *!\nmore')
      const file = await writeTestFile(
        t,
        `const read = name => process.env['CARRINHO_TEST_' + name]
         test('unrelated', () => {})
         forEachEngine(${title}, engine => describe('inner', () => test('fails', () => {
           throw new Error([engine, Boolean(read('FAST')), read('SEED'), read('PATIENCE'), read('ENGINES')].join())
         })))`
      )
      const variables = 'CARRINHO_TEST_SEED=42 CARRINHO_TEST_PATIENCE=7 CARRINHO_TEST_ENGINES=sqlite'
      const { commands } = runInShell(`${variables} npm test -- ${flag} ${file}`)
      assert.equal(commands.length, 2, 'one for the suite on SQLite, and one for its process')
      const output = assertFails(commands[0], new RegExp(`Error: sqlite,${isQuick},42,7,sqlite`))
      assert.doesNotMatch(output, /✔ unrelated/)
    })
  }

  test('repeats a failure that another file of the same process causes', async t => {
    // Only files of one folder share a process.
    const folder = await realpath(await createTempFolder(t))
    const [cause, victim] = [join(folder, 'cause.test.mjs'), join(folder, 'victim.test.mjs')]
    await writeFile(cause, `${IMPORTS} test('leaks', () => { globalThis.hasLeaked = true })`)
    await writeFile(victim, `${IMPORTS} test('fails', () => { if (globalThis.hasLeaked) throw new Error('leak') })`)
    const [alone, together] = runInShell(`npm test -- --fast '${cause}' '${victim}'`).commands
    const { status, commands } = runInShell(alone)
    assert.deepEqual({ status, commands }, { status: 0, commands: [] })
    assertFails(together, /Error: leak/)
  })

  const FAILURES = {
    'a file that fails to load': `throw new Error('broken')`,
    'a failed hook of a suite': `forEachEngine('suite', () => {
      before(() => { throw new Error('broken') })
      test('is never reached', () => {})
    })`,
    'a failed hook of a file': `after(() => { throw new Error('broken') }); test('passes', () => {})`
  }
  for (const [name, source] of Object.entries(FAILURES)) {
    test(`repeats ${name}`, async t => {
      const { commands } = runInShell(`npm test -- --fast ${await writeTestFile(t, source)}`)
      assertFails(commands[0], /Error: broken/)
    })
  }

  test('names the test file if a helper defines the test', async t => {
    const helper = await writeTestFile(t, `test('fails', () => { throw new Error('broken') })`, 'helper.mjs')
    const { commands } = runInShell(`npm test -- --fast ${await writeTestFile(t, `import ${helper}`)}`)
    assert.match(String(commands[0]), /example\.test\.mjs/)
    assertFails(commands[0], /Error: broken/)
  })
})
