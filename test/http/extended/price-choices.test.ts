import assert from 'node:assert/strict'
import { describe, test } from 'node:test'
import { getHtmlFormByAction } from '../../../lab/workload/forms.ts'
import { createTestList, findHtmlInputByName, setUpSuiteSite, type TestList } from '../../helper.ts'

type Values = Record<string, string>

const readChoices = (html: string) =>
  Array.from(
    html.matchAll(/name="price_basis" value="([^"]*)"( checked)?>\s*<span>([^<]*)/g),
    ([, value = '', checked, label]) => ({ value, label, isChecked: Boolean(checked) })
  )

/** Submits a page's form. `choice` is the label of the radio button to select. */
function submit({ user }: TestList, html: string, action: string, { choice, ...values }: Values = {}) {
  if (choice) values.price_basis = readChoices(html).find(({ label }) => label === choice)?.value ?? assert.fail(choice)
  const { form } = getHtmlFormByAction(html, action).buildSubmission(values)
  return user.postRaw(action, Object.entries(form) as [string, string][])
}

const readRowPrice = async (list: TestList) =>
  /<span class="price">([^<]*)/.exec(await list.getPage())?.[1]?.replace(/\s/g, ' ')

const FOR_ALL = { quantity: 12, price: 2.8, pricePer: 12 }
const FOR_FOUR = { quantity: 6, price: 2, pricePer: 4 }
const PER_KG = { quantity: 500, unit: 'g', price: 8 }
const SHELF = { shelfPrice: 8 }

