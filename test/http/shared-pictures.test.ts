import assert from 'node:assert/strict'
import { test } from 'node:test'
import { acceptInvitation, createInvitationLink, joinList } from '../helper/invitations.ts'
import { addPictureViaForm, findPicturePaths, sharedSiteWithFiles, signedInWithItem } from '../helper/pictures.ts'
import { createPhoto } from '../helper/uploads.ts'
import { ApiClient, createApiToken, forEachEngine, parseItemResponse, signedIn } from '../helper.ts'

forEachEngine('pictures on a shared list', engine => {
  const { site } = sharedSiteWithFiles(engine)

  test('a member sees pictures of the list’s items and history, but none from the owner’s other lists, even with the hash in a note', async t => {
    const { client: ana, id, page } = await signedInWithItem(t, site.server)
    for (let n = 0; n < 3; n++) await addPictureViaForm(ana, id, await createPhoto())
    const pictures = findPicturePaths((await ana.get(page)).text).map(path => path.replace('/carrinho', ''))
    const [picture = ''] = pictures
    const rui = await signedIn(t, site.server)
    const otherList = String((await ana.post('/listas/', { name: 'Festa' })).headers.location).slice(0, -1)
    await acceptInvitation(rui, await createInvitationLink(ana, {}, otherList))
    for (const size of ['', '/pequena']) assert.equal((await rui.get(otherList + picture + size)).status, 404)

    const hash = picture.split('/').find(part => part.length === 64)
    const apiClient = new ApiClient(site.server, await createApiToken(site, rui.account.email, 'write'))
    for (const note of [`${hash}`, `"pictures":"${hash}"`, `＂pictures＂:＂${hash}＂`]) {
      parseItemResponse(await apiClient.post(`/lists/${otherList.split('/').at(-1)}/items`, { name: 'truque', note }))
      assert.equal((await rui.get(otherList + picture)).status, 404, note)
    }

    const firstList = await joinList(ana, rui)
    assert.equal((await rui.get(firstList + picture)).status, 200)
    await ana.post('/carrinho/apagar', { id: String(id) })
    assert.deepEqual(await ana.items(), [])
    for (const path of pictures) assert.equal((await rui.get(firstList + path)).status, 200)
  })
})
