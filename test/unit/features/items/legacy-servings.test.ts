import assert from 'node:assert/strict'
import { describe, test } from 'node:test'
import {
  changeServings,
  type ScaledRecipe,
  scaleIngredientLine
} from '../../../../src/features/items/recipes/legacy-text.ts'

type Case = [line: string, factor: number, expected: string]

const CASES: Record<string, Case[]> = {
  'multiplies fractions, number words and decimals with a comma': [
    ['½ cup milk', 3, '1.5 cups milk'],
    ['1 1/2 cups flour', 0.5, '0.75 cup flour'],
    ['⅓ cup oil', 3, '1 cup oil'],
    ['1,5 kg de batatas', 1.5, '2.25 kg batatas'],
    ['meia cebola', 4, '2 cebola'],
    ['farinha: 200 g', 2, '400 g farinha']
  ],
  'keeps the preposition without which a word is no unit': [['1 tablete de caldo', 2, '2 tabletes de caldo']],
  'multiplies the upper end of a range': [['2-3 cebolas', 2, '6 cebolas']],
  'multiplies a count, and not the size of its pieces': [
    ['2 x 400 g tins tomatoes', 2, '4 tins tomatoes (400 g)'],
    ['1 (14 oz) can beans', 2, '2 cans beans (14 oz)'],
    ['8 6-inch tortillas', 0.5, '4 tortillas (6-inch)'],
    ['200 g chocolate 70%', 2, '400 g chocolate 70%'],
    ['1 lb beef, cut into 2 cm cubes', 2, '2 lbs beef, cut into 2 cm cubes'],
    ['800 g tomatoes (2 x 400 g)', 2, '1600 g tomatoes (2 x 400 g)']
  ],
  'multiplies a measure that restates or extends the amount': [
    ['1 cup (240 ml) water', 2, '2 cups water (480 ml)'],
    ['2 onions (300 g)', 2, '4 onions (600 g)'],
    ['1 cup plus 2 tbsp flour', 2, '2 cups flour (plus 4 tbsp)']
  ],
  'rounds pieces up to whole ones, unless the recipe uses only a part': [
    ['3 eggs', 0.75, '3 eggs'],
    ['2 eggs', 0.25, '1 eggs'],
    ['3 cloves garlic, crushed', 0.5, '2 cloves garlic, crushed'],
    ['⅔ melon', 3, '2 melon'],
    ['½ lemon', 0.5, '0.25 lemon'],
    ['½ lemon', 3, '2 lemon']
  ],
  'rounds a weight to whole grams, and writes a very large one in kilograms': [
    ['250 g rice', 1 / 3, '83 g rice'],
    ['500 g rice', 25, '12.5 kg rice']
  ],
  'multiplies the fruit whose juice or zest is needed': [['Sumo de 2 limões', 2, 'Sumo de 4 limões']],
  'leaves a line without an amount as it is': [
    ['salt to taste', 2, 'salt to taste'],
    ['5 spice powder', 2, '5 spice powder'],
    ['forma de 20 cm', 2, 'forma de 20 cm']
  ],
  'keeps the marks and the shop of a line, and all its items': [
    ['- [x] 2 eggs @Lidl', 2, '- [x] 4 eggs @Lidl'],
    ['3. 100 g sugar', 2, '3. 200 g sugar'],
    ['2 eggs, 100 g sugar', 2, '4 eggs, 200 g sugar']
  ]
}

describe('scaling a line for a page of release 1.2', () => {
  for (const [title, cases] of Object.entries(CASES)) {
    test(title, () => {
      for (const [line, factor, expected] of cases) assert.equal(scaleIngredientLine(line, factor, 'en'), expected)
    })
  }
})

describe('the servings of a recipe’s text, for a page of release 1.2', () => {
  const change = (recipe: ScaledRecipe, ...counts: number[]) =>
    counts.reduce((current, count) => changeServings(current, count, 'pt') ?? assert.fail(current.text), recipe)

  test('change the ingredients above them, and no other recipe', () => {
    const write = (flour: number, eggs: number) =>
      `${flour} g flour\n${eggs} eggs\nServes ${2 * eggs}\n\n# Soup\nServes 2\n1 l water`
    assert.equal(change({ text: write(200, 2), originals: '' }, 8).text, write(400, 4))
  })

  test('change the ingredients, and neither the method nor the lines above the recipe', () => {
    const write = (servings: number, amount: string) =>
      `2 pilhas\n\n# Sopa\nPara ${servings} pessoas\nIngredientes:\n${amount} água\nPreparação:\n1. Ferva 2 litros de água.`
    assert.equal(change({ text: write(4, '2 l'), originals: '' }, 3).text, write(3, '1,5 l'))
  })

  test('restore the original text when they are changed back', () => {
    const text = 'Serves 4\n- 2-3 eggs\n- 2 eggs\n- 1 eggs\n- ⅓ cup (80 ml) oil'
    assert.equal(change({ text, originals: '' }, 3, 1, 7, 4).text, text)
  })

  test('restore the original after a form has converted its line breaks', () => {
    const original = 'Serves 4\n3 eggs\n1 onion'
    const { text, originals } = change({ text: original, originals: '' }, 3)
    const submitted = { text: text.replaceAll('\n', '\r\n'), originals: originals.replaceAll('\n', '\r\n') }
    assert.equal(change(submitted, 2, 4).text, original)
  })

  test('scale an edited or added line from what the user wrote', () => {
    const { text, originals } = change({ text: 'Serves 4\n- 3 eggs\n- 100 g sugar', originals: '' }, 2)
    const edited = { text: `${text.replace('50 g sugar', '30 g honey')}\n- 3 figs`, originals }
    assert.equal(change(edited, 1, 4).text, 'Serves 4\n- 3 eggs\n- 60 g honey\n- 6 figs')
  })
})
