import assert from 'node:assert/strict'
import { describe, test } from 'node:test'
import { getHtmlFormByAction } from '../../lab/workload/forms.ts'
import { computeSha256Digest } from '../../src/shared/crypto.ts'
import { createTestList, extractVisibleText, forEachEngine, setUpSuiteSite, type TestList } from '../helper.ts'

const describeItems = async (list: TestList) =>
  (await list.getItems())
    .map(({ quantity, unit, name, total }) => [quantity, unit, name, total && `= ${total}`].filter(Boolean).join(' '))
    .sort()

async function editOnPage(list: TestList, name: string, values: Record<string, string>): Promise<string> {
  const path = `/artigo/${(await list.getItem(name)).id}`
  assert.equal((await list.submit(path, path, values)).status, 303)
  return list.getPage()
}

forEachEngine('amounts', engine => {
  const site = setUpSuiteSite(engine, { household: true })

  async function createListWith(text: string): Promise<TestList> {
    const list = await createTestList(site.users.ana)
    await list.type(text)
    return list
  }

  describe('of one product', () => {
    const TEXT = '6 bananas\n3 peppers\n1 kg rice\n1 l honey'
    const paths: Record<string, (list: TestList) => Promise<unknown>> = {
      typing: async list => {
        await list.type(TEXT)
        await list.pressMessageButton(/^Somar as quantidades$/)
      },
      'the API': async list => {
        const sent = await (await createListWith(TEXT)).getItems()
        await list.post('/add', {
          merge: true,
          items: sent.map(({ name, quantity, unit }) => ({ name, quantity, unit }))
        })
      },
      'a template': async list => list.post('/fill', { from: (await createListWith(TEXT)).id }),
      'an import': list =>
        list.user.api.post(`/import?to=${list.id}`, undefined, {
          raw: TEXT,
          headers: { 'content-type': 'text/plain' }
        }),
      'a move': async list => {
        const source = await createListWith(TEXT)
        for (const { id, name } of await source.getItems()) {
          await source.submit('/mover', '/mover', { id, to: list.id, do: 'mover' })
          if (/bananas|rice|honey/.test(name)) await source.pressMessageButton(/^Unir$/)
          else assert.doesNotMatch(await source.getPage(), /Unir/)
        }
      }
    }
    for (const [path, add] of Object.entries(paths)) {
      test(`are added up by ${path}`, async () => {
        const list = await createListWith('1 banana\npepper\n500 g rice 1€\n500 g honey')
        await add(list)
        const keepsOneRow = path === 'typing' || path === 'a move'
        const expected = ['1 pepper', '1.5 kg rice = 3', '3 peppers', '500 g honey', '7 banana']
        assert.deepEqual(await describeItems(list), keepsOneRow ? expected : ['1 l honey', ...expected])
        assert.equal((await list.getItem('honey')).note, keepsOneRow ? '+ 1 l' : '')
      })
    }

    test('can be added up or replaced when one pasted line clashes, once for a double tap', async () => {
      const list = await createListWith('1 apple\n200 g butter')
      await list.type('1 orange\n150 g butter')
      const page = await list.getPage()
      for (let tap = 0; tap < 2; tap++) await list.pressMessageButton(/^Somar: 350 g$/, page)
      assert.deepEqual(await describeItems(list), ['1 apple', '1 orange', '350 g butter'])
      await list.type('1 kg butter')
      await list.pressMessageButton(/^Passar a 1 kg$/)
      assert.ok((await describeItems(list)).includes('1 kg butter'))
    })

    test('keep the unit of a button that was shown before a sum changed it', async () => {
      const list = await createListWith('500 g rice')
      const { id } = await list.getItem('rice')
      const stepForm = getHtmlFormByAction(
        await list.getPage(`/artigo/${id}`),
        `${list.base}/quantidade`
      ).buildSubmission()
      await list.type('250 g rice')
      const offer = await list.getPage()
      await list.post('/add', { text: '1 kg rice', merge: true })
      await list.user.postRaw(stepForm.path, { ...(stepForm.form as Record<string, string>), step: `${id}:100000` })
      assert.deepEqual(await describeItems(list), ['1.6 kg rice'])
      await list.pressMessageButton(/^Passar a 250 g$/, offer)
      assert.deepEqual(await describeItems(list), ['250 g rice'])
    })

    test('leave the rest to buy if they went up in another unit before a tick', async () => {
      const list = await createListWith('500 g rice\n1 kg rice')
      const { id } = await list.getItem('rice')
      const response = await list.user.postJson(`${list.base}/marcar`, { done: [Number(id)], saw: '500000 g' })
      assert.match(response.text, /Falta comprar: 1 kg/)
    })

    test('can be added up for a whole long list', async () => {
      const text = Array.from({ length: 80 }, (_, n) => `200 g produto n${n}a`).join('\n')
      const list = await createListWith(text)
      await list.type(text)
      await list.pressMessageButton(/^Somar/)
      assert.deepEqual(
        (await list.getItems()).map(({ quantity }) => quantity),
        Array(80).fill(400)
      )
    })

    test('make one cup of three thirds', async () => {
      const list = await createListWith('⅓ cup sugar')
      for (const label of [/^Mais ⅓ cup$/, /^Somar: 1 cup$/]) {
        await list.type('⅓ cup sugar')
        await list.pressMessageButton(label)
      }
      assert.deepEqual(await describeItems(list), ['1 cup sugar'])
    })

    test('can be merged after a rename, which keeps the sum of the totals and can be undone', async () => {
      const list = await createListWith('1 kg batatas 2€\n500 g btata 1,60€')
      const page = await editOnPage(list, 'btata', { product_type: 'batata' })
      await list.pressMessageButton(/^Unir$/, page)
      assert.deepEqual(await describeItems(list), ['1.5 kg batatas = 3.6'])
      await list.pressMessageButton(/^Anular$/)
      assert.deepEqual(await describeItems(list), ['1 kg batatas = 2', '500 g batata = 1.6'])
    })

    test('are not merged if the other row has gone since the offer', async () => {
      const list = await createListWith('leite\nlete')
      const page = await editOnPage(list, 'lete', { product_type: 'Leite' })
      await list.buy('leite')
      await list.pressMessageButton(/^Unir$/, page)
      assert.match(await list.getPage(), /nada para unir/)
      assert.deepEqual(await describeItems(list), ['1 Leite'])
    })
  })

  describe('of two products that differ only in number', () => {
    test('share neither a corrected aisle nor a last price', async () => {
      const list = await createListWith('pepper 2€')
      await list.edit('pepper', { aisle: 'other' })
      await list.buy('pepper')
      await list.type('3 peppers\npepper')
      assert.deepEqual(await describeItems(list), ['1 pepper = 2', '3 peppers'])
      assert.deepEqual(
        (await list.getItems()).map(({ aisle }) => aisle),
        ['produce', 'other']
      )
    })

    test('keep what release 1.1 stored under their common stem', async () => {
      const list = await createListWith('sal 1€')
      const key = computeSha256Digest('pepper', '', '')
      await site.database.query(
        `insert into aisle_corrections (list_id, stem, aisle, version) values (${list.id}, 'pepper', 'other', 1)`
      )
      await site.database.query(`insert into last_prices (list_id, item_key, name, unit, shop, price, price_per, version)
        values (${list.id}, '${key}', 'pepper', '', '', 200, null, 1)`)
      await list.type('3 peppers\npepper')
      assert.deepEqual(await describeItems(list), ['1 pepper = 2', '1 sal = 1', '3 peppers'])
      assert.equal((await list.getItem('pepper')).aisle, 'other')
    })
  })

  describe('that get another unit', () => {
    test('convert the price between metric and imperial units', async () => {
      const list = await createListWith('1 kg ham 10€/kg')
      await list.edit('ham', { quantity: 2, unit: 'lb' })
      assert.deepEqual(await describeItems(list), ['2 lb ham = 9.07'])
    })

    test('keep the total between unrelated units, and the page says so', async () => {
      const list = await createListWith('250 g fiambre 8€/kg\n3 limões 0,30€')
      const page = await editOnPage(list, 'fiambre', { quantity: '6', unit: 'fatias' })
      assert.match(extractVisibleText(page), /o total mantém-se: 2,00/)
      await list.edit('limões', { quantity: 400, unit: 'g' })
      assert.deepEqual(await describeItems(list), ['400 g limões = 0.9', '6 fatias fiambre = 2'])
    })
  })
})
