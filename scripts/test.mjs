// `npm test` and `npm run test:all`: builds, starts the servers, runs the tests and stops everything.
//
// - `npm test`: the quick tests, with the servers that are installed
// - `npm run test:all`: all tests with all servers; installs those that are missing
// - `npm test -- --fast`: the quick tests on SQLite only, with no server and no browser
// - `npm test -- test/http/items.test.ts`: every test in these files or folders
// - `npm test -- --test-name-pattern=sign`: passes options to Node's test runner
// - `npm test -- --servers`: only runs the servers until Ctrl-C, for running single tests by hand
// - `npm test -- --install`: only installs the missing servers

import { spawn, spawnSync } from 'node:child_process'
import { mkdtempSync, readdirSync, rmSync, statSync, writeFileSync } from 'node:fs'
import { availableParallelism, constants, tmpdir } from 'node:os'
import { dirname, join, relative } from 'node:path'
import { fileURLToPath, pathToFileURL } from 'node:url'
import { installMissingTestServers, startTestDependencies, TEST_DEPENDENCY_NAMES } from './servers.mjs'

const root = dirname(dirname(fileURLToPath(import.meta.url)))
const cliArgs = process.argv.slice(2)
const isAll = cliArgs.includes('--all')
const isFast = cliArgs.includes('--fast')
const options = cliArgs.filter(arg => arg.startsWith('-') && !['--all', '--fast'].includes(arg))
const paths = cliArgs.filter(arg => !arg.startsWith('-'))
const isOnlyServers = options.includes('--servers')
/** Files that are named on the command line run in full, as everything does with --all. */
const isQuick = isFast || !(isAll || isOnlyServers || paths.length > 0)
/** Folders that only `test:all` runs. Slow tests belong in one of them. */
const SLOW_FOLDERS = ['test/browser', 'test/cluster', 'test/deploy', 'test/limits', 'test/release']
/** A quick run includes this folder only if it is named, as in `npm test -- --fast test/http`. */
const EXTENDED_FOLDER = 'test/http/extended'
/** The one browser test that runs despite SLOW_FOLDERS, so that every run opens the pages in a browser. */
const BROWSER_SMOKE_TEST = 'test/browser/first-visit.test.ts'
const QUICK_SERVERS = ['mariadb', 'postgres', 'haproxy', 'chromium']
/** Programs that few test files need, each with the start of those files' paths. They are installed only for them. */
const ON_DEMAND_PROGRAMS = {
  traefik: 'test/release/documented-proxies',
  full_chromium: 'test/browser/notifications',
  chromedriver: 'test/browser/journeys/chromium',
  firefox: 'test/browser/journeys/firefox',
  geckodriver: 'test/browser/journeys/firefox',
  webkit: 'test/browser/journeys/webkit'
}
const mustHaveAll = isAll && Boolean(process.env.CI)

/** The Node.js flags for a quick run. Its processes end before V8's optimising compiler pays off. */
const QUICK_NODE_FLAGS = ['--no-opt']

/** The file from which .ci/stages.sh takes the failures for its summary. */
const failuresFile = process.env.CARRINHO_CI_FAILURES

/** Node imports a reporter, and would take the drive letter of a Windows path for a URL scheme. */
const REPORTERS = [
  ['spec', 'stdout'],
  [import.meta.resolve('./test-runner/slowest-reporter.mjs'), 'stdout'],
  ...(failuresFile ? [[import.meta.resolve('./test-runner/failure-reporter.mjs'), failuresFile]] : [])
].flatMap(([reporter, destination]) => [`--test-reporter=${reporter}`, `--test-reporter-destination=${destination}`])

function findTestFiles(path) {
  if (!statSync(path).isDirectory()) return [path]
  return readdirSync(path)
    .sort()
    .flatMap(name => {
      const full = join(path, name)
      if (statSync(full).isDirectory()) return findTestFiles(full)
      return name.endsWith('.test.ts') ? [full] : []
    })
}

const isSlowFile = path => path !== BROWSER_SMOKE_TEST && SLOW_FOLDERS.some(folder => path.startsWith(`${folder}/`))

/** Returns the test files under these paths, relative to the root and with `/`. A quick run omits the slow ones. */
const selectTestFiles = searchPaths =>
  searchPaths
    .flatMap(path => findTestFiles(path))
    .map(path => relative(root, path).replaceAll('\\', '/'))
    .filter(path => !isQuick || !isSlowFile(path))
    .filter(path => !isQuick || paths.length > 0 || !path.startsWith(`${EXTENDED_FOLDER}/`))

/**
 * The number of test files from one folder that share a process, because loading their common modules takes longer than
 * most files' tests.
 */
const FILES_PER_PROCESS = 24

const getTopFolder = file => file.split('/')[1]

/** Groups the test files by folder, and writes one temporary entry file per group that imports its files. */
function groupTestFiles(files) {
  const folder = mkdtempSync(join(tmpdir(), 'carrinho-tests-'))
  const groups = []
  for (const file of files) {
    const last = groups.at(-1)
    if (last && last.length < FILES_PER_PROCESS && getTopFolder(last[0]) === getTopFolder(file)) last.push(file)
    else groups.push([file])
  }
  const paths = groups.map((group, n) => {
    const path = join(folder, `${String(n).padStart(3, '0')}.mjs`)
    writeFileSync(path, group.map(file => `import "${pathToFileURL(join(root, file))}"\n`).join(''))
    return path
  })
  return { paths, remove: () => rmSync(folder, { recursive: true }) }
}

