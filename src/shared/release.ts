import { readFileSync } from 'node:fs'
import { fileURLToPath } from 'node:url'
import compare from 'semver/functions/compare.js'
import valid from 'semver/functions/valid.js'

// The build puts every module directly into dist/, which is one level less deep than this source file.
const RELEASE_ROOT = new URL(import.meta.url.endsWith('.ts') ? '../../' : '../', import.meta.url)

/** A file or folder that comes with this release, by its path from the top. src/ and the programs in dist/ are each one below. */
export const resolveReleasePath = (path: string): string => fileURLToPath(new URL(path, RELEASE_ROOT))

/** This release, as in `0.2.0`. */
export const { version: RELEASE_VERSION } = JSON.parse(readFileSync(resolveReleasePath('package.json'), 'utf8')) as {
  version: string
}

export const isValidReleaseVersion = (text: string): boolean => valid(text) !== null

/** Whether a release is `oldest` or newer; a pre-release is older than what it leads to. False for what is no release. */
export const isReleaseAtLeast = (release: string, oldest: string): boolean =>
  isValidReleaseVersion(release) && isValidReleaseVersion(oldest) && compare(release, oldest) >= 0
