import assert from 'node:assert/strict'
import { describe, test } from 'node:test'
import { setUpSuiteRecipeSite } from '../helper/recipe-site.ts'
import { cookNew, describeRows, ENGLISH, getRecipes, listPicked, submitPreview, takeOff } from '../helper/recipes.ts'
import { createTestList, findHtmlTagAttributes, forEachEngine, setUpSuiteSite, type TestList } from '../helper.ts'

const add = async ({ user, apiPath }: TestList, text: string, language = 'en', headers = {}) => {
  const response = await user.api.post(
    `${apiPath}/add`,
    { text },
    { headers: { 'accept-language': language, ...headers } }
  )
  assert.equal(response.status, 200, response.text)
  return response
}

const readRows = async (list: TestList) =>
  (await list.getItems())
    .map(({ quantity, unit, name, note }) => [quantity, unit, name, note].filter(Boolean).join('|'))
    .sort()

forEachEngine('the ingredients of several recipes', engine => {
  const site = setUpSuiteSite(engine, { household: true })

  async function cookAll(...lines: string[]): Promise<string[]> {
    const list = await createTestList(site.users.ana)
    for (const [index, line] of lines.entries()) await cookNew(list, `Dish ${index}`, line)
    return readRows(list)
  }

  test('share one row for each product, however they are worded', async () => {
    assert.deepEqual(await cookAll('2 cloves garlic', '3 garlic cloves', '1 tbsp minced garlic'), [
      '5|cloves|garlic|+ 1 tbsp'
    ])
    assert.deepEqual(await cookAll('salt', 'black pepper', 'salt and pepper'), ['1|black pepper', '1|salt'])
    assert.deepEqual(await cookAll('2 tins chopped tomatoes', '2 x 400g tins chopped tomatoes'), [
      '4|tins|chopped tomatoes'
    ])
  })

  test('keep different products apart', async () => {
    const lines = [
      '500 g beef',
      '500 g minced beef',
      '3 tomatoes',
      '1 x 400g tin tomatoes',
      '1 x 800g tin tomatoes',
      '1 pepper',
      'pepper',
      '1 stick cinnamon',
      '1 tsp ground cinnamon',
      '2 sprigs oregano',
      '1 tsp dried oregano',
      '1 cup hot basil',
      '20 g basil'
    ]
    assert.equal((await cookAll(...lines)).length, lines.length)
  })

  test('add up an amount inside a name, even one that cannot be read', async () => {
    assert.deepEqual(await cookAll('juice of 1 lemon', 'juice of 1 lemon'), ['2|lemon'])
    assert.deepEqual(await cookAll('Kubeba 3 Körner', 'Kubeba 3 Körner'), ['2|Kubeba 3 Körner'])
    assert.deepEqual(await cookAll('6000 g potatoes', '5000 g potatoes'), ['11|kg|potatoes'])
  })

  test('are optional only if all of them are', async () => {
    assert.deepEqual(await cookAll('2 onions', '1 onion, optional'), ['3|onions'])
    assert.deepEqual(await cookAll('1 onion (optional)', '2 onions'), ['3|onion'])
    assert.deepEqual(await cookAll('2 onions', 'onion, optional'), ['2|onions'])
    assert.deepEqual(await cookAll('1 onion, optional', '1 onion, chopped, optional'), ['2|onion|optional'])
  })

  test('leave a shared row one by one', async () => {
    const list = await createTestList(site.users.ana)
    const first = await cookNew(list, 'Soup', '2 large garlic cloves')
    await cookNew(list, 'Curry', '3 cloves garlic, crushed')
    await takeOff(list, first)
    assert.deepEqual(await readRows(list), ['3|cloves|garlic'])
  })

  test('join the row of a German plural or spoon, for a user who reads German', async () => {
    const list = await createTestList(site.users.ana)
    await add(list, '1 Zwiebel\n2 Zwiebeln\n1 Zwiebel(n), gehackt\n100 g Butter\n1 Ei', 'de')
    await add(list, '2 EL Butter\nEier', 'en,de;q=0.5')
    assert.deepEqual(await readRows(list), ['100|g|Butter|+ 2 EL', '1|Ei', '4|Zwiebel|gehackt'])
  })
})

