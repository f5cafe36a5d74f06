import assert from 'node:assert/strict'
import { test } from 'node:test'
import { encodeWorksheetAsText } from '../../../../src/formats/parsers/workbooks/sheets.ts'
import { describeImport } from '../describe-file.ts'

test('lines about a file above its table do not name the list', () => {
  const table = 'Item,Qty\nmilk,2'
  assert.equal(
    describeImport(`# Exported: 2026-01-08\n# Source: Notes\n${table}`),
    '2 «milk» | file.aside | file.aside'
  )
  assert.equal(describeImport(`# Shopping: week 3\n${table}`), 'Shopping: week 3: 2 «milk»')
})

test('a sheet of instructions beside a list raises a doubt', () => {
  const sheets = { 'Read me': 'Exported from Notes\nExported on 2026-01-08', Week: 'milk\nrice' }
  const text = Object.entries(sheets).map(([name, rows]) => encodeWorksheetAsText(name, rows))
  assert.match(describeImport(text.join('\n')), /Week: «milk», «rice» \| doubt.js.mayBeHeading$/)
})

test('German JSON has its items under Artikel, and their prices under Preis', () => {
  const json = JSON.stringify({ name: 'Woche', artikel: [{ name: 'Milch', menge: 2, preis: 1.15 }] })
  assert.equal(describeImport(json, { language: 'de' }), 'Woche: 2 «Milch» 115¢')
})
