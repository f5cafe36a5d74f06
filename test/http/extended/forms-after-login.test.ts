import assert from 'node:assert/strict'
import { describe, test } from 'node:test'
import { getTranslatorForLanguage } from '../../../src/i18n/index.ts'
import {
  buildTickedItemsFormFields,
  createSignedInClientWithItems,
  fetchListPageItemByName,
  fetchSecondListId,
  type ListPageJsonItem,
  submitRowForm
} from '../../helper/row-forms.ts'
import {
  createSignedInClient,
  extractVisibleText,
  findHtmlTagAttributes,
  setUpSuiteSite,
  type TestCleanupScope,
  type TestClient
} from '../../helper.ts'

describe('list forms submitted without JavaScript and without a session', () => {
  const site = setUpSuiteSite('sqlite')
  const signInWithItems = (t: TestCleanupScope, ...names: string[]) => createSignedInClientWithItems(t, site, ...names)

  test('redirect to the login page with their own list and the entered text in next', async t => {
    const client = await signInWithItems(t)
    await client.get('/listas/')
    await client.post('/listas/', { name: 'Festa', operation: client.hidden('operation') ?? '' })
    const list = await fetchSecondListId(client)
    assert.ok(list)
    client.cookies.delete('carrinho_session')
    for (const path of ['', 'marcar', 'quantidade']) {
      const response = await client.post(`/listas/${list}/${path}`, { entry: 'gelado', boxes: '1' })
      const next = new URL(String(response.headers.location), 'http://here').searchParams.get('next')
      assert.equal(next?.split('?')[0], `/listas/${list}/`)
      if (path === '') assert.match(String(next), /entry=gelado/)
    }
  })

  describe('unsaved ticks after the session has ended', () => {
    /** Posts a form without the session cookie. Returns the login page's `next` and `kept` parameters and its text. */
    const postWithoutSession = async (client: TestClient, path: string, form: [string, string][]) => {
      client.cookies.delete('carrinho_session')
      const response = await client.postRaw(path, form)
      assert.equal(response.status, 302)
      const login = new URL(String(response.headers.location), 'http://here')
      assert.equal(login.pathname, '/login')
      const { text } = await client.get(login.pathname + login.search)
      return {
        next: login.searchParams.get('next') ?? '',
        kept: login.searchParams.get('kept'),
        text: extractVisibleText(text)
      }
    }
    const logIn = async (client: TestClient, account: { email: string; password: string }, next: string) => {
      await client.get('/login')
      const response = await client.post('/login', { email: account.email, password: account.password, next })
      assert.equal(response.status, 303, response.text)
      return client.get(String(response.headers.location))
    }
    /** Returns the fields that the page's form submits with its only button. */
    const parsePendingForm = (text: string): [string, string][] => {
      const [form = ''] = /<form class="sheet"[\s\S]*?<\/form>/.exec(text) ?? []
      return findHtmlTagAttributes(form, 'input')
        .filter(({ type, checked }) => type === 'hidden' || checked !== undefined)
        .map(({ name = '', value = '' }) => [name, value])
    }
    const t = getTranslatorForLanguage('pt')
    const getTickedNames = async (client: TestClient, path: string) => {
      const { items } = (await client.getJson(path)).json() as { items: ListPageJsonItem[] }
      return items
        .filter(row => row.done)
        .map(({ tipo }) => tipo)
        .sort()
    }
    /** Adds Leite, Pão and a ticked Sal. Returns the row form with Leite ticked and Sal unticked. */
    const prepareUnsavedTicks = async (client: TestClient, path: string) => {
      await client.get(path)
      await client.post(path, { entry: 'Leite @Lidl\nPão\n[x] Sal', operation: client.hidden('operation') ?? '' })
      return buildTickedItemsFormFields(client, path, 'Leite')
    }

    test('are shown after login and saved with one click, with the entered text, whichever button was pressed', async scope => {
      const client = await createSignedInClient(scope, site.server)
      await client.get('/listas/')
      await client.post('/listas/', { name: 'Festa', operation: client.hidden('operation') ?? '' })
      const other = `/listas/${await fetchSecondListId(client)}/`
      for (const path of ['/carrinho/', other]) {
        const buttons: [string, [string, string]?][] = [
          [path],
          [`${path}marcar`],
          [`${path}quantidade`, ['step', '7:1000']],
          [`${path}apagar`, ['id', '7']],
          [`${path}limpar`],
          [`${path}anular`, ['version', '1']]
        ]
        if (path === '/carrinho/') buttons.push(['/apagar_artigo', ['id', '7']])
        for (const [action, button] of buttons) {
          const entryField: [string, string][] = [['entry', '2 kg arroz & feijão']]
          const form = [...(await prepareUnsavedTicks(client, path)), ...entryField, ...(button ? [button] : [])]
          const { next, kept, text } = await postWithoutSession(client, action, form)
          assert.equal(kept, 'boxes', action)
          assert.ok(text.includes(t('login.keptBoxes')))
          const pendingPage = await logIn(client, client.account, next)
          assert.equal(pendingPage.status, 200, action)
          const shown = extractVisibleText(pendingPage.text)
          assert.ok(shown.includes(t('pending.title')) && shown.includes('Leite') && !shown.includes('Pão'), shown)
          assert.match(shown, /Sal[^.]*volta à lista/)
          assert.deepEqual(await getTickedNames(client, path), ['Sal'], 'nothing is saved yet')
          const saved = await submitRowForm(client, `${path}marcar`, parsePendingForm(pendingPage.text))
          const returnUrl = String(saved.headers.location)
          assert.equal(returnUrl.split('?')[0], path)
          assert.match((await client.get(returnUrl)).text, /2 kg arroz &amp; feijão<\/textarea>/, action)
          assert.deepEqual(await getTickedNames(client, path), ['Leite'], action)
          // A second request finds nothing left to save, and redirects.
          assert.equal((await client.get(next)).headers.location, returnUrl)
          const { items } = (await client.getJson(path)).json() as { items: ListPageJsonItem[] }
          await client.get(path)
          await client.postJson(`${path}marcar`, { done: items.map(({ id }) => id), open: [] })
          const fields = await buildTickedItemsFormFields(client, path)
          const tickedVersions = fields.find(([name]) => name === 'was')?.[1] ?? ''
          await client.postJson(`${path}limpar`, { was: tickedVersions })
        }
      }
    })

    test('are ignored for another account, after 30 minutes, or if the query is malformed', async scope => {
      const client = await createSignedInClient(scope, site.server)
      const form = await prepareUnsavedTicks(client, '/carrinho/?loja=Lidl')
      const { next } = await postWithoutSession(client, '/carrinho/marcar', form)
      assert.match(next, /loja=Lidl/)
      const otherUser = await createSignedInClientWithItems(scope, site, 'Chá')
      const { account } = otherUser
      otherUser.cookies.delete('carrinho_session')
      const otherUserResponse = await logIn(otherUser, account, next)
      assert.equal(otherUserResponse.status, 302)
      assert.equal(otherUserResponse.headers.location, '/carrinho/?loja=Lidl')

      const withAge = (ms: number) => next.replace(/desde=(\d+)/, (_, at) => `desde=${Number(at) - ms}`)
      const expired = await logIn(client, client.account, withAge(31 * 60_000))
      assert.equal(expired.status, 302)
      const { text } = await client.get(String(expired.headers.location))
      assert.ok(extractVisibleText(text).includes(t('flash.keptTooOld')))
      assert.equal((await client.get(withAge(-31 * 60_000))).status, 302)
      assert.equal((await client.get(withAge(29 * 60_000))).status, 200)
      for (const malformedQuery of [
        '',
        '?marcar=&desde=1',
        '?marcar=x&desde=1',
        '?marcar=1.0&desde=1',
        `?marcar=1&desde=${'9'.repeat(30)}`,
        '?marcar=1&marcar=2&desde=5'
      ]) {
        const response = await client.get(`/carrinho/marcados${malformedQuery}`)
        assert.deepEqual([response.status, response.headers.location], [302, '/carrinho/'], malformedQuery)
      }
      assert.equal((await client.get(`/listas/999999/marcados?marcar=1&desde=${Date.now()}`)).status, 404)
      assert.deepEqual(await getTickedNames(client, '/carrinho/'), ['Sal'])
    })

    test('produce a notice if there are too many to carry over, or if an item has since been removed', async scope => {
      const client = await createSignedInClient(scope, site.server)
      const form = await prepareUnsavedTicks(client, '/carrinho/')
      const ids = Array.from({ length: 1000 }, (_, n): [string, string] => ['done', String(1_000_000 + n)])
      const tooMany = await postWithoutSession(client, '/carrinho/marcar', [...form, ['entry', 'arroz'], ...ids])
      assert.equal(tooMany.kept, 'none')
      assert.ok(tooMany.text.includes(t('login.tooManyBoxes')))
      assert.equal(tooMany.next, '/carrinho/?entry=arroz')
      const long = await postWithoutSession(client, '/carrinho/marcar', [...form, ['entry', 'a'.repeat(6000)]])
      assert.equal(long.kept, 'boxes')
      await client.login(client.account)
      const salt = await fetchListPageItemByName(client, 'Sal')
      await client.get('/carrinho/')
      assert.equal((await client.postJson('/apagar_artigo', { id: salt?.id })).status, 200)
      const shown = extractVisibleText((await client.get(long.next)).text)
      assert.ok(shown.includes(t('flash.goneToo', { count: 1 })), shown)
    })
  })
})
