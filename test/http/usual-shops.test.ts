import assert from 'node:assert/strict'
import { describe, test } from 'node:test'
import {
  createSharedTestList,
  createShareTokenViaApi,
  createTestList,
  eventually,
  forEachEngine,
  setUpSuiteSite,
  type TestList
} from '../helper.ts'

const addText = (list: TestList, text: string) => list.post('/add', { text })

/** Types a name, and returns the shop that it gets. The preview must predict that shop. */
async function getFilledShop(list: TestList, name: string): Promise<string> {
  await list.getPage()
  const preview = await list.user.postJson(`${list.base}/rever`, { entry: name })
  const { remembered } = preview.json() as { remembered: { shop: string }[] }
  await addText(list, name)
  const { shop } = await list.getItem(name)
  assert.equal(remembered[0]?.shop ?? '', shop)
  return shop
}

/** Waits for the suggestions of the list's user, which are written in the background. */
const expectSuggestions = ({ user }: TestList, query: string, expected: string[]) =>
  eventually(async () => {
    const response = await user.api.get(`/suggestions?q=${query}`)
    const { suggestions } = response.json() as { suggestions: { quantity: number; name: string; shop: string }[] }
    assert.deepEqual(
      suggestions.map(({ quantity, name, shop }) => `${quantity} ${name} @${shop}`),
      expected
    )
  })

