import assert from 'node:assert/strict'
import { describe, test } from 'node:test'
import { type MessageKey, translator } from '../../src/i18n/index.ts'
import { accept, invite } from '../helper/invitations.ts'
import { makeList, press } from '../helper/list-pages.ts'
import { type Client, formWith, photo, type Reply, sharedSite, signedIn, visibleText } from '../helper.ts'

const say = translator('pt')

describe('a 404 below a list', () => {
  const site = sharedSite('sqlite')

  const assertSays = (reply: Reply, key: MessageKey, what: string) => {
    assert.equal(reply.status, 404, what)
    assert.ok(visibleText(reply.text).includes(say(key)), `${what}: ${visibleText(reply.text)}`)
  }
  /** Requests every route of an item that does not exist. */
  const assertItemRoutesSay = async (client: Client, base: string, key: MessageKey) => {
    await client.get('/carrinho/')
    const csrf_token = client.csrf() ?? ''
    const { type, body } = formWith({ csrf_token }, [{ bytes: await photo({ width: 16, height: 16 }) }])
    for (const item of [`${base}/artigo/999999`, `${base}/artigo/x`]) {
      for (const path of [item, `${item}/fotografias`]) assertSays(await client.get(path), key, path)
      const upload = await client.send('POST', `${item}/fotografias`, { headers: { 'content-type': type }, body })
      assertSays(upload, key, `upload to ${item}`)
      const removal = await client.post(`${item}/fotografias/apagar`, { csrf_token, hash: 'a'.repeat(64) })
      assertSays(removal, key, `picture removal from ${item}`)
    }
    const edit = { csrf_token, product_type: 'Sal', quantity: '1' }
    assertSays(await client.post(`${base}/artigo/x`, edit), key, 'edit')
  }

  test('names the item or the page while the list exists, and the list once that is gone', async t => {
    const [owner, member] = [await signedIn(t, site.server), await signedIn(t, site.server)]
    const base = `/listas/${await makeList(owner, 'Festa')}`
    await assertItemRoutesSay(member, base, 'listClosed.text')

    await accept(member, await invite(owner, { role: 'writer' }, base))
    await assertItemRoutesSay(owner, '/carrinho', 'itemGone.title')
    for (const client of [owner, member]) {
      await assertItemRoutesSay(client, base, 'itemGone.title')
      for (const path of [`${base}/fotografia/${'a'.repeat(64)}`, `${base}/historico/999`]) {
        assertSays(await client.get(path), 'notFound.title', path)
      }
    }

    assert.equal((await press(owner, `${base}/apagar-lista`)).status, 303)
    await assertItemRoutesSay(owner, base, 'listGone.text')
    await assertItemRoutesSay(member, base, 'listClosed.text')
  })
})
