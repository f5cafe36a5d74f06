import assert from 'node:assert/strict'
import { describe, type TestContext, test } from 'node:test'
import { MAX_VALID_LINKS_PER_LIST } from '../../src/model/limits.ts'
import {
  createListViaForm,
  fetchListsOverviewJson,
  queryTestClientAccountId,
  submitForm
} from '../helper/list-pages.ts'
import {
  acceptInvitationViaForm,
  createInvitationLinkViaForm,
  createSignedInClient,
  eventually,
  extractVisibleText,
  findHtmlTagAttributes,
  setUpSuiteSite,
  shareFirstListViaForms,
  TestClient
} from '../helper.ts'

const site = setUpSuiteSite('sqlite')

const findOpenGroups = (html: string): string[] =>
  [...html.matchAll(/<details [^>]*id="(\w+)" open>/g)].map(([, id = '']) => id)

async function fetchOfferedLists(client: TestClient): Promise<(string | undefined)[]> {
  const links = findHtmlTagAttributes((await client.get('/listas/')).text, 'a')
  return links.filter(link => link.class === 'row-link').map(({ href }) => href)
}

async function createHousehold(t: TestContext) {
  const ana = await createSignedInClient(t, site.server, 'Ana')
  const rui = await createSignedInClient(t, site.server, 'Rui')
  return { ana, rui, shared: await shareFirstListViaForms(ana, rui) }
}

describe('the unused first list of a user who joined another', () => {
  test('is left out of the overview until it is used', async t => {
    const { rui, shared } = await createHousehold(t)
    assert.deepEqual(await fetchOfferedLists(rui), [`${shared}/`])
    assert.equal((await rui.get('/carrinho/')).status, 200)
    await rui.addItem()
    assert.deepEqual(await fetchOfferedLists(rui), ['/carrinho/', `${shared}/`])
  })

  test('stays in the JSON', async t => {
    const { rui, shared } = await createHousehold(t)
    const { lists } = await fetchListsOverviewJson(rui)
    assert.deepEqual(
      lists.map(({ base }) => base),
      ['/carrinho', shared]
    )
  })

  test('is not offered as a target for a move, a template or an import', async t => {
    const { ana, rui, shared } = await createHousehold(t)
    await ana.addItem()
    const template = await createListViaForm(rui, 'O costume', { template: '1' })
    const fetchPages = async () => [
      (await rui.get(`${shared}/mover`)).text,
      (await rui.get(`/listas/${template}/opcoes`)).text,
      (await rui.post('/listas/importar', { text: 'Leite', do: 'look' })).text
    ]
    for (const html of await fetchPages()) assert.doesNotMatch(html, /value="first"/)
    await rui.addItem()
    for (const html of await fetchPages()) assert.match(html, /value="first"/)
  })

  test('still receives an import from a form that names it', async t => {
    const { rui } = await createHousehold(t)
    await submitForm(rui, '/listas/importar', { text: 'Leite', do: 'import', to: 'first' }, '/listas/importar')
    assert.equal((await rui.items()).length, 1)
  })

  test('does not open after a login, even if it was viewed last', async t => {
    const { rui, shared } = await createHousehold(t)
    await rui.get('/carrinho/')
    await eventually(async () => {
      const rows = await site.database.query(
        `select list_id from last_lists where account_id = ${await queryTestClientAccountId(site, rui)}`
      )
      assert.equal(Number(rows[0]?.list_id), 0)
    })
    assert.equal((await new TestClient(t, site.server).tryLogin(rui.account)).headers.location, `${shared}/`)
  })

  test('returns after leaving the joined list', async t => {
    const { rui, shared } = await createHousehold(t)
    assert.equal((await submitForm(rui, `${shared}/partilhar/sair`)).headers.location, '/listas/')
    assert.deepEqual(await fetchOfferedLists(rui), ['/carrinho/'])
    assert.equal((await rui.get('/')).headers.location, '/carrinho/')
  })

  test('returns when the joined list is archived', async t => {
    const [ana, rui] = [await createSignedInClient(t, site.server), await createSignedInClient(t, site.server)]
    const party = `/listas/${await createListViaForm(ana, 'Festa')}`
    await acceptInvitationViaForm(rui, await createInvitationLinkViaForm(ana, {}, party))
    await submitForm(ana, `${party}/guardar`)
    assert.deepEqual(await fetchOfferedLists(rui), ['/carrinho/', `${party}/`])
  })

  test('is offered if it has a member', async t => {
    const { ana, rui } = await createHousehold(t)
    const ruis = await shareFirstListViaForms(rui, ana)
    assert.deepEqual(await fetchOfferedLists(ana), ['/carrinho/', `${ruis}/`])
  })
})

