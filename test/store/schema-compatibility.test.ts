import assert from 'node:assert/strict'
import { describe, test } from 'node:test'
import { isReleaseAtLeast } from '../../src/shared/release.ts'
import { evaluateSchemaCompatibility } from '../../src/store/migrations/compatibility.ts'
import { loadMigrationFiles, parseMigrationFile } from '../../src/store/migrations/files.ts'

const step = (version: number, text = '') => parseMigrationFile(`000${version}-step.sql`, text)

describe('release comparison', () => {
  test('follows semantic versioning, including pre-releases', () => {
    const rising = [
      '0.1.0',
      '0.2.0-alpha',
      '0.2.0-alpha.1',
      '0.2.0-alpha.beta',
      '0.2.0-beta.2',
      '0.2.0-beta.11',
      '0.2.0-rc.1',
      '0.2.0',
      '0.2.10',
      '0.10.0',
      '1.0.0'
    ]
    for (const [i, version] of rising.entries()) {
      for (const [j, other] of rising.entries())
        assert.equal(isReleaseAtLeast(version, other), i >= j, `${version} and ${other}`)
    }
    assert.ok(isReleaseAtLeast('0.2.0+build.7', '0.2.0'))
    assert.ok(isReleaseAtLeast('0.2.0', '0.2.0+build.7'))
  })

  test('treats an invalid version as older than any release', () => {
    for (const invalid of ['', 'next', '0.2', '1', 'latest'])
      assert.equal(isReleaseAtLeast(invalid, '0.0.1'), false, invalid)
  })
})

describe("a migration's header comment", () => {
  test('declares the kind and the oldest compatible release', () => {
    const { kind, serves, statements } = step(7, '-- contract\n-- serves: 0.2.0-rc.1\n-- Why.\ndrop table a;\n')
    assert.deepEqual(
      { kind, serves, statements },
      { kind: 'contract', serves: '0.2.0-rc.1', statements: ['drop table a'] }
    )
  })

  test('defaults to an expand migration that is compatible with no older release', () => {
    for (const text of ['', '-- A list.\ncreate table a (b int);\n', 'select 1;\n-- contract\n-- serves: 0.2.0\n']) {
      const { kind, serves } = step(7, text)
      assert.deepEqual({ kind, serves }, { kind: 'expand', serves: null })
    }
  })

  test('is rejected if malformed, or if a contract migration names no release', () => {
    for (const text of [
      '-- serves: 0.2',
      '-- serves 0.2.0',
      '-- Serves: 0.2.0',
      '-- serves: 0.2.0, 0.3.0',
      '-- contract'
    ]) {
      assert.throws(() => step(7, `${text}\n`), /0007-step\.sql: /, text)
    }
  })

  test('is the same for every engine', () => {
    const headersFor = (folder: string) =>
      loadMigrationFiles(folder).map(({ name, kind, serves }) => ({ name, kind, serves }))
    assert.ok(headersFor('mysql').length > 3)
    assert.deepEqual(headersFor('postgres'), headersFor('mysql'))
    assert.deepEqual(headersFor('sqlite'), headersFor('mysql'))
  })
})

describe('schema compatibility', () => {
  const known = [step(1), step(2, '-- serves: 0.1.0\n'), step(3, '-- contract\n-- serves: 0.2.0\n')]
  const applied = (...steps: [number, string | null][]) =>
    steps.map(([version, serves]) => ({ version, name: `step ${version}`, serves }))

  test('requires all expand migrations, but no contract migration', () => {
    assert.equal(
      evaluateSchemaCompatibility(known, applied([1, null], [2, '0.1.0'], [3, '0.2.0']), '0.2.0').problem,
      undefined
    )
    const contractPending = evaluateSchemaCompatibility(known, applied([1, null], [2, '0.1.0']), '0.2.0')
    assert.deepEqual(contractPending, { found: 2, known: 3, problem: undefined, pendingContracts: ['0003-step'] })
    assert.match(
      String(evaluateSchemaCompatibility(known, applied([1, null]), '0.2.0').problem),
      /needs 0002-step: run carrinho migrate/
    )
    assert.match(String(evaluateSchemaCompatibility(known, [], '0.2.0').problem), /version 0.*0001-step, 0002-step/)
    // Every migration counts, not only the highest version, because two branches may have been merged.
    assert.match(
      String(evaluateSchemaCompatibility(known, applied([2, '0.1.0'], [3, '0.2.0']), '0.2.0').problem),
      /needs 0001-step/
    )
  })

  test('counts the missing migrations if there are many', () => {
    const many = [1, 2, 3, 4].map(version => step(version))
    assert.match(String(evaluateSchemaCompatibility(many, []).problem), /needs 4 migrations: run carrinho migrate$/)
  })

  test('accepts a newer schema only if each newer migration is compatible with this release', () => {
    const ownSteps = applied([1, null], [2, '0.1.0'], [3, '0.2.0'])
    const problem = (...newer: [number, string | null][]) =>
      evaluateSchemaCompatibility(known, [...ownSteps, ...applied(...newer)], '0.2.0').problem
    for (const serves of ['0.1.0', '0.2.0-rc.1', '0.2.0']) assert.equal(problem([4, serves]), undefined, serves)
    for (const serves of ['0.2.1-alpha', '0.3.0', null, 'nonsense']) {
      assert.match(String(problem([4, serves])), /step 4 serves .*: use a newer carrinho than 0\.2\.0/, String(serves))
      // A compatible migration does not make up for an incompatible one.
      assert.notEqual(problem([4, serves], [5, '0.1.0']), undefined)
      assert.notEqual(problem([4, '0.1.0'], [5, serves]), undefined)
    }
    assert.equal(
      evaluateSchemaCompatibility(known, [...ownSteps, ...applied([4, '0.2.0'])], '0.2.0-rc.1').problem?.includes(
        'newer'
      ),
      true
    )
  })
})
