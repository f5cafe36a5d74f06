import { existsSync, mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { LAB_DIR, LabCluster } from '../runner/lab.ts'
import type { LiveUpdateRecord, RequestRecord } from '../workload/history.ts'
import type { FileOperationRecord } from '../workload/storage.ts'
import { renderLabOverviewPage, renderScenarioReportHtml } from './html.ts'
import { type RawScenarioRunData, type ScenarioRunSummary, summarizeScenarioRun } from './result.ts'
import { renderScenarioTimelineSvg } from './timeline.ts'

/** The file that receives the hosts' logs after a failed run. */
export const LAB_HOST_LOGS_FILE_NAME = 'hosts.log'
/** The file that lists every file operation of a scenario with shared storage. */
const FILE_OPERATIONS_FILE = 'files.jsonl'
const REPORTS_DIR = join(LAB_DIR, 'reports')

/** Returns the reports folder. A lab with its own name (LAB_NET, LAB_NAME) gets a subfolder. */
function getReportsDir(): string {
  const { project } = new LabCluster('04')
  return join(REPORTS_DIR, project === 'carrinho' ? '' : project)
}

function ensureReportDir(scenario: string): string {
  const dir = join(getReportsDir(), scenario)
  mkdirSync(dir, { recursive: true })
  return dir
}

/**
 * Deletes a scenario's previous report, so that an aborted run cannot be mistaken for a complete one. Returns the
 * report's folder.
 */
export function clearScenarioReportDir(scenario: string): string {
  const dir = ensureReportDir(scenario)
  for (const name of [
    'result.json',
    'timeline.svg',
    'report.html',
    'history.jsonl',
    FILE_OPERATIONS_FILE,
    LAB_HOST_LOGS_FILE_NAME
  ]) {
    rmSync(join(dir, name), { force: true })
  }
  return dir
}

export function writeScenarioReport(run: RawScenarioRunData): ScenarioRunSummary {
  const dir = ensureReportDir(run.scenario)
  const result = summarizeScenarioRun(run)
  const timeline = renderScenarioTimelineSvg(run.history, run.startedAtMs, run.faults, run.files)
  writeFileSync(join(dir, 'result.json'), `${JSON.stringify(result, undefined, 2)}\n`)
  writeFileSync(join(dir, 'timeline.svg'), timeline)
  writeFileSync(join(dir, 'report.html'), renderScenarioReportHtml(result, timeline))
  if (run.files.length > 0)
    writeFileSync(join(dir, FILE_OPERATIONS_FILE), run.files.map(record => `${JSON.stringify(record)}\n`).join(''))
  return result
}

/**
 * Regenerates the report of a scenario's last run from its saved history, and returns the HTML file's path. Throws if
 * the scenario has not been run.
 */
export function regenerateScenarioReport(scenario: string): string {
  const dir = ensureReportDir(scenario)
  const result = readResult(scenario)
  const history = readJsonLines<RequestRecord | LiveUpdateRecord>(join(dir, 'history.jsonl')).filter(
    record => !('heard' in record)
  ) as RequestRecord[]
  const files = existsSync(join(dir, FILE_OPERATIONS_FILE))
    ? readJsonLines<FileOperationRecord>(join(dir, FILE_OPERATIONS_FILE))
    : []
  const startedAtMs = Date.parse(result.startedAt)
  writeScenarioReport({
    ...result,
    tables: result.tables ?? [],
    asked: result.asked ?? '',
    machine: result.machine ?? '',
    enforceLatency: result.enforceLatency ?? false,
    history,
    files,
    startedAtMs,
    endedAtMs: startedAtMs + result.seconds * 1000
  })
  return join(dir, 'report.html')
}

const readJsonLines = <T>(file: string): T[] =>
  readFileSync(file, 'utf8')
    .split('\n')
    .filter(Boolean)
    .map(text => JSON.parse(text) as T)

export interface SavedRun {
  result: ScenarioRunSummary
  timeline: string
}

/** Reads the last run of each scenario. Throws if no scenario has been run. */
export function readSavedRuns(): SavedRun[] {
  const names = existsSync(getReportsDir()) ? readdirSync(getReportsDir()).sort() : []
  const runs = names
    .filter(name => existsSync(join(getReportsDir(), name, 'result.json')))
    .map(name => ({
      result: readResult(name),
      timeline: readFileSync(join(getReportsDir(), name, 'timeline.svg'), 'utf8')
    }))
  if (runs.length === 0) throw new Error('no scenario has been run yet')
  return runs
}

/** Writes one HTML page with the table and plot of every run, and returns its path. */
export function writeLabOverviewPage(): string {
  const file = join(getReportsDir(), 'index.html')
  writeFileSync(file, renderLabOverviewPage(readSavedRuns()))
  return file
}

function readResult(scenario: string): ScenarioRunSummary {
  const file = join(ensureReportDir(scenario), 'result.json')
  if (!existsSync(file)) throw new Error(`scenario ${scenario} has not been run yet`)
  return JSON.parse(readFileSync(file, 'utf8')) as ScenarioRunSummary
}
