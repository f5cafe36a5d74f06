import assert from 'node:assert/strict'
import { test } from 'node:test'
import { formatItemAsBulletLine } from '../../../../src/text/exports/format.ts'
import { type ParsedLine, parseItemLine } from '../../../../src/text/items/line.ts'
import type { LineParseOptions } from '../../../../src/text/items/line-options.ts'
import { assertQuickEntryParsesTo, formatParsedLineForTest, parseQuickEntryOrFail } from '../entry-helpers.ts'

const formatWithNote = (item: ParsedLine) => formatParsedLineForTest(item) + (item.note && ` > ${item.note}`)

function parseLine(text: string, options: LineParseOptions = {}) {
  const { value } = parseItemLine(text, options)
  assert.ok(value, text)
  return { note: '', line: 1, ...value }
}

/** Asserts that each line gives its item without a doubt, typed alone and pasted among others. */
function assertItems(expected: Record<string, string>) {
  for (const [text, item] of Object.entries(expected)) {
    assert.deepEqual(parseQuickEntryOrFail(text).map(formatWithNote), [item])
    assert.deepEqual(parseQuickEntryOrFail(`rice\n${text}\ntea`).map(formatWithNote), ['|rice', item, '|tea'])
    assert.equal(parseLine(text).doubt, undefined, text)
  }
}
const assertNames = (...names: string[]) => assertItems(Object.fromEntries(names.map(name => [name, `|${name}`])))

test('a preparation is the note', () => {
  assertItems({
    '2 cloves garlic, crushed': '2 cloves|garlic > crushed',
    '2 sprigs thyme, tied together': '2 sprigs|thyme > tied together',
    '1 (14 oz) can tomatoes, drained': '1 can|tomatoes (14 oz) > drained',
    '100 g butter, unsalted, softened @Lidl': '100 g|butter, unsalted|Lidl > softened',
    'garlic, crushed x2': '2|garlic > crushed',
    'garlic, 2 cloves, crushed': '2 cloves|garlic > crushed',
    'capers (optional)': '|capers > optional',
    'salt to taste': '|salt > to taste',
    'sal q.b.': '|sal > q.b.',
    'q.b. de sal': '|sal > q.b.',
    'sal al gusto': '|sal > al gusto',
    '2 ovos, ligeiramente batidos': '2|ovos > ligeiramente batidos',
    '2 dentes de alho picados': '2 dentes|alho > picados',
    '1 limão, sumo': '|limão > sumo',
    '2 ramitas de tomillo, deshojadas': '2 ramitas|tomillo > deshojadas'
  })
})

test('a variety stays in the name', () => {
  assertNames('leite, meio gordo', 'milk, semi-skimmed', 'leche, sin lactosa', 'atum, em azeite', 'bread, sliced')
  assertItems({
    '500 g carne picada': '500 g|carne picada',
    '1 frango assado': '|frango assado',
    '2 peppers, red': '2|peppers, red',
    '2 cups peeled, cored and sliced apples': '2 cups|peeled, cored and sliced apples',
    '"salt to taste"': '|salt to taste'
  })
})

test('the excess of a long name is the note', () => {
  const words = 'the best that the butcher has today '.repeat(5).trim()
  for (const text of [`beef ${words}`, `2 kg beef ${words}`, `beef, ${words}, ${words}`, `beef (3 ${words})`]) {
    const [item, second] = parseQuickEntryOrFail(text)
    assert.ok(item && !second && item.name.startsWith('beef') && item.name.length <= 140, text)
    assert.equal(`${item.name} ${item.note}`.replace(/,/g, ''), text.replace(/^2 kg |,/g, ''))
    assert.equal(parseLine(text).doubt?.key, 'doubt.js.longName')
  }
  assert.equal(parseItemLine('a'.repeat(141)).error?.key, 'field.tooLong')
})

