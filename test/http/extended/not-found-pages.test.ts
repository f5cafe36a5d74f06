import assert from 'node:assert/strict'
import { describe, test } from 'node:test'
import { getTranslatorForLanguage, type MessageKey } from '../../../src/i18n/index.ts'
import { createListViaForm, submitForm } from '../../helper/list-pages.ts'
import {
  acceptInvitationViaForm,
  buildMultipartForm,
  createInvitationLinkViaForm,
  createSignedInClient,
  extractVisibleText,
  generateTestJpeg,
  setUpSuiteSite,
  type TestClient,
  type TestResponse
} from '../../helper.ts'

const translate = getTranslatorForLanguage('pt')

describe('404 pages under a list’s URL', () => {
  const site = setUpSuiteSite('sqlite')

  const assertNotFound = (response: TestResponse, key: MessageKey, label: string) => {
    assert.equal(response.status, 404, label)
    assert.ok(
      extractVisibleText(response.text).includes(translate(key)),
      `${label}: ${extractVisibleText(response.text)}`
    )
  }
  /** Requests every route of an item that does not exist. */
  const assertItemRoutesNotFound = async (client: TestClient, base: string, key: MessageKey) => {
    await client.get('/carrinho/')
    const csrf_token = client.csrf() ?? ''
    const { type, body } = buildMultipartForm({ csrf_token }, [
      { bytes: await generateTestJpeg({ width: 16, height: 16 }) }
    ])
    for (const item of [`${base}/artigo/999999`, `${base}/artigo/x`]) {
      for (const path of [item, `${item}/fotografias`]) assertNotFound(await client.get(path), key, path)
      const upload = await client.send('POST', `${item}/fotografias`, { headers: { 'content-type': type }, body })
      assertNotFound(upload, key, `upload to ${item}`)
      const removal = await client.post(`${item}/fotografias/apagar`, { csrf_token, hash: 'a'.repeat(64) })
      assertNotFound(removal, key, `picture removal from ${item}`)
    }
    const edit = { csrf_token, product_type: 'Sal', quantity: '1' }
    assertNotFound(await client.post(`${base}/artigo/x`, edit), key, 'edit')
  }

  test('refer to the item or page while the list is accessible, and to the list otherwise', async t => {
    const [owner, member] = [await createSignedInClient(t, site.server), await createSignedInClient(t, site.server)]
    const base = `/listas/${await createListViaForm(owner, 'Festa')}`
    await assertItemRoutesNotFound(member, base, 'listClosed.text')

    await acceptInvitationViaForm(member, await createInvitationLinkViaForm(owner, { role: 'writer' }, base))
    await assertItemRoutesNotFound(owner, '/carrinho', 'itemGone.title')
    for (const client of [owner, member]) {
      await assertItemRoutesNotFound(client, base, 'itemGone.title')
      for (const path of [`${base}/fotografia/${'a'.repeat(64)}`, `${base}/historico/999`]) {
        assertNotFound(await client.get(path), 'notFound.title', path)
      }
    }

    assert.equal((await submitForm(owner, `${base}/apagar-lista`)).status, 303)
    await assertItemRoutesNotFound(owner, base, 'listGone.text')
    await assertItemRoutesNotFound(member, base, 'listClosed.text')
  })
})
