import assert from 'node:assert/strict'
import { describe, test } from 'node:test'
import { createShareTokenViaApi, createTestList, extractVisibleText, setUpSuiteSite, type TestList } from '../helper.ts'

const DOUBT = /O preço foi lido como sendo por unidade/

async function addAndListDoubts({ user, apiPath }: TestList, text: string): Promise<string[]> {
  const response = await user.api.post(`${apiPath}/add`, { text })
  return (JSON.parse(response.text) as { doubts: { text: string }[] }).doubts.map(doubt => doubt.text)
}

async function addOnPage(list: TestList, entry: string): Promise<string> {
  await list.submit('/', '/', { entry })
  return extractVisibleText(await list.getPage())
}

describe('the doubt about a price for each', () => {
  const site = setUpSuiteSite('sqlite', { household: true })

  test('is reported by the API until the list remembers a choice', async () => {
    const list = await createTestList(site.users.ana)
    assert.deepEqual(await addAndListDoubts(list, '6 bagels 1,50€'), ['bagels'])
    for (const pricePer of [6, 1]) {
      await list.edit('bagels', { pricePer })
      assert.deepEqual(await addAndListDoubts(list, '6 bagels 1,50€\n8 figos 2€'), ['figos'])
    }
  })

  test('is dropped if the number belongs to a known name', async () => {
    const list = await createTestList(site.users.ana)
    await list.add({ name: '19 Crimes' })
    assert.deepEqual(await addAndListDoubts(list, '19 Crimes 8€'), [])
    assert.doesNotMatch(await addOnPage(list, '19 Crimes 9€'), DOUBT)
  })

  test('has its button beside dearer items and a question about an amount', async () => {
    const list = await createTestList(site.users.ana)
    await list.type('2 leite')
    const text = await addOnPage(list, '3 leite\n2 vinhos 20€\n6 bagels 1,50€\n80 velas 2€')
    assert.match(text, DOUBT)
    assert.match(text, /bagels: 1,50\s€ no total/)
  })

  test('has no button for a pasted price that says what it buys', async () => {
    const text = await addOnPage(await createTestList(site.users.ana), '3 pizzas 2,50€ cada\n2 vinhos 2€')
    assert.doesNotMatch(text, /pizzas: /)
    assert.match(text, /vinhos: 2,00\s€ no total/)
  })

  test('is shown to a guest', async () => {
    const { user, id } = await createTestList(site.users.ana)
    const path = `/p/${await createShareTokenViaApi(user, id, { may: 'write' }, 'guest-links')}`
    await site.users.rui.post(path, { entry: '6 bagels 1,50€' })
    assert.match(extractVisibleText((await site.users.rui.get(path)).text), DOUBT)
  })
})
