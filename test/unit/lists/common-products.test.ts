import assert from 'node:assert/strict'
import { test } from 'node:test'
import {
  COMMON_PRODUCT_LANGUAGES,
  estimateCommonness,
  listCommonProducts
} from '../../../src/lists/suggestions/common-products.ts'
import { AISLES } from '../../../src/model/aisles/aisle.ts'
import { guessAisle } from '../../../src/model/aisles/guess.ts'
import { toNameKey } from '../../../src/model/aisles/name-key.ts'

for (const language of COMMON_PRODUCT_LANGUAGES) {
  test(`each aisle has 6 to 12 common products in ${language}, which are guessed to be in it`, () => {
    for (const aisle of AISLES) {
      const names = listCommonProducts(language, aisle)
      assert.ok(names.length >= 6 && names.length <= 12, aisle)
      for (const name of names) assert.equal(guessAisle(name, language), aisle, name)
    }
  })

  test(`no common product in ${language} is listed twice, and each staple is among them`, () => {
    const names = AISLES.flatMap(aisle => listCommonProducts(language, aisle))
    assert.equal(new Set(names.map(toNameKey)).size, names.length)
    for (const staple of listCommonProducts(language, 'staples')) assert.ok(names.includes(staple), staple)
  })
}

test('a staple is more common than its varieties, then come the lexicon’s first names, and then unknown ones', () => {
  for (const names of [
    ['Milk', 'semi-skimmed milk', 'free-range eggs', 'rice', 'garlic', 'egg yolks, beaten'],
    ['leite', 'leite meio-gordo', 'ovos caseiros', 'arroz', 'alho', 'leite de coco'],
    ['leche', 'leche entera', 'huevos camperos', 'arroz', 'ajos', 'leche de coco']
  ]) {
    const values = names.map(name => estimateCommonness(name, 'en'))
    assert.ok(
      values.every((value, index) => index === 0 || value < Number(values[index - 1])),
      `${names}: ${values}`
    )
  }
})
