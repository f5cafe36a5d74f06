// Types are replaced with spaces and nothing else changes, so that lines and columns match the source. This matters:
// `assert.ok` reads the failing line for its message, and with a loader that joins lines it searches the file for
// minutes.

import { createHash } from 'node:crypto'
import { existsSync, mkdirSync, readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs'
import { createRequire } from 'node:module'
import { fileURLToPath } from 'node:url'

const require = createRequire(import.meta.url)
const cache = new URL('../node_modules/.cache/carrinho-typescript/', import.meta.url)
mkdirSync(cache, { recursive: true })

/**
 * Packages with hundreds of files each. They are bundled into a few files, so that test processes do not read them one
 * by one.
 */
const PREBUNDLED_PACKAGES = [
  'typebox',
  'drizzle-orm',
  ...['mysql', 'pg', 'sqlite'].flatMap(dialect => [`drizzle-orm/${dialect}-core`, `drizzle-orm/${dialect}-proxy`])
]
let bundleFolder

export function resolve(specifier, context, nextResolve) {
  if (!PREBUNDLED_PACKAGES.includes(specifier) || context.parentURL?.includes('/node_modules/'))
    return nextResolve(specifier, context)
  bundleFolder ??= prebundlePackages()
  return {
    url: new URL(`${PREBUNDLED_PACKAGES.indexOf(specifier)}.js`, bundleFolder).href,
    format: 'module',
    shortCircuit: true
  }
}

/** Bundles the installed versions of the packages, unless they are cached, and returns the folder. */
function prebundlePackages() {
  const versions = ['typebox', 'drizzle-orm'].map(name => {
    const file = new URL(`../node_modules/${name}/package.json`, import.meta.url)
    return JSON.parse(readFileSync(file, 'utf8')).version
  })
  const folder = new URL(`packages-${sha256(JSON.stringify([PREBUNDLED_PACKAGES, versions]))}/`, cache)
  if (existsSync(folder)) return folder
  const temporary = new URL(`${folder.href.slice(0, -1)}.${process.pid}/`)
  require('esbuild').buildSync({
    absWorkingDir: fileURLToPath(new URL('..', import.meta.url)),
    entryPoints: PREBUNDLED_PACKAGES.map((name, n) => ({ in: name, out: String(n) })),
    outdir: fileURLToPath(temporary),
    bundle: true,
    splitting: true,
    format: 'esm',
    platform: 'node',
    target: 'node20',
    charset: 'utf8',
    packages: 'bundle',
    logLevel: 'warning'
  })
  moveIntoCache(temporary, folder)
  return folder
}

function moveIntoCache(temporary, target) {
  try {
    renameSync(temporary, target)
  } catch {
    // Another process was first: it has created the folder or, on Windows, has the file open.
    rmSync(temporary, { recursive: true, force: true })
  }
}

const sha256 = text => createHash('sha256').update(text).digest('hex')

export function load(url, context, nextLoad) {
  if (!/^file:.*\.ts$/.test(url)) return nextLoad(url, context)
  return { format: 'module', source: stripTypes(fileURLToPath(url)), shortCircuit: true }
}

export function stripTypes(path) {
  const source = readFileSync(path, 'utf8')
  const cacheFile = new URL(`${sha256(source)}.js`, cache)
  try {
    return readFileSync(cacheFile, 'utf8')
  } catch {
    // Load SWC only on a cache miss, because it is 3 MB.
    const { code } = require('@swc/wasm-typescript').transformSync(source, { mode: 'strip-only', filename: path })
    // Write atomically, because other processes read and write the same file.
    const temporary = new URL(`${cacheFile.href}.${process.pid}`)
    writeFileSync(temporary, code)
    moveIntoCache(temporary, cacheFile)
    return code
  }
}
