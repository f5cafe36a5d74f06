// Types become blanks and nothing else is touched, so that every line and column is the one in the file. That is not for looks:
// a loader that joins lines sends `assert.ok`, which reads the failed line for its message, through the file for minutes.

import { createHash } from 'node:crypto'
import { existsSync, mkdirSync, readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs'
import { createRequire } from 'node:module'
import { fileURLToPath } from 'node:url'

const require = createRequire(import.meta.url)
const cache = new URL('../node_modules/.cache/carrinho-typescript/', import.meta.url)
mkdirSync(cache, { recursive: true })

/** Packages of hundreds of files each, which every file of tests would read one by one: this makes a few of them. */
const PREBUNDLED_PACKAGES = [
  'typebox',
  'drizzle-orm',
  ...['mysql', 'pg', 'sqlite'].flatMap(dialect => [`drizzle-orm/${dialect}-core`, `drizzle-orm/${dialect}-proxy`])
]
let bundleFolder

export async function resolve(specifier, context, nextResolve) {
  if (!PREBUNDLED_PACKAGES.includes(specifier) || context.parentURL?.includes('/node_modules/'))
    return nextResolve(specifier, context)
  bundleFolder ??= prebundlePackages()
  return {
    url: new URL(`${PREBUNDLED_PACKAGES.indexOf(specifier)}.js`, await bundleFolder).href,
    format: 'module',
    shortCircuit: true
  }
}

/** The folder that they are in, of the versions that are installed. */
async function prebundlePackages() {
  const versions = ['typebox', 'drizzle-orm'].map(name => {
    const file = new URL(`../node_modules/${name}/package.json`, import.meta.url)
    return JSON.parse(readFileSync(file, 'utf8')).version
  })
  const folder = new URL(`packages-${sha256(JSON.stringify([PREBUNDLED_PACKAGES, versions]))}/`, cache)
  if (existsSync(folder)) return folder
  const { build } = await import('esbuild')
  const temporary = new URL(`${folder.href.slice(0, -1)}.${process.pid}/`)
  await build({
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
  try {
    renameSync(temporary, folder)
  } catch {
    // Another process was first.
    rmSync(temporary, { recursive: true, force: true })
  }
  return folder
}

const sha256 = text => createHash('sha256').update(text).digest('hex')

export async function load(url, context, nextLoad) {
  if (!/^file:.*\.ts$/.test(url)) return nextLoad(url, context)
  return { format: 'module', source: stripTypes(fileURLToPath(url)), shortCircuit: true }
}

function stripTypes(path) {
  const source = readFileSync(path, 'utf8')
  const cacheFile = new URL(`${sha256(source)}.js`, cache)
  try {
    return readFileSync(cacheFile, 'utf8')
  } catch {
    // Loaded only when there is something to do: it is 3 MB.
    const { code } = require('@swc/wasm-typescript').transformSync(source, { mode: 'strip-only', filename: path })
    // Others write it, too, and read it.
    const temporary = new URL(`${cacheFile.href}.${process.pid}`)
    writeFileSync(temporary, code)
    renameSync(temporary, cacheFile)
    return code
  }
}
