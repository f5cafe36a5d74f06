import assert from 'node:assert/strict'
import { test } from 'node:test'
import {
  acceptInvitationViaForm,
  addPictureViaForm,
  createInvitationLinkViaForm,
  createSignedInClient,
  createTestApiToken,
  findPictureLinksInHtml,
  forEachEngine,
  generateTestJpeg,
  parseItemResponse,
  setUpSuiteSite,
  shareFirstListViaForms,
  signUpUserForPictureTest,
  TestClient
} from '../../helper.ts'

forEachEngine('pictures on a shared list', engine => {
  const site = setUpSuiteSite(engine, { pictures: true })

  test('a member sees pictures of the list’s items and history, but none from the owner’s other lists, even with the hash in a note', async t => {
    const { client: ana, id, page } = await signUpUserForPictureTest(t, site.server)
    for (let n = 0; n < 3; n++) await addPictureViaForm(ana, id, await generateTestJpeg())
    const pictures = findPictureLinksInHtml((await ana.get(page)).text).map(path => path.replace('/carrinho', ''))
    const [picture = ''] = pictures
    const rui = await createSignedInClient(t, site.server)
    const otherList = String((await ana.post('/listas/', { name: 'Festa' })).headers.location).slice(0, -1)
    await acceptInvitationViaForm(rui, await createInvitationLinkViaForm(ana, {}, otherList))
    for (const size of ['', '/pequena']) assert.equal((await rui.get(otherList + picture + size)).status, 404)

    const hash = picture.split('/').find(part => part.length === 64)
    const api = new TestClient(t, site.server, await createTestApiToken(site, rui.account.email, 'write')).api
    for (const note of [`${hash}`, `"pictures":"${hash}"`, `＂pictures＂:＂${hash}＂`]) {
      parseItemResponse(await api.post(`/lists/${otherList.split('/').at(-1)}/items`, { name: 'truque', note }))
      assert.equal((await rui.get(otherList + picture)).status, 404, note)
    }

    const firstList = await shareFirstListViaForms(ana, rui)
    assert.equal((await rui.get(firstList + picture)).status, 200)
    await ana.post('/carrinho/apagar', { id: String(id) })
    assert.deepEqual(await ana.items(), [])
    for (const path of pictures) assert.equal((await rui.get(firstList + path)).status, 200)
  })
})
