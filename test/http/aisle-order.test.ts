import assert from 'node:assert/strict'
import { test } from 'node:test'
import { getHtmlFormByAction } from '../../lab/workload/forms.ts'
import { AISLES } from '../../src/model/aisles/aisle.ts'
import { FIVE_PRODUCTS, getAisleIds, readAisleHeadings, setAisleOrder, tickInOrder } from '../helper/aisles.ts'
import {
  createSharedTestList,
  createTestHousehold,
  createTestList,
  forEachEngine,
  IF_MATCH_ANY_OPTIONS,
  setUpSuiteSite,
  type TestList
} from '../helper.ts'

const USUAL = ['produce', 'bakery', 'dairy', 'drinks', 'personal-care']
const BACKWARDS = FIVE_PRODUCTS.toReversed()

const readWalk = async (list: TestList, shop?: string) =>
  readAisleHeadings(await list.getPage(shop ? `/?loja=${shop}` : '/'))

/** Presses Clear in a view, and puts the products back on the list. */
async function clearAndRefill(list: TestList, shop?: string) {
  const html = await list.getPage(shop ? `/?loja=${shop}` : '/')
  const { csrf_token, was, loja } = getHtmlFormByAction(html, `${list.base}/marcar`).buildSubmission().form
  assert.equal(
    (
      await list.user.postRaw(`${list.base}/limpar`, { csrf_token, was, ...(loja && { loja }) } as Record<
        string,
        string
      >)
    ).status,
    303
  )
  assert.deepEqual(await list.getItems(), [])
  await list.add(...FIVE_PRODUCTS)
}

