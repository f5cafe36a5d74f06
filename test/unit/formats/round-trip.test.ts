import assert from 'node:assert/strict'
import { test } from 'node:test'
import { parseImportText } from '../../../src/formats/parsers/parse.ts'
import type { ImportExportItem, ListData } from '../../../src/formats/types.ts'
import { EXPORT_FORMATS, type ExportFormat, iterateExportChunks } from '../../../src/formats/writers/write.ts'
import { type Language, SUPPORTED_LANGUAGES } from '../../../src/i18n/index.ts'
import { withGuessedAisle } from '../../../src/lists/aisles/assign.ts'
import { AISLES } from '../../../src/model/aisles/aisle.ts'
import { inflectUnit, MAX_QUANTITY, QUANTITY_SCALE } from '../../../src/model/amounts/quantity.ts'
import { parseUnitField } from '../../../src/model/amounts/standard-units.ts'
import { withItemFieldDefaults } from '../../../src/model/items/fields.ts'
import { CENTS_PER_UNIT, getDefaultPricePer, MAX_PRICE } from '../../../src/model/prices/price.ts'
import { joinWithoutBlocking } from '../../../src/shared/join-without-blocking.ts'
import { hasControlCharacters, hasVisibleCharacters, stripInvisible } from '../../../src/shared/text.ts'
import { serializeListsForExport } from '../../helper/export-text.ts'
import { fc } from '../../helper/fast-check.ts'
import { reduceCaseCountInQuickRun } from '../../helper/quick-run.ts'
import { parseImportFileOrFail } from './parse-helpers.ts'

const item = (name: string, overrides: Partial<ImportExportItem> = {}): ImportExportItem => ({
  name,
  thousandths: QUANTITY_SCALE,
  unit: '',
  shop: '',
  note: '',
  done: false,
  ...overrides
})
const list = (name: string, items: ImportExportItem[] = [], isTemplate = false): ListData => ({
  name,
  isTemplate,
  items
})

/** Markdown inflects units for their quantity: `1 lata`, `2 latas`. */
const asWritten = (lists: ListData[], format: ExportFormat): ListData[] =>
  format !== 'md'
    ? lists
    : lists.map(fileList => ({
        ...fileList,
        items: fileList.items.map(fileItem => ({ ...fileItem, unit: inflectUnit(fileItem.thousandths, fileItem.unit) }))
      }))

/** Fills in the fields that a file may omit. test/http/extended/item-fields.test.ts takes each of those through the formats. */
const withAllFields = (lists: ListData[]): ListData[] =>
  lists.map(({ items, ...fileList }) => ({
    ...fileList,
    items: items.map(fileItem => ({ ...fileItem, ...withItemFieldDefaults(fileItem) }))
  }))

function assertRoundTrips(lists: ListData[], format: ExportFormat, language: Language): void {
  const file = serializeListsForExport(lists, format, language)
  const expected = { status: 'parsed', lists: withAllFields(asWritten(lists, format)), unread: [], doubts: [] }
  const parsed = parseImportText(file)
  // Markdown without our marks may be somebody else's, so its unknown shops are doubts.
  if (format === 'md' && parsed.status === 'parsed')
    parsed.doubts = parsed.doubts.filter(({ why }) => why.key !== 'doubt.js.newShop')
  assert.deepEqual(
    parsed.status === 'parsed' ? { ...parsed, lists: withAllFields(parsed.lists) } : parsed,
    expected,
    `${format} ${language}\n${file}`
  )
}

