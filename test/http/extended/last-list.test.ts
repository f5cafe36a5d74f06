import assert from 'node:assert/strict'
import { type TestContext, test } from 'node:test'
import {
  createListViaApi,
  createTestUser,
  eventually,
  findHtmlTagAttributes,
  forEachEngine,
  setUpSuiteSite,
  shareListViaApi,
  submitMemberRoleForm,
  TestClient,
  type TestUser
} from '../../helper.ts'

forEachEngine('the list used last', engine => {
  const site = setUpSuiteSite(engine, { pictures: true })

  const getHome = async (client: TestUser) => (await client.get('/')).headers.location
  const logInOnNewDevice = async (t: TestContext, client: TestUser, next?: string) =>
    (await new TestClient(t, site.server).tryLogin(client.account, next)).headers.location
  /** Opens a list, and waits for the background write. */
  const open = async (user: TestUser, path: string) => {
    assert.equal((await user.get(path)).status, 200)
    await eventually(async () => assert.equal(await getHome(user), path))
  }

  test('opens at /, at the start URL, and after a login on a new device', async t => {
    const ana = await createTestUser(t, site)
    assert.equal(await logInOnNewDevice(t, ana), '/carrinho/')
    for (const path of [`/listas/${await createListViaApi(ana)}/`, '/carrinho/']) {
      await open(ana, path)
      assert.equal(await logInOnNewDevice(t, ana), path)
      for (const start of ['/listas/ultima', '/login']) assert.equal((await ana.get(start)).headers.location, path)
    }
  })

  test('gives way to an explicit next page, including the first list', async t => {
    const ana = await createTestUser(t, site)
    const path = `/listas/${await createListViaApi(ana)}/`
    await open(ana, path)
    for (const next of ['/carrinho/', '/conta']) assert.equal(await logInOnNewDevice(t, ana, next), next)
    for (const next of ['/', '//example.org/']) assert.equal(await logInOnNewDevice(t, ana, next), path)
    const links = findHtmlTagAttributes((await new TestClient(t, site.server).get('/signup')).text, 'a')
    assert.ok(!links.some(({ href }) => href?.includes('next=')), 'the sign-up page adds no next page of its own')
  })

  test('is not changed by a refresh, a prefetch, JSON or another page of a list', async t => {
    const ana = await createTestUser(t, site)
    const path = `/listas/${await createListViaApi(ana)}/`
    await open(ana, path)
    for (const header of ['x-seen-version', 'purpose', 'sec-purpose']) await ana.get('/carrinho/', { [header]: '0' })
    await ana.getJson('/carrinho/')
    await ana.get('/carrinho/novo')
    assert.equal(await logInOnNewDevice(t, ana), path)
  })

  test('is the list that was just joined', async t => {
    const [ana, rui] = [await createTestUser(t, site), await createTestUser(t, site)]
    await rui.addItem()
    const list = await shareListViaApi(ana, 'first', rui)
    assert.equal(await logInOnNewDevice(t, rui), `/listas/${list}/`)
  })

  test('is a shared list for an account of an earlier release, while its first list is untouched', async t => {
    const [ana, rui] = [await createTestUser(t, site), await createTestUser(t, site)]
    const list = await shareListViaApi(ana, 'first', rui)
    await site.database.query(`delete from last_lists where account_id = ${rui.id}`)
    await rui.get('/carrinho/')
    assert.equal(await logInOnNewDevice(t, rui), `/listas/${list}/`)
    await rui.addItem()
    assert.equal(await getHome(rui), '/carrinho/')
  })

  test('falls back when the list is archived, deleted or no longer shared', async t => {
    const [ana, rui] = [await createTestUser(t, site), await createTestUser(t, site)]
    for (const action of ['guardar', 'apagar-lista', 'remove']) {
      const list = await shareListViaApi(ana, await createListViaApi(ana), rui)
      await open(ana, `/listas/${list}/`)
      if (action === 'remove') await submitMemberRoleForm(ana, list, rui, 'none')
      else {
        await ana.get('/listas/')
        await ana.post(`/listas/${list}/${action}`)
        assert.equal(await getHome(ana), '/carrinho/', action)
      }
      assert.equal(await getHome(rui), '/carrinho/', action)
    }
  })

  test('follows a first list that is handed over', async t => {
    const [ana, rui] = [await createTestUser(t, site), await createTestUser(t, site)]
    const list = await shareListViaApi(ana, 'first', rui)
    await ana.get('/carrinho/')
    await submitMemberRoleForm(ana, list, rui, 'owner')
    await eventually(async () => assert.equal(await getHome(ana), `/listas/${list}/`))
  })
})
