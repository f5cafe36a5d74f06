import assert from 'node:assert/strict'
import { randomUUID } from 'node:crypto'
import { describe, test } from 'node:test'
import type { ChosenItem, PreviewResponse } from '../../src/text/preview-format.ts'
import { createSharedTestList, createTestList, setUpSuiteSite, type TestList } from '../helper.ts'

async function postForm(list: TestList, path: string, fields: Record<string, string>) {
  await list.getPage()
  return list.user.post(list.base + path, fields, { accept: 'application/json' })
}

const preview = async (list: TestList, fields: Record<string, string>) =>
  (await postForm(list, '/rever', fields)).json() as PreviewResponse

const HAM: ChosenItem = ['fiambre', 250_000, 'g', 'Lidl', 'fino\nFesta', 'frozen', false, 199, 100_000, 'EUR']

describe('the preview of a text', () => {
  const site = setUpSuiteSite('sqlite', { household: true })

  test('names the items that are on the list, and stores nothing', async () => {
    const list = await createTestList(site.users.ana)
    await list.add('bananas', 'sal', 'mel')
    await list.edit('mel', { done: true })
    const before = await list.getItems()
    const { listed, table } = await preview(list, { entry: 'banana\nmel\narroz' })
    assert.deepEqual([listed.map(({ name }) => name), table], [['bananas'], undefined])
    assert.deepEqual(await list.getItems(), before)
  })

  test('gives a member the shops of the shared list, but not the owner’s others', async () => {
    await (await createTestList(site.users.ana)).add({ name: 'anel', shop: 'Ourivesaria' })
    const { ana, rui } = await createSharedTestList(site.users)
    await ana.add({ name: 'sal', shop: 'Zé, Spar' })
    assert.deepEqual((await preview(rui, { entry: 'Spar:\nmel' })).shops, ['Zé', 'Spar'])
  })

  test('reads a table, and reads it again with the column that the user chose', async () => {
    const list = await createTestList(site.users.ana)
    const entry = 'Artigo\tQuantidade\tLoja\nleite\t2\t<b>magro</b>'
    const html = (await preview(list, { entry })).table?.chooserHtml ?? ''
    assert.doesNotMatch(html, /<b>/)
    const [choice = ''] = /column:[\w-]+-2:note/.exec(html) ?? []
    const { table } = await preview(list, { entry, do: choice })
    const [item] = table?.parsed.ok ? table.parsed.entries : []
    assert.deepEqual([item?.name, item?.shop, table?.columns], ['leite', '', choice])
    assert.match(item?.note ?? '', /magro/)
  })

  test('needs a CSRF token, and has the limits of an addition', async () => {
    const list = await createTestList(site.users.ana)
    assert.equal((await list.user.postRaw(`${list.base}/rever`, { entry: 'a\nb' })).status, 403)
    assert.equal((await preview(list, { entry: 'leite\t2\n'.repeat(202) })).table?.parsed.ok, false)
    assert.equal((await postForm(list, '/rever', { entry: 'a'.repeat(70_000) })).status, 413)
  })

  test('once changed, adds exactly its items, and only once', async () => {
    const list = await createTestList(site.users.ana)
    const fields = { entry: '- 250 g fiambre', chosen: JSON.stringify([HAM]), operation: randomUUID() }
    assert.equal((await postForm(list, '/', fields)).status, 201)
    assert.equal((await postForm(list, '/', fields)).status, 200)
    const { quantity, unit, shop, note, aisle, price, pricePer } = await list.getItem('fiambre')
    assert.deepEqual(
      [quantity, unit, shop, note, aisle, price, pricePer],
      [250, 'g', 'Lidl', 'fino\nFesta', 'frozen', 1.99, 100]
    )
  })

  test('once changed, is a retry if a release without previews has added its text', async () => {
    const list = await createTestList(site.users.ana)
    const fields = { entry: '- 250 g fiambre', operation: randomUUID() }
    await postForm(list, '/', fields)
    const retry = await postForm(list, '/', { ...fields, chosen: JSON.stringify([HAM]) })
    assert.equal((retry.json() as { status: string }).status, 'already')
  })

  test('once changed, is rejected if any member of an item is invalid', async () => {
    const list = await createTestList(site.users.ana)
    const invalid = ['', 0, '1', 'x'.repeat(141), '\0', 'roof', 'yes', -1, 0.5, 'ZZZ']
    const items = invalid.flatMap((value, index) => [value, {}].map(member => [(HAM as unknown[]).with(index, member)]))
    const values = [...items, [], [null], {}, Array(201).fill(HAM)].map(value => JSON.stringify(value))
    for (const chosen of ['[', ...values])
      assert.equal((await postForm(list, '/', { entry: 'sal', chosen })).status, 400, chosen)
    assert.deepEqual(await list.getItems(), [])
  })
})
