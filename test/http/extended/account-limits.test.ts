import assert from 'node:assert/strict'
import { test } from 'node:test'
import {
  addTestItemWithPictures,
  assertProblemResponse,
  createListViaApi,
  createShareTokenViaApi,
  createTestUser,
  deleteAccountViaForm,
  eventually,
  extractVisibleText,
  forEachEngine,
  generateTestJpeg,
  getChangeVersionFromResponse,
  IF_MATCH_ANY_OPTIONS,
  parseItemResponse,
  parseListResponse,
  parsePictureUploadResponse,
  setUpSuiteSite,
  shareListViaApi,
  stripApiPrefix,
  submitMemberRoleForm,
  type TestResponse,
  type TestUser,
  uploadPictureViaApi
} from '../../helper.ts'

const DAY_MS = 86_400_000

forEachEngine('account quotas', engine => {
  const site = setUpSuiteSite(engine, { pictures: true })

  let serial = 0
  const insert = (into: string, count: number, row: (n: number) => string) =>
    site.database.query(
      `insert into ${into} values ${Array.from({ length: count }, () => `(${row(++serial)})`).join()}`
    )
  const fillPictures = ({ id }: TestUser, count: number) =>
    insert(
      'pictures (account_id, hash, small_hash, bytes, width, height, added_at)',
      count,
      n => `${id}, 'h${n}', 's${n}', 1, 1, 1, ${Date.now()}`
    )
  const fillLists = ({ id }: TestUser, count: number, removedAt: number | null = null) =>
    insert('lists (owner_id, name, version, created_at, removed_at)', count, n => `${id}, 'l${n}', 1, 1, ${removedAt}`)
  const countPictures = async ({ id }: TestUser) =>
    Number((await site.database.query(`select count(*) as n from pictures where account_id = ${id}`))[0]?.n)
  const upload = async ({ api }: TestUser, list: string, item: string) =>
    uploadPictureViaApi(api, `/lists/${list}/items/${item}/pictures`, await generateTestJpeg())
  const getStatusAndError = (response: TestResponse) => [response.status, (response.json() as { error: string }).error]

  test('pictures: copy, move, fill from a template and ownership transfer are rejected if they exceed the new owner’s quota', async t => {
    const [ana, rui] = [await createTestUser(t, site), await createTestUser(t, site)]
    const [anaList, ruiList] = [
      await shareListViaApi(ana, await createListViaApi(ana), rui),
      await shareListViaApi(rui, await createListViaApi(rui), ana)
    ]
    await addTestItemWithPictures(rui, ruiList, 'milk', 3)
    await fillPictures(ana, 498)
    for (const { api } of [ana, rui]) {
      for (const action of ['copy', 'move']) {
        assertProblemResponse(
          await api.post(`/lists/${ruiList}/${action}`, { items: ['milk'], to: anaList }),
          409,
          'account_pictures_full'
        )
      }
      assertProblemResponse(await api.post(`/lists/${anaList}/fill`, { from: ruiList }), 409, 'account_pictures_full')
    }
    assert.deepEqual(getStatusAndError(await submitMemberRoleForm(rui, ruiList, ana, 'owner')), [409, 'account_full'])
    const [row] = await site.database.query(`select id_compras as id from compras where id_cliente = ${rui.id}`)
    await ana.get(`/listas/${ruiList}/mover`)
    const page = await ana.post(`/listas/${ruiList}/mover`, { id: String(row?.id), to: anaList, do: 'copiar' })
    assert.match(extractVisibleText(page.text), /até 500 fotografias/)
    assert.deepEqual([await countPictures(ana), await ana.api.getItems(anaList)], [498, []])
  })

  test('pictures: an editor’s upload counts against the editor’s quota, and after a month against the owner’s if still in use', async t => {
    const [ana, rui, eva] = [
      await createTestUser(t, site),
      await createTestUser(t, site),
      await createTestUser(t, site)
    ]
    const list = await shareListViaApi(ana, await createListViaApi(ana), rui)
    const other = await shareListViaApi(eva, await createListViaApi(eva), rui)
    await fillPictures(ana, 497)
    await fillPictures(rui, 497)
    await addTestItemWithPictures(rui, list, 'beer', 3)
    await addTestItemWithPictures(rui, other, 'wine', 0)
    assertProblemResponse(await upload(rui, other, 'wine'), 409, 'account_pictures_full')
    await addTestItemWithPictures(ana, list, 'milk', 1)

    const addedByRui = `account_id = ${ana.id} and added_by = ${rui.id}`
    await site.database.query(`update pictures set added_at = added_at - ${32 * DAY_MS} where ${addedByRui}`)
    parsePictureUploadResponse(await upload(rui, other, 'wine'))
    assertProblemResponse(await upload(ana, list, 'milk'), 409, 'account_pictures_full')
    await site.database.query(`update pictures set unnamed_since = ${Date.now()} where ${addedByRui}`)
    parsePictureUploadResponse(await upload(ana, list, 'milk'))
  })

  test('pictures: a list received from an account that is then deleted does not use up the new owner’s quota', async t => {
    const [ana, rui] = [await createTestUser(t, site), await createTestUser(t, site)]
    const list = await shareListViaApi(rui, await createListViaApi(rui), ana)
    await addTestItemWithPictures(rui, list, 'beer', 2)
    await fillPictures(ana, 498)
    getChangeVersionFromResponse(await submitMemberRoleForm(rui, list, ana, 'owner'))
    await deleteAccountViaForm(rui)
    await addTestItemWithPictures(ana, list, 'milk', 2)
  })

  test('a list is inherited even beyond the heir’s quotas, and the heir can read, edit, delete and restore it', async t => {
    const [ana, rui] = [await createTestUser(t, site), await createTestUser(t, site)]
    const list = await shareListViaApi(rui, await createListViaApi(rui), ana)
    const [hash] = await addTestItemWithPictures(rui, list, 'milk')
    await fillLists(ana, 200)
    assert.deepEqual(getStatusAndError(await submitMemberRoleForm(rui, list, ana, 'owner')), [409, 'heir_full'])
    await fillPictures(ana, 700)
    await site.database.query(
      `update pictures set hash = ${engine === 'mariadb' ? "concat('0', hash)" : "'0' || hash"} where account_id = ${ana.id}`
    )
    await deleteAccountViaForm(rui)
    await eventually(async () => assert.equal(parseListResponse(await ana.api.get(`/lists/${list}`)).role, 'owner'))
    const milk = parseItemResponse(
      await ana.api.patch(`/lists/${list}/items/milk`, { note: 'magro' }, IF_MATCH_ANY_OPTIONS)
    )
    assert.equal((await ana.api.get(stripApiPrefix(milk.pictures[0]?.url ?? ''))).status, 200)
    assert.ok((await ana.get(`/listas/${list}/historico/${milk.version}`)).text.includes(`/${hash}`))
    getChangeVersionFromResponse(await ana.api.delete(`/lists/${list}`, IF_MATCH_ANY_OPTIONS))
    parseListResponse(await ana.api.post(`/lists/${list}/restore`))
  })

  test('deleted lists: the quota blocks new lists for 30 days, but not deleting or restoring', async t => {
    const ana = await createTestUser(t, site)
    const list = await createListViaApi(ana)
    await fillLists(ana, 999, Date.now() - 29 * DAY_MS)
    assertProblemResponse(await ana.api.post('/lists', { name: 'Festa' }), 409, 'deleted_lists_full')
    const file = { raw: Buffer.from('leite'), headers: { 'content-type': 'text/plain' } }
    assertProblemResponse(await ana.api.post('/import', undefined, file), 409, 'deleted_lists_full')
    await ana.get('/listas/')
    assert.match(extractVisibleText((await ana.post('/listas/', { name: 'Festa' })).text), /últimos 30 dias/)
    getChangeVersionFromResponse(await ana.api.delete(`/lists/${list}`, IF_MATCH_ANY_OPTIONS))
    parseListResponse(await ana.api.post(`/lists/${list}/restore`))
    await site.database.query(`update lists set removed_at = removed_at - ${2 * DAY_MS} where owner_id = ${ana.id}`)
    await createListViaApi(ana)
  })

  test('joined lists: the 201st is rejected without consuming the invitation, and so is an ownership transfer', async t => {
    const [ana, rui] = [await createTestUser(t, site), await createTestUser(t, site)]
    const token = await createShareTokenViaApi(ana, await createListViaApi(ana))
    const own = await shareListViaApi(rui, await createListViaApi(rui), ana)
    const eva = await createTestUser(t, site)
    await fillLists(eva, 200)
    await site.database.query(
      `insert into list_members (list_id, account_id, role, joined_at) select id, ${rui.id}, 'reader', 1 from lists where owner_id = ${eva.id}`
    )
    assertProblemResponse(await rui.api.post(`/invitations/${token}/accept`), 409, 'joined_lists_full')
    assert.deepEqual(getStatusAndError(await submitMemberRoleForm(rui, own, ana, 'owner')), [
      409,
      'too_many_joined_lists'
    ])
    const [row] = await site.database.query(`select min(id) as id from lists where owner_id = ${eva.id}`)
    getChangeVersionFromResponse(await rui.api.delete(`/lists/${row?.id}/members/${rui.id}`))
    parseListResponse(await rui.api.post(`/invitations/${token}/accept`))
  })

  test('shops: the 201st item order is rejected, whether or not an order of the shops is stored', async t => {
    const ana = await createTestUser(t, site)
    const columns = 'shop_orders (account_id, shop, name, ordered, by_hand, trips, learns, version)'
    await insert(columns, 200, n => `${ana.id}, 's${n}', 's${n}', '[]', 0, '[]', 1, 1`)
    const setOrder = () => ana.api.put('/shops/items?shop=Lidl', { items: ['leite'] }, IF_MATCH_ANY_OPTIONS)
    assertProblemResponse(await setOrder(), 409, 'shops_full')
    assert.equal((await ana.api.put('/shops', { shops: ['Lidl'] }, IF_MATCH_ANY_OPTIONS)).status, 200)
    assertProblemResponse(await setOrder(), 409, 'shops_full')
  })
})
