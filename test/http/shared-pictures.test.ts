import assert from 'node:assert/strict'
import { test } from 'node:test'
import { accept, invite, join } from '../helper/invitations.ts'
import { addPhoto, photosOn, siteWithFiles, withItem } from '../helper/pictures.ts'
import { photo } from '../helper/uploads.ts'
import { forEachEngine, signedIn } from '../helper.ts'

forEachEngine('a member of a list', engine => {
  const { site } = siteWithFiles(engine)

  test('sees the pictures of its items and its history, and none of the owner’s other lists', async t => {
    const { client: ana, id, page } = await withItem(t, site.server)
    await addPhoto(ana, id, await photo())
    const picture = String(photosOn((await ana.get(page)).text)[0]).replace('/carrinho', '')
    const rui = await signedIn(t, site.server)
    const other = String((await ana.post('/listas/', { name: 'Festa' })).headers.location).slice(0, -1)
    await accept(rui, await invite(ana, {}, other))
    for (const size of ['', '/pequena']) assert.equal((await rui.get(other + picture + size)).status, 404)

    const first = await join(ana, rui)
    assert.equal((await rui.get(first + picture)).status, 200)
    await ana.post('/carrinho/apagar', { id: String(id) })
    assert.deepEqual(await ana.items(), [])
    assert.equal((await rui.get(first + picture)).status, 200)
  })
})
