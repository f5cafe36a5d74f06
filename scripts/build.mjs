// Builds dist/ from src/, web/, static/ and locales/. Exits quickly if nothing has changed since the last build.

import {
  chmodSync,
  closeSync,
  existsSync,
  mkdirSync,
  openSync,
  readdirSync,
  readFileSync,
  renameSync,
  rmSync,
  statSync,
  writeFileSync
} from 'node:fs'
import { dirname, join, relative } from 'node:path'
import { fileURLToPath } from 'node:url'

const root = dirname(dirname(fileURLToPath(import.meta.url)))
const dist = join(root, 'dist')
const stampFile = join(dist, '.stamp')
const lockFile = join(dist, '.lock')

const inputs = [
  'src',
  'web',
  'static',
  'locales',
  'tsconfig.json',
  'package.json',
  'scripts/build.mjs',
  'scripts/bundle.mjs',
  // Records the installed version of each package.
  'node_modules/.package-lock.json'
]

/**
 * Lists the files under `path`, relative to `base`. Skips dot files, which are this script's bookkeeping and not
 * output.
 */
function listFiles(path, base = path) {
  const files = []
  for (const entry of readdirSync(path, { withFileTypes: true })) {
    if (entry.name.startsWith('.')) continue
    const full = join(path, entry.name)
    if (entry.isDirectory()) files.push(...listFiles(full, base))
    else files.push(relative(base, full))
  }
  return files
}

/**
 * Returns one line per input file with its size and modification time, so that deleting a file also changes the result.
 */
function describeInputs() {
  const lines = []
  const add = path => {
    const { size, mtimeMs } = statSync(join(root, path))
    lines.push(`${path} ${size} ${mtimeMs}`)
  }
  for (const input of inputs) {
    const stats = statSync(join(root, input), { throwIfNoEntry: false })
    if (stats?.isDirectory()) for (const file of listFiles(join(root, input))) add(join(input, file))
    else if (stats) add(input)
  }
  return lines.sort().join('\n')
}

function isUpToDate(stamp) {
  try {
    return readFileSync(stampFile, 'utf8') === stamp && existsSync(join(dist, 'cli.js'))
  } catch {
    return false
  }
}

function isRunning(pid) {
  try {
    process.kill(pid, 0)
    return true
  } catch (error) {
    return error.code === 'EPERM'
  }
}

/** Acquires the build lock, waiting while another build holds it. Takes over the lock of a build that has died. */
async function acquireLock() {
  mkdirSync(dist, { recursive: true })
  const deadline = Date.now() + 120_000
  while (true) {
    try {
      const file = openSync(lockFile, 'wx')
      writeFileSync(file, String(process.pid))
      closeSync(file)
      return
    } catch (error) {
      if (error.code !== 'EEXIST') throw error
    }
    let owner = 0
    let ageMs = 0
    try {
      owner = Number(readFileSync(lockFile, 'utf8'))
      ageMs = Date.now() - statSync(lockFile).mtimeMs
    } catch {
      continue
    }
    // A lock file without a process id has just been created: give its owner a second to write the id.
    if (owner ? !isRunning(owner) : ageMs > 1000) rmSync(lockFile, { force: true })
    else if (Date.now() > deadline) throw new Error(`another build (process ${owner}) holds ${lockFile}`)
    else await new Promise(resolve => setTimeout(resolve, 50))
  }
}

/** Moves the new files into dist one by one, so that a server running from dist never finds a file missing. */
function publish(stagingDir) {
  const builtFiles = listFiles(stagingDir)
  for (const file of builtFiles) {
    mkdirSync(dirname(join(dist, file)), { recursive: true })
    renameSync(join(stagingDir, file), join(dist, file))
  }
  const keep = new Set(builtFiles)
  for (const file of listFiles(dist)) if (!keep.has(file)) rmSync(join(dist, file))
}

async function build() {
  const { bundleBrowserAssets, bundleServerCode } = await import('./bundle.mjs')
  const stagingDir = join(dist, `.next-${process.pid}`)
  try {
    await bundleServerCode(root, stagingDir)
    chmodSync(join(stagingDir, 'cli.js'), 0o755)
    await bundleBrowserAssets(root, join(stagingDir, 'static'))
    publish(stagingDir)
  } finally {
    rmSync(stagingDir, { recursive: true, force: true })
  }
}

async function main() {
  let stamp = describeInputs()
  if (isUpToDate(stamp)) return 0
  if (!existsSync(join(root, 'node_modules/esbuild'))) {
    // A container image has a prebuilt dist/ and no esbuild.
    if (existsSync(join(dist, 'cli.js'))) return 0
    console.error('dist/ is missing and esbuild is not installed. Run `npm install` first.')
    return 1
  }
  await acquireLock()
  try {
    stamp = describeInputs()
    if (isUpToDate(stamp)) return 0
    rmSync(stampFile, { force: true })
    for (const name of readdirSync(dist)) {
      if (name.startsWith('.next-')) rmSync(join(dist, name), { recursive: true, force: true })
    }
    await build()
    // Record the inputs as they were before the build, so that a file saved during it triggers another build.
    writeFileSync(stampFile, stamp)
    return 0
  } finally {
    rmSync(lockFile, { force: true })
  }
}

process.exitCode = await main()
