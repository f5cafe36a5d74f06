import assert from 'node:assert/strict'
import { test } from 'node:test'
import { parseChosenItems } from '../../../src/features/items/forms/chosen-items.ts'
import { EXPORT_FORMATS, toListExportJson } from '../../../src/formats/writers/write.ts'
import { SUPPORTED_LANGUAGES } from '../../../src/i18n/index.ts'
import { toFrozenImportFormat } from '../../../src/lists/frozen-formats.ts'
import { toItemsForExistingList } from '../../../src/lists/import-export/service.ts'
import { serializeListsForExport } from '../../helper/export-text.ts'
import { parseImportFileOrFail } from './parse-helpers.ts'

const parseLists = (text: string) => parseImportFileOrFail(text).lists

test('shelf prices and their currency survive every export', () => {
  for (const text of ['ham £5/lb\nsalt', '3 apples £0.50 each · £1.99/kg\n12 eggs £2.80\n2 kg oil £4 · £5/l']) {
    const lists = parseLists(text)
    assert.equal(lists[0]?.currency, 'GBP')
    assert.ok(lists[0].items[0]?.shelfPrice)
    for (const format of EXPORT_FORMATS)
      for (const language of SUPPORTED_LANGUAGES) {
        const file = serializeListsForExport(lists, format, language)
        assert.deepEqual(parseLists(file).map(toListExportJson), lists.map(toListExportJson), file)
      }
  }
})

test('an export without shelf prices has the form of release 1.1', () => {
  const lists = parseLists('12 eggs £0.25 each')
  assert.match(serializeListsForExport(lists, 'csv', 'en'), /,Currency\r\n.*,0\.25,,GBP\r\n$/)
  assert.match(serializeListsForExport(lists, 'md', 'en'), /\n- \[ \] 12 eggs 0\.25 GBP\n$/)
  assert.doesNotMatch(serializeListsForExport(lists, 'json', 'en'), /shelf/)
})

test('a price per kilogram in a name of an older export stays in the name', () => {
  const files = [
    '# Casa\n\n- [ ] fiambre 8,99 €/kg\n',
    '# Casa\n\n*Prices in EUR*\n\n- [ ] "fiambre 8,99 €/kg" (1)\n',
    'Item,Quantity\n"fiambre 8,99 €/kg",1',
    '[{ "name": "fiambre 8,99 €/kg", "quantity": 1 }]'
  ]
  for (const file of files) assert.equal(parseLists(file)[0]?.items[0]?.name, 'fiambre 8,99 €/kg', file)
})

test('a shelf price in another currency than the list’s goes into the note', () => {
  const ham = parseLists('salt 1€\nham £5/lb')[0]?.items[1]
  assert.deepEqual([ham?.shelfPrice, ham?.note], [undefined, '5.00 GBP/lb'])
})

test('an account’s data export has shelf prices in cents', () => {
  const item = { listId: 1, type: 'ham', quantity: 1, thousandths: 1000, shelfPrice: 899, shelfUnit: 'kg' }
  const file = JSON.stringify({ lists: [{ id: 1, name: 'Casa' }], items: [item] })
  assert.equal(parseLists(file)[0]?.items[0]?.shelfPrice, 899)
})

test('an assumed basis reaches an existing list, but not the digest of the import', () => {
  const lists = parseLists('3 yoghurts £0.35')
  assert.equal(toItemsForExistingList(lists)?.[0]?.isBasisAssumed, true)
  assert.deepEqual(toFrozenImportFormat(lists), toFrozenImportFormat(parseLists('3 yoghurts £0.35 each')))
})

test('a chosen item may have an assumed basis or a shelf price', () => {
  const parse = (...prices: unknown[]) =>
    parseChosenItems(JSON.stringify([['ham', 3000, '', '', '', '', false, ...prices]]))[0] ?? assert.fail()
  assert.equal(parse(35, null, 'GBP').isBasisAssumed, false)
  assert.equal(parse(35, null, 'GBP', true).isBasisAssumed, true)
  const { shelfPrice, shelfUnit, currency } = parse(null, null, 'GBP', false, 500, 'lb')
  assert.deepEqual([shelfPrice, shelfUnit, currency], [500, 'lb', 'GBP'])
  assert.throws(() => parse(35, null, 'GBP', 'yes'))
  assert.throws(() => parse(null, null, 'GBP', false, -1, 'kg'))
  assert.throws(() => parse(null, null, 'GBP', false, 500, 'g'))
  assert.throws(() => parse(null, null, '', false, 500, 'kg'))
})
