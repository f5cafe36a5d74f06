import { readFileSync } from 'node:fs'
import { fileURLToPath } from 'node:url'
import compare from 'semver/functions/compare.js'
import valid from 'semver/functions/valid.js'

// The build puts every module directly into dist/, which is one level less deep than this source file.
const RELEASE_ROOT = new URL(import.meta.url.endsWith('.ts') ? '../../' : '../', import.meta.url)

/** A file or folder that comes with this release, by its path from the top. src/ and the programs in dist/ are each one below. */
export const releaseFile = (path: string): string => fileURLToPath(new URL(path, RELEASE_ROOT))

/** This release, as in `0.2.0`. */
export const { version: release } = JSON.parse(readFileSync(releaseFile('package.json'), 'utf8')) as { version: string }

export const isRelease = (text: string): boolean => valid(text) !== null

/** Whether a release is `oldest` or newer; a pre-release is older than what it leads to. False for what is no release. */
export const isAtLeast = (release: string, oldest: string): boolean =>
  isRelease(release) && isRelease(oldest) && compare(release, oldest) >= 0
