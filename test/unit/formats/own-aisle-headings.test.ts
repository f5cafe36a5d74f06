import assert from 'node:assert/strict'
import { test } from 'node:test'
import { parseImportText } from '../../../src/formats/parsers/parse.ts'
import { parsePastedText } from '../../../src/formats/parsers/pasted-text.ts'
import { iterateExportChunks } from '../../../src/formats/writers/write.ts'

const OWN_NAMES = [
  'Timber',
  'Farmácia',
  'Jardín',
  'Cleaning',
  'Fresh fish',
  'Aisle 5',
  'For the car',
  '🎄',
  'Pantry',
  'Talho'
]
const aisleNames = new Map([
  ...OWN_NAMES.map((name, index) => [`own-0000000${index}`, name] as const),
  ['dairy', 'Fridge']
])

const summarize = (items: { name: string; aisle?: string; shop: string; note: string }[]): string =>
  items
    .map(({ name, aisle, shop, note }) =>
      [name, aisle && `>${aisleNames.get(aisle) ?? aisle}`, shop && `@${shop}`, note && `(${note})`].join('')
    )
    .join(' ')

function paste(text: string, shops: string[] = []): string {
  const parsed = parsePastedText(text, { aisleNames, shops })
  assert.ok(parsed.ok)
  return summarize(parsed.entries)
}

function importText(text: string): string {
  const parsed = parseImportText(text, { aisleNames })
  assert.ok(parsed.status === 'parsed')
  return summarize(parsed.lists.flatMap(({ items }) => items))
}

const HEADINGS = [
  'Timber:',
  'timber:',
  '# Timber',
  '## 🪵 Timber',
  '**Timber**',
  '[Timber]',
  '--- Timber ---',
  'TIMBER',
  'Timber\n======',
  '3. Timber (outside):',
  'Timber section:',
  'Aisle 7 - Timber'
]
const BOTH = 'planks>Timber seeds>Jardín'
const CASES: [text: string, expected: string][] = [
  ...HEADINGS.flatMap(heading =>
    ['planks', '- planks'].map((item): [string, string] => [`${heading}\n${item}`, 'planks>Timber'])
  ),
  ['Timber\n- planks', 'planks>Timber'],
  ['Timber\nplanks\n\nJardin\nseeds', BOTH],
  ['Timber: planks\nJardín: seeds', BOTH],
  ['# Timber\n- planks\n\n# Jardín\n- seeds', BOTH],
  ['# Lidl\n- milk\n\n# Timber\n- planks', 'milk@Lidl planks>Timber'],
  ['@Leroy:\nTimber:\nplanks', 'planks>Timber@Leroy'],
  ['FARMACIA:\npensos\nBebidas:\nágua', 'pensos>Farmácia água>drinks'],
  ['fridge:\ntofu', 'tofu>Fridge'],
  ['Cleaning:\nmop\nLaundry:\npegs', 'mop>Cleaning pegs>household'],
  ['Fresh fish:\ncod\nFish:\ntuna', 'cod>Fresh fish tuna>fish'],
  ['Aisle 5:\nglue\nAisle 6:\ntape', 'glue>Aisle 5 tape(Aisle 6)'],
  ['For the car:\noil', 'oil>For the car'],
  ['## 🎄\ntinsel', 'tinsel>🎄'],
  ['Item,Category\nplanks,timber\nseeds,JARDIN', BOTH],
  ['planks\t2\tTimber\nseeds\t1\tJardín', BOTH],
  ['Item;Qty\nTimber;\nplanks;2\nJardín;\nseeds;3', BOTH],
  ['Timber\tJardín\nplanks\tseeds', BOTH],
  ['Timber', 'Timber'],
  ['Timber\nnails\nglue', 'Timber nails glue'],
  ['nails\n\nTimber\nglue', 'nails Timber glue'],
  ['- Timber\n- nails', 'Timber nails'],
  ['2 Timber\n3 Fridge\nnails', 'Timber Fridge nails'],
  ['Item;Qty\nTimber;\nnails;2', 'Timber nails'],
  ['Timber;2\nFridge;1', 'Timber Fridge'],
  ['@Timber:\nplanks', 'planks@Timber']
]

for (const [text, expected] of CASES)
  test(`a list with own aisles reads ${JSON.stringify(text)} as ${expected}`, () => {
    assert.deepEqual([paste(text), importText(text)], [expected, expected])
  })

test('an own aisle comes before a known shop, except in a sent list', () => {
  assert.equal(paste('Farmácia:\npensos', ['Farmácia']), 'pensos>Farmácia')
  assert.equal(paste('# Farmácia\n- pensos', ['Farmácia']), 'pensos@Farmácia')
})

test('the groups and categories of JSON name own aisles', () => {
  assert.equal(importText('{"Timber":["planks"],"jardin":["seeds"]}'), BOTH)
  assert.equal(importText('[{"name":"planks","category":"Timber"},{"name":"seeds","aisle":"Jardín"}]'), BOTH)
})

test('an export keeps its built-in aisles beside own ones of the same names', () => {
  const fields = { thousandths: 1000, unit: '', shop: '', note: '', done: false }
  const items = [
    { ...fields, name: 'glue', aisle: 'pantry' },
    { ...fields, name: 'tape', aisle: 'meat' }
  ]
  for (const format of ['csv', 'json', 'md'] as const) {
    const file = [...iterateExportChunks([{ name: 'Casa', isTemplate: false, items }], format, 'pt')].join('')
    assert.equal(importText(file), 'glue>pantry tape>meat')
  }
})
