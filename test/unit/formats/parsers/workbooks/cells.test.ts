import assert from 'node:assert/strict'
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { test } from 'node:test'
import { unzipSync, zipSync } from 'fflate'
import { decodeImportFileToText } from '../../../../../src/formats/parsers/decode.ts'
import { createNumberFormatter } from '../../../../../src/formats/parsers/workbooks/numbers.ts'
import { REPO_ROOT } from '../../../../helper.ts'
import { parseImportFileOrFail } from '../../parse-helpers.ts'

const readSample = (writer: string) => readFileSync(join(REPO_ROOT, `test/unit/formats/workbooks/${writer}.xlsx`))
const SHEET_PATH = 'xl/worksheets/sheet1.xml'
const withSheet = (xml: string, level: 0 | 1 = 1) =>
  Buffer.from(zipSync({ ...unzipSync(readSample('xlsxwriter')), [SHEET_PATH]: Buffer.from(xml) }, { level }))

for (const writer of ['xlsxwriter', 'openpyxl'])
  test(`a workbook of ${writer} keeps its units and currency, and its chart sheet is skipped`, async () => {
    const decoded = await decodeImportFileToText(readSample(writer))
    assert.ok(decoded.status === 'decoded')
    assert.deepEqual(
      parseImportFileOrFail(decoded.text).lists.flatMap(({ items, currency }) =>
        items.map(({ name, thousandths, unit, price, note }) => [name, thousandths, unit, price, currency, note])
      ),
      [
        ['ham', 500_000, 'g', 450, 'EUR', 'M&S 🐷'],
        ['flour', 1_500_000, 'g', 137, 'EUR', '2026-02-01']
      ]
    )
  })

test('numbers are shown in their format, with a point and without thousands separators', () => {
  const accounting = '_-* #,##0.00\\ "€"_-;\\-* #,##0.00\\ "€"_-;_-* "-"??\\ "€"_-;_-@_-'
  const formatNumber = createNumberFormatter(false)
  for (const [value, format, shown] of [
    [1234.5, accounting, '1234.50 €'],
    [0, accounting, '- €'],
    [1.29, '[$S/-280A]\\ #,##0.00', 'S/ 1.29'],
    [1.29, '[$Bs.S-200A]#,##0.00', 'Bs.S1.29'],
    [1.29, '#,##0.00\\ [$€-42D]', '1.29 €'],
    [1.29, '[$Q-100A]0.00', '1.29'],
    [1990, '[$$-340A]#,##0', '$1990'],
    [1.125, '0.000 "kg"', '1.1250 kg'],
    [1.5, '0.000 kg', '1.50 kg'],
    [2, 'General" l"', '2 l'],
    [1500, 3, '1500'],
    [1.3674, 44, '1.37'],
    [0.23, 9, '23%'],
    [1.5, 12, '1 1/2'],
    [46_054.75, 14, '2026-02-01 18:00'],
    [46_054, '[$-F800]dddd', '2026-02-01'],
    [0.5, 20, '12:00'],
    [5_601_234_567_890, 0, '5601234567890'],
    [2, 188, '2'],
    [2, '0;0;0;0;0', '2']
  ] as const)
    assert.equal(formatNumber(value, format), shown, String(format))
})

test('a sheet may have prefixes, inline strings and no references', async () => {
  const cells = '<x:c t="inlineStr"><x:is><x:t>sal</x:t><x:rPh><x:t>s</x:t></x:rPh></x:is></x:c><x:c><x:v>2</x:v></x:c>'
  const xml = `<x:worksheet><x:sheetData><x:row/><x:row>${cells}</x:row></x:sheetData></x:worksheet>`
  assert.deepEqual(await decodeImportFileToText(withSheet(xml)), { status: 'decoded', text: '\fHome\f\n\nsal\t2' })
})

test('a sheet that is cut off, altered, larger than declared, too deep or defines entities is rejected', async () => {
  const xml = '<worksheet><sheetData><row><c><v>12345</v></c></row></sheetData></worksheet>'
  const altered = withSheet(xml, 0)
  altered.write('9', altered.indexOf('12345<'))
  const understated = withSheet(xml)
  understated.writeUInt32LE(10, understated.lastIndexOf(SHEET_PATH) - 22)
  const sheets = [xml.slice(0, -12), '<a>'.repeat(200) + '</a>'.repeat(200), '<!DOCTYPE a [<!ENTITY b "c">]><a>&b;</a>']
  for (const bytes of [altered, understated, ...sheets.map(sheet => withSheet(sheet))])
    assert.deepEqual(await decodeImportFileToText(bytes), { status: 'rejected', why: { key: 'file.sheet' } })
})

test('a sheet that is not UTF-8 is rejected', async () => {
  const xml = '<worksheet><sheetData><row><c t="inlineStr"><is><t>pão</t></is></c></row></sheetData></worksheet>'
  const bytes = zipSync({ ...unzipSync(withSheet(xml)), [SHEET_PATH]: Buffer.from(xml, 'latin1') })
  assert.deepEqual(await decodeImportFileToText(bytes), { status: 'rejected', why: { key: 'file.sheet' } })
})