describe('the choice of what a price buys', () => {
  const site = setUpSuiteSite('sqlite', { household: true })

  async function openItemPage(item: object) {
    const list = await createTestList(site.users.ana)
    await list.add({ name: 'queijo', ...item })
    const path = `${list.base}/artigo/${/data-item="(\d+)"/.exec(await list.getPage())?.[1]}`
    const html = (await list.user.get(path)).text
    return { list, path, html, save: (values: Values, page = html) => submit(list, page, path, values) }
  }

  describe('on an item’s page', () => {
    test('suits the unit, and has the item’s own choice selected', async () => {
      const describeChoices = async (item: object) =>
        readChoices((await openItemPage(item)).html).map(({ label, isChecked }) => (isChecked ? `[${label}]` : label))
      assert.deepEqual(await describeChoices(FOR_ALL), ['cada', '[no total]', 'por kg'])
      assert.deepEqual(await describeChoices(FOR_FOUR), ['cada', 'no total', '[por 4]', 'por kg'])
      assert.deepEqual(await describeChoices(PER_KG), ['[por kg]', 'no total'])
      assert.deepEqual(await describeChoices({ ...SHELF, shelfUnit: 'lb' }), ['cada', 'no total', '[por lb]'])
    })

    const EDITS: [title: string, item: object, values: Values, label: string | undefined][] = [
      ['switches to each', FOR_ALL, { choice: 'cada' }, '33,60 € · 2,80 € cada'],
      ['switches to for all', PER_KG, { choice: 'no total' }, '8,00 €'],
      ['keeps another quantity when the note changes', FOR_FOUR, { note: 'x' }, '3,00 € · 4 por 2,00 €'],
      ['keeps another quantity for a new price', FOR_FOUR, { price: '4' }, '6,00 € · 4 por 4,00 €'],
      ['scales the total with the quantity', FOR_ALL, { quantity: '24' }, '5,60 € · 12 por 2,80 €'],
      ['applies a new price to all of a new quantity', FOR_ALL, { quantity: '24', price: '5' }, '5,00 €'],
      ['applies a new price to all of a new unit', FOR_ALL, { unit: 'dúzias', price: '30' }, '30,00 €'],
      [
        'applies a new price to each of a new unit',
        { quantity: 2, unit: 'dúzias', price: 3 },
        { unit: '', price: '1' },
        '2,00 € · 1,00 € cada'
      ],
      ['keeps the meaning of “per kg” in pounds', PER_KG, { quantity: '1', unit: 'lb', price: '10' }, '4,54 €'],
      ['keeps the total in an unrelated unit', PER_KG, { quantity: '1', unit: 'pacote' }, '4,00 €'],
      ['turns a price into a shelf price', FOR_ALL, { choice: 'por kg' }, '2,80 €/kg'],
      ['turns a shelf price into a price', SHELF, { choice: 'cada' }, '8,00 €'],
      ['keeps a shelf price when the note changes', SHELF, { note: 'x' }, '8,00 €/kg'],
      ['keeps a shelf price beside a new price', { ...SHELF, price: 1 }, { price: '2' }, '2,00 € · 8,00 €/kg'],
      ['gives a shelf price a total with a weight', SHELF, { quantity: '250', unit: 'g' }, '2,00 € · 8,00 €/kg'],
      ['is for all of the eggs at first', { name: 'ovos', quantity: 12 }, { price: '2,80' }, '2,80 €'],
      ['removes a shelf price', SHELF, { price: '' }, undefined],
      ['gives a list the currency of its first price', {}, { price: '£2' }, '2,00 £']
    ]
    for (const [title, item, values, label] of EDITS) {
      test(title, async () => {
        const { list, save } = await openItemPage(item)
        assert.equal((await save(values)).status, 303)
        assert.equal((await save(values)).status, 303, 'the retry')
        assert.equal(await readRowPrice(list), label)
      })
    }

    test('rejects another currency or an unknown sign, and keeps the input', async () => {
      const { list, save } = await openItemPage(FOR_ALL)
      for (const price of ['£2', '£2,80', '2 USD', '50¢']) {
        const input = findHtmlInputByName((await save({ price })).text, 'price')
        assert.deepEqual([input?.value, input?.['aria-invalid']], [price, 'true'])
      }
      assert.equal(await readRowPrice(list), '2,80 €')
    })

    test('leaves a shelf price alone in a form with the item’s own fields', async () => {
      const { list, path } = await openItemPage(SHELF)
      await list.user.post(path, { product_type: 'brie', quantity: '1', price: '', price_per: '' })
      await list.getItem('brie')
      assert.equal(await readRowPrice(list), '8,00 €/kg')
    })

    const CONFLICTS: [item: object, theirs: object, picks: Values, label: string][] = [
      [FOR_ALL, { price: 3 }, { pick_price: 'yours' }, '5,00 €'],
      [FOR_ALL, { price: 3 }, { pick_price: 'theirs' }, '3,00 €'],
      [SHELF, { shelfPrice: 3 }, { pick_shelf_price: 'yours' }, '5,00 €/kg'],
      [SHELF, { quantity: 2, unit: 'kg' }, { pick_shelf_price: 'yours' }, '10,00 € · 5,00 €/kg'],
      [SHELF, { quantity: 2, unit: 'kg' }, { pick_shelf_price: 'theirs' }, '16,00 € · 8,00 €/kg']
    ]
    test('lets the user settle a conflict either way', async () => {
      for (const [item, theirs, picks, label] of CONFLICTS) {
        const { list, save } = await openItemPage(item)
        await list.edit('queijo', { ...theirs })
        await save(picks, (await save({ price: '5' })).text)
        assert.equal(await readRowPrice(list), label)
      }
    })
  })

  describe('in the form for a new item', () => {
    const add = async (list: TestList, entry: string, values?: Values) =>
      submit(list, await list.getPage(`/novo?${new URLSearchParams({ entry })}`), `${list.base}/`, values)

    const ADDITIONS: [entry: string, values: Values, label: string][] = [
      ['3 iogurtes', { price: '1' }, '3,00 € · 1,00 € cada'],
      ['3 iogurtes', { price: '1', choice: 'no total' }, '1,00 €'],
      ['500 g presunto', { price: '4,50' }, '4,50 €'],
      ['fiambre', { price: '8', choice: 'por kg' }, '8,00 €/kg'],
      ['12 ovos', { price: '2,80' }, '2,80 €'],
      ['12 pack cola 7,99€', {}, '7,99 €'],
      ['ham £4/lb', {}, '4,00 £/lb'],
      ['2 dozen eggs £2.80', {}, '5,60 £ · 12 por 2,80 £'],
      ['6 ovos 0,25€ cada', {}, '1,50 € · 0,25 € cada']
    ]
    for (const [entry, values, label] of ADDITIONS) {
      test(`gives ${label} for ${[entry, ...Object.values(values)].join(', ')}`, async () => {
        const list = await createTestList(site.users.ana)
        await add(list, entry, values)
        assert.equal(await readRowPrice(list), label)
      })
    }

    test('follows the list’s choice for the product unless the user makes one', async () => {
      const { list, path, save } = await openItemPage({ quantity: 3, price: 1 })
      await save({ choice: 'no total' })
      await list.user.post(`${list.base}/apagar`, { id: path.replace(/.*\//, '') })
      await add(list, '4 queijos 5€')
      assert.equal(await readRowPrice(list), '5,00 €')
    })

    test('is each in a form with the item’s own fields', async () => {
      const list = await createTestList(site.users.ana)
      await list.getPage()
      await list.user.post(`${list.base}/`, { product_type: 'ovos', quantity: '6', price: '1' })
      assert.equal(await readRowPrice(list), '6,00 € · 1,00 € cada')
    })

    test('is kept with the price if the line names another currency', async () => {
      const { list } = await openItemPage(FOR_ALL)
      const { text } = await add(list, '3 limes £2 in total')
      const input = findHtmlInputByName(text, 'price')
      assert.deepEqual([input?.value, input?.['aria-invalid']], ['2,00 GBP', 'true'])
      assert.equal(readChoices(text).find(({ isChecked }) => isChecked)?.label, 'no total')
    })
  })
})
