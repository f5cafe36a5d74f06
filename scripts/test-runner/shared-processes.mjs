// @ts-check
// In a quick run, files share processes, because loading their common modules takes longer than most files' tests.

import { mkdirSync, readFileSync, statSync, writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { pathToFileURL } from 'node:url'
import { REPOSITORY_FOLDER } from './selection.mjs'

const MAX_FILES_PER_PROCESS = 24
const DURATIONS_FILE = join(REPOSITORY_FOLDER, '.test/durations.json')

/** @typedef {{ files: string[], durationMs: number }} ProcessDuration */

/** @type {(file: string) => string | undefined} */
const getTopFolder = file => file.split('/')[1]

/**
 * Divides each folder's files evenly among as few groups as possible. Only the paths decide, so every machine forms the
 * same groups, and a run of one group's files forms that group again.
 * @param {string[]} files
 */
export function groupTestFiles(files) {
  return [...new Set(files.map(getTopFolder))].flatMap(folder => {
    const members = files.filter(file => getTopFolder(file) === folder)
    const count = Math.ceil(members.length / MAX_FILES_PER_PROCESS)
    return Array.from({ length: count }, (_, group) => members.filter((_, index) => index % count === group))
  })
}

/** @type {(files: string[]) => number} */
const countBytes = files => files.reduce((sum, file) => sum + statSync(join(REPOSITORY_FOLDER, file)).size, 0)

/**
 * Sorts the longest groups first, so that short ones keep all cores busy at the end. Groups without a recorded duration
 * come before the others, the largest first.
 * @param {string[][]} groups
 * @param {ProcessDuration[]} durations
 */
export function sortLongestFirst(groups, durations) {
  /** @type {(group: string[]) => number} */
  const getDuration = group =>
    durations.find(({ files }) => files.join() === group.join())?.durationMs ?? Number.MAX_VALUE
  return groups.toSorted((a, b) => getDuration(b) - getDuration(a) || countBytes(b) - countBytes(a))
}

/** @returns {ProcessDuration[]} */
function readDurations() {
  try {
    return JSON.parse(readFileSync(DURATIONS_FILE, 'utf8'))
  } catch {
    return []
  }
}

/** @param {ProcessDuration[]} durations */
export function recordProcessDurations(durations) {
  mkdirSync(dirname(DURATIONS_FILE), { recursive: true })
  writeFileSync(DURATIONS_FILE, JSON.stringify(durations))
}

/**
 * Writes an entry file for each process into `folder`, and returns the test files that each entry file imports.
 * @param {string[]} files
 * @param {string} folder
 */
export function writeEntryFiles(files, folder) {
  /** @type {Map<string, string[]>} */
  const filesByEntry = new Map()
  for (const [index, group] of sortLongestFirst(groupTestFiles(files), readDurations()).entries()) {
    // Node starts the files in alphabetical order.
    const entry = join(folder, `${String(index).padStart(3, '0')}.mjs`)
    writeFileSync(entry, group.map(file => `import "${pathToFileURL(join(REPOSITORY_FOLDER, file))}"\n`).join(''))
    filesByEntry.set(entry, group)
  }
  return filesByEntry
}
