// Usage: node scripts/copy-runtime-files.mjs FOLDER. Copies what a built release needs to run on this platform, for
// the container image. Most packages are bundled into dist/, so only their licences are copied.

import { execFileSync } from 'node:child_process'
import { cpSync, readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { EXTERNAL_PACKAGES } from './bundle.mjs'

const [destination] = process.argv.slice(2)

/** Matches the binaries for other platforms, and the C sources from which binaries are built. */
const UNUSED_FILES = new RegExp(`/prebuilds/(?!${process.platform}-${process.arch})|\\.(musl\\.node|c|cpp|h)$`)

/**
 * Returns the folders of the installed packages that match a selector of `npm query`.
 * @param {string} selector
 * @returns {string[]}
 */
function findPackageFolders(selector) {
  const output = execFileSync('npm', ['query', selector], { encoding: 'utf8', maxBuffer: Infinity })
  return JSON.parse(output).map(({ location }) => location)
}

const packedFiles = JSON.parse(readFileSync('package.json', 'utf8')).files
const releaseFiles = ['package.json', 'LICENSE', ...packedFiles.filter(path => !path.startsWith('deploy/'))]
const externalPackages = findPackageFolders(EXTERNAL_PACKAGES.map(name => `#${name}, #${name} .prod`).join(', '))
for (const path of [...releaseFiles, ...externalPackages]) {
  cpSync(path, join(destination, path), { recursive: true, filter: file => !UNUSED_FILES.test(file) })
}

for (const folder of findPackageFolders(':root .prod')) {
  for (const file of readdirSync(folder).filter(name => /^(licen[cs]e|notice)/i.test(name))) {
    const copy = join(destination, folder.replace('node_modules', 'licenses'), file)
    cpSync(join(folder, file), copy, { recursive: true })
  }
}
