import assert from 'node:assert/strict'
import { describe, test } from 'node:test'
import { getTranslatorForLanguage } from '../../src/i18n/index.ts'
import { setUpSuiteRecipeSite, startMockRecipeSite } from '../helper/recipe-site.ts'
import {
  createListViaApi,
  createShareTokenViaApi,
  createSignedInClient,
  createTestUser,
  decodeHtmlEntities,
  extractVisibleText,
  findHtmlTagAttributes,
  setUpSuiteSite,
  shareListViaApi,
  TestClient
} from '../helper.ts'

const translate = getTranslatorForLanguage('pt')

const readField = ({ page }: TestClient) => decodeHtmlEntities(/<textarea[^>]*>\n([^<]*)/.exec(page)?.[1] ?? '')
const findButtons = ({ page }: TestClient, action: string) =>
  findHtmlTagAttributes(page, 'button').filter(({ formaction }) => formaction === `/carrinho/${action}`)
const readNames = async (client: TestClient) => (await client.items()).map(({ tipo }) => tipo).sort()

async function share(client: TestClient, parameters: Record<string, string>): Promise<void> {
  const { headers } = await client.get(`/receber?${new URLSearchParams(parameters)}`)
  await client.get(String(headers.location))
}

describe('a recipe from a link', () => {
  const env = {}
  const recipeSite = setUpSuiteRecipeSite(env)
  const site = setUpSuiteSite('sqlite', { household: true, env })
  const countRequests = (url: string) => recipeSite.requests.filter(request => url.endsWith(String(request.url))).length

  test('is not fetched for a list that is another user’s, deleted or unknown', async t => {
    const [ana, rui] = [await createTestUser(t, site), await createTestUser(t, site)]
    const [foreign, deleted] = [await createListViaApi(rui), await createListViaApi(ana)]
    await ana.get('/carrinho/')
    await ana.postJson(`/listas/${deleted}/apagar-lista`, {})
    const url = recipeSite.serveRecipe()
    for (const list of [foreign, deleted, '999999'])
      assert.equal((await ana.postJson(`/listas/${list}/receita`, { entry: url })).status, 404)
    assert.equal(countRequests(url), 0)
  })

  test('is offered for a shared link, and fetched only by the button', async t => {
    const client = await createSignedInClient(t, site.server)
    const url = recipeSite.serveRecipe()
    const shares: Record<string, string>[] = [
      { url },
      { text: 'Arroz doce', url },
      { title: 'Arroz', text: `Vê isto:\n${url}` }
    ]
    for (const shared of shares) {
      await share(client, shared)
      assert.equal(findButtons(client, 'receitas/abrir').length, 1)
    }
    assert.equal(countRequests(url), 0)
    await client.post('/carrinho/receitas/abrir', { entry: readField(client) })
    assert.match(extractVisibleText(client.page), /Arroz doce.*ovos/)
    assert.deepEqual([countRequests(url), await readNames(client)], [1, []])
  })

  test('is sent to scripts as a value, with the `text` that the script of release 1.4 takes for success', async t => {
    const client = await createSignedInClient(t, site.server)
    const response = await client.postJson('/carrinho/receita', { entry: `pilhas\n${recipeSite.serveRecipe()}` })
    const { recipe, otherText, text } = JSON.parse(response.text)
    assert.deepEqual([recipe.ingredients, otherText], [['200 g de arroz', '1 l de leite', '3 ovos'], 'pilhas'])
    assert.ok(text)
  })

  test('is offered after a link was added as an item, and keeps the ticks and what was typed since', async t => {
    const client = await createSignedInClient(t, site.server)
    const url = recipeSite.serveRecipe()
    await client.post('/carrinho/', { entry: url })
    await client.get('/carrinho/')
    const [{ name = '', value = '' } = {}] = findButtons(client, 'receitas/abrir')
    const [item] = await client.items()
    assert.deepEqual([item?.tipo, countRequests(url)], [url, 0])
    await client.post('/carrinho/receitas/abrir', {
      [name]: value,
      entry: 'pilhas',
      boxes: '1',
      done: String(item?.id)
    })
    assert.match(client.page, /name="entry"[^>]*>\s*pilhas</)
    assert.match((await client.get('/carrinho/')).text, /class="basket"/)
  })

  test('is not offered in the JSON of an addition, whose buttons go through the outbox', async t => {
    const client = await createSignedInClient(t, site.server)
    const { text } = await client.postJson('/carrinho/', { entry: recipeSite.serveRecipe() })
    assert.equal(JSON.parse(text).action, undefined)
  })

  test('shows the reason of a failure, with the link still in the field', async t => {
    const client = await createSignedInClient(t, site.server)
    const unlisted = await startMockRecipeSite(t)
    for (const [entry, key] of [
      [recipeSite.serve('<p>Olá'), 'problem.no_recipe.text'],
      [recipeSite.serve('', { status: 403 }), 'problem.site_refused.text'],
      [unlisted.serveRecipe(), 'problem.link_not_allowed.text']
    ] as const) {
      const { status, text } = await client.postJson('/carrinho/receita', { entry })
      assert.deepEqual([status, JSON.parse(text).message], [409, translate(key)])
      assert.equal((await client.post('/carrinho/receitas/abrir', { entry })).status, 409)
      assert.equal(readField(client), entry)
      assert.ok(extractVisibleText(client.page).includes(translate(key)), key)
    }
    assert.deepEqual(unlisted.requests, [])
  })

  test('is not fetched by GET, without a CSRF token, or for a reader, a guest or a visitor', async t => {
    const { ana, rui } = site.users
    const entry = recipeSite.serveRecipe()
    const list = await createListViaApi(ana)
    const readOnly = await shareListViaApi(ana, list, rui, 'reader')
    const guestPath = `/p/${await createShareTokenViaApi(ana, list, { may: 'write' }, 'guest-links')}`
    const guest = new TestClient(t, site.server)
    assert.equal((await guest.get(`${guestPath}/`)).status, 200)
    const responses = [
      await ana.get(`/carrinho/receita?${new URLSearchParams({ entry })}`),
      await ana.postRaw('/carrinho/receita', { entry }),
      await rui.post(`/listas/${readOnly}/receita`, { entry }),
      await guest.post(`${guestPath}/receita`, { entry }),
      await guest.post('/carrinho/receita', { entry })
    ]
    assert.deepEqual(
      responses.map(({ status }) => status),
      [405, 403, 403, 404, 302]
    )
    assert.equal(countRequests(entry), 0)
  })
})

describe('RECIPE_LINKS=off', () => {
  const site = setUpSuiteSite('sqlite', { env: { RECIPE_LINKS: 'off' } })

  test('removes the offer and the routes, and a shared link stays text', async t => {
    const client = await createSignedInClient(t, site.server)
    const url = (await startMockRecipeSite(t)).serveRecipe()
    await share(client, { url })
    assert.equal(readField(client), url)
    assert.ok(extractVisibleText(client.page).includes(translate('received.link')))
    assert.doesNotMatch(client.page, /recipe-link|\/receitas\/abrir/)
    await client.post('/carrinho/', { entry: url })
    assert.doesNotMatch((await client.get('/carrinho/')).text, /\/receitas\/abrir/)
    assert.equal((await client.post('/carrinho/receita', { entry: url })).status, 404)
  })
})
