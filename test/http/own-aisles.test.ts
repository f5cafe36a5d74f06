import assert from 'node:assert/strict'
import { randomUUID } from 'node:crypto'
import { test } from 'node:test'
import { AISLES } from '../../src/model/aisles/aisle.ts'
import {
  addAisle,
  assertAisle,
  deleteAisle,
  FIVE_PRODUCTS,
  getAisleIds,
  getAisles,
  openItemForm,
  readAisleHeadings,
  setAisleOrder
} from '../helper/aisles.ts'
import { testResponseCoverage } from '../helper/openapi.ts'
import {
  assertProblemResponse,
  createSharedTestList,
  createTestList,
  createTestUser,
  extractVisibleText,
  forEachEngine,
  IF_MATCH_ANY_OPTIONS,
  needsOwnProcess,
  setUpSuiteSite,
  startTestServerProcess
} from '../helper.ts'

forEachEngine("a list's own aisles", engine => {
  const site = setUpSuiteSite(engine, { household: true })

  async function createListWithPharmacy() {
    const { ana, rui } = await createSharedTestList(site.users)
    await ana.add(...FIVE_PRODUCTS)
    const pharmacy = await addAisle(rui, 'Farmácia')
    await rui.edit('champô', { aisleId: pharmacy })
    return { ana, rui, pharmacy }
  }

  test('are added once for a retried request, and any aisle can be renamed', async () => {
    const list = await createTestList(site.users.ana)
    const { api } = list.user
    const options = { headers: { 'idempotency-key': randomUUID() } }
    const add = () => api.post(`${list.apiPath}/aisles`, { name: ' Madeiras ' }, options)
    const [first, retry] = [await add(), await add()]
    assert.deepEqual([first.status, retry.status, retry.text], [201, 201, first.text])
    await api.patch(`${list.apiPath}/aisles/other`, { name: 'Resto' })
    const aisles = await getAisles(list)
    assert.deepEqual(
      aisles.slice(14).map(({ name }) => name),
      ['Madeiras', 'Resto']
    )
  })

  test('a built-in aisle that gets its name back is translated again', async () => {
    const list = await createTestList(site.users.ana)
    for (const name of ['Forno', 'Padaria'])
      await list.user.api.patch(`${list.apiPath}/aisles/bakery`, { name }, { headers: { 'accept-language': 'pt' } })
    assert.match(await list.getPage('/corredores', { 'accept-language': 'en' }), />Bakery</)
  })

  test('reject bad names, and a 51st also by undo', async () => {
    const { ana, pharmacy } = await createListWithPharmacy()
    const { api } = ana.user
    const add = (name: string) => api.post(`${ana.apiPath}/aisles`, { name }, { headers: { 'accept-language': 'pt' } })
    for (const name of ['FARMACIA', 'padaria']) assertProblemResponse(await add(name), 409, 'aisle_name_taken')
    for (const name of [' ', 'a\u0000', 'x'.repeat(61)]) assertProblemResponse(await add(name), 400, 'invalid')
    assertProblemResponse(await api.delete(`${ana.apiPath}/aisles/dairy`), 409, 'built_in_aisle')
    const deletion = await deleteAisle(ana, pharmacy)
    assertProblemResponse(await api.delete(`${ana.apiPath}/aisles/${pharmacy}`), 404, 'not_found')
    for (let count = 1; count <= 50; count++) await addAisle(ana, `Corredor ${count}`)
    assertProblemResponse(await add('Mais um'), 409, 'aisles_full')
    assertProblemResponse(await api.post(`${ana.apiPath}/changes/${deletion}/undo`), 409, 'aisles_full')
    const { status, text } = await ana.submit('/corredores', '/corredores/nome', { id: '', name: 'Mais um' })
    assert.equal(status, 409)
    assert.match(text, /value="Mais um".*50 corredores/s)
  })

  test('have one heading, whose name stays text, whatever their items fall back to', async () => {
    const { ana, pharmacy } = await createListWithPharmacy()
    await ana.edit('leite', { aisleId: pharmacy })
    await ana.user.api.patch(`${ana.apiPath}/aisles/${pharmacy}`, { name: '"><b>{count}' })
    for (const path of ['/', '/?loja=Lidl', '/imprimir'])
      assert.deepEqual(readAisleHeadings(await ana.getPage(path)), ['produce', 'bakery', 'drinks', pharmacy])
    for (const path of ['/', '/imprimir', '/corredores', '/historico', '/novo']) {
      const html = await ana.getPage(path)
      assert.ok(html.includes('&lt;b&gt;{count}') && !html.includes('<b>{'), path)
    }
  })

  test('are remembered for the product, until the choice is undone', async () => {
    const { ana, pharmacy } = await createListWithPharmacy()
    await ana.undo(await ana.edit('leite', { aisleId: pharmacy }))
    await ana.buy('champô', 'leite')
    await ana.type('champô\nleite')
    await assertAisle(ana, 'champô', 'personal-care', pharmacy)
    await assertAisle(ana, 'leite', 'dairy')
  })

  test('are remembered for a product that was bought from one, until that is undone', async () => {
    const list = await createTestList(site.users.ana)
    const cellar = await addAisle(list, 'Cave')
    await list.type('Cave:\ncerveja\nvinho\nsidra')
    await list.edit('vinho', { done: true })
    for (const name of ['vinho', 'sidra'])
      await list.user.api.delete(`${list.apiPath}/items/${(await list.getItem(name)).id}`, IF_MATCH_ANY_OPTIONS)
    const clearing = await list.buy('cerveja')
    const addition = await list.add('cerveja', 'vinho', 'sidra')
    for (const name of ['cerveja', 'vinho']) await assertAisle(list, name, 'drinks', cellar)
    await assertAisle(list, 'sidra', 'drinks')

    for (const version of [addition, clearing]) await list.undo(version)
    await list.add('cervejas')
    await assertAisle(list, 'cervejas', 'drinks')
  })

  test('keep an item whose client sends back what it read, and lose it to a changed member', async () => {
    const { ana, pharmacy } = await createListWithPharmacy()
    for (const [patch, aisle, aisleId] of [
      [{ aisle: 'personal-care', name: 'champô' }, 'personal-care', pharmacy],
      [{ aisleId: 'personal-care' }, 'personal-care', 'personal-care'],
      [{ aisle: 'baby', aisleId: pharmacy }, 'baby', pharmacy],
      [{ aisle: 'pets', aisleId: pharmacy }, 'pets', 'pets'],
      [{ aisleId: pharmacy }, 'pets', pharmacy],
      [{ aisle: 'baby' }, 'baby', 'baby']
    ] as const) {
      await ana.edit('champô', patch)
      await assertAisle(ana, 'champô', aisle, aisleId)
    }
  })

  test('return with an undo to their place, with the items that nobody has moved since', async () => {
    const { ana, rui, pharmacy } = await createListWithPharmacy()
    for (const name of ['leite', 'pão']) await ana.edit(name, { aisleId: pharmacy })
    await setAisleOrder(ana, [pharmacy])
    const deletion = await deleteAisle(ana, pharmacy)
    await assertAisle(ana, 'champô', 'personal-care')
    assert.equal((await ana.user.api.getChangesSince(deletion - 1, ana.id)).items.length, 3)
    await rui.buy('pão')
    await rui.edit('leite', { aisle: 'baby' })
    const undo = await rui.undo(deletion)
    await assertAisle(ana, 'champô', 'personal-care', pharmacy)
    await assertAisle(ana, 'leite', 'baby')
    assert.equal((await getAisleIds(ana))[0], pharmacy)
    await rui.undo(undo)
    assert.equal((await getAisleIds(ana)).length, AISLES.length)
    await ana.post('/undo', { since: deletion - 1 })
    await assertAisle(ana, 'pão', 'bakery', pharmacy)
  })

  test('stay when their addition is undone while they have items', async () => {
    const { ana } = await createListWithPharmacy()
    const addition = (await ana.getItem('champô')).version - 1
    assertProblemResponse(await ana.user.api.post(`${ana.apiPath}/changes/${addition}/undo`), 409, 'overtaken')
  })

  test('give way to the built-in aisle wherever a deleted one is named', async () => {
    const { ana, rui, pharmacy } = await createListWithPharmacy()
    const submit = await openItemForm(ana, 'leite')
    const clearing = await ana.buy('champô')
    await deleteAisle(rui, pharmacy)
    await ana.undo(clearing)
    await assertAisle(ana, 'champô', 'personal-care')
    await ana.add({ name: 'arroz', aisleId: pharmacy })
    await assertAisle(ana, 'arroz', 'pantry')
    await submit({ aisle: pharmacy, note: 'magro' })
    assert.match(extractVisibleText(await ana.getPage()), /Esse corredor foi apagado.*Laticínios.*magro/s)
    await assertAisle(ana, 'leite', 'dairy')
  })

  test('follow an item to a list with an aisle of that name, and return with an undo', async () => {
    const { ana, pharmacy } = await createListWithPharmacy()
    const [plain, other] = [await createTestList(ana.user), await createTestList(ana.user)]
    const namesake = await addAisle(other, 'farmacia')
    const items = [(await ana.getItem('champô')).id]
    for (const [target, aisleId] of [
      [plain, 'personal-care'],
      [other, namesake]
    ] as const) {
      const move = await ana.post('/move', { items, to: target.id })
      await assertAisle(target, 'champô', 'personal-care', aisleId)
      await ana.undo(move)
      await assertAisle(ana, 'champô', 'personal-care', pharmacy)
      await ana.post('/copy', { items, to: target.id })
      await assertAisle(target, 'champô', 'personal-care', aisleId)
    }
  })

  test("survive an edit on the item's page, which reports a partner's other choice", async () => {
    const { ana, rui, pharmacy } = await createListWithPharmacy()
    await (await openItemForm(ana, 'champô'))({ note: 'suave' })
    await assertAisle(ana, 'champô', 'personal-care', pharmacy)
    await (await openItemForm(ana, 'champô'))({ aisle: 'personal-care' })
    await assertAisle(ana, 'champô', 'personal-care')
    for (const aisleId of [pharmacy, 'pets']) {
      const submit = await openItemForm(ana, 'champô')
      await rui.edit('champô', { aisleId })
      assert.equal((await submit({ aisle: 'baby' })).status, 409)
    }
  })

  test('have their regulars among the tiles', async () => {
    const { ana, pharmacy } = await createListWithPharmacy()
    await ana.buy('champô')
    assert.match(await ana.getPage('/habituais'), new RegExp(`id="tiles-${pharmacy}".*?Farmácia.*?champô`, 's'))
  })

  test('are added once each when a second web server is killed amid the requests', needsOwnProcess, async t => {
    const list = await createTestList(await createTestUser(t, site))
    const second = await startTestServerProcess(t, site.database.env)
    const names = Array.from({ length: 10 }, () => randomUUID())
    const add = (name: string) =>
      list.user.api.post(`${list.apiPath}/aisles`, { name }, { headers: { 'idempotency-key': name } })
    list.user.moveTo(second)
    const requests = names.map(add)
    await Promise.any(requests)
    await second.kill()
    await Promise.allSettled(requests)
    list.user.moveTo(site.server)
    for (const name of names) assert.equal((await add(name)).status, 201)
    assert.equal((await getAisles(list)).length, AISLES.length + names.length)
  })

  test('are out of reach of other accounts', async () => {
    const list = await createTestList(site.users.ana)
    const [{ api }, path] = [site.users.rui, `${list.apiPath}/aisles`]
    for (const response of [
      await api.get(path),
      await api.post(path, { name: 'a' }),
      await api.patch(`${path}/dairy`, { name: 'a' }),
      await api.put(`${path}/order`, { aisles: [] })
    ])
      assertProblemResponse(response, 404, 'not_found')
  })

  testResponseCoverage(site, 'aisles')
})
