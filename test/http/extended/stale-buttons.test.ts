// Ana is offered a button, the item is edited, and then she presses it: for every button and every kind of edit.

import assert from 'node:assert/strict'
import { describe, test } from 'node:test'
import { getMessages } from '../../../src/i18n/translator.ts'
import { ITEM_FIELD_KEYS } from '../../../src/model/items/fields.ts'
import {
  type ButtonClient,
  type ButtonList,
  type ButtonRequest,
  CONFIRMATION_BUTTON_KEYS,
  type ConfirmationButtonKey,
  createButtonList,
  offerButton
} from '../../helper/confirmation-buttons.ts'
import { cook, keepRecipe, readRowRecipes } from '../../helper/recipes.ts'
import {
  createListViaApi,
  createTestHousehold,
  extractVisibleText,
  forEachEngine,
  generateTestJpeg,
  setUpSuiteSite,
  TestList,
  type TestResponse,
  uploadPictureViaApi
} from '../../helper.ts'

type Row = Record<string, unknown> & { id: string; name: string; quantity: number; note: string }

const assertOk = ({ status, text }: TestResponse) => assert.ok(status < 300, text)
const postAsRui = async ({ rui, id }: ButtonList, action: string, fields: object) =>
  assertOk(await rui.postJson(`/listas/${id}/${action}`, fields))
const set =
  (fields: object) =>
  (list: ButtonList, { id }: Row) =>
    list.edit(id, fields)

async function undoLast(list: ButtonList) {
  const { version } = (await list.rui.api.get(list.path)).json() as { version: number }
  await postAsRui(list, 'anular', { version })
}

const EDITS = {
  name: set({ name: 'espresso' }),
  thousandths: set({ quantity: 9 }),
  unit: set({ unit: 'jars' }),
  shop: set({ shop: 'Aldi' }),
  note: (list, { id, note }) => list.edit(id, { note: `${note}\ndecaf`.trim() }),
  aisle: set({ aisle: 'pets' }),
  price: set({ price: 8 }),
  pricePer: set({ price: 3, pricePer: 2 }),
  shelfPrice: set({ shelfPrice: 12, shelfUnit: 'kg' }),
  shelfUnit: set({ shelfPrice: 12, shelfUnit: 'l' }),
  tick: (list, { id, done }) => list.edit(id, { done: !done }),
  increment: (list, { id }) => postAsRui(list, 'quantidade', { step: `${id}:1000` }),
  picture: async ({ rui, path }, { id }) =>
    assertOk(await uploadPictureViaApi(rui.api, `${path}/items/${id}/pictures`, await generateTestJpeg())),
  deletion: (list, { id }) => postAsRui(list, 'apagar', { id }),
  move: async ({ rui, path }, { id }) =>
    assertOk(await rui.api.post(`${path}/move`, { items: [id], to: await createListViaApi(rui) })),
  ownShop: (list, { id }) => list.edit(id, { shop: 'Aldi' }, list.ana),
  none: async () => {},
  otherItem: list => list.add({ name: 'rice' }),
  async undoneEdit(list, { id }) {
    await list.edit(id, { quantity: 9, shop: 'Aldi', note: 'decaf' })
    await undoLast(list)
  },
  async undoneDeletion(list, { id }) {
    await postAsRui(list, 'apagar', { id })
    await undoLast(list)
  }
} satisfies Record<string, (list: ButtonList, item: Row) => Promise<unknown>>

type Edit = keyof typeof EDITS

const ALL_EDITS = Object.keys(EDITS) as Edit[]
const HARMLESS: Edit[] = ['none', 'otherItem', 'undoneEdit', 'undoneDeletion']
const AMOUNT: Edit[] = ['thousandths', 'unit', 'increment']
const SHOP: Edit[] = ['shop', 'ownShop']
const REMOVAL: Edit[] = ['deletion', 'move']

interface Expectation {
  /** Set for an ordinary tick or deletion, whose other cases are in action-pairs.test.ts. */
  edits?: Edit[]
  /** After these edits, the button changes nothing and says why. */
  refusedAfter: Edit[]
  /** Returns the fields that it otherwise changes in a row, or null if it removes the row. */
  change(row: Row, context: { isItem: boolean; edit: Edit; item: Row | undefined }): object | null | false
  /** Returns the names of the rows that it creates. */
  creates?(edit: Edit): string[]
}