forEachEngine("a list's order of aisles", engine => {
  const site = setUpSuiteSite(engine)

  // Accounts learn too, so each test has its own.
  async function createHousehold(t: Parameters<typeof createTestHousehold>[0]) {
    const lists = await createSharedTestList(await createTestHousehold(t, site))
    await lists.ana.add(...FIVE_PRODUCTS)
    return lists
  }

  test('is the same for members and guests, and a shop with its own keeps its button', async t => {
    const { ana, rui } = await createHousehold(t)
    await setAisleOrder(rui, ['drinks'])
    await setAisleOrder(rui, ['dairy', 'own-00000000'], 'Lidl')
    const general = ['drinks', 'produce', 'bakery', 'dairy', 'personal-care']
    assert.deepEqual([await readWalk(ana), await readWalk(ana, 'Mercado')], [general, general])
    assert.deepEqual(await readWalk(ana, 'LIDL'), ['dairy', 'drinks', 'produce', 'bakery', 'personal-care'])
    const link = await ana.user.api.post(`${ana.apiPath}/guest-links`, { may: 'read', days: 1 })
    const { pathname } = new URL((link.json() as { url: string }).url, site.server.url)
    assert.deepEqual(readAisleHeadings((await ana.user.get(pathname)).text), general)
    assert.match(await ana.getPage(), /\?loja=Lidl/)
    await ana.submit('/corredores?loja=Lidl', '/corredores/esquecer')
    assert.doesNotMatch(await ana.getPage(), />Lidl</)
  })

  test('keeps the moves of two users who had the page open together', async t => {
    const { ana, rui } = await createHousehold(t)
    await ana.getPage('/corredores')
    await setAisleOrder(rui, ['fish'])
    await ana.user.post(`${ana.base}/corredores/mover`, { name: 'bakery', before: 'produce' })
    assert.deepEqual((await getAisleIds(rui)).slice(0, 3), ['fish', 'bakery', 'produce'])
  })

  test('is learned for the household without a change of its own, whoever clears', async t => {
    const { ana, rui } = await createHousehold(t)
    await tickInOrder(rui, BACKWARDS)
    const { version } = await ana.getItem('bananas')
    await clearAndRefill(ana)
    assert.deepEqual(await readWalk(rui), USUAL.toReversed())
    assert.equal((await ana.getItem('bananas')).version, version + 2)
    assert.deepEqual(await getAisleIds(await createTestList(rui.user)), AISLES)
  })

  test("is learned for the shop whose view is cleared, from that user's ticks", async t => {
    const { ana, rui } = await createHousehold(t)
    await tickInOrder(rui, ['champô', 'cerveja'])
    await ana.add('iogurte', 'maçãs')
    await tickInOrder(ana, ['leite', 'iogurte', 'pão', 'bananas', 'maçãs'])
    await rui.edit('leite', { price: 1 })
    await clearAndRefill(ana, 'Lidl')
    assert.deepEqual(await readWalk(rui, 'Lidl'), ['dairy', 'bakery', 'produce', 'drinks', 'personal-care'])
    assert.deepEqual([await readWalk(ana), await readWalk(rui)], [USUAL, USUAL])
  })

  test('is not changed by a few ticks, however often, and is still learned from a whole trip', async t => {
    const { ana, rui } = await createHousehold(t)
    const few = ['pão', 'bananas', 'leite']
    for (let trip = 0; trip < 3; trip++) {
      await ana.buy(...few)
      await ana.add(...few)
    }
    assert.deepEqual([await readWalk(ana), await readWalk(rui)], [USUAL, USUAL])
    await ana.buy(...BACKWARDS)
    await ana.add(...FIVE_PRODUCTS)
    assert.deepEqual(await readWalk(rui), USUAL.toReversed())
  })

  test('is not changed by the ticks of urgent items', async t => {
    const { ana } = await createHousehold(t)
    for (const name of BACKWARDS.slice(0, 2)) await ana.edit(name, { urgent: true })
    await ana.buy(...BACKWARDS)
    await ana.add(...FIVE_PRODUCTS)
    assert.deepEqual(await readWalk(ana), USUAL)
  })

  for (const shop of ['', 'Lidl']) {
    test(`is not changed by trips once it was set for ${shop || 'all shops'}`, async t => {
      const { ana } = await createHousehold(t)
      await setAisleOrder(ana, USUAL, shop)
      for (const view of ['Lidl', '']) {
        await tickInOrder(ana, BACKWARDS)
        await clearAndRefill(ana, view)
      }
      assert.deepEqual(await readWalk(ana, 'Lidl'), USUAL)
    })
  }

  test('is not learned from a user who has turned learning off', async t => {
    const { ana, rui } = await createHousehold(t)
    await rui.user.get('/carrinho/corredores')
    await rui.user.post('/carrinho/lojas/aprender', { learns: '0' })
    for (const clearer of [rui, ana]) {
      await tickInOrder(rui, BACKWARDS)
      await clearAndRefill(clearer)
    }
    assert.deepEqual(await readWalk(rui), USUAL)
  })

  test('follows an order of products that was set, which no trip changes, until it is set itself', async t => {
    const { ana, rui } = await createHousehold(t)
    await ana.user.get('/carrinho/corredores')
    await ana.user.post(`${ana.base}/lojas/mover`, { shop: ',', name: 'leite', before: 'bananas' })
    const byHand = ['dairy', 'produce', 'bakery', 'drinks', 'personal-care']
    for (const shopper of [ana, ana, rui]) {
      await tickInOrder(shopper, BACKWARDS)
      await clearAndRefill(shopper)
    }
    assert.deepEqual(await readWalk(ana), byHand)
    await setAisleOrder(ana, [])
    assert.deepEqual(await readWalk(rui), byHand)
  })

  test('that was learned for all shops yields to an order of products that was set for one', async t => {
    const { ana, rui } = await createHousehold(t)
    await ana.user.api.put('/shops/items?shop=Lidl', { items: FIVE_PRODUCTS }, IF_MATCH_ANY_OPTIONS)
    await rui.buy(...BACKWARDS)
    await ana.add(...FIVE_PRODUCTS.map(name => ({ name, shop: 'Lidl' })))
    assert.deepEqual([await readWalk(ana, 'Lidl'), await readWalk(rui, 'Lidl')], [USUAL, USUAL.toReversed()])
  })
})
