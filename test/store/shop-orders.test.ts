import assert from 'node:assert/strict'
import { before, test } from 'node:test'
import { createOwnerListAccess } from '../../src/lists/access.ts'
import { createItemService, type ItemService } from '../../src/lists/items/service.ts'
import { createShopService, type ShopService } from '../../src/lists/shops/service.ts'
import { MAX_SHOPS_WITH_SORT_ORDER } from '../../src/model/limits.ts'
import { groupItemsByShop } from '../../src/model/shops/groups.ts'
import { EMPTY_SHOP_ORDERING } from '../../src/model/shops/sort-order-format.ts'
import type { Store } from '../../src/open-store.ts'
import { foldCaseAndAccents } from '../../src/shared/text.ts'
import { forEachEngine, setUpSuiteSite } from '../helper.ts'

const MINUTE_MS = 60_000
const now = Date.UTC(2026, 10, 27)

forEachEngine('stored shop order', engine => {
  const site = setUpSuiteSite(engine, { server: 'none' })
  let store: Store
  let shops: ShopService
  let otherServerShops: ShopService
  let itemService: ItemService
  const failures: unknown[] = []
  before(() => {
    store = site.stores[0]
    ;[shops, otherServerShops] = site.stores.map(serverStore =>
      createShopService(serverStore, error => failures.push(error))
    ) as [ShopService, ShopService]
    store.changes.listen(shops.listen, assert.ifError)
    itemService = createItemService(store)
  })

  const add = async (accountId: number, names: string, shop: string) => {
    for (const name of names.split(' ')) {
      await itemService.addItems(store.createSession(), createOwnerListAccess(accountId), [
        { name, thousandths: 1000, unit: '', shop, note: '' }
      ])
    }
  }
  const recordTrip = async (accountId: number, names: string, shop: string, at: number) => {
    const ticked = names.split(' ').map((name, index) => ({ name, shop, doneAt: at + index * MINUTE_MS }))
    shops.enqueueTicks(accountId, ticked)
    await shops.whenIdle()
    assert.deepEqual(failures, [])
  }
  const getShopOrder = async (accountId: number) =>
    (await shops.getOverview(store.createSession(), accountId)).shops.join(', ')
  const getItemOrder = async (accountId: number, shop: string) =>
    (await shops.findShop(store.createSession(), accountId, shop))?.names.join(' ')
  const getOrdering = async (accountId: number) =>
    (await itemService.findListView(store.createSession(), createOwnerListAccess(accountId)))?.ordering ??
    EMPTY_SHOP_ORDERING
  const move = (accountId: number, shop: string, name: string, before: string) =>
    shops.moveName(store.createSession(), accountId, shop, name, before === '' ? 'end' : { before })

  test('is alphabetical until it is set, and new shops go last', async () => {
    const account = await site.addAccount()
    await add(account, 'a', 'Talho')
    await add(account, 'b', 'Lidl, Aldi')
    await add(account, 'c', '')
    assert.equal(await getShopOrder(account), ', Aldi, Lidl, Talho')
    await shops.moveShop(store.createSession(), account, 'TALHO', { before: 'aldi' })
    assert.equal(await getShopOrder(account), ', Talho, Aldi, Lidl')
    await shops.moveShop(store.createSession(), account, '', 'end')
    assert.equal(await getShopOrder(account), 'Talho, Aldi, Lidl, ')
    await add(account, 'd', 'Bazar')
    assert.equal(await getShopOrder(account), 'Talho, Aldi, Lidl, , Bazar')
  })

  test('has one place for both forms of a product, and one each for pepper and peppers', async () => {
    const account = await site.addAccount()
    await recordTrip(account, 'peppers bananas milk pepper', 'Lidl', now)
    await recordTrip(account, 'peppers banana milk pepper', 'Lidl', now + 1440 * MINUTE_MS)
    await add(account, 'banana', 'Lidl')
    assert.equal(await getItemOrder(account, 'Lidl'), 'peppers bananas milk pepper')
    const items = ['milk', 'banana'].map(name => ({ name, shop: 'Lidl' }))
    assert.deepEqual(groupItemsByShop(items, await getOrdering(account))[0]?.items, items.toReversed())
    assert.deepEqual(await move(account, 'Lidl', 'banana', 'pepper'), {
      status: 'moved',
      order: ['peppers', 'milk', 'bananas', 'pepper']
    })
  })

  test('within a shop is stored by item name, and outlives the items', async () => {
    const account = await site.addAccount()
    await add(account, 'Pão Leite Ovos', 'Lidl')
    assert.equal(await getItemOrder(account, 'lidl'), 'Leite Ovos Pão')
    assert.deepEqual(await move(account, 'LIDL', 'pao', 'ovos'), { status: 'moved', order: ['Leite', 'Pão'] })
    assert.equal(await getItemOrder(account, 'Lidl'), 'Leite Pão Ovos')
    const where = createOwnerListAccess(account)
    const ids = (await itemService.findListView(store.createSession(), where))?.items.map(({ id }) => id) ?? []
    await itemService.removeItems(store.createSession(), where, ids)
    assert.equal(await getItemOrder(account, 'Lidl'), 'Leite Pão')
    await add(account, 'PÃO LEITE', 'Lidl')
    const view = await itemService.findListView(store.createSession(), createOwnerListAccess(account))
    const [group] = groupItemsByShop(view?.items ?? [], view?.ordering ?? EMPTY_SHOP_ORDERING)
    assert.deepEqual(
      group?.items.map(({ name }) => name),
      ['LEITE', 'PÃO']
    )
  })

  test('keeps concurrent moves from two servers, and a repeated move changes nothing', async () => {
    const account = await site.addAccount()
    await add(account, 'a b c d e f g h', 'Lidl')
    await move(account, 'Lidl', 'h', '')
    const moves = ['b', 'd', 'f'].map(name => [name, 'a'] as const)
    await Promise.all(
      [...moves, ...moves].map(([name, before], index) =>
        (index % 2 ? otherServerShops : shops).moveName(store.createSession(), account, 'Lidl', name, { before })
      )
    )
    const order = (await getItemOrder(account, 'Lidl')) ?? ''
    assert.match(order, /^[bdf] [bdf] [bdf] a c e g h$/)
    const [first = ''] = order.split(' ')
    await move(account, 'Lidl', first, 'a')
    const orderAfterMove = await getItemOrder(account, 'Lidl')
    await move(account, 'Lidl', first, 'a')
    assert.equal(await getItemOrder(account, 'Lidl'), orderAfterMove)
  })

  test('is private to each account', async () => {
    const [owner, otherAccount] = [await site.addAccount(), await site.addAccount()]
    await add(owner, 'a b', 'Segredo')
    await move(owner, 'Segredo', 'b', 'a')
    assert.equal(await getShopOrder(otherAccount), '')
    assert.equal(await getItemOrder(otherAccount, 'Segredo'), undefined)
    assert.deepEqual(await move(otherAccount, 'Segredo', 'a', 'b'), { status: 'notFound' })
    assert.equal(await shops.removeOrder(store.createSession(), otherAccount, 'Segredo'), false)
    assert.deepEqual([...(await getOrdering(otherAccount)).names], [])
    assert.equal(await getItemOrder(owner, 'Segredo'), 'b a')
  })

  test('is returned with the list, even one that is empty and has no change yet', async () => {
    const account = await site.addAccount()
    const view = async () => {
      const db = store.createSession()
      const found = await itemService.findListView(db, createOwnerListAccess(account))
      assert.ok(found)
      return found
    }
    assert.deepEqual((await view()).ordering, EMPTY_SHOP_ORDERING)
    await recordTrip(account, 'b a', 'Lidl', now)
    await shops.moveShop(store.createSession(), account, 'Lidl', 'end')
    const ordering = { setShops: new Set(), shops: ['Lidl'], names: new Map([['lidl', ['b', 'a']]]) }
    const empty = await view()
    assert.deepEqual([empty.items, empty.ordering, empty.list.isFirst], [[], ordering, true])
    await add(account, 'x y z', 'Lidl')
    const full = await view()
    assert.deepEqual(
      full.items.map(({ name }) => name),
      ['z', 'y', 'x']
    )
    assert.deepEqual(full.ordering, ordering)
    assert.ok(full.list.version >= 3)
    assert.equal(
      await itemService.findListView(store.createSession(), createOwnerListAccess(account, 987_654)),
      undefined
    )
  })

  test('is learned when ticked items are cleared, and not before', async () => {
    const account = await site.addAccount()
    await add(account, 'pao leite ovos sal mel', 'Lidl')
    const where = createOwnerListAccess(account)
    const idsByName = new Map(
      (await itemService.findListView(store.createSession(), where))?.items.map(({ id, name }) => [name, id])
    )
    for (const type of ['ovos', 'pao', 'leite', 'sal', 'mel']) {
      await itemService.tick(store.createSession(), where, { done: [idsByName.get(type) ?? 0] })
      // Ticks in the same millisecond have no order.
      for (const at = Date.now(); Date.now() === at; ) await new Promise(resolve => setImmediate(resolve))
    }
    await shops.whenIdle()
    assert.equal(await getItemOrder(account, 'Lidl'), 'leite mel ovos pao sal')
    const tickedItems = (await itemService.findListView(store.createSession(), where))?.items ?? []
    await itemService.clear(store.createSession(), where, tickedItems, 'a-key')
    await itemService.clear(store.createSession(), where, tickedItems, 'a-key')
    await shops.whenIdle()
    assert.deepEqual(failures, [])
    assert.equal(await getItemOrder(account, 'Lidl'), 'ovos pao leite sal mel')
  })

  test('set manually is changed by no trip, until all its places are forgotten', async () => {
    const account = await site.addAccount()
    await add(account, 'a b c', 'Lidl')
    await move(account, 'Lidl', 'c', '')
    await recordTrip(account, 'c a b', 'Lidl', now)
    await recordTrip(account, 'c a b', 'Lidl', now + 24 * 60 * MINUTE_MS)
    assert.equal(await getItemOrder(account, 'Lidl'), 'a b c')
    await shops.removeNameFromAllOrders(store.createSession(), account, () => true)
    await recordTrip(account, 'c a b', 'Lidl', now + 7 * 24 * 60 * MINUTE_MS)
    assert.equal(await getItemOrder(account, 'Lidl'), 'c a b')
  })

  test('is not learned while learning is turned off', async () => {
    const account = await site.addAccount()
    await shops.setLearning(store.createSession(), account, false)
    assert.equal((await shops.getOverview(store.createSession(), account)).learns, false)
    await recordTrip(account, 'a b', 'Lidl', now)
    assert.equal(await getItemOrder(account, 'Lidl'), undefined)
    await shops.setLearning(store.createSession(), account, true)
    await recordTrip(account, 'a b', 'Lidl', now)
    assert.equal(await getItemOrder(account, 'Lidl'), 'a b')
  })

  test('can be deleted for one name or for a whole shop', async () => {
    const account = await site.addAccount()
    await recordTrip(account, 'c b a', 'Lidl', now)
    await shops.moveShop(store.createSession(), account, 'Lidl', 'end')
    assert.equal(await shops.removeOrder(store.createSession(), account, 'LIDL', 'B'), true)
    assert.equal(await shops.removeOrder(store.createSession(), account, 'LIDL', 'B'), false)
    assert.equal(await getItemOrder(account, 'Lidl'), 'c a')
    await recordTrip(account, 'c a', 'Lidl', now + 60 * 24 * MINUTE_MS)
    assert.equal(await getItemOrder(account, 'Lidl'), 'c a')
    assert.equal(await shops.removeOrder(store.createSession(), account, 'lidl'), true)
    assert.equal(await getShopOrder(account), '')
    assert.equal(await shops.removeOrder(store.createSession(), account, 'lidl'), false)
  })

  test(`is kept for at most ${MAX_SHOPS_WITH_SORT_ORDER} shops`, async () => {
    const account = await site.addAccount()
    const ticked = Array.from({ length: MAX_SHOPS_WITH_SORT_ORDER + 3 }, (_, shop) =>
      ['a', 'b'].map((name, index) => ({ name, shop: `Loja ${shop}`, doneAt: now + index }))
    )
    shops.enqueueTicks(account, ticked.flat())
    await shops.whenIdle()
    assert.deepEqual(failures, [])
    const { names } = await getOrdering(account)
    assert.equal(names.size, MAX_SHOPS_WITH_SORT_ORDER)
  })

  test('is learned and removed for a shop whose name or folded name exceeds its column', async () => {
    const account = await site.addAccount()
    const readRows = () => site.database.query(`select shop, name from shop_orders where account_id = ${account}`)
    for (const shop of ['ß'.repeat(140), 'x'.repeat(255)]) {
      await recordTrip(account, 'b a', shop, now)
      assert.deepEqual((await getOrdering(account)).names.get(foldCaseAndAccents(shop)), ['b', 'a'])
      assert.ok((await readRows()).flatMap(Object.values).every(text => text.length <= 140))
      assert.ok(await shops.removeOrder(store.createSession(), account, shop))
    }
    assert.deepEqual(await readRows(), [])
  })

  if (engine === 'sqlite')
    test('that release 1.3 stored under too long a key is found, and fits its column after the next write', async () => {
      const [account, shop] = [await site.addAccount(), 'ß'.repeat(140)]
      await recordTrip(account, 'b a', shop, now)
      await site.database.query(`update shop_orders set shop = '${'ss'.repeat(140)}' where account_id = ${account}`)
      assert.ok(await shops.removeOrder(store.createSession(), account, shop, 'b'))
      assert.equal(await getItemOrder(account, shop), 'a')
      const rows = await site.database.query(`select shop from shop_orders where account_id = ${account}`)
      assert.deepEqual(
        rows.map(row => String(row.shop).length <= 140),
        [true]
      )
    })

  test('is ignored when the stored JSON is invalid', async () => {
    const account = await site.addAccount()
    await add(account, 'b a', 'Lidl')
    await recordTrip(account, 'b a', 'Lidl', now)
    for (const corrupt of ['', 'x', '{}', '[1]', 'null', '{"shop":1,"names":[]}', '[{"at":1}]']) {
      await site.database.query(
        `update shop_orders set ordered = '${corrupt}', trips = '${corrupt}' where account_id = ${account}`
      )
      assert.equal(await getItemOrder(account, 'Lidl'), 'a b', corrupt)
      await recordTrip(account, 'b a', 'Lidl', now)
      assert.equal(await getItemOrder(account, 'Lidl'), 'b a')
    }
  })
})