const replaces = (...names: string[]): Expectation => ({
  refusedAfter: ALL_EDITS.filter(edit => !HARMLESS.includes(edit)),
  change: ({ name }) => name !== 'rice' && null,
  creates: () => names
})

/** A purchase stays beside a new row, and a row in another unit gets a further amount. */
const adds = (coffee: number, tea = 0, refusedAfter: Edit[] = []): Expectation => ({
  refusedAfter,
  change({ name, quantity, done }, { isItem, edit }) {
    if (isItem && edit === 'unit') return { note: `+ ${coffee}` }
    const added = isItem ? coffee : name === 'tea' && tea
    return added && !done ? { quantity: quantity + added } : false
  },
  creates: edit => (REMOVAL.includes(edit) || edit === 'tick' ? ['coffee'] : [])
})

const buysRest = (edits: Edit[]): Expectation => ({
  edits,
  refusedAfter: ['name', ...REMOVAL],
  change: ({ name, done }) => (done ? { quantity: 3 } : name !== 'rice' && null)
})

const confirms = (change: object | null): Expectation => ({
  edits: [...HARMLESS, ...SHOP, 'name'],
  refusedAfter: ['name'],
  change: (_, { isItem }) => isItem && change
})

const switchesBasis = (basis: 'all' | 'each'): Expectation => ({
  refusedAfter: ['price', 'pricePer', 'unit', ...REMOVAL],
  change: ({ quantity }, { isItem }) => isItem && { pricePer: basis === 'all' ? quantity : 1 }
})

const EXPECTATIONS: Record<ConfirmationButtonKey, Expectation> = {
  'undo.button': replaces(),
  'list.anywhere': { refusedAfter: [...SHOP, ...REMOVAL], change: (_, { isItem }) => isItem && { shop: '' } },
  'offer.isMany': replaces('cake', 'coffee'),
  'offer.isOne': replaces('coffee, tea'),
  'offer.shop': {
    refusedAfter: SHOP,
    change: ({ name, note }) => name !== 'rice' && { shop: note.split('\n')[0], note: note.split('\n')[1] ?? '' }
  },
  'offer.onlyHere': {
    refusedAfter: ['tick', ...SHOP, ...REMOVAL],
    change: (_, { isItem }) => isItem && { shop: 'Lidl' }
  },
  'offer.tryAt': { refusedAfter: ['tick', ...SHOP, ...REMOVAL], change: (_, { isItem }) => isItem && { shop: 'Aldi' } },
  'offer.one': adds(1),
  'offer.each': adds(1, 1),
  'offer.amount': adds(2),
  'offer.sum': adds(5),
  'offer.sums': adds(5, 1),
  'offer.quantity': {
    refusedAfter: [...AMOUNT, ...REMOVAL],
    change: ({ done }, { isItem }) => isItem && !done && { quantity: 5 },
    creates: edit => (edit === 'tick' ? ['coffee'] : [])
  },
  'offer.boughtAll': buysRest([...HARMLESS, ...REMOVAL, 'name']),
  'offer.boughtRest': buysRest(HARMLESS),
  'offer.tickAnyway': confirms({ done: true }),
  'offer.removeAnyway': confirms(null),
  'offer.merge': {
    refusedAfter: ['name', 'aisle', 'tick', ...SHOP, ...REMOVAL],
    change({ id, name, quantity }, { isItem, item, edit }) {
      if (isItem) return null
      if (edit === 'unit') return { note: '+ 1 jar' }
      // The item has no amount until it is given one.
      const added = item?.quantity === 1 ? 0 : Number(item?.quantity)
      return name === 'coffee' && { ...item, id, quantity: quantity + added }
    }
  },
  'offer.basis.all': switchesBasis('all'),
  'offer.basis.each': switchesBasis('each'),
  'offer.basisOfItem.all': switchesBasis('all'),
  'offer.basisOfItem.each': switchesBasis('each')
}

const COMPARED = ['id', 'quantity', 'done', ...ITEM_FIELD_KEYS]

async function readRows(list: ButtonList): Promise<Row[]> {
  const items = ((await list.readItems()) as Row[]).toSorted((a, b) => Number(a.id) - Number(b.id))
  return items.map(item => {
    const pictures = (item.pictures as { id: string }[]).map(({ id }) => id)
    return Object.fromEntries([...COMPARED.map(key => [key, item[key]]), ['pictures', pictures]])
  })
}

