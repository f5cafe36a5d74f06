import assert from 'node:assert/strict'
import { test } from 'node:test'
import { renderLabMarkdownReport } from '../../lab/report/markdown.ts'
import type { FaultImpactRecord, RawScenarioRunData, ScenarioReportTable } from '../../lab/report/result.ts'
import { createLabResult } from '../helper/lab-results.ts'

const render = (overrides: Partial<RawScenarioRunData>) => renderLabMarkdownReport([createLabResult(overrides)])

const createFault = (name: string, measurements: Partial<FaultImpactRecord> = {}) =>
  ({ name, longestGapMs: 100, failedProbes: 0, failedRequests: 0, ...measurements }) as FaultImpactRecord

const createTrialTable = (rows: ScenarioReportTable['rows']): ScenarioReportTable => ({
  title: 'What a shopper noticed',
  note: '',
  head: ['fault', 'times', 'longest pause of a shopper, ms', 'target'],
  rows
})

const assertIncludes = (page: string, text: string) => assert.ok(page.includes(text), `no "${text}" in:\n${page}`)

test('the published page has the command, the release and only the checks that did not pass', () => {
  const page = render({
    asked: '--times 1',
    claims: [
      { claim: 'the virtual IP moves', holds: true, evidence: 'it moved', kind: 'functional', isPromise: false },
      { claim: 'nobody waits 1 s', holds: false, evidence: '1020 ms\n', kind: 'latency', isPromise: false }
    ]
  })
  assertIncludes(page, '| [`04 --times 1`](04.svg) | 1.2.0 | 1 of 2 |')
  assertIncludes(page, '## 04\n\n- ✗ nobody waits 1 s. *1020 ms*')
  assert.doesNotMatch(page, /the virtual IP moves/)
})

test('a published gap comes with the failed requests of the probe and the customers', () => {
  const page = render({
    faults: [
      createFault('kill', { longestGapMs: 800, failedProbes: 2, failedRequests: 11 }),
      ...[100, 900, 200].map(longestGapMs => createFault('stop', { longestGapMs }))
    ]
  })
  assertIncludes(page, '| 04: kill | 800 | 13 |\n| 04: stop | 200 / 900 | 0 / 0 |')
})

test('a trial is summarised instead of listed only if it has no target and failed no request', () => {
  const page = render({
    faults: [
      createFault('kill'),
      createFault('crash', { failedRequests: 10 }),
      createFault('power cut', { failedRequests: 40 }),
      createFault('reload'),
      createFault('slow disk'),
      createFault('slow disk')
    ],
    tables: [
      createTrialTable([
        ['kill', 1, '898 / 898', 1000],
        ['crash', 1, '583 / 583', '–'],
        ['power cut', 1, 'serving again after 4101 / 4101', 60_000],
        ['reload', 1, '990 / 990', '–'],
        ['slow disk', 2, '700 / 5979', '–']
      ])
    ]
  })
  assertIncludes(
    page,
    '| kill | 898 | 1000 | 0 |\n| crash | 583 | – | 10 |\n| power cut | serving again after 4101 | 60000 | 40 |\n\n' +
      'The other faults (2) have no target and failed no request. Their longest pause was 5979 ms (slow disk).'
  )
})

test('a table with an unknown title is published in full', () => {
  const page = render({ tables: [{ title: 'New', note: 'A note.', head: ['a', 'b'], rows: [[1, 'x|y']] }] })
  assertIncludes(page, '**New**\n\n| a | b |\n|---|---|\n| 1 | x\\|y |\n\nA note.')
})

test('publishing fails if a known table lacks a published column', () => {
  const table = { title: 'Stale reads, both ways', note: '', head: ['', 'setting'], rows: [['Galera', 'on']] }
  assert.throws(() => render({ tables: [table] }), /no column "reads after a write"/)
})
