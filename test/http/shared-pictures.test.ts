import assert from 'node:assert/strict'
import { test } from 'node:test'
import { accept, invite, join } from '../helper/invitations.ts'
import { addPhoto, photosOn, siteWithFiles, withItem } from '../helper/pictures.ts'
import { photo } from '../helper/uploads.ts'
import { forEachEngine, itemIn, Program, signedIn, tokenFor } from '../helper.ts'

forEachEngine('a member of a list', engine => {
  const { site } = siteWithFiles(engine)

  test('sees the pictures of its items and its history, and none of the owner’s other lists, whatever is typed into a note', async t => {
    const { client: ana, id, page } = await withItem(t, site.server)
    for (let n = 0; n < 3; n++) await addPhoto(ana, id, await photo())
    const pictures = photosOn((await ana.get(page)).text).map(path => path.replace('/carrinho', ''))
    const [picture = ''] = pictures
    const rui = await signedIn(t, site.server)
    const other = String((await ana.post('/listas/', { name: 'Festa' })).headers.location).slice(0, -1)
    await accept(rui, await invite(ana, {}, other))
    for (const size of ['', '/pequena']) assert.equal((await rui.get(other + picture + size)).status, 404)

    const hash = picture.split('/').find(part => part.length === 64)
    const program = new Program(site.server, await tokenFor(site, rui.account.email, 'write'))
    for (const note of [`${hash}`, `"pictures":"${hash}"`, `＂pictures＂:＂${hash}＂`]) {
      itemIn(await program.post(`/lists/${other.split('/').at(-1)}/items`, { name: 'truque', note }))
      assert.equal((await rui.get(other + picture)).status, 404, note)
    }

    const first = await join(ana, rui)
    assert.equal((await rui.get(first + picture)).status, 200)
    await ana.post('/carrinho/apagar', { id: String(id) })
    assert.deepEqual(await ana.items(), [])
    for (const one of pictures) assert.equal((await rui.get(first + one)).status, 200)
  })
})