/** Presses a button as Ana, and returns the message that she gets. */
async function pressButton({ ana }: ButtonList, press: ButtonRequest): Promise<string> {
  const response = await ana.send('POST', press.path, press)
  if (response.status !== 303) return (response.json() as { message: string }).message
  const { text } = await ana.get(String(response.headers.location), { 'accept-language': 'en-GB' })
  return extractVisibleText(/<div class="note[\s\S]*?<\/p>/.exec(text)?.[0] ?? '')
}

async function checkButton(list: ButtonList, key: ConfirmationButtonKey, edit: Edit): Promise<void> {
  const { refusedAfter, change, creates } = EXPECTATIONS[key]
  const { press, itemId } = await offerButton(list, key)
  const findItem = (rows: Row[]) => rows.find(({ id }) => id === itemId)
  await EDITS[edit](list, findItem(await readRows(list)) as Row)
  const before = await readRows(list)
  const message = await pressButton(list, press)
  const after = await readRows(list)
  if (refusedAfter.includes(edit)) {
    assert.deepEqual(after, before)
    assert.match(message, /since|meanwhile|removed|deleted|another list|nothing left to merge/)
    return
  }
  const expected = before.flatMap(row => {
    const fields = change(row, { isItem: row.id === itemId, edit, item: findItem(before) })
    return fields === null ? [] : { ...row, ...fields }
  })
  assert.deepEqual(after.slice(0, expected.length), expected)
  assert.deepEqual(
    after
      .slice(expected.length)
      .map(({ name }) => name)
      .sort(),
    creates?.(edit) ?? []
  )
}

test('the table of outdated buttons has every button and every field of an item', () => {
  // The other keys that a button may have are `recipe.get` and `recipes.replace`, which change no item.
  const keys = [
    ...[...getMessages('en').keys()].filter(key => key.startsWith('offer.')),
    'list.anywhere',
    'undo.button'
  ]
  assert.deepEqual(CONFIRMATION_BUTTON_KEYS.toSorted(), keys.sort())
  assert.deepEqual(
    ITEM_FIELD_KEYS.filter(key => !(key in EDITS)),
    []
  )
})

forEachEngine('a button that is pressed after an edit', engine => {
  const site = setUpSuiteSite(engine, { pictures: true })
  // The clients differ only in how they send the offer's version, which a few edits show.
  const few: Edit[] = ['none', 'thousandths', 'shop', 'price']
  const editsByClient: Partial<Record<ButtonClient, Edit[]>> =
    engine === 'sqlite'
      ? {
          outbox: ALL_EDITS,
          form: few,
          'scripted form': few
        }
      : { outbox: few }

  for (const key of CONFIRMATION_BUTTON_KEYS) {
    test(`${key} changes only what it names, or nothing`, async t => {
      const household = await createTestHousehold(t, site)
      const failures: string[] = []
      for (const [client, edits] of Object.entries(editsByClient)) {
        for (const edit of edits.filter(edit => EXPECTATIONS[key].edits?.includes(edit) ?? true)) {
          const list = await createButtonList(household, client as ButtonClient)
          await checkButton(list, key, edit).catch(error => failures.push(`${client}, after ${edit}: ${error.message}`))
        }
      }
      assert.ok(failures.length === 0, failures.join('\n'))
    })
  }
})

describe('a button that is pressed after several changes', () => {
  const site = setUpSuiteSite('sqlite', { household: true })

  async function offer(key: ConfirmationButtonKey) {
    const list = await createButtonList(site.users, 'outbox')
    return { list, ...(await offerButton(list, key)) }
  }

  test('Any shop keeps a quantity, a note and a tick, also when it is undone', async () => {
    const { list, press, itemId } = await offer('list.anywhere')
    for (const fields of [{ quantity: 3 }, { note: 'decaf' }, { done: true }]) await list.edit(itemId, fields)
    const [before] = await readRows(list)
    const { message, rows } = (await list.ana.send('POST', press.path, press)).json() as {
      message: string
      rows: Row[]
    }
    assert.deepEqual([message, rows[0]?.isTicked], ['“coffee” can be bought in any shop.', true])
    assert.deepEqual(await readRows(list), [{ ...before, shop: '' }])
    await undoLast(list)
    assert.deepEqual(await readRows(list), [before])
  })

  test('the user’s own later step does not hide the partner’s edit', async () => {
    const { list, press, itemId } = await offer('offer.quantity')
    await list.edit(itemId, { quantity: 9 })
    await list.post('quantidade', { step: `${itemId}:1000` })
    assert.match(await pressButton(list, press), /changed the amount of “coffee”/)
  })

  test('the user’s own edit on another device counts like the partner’s', async () => {
    const { list, press, itemId } = await offer('offer.quantity')
    await list.edit(itemId, { quantity: 9 }, list.ana)
    assert.match(await pressButton(list, press), /changed the amount of “coffee”/)
  })

  for (const client of ['outbox', 'form', 'scripted form'] as const) {
    test(`the user’s own later step does not hide the partner’s price, from the ${client}`, async () => {
      const list = await createButtonList(site.users, client)
      const { press, itemId } = await offerButton(list, 'offer.basis.all')
      await list.edit(itemId, { price: 5 })
      await list.edit(itemId, { quantity: 6 }, list.ana)
      assert.match(await pressButton(list, press), /changed the price of “coffee”/)
    })
  }

  test('a refused button works once it is offered again', async () => {
    const { list, press, itemId } = await offer('offer.quantity')
    await list.edit(itemId, { quantity: 9 })
    assert.equal((await list.ana.send('POST', press.path, press)).status, 409)
    const again = (await list.type('5 coffee')).get('Make it 5') as ButtonRequest
    assert.equal(await pressButton(list, again), 'coffee: 5.')
  })

  test('One more does not bring back a shop that was removed', async () => {
    const { list, press, itemId } = await offer('offer.one')
    await list.edit(itemId, { shop: '' })
    await pressButton(list, press)
    const { quantity, shop } = (await readRows(list)).at(-1) as Row
    assert.deepEqual([quantity, shop], [3, ''])
  })

  test('a rest that is bought later leaves the regular its whole amount', async () => {
    const list = await createButtonList(site.users, 'outbox')
    const id = await list.add({ name: 'bananas', quantity: 8 })
    await list.post('marcar', { done: id, saw: '6000 ' })
    await list.post('marcar', { done: String((await list.readItems())[0]?.id) })
    const { suggestions } = (await list.rui.api.get(`/suggestions?list=${list.id}`)).json() as { suggestions: Row[] }
    assert.deepEqual(
      suggestions.map(({ quantity }) => quantity),
      [8]
    )
  })

  test('the rest of an ingredient is still for its recipe', async () => {
    const list = await createButtonList(site.users, 'outbox')
    const page = new TestList(list.ana, list.id)
    await cook(page, (await keepRecipe(page)).id, { picked: '2' })
    const { id } = await page.getItem('eggs')
    await list.post('marcar', { done: id, saw: '1000 ' })
    assert.deepEqual(readRowRecipes(await page.getPage()), { eggs: 'para Sunday pancakes' })
  })

  test('an edit on another list counts when the item has been moved back', async () => {
    const { list, press, itemId } = await offer('offer.isMany')
    const { api } = list.rui
    const to = await createListViaApi(list.rui)
    assertOk(await api.post(`${list.path}/move`, { items: [itemId], to }))
    assertOk(await api.patch(`/lists/${to}/items/${itemId}`, { note: 'decaf' }, { headers: { 'if-match': '*' } }))
    assertOk(await api.post(`/lists/${to}/move`, { items: [itemId], to: list.id }))
    assert.match(await pressButton(list, press), /changed “coffee and cake”/)
  })

  test('a waiting button without a version is applied once', async () => {
    const { list, press, itemId } = await offer('offer.one')
    const body = new URLSearchParams(press.body)
    body.delete('shown')
    await list.edit(itemId, { quantity: 9 })
    for (const _attempt of [1, 2]) await pressButton(list, { ...press, body: String(body) })
    assert.equal((await readRows(list)).find(({ id }) => id === itemId)?.quantity, 10)
  })

  test('a button whose offer has left the history changes nothing', async () => {
    for (const key of ['offer.isMany', 'offer.quantity'] as const) {
      const { list, press, itemId } = await offer(key)
      await list.edit(itemId, { quantity: 9 })
      await site.database.query(`delete from changes where list_id = ${list.id}`)
      assert.match(await pressButton(list, press), /too old/)
    }
  })
})