test('export and import round-trip names that look like syntax, in every format and language', () => {
  const trickyLists = [
    list('Semana', [
      item('Laranjas', { thousandths: 1500, unit: 'kg', shop: 'Mercado', note: 'sem caroço\n\ndoces' }),
      item('# Lidl'),
      item('Lidl:', { shop: '# Aldi' }),
      item('2 kg batatas', { thousandths: 1125, unit: 'g' }),
      item('[x] leite', { done: true, shop: 'Aldi, Lidl' }),
      item('=1+1', { shop: '+351', note: '@home' }),
      item("'=1+1", { shop: "'s-Hertogenbosch" }),
      item('-10 %', { thousandths: 1_500_000 }),
      item('"pão; leite", e "ovos"', { thousandths: 1250, unit: 'pacotes' }),
      item('leite, pão e ovos'),
      item('✓, Artigo'),
      item('"'.repeat(140), { thousandths: 1125 }),
      item(Array(40).fill('@a').join(' ')),
      item('🥛 חלב', { shop: 'שוק' }),
      item('1.500'),
      item('``` a', { note: '```\n---' }),
      item('Total', { shop: 'Padaria' }),
      item('DAIRY', { shop: 'Talho' }),
      item('vale 5€', { shop: 'For the sauce' }),
      item('bifes — *Talho*'),
      item('N/A', { unit: 'latas', thousandths: 2000 })
    ]),
    list('Semana', [item('ovos')], true),
    list('Semana', [item('sal')]),
    list('**Festa** do C#', [item('Festa')]),
    list('', [item('sem nome')]),
    list('Vazia'),
    list('')
  ]
  for (const format of EXPORT_FORMATS) {
    for (const language of SUPPORTED_LANGUAGES) {
      for (const lists of [trickyLists, [list('Só uma', [item('pão')])], [list('')]])
        assertRoundTrips(lists, format, language)
    }
  }
})

test('JSON and Markdown round-trip any price, aisle and currency', () => {
  const quantity = fc.integer({ min: 1, max: MAX_QUANTITY * QUANTITY_SCALE })
  const pricedItem = fc
    .record({
      name: fc.constantFrom('leite', 'Total', 'vale 5€', 'omega 3', 'vale de', '2 em 1', 'pão — *Padaria*', 'a/b'),
      thousandths: fc.oneof(fc.constant(QUANTITY_SCALE), quantity),
      unit: fc.constantFrom('', 'kg', 'g', 'ml', 'latas', 'c. sopa', 'xyz'),
      shop: fc.constantFrom('', 'Talho', 'Tudo a 1€'),
      aisle: fc.constantFrom(...AISLES),
      price: fc.option(fc.integer({ min: 0, max: MAX_PRICE * CENTS_PER_UNIT })),
      pricePer: fc.option(quantity, { freq: 2 })
    })
    .filter(({ pricePer, unit }) => pricePer !== getDefaultPricePer(unit))
    .map(({ name, ...fields }) => item(name, fields))
  const property = fc.property(
    fc.array(pricedItem, { minLength: 1, maxLength: 3 }),
    fc.constantFrom('EUR', 'USD', 'BRL', 'JPY', 'CUP'),
    fc.constantFrom<ExportFormat>('json', 'md'),
    fc.constantFrom(...SUPPORTED_LANGUAGES),
    (items, currency, format, language) => {
      const lists = [{ ...list('Casa', items), currency }]
      const parsed = parseImportFileOrFail(serializeListsForExport(lists, format, language))
      const imported = parsed.lists.map(({ items, ...fileList }) => ({
        ...fileList,
        items: items.map(fileItem => withGuessedAisle({ aisle: '', ...fileItem }, 'es'))
      }))
      assert.deepEqual(withAllFields(imported), withAllFields(asWritten(lists, format)))
    }
  )
  fc.assert(property, { numRuns: reduceCaseCountInQuickRun(3000) })
})

test('Markdown names an aisle only where an import would guess another', () => {
  const items = [
    item('bananas', { thousandths: 1500, unit: 'kg', aisle: 'produce', price: 129 }),
    item('bananas', { aisle: 'baby', shop: 'Lidl' })
  ]
  assert.equal(
    serializeListsForExport([{ ...list('Casa', items), currency: 'EUR' }], 'md', 'pt'),
    '# Casa\n\n*Preços em EUR*\n\n- [ ] 1,5 kg bananas 1,29 €/kg\n\n## Lidl\n\n- [ ] bananas — *Bebé*\n'
  )
})

