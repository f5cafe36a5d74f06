import assert from 'node:assert/strict'
import { test } from 'node:test'
import { parseImportText } from '../../../../../src/formats/parsers/parse.ts'
import { parsePastedText } from '../../../../../src/formats/parsers/pasted-text.ts'
import { summarizeImportTables } from '../../../../../src/formats/parsers/tables/summary.ts'
import { mayBeTable } from '../../../../../src/text/table-hint.ts'
import { fc } from '../../../../helper/fast-check.ts'
import { reduceCaseCountInQuickRun } from '../../../../helper/quick-run.ts'
import { assertPastes, describeImport, describeItem } from '../../describe-file.ts'

/** Each column's possible titles and cells. */
const COLUMNS = [
  ['Qty|Quantidade (kg)|Cant.', '2|6|1,5|500 g|1.500|½|some|'],
  ['Unit|Unidade', 'kg|l|latas|'],
  ['Store|Loja|Tienda', 'Lidl|Aldi|Zé|'],
  ['Aisle|Categoria', 'Dairy|Frutas|Limpieza|Party|'],
  ['Price|Preço (€/kg)|Importe', '1.29|0,89 €|3|caro|'],
  ['Done|Comprado', 'ok|x|TRUE|não|✓|talvez|'],
  ['Notes|Colour|Tuesday', 'the blue one|rice|"big"|a; b|']
]
const NAMES = ['Item|Produto|Artículo|Monday', 'milk|Maçãs|2 kg arroz|pan @Zé|garlic, crushed|[x] sal|DAIRY|Total']
const pick = (choices = '') => fc.constantFrom(...choices.split('|'))
const toCsv = (delimiter: string) => (row: string[]) =>
  row.map(cell => (/[,;"]/.test(cell) ? `"${cell.replaceAll('"', '""')}"` : cell)).join(delimiter)

const arbitraryTable = fc
  .tuple(fc.shuffledSubarray(COLUMNS, { minLength: 1, maxLength: 4 }), fc.nat(2))
  .map(([columns, position]) => columns.toSpliced(position, 0, NAMES))
  .chain(columns =>
    fc.tuple(
      fc.array(fc.tuple(...columns.map(([titles]) => pick(titles))), { maxLength: 1 }),
      fc.array(fc.tuple(...columns.map(([, cells]) => pick(cells))), { minLength: 1, maxLength: 5 }),
      fc.constantFrom(toCsv('\t'), toCsv(';'), toCsv(','), (row: string[]) => `| ${row.join(' | ')} |`),
      fc.constantFrom('\n', '\r\n')
    )
  )
  .map(([header, rows, formatRow, lineEnding]) => [...header, ...rows].map(formatRow).join(lineEnding))

test('a table gives the same items whether it is pasted or imported', () => {
  fc.assert(
    fc.property(arbitraryTable, text => {
      fc.pre(summarizeImportTables(text, {}).length > 0)
      const [pasted, imported] = [parsePastedText(text), parseImportText(text)]
      assert.deepEqual(
        pasted.ok ? pasted.entries.map(describeItem) : [],
        imported.status === 'parsed' ? imported.lists.flatMap(({ items }) => items.map(describeItem)) : []
      )
    }),
    { numRuns: reduceCaseCountInQuickRun(2000) }
  )
})

test('a comma in a quoted cell is no delimiter, also if the last row is shorter', () => {
  for (const end of ['\t', '']) {
    const text = `the blue one\tcaro\t"garlic, crushed"\tDairy\nthe blue one\t"0,89 €"\tmilk${end}`
    assert.match(describeImport(text), /«the blue one» #dairy \(caro; garlic, crushed\), «the blue one» 89¢ \(milk\)/)
  }
})

test('an import keeps the empty cells at the end of the last row', () => {
  const text = 'milk\tsoy,oat\tblue\nrice\twhite,brown\t'
  assert.equal(describeImport(text), '«milk» (soy,oat; blue), «rice» (white,brown) | import.layout')
})

test('a table whose columns are recognised raises no doubt', () =>
  assertPastes({
    'Dairy\tmilk\t2\nProduce\tapples\t6': '2 «milk» #dairy, 6 «apples» #produce',
    'Laticínios;leite;2\nFruta;maçãs;6': '2 «leite» #dairy, 6 «maçãs» #produce',
    'Lácteos,leche,2\nFrutas,manzanas,6': '2 «leche» #dairy, 6 «manzanas» #produce',
    'milk,2,Lidl\nrice,1,Aldi': '2 «milk» @Lidl, «rice» @Aldi',
    'Artigo\tComprado\nsal\tok': '✓ «sal»',
    '- milk\t2\n- eggs\t6': '2 «milk», 6 «eggs»',
    'bread,1\neggs,6\nItem,Qty\nmilk,2': '«bread», 6 «eggs», 2 «milk»',
    'Name,Item,Qty\nAnn,beer,12': '12 «beer» (Name: Ann)',
    '# Exported today\n# Source: app\nItem,Qty\nflour,1/2 cup': '0.5 cup «flour»',
    '| Item | Status |\n|-|-|\n| tea | incart |\n\nNotes:': '✓ «tea»',
    '3\tleite\t2,49': '3 «leite» 249¢'
  }))

test('an unknown layout keeps every product, and raises a doubt', () => {
  for (const [text, items] of Object.entries({
    'Monday\tTuesday\nmilk\trice': '«milk» (Monday), «rice» (Tuesday)',
    'Segunda,Terça\nleite,arroz': '«leite» (Segunda), «arroz» (Terça)',
    'lunes;martes\nleche;arroz': '«leche» (lunes), «arroz» (martes)',
    'Dairy,milk,butter\nProduce,apples,leeks': '«milk» #dairy, «apples» #produce, «butter», «leeks»',
    'Lácteos;leche;queso\nFrutas;manzanas': '«leche» #dairy, «manzanas» #produce, «queso»',
    'Milk\t1.50\nBread\t2.00': '1.5 «Milk», 2 «Bread»',
    'Item,Monday\nmilk,2': '«milk» (Monday: 2)',
    'Ana\tleite\t2\nRui\tarroz\t3': '2 «leite» (Ana), 3 «arroz» (Rui)',
    'milk\t2\tthe blue one': '2 «milk» (the blue one)'
  }))
    assert.equal(describeImport(text).replaceAll(' | doubt.js.label', ''), `${items} | import.layout`)
})

test('choosing a column ends the doubt', () => {
  const text = 'sal\tZé\nmel\tZé'
  const id = summarizeImportTables(text, {})[0]?.[1]?.id ?? ''
  assertPastes({ [text]: '«sal» @Zé, «mel» @Zé' }, { columns: { [id]: 'shop' } })
})

test('a column that was read as items side by side can be given another role', () => {
  const text = 'yogurt\tstrawberry\njam\tplum'
  const id = summarizeImportTables(text, {})[0]?.[1]?.id ?? ''
  assertPastes({ [text]: '«yogurt» (strawberry), «jam» (plum)' }, { columns: { [id]: 'note' } })
})

test('a row that may be a total stays an item, with a doubt', () =>
  assertPastes({
    'Item,Qty\nrice,2\nTotal Ana,2': '2 «rice», 2 «Total Ana» | import.total',
    'Item,Qty\nrice,2\nAna total,2': '2 «rice», 2 «Ana total» | import.total'
  }))

test('recipes, chats, prices and word processors’ lists need no table reader', () => {
  for (const text of [
    '2 cloves garlic, crushed\n1 onion, chopped',
    'rice ¥1,280\nbeef ¥2,400',
    'leite 1,5 l\npão',
    '•\tleite\n•\tpão',
    '1.\tleite\n2.\tpão',
    'leite; pão; ovos',
    'salt; to taste\nmilk',
    '[10:33, 18/12/2026] Ana: leite, 2\n[10:34, 18/12/2026] Rui: pão; 3'
  ])
    assert.equal(mayBeTable(text), false, text)
  assert.equal(describeImport('rice ¥1,280\nbeef ¥2,400'), 'JPY: «rice» 128000¢, «beef» 240000¢')
})
