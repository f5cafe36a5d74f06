import assert from 'node:assert/strict'
import { describe, test } from 'node:test'
import { scrapeHtmlForms } from '../../lab/workload/forms.ts'
import { MAX_MERGED_ROWS } from '../../src/lists/items/merge-rows.ts'
import { createButtonList } from '../helper/confirmation-buttons.ts'
import { submitUndoForm } from '../helper/row-forms.ts'
import { shareListViaApi } from '../helper/sharing.ts'
import { createListViaApi, createTestUser, extractVisibleText, setUpSuiteSite, type TestUser } from '../helper.ts'

const ENGLISH = { 'accept-language': 'en-GB' }
const MILK = { name: 'milk', unit: 'l' }

/** Loads a list's page without scripts. `press` submits its offer, and returns the text of the next page. */
async function loadOffer(user: TestUser, url: string, headers = ENGLISH) {
  const { text: html } = await user.get(url, headers)
  const form = scrapeHtmlForms(html).find(({ id }) => id === 'items') ?? assert.fail('no rows')
  const button = form.buttons.find(({ name }) => name === 'artigos')
  return {
    text: extractVisibleText(/<p id="merge-offer">[\s\S]*?<\/p>/.exec(html)?.[0] ?? '').trim(),
    async press(values: Record<string, string> = {}): Promise<string> {
      const submission = form.buildSubmission(values, button ?? assert.fail('no offer'))
      const fields = Object.entries(submission.form).map(([name, value]): [string, string] => [name, String(value)])
      assert.equal((await user.postRaw(submission.path, fields)).status, 303)
      return extractVisibleText((await user.get(url, headers)).text)
    }
  }
}

