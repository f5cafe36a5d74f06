import assert from 'node:assert/strict'
import { describe, type TestContext, test } from 'node:test'
import { findHtmlFormByAction, getHtmlFormByAction } from '../../lab/workload/forms.ts'
import {
  buildTickedItemsFormFields,
  createSignedInClientWithItems,
  fetchListPageItems,
  submitRowForm,
  submitUndoForm
} from '../helper/row-forms.ts'
import { startTestServer } from '../helper/site.ts'
import {
  createInvitationLinkViaForm,
  createSignedInClient,
  extractVisibleText,
  forEachEngine,
  setUpSuiteSite,
  shareFirstListViaForms,
  TestClient
} from '../helper.ts'

const createPoster = (client: TestClient, base: string) => async (action: string, fields: object) =>
  (await client.postJson(`${base}/${action}`, fields)).json() as Record<string, unknown>
const readPage = async (client: TestClient, path = '/carrinho/') => extractVisibleText((await client.get(path)).text)
const describeItems = async (client: TestClient) =>
  (await fetchListPageItems(client))
    .map(({ tipo, done }) => (done ? `${tipo} ✓` : tipo))
    .sort()
    .join()

forEachEngine('two people on one trip', engine => {
  const site = setUpSuiteSite(engine)

  async function setUp(t: TestContext) {
    const ana = await createSignedInClientWithItems(t, site, 'Alho', 'Pão', 'Sal')
    const rui = await createSignedInClient(t, site.server, 'Rui Sousa')
    const asRui = createPoster(rui, await shareFirstListViaForms(ana, rui))
    const [salt, bread, garlic] = (await fetchListPageItems(ana)).map(({ id }) => String(id))
    const clearAsRui = async () =>
      asRui('limpar', { was: (await fetchListPageItems(ana)).map(({ id, version }) => `${id}:${version}`).join() })
    return { ana, asAna: createPoster(ana, '/carrinho'), asRui, clearAsRui, salt, bread, garlic }
  }

  async function admitGuest(t: TestContext, link: string) {
    const guest = new TestClient(t, site.server)
    await guest.get(link)
    return guest
  }

  describe('a second tick', () => {
    test('names who ticked first, also after an edit and in a retry', async t => {
      const { asAna, asRui, garlic } = await setUp(t)
      const first = { done: garlic, operation: 'first' }
      await asRui('marcar', first)
      await asAna('quantidade', { step: `${garlic}:1000` })
      for (const status of ['done', 'already']) {
        const { version: _, ...json } = await asAna('marcar', { done: garlic, operation: 'second' })
        assert.deepEqual(json, { status, missing: [], alreadyTicked: true, message: 'Rui já tem «Alho» no cesto.' })
      }
      assert.equal((await asRui('marcar', first)).alreadyTicked, undefined)
    })

    test('is not reported after your own tick, even if the partner restored or cleared that', async t => {
      const { asAna, asRui, clearAsRui, garlic } = await setUp(t)
      const untickAndUndo = async () => asRui('anular', { version: (await asRui('marcar', { open: garlic })).version })
      await asRui('marcar', { done: garlic })
      for (const step of [() => asRui('marcar', { open: garlic }), () => {}, untickAndUndo, clearAsRui]) {
        await step()
        assert.equal((await asAna('marcar', { done: garlic })).alreadyTicked, undefined)
      }
    })

    test('tells cleared, ticked and deleted items apart', async t => {
      const { ana, asRui, clearAsRui, garlic, bread, salt } = await setUp(t)
      const form = await buildTickedItemsFormFields(ana, '/carrinho/', 'Alho', 'Pão', 'Sal')
      await asRui('marcar', { done: garlic })
      await clearAsRui()
      await asRui('marcar', { done: bread })
      await asRui('apagar', { id: salt })
      await submitRowForm(ana, '/carrinho/marcar', form)
      assert.match(await readPage(ana), /Rui já comprou «Alho». Rui já tem «Pão» no cesto. Outro que tinha marcado/)
      assert.equal(findHtmlFormByAction(ana.page, '/carrinho/anular'), undefined)
    })

    test('still names the change that cleared the item in JSON', async t => {
      const { asAna, asRui, clearAsRui, garlic } = await setUp(t)
      const { version } = await asRui('marcar', { done: garlic })
      await clearAsRui()
      assert.equal((await asAna('marcar', { done: garlic })).removedBy, Number(version) + 1)
    })

    for (const action of ['marcar', 'quantidade', '']) {
      test(`names several items when a form posts to /${action}`, async t => {
        const { ana, asRui, garlic, bread, salt } = await setUp(t)
        const form = await buildTickedItemsFormFields(ana, '/carrinho/', 'Alho', 'Pão', 'Sal')
        await asRui('marcar', { done: [garlic, bread] })
        await submitRowForm(ana, `/carrinho/${action}`, [...form, ['step', `${salt}:1000`], ['entry', 'Chá']])
        assert.match(await readPage(ana), /Rui já tem no cesto: Alho, Pão\./)
      })
    }

    test('gives a guest no name, and tells a member of a guest', async t => {
      const { ana, asAna, garlic, bread } = await setUp(t)
      const link = await createInvitationLinkViaForm(ana, { guest: '1' })
      const asGuest = createPoster(await admitGuest(t, link), link)
      await asAna('marcar', { done: garlic })
      assert.equal((await asGuest('marcar', { done: garlic })).message, 'Alguém já tem «Alho» no cesto.')
      await asGuest('marcar', { done: bread })
      assert.equal((await asAna('marcar', { done: bread })).message, 'Um convidado já tem «Pão» no cesto.')
    })
  })

  describe('restoring a removed item', () => {
    test('keeps an untick, and leaves the other items in the basket', async t => {
      const { ana, asRui, clearAsRui, garlic, bread } = await setUp(t)
      await asRui('marcar', { done: [garlic, bread] })
      const form = await buildTickedItemsFormFields(ana, '/carrinho/', 'Alho')
      await clearAsRui()
      await submitRowForm(ana, '/carrinho/marcar', form)
      assert.match(await submitUndoForm(ana), /«Pão» voltou à lista/)
      assert.equal(await describeItems(ana), 'Alho ✓,Pão,Sal')
    })

    test('saves the tick once, also if the partner restored the item first', async t => {
      const { ana, asAna, asRui, bread } = await setUp(t)
      await asRui('apagar', { id: bread })
      const version = (await asAna('marcar', { done: bread })).removedBy
      await asRui('anular', { version })
      const undo = { version, then_done: bread, operation: 'restore' }
      assert.equal((await asAna('anular', undo)).message, '«Pão» está no cesto.')
      await asRui('marcar', { open: bread })
      assert.equal((await asAna('anular', undo)).status, 'already')
      assert.equal(await describeItems(ana), 'Alho,Pão,Sal')
      assert.equal((await ana.postJson('/carrinho/anular', { version, then_done: 'x' })).status, 400)
    })
  })

  describe('a guest’s Undo', () => {
    async function addAsGuest(t: TestContext, link: string, entry: string) {
      const guest = await admitGuest(t, link)
      await guest.post(link, { entry, operation: guest.hidden('operation') ?? '' })
      const form = getHtmlFormByAction((await guest.get(link)).text, `${link}/anular`)
      const { csrf_token: _, ...fields } = form.buildSubmission({}, form.buttons[0]).form as Record<string, string>
      return { guest, fields }
    }

    test('removes the addition on another web server, and can be retried', async t => {
      const ana = await createSignedInClientWithItems(t, site, 'Sal')
      const link = await createInvitationLinkViaForm(ana, { guest: '1' })
      const { guest, fields } = await addAsGuest(t, link, 'Chá')
      assert.equal(fields.operation, undefined, 'the script of release 1.2 would renew this key instead of its own')
      if (engine !== 'sqlite') guest.moveTo(await startTestServer(t, site.database.env))
      for (const _ of ['sent', 'sent again']) {
        await guest.post(`${link}/anular`, fields)
        assert.match(await readPage(guest, link), /Anulado\. «Chá»/)
      }
      assert.equal(await describeItems(ana), 'Sal')
    })

    test('is refused for another change, guest or link, and after a member’s tick', async t => {
      const ana = await createSignedInClientWithItems(t, site, 'Sal')
      const link = await createInvitationLinkViaForm(ana, { guest: '1' })
      const otherLink = await createInvitationLinkViaForm(ana, { guest: '1' })
      const other = await addAsGuest(t, link, 'Mel')
      const { guest, fields } = await addAsGuest(t, link, 'Chá')
      const [tea, honey, salt] = await fetchListPageItems(ana)
      const versions = [honey, salt].map(item => ({ version: String(item?.version) }))
      for (const change of [...versions, other.fields, { signature: '' }])
        assert.equal((await guest.post(`${link}/anular`, { ...fields, ...change })).status, 404)
      assert.equal((await guest.post(`${otherLink}/anular`, fields)).status, 404)
      await ana.postJson('/carrinho/marcar', { done: tea?.id })
      assert.equal((await guest.postJson(`${link}/anular`, fields)).status, 409)
      assert.equal(await describeItems(ana), 'Chá ✓,Mel,Sal')
    })
  })
})
