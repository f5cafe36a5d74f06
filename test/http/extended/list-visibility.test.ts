import assert from 'node:assert/strict'
import { test } from 'node:test'
import { getTranslatorForLanguage } from '../../../src/i18n/index.ts'
import {
  createListViaApi,
  createShareTokenViaApi,
  createTestUser,
  eventually,
  extractVisibleText,
  forEachEngine,
  setUpSuiteSite,
  shareListViaApi,
  TestList,
  type TestUser
} from '../../helper.ts'

const translate = getTranslatorForLanguage('pt')

/** Each way to let another user see a list, and the statement that ends it. */
const GRANTS: Record<string, { grant: (list: TestList, other: TestUser) => Promise<unknown>; end: string }> = {
  'a member': {
    grant: ({ user, id }, other) => shareListViaApi(user, id, other, 'reader'),
    end: 'delete from list_members'
  },
  'an invitation link': {
    grant: ({ user, id }) => createShareTokenViaApi(user, id, { role: 'writer' }),
    end: 'update invitations set revoked_at = 1'
  },
  'a guest link': {
    grant: ({ user, id }) => createShareTokenViaApi(user, id, {}, 'guest-links'),
    end: 'update invitations set expires_at = 1'
  },
  'an invitation without a link': {
    async grant(list, other) {
      await shareListViaApi(list.user, 'first', other)
      await list.submit('/partilhar', '/partilhar/convidar', { id: String(other.id) })
    },
    end: `update direct_invitations set status = 'declined'`
  }
}

forEachEngine('a list that others can see', engine => {
  const site = setUpSuiteSite(engine)

  for (const [title, { grant, end }] of Object.entries(GRANTS)) {
    test(`offers nothing private, and warns before it is filled, while it has ${title}`, async t => {
      const ana = await createTestUser(t, site)
      const list = new TestList(ana, await createListViaApi(ana, 'Festa'))
      const template = new TestList(ana, await createListViaApi(ana, 'Só minha'))
      await template.add({ name: 'leite', shop: 'Segredo' })
      await template.submit('/opcoes', '/modelo', { template: '1' })
      const warning = translate('lists.visibleToOthers', { name: 'Festa' })

      const assertVisibility = async (isVisible: boolean) => {
        for (const path of ['/habituais', '/habituais?q=lei'])
          assert.equal((await list.getPage(path)).includes('Segredo'), !isVisible, path)
        assert.equal((await ana.getJson(`${list.base}/sugestoes?q=lei`)).text.includes('Segredo'), !isVisible)
        for (const path of [`${list.base}/opcoes`, `${template.base}/opcoes`])
          assert.equal(extractVisibleText((await ana.get(path)).text).includes(warning), isVisible, path)
        const movePage = extractVisibleText(await template.getPage('/mover'))
        assert.equal(
          movePage.includes('Festa (partilhada)') && movePage.includes(translate('move.sharedHint')),
          isVisible
        )
      }

      // Suggestions are written in the background.
      await eventually(() => assertVisibility(false))
      await grant(list, await createTestUser(t, site))
      await assertVisibility(true)
      await site.database.query(`${end} where list_id = ${list.id}`)
      await assertVisibility(false)
    })
  }

  test('warns a member who fills it from a private template', async t => {
    const [ana, rui] = [await createTestUser(t, site), await createTestUser(t, site)]
    const list = new TestList(rui, await shareListViaApi(ana, await createListViaApi(ana, 'Festa'), rui))
    await rui.api.post('/lists', { name: 'Só minha', isTemplate: true })
    const text = extractVisibleText(await list.getPage('/opcoes'))
    assert.ok(text.includes(translate('lists.visibleToOthers', { name: 'Festa' })), text)
  })
})
