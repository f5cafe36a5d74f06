import assert from 'node:assert/strict'
import { randomUUID } from 'node:crypto'
import { describe, test } from 'node:test'
import { setUpSuiteRecipeSite, startMockRecipeSite } from '../helper/recipe-site.ts'
import {
  describeRows,
  ENGLISH,
  getRecipes,
  keepRecipe,
  listPicked,
  PANCAKES,
  readListText,
  readRowRecipes,
  readText,
  submitPreview
} from '../helper/recipes.ts'
import { assertProblemResponse, createTestList, setUpSuiteSite, type TestList } from '../helper.ts'

const open = ({ user, base }: TestList, entry: string) => user.post(`${base}/receitas/abrir`, { entry }, ENGLISH)

describe('the preview of a recipe', () => {
  const env = {}
  const recipeSite = setUpSuiteRecipeSite(env)
  const site = setUpSuiteSite('sqlite', { household: true, env })

  async function openList(...texts: string[]): Promise<TestList> {
    const list = await createTestList(site.users.ana)
    for (const text of texts) await list.type(text)
    await list.getPage()
    return list
  }

  test('adds what was typed beside a link, and opens the kept recipe the next time without fetching', async () => {
    const list = await openList()
    const url = recipeSite.serveRecipe()
    const { text } = await open(list, `2 kg oranges\nArroz doce | Receitas\n${url}`)
    await submitPreview(list, text, { picked: ['0', '2'] })
    assert.deepEqual(await describeRows(list), ['2 kg oranges', '200 g arroz', '3 ovos'])
    assert.deepEqual(Object.keys(readRowRecipes(await list.getPage())).sort(), ['arroz', 'ovos'])
    const { id } = (await getRecipes(list))[0] ?? assert.fail('nothing was kept')

    const requestCount = recipeSite.requests.length
    const { recipe, otherText } = JSON.parse(
      (await list.user.postJson(`${list.base}/receita`, { entry: `pears ${url}#a` })).text
    )
    assert.deepEqual([recipe.id, recipe.unchecked, otherText], [id, ['1 l de leite'], 'pears'])
    assert.equal(recipeSite.requests.length, requestCount)
  })

  test('keeps nothing if Keep is unchecked, and asks for a name if there is none', async () => {
    const list = await openList()
    await submitPreview(list, (await open(list, recipeSite.serveRecipe())).text, { keep: [] })
    const { text } = await open(list, '200 g flour\n2 eggs\nServes 4')
    assert.doesNotMatch(text, /name="keep"[^>]* checked/)
    const unnamed = await submitPreview(list, text, { keep: '1', picked: ['1'] })
    assert.deepEqual([unnamed.status, await getRecipes(list)], [400, []])
    await submitPreview(list, unnamed.text, { title: 'Pasta' })
    const [kept] = await getRecipes(list)
    assert.deepEqual([kept?.title, kept?.servings, kept?.unchecked], ['Pasta', 4, ['200 g flour']])
  })

  test('scales one recipe of a text, and adds the rest as it is', async () => {
    const list = await openList()
    const { text } = await open(
      list,
      '2 onions (300 g)\n3 tins tomatoes (400 g)\nServes 1\n\n# Soup\nServes 2\n2 leeks'
    )
    await submitPreview(list, (await submitPreview(list, text, {}, 2)).text)
    assert.deepEqual(await describeRows(list), ['2 leeks', '4 onions (≈ 600 g)', '6 tins tomatoes (400 g)'])
  })

  test('adds up restated amounts, but neither different sizes nor what has no amount', async () => {
    const list = await openList('1 cup (240 ml) milk', '2 tins tomatoes (400 g)', 'salt')
    const lines = '1 cup (250 ml) milk\n1 tin tomatoes (800 g)\n1 x 400g tin tomatoes\nsalt to taste\npepper\npepper'
    await submitPreview(list, (await open(list, `Ingredients:\n${lines}`)).text, { picked: [...'012345'] })
    assert.deepEqual(await describeRows(list), [
      '1 pepper',
      '1 salt',
      '1 tin tomatoes (800 g)',
      '2 cups milk (≈ 490 ml)',
      '3 tins tomatoes (400 g)'
    ])
  })

  test('is not needed for a pasted recipe, which then keeps nothing and only offers its sums', async () => {
    const text = 'Sunday pancakes\nServes 4\nIngredients:\n1 cup (240 ml) milk\nsalt to taste'
    const list = await openList()
    await list.type(text)
    const message = await readListText(list)
    assert.match(message, /Added 2 items for Sunday pancakes\./)
    assert.doesNotMatch(message, /Left out/)
    await list.type(text)
    assert.deepEqual(await describeRows(list), ['1 cup milk (≈ 240 ml)', '1 salt'])
    await list.pressMessageButton(/1 cup/)
    assert.deepEqual(await describeRows(list), ['1 salt', '2 cups milk (≈ 480 ml)'])
    assert.deepEqual(await getRecipes(list), [])
  })

  test('adds every recipe that can be read, and refuses a longer one, also through the API', async () => {
    const letters = (n: number) => [...String(n)].map(digit => 'bcdfghjklm'[Number(digit)]).join('')
    const lines = Array.from({ length: 200 }, (_, n) => `2 g spice${letters(n)}`)
    for (const recipeIngredient of [
      lines,
      ['x'.repeat(600), `2 eggs ${'and more '.repeat(65)}12345678`, '@Lidl -1€']
    ]) {
      const entry = recipeSite.serveRecipe({ recipeIngredient })
      const list = await openList()
      await submitPreview(list, (await open(list, entry)).text)
      assert.equal((await list.getItems()).length, recipeIngredient.length)
    }
    const list = await openList()
    const url = recipeSite.serveRecipe({ recipeIngredient: lines.map(line => line.padEnd(590, ' and more')) })
    assertProblemResponse(await list.user.api.post('/recipes/read', { url }), 422, 'recipe_too_long')
    const refusal = await open(list, url)
    assert.equal(refusal.status, 409)
    assert.match(readText(refusal.text), /too much text in all/)
  })

  test('names what a pasted recipe leaves out once, without its title, servings and method', async () => {
    const { text } = await open(
      await openList(),
      'Soup\nServes 2\nPrep time: 5 min\n2 leeks\nMethod\nBoil the <b> leeks well.'
    )
    assert.match(readText(text), /Method Boil the <b> leeks well\. Left out ?: Prep time: 5 min Prep/)
    assert.equal(
      readText(text)
        .match(/Left out|Serv/g)
        ?.join(),
      'Serv,Left out'
    )
  })

  test('is linked from the list of recipes, which names the products of each', async () => {
    const list = await openList()
    const { id } = await keepRecipe(list)
    const html = await list.getPage('/receitas', ENGLISH)
    assert.match(readText(html), /Sunday pancakes flour, milk, eggs, butter, salt Add to/)
    assert.match(html, new RegExp(`href="${list.base}/receitas/${id}" aria-label="Add to`))
  })

  describe('without scripts', () => {
    const UNSURE = 'Pancakes\n2 large eggs\n300 ml milk\nsalt'
    const pressAdd = ({ user, base }: TestList, entry: string) => user.post(`${base}/`, { entry, ask: '' }, ENGLISH)

    test('is offered before a lone link is added, which a program adds at once', async () => {
      const list = await openList()
      const url = recipeSite.serveRecipe()
      const { text } = await pressAdd(list, url)
      assert.match(readText(text), /Get the ingredients Add as an item/)
      assert.doesNotMatch(text, /name="ask"/)
      assert.deepEqual(await list.getItems(), [])
      await list.user.post(`${list.base}/`, { entry: url })
      assert.deepEqual(await describeRows(list), [`1 ${url}`])
    })

    test('is not offered first for a link that follows an item', async () => {
      const list = await openList()
      assert.equal((await pressAdd(list, `batteries: ${recipeSite.serveRecipe()}`)).status, 303)
    })

    test('is offered before a possible title is added', async () => {
      const list = await openList()
      assert.match(readText((await pressAdd(list, UNSURE)).text), /It’s the title Add as an item/)
      assert.deepEqual(await list.getItems(), [])
    })

    test('reads a text with a confirmed title as a recipe', async () => {
      const list = await openList()
      const { text } = await list.user.post(`${list.base}/receitas/abrir`, { entry: UNSURE, titled: '1' }, ENGLISH)
      assert.deepEqual(listPicked(text), ['0', '1'])
      await submitPreview(list, text)
      assert.deepEqual(readRowRecipes(await list.getPage('/', ENGLISH)), { eggs: 'for Pancakes', milk: 'for Pancakes' })
      assert.equal((await getRecipes(list))[0]?.title, 'Pancakes')
    })
  })

  describe('with scripts', () => {
    const chosen = JSON.stringify([
      ['milk', 300_000, 'ml', '', '', '', false, null, null, ''],
      ['eggs', 6000, '', '', '', '', false, null, null, '']
    ])
    const confirmed = { title: PANCAKES.title, items: [0], chosenServings: 6, unchecked: ['2 eggs'], recipe: PANCAKES }
    const send = ({ user, base }: TestList, recipes: unknown, operation = randomUUID()) =>
      user.post(
        `${base}/`,
        { entry: 'milk', chosen, recipes: JSON.stringify(recipes), operation },
        { accept: 'application/json' }
      )

    test('adds up only its ingredients, and keeps the recipe once for a retry and for a partner’s copy', async () => {
      const list = await openList('1 l milk\n2 eggs')
      const key = randomUUID()
      for (const operation of [key, key]) await send(list, [confirmed], operation)
      assert.deepEqual(await describeRows(list), ['1.3 l milk', '2 eggs'])
      await send(list, [{ ...confirmed, chosenServings: 2 }])
      assert.deepEqual(
        (await getRecipes(list)).map(({ chosenServings, unchecked }) => [chosenServings, unchecked]),
        [[2, ['2 eggs']]]
      )
    })

    test('rejects recipes that no page sends, and keeps no link that is not HTTP', async () => {
      const list = await openList()
      for (const recipes of [
        {},
        [null],
        [{ ...confirmed, items: [2] }],
        [{ ...confirmed, id: "' or 1" }],
        [{ ...confirmed, recipe: {} }]
      ])
        assert.equal((await send(list, recipes)).status, 400)
      assert.deepEqual(await list.getItems(), [])
      await send(list, [{ ...confirmed, recipe: { ...PANCAKES, url: 'javascript:alert(1)' } }])
      assert.equal((await getRecipes(list))[0]?.url, null)
    })
  })
})

