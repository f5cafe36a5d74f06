import assert from 'node:assert/strict'
import { randomUUID } from 'node:crypto'
import { describe, test } from 'node:test'
import { cookNew, describeRows, readListText } from '../helper/recipes.ts'
import { createTestList, setUpSuiteSite } from '../helper.ts'

describe('the amounts that pages show', () => {
  const site = setUpSuiteSite('sqlite', { household: true })

  /** Types a text, and adds a dish for each ingredient. */
  async function start(entry: string, ...ingredients: string[]) {
    const list = await createTestList(site.users.ana)
    if (entry) await list.type(entry)
    for (const [index, ingredient] of ingredients.entries()) await cookNew(list, `Dish ${index}`, ingredient)
    return list
  }

  test('are fractions for pieces, cups and spoons, and decimals for weights and volumes', async () => {
    const list = await start('½ watermelon\n1.5 kg potatoes\n0.5 lb ham\n0.75 l milk', '⅓ cup cream', '1⅜ tbsp oil')
    const text = await readListText(list)
    for (const row of ['watermelon ½', 'potatoes 1.5 kg', 'ham 0.5 lb', 'milk 0.75 l', '⅓ cup', '1⅜ tbsp'])
      assert.ok(text.includes(row), `${row} in ${text}`)
    assert.equal((await list.getItem('cream')).quantity, 0.333)
    assert.match(await list.getPage('/ficheiro.md'), /0[.,]333 cup/)
  })

  test('round up the pieces of the dishes, also in print, and leave the stored ones exact', async () => {
    const list = await start('lemons', '¼ onion', '¼ onion', '½ lemon')
    assert.match(await readListText(list), /onion for 2 recipes 1 /)
    assert.match(await readListText(list), /lemons \+ 1 for Dish 2/)
    assert.doesNotMatch(await readListText(list, '/imprimir'), /½|0[.,]5/)
    assert.equal((await list.getItem('onion')).quantity, 0.5)
    assert.match(String((await list.getItem('lemons')).note), /^\+ 0[.,]5$/)
  })

  test('are what a price for each piece is charged for', async () => {
    const list = await start('', '1½ onions')
    await list.edit('onions', { price: 0.3, pricePer: 1 })
    assert.match(await readListText(list), /of \D?0\.60.*onions for Dish 0 \D?0\.60/)
  })

  for (const [added, done] of [
    ['¼ onion', [true]],
    ['1 onion', [false, true]]
  ] as const)
    test(`let the tick of a rounded quarter ${done[0] ? 'cover' : 'leave'} an unseen ${added}`, async () => {
      const list = await start('', '¼ onion')
      const { id, version } = await list.getItem('onion')
      await cookNew(list, 'Pie', added)
      await list.user.post(`${list.base}/marcar`, { operation: randomUUID(), done: String(id), shown: String(version) })
      assert.deepEqual((await list.getItems()).map(item => item.done).sort(), done, String(await describeRows(list)))
    })
})
