import assert from 'node:assert/strict'
import { test } from 'node:test'
import {
  MAX_UNIT_LENGTH,
  parseQuantityField,
  toUnitComparisonKey,
  UNIT_FORMS
} from '../../../../src/model/amounts/quantity.ts'
import { parseUnitField } from '../../../../src/model/amounts/standard-units.ts'
import { parseQuickEntryText } from '../../../../src/text/entries.ts'
import { formatListAsText } from '../../../../src/text/exports/format.ts'
import {
  assertEachQuickEntryParsesTo,
  assertQuickEntryParsesTo,
  formatParsedLineForTest,
  parseQuickEntryOrFail
} from '../entry-helpers.ts'

const MEASURES = {
  '2 tbsp olive oil': '2 tbsp|olive oil',
  '2 Tbsp. of olive oil': '2 tbsp|olive oil',
  '½tsp salt': '0,5 tsp|salt',
  '2 heaped tablespoons cocoa': '2 tbsp|cocoa',
  '2 cups plain flour': '2 cups|plain flour',
  '1 1/2 cups finely chopped onion': '1,5 cups|finely chopped onion',
  '2 cups flour (250 g)': '2 cups|flour',
  'half a cup of milk': '0,5 cup|milk',
  '3 cloves garlic, crushed': '3 cloves|garlic',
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
  'una pizca de sal': '1 pizca|sal',
  '8 ounces cheddar': '8 oz|cheddar',
  '1 c. sugar': '1 cup|sugar',
  '1 T oil': '1 tbsp|oil',
  '1 cup cake flour': '1 cup|cake flour',
  '1 pound beef': '1 pound|beef',
  '1 can tomatoes': '1 can|tomatoes',
  '1 colher de café solúvel': '1 colher|café solúvel',
  '1 colher de sopa e meia de mel': '1,5 c. sopa|mel',
  '1 xícara e meia de leite': '1,5 xícaras|leite',
  '1 xícara e 1/2 de leite': '1,5 xícaras|leite',
  '2 xícaras ( de chá ) do caldo': '2 xícaras|caldo',
  '1 molho de coentros': '1 molho|coentros',
  '1 cucharada de café soluble': '1 cucharada|café soluble',
  '2 cucharadas de postre de sal': '2 c. postre|sal',
  '2 rebanadas de pan': '2 rebanadas|pan',
  'un buen chorro de aceite': '1 chorro|aceite',
  'un cuarto de taza de leche': '0,25 taza|leche',
  '1 taza harina': '1 taza|harina',
  'sal, uma pitada': '1 pitada|sal',
  'butter, 2 tbsp': '2 tbsp|butter'
}

/** Parses a text, and returns its items and what was left out. */
function parseWithIgnored(text: string, shops: string[] = []) {
  const result = parseQuickEntryText(text, { shops })
  assert.ok(result.ok, text)
  return [result.entries.map(formatParsedLineForTest), result.ignored]
}

test('a recipe’s measure becomes the unit', () => assertEachQuickEntryParsesTo(MEASURES))

test('every measure is a valid stored unit, whose singular and plural merge', () => {
  for (const [singular, plural] of UNIT_FORMS) {
    assert.ok(plural.length <= MAX_UNIT_LENGTH, plural)
    assert.equal(toUnitComparisonKey(singular), toUnitComparisonKey(plural))
  }
  for (const { unit } of Object.keys(MEASURES).flatMap(line => parseQuickEntryOrFail(line)))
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
    'copos de vinho',
    'tazas blancas'
  ])
    assertQuickEntryParsesTo(`6 ${name}`, `6|${name}`)
  for (const name of ['can opener', 'tin foil', 'pound cake', 'col de Milán', 'vaso de flores'])
    assertQuickEntryParsesTo(`1 ${name}`, `|${name}`)
  assertQuickEntryParsesTo('2 t shirts\n4 C batteries', '|2 t shirts', '|4 C batteries')
  assertQuickEntryParsesTo('cafetera 6 tazas', '|cafetera 6 tazas')
  assertQuickEntryParsesTo('pasta dentes sensíveis', '|pasta dentes sensíveis')
  assertQuickEntryParsesTo('6 garfos, 6 colheres, 6 facas', '6|garfos', '6|colheres', '6|facas')
  assertQuickEntryParsesTo('6 cups, 6 plates', '6|cups', '6|plates')
})

test('mixed numbers, fractions of a unit and approximations are quantities', () => {
  assertEachQuickEntryParsesTo({
    '1-1/2 cups flour': '1,5 cups|flour',
    '2 e 1/2 xícaras de açúcar': '2,5 xícaras|açúcar',
    '1 y ½ kg de papas': '1,5 kg|papas',
    "1'5 kg de patatas": '1,5 kg|patatas',
    '3/4 de litro de leite': '0,75 l|leite',
    '1/4 de cebolla': '0,25|cebolla',
    '½ a lemon': '0,5|lemon',
    'cerca de 200ml de água': '200 ml|água',
    '200 cc de leche': '200 ml|leche',
    '02 ovos': '2|ovos'
  })
})