describe('recipes with RECIPE_LINKS=off', () => {
  const site = setUpSuiteSite('sqlite', { household: true, env: { RECIPE_LINKS: 'off' } })

  test('are not offered for a lone link, which is added as an item', async () => {
    const list = await createTestList(site.users.ana)
    await list.user.post(`${list.base}/`, { entry: 'https://a.example/soup', ask: '' })
    assert.deepEqual(await describeRows(list), ['1 https://a.example/soup'])
  })

  test('are pasted, kept and opened, but never fetched', async t => {
    const list = await createTestList(site.users.ana)
    assert.match(await readListText(list), /paste a recipe’s ingredients/)
    const recipeSite = await startMockRecipeSite(t)
    const [url, unknown] = [recipeSite.serveRecipe(), recipeSite.serveRecipe()]
    await keepRecipe(list, { ...PANCAKES, url })
    await submitPreview(list, (await open(list, url)).text, { picked: ['0'] })
    await submitPreview(list, (await open(list, 'Soup\nServes 2\n2 leeks')).text)
    assert.equal((await open(list, unknown)).status, 409)
    assert.deepEqual([await describeRows(list), (await getRecipes(list)).length], [['2 leeks', '200 g flour'], 2])
    assert.deepEqual(recipeSite.requests, [])
  })
})
