// @ts-check
// `npm test` and `npm run test:all`: builds, starts the servers, runs the tests and stops everything.
// docs/tests.md lists the arguments.

import { spawnSync } from 'node:child_process'
import { once } from 'node:events'
import { join } from 'node:path'
import { installMissingTestServers, startTestDependencies, TEST_DEPENDENCY_NAMES } from './servers.mjs'
import { parseTestArguments } from './test-runner/arguments.mjs'
import { createInterruptionSignal } from './test-runner/interruption.mjs'
import { runTestFiles } from './test-runner/node-runner.mjs'
import {
  describeEmptyPaths,
  OMITTED_FOLDERS,
  REPOSITORY_FOLDER,
  selectTestDependencies,
  selectTestFiles
} from './test-runner/selection.mjs'

const args = parseTestArguments(process.argv.slice(2))
const signal = createInterruptionSignal()
const mustHaveAll = args.isAll && Boolean(process.env.CI)

/**
 * Reports the missing servers. It is called again after the tests' output, where it is easier to notice.
 * @param {{ name: string, reason: string }[]} missing
 */
function reportMissing(missing) {
  if (missing.length === 0) return
  const names = missing.map(({ name, reason }) => `${name} (${reason})`).join(', ')
  const advice = args.isAll ? '' : '. `npm run test:all` installs what is missing, as root on Debian or Ubuntu'
  console.error(`${mustHaveAll ? 'MISSING' : 'Not tested with'}: ${names}${advice}`)
}

/** @param {NodeJS.ProcessEnv} env */
async function printVariablesAndWait(env) {
  const lines = Object.entries(env).map(([name, value]) => `export ${name}=${value}`)
  console.log(lines.join('\n'))
  const keepAlive = setInterval(() => {}, 60_000)
  await once(signal, 'abort')
  clearInterval(keepAlive)
}

/** @param {string[]} files */
async function runWithServers(files) {
  const startedAt = Date.now()
  const wanted = args.isQuick ? [] : selectTestDependencies(files)
  const { env, missing, memory, base, stop } = await startTestDependencies({
    wanted,
    inMemory: true,
    installs: args.isAll
  })
  try {
    if (!args.isQuick) console.error(`The servers are up after ${((Date.now() - startedAt) / 1000).toFixed(1)} s`)
    reportMissing(missing)
    if (signal.aborted || (mustHaveAll && missing.length > 0)) return 1
    if (args.isOnlyServers) {
      await printVariablesAndWait(env)
      return 0
    }
    // Store the SQLite files in memory: no quick test cuts the power or fills a disk.
    if (args.isQuick && memory) env.TMPDIR = memory
    // On Windows, a test's SQLite files can be deleted only after its process has ended.
    if (process.platform === 'win32') env.TEMP = base
    const exitCode = await runTestFiles(args, { files, env, tempFolder: base, signal })
    if (args.isQuick && args.paths.length === 0)
      console.error(`\nLeft to test:all: MariaDB, PostgreSQL, ${OMITTED_FOLDERS.join(', ')}`)
    reportMissing(missing)
    return exitCode
  } finally {
    await stop()
  }
}

async function main() {
  if (args.isOnlyInstall) {
    installMissingTestServers(TEST_DEPENDENCY_NAMES)
    return 0
  }
  const errors = describeEmptyPaths(args)
  if (errors.length > 0) {
    console.error(errors.join('\n'))
    return 1
  }
  if (!args.isOnlyServers) {
    const { status } = spawnSync(process.execPath, [join(REPOSITORY_FOLDER, 'scripts/build.mjs')], { stdio: 'inherit' })
    if (status !== 0) return status ?? 1
  }
  return runWithServers(selectTestFiles(args))
}

const exitCode = await main()
process.exitCode = signal.aborted ? signal.reason : exitCode
