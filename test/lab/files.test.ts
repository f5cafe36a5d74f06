import assert from 'node:assert/strict'
import { test } from 'node:test'
import {
  checkFileDurability,
  findLongestStorageOutage,
  groupFileOperations
} from '../../lab/checker/file-durability.ts'
import { renderScenarioTimelineSvg } from '../../lab/report/timeline.ts'
import type { FileOperationRecord } from '../../lab/workload/storage.ts'

const fileOperation = (
  at: number,
  what: FileOperationRecord['what'],
  name: string,
  overrides: Partial<FileOperationRecord> = {}
): FileOperationRecord => ({
  at,
  ms: 5,
  storage: 'replica',
  host: 'web01',
  what,
  outcome: 'ok',
  name,
  ...overrides
})

const onBothHosts = (files: Record<string, string>) =>
  new Map(['web01', 'web02'].map(host => [host, new Map(Object.entries(files))]))

test('checkFileDurability reports an acknowledged file that is missing or corrupted on any host', () => {
  const operations = [
    fileOperation(0, 'write', 'aa'),
    fileOperation(50, 'write', 'bb'),
    fileOperation(60, 'read', 'aa', { host: 'web02' })
  ]
  const intact = checkFileDurability(operations, onBothHosts({ aa: 'aa', bb: 'bb' }))
  assert.deepEqual(
    { ...intact },
    { acknowledged: 2, unknown: 0, lost: [], corrupted: [], partial: [], badReads: 0, reads: 1 }
  )

  const hashesByHost = onBothHosts({ aa: 'aa', bb: 'bb' })
  hashesByHost.set('web02', new Map([['aa', 'cc']]))
  const damaged = checkFileDurability(operations, hashesByHost)
  assert.deepEqual(damaged.lost, ['web02: bb'])
  assert.deepEqual(damaged.corrupted, ['web02: aa'])
})

test('checkFileDurability accepts a failed write as present or absent, and reports it as partial if its content differs', () => {
  const operations = [
    fileOperation(0, 'write', 'aa'),
    fileOperation(50, 'write', 'bb', { outcome: 'fail', error: 'ENOTCONN' })
  ]
  for (const files of [{ aa: 'aa' }, { aa: 'aa', bb: 'bb' }] as Record<string, string>[]) {
    const { lost, corrupted, partial, unknown } = checkFileDurability(operations, onBothHosts(files))
    assert.deepEqual({ lost, corrupted, partial, unknown }, { lost: [], corrupted: [], partial: [], unknown: 1 })
  }
  assert.deepEqual(checkFileDurability(operations, onBothHosts({ aa: 'aa', bb: 'b' })).partial, [
    'web01: bb',
    'web02: bb'
  ])
})

test('checkFileDurability counts missing and corrupted reads as bad reads, but not errors', () => {
  const outcomes = ['missing', 'wrong', 'fail', 'ok'] as const
  const operations = outcomes.map((outcome, index) => fileOperation(index * 50, 'read', 'aa', { outcome }))
  const { badReads, reads } = checkFileDurability(operations, onBothHosts({}))
  assert.deepEqual({ badReads, reads }, { badReads: 2, reads: 4 })
})

test('findLongestStorageOutage measures between successful operations, or from the last success to the last attempt', () => {
  const operations = [0, 50, 100, 1300, 1350].map(at => fileOperation(at, 'write', `${at}`))
  operations.push(fileOperation(600, 'write', 'failed', { outcome: 'fail' }))
  assert.equal(findLongestStorageOutage(operations, 200, 400)?.ms, 1200)
  assert.equal(findLongestStorageOutage(operations, 1340, 2000)?.ms, 50)
  operations.push(fileOperation(4000, 'write', 'failed', { outcome: 'fail' }))
  assert.equal(findLongestStorageOutage(operations, 1340, 2000)?.ms, 4000 - 1355)
  assert.equal(findLongestStorageOutage([], 0, 100), undefined)
})

test('the timeline has one row per storage, host and operation kind, even with only failures, and one row for all assets', () => {
  const operations = [
    fileOperation(10, 'write', 'aa'),
    fileOperation(20, 'read', 'aa', { host: 'web02' }),
    fileOperation(30, 'write', 'bb', { storage: 'nfs', outcome: 'fail' }),
    fileOperation(40, 'asset', '', { storage: 'site', host: 'web01' }),
    fileOperation(90, 'asset', '', { storage: 'site', host: 'web02' })
  ]
  const names = ['assets', 'nfs web01 writes', 'replica web01 writes', 'replica web02 reads']
  assert.deepEqual(
    groupFileOperations(operations).map(({ name }) => name),
    names
  )
  const probe = { who: 'probe', what: 'probe' as const, outcome: 'ok' as const, server: 'web01' }
  const svg = renderScenarioTimelineSvg(
    [
      { ...probe, at: 0, ms: 5 },
      { ...probe, at: 200, ms: 5 }
    ],
    0,
    [],
    operations
  )
  for (const name of names) assert.ok(svg.includes(`>${name}</text>`), name)
})
