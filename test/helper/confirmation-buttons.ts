// Makes a server offer each button that a confirmation can have.

import assert from 'node:assert/strict'
import { randomUUID } from 'node:crypto'
import { scrapeHtmlForms, unescapeHtml } from '../../lab/workload/forms.ts'
import { shareListViaApi } from './sharing.ts'
import { eventually } from './timeouts.ts'
import { createListViaApi, type TestHousehold, type TestUser } from './users.ts'

/**
 * How a client posts. `form` is a page without scripts, and `scripted form` a message that the server rendered into a
 * page with scripts.
 */
export type ButtonClient = 'outbox' | 'form' | 'scripted form'

export interface ButtonRequest {
  path: string
  headers: Record<string, string>
  body: string
}

type OfferedButtons = Map<string, ButtonRequest>

/** Creates a function that posts to a list's route, and returns the confirmation's buttons by their English text. */
function createPoster(user: TestUser, base: string, client: ButtonClient) {
  const isForm = client.endsWith('form')
  const headers = {
    'content-type': 'application/x-www-form-urlencoded',
    'accept-language': 'en-GB',
    accept: isForm ? 'text/html' : 'application/json',
    ...(!isForm && { 'x-account': String(user.id) })
  }
  const buildRequest = (path: string, fields: Record<string, string | readonly string[]>): ButtonRequest => {
    const all = { csrf_token: user.csrf() ?? '', operation: randomUUID(), ...fields }
    const pairs = Object.entries(all).flatMap(([name, value]) =>
      [value].flat().map((text): [string, string] => [name, text])
    )
    return { path, headers, body: String(new URLSearchParams(pairs)) }
  }

  async function scrapeButtons(): Promise<OfferedButtons> {
    const { text: html } = await user.get(`${base}/`, { 'accept-language': 'en-GB' })
    const forms = scrapeHtmlForms(html, client === 'scripted form')
    const offered: OfferedButtons = new Map()
    for (const [, name, value = '', text = ''] of html.matchAll(
      /"plain act[^"]*" name="(\w+)" value="([^"]*)"[^>]*>([^<]*)/g
    )) {
      for (const form of forms) {
        const button = form.buttons.find(other => other.name === name && other.value === unescapeHtml(value))
        if (button) offered.set(unescapeHtml(text), buildRequest(button.action, form.buildSubmission({}, button).form))
      }
    }
    return offered
  }

  return async (action: string, fields: Record<string, string | string[]>): Promise<OfferedButtons> => {
    const request = buildRequest(`${base}/${action}`, fields)
    const response = await user.send('POST', request.path, request)
    assert.ok(response.status < 400, response.text)
    if (isForm) return scrapeButtons()
    const json = response.json() as { version?: number; shown?: number; action?: object; moreActions?: object[] }
    const undo = { text: 'Undo', path: `${base}/anular`, name: 'version', value: String(json.version) }
    const buttons = [undo, json.action ?? [], json.moreActions ?? []].flat() as (typeof undo)[]
    const shown = json.shown !== undefined && { shown: String(json.shown) }
    return new Map(
      buttons.map(({ text, path, name, value }) => [text, buildRequest(path, { [name]: value, ...shown })])
    )
  }
}

/** Creates a list that Ana shares with Rui. `post` and `type` act as Ana, and `add` and `edit` as Rui. */
export async function createButtonList({ ana, rui }: TestHousehold, client: ButtonClient) {
  const id = await shareListViaApi(ana, await createListViaApi(ana), rui)
  const path = `/lists/${id}`
  const post = createPoster(ana, `/listas/${id}`, client)
  const readItems = async () =>
    ((await rui.api.get(`${path}/items`)).json() as { items: { id: string; name: string }[] }).items
  return {
    ana,
    rui,
    id,
    path,
    post,
    readItems,
    type: (entry: string) => post('', { entry }),
    async add(item: object): Promise<string> {
      const response = await rui.api.post(`${path}/items`, item)
      assert.equal(response.status, 201, response.text)
      return (response.json() as { id: string }).id
    },
    async edit(itemId: string, fields: object, { api } = rui) {
      const response = await api.patch(`${path}/items/${itemId}`, fields, { headers: { 'if-match': '*' } })
      assert.equal(response.status, 200, response.text)
      return response.json() as { version: number }
    }
  }
}

export type ButtonList = Awaited<ReturnType<typeof createButtonList>>

const typeAgain = (entry: string) => async (list: ButtonList) => {
  await list.add({ name: 'tea' })
  // An edit before the offer must not count as one after it.
  await list.edit(await list.add({ name: 'coffee', shop: 'Lidl' }), { quantity: 2 })
  return list.type(entry)
}

async function typeWithUsualShop({ ana, id, post, readItems, type }: ButtonList) {
  const shop = `Market${id}`
  await type(`coffee @${shop}`)
  const itemId = (await readItems())[0]?.id ?? ''
  await post('marcar', { done: itemId })
  await post('apagar', { id: itemId })
  await eventually(async () => assert.ok((await ana.api.get('/suggestions?q=coffee')).text.includes(shop)))
  return type('coffee')
}

async function pasteWithRememberedBasis({ post, readItems, type }: ButtonList) {
  await type('4 coffee £3 @Lidl')
  const id = (await readItems())[0]?.id ?? ''
  await post('preco', { base: `${id}:all` })
  await post('apagar', { id })
  return type('4 coffee £3 @Lidl\ntea')
}

const tickRaised =
  (...names: string[]) =>
  async ({ add, post }: ButtonList) => {
    const ids = []
    for (const name of names) ids.push(await add({ name, quantity: 3, shop: 'Lidl' }))
    return post('marcar', { done: ids, saw: '2000 ' })
  }

const changeRenamed =
  (action: string, field: string) =>
  async ({ add, edit, post }: ButtonList) => {
    const id = await add({ name: 'tea', shop: 'Lidl' })
    const shown = String((await edit(id, { quantity: 2 })).version)
    await edit(id, { name: 'coffee' })
    return post(action, { [field]: id, shown })
  }

async function renameToTwin({ add, post }: ButtonList) {
  await add({ name: 'coffee', quantity: 2, shop: 'Lidl' })
  const id = await add({ name: 'cofee', shop: 'Lidl' })
  return post(`artigo/${id}`, { product_type: 'coffee', quantity: '1', local: 'Lidl' })
}

async function putOff({ add, post }: ButtonList) {
  await add({ name: 'tea', shop: 'Aldi' })
  return post('quando', { when: `${await add({ name: 'coffee', shop: 'Lidl' })}:notToday` })
}

const typeOnce = (entry: string) => (list: ButtonList) => list.type(entry)

/** Each list has its own heading, because one that has become a shop is known from then on. */
const typeBelowHeading = ({ id, type }: ButtonList) => type(`Corner${id} place:\ncoffee\ntea`)

/** Each button's English text and the steps that offer it, by its message key. */
const OFFERS = {
  'undo.button': ['Undo', typeOnce('coffee @Lidl')],
  'list.anywhere': ['Any shop', typeWithUsualShop],
  'offer.isMany': ['It’s 2 items', typeOnce('coffee and cake @Lidl')],
  'offer.isOne': ['It’s one item', typeOnce('coffee, tea')],
  'offer.shop': ['Make it a shop', typeBelowHeading],
  'offer.onlyHere': ['Only here', (list: ButtonList) => list.post('', { entry: 'coffee', loja: '', vista: 'Lidl' })],
  'offer.tryAt': ['Try Aldi', putOff],
  'offer.one': ['One more', typeAgain('coffee')],
  'offer.each': ['More of each', typeAgain('coffee\ntea')],
  'offer.amount': ['2 more', typeAgain('2 coffee')],
  'offer.sum': ['Add up: 7', typeAgain('5 coffee')],
  'offer.sums': ['Add up the amounts', typeAgain('5 coffee\ntea')],
  'offer.quantity': ['Make it 5', typeAgain('5 coffee')],
  'offer.boughtAll': ['I bought all 3', tickRaised('coffee')],
  'offer.boughtRest': ['I bought that too', tickRaised('coffee', 'tea')],
  'offer.tickAnyway': ['Tick it anyway', changeRenamed('marcar', 'done')],
  'offer.removeAnyway': ['Delete it anyway', changeRenamed('apagar', 'id')],
  'offer.merge': ['Merge them', renameToTwin],
  'offer.basis.all': ['It’s £3.00 for all', typeOnce('4 coffee £3 @Lidl')],
  'offer.basis.each': ['It’s £3.00 each', typeOnce('4 coffee £3 for all @Lidl')],
  'offer.basisOfItem.all': ['coffee: £3.00 for all', typeOnce('4 coffee £3 @Lidl\ntea')],
  'offer.basisOfItem.each': ['coffee: £3.00 each', pasteWithRememberedBasis]
} as const

export type ConfirmationButtonKey = keyof typeof OFFERS
export const CONFIRMATION_BUTTON_KEYS = Object.keys(OFFERS) as ConfirmationButtonKey[]

/** Has a button offered to Ana. Returns the request that presses it, and the id of the item that it is about. */
export async function offerButton(list: ButtonList, key: ConfirmationButtonKey) {
  const [text, offer] = OFFERS[key]
  const offered = await offer(list)
  const press = offered.get(text) ?? assert.fail(`“${text}” is not among ${[...offered.keys()]}`)
  const ids = (await list.readItems()).flatMap(({ id, name }) => (name.startsWith('coffee') ? Number(id) : []))
  return { press, itemId: String(Math.max(...ids)) }
}
