import assert from 'node:assert/strict'
import { execFileSync } from 'node:child_process'
import { existsSync, readdirSync, readFileSync } from 'node:fs'
import { copyFile, mkdir, symlink, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { describe, test } from 'node:test'
// @ts-expect-error: plain JavaScript, because it runs without the TypeScript loader
import { selectTestDependencies, selectTestFiles } from '../../scripts/test-runner/selection.mjs'
import { createTempFolder, REPO_ROOT, type TestCleanupScope } from '../helper.ts'

const needsLinux = { skip: process.platform !== 'linux' && 'the CI scripts need Linux' }

/** Tests that stay in `.ci/run`, however short of time it gets. */
const REQUIRED_TESTS = [
  'store/contract',
  'cluster/schema-compatibility',
  'cluster/after-restore',
  'caldav-clients/tsdav',
  'browser/first-visit',
  'browser/two-accounts',
  'browser/session-end',
  'browser/frozen-pages',
  'browser/journeys/webkit-http',
  'browser/journeys/webkit-https',
  'browser/recorded-outbox',
  'release/recorded-buttons',
  'release/recorded-commands',
  'release/recorded-requests'
].map(name => `test/${name}.test.ts`)

/** Replaces .ci/stages.sh, so that each stage prints its command instead of running it. */
const PRINTING_STAGES = `
  stage() { shift; "$@"; }
  for name in npm lab/ci.sh lab/offline/engine.sh lab/offline/base-image.sh install_dependencies finish \\
    start_servers stop_servers run_tests run_tests_without_sqlite run_quick_tests run_fixed_simulation_seeds; do
    eval "$name() { echo $name \\"\\$@\\"; }"
  done
`

async function listCommands(t: TestCleanupScope, script: string, ...args: string[]): Promise<string[]> {
  const folder = await createTempFolder(t)
  await mkdir(join(folder, '.ci'))
  await writeFile(join(folder, '.ci/stages.sh'), PRINTING_STAGES)
  await copyFile(join(REPO_ROOT, script), join(folder, script))
  await symlink(join(REPO_ROOT, 'test'), join(folder, 'test'))
  return execFileSync('bash', [script, ...args], { cwd: folder, encoding: 'utf8' }).split('\n')
}

const getTestPaths = (commands: string[], prefix = 'run_tests'): string[] =>
  commands.filter(command => command.startsWith(prefix)).flatMap(command => command.match(/test\/\S+/g) ?? [])

describe('.ci/run', needsLinux, () => {
  test('runs lab scenario 04, the compatibility tests and the WebKit journeys', async t => {
    const commands = await listCommands(t, '.ci/run')
    assert.ok(commands.includes('lab/ci.sh 04'))
    const paths = getTestPaths(commands)
    for (const file of REQUIRED_TESTS) assert.ok(paths.includes(file), `${file} must stay in .ci/run`)
    for (const path of paths) assert.ok(existsSync(join(REPO_ROOT, path)), `${path} does not exist`)
  })

  test('omits SQLite only for files that its quick runs cover in full', async t => {
    const files = getTestPaths(await listCommands(t, '.ci/run'), 'run_tests_without_sqlite')
    assert.notEqual(files.length, 0)
    for (const file of files) {
      assert.match(file, /^test\/(store|http)\//)
      const source = readFileSync(join(REPO_ROOT, file), 'utf8')
      const isShortened = /needsOwnProcess|needsManyRows|reduceCaseCountInQuickRun|isQuickTestRun/.test(source)
      assert.ok(!isShortened, `a quick run shortens ${file}: move it from the stage "engines" to "store"`)
    }
  })
})

describe('.ci/full', needsLinux, () => {
  test('installs the CalDAV clients, which .ci/run does not', async t => {
    const forRun = selectTestDependencies(getTestPaths(await listCommands(t, '.ci/run')))
    const paths = getTestPaths(await listCommands(t, '.ci/full', 'caldav'))
    const forFull = selectTestDependencies(selectTestFiles({ paths, isQuick: false }))
    for (const name of ['python_caldav', 'vdirsyncer', 'thunderbird'])
      assert.deepEqual([forRun.includes(name), forFull.includes(name)], [false, true], name)
  })

  test('runs every test file exactly once in full', async t => {
    const paths = getTestPaths(await listCommands(t, '.ci/full'))
    const names = readdirSync(join(REPO_ROOT, 'test'), { recursive: true, encoding: 'utf8' })
    for (const name of names.filter(name => name.endsWith('.test.ts'))) {
      assert.equal(paths.filter(path => `test/${name}`.startsWith(path)).length, 1, name)
    }
  })

  test('runs both stages of a group', async t => {
    for (const group of ['engines', 'browser', 'release', 'lab']) {
      const commands = await listCommands(t, '.ci/full', group)
      assert.equal(commands.filter(command => /^(run_tests|lab\/ci\.sh) /.test(command)).length, 2, group)
    }
  })
})