test('thirds are rounded in a typed line, but not in the quantity field', () => {
  assertEachQuickEntryParsesTo({
    '1/3 cup milk': '0,333 cup|milk',
    '1 ⅔ cups milk': '1,667 cups|milk',
    '⅓ de xícara (chá) de óleo': '0,333 xícara|óleo',
    'azúcar - 2/3 taza': '0,667 taza|azúcar'
  })
  assert.ok(parseQuantityField('1/3').error)
})

test('a range is its upper end', () => {
  assertEachQuickEntryParsesTo({
    '2 - 3 cebolas': '3|cebolas',
    '4 to 6 plums': '6|plums',
    '1 o 2 dientes de ajo': '2 dientes|ajo',
    '150g–200g flour': '200 g|flour',
    '2/3 cucharadas de aceite': '3 cucharadas|aceite',
    '2 - 500 g massa': '2|500 g massa',
    '6-12 meses body': '|6-12 meses body'
  })
})

test('a size follows the name, and a second amount never replaces the first', () => {
  assertEachQuickEntryParsesTo({
    '6 iogurtes (125 g)': '6|iogurtes (125 g)',
    '4 parsnips (2 cups)': '4|parsnips (2 cups)',
    'dos pimientos (300 g)': '2|pimientos (300 g)',
    '19 Crimes (2)': '2|19 Crimes',
    '1 (14 oz) can tomatoes': '1 can|tomatoes (14 oz)',
    'Two 15-ounce cans beans': '2 cans|beans (15-ounce)',
    '2 x 400g tins chickpeas': '2 tins|chickpeas (400g)',
    '½ x 400g can beans': '0,5 can|beans (400g)',
    '400g tin tomatoes': '400 g|tomatoes (tin)',
    '1 lata (395 g) de leite condensado': '1 lata|leite condensado (395 g)',
    '1 lata pequeña de maíz': '1 lata|maíz (pequeña)',
    'small bunch parsley': '1 bunch|parsley (small)',
    '2 large eggs': '2|large eggs',
    '2cm piece of ginger': '1 piece|ginger (2cm)',
    '1 cup plus 2 tbsp flour': '1 cup|flour',
    '2 lb 4 oz beef': '2,25 lbs|beef',
    '200g/7oz flour': '200 g|flour',
    '150ml/5fl oz cream': '150 ml|cream'
  })
})

test('a remark after a comma is no item', () => {
  for (const line of [
    '3 leeks, roughly chopped',
    '1 onion, peeled, halved and cut into wedges',
    '1 bunch chard, stems removed',
    '2 tbsp flour, plus extra for dusting',
    '1 lb chillies, such as Fresno, cayenne, Holland',
    '1 pound boneless, skinless chicken',
    '2 oz spinach, kale, chard, or other greens',
    '9 oz pork, ¾-inch cubes',
    '1 chicken, 3 to 4 pounds',
    'noz-moscada, q.b.',
    '1 cebola, às rodelas',
    '1 limão, raspa e sumo',
    '100 g de manteiga, derretida',
    'perejil, al gusto',
    '4 huevos, claras y yemas separadas',
    '200 g de pollo, finamente troceado'
  ])
    assert.equal(parseQuickEntryOrFail(line).length, 1, line)
  assertQuickEntryParsesTo('2 leeks, chopped tomatoes, rice', '2|leeks', '|chopped tomatoes', '|rice')
  assertQuickEntryParsesTo('4 fatias de fiambre, pão, leite', '4 fatias|fiambre', '|pão', '|leite')
  assertQuickEntryParsesTo('1 kg queijo, fatiado, pão', '1 kg|queijo, fatiado', '|pão')
  assertQuickEntryParsesTo('milk, jelly, split peas', '|milk', '|jelly', '|split peas')
})

test('remarks that make an ingredient too long for a name become its note', () => {
  const remark = `or ${'any other cheese '.repeat(9)}that melts`
  const entries = parseQuickEntryOrFail(`1 ball (8 oz) mozzarella, ${remark}\n2 eggs (${remark})`)
  assert.deepEqual(
    entries.map(entry => [formatParsedLineForTest(entry), entry.note]),
    [
      ['1 ball|mozzarella (8 oz)', remark],
      ['2|eggs', remark]
    ]
  )
  assert.equal(parseQuickEntryOrFail(`mozzarella, ${remark}`)[0]?.note, remark)
})

test('in an export without prices, a recipe’s notation stays the name that it was', () => {
  const result = parseQuickEntryText('- 2-3 cebolas\n- ⅓ cup milk\n- 3 Marias (2 fatias)', { readsPrices: false })
  assert.ok(result.ok)
  assert.deepEqual(result.entries.map(formatParsedLineForTest), ['|2-3 cebolas', '|⅓ cup milk', '2 fatias|3 Marias'])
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
  assert.deepEqual(parseWithIgnored('Lasanha:\nIngredientes:\nPara o molho:\nsal\nLidl:\npão', ['Lidl']), [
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
