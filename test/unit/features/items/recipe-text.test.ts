import assert from 'node:assert/strict'
import { describe, test } from 'node:test'
import { removeOwnNotations } from '../../../../src/features/items/recipes/open-link.ts'
import { dropSharedTitle, findRecipeLink } from '../../../../src/shared/share-target.ts'
import { readIngredients } from '../../../../src/text/recipes/ingredients.ts'

/** Returns each item's quantity, unit, name, and anything else that it was given. */
const read = (...ingredients: string[]): string[] =>
  readIngredients(ingredients.map(removeOwnNotations), 'en').entries.map(
    ({ thousandths, unit, name, note, shop, price, aisle, done }) =>
      [thousandths / 1000, unit, name, note, shop, price, aisle, done].filter(Boolean).join('|')
  )

describe('a recipe from a page', () => {
  test('has one item for each ingredient, whatever its commas', () => {
    assert.deepEqual(read('dill, chives and oil'), ['1|dill, chives and oil'])
    assert.deepEqual(read('2 onions,chopped', '1 egg, 2 yolks'), ['2|onions', '1|egg, 2 yolks'])
  })

  test('gives no item a price, a shop or a tick', () => {
    assert.deepEqual(read('1 onion ($0.25)', '200 g @acme flour', '✓ 2 eggs'), [
      '1|onion',
      '200|g|acme flour',
      '2|eggs'
    ])
  })

  test('reads a line with a colon as a part of the recipe, unless it has an amount or is the last', () => {
    assert.deepEqual(read('For the sauce:', '2 eggs:', 'Spices:', 'cumin', 'Extras:', 'oil', 'salt:'), [
      '2|eggs',
      '1|cumin',
      '1|oil',
      '1|salt'
    ])
  })

  test('reads a size whose hyphen is followed by a space', () => {
    assert.deepEqual(read('2 14- ounce cans beans'), ['2|cans|beans (14-ounce)'])
  })
})

describe('the link in a text', () => {
  const url = 'https://a.example/bolo?x=1'

  test('is found beside a title, without the punctuation around it', () => {
    for (const text of [url, `Vê isto: ${url}`, `Vê isto:\n${url}`, `(${url}).`, `"${url}"`, `«${url}»`])
      assert.deepEqual(findRecipeLink(text), { url, otherText: '' }, text)
    for (const text of [`Bolo ${url}`, `Bolo\n\n${url}\n`, `Bolo (${url}).`])
      assert.deepEqual(findRecipeLink(text), { url, otherText: 'Bolo' }, text)
  })

  test('loses only a line that is the title of its recipe', () => {
    for (const line of [
      'rice pudding',
      'Rice Pudding recipe | Good Food',
      'Rice pudding – Ana’s blog',
      'The Best Rice Pudding (Video) - Cook',
      'Receita de arroz doce'
    ])
      assert.equal(dropSharedTitle(`2 kg oranges\n${line}`, 'Rice pudding'), '2 kg oranges')
    for (const line of ['rice', 'rice pudding mix', 'eggs for the recipe'])
      assert.equal(dropSharedTitle(line, 'Rice pudding'), line)
  })

  test('leaves the other lines of a short list', () => {
    assert.deepEqual(findRecipeLink(`leite\n${url}\novos`), { url, otherText: 'leite\novos' })
    assert.deepEqual(findRecipeLink(`leite, ovos, e para domingo: ${url}`), { url, otherText: 'leite, ovos' })
    assert.deepEqual(findRecipeLink(`2 kg laranjas: ${url}`), { url, otherText: '2 kg laranjas' })
  })

  test('is not offered among several links, or in a long text', () => {
    for (const text of ['leite', `${url} ${url}2`, `a\nb\nc\nd\n${url}`]) assert.equal(findRecipeLink(text), undefined)
  })
})