test('number words are read as digits are', () => {
  assertItems({
    'Two hundred and fifty grams of ham.': '250 g|ham',
    'twenty-four eggs': '24|eggs',
    'one and a half kilos of rice': '1,5 kg|rice',
    'a kilo and a half of rice': '1,5 kg|rice',
    'two or three onions': '3|onions',
    'ham two hundred grams': '200 g|ham',
    'Mil e quinhentos gramas de farinha.': '1500 g|farinha',
    'um bolo': '|bolo',
    'batata doce dois quilos': '2 kg|batata doce',
    'treinta y dos huevos': '32|huevos',
    'doce huevos': '12|huevos',
    'cuarto de kilo de jamón': '0,25 kg|jamón'
  })
  assertNames('doce de leite', 'batata doce', 'quince jelly', 'mil folhas', 'half and half', 'pasta dos dentes')
})

test('“and” before a spelled-out amount starts an item, unless it is inside the amount', () => {
  assertQuickEntryParsesTo('Two milks and six eggs.', '2|milks', '6|eggs')
  assertQuickEntryParsesTo('um quilo e meio de carne e vinte e cinco pães', '1,5 kg|carne', '25|pães')
  assertQuickEntryParsesTo('dos leches y seis huevos y una lechuga', '2|leches', '6|huevos', '|lechuga')
})

test('a size, or a number of the product’s name, is no amount', () => {
  assertNames('12 pack cola', 'AA batteries 8 pack', 'cola (12 pack)', 'cerveja pack 6', 'pack de 6 cervezas')
  assertNames('sacos do lixo 30L', '30L bin bags', 'bolsas de basura 30 litros', 'papel higiénico 12 rolos')
  assertNames('5 spice powder', 'five spice powder', '7 grain bread', '5 especias', 'lâmpada 60 W')
  assertItems({
    '2 packs beer': '2 packs|beer',
    '2 12-pack cola': '2|12-pack cola',
    'sacos do lixo 30L x2': '2|sacos do lixo 30L',
    '5 spice jars': '5|spice jars',
    '500 ml water from the kettle': '500 ml|water from the kettle',
    'waffles, 10 ct': '|waffles, 10 ct',
    'leite 2L': '2 l|leite'
  })
})

test('a unit is read before and after the name', () => {
  for (const [written, amount] of [
    ['2 dz', '24'],
    ['2 dozen', '24'],
    ['6 bricks', '6 bricks'],
    ['2 cartones', '2 cartones'],
    ['2 cx', '2 caixas'],
    ['4 pints', '4 pints'],
    ['1 lb', '1 lb']
  ])
    assertItems({ [`${written} leche`]: `${amount}|leche`, [`leche ${written}`]: `${amount}|leche` })
})

test('a price or an amount that stays in the name raises a doubt', () => {
  for (const text of ['3 maçãs 1,99 €/caixa', 'azeite 3,99'])
    assert.equal(parseLine(text).doubt?.key, 'doubt.js.priceInName', text)
  for (const text of ['1.000 guardanapos', 'ovos 30', 'two milks six eggs', 'batatas 2 a 3 kg', 'Dos Equis'])
    assert.equal(parseLine(text).doubt?.key, 'doubt.js.amountInName', text)
  assertNames('omega 3', 'cola 33cl', 'saco de 5 kg', '2 em 1 champô', 'agenda 2027', 'pizza 4 queijos')
})

test('a line that release 1.1 exported gives its item, which is now written so that it also survives typing', () => {
  const names = ['salt to taste', 'cucumber 89p', 'twenty eggs', 'um bolo', 'leche 6 bricks', 'two kg flour', 'Milk.']
  for (const [text, expected] of [
    ...names.flatMap(name => [name, `${name} 0,35 €`].map(text => [text, `|${name}`])),
    ['eggs: ½ dozen', '|eggs: ½ dozen'],
    ['⅓ kg "milk"', '|⅓ kg "milk"'],
    ['3 leeks, chopped', '3|leeks, chopped'],
    ['5 spice powder', '5|spice powder'],
    ['2 dz ovos', '2|dz ovos'],
    ['30 l sacos do lixo', '30 l|sacos do lixo']
  ]) {
    const item = parseLine(`- [ ] ${text}`, { isOwnFormat: true })
    assert.equal(formatWithNote(item), expected)
    const written = formatItemAsBulletLine({ ...item, currency: 'EUR' }, 'pt')
    for (const isOwnFormat of [true, false]) assert.equal(formatWithNote(parseLine(written, { isOwnFormat })), expected)
  }
})
