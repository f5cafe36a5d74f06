import assert from 'node:assert/strict'
import { test } from 'node:test'
import { computeSha256Digest } from '../../src/shared/crypto.ts'
import { cookNew, readListText, takeOff } from '../helper/recipes.ts'
import { ageTicks, createTestList, forEachEngine, setUpSuiteSite, type TestList } from '../helper.ts'

/** A step is typed text, a recipe's ingredient in brackets, `+`, `tick`, `buy`, `for all`, or `= PRICE` for the item's page. */
async function run(list: TestList, step: string): Promise<unknown> {
  const [item] = await list.getItems()
  const [name, page] = [item?.name ?? '', `/artigo/${item?.id}`]
  if (step === 'buy') return list.buy(name)
  if (step === 'for all') return list.pressMessageButton(/no total/)
  if (step === 'tick') return list.edit(name, { done: true })
  if (step === '+') return list.post(`/items/${item?.id}/adjust`, { by: 1 })
  if (step.startsWith('= ')) return list.submit(page, page, { price: step.slice(2) })
  return step.startsWith('(') ? cookNew(list, `Dish ${step}`, step.slice(1, -1)) : list.type(step)
}

forEachEngine('what a price was stated for', engine => {
  const site = setUpSuiteSite(engine, { household: true })

  for (const steps of [
    ['10 eggs £2.99', '(3 eggs)'],
    ['10 eggs £2.99', '3 eggs\ntea'],
    ['500 g flour £0.79', 'buy', '(200 g flour)']
  ]) {
    test(`is not asked for without a typed price: ${JSON.stringify(steps)}`, async () => {
      const list = await createTestList(site.users.ana)
      for (const step of steps) await run(list, step)
      const page = await list.getPage()
      assert.match(page, /class="plain act/)
      assert.doesNotMatch(page, /\/preco"/)
    })
  }

  test('is not in the history when only the amount has changed', async () => {
    const list = await createTestList(site.users.ana)
    for (const step of ['flour £0.79', 'buy', '(200 g flour)', '(250 g flour)', '(550 g flour)', '(300 g flour)'])
      await run(list, step)
    const history = await readListText(list, '/historico')
    assert.match(history, /quantity: \W?200 g/)
    assert.doesNotMatch(history, /price per/)
    await list.edit('flour', { pricePer: 0.5 })
    assert.match(await readListText(list, '/historico'), /price per/)
  })

  const cases: [steps: string[], total: number | null][] = [
    // The table in docs/prices.md.
    [['4 avocados', '= 3.60', 'buy', '1 avocado'], 0.9],
    [['4 avocados £3.60', 'for all', 'buy', '1 avocado'], 0.9],
    [['4 avocados £3.60', 'for all', 'buy', '1 avocado', '+', '+', '+'], 3.6],
    [['6 apples for £1.50', 'buy', 'apples'], 1.5],
    [['6 apples for £1.50', 'tick', 'apples'], 1.5],
    [['6 apples for £1.50', 'buy', 'apples', 'buy', '12 apples'], 3],
    [['2 l milk £1.45', 'buy', 'milk'], 1.45],
    [['1 l milk £1.45', 'buy', 'milk'], 1.45],
    [['2 l milk £1.45', 'buy', 'milk', '(300 ml milk)'], 1.45],
    [['500 g ham £6', 'buy', '250 g ham'], 3],
    [['500 g ham £6', 'buy', '3 slices ham'], null],
    [['500 g ham £6', '3 slices ham'], 6],
    [['(2 tins beans)', '= 1', '200 g beans'], 1],
    [['flour £1.20', 'buy', '2 flour'], 2.4],
    [['(25 g flour)', '= 1.20', 'buy', '1.5 kg flour'], 1.2],
    [['chopped tomatoes 45p', '(3 tins chopped tomatoes)'], 1.35],
    [['chopped tomatoes 45p', 'buy', '(2½ tins chopped tomatoes)'], 1.35],
    [['chopped tomatoes 45p', 'buy', '3 tins chopped tomatoes'], 1.35],
    [['eggs £2.80', '(6 eggs)'], 2.8],
    [['eggs £2.80', '12 eggs', '(6 eggs)'], 2.8],
    [['flour £1.20', '(25 g flour)'], 1.2],
    [['flour £1.20', '(25 g flour)', 'buy', '1.5 kg flour'], 1.2],
    [['flour £1.20', 'buy', '(25 g flour)', '(500 g flour)'], 1.2],
    [['milk £1.45', '2 l milk', '+', 'buy', '3 milk'], 4.35],
    [['milk £1.45', '100 ml milk', 'tick', '2 l milk'], 1.45],
    [['(25 g butter)', '= 1.99'], 1.99],
    [['(25 g butter)', '= 1.99', '(200 g butter)', 'buy', '250 g butter'], 1.99],
    [['500 g butter £4', 'buy', '(25 g butter)', 'buy', '250 g butter'], 2],
    [['(2 cloves garlic)', '= 0.30', '(4 cloves garlic)', 'buy', 'garlic'], 0.3],
    [['(2 tins beans)', '= 1', 'buy', '4 tins beans'], 2],
    [['(2 tins beans)', '= 1', '(3 tins beans)'], 2.5],
    [['(3 onions)', '= 0.90', '(3 onions)'], 0.9],
    [['(3 onions)', '= 0.90', '+'], 1.2],
    [['leeks', '(2 leeks)', '= 1.50', 'buy', '6 leeks'], 3],
    [['250 g butter £2.10', 'buy', '(1 tbsp butter)', '250 g butter'], 2.1],
    [['9 eggs £2.70', 'buy', 'eggs', 'buy', '6 eggs'], 1.8],
    [['9 eggs £2.70', 'tick', 'eggs', 'buy', '6 eggs'], 1.8],
    [['(2 eggs)', '= 2.80', 'buy', '12 eggs'], 2.8],
    [['eggs £2.80', '(2 eggs)', '12 eggs', 'buy', '(3 eggs)'], 2.8],
    [['lemons £0.30', '+', '+', '(2 lemons)'], 0.9],
    [['lemons £0.30', '+', '+', '(2 lemons)', '+'], 1.2],
    [['lemons £0.30', '3 lemons', '(2 lemons)', 'buy', '2 lemons'], 0.6],
    [['lemons £0.30 each', '(2 lemons)'], 0.9],
    [['lemons £0.30 each', '(2 lemons)', 'buy', '(4 lemons)'], 1.2],
    [['ham £10/kg', '200 g ham', '(100 g ham)'], 3],
    [['100 g ham £1', 'buy', '2 kg ham'], 20],
    [['4 pints milk', '= 1.65'], 1.65],
    [['6 apples', '= 1.50', 'buy', '12 apples'], 3],
    [['1 kg rice £1\n2 packets rice £3 each', 'buy', '2 kg rice'], null]
  ]
  for (const [steps, total] of cases) {
    test(`${JSON.stringify(steps)} cost ${total}`, async () => {
      const list = await createTestList(site.users.ana)
      for (const step of steps) {
        await run(list, step)
        if (step === 'tick') await ageTicks(site.database, list)
      }
      assert.deepEqual(
        (await list.getItems()).map(item => item.total),
        [total]
      )
    })
  }

  test('a program’s `pricePer` scales with a recipe, and the price follows when the dish is taken off', async () => {
    const list = await createTestList(site.users.ana)
    await list.add({ name: 'lemons', price: 0.3, pricePer: 1 }, { name: 'limes', price: 0.3 })
    const id = await cookNew(list, 'Tart', '2 lemons', '2 limes')
    const getTotals = async () => (await list.getItems()).map(({ total }) => total)
    assert.deepEqual(await getTotals(), [0.3, 0.9])
    await takeOff(list, id)
    assert.deepEqual(await getTotals(), [0.3, 0.3])
  })

  test('a last price without the fact is not applied to over ten times its weight', async () => {
    for (const [typed, total] of [
      ['250 g flour', 12],
      ['1.5 kg flour', null]
    ] as const) {
      const list = await createTestList(site.users.ana)
      await list.type('salt £1')
      await site.database.query(
        `insert into last_prices (list_id, item_key, name, unit, shop, price, price_per, version)
        values (${list.id}, '${computeSha256Digest('flour', 'g', '')}', 'flour', 'g', '', 120, 25000, 1)`
      )
      await list.type(typed)
      assert.equal((await list.getItem('flour')).total, total)
    }
  })
})