forEachEngine('the usual shop', engine => {
  const site = setUpSuiteSite(engine, { household: true })

  async function addToPrivateList(name: string, shop: string, user = site.users.ana): Promise<void> {
    const list = await createTestList(user)
    await list.add({ name, shop })
    await expectSuggestions(list, name, [`1 ${name} @${shop}`])
  }

  test('serves both forms of a product, also from a row of release 1.1, but no other product', async () => {
    const list = await createTestList(site.users.ana)
    await site.database.query(
      `insert into remembered (account_id, folded, name, shop, unit, thousandths, score, bought_at)
       values (${list.user.id}, 'bananas', 'bananas', 'Lidl', '', 1000, 1, 1)`
    )
    await addToPrivateList('pepper', 'Aldi')
    assert.equal(await getFilledShop(list, 'banana'), 'Lidl')
    assert.equal(await getFilledShop(list, 'peppers'), '')
  })

  describe('from a private list', () => {
    test('stays off a list with members, and still serves private lists', async () => {
      for (const who of ['ana', 'rui'] as const) {
        const list = (await createSharedTestList(site.users))[who]
        await addToPrivateList('wine', 'Hidden Cellar', list.user)
        assert.equal(await getFilledShop(list, 'Wine'), '')
        await expectSuggestions(list, 'wine', ['1 Wine @Hidden Cellar'])
        assert.equal(await getFilledShop(await createTestList(list.user), 'wine'), 'Hidden Cellar')
      }
    })

    const grants: Record<string, (list: TestList) => Promise<unknown>> = {
      'a guest link': ({ user, id }) => createShareTokenViaApi(user, id, { may: 'read' }, 'guest-links'),
      'an invitation link': ({ user, id }) => createShareTokenViaApi(user, id),
      'a direct invitation': ({ id }) =>
        site.database.query(
          `insert into direct_invitations (list_id, account_id, id, role, status, created_at, expires_at)
           values (${id}, ${site.users.rui.id}, 'x', 'reader', 'open', 1, ${2 * Date.now()})`
        )
    }
    for (const [title, grant] of Object.entries(grants)) {
      test(`stays off a list with ${title} and out of its regulars, until that expires`, async () => {
        for (const name of ['gin', 'rum']) await addToPrivateList(name, 'Hidden Cellar')
        const list = await createTestList(site.users.ana)
        await grant(list)
        assert.doesNotMatch(await list.getPage(), /Hidden Cellar/)
        assert.equal(await getFilledShop(list, 'gin'), '')
        for (const table of ['invitations', 'direct_invitations'])
          await site.database.query(`update ${table} set expires_at = 1 where list_id = ${list.id}`)
        assert.equal(await getFilledShop(list, 'rum'), 'Hidden Cellar')
      })
    }

    test('yields to the shop where the product was bought on the shared list', async () => {
      const { ana, rui } = await createSharedTestList(site.users)
      await addText(rui, 'beers @Lidl')
      await rui.buy('beers')
      await addToPrivateList('beer', 'Hidden Cellar')
      assert.equal(await getFilledShop(ana, 'beer'), 'Lidl')
    })

    test('yields to the shop that the user last gave the product on the shared list', async () => {
      const { ana } = await createSharedTestList(site.users)
      await addText(ana, '1 l Mead @Lidl')
      await ana.buy('Mead')
      await addToPrivateList('mead', 'Hidden Cellar')
      assert.equal(await getFilledShop(ana, 'mead'), 'Lidl')
    })

    test('stays off a shared list if release 1.1 stored it, which records no list', async () => {
      const { ana } = await createSharedTestList(site.users)
      await addText(ana, '2 ciders @Lidl')
      await ana.edit('ciders', { quantity: 3 })
      await ana.buy('ciders')
      await expectSuggestions(ana, 'cider', ['3 ciders @Lidl'])
      await site.database.query(`update remembered set shop = 'Hidden Cellar' where folded = 'ciders'`)
      assert.equal(await getFilledShop(ana, 'cider'), 'Lidl')
    })
  })

  describe('after an undo', () => {
    const undo = (list: TestList, version: number) => list.post(`/changes/${version}/undo`)

    test('is as before each undone addition, as is the suggestion', async () => {
      const list = await createTestList(site.users.ana)
      await addText(list, 'port @Lidl')
      await list.buy('port')
      const first = await addText(list, '2 Port @Typo')
      await expectSuggestions(list, 'port', ['2 Port @Typo'])
      await undo(list, await addText(list, '3 PORT @Tpyo'))
      await undo(list, first)
      await expectSuggestions(list, 'port', ['1 port @Lidl'])
      assert.equal(await getFilledShop(list, 'port'), 'Lidl')
    })

    test('is as before a merged addition, whichever member undoes it', async () => {
      const { ana, rui } = await createSharedTestList(site.users)
      await ana.add('kefir')
      await expectSuggestions(ana, 'kefir', ['1 kefir @'])
      const version = await ana.post('/add', { items: [{ name: 'kefir', quantity: 5, shop: 'Typo' }], merge: true })
      await expectSuggestions(ana, 'kefir', ['5 kefir @Typo'])
      await undo(rui, version)
      await expectSuggestions(ana, 'kefir', ['1 kefir @'])
    })

    test('is gone with all additions and purchases since a version, but only for their author', async () => {
      const { ana, rui } = await createSharedTestList(site.users)
      await addToPrivateList('tofu', 'Aldi', rui.user)
      const since = await rui.add('salt')
      await addText(ana, 'tofu @Lidl')
      await ana.buy('tofu')
      await addText(ana, 'tofu @Typo')
      await expectSuggestions(ana, 'tofu', ['1 tofu @Typo'])
      await rui.post('/undo', { since })
      await expectSuggestions(ana, 'tofu', [])
      await expectSuggestions(rui, 'tofu', ['1 tofu @Aldi'])
    })

    test('returns with a redo, and is gone when the addition is undone again', async () => {
      const list = await createTestList(site.users.ana)
      const added = await addText(list, 'miso @Lidl')
      await expectSuggestions(list, 'miso', ['1 miso @Lidl'])
      const undone = await undo(list, added)
      await expectSuggestions(list, 'miso', [])
      await undo(list, undone)
      await expectSuggestions(list, 'miso', ['1 miso @Lidl'])
      await undo(list, added)
      await expectSuggestions(list, 'miso', [])
    })
  })
})
