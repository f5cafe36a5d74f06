import assert from 'node:assert/strict'
import { test } from 'node:test'
import { cookNew, ENGLISH, LASAGNE, readListText, readText } from '../helper/recipes.ts'
import { createTestUser } from '../helper/users.ts'
import {
  createSharedTestList,
  createTestList,
  eventually,
  findHtmlTagAttributes,
  IF_MATCH_ANY_OPTIONS,
  setUpSuiteSite,
  TestList,
  type TestUser
} from '../helper.ts'

const site = setUpSuiteSite('sqlite', { household: true })

async function update(list: TestList, ...settings: object[]): Promise<TestList> {
  for (const setting of settings)
    assert.equal((await list.user.api.patch(list.apiPath, setting, IF_MATCH_ANY_OPTIONS)).status, 200)
  return list
}

const createNamedList = async (user: TestUser, name: string, ...settings: object[]) =>
  update(await createTestList(user), { name }, ...settings)

test('a template and an archived list are labelled on their pages, in the search and as targets', async () => {
  const { ana } = site.users
  const source = await createTestList(ana)
  await source.add('tea')
  for (const [label, setting] of [
    ['Template: Camping', { isTemplate: true }],
    ['Archived: Camping', { isPutAway: true }]
  ] as const) {
    const list = await createNamedList(ana, 'Camping', setting)
    await list.add('tent pegs')
    for (const path of ['/', '/imprimir', '/texto', '/historico', '/opcoes', '/partilhar', '/habituais', '/corredores'])
      assert.ok((await readListText(list, path)).includes(label), path)
    assert.ok((await readListText(source, '/mover')).includes(label))
    assert.ok(readText((await ana.get('/procurar?q=pegs', ENGLISH)).text).includes(label))
  }
})

test('lists of one name are told apart by a number or their owner', async () => {
  const { ana, rui } = await createSharedTestList(site.users)
  await update(ana, { name: 'Party' })
  for (const name of ['Party', 'party']) await createNamedList(rui.user, name)
  const { text } = await rui.user.get('/listas/', ENGLISH)
  const names = Array.from(text.matchAll(/class="name"[^>]*>(party[^<]*)/gi), ([, name]) => name)
  assert.deepEqual(names, ['Party', 'party (2)', `Party (${ana.user.account.name})`])
})

test('a template never opens as the home list', async t => {
  const user = await createTestUser(t, site)
  const getHome = async () => (await user.get('/listas/ultima')).headers.location
  await update(new TestList(user, 'first'), { isTemplate: true })
  assert.equal(await getHome(), '/listas/')
  const [older, newer] = [await createTestList(user), await createTestList(user)]
  await newer.getPage()
  await eventually(async () => assert.equal(await getHome(), `${newer.base}/`))
  await update(newer, { isTemplate: true })
  assert.equal(await getHome(), `${older.base}/`)
})

test('a move to a list that was deleted meanwhile says so, and keeps the selection', async () => {
  const [list, target] = [await createTestList(site.users.ana), await createTestList(site.users.ana)]
  await list.type('rice\nsalt')
  const { id } = await list.getItem('rice')
  await list.getPage('/mover')
  await target.user.api.delete(target.apiPath, IF_MATCH_ANY_OPTIONS)
  for (const action of ['mover', 'copiar']) {
    const { text } = await list.user.post(`${list.base}/mover`, { id, to: target.id, do: action })
    assert.match(text, /Essa lista foi apagada/)
    const checked = findHtmlTagAttributes(text, 'input').filter(input => input.checked !== undefined)
    assert.deepEqual(
      checked.map(({ value }) => value),
      [id]
    )
  }
})

test('a message names its list and a price for each, and is pasted or imported as the same items', async () => {
  const list = await createNamedList(site.users.ana, 'Lidl & <b>2 eggs')
  await list.type('3 apples £0.50 each\n2 l milk £1.45\n4 rolls £0.20 each @Bakery')
  const text = await list.getPage('/texto', { ...ENGLISH, accept: 'text/plain' })
  assert.match(text, /^🛒 Lidl & <b>2 eggs\n\n.*- 3 apples 0\.50 GBP each\n.*- 4 rolls 0\.20 GBP each\n$/s)
  const describe = async (described: TestList) =>
    (await described.getItems()).map(({ name, quantity, shop, total }) => [name, quantity, shop, total].join()).sort()
  const copy = await createTestList(site.users.ana)
  await copy.type(text)
  assert.deepEqual(await describe(copy), await describe(list))
  const imported = await list.user.api.post('/import', undefined, {
    raw: text,
    headers: { 'content-type': 'text/plain' }
  })
  const [{ id, name }] = (imported.json() as { lists: [{ id: string; name: string }] }).lists
  assert.deepEqual([name, await describe(new TestList(list.user, id))], ['Lidl & <b>2 eggs', await describe(list)])
})

test('Print follows the shop’s view from which the menu was opened', async () => {
  const list = await createTestList(site.users.ana)
  await list.type('milk @Aldi\nnails @Wickes\nsalt')
  let path = '/?loja=Aldi'
  for (const next of ['/opcoes', '/imprimir']) {
    const links = findHtmlTagAttributes(await list.getPage(path), 'a')
    path = links.find(({ href }) => href?.includes(next))?.href?.slice(list.base.length) ?? ''
  }
  assert.deepEqual((await readListText(list, path)).match(/milk|nails|salt/g)?.sort(), ['milk', 'salt'])
})

test('the search finds a name by its plural', async () => {
  await (await createTestList(site.users.ana)).add('salted butter')
  assert.match((await site.users.ana.get('/procurar?q=butters', ENGLISH)).text, /salted butter/)
})

test('History names an addition’s shop, and calls a recipe’s amount a quantity', async () => {
  const list = await createTestList(site.users.ana)
  await list.type('2 cartons milk @Aldi')
  await cookNew(list, LASAGNE.title, ...LASAGNE.ingredients)
  const text = (await readListText(list, '/historico')).replace(/[\u2066-\u2069]/g, '')
  assert.match(text, /Added “milk \(2 cartons, Aldi\)”/)
  assert.match(text, /Edited “milk” \(quantity: 2 cartons → 2 cartons \+ 1 l; for Family lasagne\)/)
})
