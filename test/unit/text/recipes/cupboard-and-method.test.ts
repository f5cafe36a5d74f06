import assert from 'node:assert/strict'
import { describe, test } from 'node:test'
import { parseQuickEntryText } from '../../../../src/text/entries.ts'
import { toRecipe } from '../../../../src/text/exports/recipe.ts'
import { readIngredients } from '../../../../src/text/recipes/ingredients.ts'
import { isCupboardGood } from '../../../../src/text/recipes/staples.ts'

const read = (line: string, language = 'en') => readIngredients([line], language).entries[0] ?? assert.fail(line)

function readRecipes(text: string, language = 'en') {
  const parsed = parseQuickEntryText(text, { language, expectedCurrency: 'GBP' })
  assert.ok(parsed.ok, text)
  return { parsed, recipes: (parsed.recipes ?? []).map(range => toRecipe(text, parsed, range, language)) }
}

describe('the cupboard', () => {
  const CASES: Record<string, [goods: string, others: string]> = {
    en: [
      `2 tbsp olive oil|olive oil|1 tsp sumac|a pinch of saffron|1 tsp ground coriander|1 tsp garlic powder|
      1 tsp cream of tartar|2 tbsp peanut butter|1 tsp dried thyme|freshly ground black pepper|1 tbsp tomato purée`,
      `2 tbsp chopped parsley|1 tbsp fresh oregano|2 tbsp double cream|1 tbsp lemon juice|2 tbsp crème fraîche|
      2 tbsp grated parmesan|200 g sugar|1 cup flour|1 tin tomato paste|1 packet curry powder|sugar snap peas|ground beef`
    ],
    de: [
      '2 EL Olivenöl|Rapsöl|1 Prise Muskat|1 TL Paprikapulver|1 TL getrockneter Thymian|1 EL Tomatenmark',
      '2 EL Schlagsahne|1 EL Zitronensaft|2 EL gehackte Petersilie|1 EL Frischkäse|1 Päckchen Backpulver|Blumenkohl'
    ],
    es: [
      '2 cucharadas de salsa de soja|aceite de oliva|1 pizca de comino|1 cucharadita de ajo en polvo',
      '1 cucharada de perejil picado|2 cucharadas de nata|1 cucharada de zumo de limón|1 lata de pimentón'
    ],
    pt: [
      '2 c. sopa de azeite|azeite q.b.|1 pitada de canela|1 colher de chá de gengibre em pó',
      '1 c. sopa de salsa picada|2 colheres de sopa de natas|coentros q.b.|200 g de farinha'
    ]
  }
  for (const [language, groups] of Object.entries(CASES))
    test(`has what keeps, and no tin, packet, weight or fresh food (${language})`, () => {
      const [goods = [], others = []] = groups.map(group => group.split(/\|\s*/))
      const found = [...goods, ...others].filter(line => isCupboardGood(read(line, language), language))
      assert.deepEqual(found, goods)
    })
})

describe('a pasted recipe', () => {
  test('has the method up to its link, the next recipe or other shopping', () => {
    const soup = 'Soup\nServes 2\n2 leeks\nMethod\nSlice the leeks thinly.\n\nSimmer them until soft.'
    const cake = 'Cake\nServes 4\n2 eggs\n1. Beat the eggs well.\n2. Bake it all.\nhttps://a.example/cake'
    assert.deepEqual(
      readRecipes(`${soup}\n\n${cake}\n\n@Lidl\nmilk`).recipes.map(({ method }) => method),
      ['Slice the leeks thinly.\n\nSimmer them until soft.', '1. Beat the eggs well.\n2. Bake it all.']
    )
  })

  test('keeps the steps that state amounts', () => {
    const steps = '1. Heat 2 tbsp oil in a pan.\n2. Add 200 g rice, and stir for 2 minutes\n3. Serve'
    const { recipes } = readRecipes(`Rice\nServes 2\nIngredients\n200 g rice\n2 tbsp oil\nInstructions\n${steps}`)
    assert.deepEqual([recipes[0]?.method, recipes[0]?.ingredients], [steps, ['200 g rice', '2 tbsp oil']])
  })

  test('keeps steps of one or two words, but not the shopping below them', () => {
    const steps = 'Roast the potatoes for 25 mins.\nAdd salmon\nBake 12 mins\nServe'
    const { parsed, recipes } = readRecipes(`Tray\nServes 2\n2 potatoes\nDirections\n${steps}\n\nMilk\nBin bags`)
    assert.equal(recipes[0]?.method, steps)
    assert.deepEqual(
      parsed.entries.map(({ name }) => name),
      ['potatoes', 'Milk', 'Bin bags']
    )
  })

  for (const name of ['Pasta bake', 'Duvet cover', 'Drain cleaner', 'Stir fry'])
    test(`does not take ${name} below its method for a step`, () => {
      const { parsed } = readRecipes(`Tray\nServes 2\n2 potatoes\nDirections\nRoast the potatoes.\n${name}`)
      assert.equal(parsed.entries.at(-1)?.name, name)
    })

  test('keeps a German step that ends in its verb', () => {
    const steps = 'Die Kartoffeln 25 Minuten garen.\nLachs dazugeben'
    const { recipes } = readRecipes(`Blech\n2 Portionen\n2 Kartoffeln\nZubereitung\n${steps}`, 'de')
    assert.equal(recipes[0]?.method, steps)
  })

  for (const [language, header] of [
    ['en', '5 from 32 votes\nPrint Recipe Pin Recipe\nPrep Time: 10 mins\nServings: 4\nIngredients\n1x2x3x'],
    ['en', 'A creamy curry for any day.\n★★★★★ 4.9 from 212 votes\nServings: 4\nIngredients'],
    [
      'en',
      'Good Food team\nA star rating of 4.8 out of 5.\n2,912 ratings\nRate\nServes 4\nEasy\nFreezable\nIngredients'
    ],
    ['en', '\n4.8 (2912)\n\nServes 4\n\nJump to Recipe\n\nIngredients'],
    ['de', '4,7 von 5 Sternen (132 Bewertungen)\nRezept drucken\nZutaten für 4 Portionen'],
    ['es', '4.7 de 56 votos\nImprimir receta\nRaciones: 4\nIngredientes'],
    ['pt', '4,8 de 120 votos\nImprimir receita\nRendimento: 4 porções\nIngredientes']
  ])
    test(`has no item from a web page's header: ${JSON.stringify(header)}`, () => {
      const { parsed, recipes } = readRecipes(`2 kiwis\n\nTikka Masala\n${header}\n200 g tofu`, language)
      assert.deepEqual(
        [parsed.entries.map(({ name }) => name), recipes.map(({ title, servings }) => [title, servings])],
        [['kiwis', 'tofu'], [['Tikka Masala', 4]]]
      )
    })

  test('loses its prices, in any currency', () => {
    const { parsed, recipes } = readRecipes(
      'Burgers\nServes 4\n4 burger buns ($2.99)\n1 tsp salt ($0.02)\n1 lettuce £1'
    )
    assert.deepEqual([parsed.entries.map(({ price }) => price), parsed.doubts], [[undefined, undefined, undefined], []])
    assert.deepEqual(recipes[0]?.ingredients, ['4 burger buns', '1 tsp salt', '1 lettuce'])
  })

  test('has no second measure in a name, however it is rounded or divided', () => {
    const lines = ['30ml (1 fl oz/2 tbsp) double (heavy) cream', '10g (½ oz) ginger root']
    assert.deepEqual(
      lines.map(line => read(line).name),
      ['double (heavy) cream', 'ginger root']
    )
  })
})
