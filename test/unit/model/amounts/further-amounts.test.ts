import assert from 'node:assert/strict'
import { test } from 'node:test'
import {
  appendFurtherAmounts,
  readFurtherAmounts,
  removeFurtherAmounts
} from '../../../../src/model/amounts/further-amounts.ts'
import { parseRowAmounts } from '../../../../src/model/amounts/row-amounts.ts'
import { listRelatedUnits, toCanonicalUnit, toUnitGroupKey } from '../../../../src/model/amounts/units.ts'

test('further amounts have a fixed format, which is read in any language', () => {
  const amounts = [
    { thousandths: 1500, unit: 'l' },
    { thousandths: 2000, unit: '' },
    { thousandths: 3000, unit: 'c. sopa' },
    { thousandths: 333, unit: 'cup' },
    { thousandths: 2000, unit: 'pallets' }
  ]
  for (const [language, note] of [
    ['en', 'organic\n+ 1.5 l\n+ 2\n+ 3 c. sopa\n+ 0.333 cup\n+ 2 × pallets'],
    ['pt', 'organic\n+ 1,5 l\n+ 2\n+ 3 c. sopa\n+ 0,333 cup\n+ 2 × pallets']
  ] as const) {
    assert.equal(appendFurtherAmounts('organic', amounts, language), note)
    assert.deepEqual(readFurtherAmounts(note), amounts)
    assert.equal(removeFurtherAmounts(note), 'organic')
  }
})

test('a user’s words are not further amounts', () => {
  const note =
    '+ 1 spare\n+ 2 kg if cheap\n\n+ 2 for Rui\n+2 l\n3 tbsp\n+ 351 912345678\n+ 1.50\n+ 0\n+ 12345\nbig + 2 l'
  assert.deepEqual(readFurtherAmounts(note), [])
  assert.equal(removeFurtherAmounts(`+ 2 l\n${note}\n+ 3`), note)
})

test('the synonyms of a container add up in a stored row, and keep their stored keys', () => {
  const { parts } = parseRowAmounts({ thousandths: 1000, unit: 'Packung', note: '+ 1 Päckchen' })
  assert.deepEqual(parts, [{ thousandths: 2000, unit: 'Packungen' }])
  assert.deepEqual([toCanonicalUnit('cans'), toUnitGroupKey('cans')], ['can', 'unit can'])
  assert.deepEqual(listRelatedUnits('cans'), ['tin', 'can'])
})
