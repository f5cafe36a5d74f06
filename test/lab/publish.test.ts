import assert from 'node:assert/strict'
import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { test } from 'node:test'
import { renderLabMarkdownReport } from '../../lab/report/markdown.ts'
import { publishRuns, readPublishedResults } from '../../lab/report/publish.ts'
import { createLabResult } from '../helper/lab-results.ts'
import { createTempFolder } from '../helper/scope.ts'
import { REPO_ROOT } from '../helper.ts'

const PUBLISHED_DIR = join(REPO_ROOT, 'docs/lab')

const createRun = (scenario: string, release: string) => ({
  timeline: `<svg>${scenario} of ${release}</svg>`,
  result: createLabResult({ scenario, release })
})

test('publishing replaces the scenarios that were run, and keeps the others', async t => {
  const dir = await createTempFolder(t)
  writeFileSync(join(dir, 'unrelated.json'), '{}')

  publishRuns([createRun('04', '1.2.0'), createRun('nothing-lost-pg', '1.2.0')], dir)
  const page = publishRuns([createRun('04', '1.3.0'), createRun('nothing-lost', '1.3.0')], dir)

  const rows = [...readFileSync(page, 'utf8').matchAll(/\]\((\S+)\.svg\) \| (\S+) \|/g)].map(row => row.slice(1))
  assert.deepEqual(rows, [
    ['04', '1.3.0'],
    ['nothing-lost', '1.3.0'],
    ['nothing-lost-pg', '1.2.0']
  ])
  for (const [scenario, release] of rows) {
    assert.equal(readFileSync(join(dir, `${scenario}.svg`), 'utf8'), `<svg>${scenario} of ${release}</svg>`)
  }
})

test('docs/lab/README.md is generated from the results beside it, with nothing added', () => {
  const page = readFileSync(join(PUBLISHED_DIR, 'README.md'), 'utf8')
  assert.equal(page, renderLabMarkdownReport(readPublishedResults(PUBLISHED_DIR)))
})
