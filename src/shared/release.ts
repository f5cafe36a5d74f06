import { readFileSync } from 'node:fs'
import { fileURLToPath } from 'node:url'
import compare from 'semver/functions/compare.js'
import valid from 'semver/functions/valid.js'

/** False where the source files run as they are: in tests and in scripts. */
export const IS_BUNDLED = !import.meta.url.endsWith('.ts')

// The build puts every module directly into dist/, which is one level less deep than this source file.
const RELEASE_ROOT = new URL(IS_BUNDLED ? '../' : '../../', import.meta.url)

/**
 * Resolves the path of a file or folder shipped with this release, relative to the package root. Both src/ and the
 * bundles in dist/ are one level below it.
 */
export const resolveFromPackageRoot = (path: string): string => fileURLToPath(new URL(path, RELEASE_ROOT))

/** Gives a file's text line ends of `\n`, even if it was saved on Windows. */
export const normalizePackageText = (text: string): string => text.replace(/^\ufeff/, '').replaceAll('\r\n', '\n')

/** Reads a text file shipped with this release. */
export const readPackageText = (path: string): string =>
  normalizePackageText(readFileSync(resolveFromPackageRoot(path), 'utf8'))

/** The version of this release from package.json, such as `1.4.0`. */
export const { version: RELEASE_VERSION } = JSON.parse(readPackageText('package.json')) as {
  version: string
}

export const isValidReleaseVersion = (text: string): boolean => valid(text) !== null

/**
 * Whether the version `release` is `oldest` or newer. A pre-release is older than its final version. Returns false for
 * an invalid version.
 */
export const isReleaseAtLeast = (release: string, oldest: string): boolean =>
  isValidReleaseVersion(release) && isValidReleaseVersion(oldest) && compare(release, oldest) >= 0
