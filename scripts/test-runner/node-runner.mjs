// @ts-check

import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { existsSync, readFileSync } from 'node:fs'
import { availableParallelism } from 'node:os'
import { join } from 'node:path'
import { formatRerunCommands } from './rerun-commands.mjs'
import { REPOSITORY_FOLDER, toRepositoryPath } from './selection.mjs'
import { recordProcessDurations, writeEntryFiles } from './shared-processes.mjs'

/** @import { TestArguments } from './arguments.mjs' */

/** The Node.js flags for a quick run. Its processes end before V8's optimising compiler pays off. */
const QUICK_NODE_FLAGS = ['--no-opt']

/** @param {string} resultsFile */
function buildReporterOptions(resultsFile) {
  // .ci/stages.sh takes the failures for its summary from this file.
  const failuresFile = process.env.CARRINHO_CI_FAILURES
  // Node imports a reporter, and would take the drive letter of a Windows path for a URL scheme.
  return [
    ['spec', 'stdout'],
    [import.meta.resolve('./slowest-reporter.mjs'), 'stdout'],
    [import.meta.resolve('./results-reporter.mjs'), resultsFile],
    ...(failuresFile ? [[import.meta.resolve('./failure-reporter.mjs'), failuresFile]] : [])
  ].flatMap(([reporter, destination]) => [`--test-reporter=${reporter}`, `--test-reporter-destination=${destination}`])
}

/** @type {(args: TestArguments, resultsFile: string) => string[]} */
const buildNodeOptions = ({ isQuick, nodeOptions }, resultsFile) => [
  ...(isQuick ? QUICK_NODE_FLAGS : []),
  '--import=./scripts/typescript.mjs',
  '--test',
  // The tests often wait for servers to start and stop, so running more files than cores keeps the cores busy.
  `--test-concurrency=${availableParallelism() + 1}`,
  ...(nodeOptions.some(option => option.startsWith('--test-reporter')) ? [] : buildReporterOptions(resultsFile)),
  ...nodeOptions
]

/**
 * Returns undefined if the run had another reporter, or ended early.
 * @param {string} file
 * @returns {import('./results-reporter.mjs').TestRunResults | undefined}
 */
function readResults(file) {
  const json = existsSync(file) && readFileSync(file, 'utf8')
  return json ? JSON.parse(json) : undefined
}

/**
 * Runs the files with Node's test runner, prints how to rerun the failures, and returns the exit code.
 * @param {TestArguments} args
 * @param {{ files: string[], env: NodeJS.ProcessEnv, tempFolder: string, signal: AbortSignal }} run
 * @returns {Promise<number>}
 */
export async function runTestFiles(args, { files, env, tempFolder, signal }) {
  const resultsFile = join(tempFolder, 'results.json')
  const filesByEntry = args.isQuick ? writeEntryFiles(files, tempFolder) : undefined
  const child = spawn(process.execPath, [...buildNodeOptions(args, resultsFile), ...(filesByEntry?.keys() ?? files)], {
    cwd: REPOSITORY_FOLDER,
    env: { ...process.env, ...env, ...(args.isQuick ? { CARRINHO_TEST_FAST: '1' } : {}) },
    stdio: 'inherit'
  })
  signal.addEventListener('abort', () => child.kill('SIGTERM'))
  const [exitCode] = await once(child, 'exit')

  const results = signal.aborted ? undefined : readResults(resultsFile)
  if (results) {
    const processes = results.processes.map(({ entry, ...result }) => ({
      ...result,
      files: filesByEntry?.get(entry) ?? [toRepositoryPath(entry)]
    }))
    const isPlainRun = args.isQuick && args.paths.length === 0 && args.nodeOptions.length === 0
    if (isPlainRun) recordProcessDurations(processes)
    const failedProcesses = processes.filter(({ hasFailed }) => hasFailed)
    if (exitCode !== 0) process.stdout.write(formatRerunCommands(args, failedProcesses, results.failures))
  }
  return exitCode ?? 1
}
