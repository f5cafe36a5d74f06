// @ts-check
// `npm run coverage`: runs `npm test` with the same arguments, and reports which code in src/ the tests executed.

import { spawnSync } from 'node:child_process'
import { rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { CoverageReport } from 'monocart-coverage-reports'
import { stripTypes } from './typescript-hooks.mjs'

const root = fileURLToPath(new URL('..', import.meta.url))
const sourceUrl = new URL('../src/', import.meta.url).href
const rawFolder = join(root, '.test/raw-coverage')
const reportFolder = join(root, '.test/coverage')

/**
 * Gives the report the code that Node ran. Its types are blank, so they count neither as covered nor as uncovered.
 * @param {import('monocart-coverage-reports').V8CoverageEntry} entry
 */
async function useStrippedSource(entry) {
  entry.source = stripTypes(fileURLToPath(entry.url))
  entry.fake = false
}

/**
 * Returns the location and first line of each function that no test called.
 * @param {import('monocart-coverage-reports').CoverageFile} file
 */
function listUncalledFunctions({ sourcePath, source = '', data }) {
  const lines = source.split('\n')
  const uncalled = data?.functions?.filter(({ count }) => count === 0) ?? []
  return uncalled.map(({ start }) => {
    const line = source.slice(0, start).split('\n').length
    return `${sourcePath}:${line} ${lines[line - 1]?.trim().replace(/\s+/g, ' ')}\n`
  })
}

rmSync(rawFolder, { recursive: true, force: true })
const { status } = spawnSync(process.execPath, [join(root, 'scripts/test.mjs'), ...process.argv.slice(2)], {
  env: { ...process.env, NODE_V8_COVERAGE: rawFolder },
  stdio: 'inherit'
})

const report = new CoverageReport({
  name: 'Coverage of src',
  baseDir: root,
  outputDir: reportFolder,
  entryFilter: ({ url }) => url.startsWith(sourceUrl) && url.endsWith('.ts'),
  onEntry: useStrippedSource,
  all: { dir: join(root, 'src'), filter: path => path.endsWith('.ts'), transformer: useStrippedSource },
  reports: [['console-details', { metrics: ['lines', 'functions'], skipPercent: 100 }], ['v8']]
})
await report.addFromDir(rawFolder)
const results = await report.generate()
rmSync(rawFolder, { recursive: true, force: true })

if (results) {
  const functionsFile = join(reportFolder, 'uncalled-functions.txt')
  writeFileSync(functionsFile, results.files.flatMap(listUncalledFunctions).join(''))
  const { covered, total, pct } = results.summary.lines
  console.log(`Lines covered: ${covered} of ${total} (${pct} %)`)
  console.log(`Line by line: ${join(reportFolder, 'index.html')}\nFunctions never called: ${functionsFile}`)
}
process.exitCode = status ?? 1
