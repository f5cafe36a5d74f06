import assert from 'node:assert/strict'
import { describe, test } from 'node:test'
import { SUPPORTED_LANGUAGES } from '../../../../src/i18n/index.ts'
import { readIngredients } from '../../../../src/text/recipes/ingredients.ts'
import { scaleIngredient } from '../../../../src/text/recipes/scaling.ts'
import { parseQuickEntryOrFail } from '../entry-helpers.ts'

const read = (text: string): string[] => parseQuickEntryOrFail(text).map(({ name, note }) => `${name}|${note}`)

const SIZED = {
  '2 large onions': 'onions|large',
  '2 medium onions, chopped': 'onions|medium',
  '3 extra-large eggs': 'eggs|extra-large',
  '2 small to medium red onions': 'red onions|small to medium',
  '2 large cloves garlic': 'garlic|large',
  '1 cebola grande': 'cebola|grande',
  '1 cebola média picada': 'cebola|média',
  '2 tomates grandes e maduros': 'tomates|grandes\nmaduros',
  '3 ovos L': 'ovos|L',
  '2 huevos medianos': 'huevos|medianos',
  '1 cebolla de tamaño mediano': 'cebolla|de tamaño mediano'
}

describe('the size of an ingredient', () => {
  test('goes to the note in a recipe from a link, also after scaling', () => {
    for (const language of SUPPORTED_LANGUAGES) {
      const { entries } = readIngredients(Object.keys(SIZED), language)
      for (const items of [entries, entries.map(entry => scaleIngredient(entry, 3, language))])
        assert.deepEqual(
          items.map(({ name, note }) => `${name}|${note}`),
          Object.values(SIZED)
        )
    }
  })

  test('stays in the note of one piece, whose name scaling puts into the plural', () => {
    const { entries } = readIngredients(['1 large onion', '1 small to medium red onion'], 'en')
    const describeAt = (factor: number) =>
      entries.map(entry => scaleIngredient(entry, factor, 'en')).map(({ name, note }) => `${name}|${note}`)
    assert.deepEqual(describeAt(1), ['onion|large', 'red onion|small to medium'])
    assert.deepEqual(describeAt(3), ['onions|large', 'red onions|small to medium'])
  })

  test('goes to the note in a text that is evidently a recipe', () => {
    for (const rest of ['2 tbsp oil\n2 leeks, sliced', '1 tsp cumin\nsal q.b.', 'Serves 4', '\nMethod\nFry it.'])
      assert.equal(read(`1 large onion\n${rest}`)[0], 'onion|large', rest)
  })

  test('stays in the name outside a recipe, and in our own lists', () => {
    for (const text of [
      '6 large eggs',
      '6 large eggs\nmilk, if needed',
      'For the party:\n6 large eggs',
      '6 large eggs\n\n# Soup\nIngredients:\n- 1 leek',
      '- 6 large eggs\n- 2 tbsp oil\n- 2 leeks\n  > sliced',
      '# Ingredients\n\n- [ ] 6 large eggs\n- [ ] 2 tbsp oil',
      '# Lidl\n- 6 large eggs\n- 2 tbsp oil'
    ])
      assert.equal(read(text)[0], 'large eggs|', text)
  })

  test('is not taken from a variety, a remark or a quoted name', () => {
    for (const line of [
      '1 little gem lettuce',
      '2 tsp medium curry powder',
      '200 g medium egg noodles',
      '2 large or 3 small leeks',
      '2 eggs (large if possible)',
      '1 "large onion"',
      '1 l leite meio gordo',
      '1 frango em pedaços pequenos',
      '1 lata de media crema',
      '2 plátanos medio maduros'
    ])
      assert.deepEqual(read(`Ingredients:\n${line}`), read(line))
  })
})
