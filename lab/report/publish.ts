import { mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import type { SavedRun } from './files.ts'
import { renderLabMarkdownReport } from './markdown.ts'
import type { ScenarioRunSummary } from './result.ts'

const RESULT_SUFFIX = '.result.json'

/** Reads the results that are published in `dir`, in the order of their scenarios' names. */
export function readPublishedResults(dir: string): ScenarioRunSummary[] {
  return readdirSync(dir)
    .filter(name => name.endsWith(RESULT_SUFFIX))
    .map(name => JSON.parse(readFileSync(join(dir, name), 'utf8')) as ScenarioRunSummary)
    .sort((a, b) => a.scenario.localeCompare(b.scenario, 'en'))
}

/**
 * Writes each run's result and plot to `dir`, and a Markdown page of all results there. Other scenarios keep their
 * published runs, because running them all takes hours. Returns the page's path.
 */
export function publishRuns(runs: readonly SavedRun[], dir: string): string {
  mkdirSync(dir, { recursive: true })
  for (const { result, timeline } of runs) {
    writeFileSync(join(dir, `${result.scenario}${RESULT_SUFFIX}`), `${JSON.stringify(result, undefined, 2)}\n`)
    writeFileSync(join(dir, `${result.scenario}.svg`), timeline)
  }
  const page = join(dir, 'README.md')
  writeFileSync(page, renderLabMarkdownReport(readPublishedResults(dir)))
  return page
}