describe('typed text and previews', () => {
  const env = {}
  const recipeSite = setUpSuiteRecipeSite(env)
  const site = setUpSuiteSite('sqlite', { household: true, env })
  const open = ({ user, base }: TestList, entry: string) => user.post(`${base}/receitas/abrir`, { entry }, ENGLISH)

  test('a synonym is reported as listed, and keeps the first name', async () => {
    const list = await createTestList(site.users.ana)
    for (const text of ['loo roll', 'toilet roll']) await add(list, text)
    assert.deepEqual(await describeRows(list), ['1 loo roll'])
  })

  test('a text with `merge` adds up German plurals, but not a spice and its vegetable', async () => {
    const list = await createTestList(site.users.ana)
    const headers = { 'accept-language': 'de' }
    for (const text of ['3 Zwiebeln', '1 Zwiebel'])
      await list.user.api.post(`${list.apiPath}/add`, { text, merge: true }, { headers })
    await add(list, '1 TL Paprika\n2 Paprika', 'de')
    assert.deepEqual(await readRows(list), ['1|TL|Paprika', '2|Paprika', '4|Zwiebeln'])
  })

  test('German aisles are guessed for an English page if the browser lists German', async () => {
    for (const [language, aisles] of [
      ['en-GB,de;q=0.5', ['dairy', 'frozen', 'personal-care']],
      ['en-GB', ['drinks', 'frozen', 'other']]
    ] as const) {
      const list = await createTestList(site.users.ana)
      await add(list, 'Zahnpasta\nKäse\noven chips', language)
      assert.deepEqual((await list.getItems()).map(({ aisle }) => aisle).sort(), aisles)
    }
  })

  test('only the scripts of users who read German have its words', async () => {
    const { user, base } = await createTestList(site.users.ana)
    for (const [language, hasGerman] of [
      ['de', true],
      ['es,de', true],
      ['en', false],
      ['pt-BR', false]
    ] as const) {
      const page = (await user.get(`${base}/`, { 'accept-language': language })).text
      const main = findHtmlTagAttributes(page, 'script').find(({ src }) => src?.includes('/app.'))?.src ?? assert.fail()
      const lazy = new Set((await user.get(main)).text.match(/\/static\/(?:hints|tiles)\.\w+\.js/g))
      const scripts = await Promise.all(Array.from(lazy, async url => (await user.get(url)).text))
      assert.deepEqual([lazy.size, scripts.join().includes('zweihundert')], [2, hasGerman], language)
    }
  })

  test('a retry is a replay although its text is read differently', async () => {
    const list = await createTestList(site.users.ana)
    const key = { 'idempotency-key': 'german-retry-0123456789' }
    for (const language of ['en', 'de']) await add(list, '2 Dosen Tomaten', language, key)
    assert.deepEqual(await readRows(list), ['2|Dosen Tomaten'])
  })

  test('a preview that is sent again is a replay although its ingredients are read differently', async () => {
    const list = await createTestList(site.users.ana)
    const { text } = await open(list, 'Soup\nServes 2\n2 Dosen Tomaten\n1 leek')
    assert.equal((await submitPreview(list, text)).status, 303)
    const rows = await readRows(list)
    await list.user.post('/idioma', { lang: 'de', next: '/' })
    assert.equal((await submitPreview(list, text)).status, 303)
    assert.deepEqual(await readRows(list), rows)
  })

  test('a line starts unchecked only if every kitchen has all of its products', async () => {
    const list = await createTestList(site.users.ana)
    const url = recipeSite.serveRecipe({ recipeIngredient: ['salt and olive oil', 'salt and pepper', '2 leeks'] })
    assert.deepEqual(listPicked((await open(list, url)).text), ['2', '0'])
  })

  test('a new recipe starts without water, salt and pepper, and a kept one with its last choices', async () => {
    const list = await createTestList(site.users.ana)
    const { text } = await open(list, 'Soup\nServes 2\n2 leeks\n1 l water\n1 tsp salt\npepper\n200 g coarse salt')
    assert.deepEqual(listPicked(text), ['0', '4'])
    await submitPreview(list, text, { picked: ['0', '2'] })
    const [kept] = await getRecipes(list)
    assert.deepEqual(listPicked(await list.getPage(`/receitas/${kept?.id}`)), ['0', '2'])
  })
})
