import assert from 'node:assert/strict'
import { describe, test } from 'node:test'
import {
  cook,
  cookNew,
  describeRows,
  ENGLISH,
  getRecipes,
  keepRecipe,
  readListText,
  readMessage,
  readRowRecipes,
  submitPreview,
  takeOff
} from '../helper/recipes.ts'
import { readTiles } from '../helper/tiles.ts'
import { createSharedTestList, createTestList, forEachEngine, setUpSuiteSite, type TestList } from '../helper.ts'

/** A step is typed text, or in brackets the one ingredient of a recipe. */
async function follow(list: TestList, steps: readonly string[]): Promise<TestList> {
  for (const [index, step] of steps.entries()) {
    const [, ingredient] = /^\((.*)\)$/.exec(step) ?? []
    await (ingredient ? cookNew(list, `Dish ${index}`, ingredient) : list.type(step))
  }
  return list
}

const press = async (list: TestList, label: RegExp) => list.pressMessageButton(label, await list.getPage('/', ENGLISH))

describe('the amounts of a row', () => {
  const site = setUpSuiteSite('sqlite', { household: true })
  const start = async (...steps: string[]) => follow(await createTestList(site.users.ana), steps)

  const cases: [steps: string[], row: string][] = [
    [['potatoes', '(300 g potatoes)'], '1 potatoes (+ 300 g)'],
    [['(300 g potatoes)', 'potatoes'], '1 potatoes (+ 300 g)'],
    [['potatoes', '(300 g potatoes)', '(200 g potatoes)', 'potatoes'], '1 potatoes (+ 500 g)'],
    [['potatoes', '(300 g potatoes)', '2 kg potatoes'], '2.3 kg potatoes'],
    [['eggs', '(2 eggs)'], '1 eggs (+ 2)'],
    [['1 l milk', '(300 ml milk)'], '1.3 l milk'],
    [['eggs', '6 eggs'], '6 eggs'],
    [['eggs\n6 eggs'], '6 eggs'],
    [['6 eggs\neggs'], '6 eggs'],
    [['milk\nmilk\nmilk'], '3 milk'],
    [['eggs', '(2 eggs)', '6 eggs'], '8 eggs'],
    [['(2 eggs)', '6 eggs'], '8 eggs'],
    [['1 cabbage', '200 g cabbage'], '1 cabbage (+ 200 g)'],
    [['200 g cabbage', '1 cabbage'], '200 g cabbage (+ 1)'],
    [['(1 tbsp butter)', '250 g butter', '250 g butter'], '250 g butter (+ 1 tbsp)'],
    [['cabbage', '1 cabbage', '(2 cabbages)'], '3 cabbage'],
    [['6000 g potatoes', '(5000 g potatoes)'], '11 kg potatoes'],
    [['(salt)', '(1 tsp salt)'], '1 tsp salt'],
    [['(2 onions (300 g))', '(200 g onions)'], '500 g onions']
  ]
  for (const [steps, row] of cases)
    test(`${JSON.stringify(steps)} give ${row}`, async () =>
      assert.deepEqual(await describeRows(await start(...steps)), [row]))

  test('name their dish on the page, and not in the note', async () => {
    const list = await start('potatoes')
    const { id } = await keepRecipe(list, { title: 'Soup', ingredients: ['300 g potatoes'] })
    assert.match(await readListText(list, `/receitas/${id}`), /Already on the list: 300 g on top/)
    await cook(list, id)
    assert.match(await readListText(list), /potatoes \+ 300 g for Soup/)
  })

  test('show a stated 1 beside a further amount, and + and then − state none', async () => {
    const list = await start('1 cabbage\npotatoes')
    for (const by of [1, -1]) await list.post(`/items/${(await list.getItem('potatoes')).id}/adjust`, { by })
    await list.type('200 g cabbage\n2 kg potatoes')
    assert.deepEqual(await describeRows(list), ['1 cabbage (+ 200 g)', '2 kg potatoes'])
    assert.match(await list.getPage(), /aria-label="cabbage, 1"/)
  })

  test('Make it and a tile set only the household’s share', async () => {
    const list = await start('3 eggs', '(2 eggs)', '6 eggs')
    await press(list, /Make it 6/)
    await follow(list, ['(300 g potatoes)'])
    const tile = readTiles(await list.getPage('/habituais', ENGLISH)).find(({ name }) => name === 'potatoes')
    assert.equal(tile?.isMarked, false)
    await list.user.post(`${list.base}/habituais`, { entry: 'potatoes', added: '' })
    assert.deepEqual(await describeRows(list), ['1 potatoes (+ 300 g)', '8 eggs'])
    await list.type('6 eggs')
    await press(list, /^6 more$/)
    assert.equal((await list.getItem('eggs')).quantity, 14)
  })

  test('One more and + count a row without an amount as one, and Merge them does not', async () => {
    const list = await start('eggs', '(2 eggs)', 'eggs')
    await press(list, /One more/)
    await list.type('tea\nlimes')
    await list.user.postJson(`${list.base}/quantidade`, { step: `${(await list.getItem('tea')).id}:1000` })
    await list.add({ name: 'limes', quantity: 6 })
    await list.acceptMergeOffer()
    assert.deepEqual(await describeRows(list), ['2 tea', '4 eggs', '6 limes'])
  })

  test('add up with their further amounts by template, copy, import and the button', async () => {
    const butter = '200 g butter\n  > + 3 tbsp'
    const source = await start(butter)
    const items = (await source.getItems()).map(({ id }) => id)
    const csv = { raw: 'name,quantity,unit,note\nbutter,200,g,+ 3 tbsp\n', headers: { 'content-type': 'text/csv' } }
    for (const add of [
      (list: TestList) => list.post('/fill', { from: source.id }),
      (list: TestList) => source.post('/copy', { items, to: list.id, merge: true }),
      (list: TestList) => list.user.api.post(`/import?to=${list.id}`, undefined, csv),
      async (list: TestList) => press(await follow(list, [butter]), /200 g more/)
    ]) {
      const list = await start(butter)
      await add(list)
      assert.deepEqual(await describeRows(list), ['400 g butter (+ 6 tbsp)'])
    }
  })

  test('that were bought do not return with a program’s addition', async () => {
    const list = await start('[x] 200 g butter\n  > + 3 tbsp')
    await list.post('/add', { items: [{ name: 'butter', quantity: 250, unit: 'g' }], merge: true })
    assert.deepEqual(await describeRows(list), ['250 g butter'])
  })

  test('scale their restated amount with an edit and a step', async () => {
    const list = await start('(2 onions (300 g))')
    await list.edit('onions', { quantity: 5 })
    await list.post(`/items/${(await list.getItem('onions')).id}/adjust`, { by: 1 })
    await follow(list, ['(200 g onions)'])
    assert.deepEqual(await describeRows(list), ['6 onions (≈ 900 g, + 200 g)'])
  })

  test('take a step in a unit that the row no longer has as a further amount', async () => {
    const list = await start('milk', '300 ml milk')
    const { id } = await list.getItem('milk')
    const step = (by: number) => list.user.postJson(`${list.base}/quantidade`, { step: `${id}:${by}`, step_unit: '' })
    assert.equal((await step(-1000)).status, 409)
    await step(1000)
    assert.deepEqual(await describeRows(list), ['300 ml milk (+ 1)'])
    await step(-1000)
    assert.deepEqual(await describeRows(list), ['300 ml milk'])
  })
})

