// @ts-check

import { toRepositoryPath } from './selection.mjs'

/** @import { TestArguments } from './arguments.mjs' */

/** The variables that change what tests do. The servers' URLs are not among them: a rerun starts its own servers. */
const CONDITION_VARIABLES = [
  'CI',
  'CARRINHO_TEST_SEED',
  'CARRINHO_TEST_PATIENCE',
  'CARRINHO_TEST_ENGINES',
  'CARRINHO_TEST_ABORTS'
]
const isWindows = process.platform === 'win32'

/** @type {(word: string) => string} */
function quoteForShell(word) {
  if (/^[\w./,:=-]+$/.test(word)) return word
  return isWindows ? `"${word}"` : `'${word.replaceAll("'", "'\\''")}'`
}

/**
 * Returns a regular expression for exactly this title, without the characters that some shell cannot quote.
 * @param {string} title
 */
function toTitlePattern(title) {
  const escaped = title
    .replace(/[\\^.*+?()[\]{}|]/g, '\\$&')
    .replace(/["`$%\p{Cc}]/gu, character => `\\x${character.charCodeAt(0).toString(16).padStart(2, '0')}`)
  return `^${escaped}$`
}

/** @param {TestArguments} args */
function formatCommand({ isQuick, isAll, nodeOptions, paths }) {
  // The shells of Windows cannot set a variable for one command, so it is still set there.
  const variables = isWindows ? [] : CONDITION_VARIABLES.filter(name => process.env[name])
  const assignments = variables.map(name => `${name}=${quoteForShell(process.env[name] ?? '')}`)
  const script = process.env.NODE_V8_COVERAGE ? 'npm run coverage' : 'npm test'
  const flags = [...(isQuick ? ['--fast'] : []), ...(isAll ? ['--all'] : [])]
  return [...assignments, script, '--', ...flags, ...[...nodeOptions, ...paths].map(quoteForShell)].join(' ')
}

/** @type {(heading: string, commands: string[]) => string} */
const formatSection = (heading, commands) =>
  commands.length > 0 ? `\n${heading}\n${[...new Set(commands)].map(command => `  ${command}\n`).join('')}` : ''

/**
 * Returns the commands that rerun the failures, as text. A test reruns with its outermost suite, whose title names the
 * engine, and whose tests share a database.
 * @param {TestArguments} args
 * @param {{ files: string[], hasCrashed: boolean }[]} failedProcesses
 * @param {import('./results-reporter.mjs').TestRunResults['failures']} failures
 */
export function formatRerunCommands(args, failedProcesses, failures) {
  const otherOptions = args.nodeOptions.filter(option => !option.startsWith('--test-name-pattern'))
  /** @type {string[]} */
  const commands = []
  /** @type {string[]} */
  const processCommands = []
  for (const { files, hasCrashed } of failedProcesses) {
    const suiteCommands = failures.flatMap(({ title, locations }) => {
      const paths = locations.map(toRepositoryPath).filter(file => files.includes(file))
      const nodeOptions = [...otherOptions, `--test-name-pattern=${toTitlePattern(title)}`]
      return paths.length > 0 ? [formatCommand({ ...args, nodeOptions, paths })] : []
    })
    commands.push(...suiteCommands)
    const processCommand = formatCommand({ ...args, paths: files })
    if (hasCrashed || suiteCommands.length === 0) commands.push(processCommand)
    else processCommands.push(processCommand)
  }
  // Node 24 does not report in which process a file's own `after` hook failed.
  if (commands.length === 0) commands.push(formatCommand(args))
  return (
    formatSection('To rerun what failed:', commands) +
    formatSection('If that passes, rerun it with the other tests of its process:', processCommands)
  )
}
