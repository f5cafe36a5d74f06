import assert from 'node:assert/strict'
import { test } from 'node:test'
import { addedIn, pathOf, sendPicture } from '../helper/api-pictures.ts'
import {
  addWithPictures,
  createLink,
  createList,
  deleteAccount,
  type Person,
  postRole,
  share,
  siteWithPeople,
  versionIn
} from '../helper/users.ts'
import {
  anyVersion,
  assertProblem,
  eventually,
  forEachEngine,
  itemIn,
  listIn,
  photo,
  type Reply,
  visibleText
} from '../helper.ts'

const DAY_MS = 86_400_000

forEachEngine('the limits of an account', engine => {
  const { site, person, items } = siteWithPeople(engine)

  let serial = 0
  const insert = (into: string, count: number, row: (n: number) => string) =>
    site.database.query(
      `insert into ${into} values ${Array.from({ length: count }, () => `(${row(++serial)})`).join()}`
    )
  const fillPictures = ({ id }: Person, count: number) =>
    insert(
      'pictures (account_id, hash, small_hash, bytes, width, height, added_at)',
      count,
      n => `${id}, 'h${n}', 's${n}', 1, 1, 1, ${Date.now()}`
    )
  const fillLists = ({ id }: Person, count: number, removedAt: number | null = null) =>
    insert('lists (owner_id, name, version, created_at, removed_at)', count, n => `${id}, 'l${n}', 1, 1, ${removedAt}`)
  const countPictures = async ({ id }: Person) =>
    Number((await site.database.query(`select count(*) as n from pictures where account_id = ${id}`))[0]?.n)
  const upload = async ({ program }: Person, list: string, item: string) =>
    sendPicture(program, `/lists/${list}/items/${item}/pictures`, await photo())
  const errorIn = (reply: Reply) => [reply.status, (reply.json() as { error: string }).error]

  test('pictures: a copy, a move, a template and a hand-over are refused if the new owner has no room', async t => {
    const [ana, rui] = [await person(t), await person(t)]
    const [hers, his] = [await share(ana, await createList(ana), rui), await share(rui, await createList(rui), ana)]
    await addWithPictures(rui, his, 'milk', 3)
    await fillPictures(ana, 498)
    for (const { program } of [ana, rui]) {
      for (const action of ['copy', 'move']) {
        assertProblem(
          await program.post(`/lists/${his}/${action}`, { items: ['milk'], to: hers }),
          409,
          'account_pictures_full'
        )
      }
      assertProblem(await program.post(`/lists/${hers}/fill`, { from: his }), 409, 'account_pictures_full')
    }
    assert.deepEqual(errorIn(await postRole(rui, his, ana, 'owner')), [409, 'account_full'])
    const [row] = await site.database.query(`select id_compras as id from compras where id_cliente = ${rui.id}`)
    await ana.client.get(`/listas/${his}/mover`)
    const page = await ana.client.post(`/listas/${his}/mover`, { id: String(row?.id), to: hers, do: 'copiar' })
    assert.match(visibleText(page.text), /até 500 fotografias/)
    assert.deepEqual([await countPictures(ana), await items(ana.program, hers)], [498, []])
  })

  test('pictures: what a writer adds counts against the writer, and after a month against the owner if it stayed', async t => {
    const [ana, rui, eva] = [await person(t), await person(t), await person(t)]
    const list = await share(ana, await createList(ana), rui)
    const other = await share(eva, await createList(eva), rui)
    await fillPictures(ana, 497)
    await fillPictures(rui, 497)
    await addWithPictures(rui, list, 'beer', 3)
    await addWithPictures(rui, other, 'wine', 0)
    assertProblem(await upload(rui, other, 'wine'), 409, 'account_pictures_full')
    await addWithPictures(ana, list, 'milk', 1)

    const isHis = `account_id = ${ana.id} and added_by = ${rui.id}`
    await site.database.query(`update pictures set added_at = added_at - ${32 * DAY_MS} where ${isHis}`)
    addedIn(await upload(rui, other, 'wine'))
    assertProblem(await upload(ana, list, 'milk'), 409, 'account_pictures_full')
    await site.database.query(`update pictures set unnamed_since = ${Date.now()} where ${isHis}`)
    addedIn(await upload(ana, list, 'milk'))
  })

  test('pictures: a list that somebody hands over or leaves behind does not use up the new owner’s quota', async t => {
    const [ana, rui] = [await person(t), await person(t)]
    const list = await share(rui, await createList(rui), ana)
    await addWithPictures(rui, list, 'beer', 2)
    await fillPictures(ana, 498)
    versionIn(await postRole(rui, list, ana, 'owner'))
    await deleteAccount(rui)
    await addWithPictures(ana, list, 'milk', 2)
  })

  test('an inheritance succeeds beyond every limit, and the heir can read, edit and delete all of it', async t => {
    const [ana, rui] = [await person(t), await person(t)]
    const list = await share(rui, await createList(rui), ana)
    const [hash] = await addWithPictures(rui, list, 'milk')
    await fillLists(ana, 200)
    assert.deepEqual(errorIn(await postRole(rui, list, ana, 'owner')), [409, 'heir_full'])
    await fillPictures(ana, 700)
    await site.database.query(
      `update pictures set hash = ${engine === 'mariadb' ? "concat('0', hash)" : "'0' || hash"} where account_id = ${ana.id}`
    )
    await deleteAccount(rui)
    await eventually(async () => assert.equal(listIn(await ana.program.get(`/lists/${list}`)).role, 'owner'))
    const milk = itemIn(await ana.program.patch(`/lists/${list}/items/milk`, { note: 'magro' }, anyVersion))
    assert.equal((await ana.program.get(pathOf(milk.pictures[0]?.url ?? ''))).status, 200)
    assert.ok((await ana.client.get(`/listas/${list}/historico/${milk.version}`)).text.includes(`/${hash}`))
    versionIn(await ana.program.delete(`/lists/${list}`, anyVersion))
    listIn(await ana.program.post(`/lists/${list}/restore`))
  })

  test('deleted lists: they limit new lists for 30 days, but neither deleting nor restoring', async t => {
    const ana = await person(t)
    const list = await createList(ana)
    await fillLists(ana, 999, Date.now() - 29 * DAY_MS)
    assertProblem(await ana.program.post('/lists', { name: 'Festa' }), 409, 'deleted_lists_full')
    const file = { raw: Buffer.from('leite'), headers: { 'content-type': 'text/plain' } }
    assertProblem(await ana.program.post('/import', undefined, file), 409, 'deleted_lists_full')
    await ana.client.get('/listas/')
    assert.match(visibleText((await ana.client.post('/listas/', { name: 'Festa' })).text), /últimos 30 dias/)
    versionIn(await ana.program.delete(`/lists/${list}`, anyVersion))
    listIn(await ana.program.post(`/lists/${list}/restore`))
    await site.database.query(`update lists set removed_at = removed_at - ${2 * DAY_MS} where owner_id = ${ana.id}`)
    await createList(ana)
  })

  test('joined lists: the 201st is refused without using up the invitation, and so is a hand-over', async t => {
    const [ana, rui] = [await person(t), await person(t)]
    const token = await createLink(ana, await createList(ana))
    const own = await share(rui, await createList(rui), ana)
    const eva = await person(t)
    await fillLists(eva, 200)
    await site.database.query(
      `insert into list_members (list_id, account_id, role, joined_at) select id, ${rui.id}, 'reader', 1 from lists where owner_id = ${eva.id}`
    )
    assertProblem(await rui.program.post(`/invitations/${token}/accept`), 409, 'joined_lists_full')
    assert.deepEqual(errorIn(await postRole(rui, own, ana, 'owner')), [409, 'too_many_joined_lists'])
    const [row] = await site.database.query(`select min(id) as id from lists where owner_id = ${eva.id}`)
    versionIn(await rui.program.delete(`/lists/${row?.id}/members/${rui.id}`))
    listIn(await rui.program.post(`/invitations/${token}/accept`))
  })

  test('shops: the 201st order is refused, whether or not the shops themselves have an order', async t => {
    const ana = await person(t)
    const columns = 'shop_orders (account_id, shop, name, ordered, by_hand, trips, learns, version)'
    await insert(columns, 200, n => `${ana.id}, 's${n}', 's${n}', '[]', 0, '[]', 1, 1`)
    const setOrder = () => ana.program.put('/shops/items?shop=Lidl', { items: ['leite'] }, anyVersion)
    assertProblem(await setOrder(), 409, 'shops_full')
    assert.equal((await ana.program.put('/shops', { shops: ['Lidl'] }, anyVersion)).status, 200)
    assertProblem(await setOrder(), 409, 'shops_full')
  })
})