test('export and import round-trip arbitrary lists', () => {
  const piece = fc.constantFrom(
    ...'2|1,5|1.500|½|3x|kg|de|@Lidl|Lidl:|:|;|,|"|\'|=|+|-|@|\\|*|**|#|##|(|)|[x]|[ ]|leite|Lista|Artigo|*Modelo*|1.|>|✓|~|true|{|}|<|<b>|</b>|](|]:|&lt;|&|sep=;|\u200f|ક'.split(
      '|'
    )
  )
  const line = fc
    .oneof(
      fc
        .array(piece, { minLength: 1, maxLength: 6 })
        .chain(pieces => fc.constantFrom(pieces.join(' '), pieces.join(''))),
      fc.string({ unit: 'binary', minLength: 1, maxLength: 40 }),
      fc.string({ minLength: 1, maxLength: 40 })
    )
    .map(text => stripInvisible(text).trim())
    .filter(text => hasVisibleCharacters(text) && !hasControlCharacters(text))
  const anyItem: fc.Arbitrary<ImportExportItem> = fc.record(
    {
      name: line,
      thousandths: fc.oneof(fc.constant(QUANTITY_SCALE), fc.integer({ min: 1, max: MAX_QUANTITY * QUANTITY_SCALE })),
      unit: fc.oneof(
        fc.constantFrom('', 'kg', 'g', 'l', 'ml', 'pacotes', 'fl oz'),
        fc.stringMatching(/^[a-zç][a-z.]{0,11}$/).filter(unit => parseUnitField(unit).value === unit)
      ),
      shop: fc.oneof(fc.constantFrom('', 'Lidl', 'Lidl, Aldi'), line),
      note: fc.oneof(
        fc.constant(''),
        fc.array(fc.oneof(fc.constant(''), line), { maxLength: 3 }).map(lines => lines.join('\n').trim())
      ),
      done: fc.boolean()
    },
    { noNullPrototype: true }
  )
  const anyList = fc.record(
    {
      name: fc.oneof(fc.constantFrom('', 'Semana'), line),
      isTemplate: fc.boolean(),
      items: fc.array(anyItem, { maxLength: 5 })
    },
    { noNullPrototype: true }
  )
  const anyLists = fc.array(anyList, { minLength: 1, maxLength: 4 })
  fc.assert(
    fc.property(
      anyLists,
      fc.constantFrom(...EXPORT_FORMATS),
      fc.constantFrom(...SUPPORTED_LANGUAGES),
      assertRoundTrips
    ),
    {
      numRuns: reduceCaseCountInQuickRun(2000)
    }
  )
})

test('a long Markdown export lets other work run before it ends', async () => {
  const item = { name: 'sal', thousandths: 1000, unit: '', shop: '', note: '', done: false }
  const lists = [{ name: 'Casa', isTemplate: false, items: Array(200).fill(item) }]
  let hasRun = false
  setImmediate(() => {
    hasRun = true
  })
  const text = String(await joinWithoutBlocking(iterateExportChunks(lists, 'md', 'pt')))
  assert.deepEqual([hasRun, text], [true, serializeListsForExport(lists, 'md', 'pt')])
})

test('a JSON export is laid out as JSON.stringify does, although it is written item by item', () => {
  const item = { name: 'a ]\n"b"', thousandths: 1000, unit: '', shop: '', note: '', done: false }
  const empty = { name: '[]', isTemplate: true, items: [] }
  for (const lists of [[], [empty], [{ ...empty, items: [item, item] }, empty]]) {
    const text = serializeListsForExport(lists, 'json', 'en')
    assert.equal(text, `${JSON.stringify(JSON.parse(text), null, 2)}\n`)
  }
})