forEachEngine('taking a dish off the list', engine => {
  const site = setUpSuiteSite(engine, { household: true })
  const start = async (...steps: string[]) => follow(await createTestList(site.users.ana), steps)

  test('subtracts what it added, keeps what others need, and can be undone', async () => {
    const list = await start('potatoes\n1 l milk\nsalt')
    const soup = await cookNew(
      list,
      'Soup',
      '2 onions',
      '3 leeks',
      '300 g potatoes, peeled',
      '300 ml milk',
      'salt',
      'oil'
    )
    await cookNew(list, 'Curry', '1 onion', '200 g rice', 'oil')
    const before = await describeRows(list)
    const page = await list.getPage(`/receitas/${soup}`)
    assert.equal(await takeOff(list, soup, page), 'Took “Soup” off the list.')
    const rest = ['1 l milk', '1 oil', '1 onions', '1 potatoes', '1 salt', '200 g rice']
    assert.deepEqual(await describeRows(list), rest)
    assert.deepEqual(readRowRecipes(await list.getPage('/', ENGLISH)), {
      onions: 'for Curry',
      rice: 'for Curry',
      oil: 'for Curry'
    })
    assert.match(await readListText(list, '/historico'), /Took “.?Soup.?” off the list/)
    assert.equal(await takeOff(list, soup), undefined)

    await takeOff(list, soup, page)
    assert.deepEqual(await describeRows(list), rest)
    const { version } = (await list.user.api.get(list.apiPath)).json() as { version: number }
    await list.undo(version)
    assert.deepEqual(await describeRows(list), before)
    await takeOff(list, soup)
    assert.deepEqual(await describeRows(list), rest)
  })

  test('leaves alone what was bought, and of a lowered row what the others need', async () => {
    const list = await start('2 leeks')
    const soup = await cookNew(list, 'Soup', '4 onions', '3 leeks', '1 l stock', '2 carrots')
    await list.edit('onions', { quantity: 3 })
    await list.edit('leeks', { quantity: 3 })
    await list.edit('stock', { done: true })
    await takeOff(list, soup)
    assert.deepEqual(await describeRows(list), ['1 l stock', '2 leeks'])
  })

  test('is refused if a partner has added the dish since the page was shown', async () => {
    const { ana, rui } = await createSharedTestList(site.users)
    const soup = await cookNew(ana, 'Soup', '2 onions')
    const page = await ana.getPage(`/receitas/${soup}`)
    await cook(rui, soup)
    assert.match(String(await takeOff(ana, soup, page)), /changed the amount of “onions”/)
    assert.deepEqual(await describeRows(ana), ['4 onions'])
  })

  test('includes the amount that a pasted recipe added only after a question', async () => {
    const list = await start('6 eggs')
    const { id } = await keepRecipe(list, { title: 'Cake', ingredients: ['2 eggs'] })
    await list.type('Cake\nServes 4\n2 eggs\n200 g flour')
    await press(list, /Add up: 8/)
    await takeOff(list, id)
    assert.deepEqual(await describeRows(list), ['6 eggs'])
  })

  test('tells two recipes with one title apart, also when one is renamed', async () => {
    const list = await start()
    const [first, second] = [await cookNew(list, 'Soup', '2 onions', '1 leek'), await cookNew(list, 'Soup', '3 onions')]
    await list.submit(`/receitas/${first}/editar`, `/receitas/${first}/editar`, {
      title: 'Leek soup',
      ingredients: '2 onions'
    })
    assert.deepEqual(readRowRecipes(await list.getPage('/', ENGLISH)), {
      onions: 'for 2 recipes',
      leek: 'for Leek soup'
    })
    await takeOff(list, second)
    assert.deepEqual(await describeRows(list), ['1 leek', '2 onions'])
  })

  test('keeping a corrected paste offers to replace the recipe of that title, unless it was edited since', async () => {
    for (const isEdited of [false, true]) {
      const list = await start()
      const { id } = await keepRecipe(list, { title: 'Pancakes', ingredients: ['20 eggs'] })
      const preview = await list.user.post(`${list.base}/receitas/abrir`, {
        entry: 'Pancakes\nServes 4\n2 eggs\n100 g flour'
      })
      await submitPreview(list, preview.text)
      const page = await list.getPage('/', ENGLISH)
      assert.match(readMessage(page), /two recipes called “Pancakes”/)
      if (isEdited) await list.submit(`/receitas/${id}/editar`, `/receitas/${id}/editar`, { ingredients: '3 eggs' })
      await list.pressMessageButton(/Replace the earlier recipe/, page)
      const kept = (await getRecipes(list)).map(({ ingredients }) => ingredients.join())
      assert.deepEqual(kept.sort(), isEdited ? ['2 eggs,100 g flour', '3 eggs'] : ['2 eggs,100 g flour'])
    }
  })

  test('a shared list gets no title from another list, and an undone move brings it back', async () => {
    const { ana: shared, rui } = await createSharedTestList(site.users)
    const [own, other] = [await start(), await start()]
    const cake = await cookNew(own, 'Surprise cake', '2 eggs', '200 g flour')
    const items = (await own.getItems()).map(({ id }) => id)
    await other.post('/fill', { from: own.id })
    assert.match(await other.getPage(), /Surprise/)
    await shared.post('/fill', { from: own.id })
    await own.post('/copy', { items, to: shared.id })
    const moved = await own.post('/move', { items, to: shared.id })
    const stored = await site.database.query(`select detail from changes where list_id = ${shared.id}`)
    assert.doesNotMatch((await rui.getPage()) + (await rui.getPage('/historico')) + JSON.stringify(stored), /Surprise/)
    await own.undo(moved)
    await takeOff(own, cake)
    assert.deepEqual(await describeRows(own), [])
  })
})

describe('a row that a server of release 1.3 edited without its facts', () => {
  const site = setUpSuiteSite('sqlite', { household: true })
  const updateRow = (list: TestList, assignments: string) =>
    site.database.query(`update compras set ${assignments} where list_id = ${list.id}`)

  test('follows its new price, and not the fact about the earlier one', async () => {
    const list = await follow(await createTestList(site.users.ana), ['milk £1.45'])
    await updateRow(list, "quantidade = 2, thousandths = 2000, unit = 'l', price = 60, price_per = 1000")
    await list.edit('milk', { quantity: 3 })
    assert.deepEqual(await describeRows(list), ['3 l milk = 1.8'])
  })

  test('has no share of a dish whose mark was removed', async () => {
    const list = await follow(await createTestList(site.users.ana), ['4 eggs'])
    const cake = await cookNew(list, 'Cake', '2 eggs')
    await updateRow(list, "quantidade = 4, thousandths = 4000, recipes = ''")
    await cook(list, cake)
    await takeOff(list, cake)
    assert.deepEqual(await describeRows(list), ['4 eggs'])
  })
})