describe('the name of an unnamed list', () => {
  test('is shown in the field of its options', async t => {
    const ana = await createSignedInClient(t, site.server)
    assert.match((await ana.get('/carrinho/opcoes')).text, /name="name" value="A minha lista"/)
  })

  test('is not stored when it is saved unchanged, in any language', async t => {
    const { ana, rui } = await createHousehold(t)
    for (const name of ['A minha lista', 'My list ', 'Mi lista']) {
      assert.equal((await submitForm(ana, '/carrinho/nome', { name })).headers.location, '/carrinho/')
      assert.match(extractVisibleText((await ana.get('/carrinho/')).text), /O nome ficou igual/)
    }
    assert.equal((await fetchListsOverviewJson(ana)).lists[0]?.name, '')
    assert.match((await rui.get('/listas/')).text, /Compras · Ana/)
  })

  test('is not stored for a first list that was handed over', async t => {
    const { ana, rui, shared } = await createHousehold(t)
    const id = String(await queryTestClientAccountId(site, rui))
    await submitForm(ana, '/carrinho/partilhar/papel', { id, role: 'owner' })
    assert.match((await rui.get(`${shared}/opcoes`)).text, /name="name" value="Compras · Rui"/)
    await submitForm(rui, `${shared}/nome`, { name: 'Compras · Rui' })
    assert.equal((await fetchListsOverviewJson(rui)).lists[1]?.name, '')
  })

  test('can be given to a list that has another name', async t => {
    const ana = await createSignedInClient(t, site.server)
    for (const name of ['Casa', 'A minha lista']) await submitForm(ana, '/carrinho/nome', { name })
    assert.equal((await fetchListsOverviewJson(ana)).lists[0]?.name, 'A minha lista')
  })
})

describe('a collapsed group', () => {
  for (const [action, form, group] of [
    ['guardar', {}, 'away'],
    ['apagar-lista', {}, 'removed'],
    ['modelo', { template: '1' }, 'template']
  ] as const) {
    test(`opens once after the action “${action}”`, async t => {
      const ana = await createSignedInClient(t, site.server)
      const response = await submitForm(ana, `/listas/${await createListViaForm(ana, 'Festa')}/${action}`, form)
      const path = String(response.headers.location)
      assert.ok(findOpenGroups((await ana.get(path)).text).includes(group))
      assert.ok(!findOpenGroups((await ana.get(path)).text).includes(group))
    })
  }

  test('opens with the remaining links after one was deactivated', async t => {
    const ana = await createSignedInClient(t, site.server)
    await createInvitationLinkViaForm(ana)
    await createInvitationLinkViaForm(ana)
    assert.deepEqual(findOpenGroups((await ana.get('/carrinho/partilhar')).text), [])
    await ana.post('/carrinho/partilhar/revogar', { id: ana.hidden('id') ?? '' })
    assert.deepEqual(findOpenGroups((await ana.get('/carrinho/partilhar')).text), ['open'])
  })

  test('opens when it holds an error', async t => {
    const ana = await createSignedInClient(t, site.server)
    for (let count = 0; count < MAX_VALID_LINKS_PER_LIST; count++) await ana.post('/carrinho/partilhar')
    const { text } = await ana.post('/carrinho/partilhar', { guest: '1' })
    assert.deepEqual(findOpenGroups(text), ['guest', 'open'])
    assert.deepEqual(findOpenGroups((await ana.post('/carrinho/partilhar')).text), ['terms', 'open'])
  })
})