/**
 * The time within which a second signal counts as a duplicate: npm forwards the signal that the terminal already sent
 * to the whole process group.
 */
const DUPLICATE_SIGNAL_MS = 1000

let interrupted
let interruptedAt = 0
let onInterrupt = () => {}
for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP']) {
  process.on(signal, () => {
    if (interrupted) {
      // A second signal exits immediately.
      if (performance.now() - interruptedAt > DUPLICATE_SIGNAL_MS) process.exit(128 + constants.signals[signal])
      return
    }
    interrupted = signal
    interruptedAt = performance.now()
    onInterrupt()
  })
}

function runTests(files, env) {
  return new Promise(resolve => {
    const reporter = options.some(option => option.startsWith('--test-reporter')) ? [] : REPORTERS
    // The tests often wait for servers to start and stop, so running more files than cores keeps the cores busy.
    const concurrency = `--test-concurrency=${availableParallelism() + 1}`
    const nodeArgs = [...(isQuick ? QUICK_NODE_FLAGS : []), '--import', './scripts/typescript.mjs']
    const args = [...nodeArgs, '--test', concurrency, ...reporter, ...options, ...files]
    const child = spawn(process.execPath, args, {
      cwd: root,
      env: { ...process.env, ...env, ...(isQuick ? { CARRINHO_TEST_FAST: '1' } : {}) },
      stdio: 'inherit'
    })
    onInterrupt = () => child.kill('SIGTERM')
    if (interrupted) onInterrupt()
    child.once('error', error => {
      console.error(error.message)
      resolve(1)
    })
    child.once('exit', code => resolve(code ?? 1))
  })
}

/** Reports the missing servers. It is called again after the tests' output, where it is easier to notice. */
function reportMissing(missing) {
  if (missing.length === 0) return
  const names = missing.map(({ name, reason }) => `${name} (${reason})`).join(', ')
  const advice = isAll ? '' : '. `npm run test:all` installs what is missing, as root on Debian or Ubuntu'
  console.error(`${mustHaveAll ? 'MISSING' : 'Not tested with'}: ${names}${advice}`)
}

async function main() {
  if (options.includes('--install')) {
    installMissingTestServers(TEST_DEPENDENCY_NAMES)
    return 0
  }
  const files = selectTestFiles(paths.length > 0 ? paths : [join(root, 'test')])
  // Without this check the path would be ignored, and with no files left Node would search for tests itself.
  const emptyPaths = paths.filter(path => selectTestFiles([path]).length === 0)
  for (const path of emptyPaths) {
    const hasTests = findTestFiles(path).length > 0
    console.error(hasTests ? `${path} needs the full run: npm run test:all -- ${path}` : `${path} has no test files`)
  }
  if (emptyPaths.length > 0) return 1
  if (!isOnlyServers) {
    const built = spawnSync(process.execPath, [join(root, 'scripts/build.mjs')], { stdio: 'inherit' })
    if (built.status !== 0) return built.status ?? 1
  }
  const startedAt = Date.now()
  const isNeeded = name => files.some(file => file.startsWith(ON_DEMAND_PROGRAMS[name]))
  const allServers = [...TEST_DEPENDENCY_NAMES, ...Object.keys(ON_DEMAND_PROGRAMS).filter(isNeeded)]
  const wanted = isFast ? [] : isQuick ? QUICK_SERVERS : allServers
  const { env, missing, memory, base, stop } = await startTestDependencies({ wanted, inMemory: true, installs: isAll })
  try {
    console.error(`The servers are up after ${((Date.now() - startedAt) / 1000).toFixed(1)} s`)
    reportMissing(missing)
    if (mustHaveAll && missing.length > 0) return 1
    if (isOnlyServers) {
      for (const [key, value] of Object.entries(env)) console.log(`export ${key}=${value}`)
      await new Promise(resolve => {
        onInterrupt = resolve
        const keepAlive = setInterval(() => interrupted && resolve(clearInterval(keepAlive)), 1000)
      })
      return 0
    }
    if (interrupted) return 1
    // Store the SQLite files in memory: no quick test cuts the power or fills a disk.
    if (isQuick && memory) env.TMPDIR = memory
    // On Windows, a test's SQLite files can be deleted only after its process has ended.
    if (process.platform === 'win32') env.TEMP = base
    const { paths: filesToRun, remove } = isQuick ? groupTestFiles(files) : { paths: files, remove() {} }
    const code = await runTests(filesToRun, env).finally(remove)
    if (isQuick && paths.length === 0)
      console.error(`Left to test:all: ${[EXTENDED_FOLDER, ...SLOW_FOLDERS].join(', ')}`)
    reportMissing(missing)
    return code
  } finally {
    await stop()
  }
}

const code = await main()
process.exit(interrupted ? 128 + constants.signals[interrupted] : code)
