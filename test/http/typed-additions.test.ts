import assert from 'node:assert/strict'
import { randomUUID } from 'node:crypto'
import { describe, test } from 'node:test'
import {
  assertProblemResponse,
  createTestList,
  forEachEngine,
  type ItemResponseBody,
  setUpSuiteSite,
  type TestList
} from '../helper.ts'

type Additions = { version: number; items: (ItemResponseBody & { wasListed?: true })[]; ignored: string[] }

const addText = ({ user, apiPath }: TestList, body: object, key = randomUUID()) =>
  user.api.post(`${apiPath}/add`, body, { headers: { 'idempotency-key': key } })
const describeItems = (items: readonly ItemResponseBody[]) =>
  items.map(({ quantity, unit, name, shop }) => [quantity, unit, name, shop].join('|'))

forEachEngine('typed additions', engine => {
  const site = setUpSuiteSite(engine, { pictures: true, household: true })

  describe('through the API', () => {
    test('give the same items as the page’s field', async () => {
      const [viaApi, viaPage] = [await createTestList(site.users.ana), await createTestList(site.users.ana)]
      const text = 'For the sauce:\n2 tbsp olive oil\n2 kg laranjas 1,99 €/kg @Lidl\npão no Lidl'
      await viaPage.type('sal @Lidl')
      await viaPage.buy('sal')
      await viaPage.type(text)
      const { items, ignored } = (await addText(viaApi, { text })).json() as Additions
      assert.deepEqual(describeItems(items), ['2|tbsp|olive oil|', '2|kg|laranjas|Lidl', '1||pão|Lidl'])
      assert.deepEqual([items[1]?.total, ignored], [3.98, ['For the sauce']])
      assert.deepEqual(describeItems(await viaApi.getItems()), describeItems(await viaPage.getItems()))
    })

    test('leave an item that is on the list, unless `merge` says otherwise', async () => {
      const list = await createTestList(site.users.ana)
      await addText(list, { text: '2 ovos' })
      const { items } = (await addText(list, { text: '2 ovos' })).json() as Additions
      assert.deepEqual([describeItems(items), items[0]?.wasListed], [['2||ovos|'], true])
      await addText(list, { text: '2 ovos', merge: true })
      await addText(list, { text: '2 ovos', merge: false })
      assert.deepEqual(describeItems(await list.getItems()), ['2||ovos|', '4||ovos|'])
    })

    test('get the same response when retried, and reject the key for another text', async () => {
      const [list, key] = [await createTestList(site.users.ana), randomUUID()]
      await list.add('mel')
      const first = await addText(list, { text: 'mel\n3 peras' }, key)
      await list.edit('mel', { done: true })
      const retry = await addText(list, { text: 'mel\n3 peras' }, key)
      assert.deepEqual([retry.json(), retry.headers['idempotency-replayed']], [first.json(), 'true'])
      assertProblemResponse(await addText(list, { text: 'mel\n4 peras' }, key), 422, 'key_reused')
      assert.equal((await list.getItem('mel')).done, true)
    })

    test('need either `items` or `text`, and name the line with an error', async () => {
      const list = await createTestList(site.users.ana)
      for (const body of [{}, { text: '' }, { text: ' ' }, { text: 'sal', items: [{ name: 'sal' }] }])
        assertProblemResponse(await addText(list, body), 400, 'invalid')
      const { errors } = (await addText(list, { text: 'sal\nmel 1,299€' })).json() as { errors: object[] }
      assert.match(JSON.stringify(errors), /Line 2.*two decimals.*"pointer":"\/text"/)
      assert.deepEqual(await list.getItems(), [])
    })
  })

  describe('that are retried after their text came to be read differently', () => {
    test('are a replay if the account has learned a shop since', async () => {
      const [list, operation] = [await createTestList(site.users.ana), randomUUID()]
      await list.submit('/', '/', { operation, entry: 'broa no Zeca' })
      await list.add({ name: 'sal', shop: 'Zeca' })
      assert.equal((await list.submit('/', '/', { operation, entry: 'broa no Zeca' })).status, 303)
      const changes = await site.database.query(
        `select version from changes where list_id = ${list.id} and kind = 'add'`
      )
      assert.equal(changes.length, 2)
    })
  })
})
