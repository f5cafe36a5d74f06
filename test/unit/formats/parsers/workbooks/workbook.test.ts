import assert from 'node:assert/strict'
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, test } from 'node:test'
import { type CellValue, writeXlsx, writeXlsxStream } from 'hucre/xlsx'
import { decodeImportFileToText } from '../../../../../src/formats/parsers/decode.ts'
import { MAX_ITEMS_PER_LIST } from '../../../../../src/model/limits.ts'
import { REPO_ROOT } from '../../../../helper.ts'
import { formatImportedItemsForTest, formatImportRemarksForTest, parseImportFileOrFail } from '../../parse-helpers.ts'

async function readWorkbook(...sheets: { name: string; rows: CellValue[][]; hidden?: boolean }[]) {
  const decoded = await decodeImportFileToText(await writeXlsx({ sheets }))
  assert.ok(decoded.status === 'decoded', JSON.stringify(decoded))
  return parseImportFileOrFail(decoded.text)
}

describe('XLSX import', () => {
  test('imports each visible sheet as a list, ignoring default sheet names', async () => {
    const file = await readWorkbook(
      {
        name: 'Folha1',
        rows: [
          ['Artigo', 'Quantidade'],
          ['Sal', 1.125]
        ]
      },
      { name: 'Festa', rows: [['Balões'], ['2 kg gelo'], ['Pão "de forma"']] },
      {
        name: 'Contas',
        rows: [
          ['Artigo', 'Quantidade'],
          ['Nada', 1]
        ],
        hidden: true
      }
    )
    assert.deepEqual(formatImportedItemsForTest(file), [
      ': 1.125 Sal',
      'Festa: 1 Balões',
      'Festa: 2 kg gelo',
      'Festa: 1 Pão "de forma"'
    ])
    assert.deepEqual(file.doubts, [])
  })

  test("reports the spreadsheet's row numbers, and does not read a date as a quantity", async () => {
    const rows = [[], ['Artigo', 'Quantidade', 'Feito'], [], ['Sal', new Date('2026-02-01'), true], [null, 3]]
    const file = await readWorkbook({ name: 'Casa', rows })
    assert.deepEqual(formatImportedItemsForTest(file), ['Casa: 1 Sal (Quantidade: 2026-02-01) ✓'])
    assert.deepEqual(formatImportRemarksForTest([...file.unread, ...file.doubts]), ['5 file.noName', '4 file.quantity'])
  })

  test('rejects a truncated workbook, too many rows, or a huge declared size', async () => {
    const bytes = readFileSync(join(REPO_ROOT, 'test/unit/formats/files/workbook.xlsx'))
    const entry = bytes.indexOf('PK\x01\x02', 'latin1')
    const withDeclaredSize = (size: number) => {
      const copy = Buffer.from(bytes)
      copy.writeUInt32LE(size, entry + 24)
      return copy
    }
    const rows = Array.from({ length: MAX_ITEMS_PER_LIST + 200 }, () => ['Sal'])
    const tooMany = { status: 'rejected', why: { key: 'file.tooMany', params: { max: MAX_ITEMS_PER_LIST } } }
    assert.deepEqual(await decodeImportFileToText(withDeclaredSize(1_000_000_000)), {
      status: 'rejected',
      why: { key: 'import.workbook.tooLarge', params: { max: 24 } }
    })
    assert.deepEqual(await decodeImportFileToText(await writeXlsx({ sheets: [{ name: 'Casa', rows }] })), tooMany)
    assert.deepEqual(await decodeImportFileToText(bytes.subarray(0, bytes.length / 2)), {
      status: 'rejected',
      why: { key: 'file.zip' }
    })
    assert.deepEqual(await decodeImportFileToText(bytes.subarray(0, bytes.length - 30)), {
      status: 'rejected',
      why: { key: 'file.sheet' }
    })
  })

  test('rejects a small workbook with too many sheets or a long repeated text', async () => {
    const manySheets = Array.from({ length: 51 }, (_, index) => ({ name: `Casa ${index}`, rows: [['Sal']] }))
    const repeating = [{ name: 'Casa', rows: Array.from({ length: 400 }, () => ['sal '.repeat(4000)]) }]
    const largeSheets = [
      ...manySheets.slice(2),
      { name: 'Texto', rows: [...Array(100).keys()].map(n => [`${n}`.repeat(8000)]) }
    ]
    for (const [sheets, why] of [
      [manySheets, { key: 'import.workbook.tooManySheets', params: { max: 50 } }],
      [largeSheets, { key: 'import.workbook.largeSheets' }],
      [repeating, { key: 'import.workbook.tooMuchText', params: { max: 5 } }]
    ] as const)
      assert.deepEqual(await decodeImportFileToText(await writeXlsx({ sheets })), { status: 'rejected', why })
  })

  test('reads a ZIP64 workbook, whose sizes are in an extra field', async () => {
    const bytes = Buffer.from(
      await new Response(writeXlsxStream([['Sal']], { name: 'Casa', zip64: true })).arrayBuffer()
    )
    assert.deepEqual(await decodeImportFileToText(bytes), { status: 'decoded', text: '\fCasa\f\nSal' })
    const entry = bytes.indexOf('PK\x01\x02', 'latin1')
    bytes.writeBigUInt64LE(2n ** 33n, entry + 46 + bytes.readUInt16LE(entry + 28) + 4)
    assert.deepEqual(await decodeImportFileToText(bytes), {
      status: 'rejected',
      why: { key: 'import.workbook.tooLarge', params: { max: 24 } }
    })
  })
})
