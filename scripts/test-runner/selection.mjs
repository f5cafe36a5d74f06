// @ts-check
// Selects the files of a test run, and the servers that they need.

import { readdirSync, statSync } from 'node:fs'
import { join, relative, resolve } from 'node:path'
import { fileURLToPath } from 'node:url'
import { TEST_DEPENDENCY_NAMES } from '../servers.mjs'

export const REPOSITORY_FOLDER = fileURLToPath(new URL('../..', import.meta.url))

/** Folders that a quick run never includes. Slow tests belong in one of them. */
const SLOW_FOLDERS = [
  'test/browser',
  'test/caldav-clients',
  'test/cluster',
  'test/deploy',
  'test/limits',
  'test/release'
]
/** Folders that `npm test` omits. The first runs if a path includes it, as in `npm test -- --fast test/http`. */
export const OMITTED_FOLDERS = ['test/http/extended', ...SLOW_FOLDERS]

/** Programs that few test files need, each with the start of those files' paths. They are installed only for them. */
const ON_DEMAND_PROGRAMS = {
  traefik: 'test/release/documented-proxies',
  full_chromium: 'test/browser/notifications',
  chromedriver: 'test/browser/journeys/chromium',
  firefox: 'test/browser/journeys/firefox',
  geckodriver: 'test/browser/journeys/firefox',
  webkit: 'test/browser/journeys/webkit',
  python_caldav: 'test/caldav-clients/python-caldav',
  vdirsyncer: 'test/caldav-clients/vdirsyncer',
  thunderbird: 'test/caldav-clients/thunderbird'
}

/** @type {(path: string) => string} */
export const toRepositoryPath = path => relative(REPOSITORY_FOLDER, resolve(path)).replaceAll('\\', '/')

/** @type {(path: string) => string[]} */
function listTestFiles(path) {
  if (!statSync(path).isDirectory()) return [toRepositoryPath(path)]
  return readdirSync(path, { recursive: true, encoding: 'utf8' })
    .filter(name => name.endsWith('.test.ts'))
    .map(name => toRepositoryPath(join(path, name)))
    .sort()
}

/**
 * Returns the files to run, relative to the repository and with `/`.
 * @param {{ paths: string[], isQuick: boolean }} args
 */
export function selectTestFiles({ paths, isQuick }) {
  const files = (paths.length > 0 ? paths : [join(REPOSITORY_FOLDER, 'test')]).flatMap(listTestFiles)
  if (!isQuick) return files
  const omitted = paths.length > 0 ? SLOW_FOLDERS : OMITTED_FOLDERS
  return files.filter(file => !omitted.some(folder => file.startsWith(`${folder}/`)))
}

/**
 * Returns an error message for each path that selects no file. Given no files, Node would search for tests itself.
 * @param {{ paths: string[], isQuick: boolean }} args
 */
export const describeEmptyPaths = ({ paths, isQuick }) =>
  paths
    .filter(path => selectTestFiles({ paths: [path], isQuick }).length === 0)
    .map(path =>
      listTestFiles(path).length > 0
        ? `${path} needs the full run: npm run test:all -- ${path}`
        : `${path} has no test files`
    )

/**
 * Returns the servers and programs for a full run of these files.
 * @param {string[]} files
 */
export function selectTestDependencies(files) {
  const needed = Object.entries(ON_DEMAND_PROGRAMS).filter(([, prefix]) => files.some(file => file.startsWith(prefix)))
  return [...TEST_DEPENDENCY_NAMES, ...needed.map(([name]) => name)]
}