describe('the list page’s offer to merge rows', () => {
  const site = setUpSuiteSite('sqlite', { household: true })

  async function createList(...items: object[]) {
    const list = await createButtonList(site.users, 'outbox')
    const ids: string[] = []
    for (const item of items) ids.push(await list.add(item))
    const readRows = async () =>
      ((await list.readItems()) as Record<string, unknown>[])
        .toReversed()
        .map(({ quantity, unit, name, shop, note, done }) =>
          [quantity, unit, name, shop, note, done && '✓'].filter(Boolean).join(' ')
        )
    const load = (query = '', headers = ENGLISH) => loadOffer(list.ana, `/listas/${list.id}/${query}`, headers)
    return { ...list, ids: ids as [string, string, string], readRows, load }
  }

  test('merges every product into its oldest row, and saves the ticks', async () => {
    const halfLitre = { name: 'Milk', quantity: 500, unit: 'ml' }
    const list = await createList(MILK, { name: 'eggs' }, { name: 'tea' }, halfLitre, MILK, { name: 'egg' }, MILK)
    const offer = await list.load()
    assert.equal(offer.text, 'Listed more than once: milk · eggs Merge them')
    assert.doesNotMatch(await offer.press({ done: list.ids[2] }), /Merge them/)
    assert.deepEqual(await list.readRows(), ['3.5 l milk', '1 eggs', '1 tea ✓'])
    assert.deepEqual((await list.readItems()).map(({ id }) => id).sort(), list.ids.slice(0, 3).sort())
  })

  test('is translated, and escapes the names', async () => {
    const { load } = await createList({ name: '<b>x</b>' }, { name: '<b>x</b>' })
    assert.equal((await load('', { 'accept-language': 'pt' })).text, 'Mais de uma vez na lista: <b>x</b> Unir')
    assert.equal((await load('', { 'accept-language': 'es' })).text, 'Más de una vez en la lista: <b>x</b> Juntarlos')
  })

  for (const [title, first, second] of [
    ['different shops', { shop: 'Lidl' }, { shop: 'Aldi' }],
    ['a variety', {}, { name: 'oat milk' }],
    ['an item that is shown under two shops', { shop: 'Lidl, Aldi' }, { name: 'tea' }],
    ['notes that do not fit together', { note: 'a'.repeat(300) }, { note: 'b'.repeat(300) }]
  ] as const) {
    test(`is not made for ${title}`, async () => {
      const { load } = await createList({ ...MILK, ...first }, { ...MILK, ...second })
      assert.equal((await load()).text, '')
    })
  }

  test('is not made for rows in the basket', async () => {
    const list = await createList(MILK, MILK, MILK)
    await list.post('marcar', { done: list.ids.slice(1) })
    assert.equal((await list.load()).text, '')
  })

  test('is not made to a reader', async () => {
    const { ana, rui } = site.users
    const id = await shareListViaApi(ana, await createListViaApi(ana), rui, 'reader')
    await ana.api.post(`/lists/${id}/add`, { items: [MILK, MILK] })
    assert.equal((await loadOffer(rui, `/listas/${id}/`)).text, '')
  })

  test('in a shop’s view, leaves the rows of other shops alone', async () => {
    const milks = ['Aldi', 'Aldi', 'Lidl', 'Lidl', ''].map(shop => ({ ...MILK, shop }))
    const list = await createList(...milks, { name: 'tea', shop: 'Lidl' }, { name: 'tea' })
    await (await list.load('?loja=Lidl')).press()
    assert.deepEqual(await list.readRows(), [
      '1 l milk Aldi',
      '1 l milk Aldi',
      '2 l milk Lidl',
      '1 l milk',
      '1 tea Lidl'
    ])
  })

  test('is made again for the rows that one tap cannot merge', async () => {
    const list = await createList()
    await list.rui.api.post(`${list.path}/add`, { items: Array(MAX_MERGED_ROWS + 30).fill(MILK) })
    await (await list.load()).press()
    await (await list.load()).press()
    assert.deepEqual(await list.readRows(), [`${MAX_MERGED_ROWS + 30} l milk`])
  })

  test('keeps the partner’s later tick, amount and note', async () => {
    const list = await createList(MILK, MILK, MILK)
    const offer = await list.load()
    await list.edit(list.ids[0], { done: true })
    await list.edit(list.ids[2], { quantity: 5, note: 'whole' })
    await offer.press()
    assert.deepEqual(await list.readRows(), ['1 l milk ✓', '6 l milk whole'])
  })

  test('merges into the oldest row although the partner has added another', async () => {
    const list = await createList(MILK, MILK)
    const offer = await list.load()
    await list.add(MILK)
    await offer.press()
    assert.deepEqual(await list.readRows(), ['2 l milk', '1 l milk'])
  })

  test('is refused if it would drop the partner’s edit, also after an own edit, until the page is reloaded', async () => {
    const list = await createList(MILK, MILK)
    const offer = await list.load()
    await list.edit(list.ids[1], { aisle: 'pets' })
    await list.edit(list.ids[1], { unit: 'dl' }, list.ana)
    assert.match(await offer.press(), /Somebody has changed “milk” since/)
    assert.match(await (await list.load()).press(), /“milk” is now one item: 1.1\sl/)
  })

  test('works after the partner’s earlier rename', async () => {
    const list = await createList(MILK, { ...MILK, name: 'mikl' })
    await list.edit(list.ids[1], { name: 'milk' })
    assert.match(await (await list.load()).press(), /is now one item/)
  })

  test('works for rows that are older than the history', async () => {
    const list = await createList(MILK, MILK)
    await site.database.query(`delete from changes where list_id = ${list.id}`)
    assert.match(await (await list.load()).press(), /is now one item/)
  })

  test('merges rows that the Flask application wrote, and can be undone', async t => {
    const user = await createTestUser(t, site)
    const insert = `insert into compras (tipo, quantidade, local, id_cliente) values ('Leite', 2, 'Lidl', ${user.id})`
    await site.database.query(insert)
    await site.database.query(insert)
    const before = await user.items()
    await user.get('/carrinho/')
    await user.post('/carrinho/juntar', { artigos: String(before[0]?.id), shown: '0' })
    await submitUndoForm(user, /«Leite» ficou numa só linha: 4/)
    assert.equal((await user.items()).length, 2)
  })
})
