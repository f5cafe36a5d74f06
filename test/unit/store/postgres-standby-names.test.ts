import assert from 'node:assert/strict'
import { test } from 'node:test'
import {
  parseSynchronousStandbyNames,
  selectSynchronousStandbys
} from '../../../src/store/drivers/postgres-standby-names.ts'

const CONNECTED = ['pg_receivewal', 'DB03', 'db02', '15/main', 'a, "b" (c)', '2']

for (const [setting, requiredCount, standbys] of [
  ['', 0, []],
  ['db04', 1, []],
  ['db04, DB02,db03', 1, ['db02']],
  ['2 (db02, db04, "db03")', 2, ['db02', 'DB03']],
  ['first 1(db03, db02)', 1, ['DB03']],
  [' ANY 1 (db02, db03) ', 1, ['db02', 'DB03']],
  ['ANY 2 (*)', 2, ['DB03', 'db02', '15/main', 'a, "b" (c)', '2']],
  ['FIRST 2 (pg_receivewal, "*")', 2, ['pg_receivewal', 'DB03']],
  ['"15/Main"', 1, ['15/main']],
  ['ANY 1 ("a, ""b"" (c)")', 1, ['a, "b" (c)']],
  ['2', 1, ['2']]
] as const) {
  test(`synchronous_standby_names = '${setting}' needs ${requiredCount} of [${standbys}]`, () => {
    const parsed = parseSynchronousStandbyNames(setting)
    assert.equal(parsed.requiredCount, requiredCount)
    assert.deepEqual(selectSynchronousStandbys(parsed, CONNECTED), standbys)
  })
}
