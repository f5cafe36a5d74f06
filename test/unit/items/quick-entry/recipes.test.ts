import assert from 'node:assert/strict'
import { test } from 'node:test'
import {
  MAX_UNIT_LENGTH,
  parseUnitField,
  RECIPE_UNIT_FORMS,
  toUnitComparisonKey
} from '../../../../src/lists/items/quantity.ts'
import { parseQuickEntryText } from '../../../../src/lists/quick-entry/entries.ts'
import { formatListAsText } from '../../../../src/lists/quick-entry/format.ts'
import {
  assertEachQuickEntryParsesTo,
  assertQuickEntryParsesTo,
  formatParsedLineForTest,
  parseQuickEntryOrFail
} from './entry-helpers.ts'

const MEASURES = {
  '2 tbsp olive oil': '2 tbsp|olive oil',
  '2 Tbsp. of olive oil': '2 Tbsp|olive oil',
  '½tsp salt': '0,5 tsp|salt',
  '2 heaped tablespoons cocoa': '2 tablespoons|cocoa',
  '2 cups plain flour': '2 cups|plain flour',
  '1 1/2 cups finely chopped onion': '1,5 cups|finely chopped onion',
  '2 cups flour (250 g)': '2 cups|flour (250 g)',
  'half a cup of milk': '0,5 cup|milk',
  '3 cloves garlic, crushed': '3 cloves|garlic, crushed',
  'a pinch of salt': '1 pinch|salt',
  'Pinch of salt': '1 Pinch|salt',
  'olive oil: 2 tbsp': '2 tbsp|olive oil',
  '2 colheres de sopa de azeite': '2 c. sopa|azeite',
  '1 colher (chá) de fermento': '1 c. chá|fermento',
  '1 colher de sobremesa rasa de sal': '1 c. sobremesa|sal',
  '1 colher de café de café solúvel': '1 c. café|café solúvel',
  '2 c. sopa azeite @Lidl': '2 c. sopa|azeite|Lidl',
  '2 c. de sopa de azeite': '2 c. sopa|azeite',
  'duas colheres de açúcar': '2 colheres|açúcar',
  'azeite (2 colheres de sopa)': '2 c. sopa|azeite',
  'azeite – 2 colheres de sopa': '2 c. sopa|azeite',
  '3 dentes de alho': '3 dentes|alho',
  '2 xícaras (chá) de farinha de trigo': '2 xícaras|farinha de trigo',
  '2 chávenas de chá de arroz': '2 chávenas|arroz',
  'meia chávena de leite': '0,5 chávena|leite',
  '2 folhas de louro': '2 folhas|louro',
  '2 cucharadas de aceite': '2 cucharadas|aceite',
  '2 cucharadas soperas de aceite de oliva': '2 cucharadas|aceite de oliva',
  '2 cucharaditas de sal': '2 cucharaditas|sal',
  '1 cda. de miel': '1 cda|miel',
  'dos dientes de ajo': '2 dientes|ajo',
  'una pizca de sal': '1 pizca|sal'
}

/** Parses a text, and returns its items and what was left out. */
function parseWithIgnored(text: string, shops: string[] = []) {
  const result = parseQuickEntryText(text, { shops })
  assert.ok(result.ok, text)
  return [result.entries.map(formatParsedLineForTest), result.ignored]
}

test('a recipe’s measure becomes the unit', () => assertEachQuickEntryParsesTo(MEASURES))

test('every measure is a valid stored unit, whose singular and plural merge', () => {
  for (const pair of RECIPE_UNIT_FORMS.split(' ')) {
    const [singular = '', plural = ''] = pair.split('/')
    assert.ok(plural.length <= MAX_UNIT_LENGTH, plural)
    assert.equal(toUnitComparisonKey(singular), toUnitComparisonKey(plural))
  }
  for (const { unit } of Object.keys(MEASURES).flatMap(parseQuickEntryOrFail))
    assert.deepEqual(parseUnitField(unit), { value: unit })
})

test('spoons and cups that are the product stay in the name', () => {
  for (const name of [
    'cups',
    'cup cakes',
    'cups for the party',
    'cups and saucers',
    'teaspoons (steel)',
    'colheres de sopa',
    'colheres de sopa grandes',
    'colheres de pau',
    'colheres de café de plástico',
    'chávenas com pires',
    'folhas A4',
    'tazas blancas'
  ])
    assertQuickEntryParsesTo(`6 ${name}`, `6|${name}`)
  assertQuickEntryParsesTo('cafetera 6 tazas', '|cafetera 6 tazas')
  assertQuickEntryParsesTo('pasta dentes sensíveis', '|pasta dentes sensíveis')
  assertQuickEntryParsesTo('6 garfos, 6 colheres, 6 facas', '6|garfos', '6|colheres', '6|facas')
  assertQuickEntryParsesTo('6 cups, 6 plates', '6|cups', '6|plates')
})

test('a recipe’s heading names no shop, and is reported', () => {
  for (const heading of [
    'For the sauce',
    'For the lemon drizzle',
    'Topping',
    'To serve',
    'Dry ingredients',
    'Para o molho',
    'Recheio',
    'Ingredientes',
    'Ingredientes para 4 pessoas',
    'Para la salsa',
    'Para decorar'
  ]) {
    for (const line of [`${heading}:`, `**${heading}:**`, `## ${heading}`, `--- ${heading} ---`])
      assert.deepEqual(parseWithIgnored(`sal\n${line}\n50g butter`), [['|sal', '50 g|butter'], [heading]], line)
  }
})

test('without a colon, only an unmistakable recipe heading is left out', () => {
  assert.deepEqual(parseWithIgnored('sal\nFor the sauce\nbutter'), [['|sal', '|butter'], ['For the sauce']])
  assertQuickEntryParsesTo('molho\npara a tosse\nmassa', '|molho', '|para a tosse', '|massa')
})

test('a recipe’s title and nested headings are reported, and shops still work beside them', () => {
  assert.deepEqual(parseWithIgnored('Lasanha:\nIngredientes:\nPara o molho:\nsal\nLidl:\npão'), [
    ['|sal', '|pão|Lidl'],
    ['Lasanha', 'Ingredientes', 'Para o molho']
  ])
})

test('a shop named like a recipe’s heading works if it is known or has an at sign', () => {
  assert.deepEqual(parseWithIgnored('Salsa:\ncalças', ['Salsa']), [['|calças|Salsa'], []])
  assertQuickEntryParsesTo('@Salsa:\ncalças', '|calças|Salsa')
})

test('a list with measures and such a shop can be sent as text and pasted back', () => {
  const lines = [...Object.keys(MEASURES).filter(line => !line.includes('@')), 'calças @Salsa']
  const items = parseQuickEntryOrFail(lines.join('\n'))
  assertQuickEntryParsesTo(formatListAsText(items, 'pt'), ...items.map(formatParsedLineForTest))
})
