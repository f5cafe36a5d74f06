import assert from 'node:assert/strict'
import { describe, test } from 'node:test'
import { formatRecipeAsText } from '../../../../src/features/items/recipes/legacy-text.ts'
import { removeOwnNotations } from '../../../../src/features/items/recipes/open-link.ts'
import { parsePastedText } from '../../../../src/formats/parsers/pasted-text.ts'
import { SUPPORTED_LANGUAGES } from '../../../../src/i18n/index.ts'
import { dropSharedTitle, findRecipeLink } from '../../../../src/shared/share-target.ts'

/** Returns each item's quantity, unit, name, and anything else that it was given. */
function readItems(text: string): string[] {
  const parsed = parsePastedText(text)
  assert.ok(parsed.ok, text)
  return parsed.entries.map(({ thousandths, unit, name, note, shop, price, aisle, done }) =>
    [thousandths / 1000, unit, name, note, shop, price, aisle, done].filter(Boolean).join('|')
  )
}

const readIngredients = (...ingredients: string[]) =>
  readItems(formatRecipeAsText({ title: 'Stew', servings: 4, ingredients: ingredients.map(removeOwnNotations) }, 'en'))

describe('a recipe from a page, as text', () => {
  test('never makes its title or its servings an item, a note or an aisle', () => {
    for (const language of SUPPORTED_LANGUAGES) {
      for (const title of ['', 'Pão', 'Molho', 'Sobremesas', '3 leches', 'Rice, peas; 5 € @home', 'Preparação']) {
        for (const servings of [4, null]) {
          const recipe = { title, servings, ingredients: ['2 ovos', 'sal'] }
          const text = formatRecipeAsText(recipe, language)
          assert.deepEqual(readItems(text), ['2|ovos', '1|sal'], text)
          const parsed = parsePastedText(text)
          assert.equal(parsed.ok && (parsed.recipes?.[0]?.servings?.count ?? null), servings)
        }
      }
    }
  })

  test('has one item for each ingredient, whatever its commas', () => {
    assert.deepEqual(readIngredients('dill, chives and oil'), ['1|dill, chives and oil'])
    assert.deepEqual(readIngredients('2 onions,chopped', '1 egg, 2 yolks'), ['2|onions', '1|egg, 2 yolks'])
  })

  test('gives no item a price, a shop or a tick', () => {
    assert.deepEqual(readIngredients('1 onion ($0.25)', '200 g @acme flour', '✓ 2 eggs'), [
      '1|onion',
      '200|g|acme flour',
      '2|eggs'
    ])
  })

  test('reads a line with a colon as a part of the recipe, unless it has an amount or is the last', () => {
    assert.deepEqual(readIngredients('For the sauce:', '2 eggs:', 'Spices:', 'cumin', 'Extras:', 'oil', 'salt:'), [
      '2|eggs',
      '1|cumin',
      '1|oil',
      '1|salt'
    ])
  })

  test('reads a size whose hyphen is followed by a space', () => {
    assert.deepEqual(readIngredients('2 14- ounce cans beans'), ['2|cans|beans (14-ounce)'])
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
