import assert from 'node:assert/strict'
import { readdirSync, readFileSync } from 'node:fs'
import { describe, test } from 'node:test'
import { decodeImportFileToText } from '../../../src/formats/parsers/decode.ts'
import type { ImportExportItem } from '../../../src/formats/types.ts'
import { parseQuickEntryText } from '../../../src/text/entries.ts'
import { parseImportFileOrFail } from './parse-helpers.ts'

// Each file in inputs/ stands for a kind of input that release 1.0 misread. `*.typed.txt` is typed, and the others are
// imported. The results in expected.json are model-labelled; an array for an item or a field means any of its members.

const folder = new URL('inputs/', import.meta.url)
const readInput = (name: string) => readFileSync(new URL(name, folder))

type ExpectedItem = Record<string, unknown>
const EXPECTED: Record<string, (ExpectedItem | ExpectedItem[])[]> = JSON.parse(String(readInput('expected.json')))
const DEFAULTS = { quantity: 1, unit: '', shop: '', done: false }

async function parseInput(name: string): Promise<ImportExportItem[]> {
  if (name.endsWith('.typed.txt')) {
    const typed = parseQuickEntryText(String(readInput(name)))
    assert.ok(typed.ok, JSON.stringify(typed))
    return typed.entries
  }
  const decoded = await decodeImportFileToText(readInput(name))
  assert.ok(decoded.status === 'decoded', JSON.stringify(decoded))
  return parseImportFileOrFail(decoded.text).lists.flatMap(({ items }) => items)
}

const matches = (item: ExpectedItem | undefined, expected: ExpectedItem): boolean =>
  Object.entries({ ...DEFAULTS, ...expected }).every(([key, value]) => [value].flat().some(one => one === item?.[key]))

describe('kinds of input', () => {
  for (const [name, expected] of Object.entries(EXPECTED)) {
    test(`parses ${name}`, async () => {
      const items = (await parseInput(name)).map(item => ({ ...item, quantity: item.thousandths / 1000 }))
      assert.equal(items.length, expected.length, JSON.stringify(items))
      for (const [index, choices] of expected.entries())
        assert.ok(
          [choices].flat().some(choice => matches(items[index], choice)),
          JSON.stringify(items[index])
        )
    })
  }

  test('rejects sheets-51.xlsx, naming the limit of 50 sheets', async () => {
    const decoded = await decodeImportFileToText(readInput('sheets-51.xlsx'))
    assert.deepEqual(decoded.status === 'rejected' && decoded.why.params, { max: 50 })
  })

  test('every file has a test', () => {
    assert.deepEqual(readdirSync(folder).sort(), [...Object.keys(EXPECTED), 'expected.json', 'sheets-51.xlsx'].sort())
  })
})
