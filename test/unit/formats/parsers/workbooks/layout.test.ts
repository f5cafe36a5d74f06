import assert from 'node:assert/strict'
import { describe, test } from 'node:test'
import { decodeImportFileToText } from '../../../../../src/formats/parsers/decode.ts'
import { parseImportText } from '../../../../../src/formats/parsers/parse.ts'
import {
  buildBlankNumbersWorkbook,
  buildRowXml,
  buildSheetXml,
  buildSparseWorkbook,
  buildWorkbook,
  repeatText
} from '../../../../helper/workbooks.ts'
import { formatImportedItemsForTest, parseImportFileOrFail } from '../../parse-helpers.ts'

/** A row that starts with `~` is hidden. */
const buildRows = (...rows: string[]) =>
  rows.map(row => (row.startsWith('~') ? buildRowXml(row.slice(1), 'hidden="1"') : buildRowXml(row))).join('')
const buildFile = (...sheet: Parameters<typeof buildSheetXml>) => buildWorkbook({ sheets: [buildSheetXml(...sheet)] })

/** Asserts a workbook's items, followed by its remarks. */
async function assertRead(bytes: Buffer, expected: string[]): Promise<void> {
  const decoded = await decodeImportFileToText(bytes)
  assert.ok(decoded.status === 'decoded', JSON.stringify(decoded))
  const file = parseImportFileOrFail(decoded.text, { sheetNotes: decoded.sheetNotes })
  const remarks = [...file.unread, ...file.doubts].map(
    ({ line, why }) => `${why.key.split('.').at(-1)} ${line ?? why.params?.list}`
  )
  assert.deepEqual([...formatImportedItemsForTest(file).map(item => item.slice(2)), ...remarks], expected)
}

async function assertRejected(bytes: Buffer, key: string): Promise<void> {
  const decoded = await decodeImportFileToText(bytes)
  assert.equal(decoded.status === 'rejected' && decoded.why.key, key)
}

describe('a workbook’s hidden cells', () => {
  test('hidden rows are reported, and other remarks keep the spreadsheet’s row numbers', () => {
    const rows =
      buildRows('Item|Quantity', ...Array(500).fill('~ham|1'), 'milk|2', '|3') + buildRowXml('tea|1', 'ht="0"')
    return assertRead(buildFile(rows), ['2 milk', 'hiddenRows 2–501, 504', 'noName 503'])
  })

  test('hidden columns are left out, and reported if they have content', () => {
    const columns =
      '<col min="2" max="2" hidden="true"/><col min="3" max="3" hidden="0"/><col min="4" max="16384" width="0"/>'
    return assertRead(buildFile(buildRows('Item|Quantity|Quantity|Note', 'milk|9|2|old'), [], columns), [
      '2 milk',
      'hiddenColumns B, D'
    ])
  })

  test('columns beyond the last that is read are reported', () =>
    assertRead(buildFile(`${buildRows('milk')}<row><c r="XFD2"><v>1</v></c><c><v>2</v></c></row>`), [
      '1 milk',
      'farColumns CV'
    ]))

  test('a workbook whose items are all hidden is rejected with that reason', async () => {
    await assertRejected(buildFile(buildRows('~milk')), 'import.workbook.nothingVisible')
    const decoded = await decodeImportFileToText(buildFile(buildRows('Item|Quantity', '~milk|2')))
    assert.ok(decoded.status === 'decoded')
    assert.match(JSON.stringify(parseImportText(decoded.text, decoded)), /nothingVisible/)
  })
})

describe('a workbook’s merged cells', () => {
  test('a shop reaches each of its rows, whatever the covered cells hold', () =>
    assertRead(buildFile(buildRows('Item|Shop', 'milk|Lidl', 'rice', 'tea|Aldi', 'ham|'), ['B2:B4']), [
      '1 milk @Lidl',
      '1 rice @Lidl',
      '1 tea @Lidl',
      '1 ham',
      'mergedRows 3–4'
    ]))

  test('the value is read although its own row is hidden', () =>
    assertRead(buildFile(buildRows('Item|Shop', '~milk|Lidl', 'rice'), ['B2:B3']), ['1 rice @Lidl', 'hiddenRows 2']))

  test('the value is read although its own column is hidden', () =>
    assertRead(
      buildFile(buildRows('Item|Shop', 'milk|Lidl'), ['B1:C1', 'B2:C2'], '<col min="2" max="2" hidden="1"/>'),
      ['1 milk @Lidl']
    ))

  test('an item that is two rows tall is read once', () =>
    assertRead(buildFile(buildRows('Item|Quantity', 'milk|2', 'milk|2', 'rice|1'), ['A2:A3', 'B2:B3']), [
      '2 milk',
      '1 rice'
    ]))

  test('a range as large as the sheet adds no cells', () =>
    assertRead(buildFile(buildRows('Item|Shop', 'milk|Lidl', 'rice'), Array(1000).fill('B2:XFD1048576')), [
      '1 milk @Lidl',
      '1 rice @Lidl',
      'mergedRows 3'
    ]))
})

describe('a workbook’s part names', () => {
  const parts = { sheets: [buildSheetXml('<row><c t="s"><v>0</v></c></row>')], strings: ['milk'] }

  test('may differ in case and in percent-encoding', async () => {
    for (const name of ['Shared', '%73hared'])
      await assertRead(buildWorkbook({ ...parts, rename: path => path.replace('shared', name) }), ['1 milk'])
    await assertRead(buildWorkbook({ ...parts, rename: path => path.toUpperCase() }), ['1 milk'])
  })

  test('a workbook that lacks its shared strings is rejected as unreadable', () =>
    assertRejected(buildWorkbook({ ...parts, rename: path => path.replace('shared', 'lost') }), 'file.sheet'))
})

describe('limits count for the whole file', () => {
  test('the lines of all sheets', () => assertRejected(buildSparseWorkbook(2), 'file.tooManyLines'))

  test('the rows of all sheets, even if they show nothing', () => {
    const sheet = buildSheetXml('<row><c><v>1</v></c></row>'.repeat(6000))
    return assertRejected(buildWorkbook({ sheets: [sheet, sheet], formats: [';;'] }), 'file.tooMany')
  })

  test('the number formats in use', () =>
    assertRejected(buildBlankNumbersWorkbook(600, 600), 'import.workbook.tooManyFormats'))

  test('numbers that show nothing', () =>
    assertRejected(buildBlankNumbersWorkbook(24_000, 1), 'import.workbook.tooMuchText'))

  test('the sheets and lists of a pasted text', () => {
    const lists = `\fa\f\nItem;List\n${repeatText(501, n => `milk;List ${n}\n`)}`
    assert.match(JSON.stringify(parseImportText(lists + lists)).slice(0, 99), /tooManyLists/)
    assert.match(JSON.stringify(parseImportText('\fa\f\nmilk\n'.repeat(51))), /tooManySheets/)
  })
})
