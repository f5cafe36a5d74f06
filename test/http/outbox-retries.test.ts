import assert from 'node:assert/strict'
import { randomUUID } from 'node:crypto'
import { type TestContext, test } from 'node:test'
import {
  createInvitationLinkViaForm,
  createSignedInClient,
  forEachEngine,
  setUpSuiteSite,
  shareFirstListViaForms,
  TestClient
} from '../helper.ts'

forEachEngine('retries from the browser’s outbox', engine => {
  const site = setUpSuiteSite(engine)
  const getAccountId = ({ page }: TestClient) => /data-user="(\d+)"/.exec(page)?.[1] ?? 'guest'

  /** Returns a function that sends the same request each time. */
  function createSender(client: TestClient, path: string, fields: Record<string, string>) {
    const operation = randomUUID()
    return async () => {
      const headers = { accept: 'application/json', 'x-account': getAccountId(client) }
      const response = await client.post(path, { ...fields, operation }, headers)
      return { code: response.status, ...(response.json() as Record<string, unknown>) } as Record<string, unknown>
    }
  }

  async function signInWithEggs(t: TestContext) {
    const ana = await createSignedInClient(t, site.server)
    await ana.addItem({ tipo: 'ovos', quantidade: 2 })
    return { ana, id: String((await ana.items())[0]?.id) }
  }

  test('a retry reports a dropped quantity, like the first response', async t => {
    const { ana, id } = await signInWithEggs(t)
    const send = createSender(ana, '/carrinho/', { entry: '12 ovos\ndoce' })
    const [first, retry] = [await send(), await send()]
    assert.equal(retry.status, 'already')
    assert.equal(first.quantityDropped, true)
    assert.equal((first.action as { value: string }).value, `${id}=12000`)
    for (const name of ['quantityDropped', 'action', 'ids', 'rows', 'message'])
      assert.deepEqual(retry[name], first[name], name)
  })

  test('a late retry of an addition that changed nothing does not untick the item', async t => {
    const { ana, id } = await signInWithEggs(t)
    const send = createSender(ana, '/carrinho/', { entry: 'ovos' })
    const first = await send()
    assert.deepEqual([first.status, first.version], ['again', undefined])
    await createSender(ana, '/carrinho/marcar', { done: id })()
    assert.deepEqual(await send(), first)
    assert.deepEqual(
      (await ana.items()).map(item => 'done' in item && item.done),
      [true]
    )
    assert.equal((await ana.get('/carrinho/historico')).status, 200)
  })

  test('an editor who became a viewer gets earlier changes confirmed, and cannot make new ones', async t => {
    const { ana, id } = await signInWithEggs(t)
    const rui = await createSignedInClient(t, site.server)
    const base = await shareFirstListViaForms(ana, rui)
    await rui.get(`${base}/`)
    const seenFields = { seen_product_type: 'ovos', seen_quantity: '3', seen_local: 'Mercado' }
    const sends = [
      createSender(rui, `${base}/`, { entry: 'doce' }),
      createSender(rui, `${base}/quantidade`, { step: `${id}:1000` }),
      createSender(rui, `${base}/artigo/${id}`, {
        ...seenFields,
        product_type: 'ovos',
        quantity: '6',
        local: 'Mercado'
      })
    ]
    for (const send of sends) assert.ok(Number((await send()).code) < 300)
    const operation = randomUUID()
    await rui.post(`${base}/marcar`, { operation, done: id }, { accept: 'application/json' })
    await ana.post('/carrinho/partilhar/papel', { id: getAccountId(rui), role: 'reader' })
    const before = await ana.items()

    for (const send of sends) assert.equal((await send()).status, 'already')
    assert.equal((await createSender(rui, `${base}/marcar`, { open: id })()).code, 403)
    // A used idempotency key grants no access, whether it is stored as it is or combined with the action.
    for (const form of [{}, { boxes: '1', was: `${id}:1` }] as Record<string, string>[]) {
      const response = await rui.post(`${base}/apagar`, { operation, id, ...form }, { accept: 'application/json' })
      assert.ok(response.status >= 400, response.text)
    }
    assert.deepEqual(await ana.items(), before)
  })

  test('a guest’s tick is saved once, and only with a writable link', async t => {
    const { ana, id } = await signInWithEggs(t)
    const guest = new TestClient(t, site.server)
    const [writeLink, readLink] = [
      await createInvitationLinkViaForm(ana, { guest: '1' }),
      await createInvitationLinkViaForm(ana, { guest: '1', role: 'reader' })
    ]
    assert.doesNotMatch((await guest.get(writeLink)).text, /rel="manifest"/)
    assert.equal((await createSender(guest, `${readLink}/marcar`, { done: id })()).code, 403)
    assert.equal((await guest.postRaw(`${writeLink}/marcar`, { done: id }, { accept: 'application/json' })).status, 403)
    const send = createSender(guest, `${writeLink}/marcar`, { done: id })
    assert.deepEqual([(await send()).status, (await send()).status], ['done', 'already'])
    assert.deepEqual(
      (await ana.items()).map(item => 'done' in item && item.done),
      [true]
    )
  })
})
