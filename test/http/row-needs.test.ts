// A row keeps who needs how much apart from the note, wherever it is edited or taken.

import assert from 'node:assert/strict'
import { test } from 'node:test'
import { getHtmlFormByAction } from '../../lab/workload/forms.ts'
import {
  cookNew,
  describeRows,
  ENGLISH,
  postSubmission,
  readListText,
  readRowRecipes,
  takeOff
} from '../helper/recipes.ts'
import { createSharedTestList, createTestList, forEachEngine, setUpSuiteSite, TestList } from '../helper.ts'

const JSON_TYPE = { 'content-type': 'application/json' }

/** Submits an item's page, as it is now or as it was in `html`. */
async function editOnPage(list: TestList, name: string, values: Record<string, string>, html?: string) {
  const path = `/artigo/${(await list.getItem(name)).id}`
  const form = getHtmlFormByAction(html ?? (await list.getPage(path)), list.base + path)
  const submission = form.buildSubmission()
  return postSubmission(list.user, { ...submission, form: { ...submission.form, ...values } })
}

/** Presses *Take off the list* on the page of recipes, for a dish that the list does not keep. */
async function takeOffByTitle(list: TestList, title: string) {
  const action = `${list.base}/retirar-receita`
  const html = await list.getPage('/receitas')
  const own = html.slice(html.lastIndexOf('<form', html.indexOf(`value="=${title}"`)))
  const form = getHtmlFormByAction(own, /action="(.*?)"/.exec(own)?.[1] ?? action)
  const button = form.findButton(action, `=${title}`) ?? assert.fail(`${title} cannot be taken off`)
  assert.equal((await postSubmission(list.user, form.buildSubmission({}, button))).status, 303)
}

async function exportAndImport(list: TestList, format = 'json', edit = (text: string) => text) {
  const { text, headers } = await list.user.get(`${list.base}/ficheiro.${format}`)
  const raw = edit(text)
  const response = await list.user.api.post('/import', undefined, {
    raw,
    headers: format === 'json' ? JSON_TYPE : { 'content-type': String(headers['content-type']) }
  })
  const { lists } = response.json() as { lists: (string | { id: string })[] }
  return new TestList(list.user, String(Object(lists[0]).id ?? lists[0]))
}

forEachEngine('the needs of a row', engine => {
  const site = setUpSuiteSite(engine, { household: true })

  async function start(...texts: string[]) {
    const list = await createTestList(site.users.ana)
    for (const text of texts) await list.type(text)
    return list
  }

  /** Returns a list with 250 g of butter, and a cake's 3 tbsp. */
  async function startWithCake() {
    const list = await start('250 g butter')
    return { list, cake: await cookNew(list, 'Cake', '3 tbsp butter') }
  }

  for (const note of ['≈ 250 g each', '≈ 250 g', '+ 2 kg', 'big\n\n+ 1\nlast']) {
    test(`leave the note ${JSON.stringify(note)} as it was written`, async () => {
      for (const write of [
        (list: TestList) => list.edit('steaks', { note }),
        (list: TestList) => editOnPage(list, 'steaks', { note })
      ]) {
        const list = await start('2 steaks')
        await write(list)
        await list.edit('steaks', { quantity: 4 })
        await takeOff(list, await cookNew(list, 'Stew', '2 kg steaks'))
        await list.edit('steaks', { done: true })
        await list.type('3 steaks')
        const item = await list.getItem('steaks')
        assert.deepEqual([item.note, item.needs], [note, [{ recipe: null, amounts: [{ quantity: 3, unit: '' }] }]])
      }
    })
  }

  for (const [sent, shown] of [
    ['+ 3 tbsp unsalted', 'unsalted, + 3 tbsp'],
    ['unsalted', 'unsalted, + 3 tbsp'],
    ['+ 3 tbsp\nunsalted', 'unsalted, + 3 tbsp'],
    ['unsalted\n+ 2 tbsp', 'unsalted, + 2 tbsp']
  ] as const) {
    test(`outlast the note ${JSON.stringify(sent)} from a program`, async () => {
      const { list, cake } = await startWithCake()
      await list.edit('butter', { note: sent })
      assert.deepEqual(await describeRows(list), [`250 g butter (${shown})`])
      assert.deepEqual(readRowRecipes(await list.getPage('/', ENGLISH)), { butter: 'for Cake' })
      await takeOff(list, cake)
      assert.deepEqual(await describeRows(list), ['250 g butter (unsalted)'])
    })
  }

  test('are entries on the item’s page, which can be changed and removed', async () => {
    const { list } = await startWithCake()
    const html = await list.getPage(`/artigo/${(await list.getItem('butter')).id}`)
    assert.match(html, /name="amount_0" value="3"/)
    assert.match(html, /name="note"[^>]*>\s*<\/textarea>/)
    const refused = await editOnPage(list, 'butter', { amount_0: 'lots', note: 'cold' })
    assert.equal(refused.status, 400)
    assert.match(refused.text, /name="amount_0" value="lots"[^>]*aria-invalid.*cold<\/textarea>/s)

    await cookNew(list, 'Pie', '2 tbsp butter')
    await editOnPage(list, 'butter', { amount_0: '1' }, html)
    assert.deepEqual(await describeRows(list), ['250 g butter (+ 3 tbsp)'])
    await editOnPage(list, 'butter', { remove_amount_0: '1' })
    assert.deepEqual(await describeRows(list), ['250 g butter'])
  })

  test('are no conflict for a note that was edited while a recipe was added', async () => {
    const { ana, rui } = await createSharedTestList(site.users)
    await ana.type('250 g butter')
    const html = await ana.getPage(`/artigo/${(await ana.getItem('butter')).id}`)
    const cake = await cookNew(rui, 'Cake', '3 tbsp butter, ideally Irish')
    assert.equal((await editOnPage(ana, 'butter', { note: 'unsalted' }, html)).status, 303)
    assert.deepEqual(await describeRows(ana), ['250 g butter (unsalted, ideally Irish, + 3 tbsp)'])
    assert.equal((await editOnPage(ana, 'butter', { note: 'salted' }, html)).status, 409)
    await takeOff(rui, cake)
    assert.deepEqual(await describeRows(ana), ['250 g butter (unsalted)'])
  })

  test('fit beside a full note, which a program can send back', async () => {
    const list = await start('250 g butter')
    await list.edit('butter', { note: 'x'.repeat(500) })
    await list.type('3 tbsp butter')
    await list.edit('butter', { note: (await list.getItem('butter')).note.replace('3', '4') })
    for (const copy of [list, await exportAndImport(list, 'csv'), await exportAndImport(list, 'md')])
      assert.deepEqual(await describeRows(copy), [`250 g butter (${'x'.repeat(500)}, + 4 tbsp)`])
  })

  test('keep each dish’s own restated amount', async () => {
    const list = await start()
    await cookNew(list, 'Soup', '2 onions (300 g)')
    const curry = await cookNew(list, 'Curry', '1 onion (500 g)')
    assert.deepEqual(await describeRows(list), ['3 onions (≈ 800 g)'])
    await takeOff(list, curry)
    assert.deepEqual(await describeRows(list), ['2 onions (≈ 300 g)'])
  })

  test('are in the API, where a quantity of 1 that is sent back states nothing', async () => {
    const list = await start('eggs')
    const id = await cookNew(list, 'Cake', '6 eggs')
    const { quantity, unit, note, needs } = await list.getItem('eggs')
    assert.deepEqual([quantity, note], [1, '+ 6'])
    assert.deepEqual(needs, [
      { recipe: null, amounts: [] },
      { recipe: { id, title: 'Cake' }, amounts: [{ quantity: 6, unit: '' }] }
    ])
    await list.edit('eggs', { quantity, unit, note, shop: 'Lidl' })
    assert.deepEqual((await list.getItem('eggs')).needs, needs)
  })

  test('are shown with the reader’s decimal separator', async () => {
    const list = await start('200 g rice', '1,2 cups rice')
    assert.match(await readListText(list), /\+ 1\.2 cups/)
  })

  test('are remembered when the total is lowered', async () => {
    const list = await start('250 g butter\n6 eggs')
    const cake = await cookNew(list, 'Cake', '200 g butter', '4 eggs')
    await list.edit('butter', { quantity: 250 })
    await list.edit('eggs', { quantity: 5 })
    await cookNew(list, 'Pie', '50 g butter')
    assert.deepEqual(await describeRows(list), ['300 g butter', '5 eggs'])
    await takeOff(list, cake)
    assert.deepEqual(await describeRows(list), ['300 g butter', '5 eggs'])
  })

  test('are the same after a JSON export and import, and so is what the price buys', async () => {
    const list = await start('potatoes\nflour £1.20\n250 g butter\n1 cabbage', '1 kg flour')
    await cookNew(list, 'Soup', '300 g potatoes, peeled', '200 g butter', '2 onions (300 g)', '200 g cabbage')
    await list.edit('butter', { quantity: 300, note: '+ 2 kg' })
    const copy = await exportAndImport(list)
    const read = async (some: TestList) =>
      (await some.getItems()).map(({ name, quantity, unit, note, needs, total }) => [
        name,
        quantity,
        unit,
        note,
        needs,
        total
      ])
    assert.deepEqual(await read(copy), await read(list))
    await copy.type('2 kg potatoes')
    await copy.edit('flour', { quantity: 2 })
    await copy.edit('onions', { quantity: 4 })
    await takeOffByTitle(copy, 'Soup')
    assert.deepEqual(await describeRows(copy), [
      '1 cabbage',
      '2 kg flour = 1.2',
      '2 kg potatoes',
      '2 onions',
      '250 g butter (+ 2 kg)'
    ])
  })

  test('follow a quantity that was edited in the JSON file, and ignore needs that are malformed', async () => {
    const list = await start('3 eggs')
    await cookNew(list, 'Cake', '2 eggs')
    const raised = await exportAndImport(list, 'json', text => text.replace('"quantity": 5', '"quantity": 8'))
    await takeOffByTitle(raised, 'Cake')
    assert.deepEqual(await describeRows(raised), ['6 eggs'])
    const broken = await exportAndImport(list, 'json', text => text.replace('"quantity": 2', '"quantity": -2'))
    assert.deepEqual(await describeRows(broken), ['5 eggs'])
  })

  for (const format of ['csv', 'md']) {
    test(`keep their amounts in a ${format} file`, async () => {
      const list = await start('potatoes\n250 g butter')
      await cookNew(list, 'Soup', '300 g potatoes', '3 tbsp butter')
      const copy = await exportAndImport(list, format)
      await copy.type('2 kg potatoes')
      assert.deepEqual(await describeRows(copy), ['2.3 kg potatoes', '250 g butter (+ 3 tbsp)'])
    })
  }

  test('keep their dish through a move and Merge them, and the dish can be taken off there', async () => {
    const [list, other] = [await start('eggs'), await start()]
    await cookNew(other, 'Cake', '3 eggs')
    await other.submit('/mover', '/mover', { id: (await other.getItem('eggs')).id, to: list.id, do: 'mover' })
    await list.acceptMergeOffer()
    assert.deepEqual(await describeRows(list), ['1 eggs (+ 3)'])
    await takeOffByTitle(list, 'Cake')
    assert.deepEqual(await describeRows(list), ['1 eggs'])
  })

  test('join a listed row when the page adds a template or a copy', async () => {
    const source = await start('2 tbsp butter\nmilk\n2 lemons')
    const id = (await source.getItems()).map(item => item.id)
    for (const add of [
      (to: string) => source.user.post('/listas/encher', { from: source.id, to }),
      async (to: string) => {
        const { path, form } = getHtmlFormByAction(
          await source.getPage('/mover'),
          `${source.base}/mover`
        ).buildSubmission()
        return postSubmission(source.user, { path, form: { ...form, id, to, do: 'copiar' } })
      }
    ]) {
      const list = await start('200 g butter\nmilk\n3 lemons')
      await add(list.id)
      assert.deepEqual(await describeRows(list), ['1 milk', '200 g butter (+ 2 tbsp)', '5 lemons'])
    }
  })

  for (const page of ['the list', 'the history']) {
    test(`return to the product’s new row when ${page} undoes taking a dish off`, async () => {
      const list = await start()
      const soup = await cookNew(list, 'Soup', '2 leeks')
      await takeOff(list, soup)
      const { version } = (await list.user.api.get(list.apiPath)).json() as { version: number }
      await list.type('3 leeks')
      if (page === 'the list') await list.user.postJson(`${list.base}/anular`, { version: String(version) })
      else await list.submit('/historico', `/historico/${version}/anular`)
      assert.deepEqual(await describeRows(list), ['5 leeks'])
      await takeOff(list, soup)
      assert.deepEqual(await describeRows(list), ['3 leeks'])
    })
  }

  test('are not lost by undoing an earlier change of the amount', async () => {
    const list = await start('2 lemons')
    const raised = await list.edit('lemons', { quantity: 3 })
    await cookNew(list, 'Tea', 'lemons')
    assert.equal((await list.user.api.post(`${list.apiPath}/changes/${raised}/undo`)).status, 409)
  })

  test('hold many dishes, each of which can be taken off', async () => {
    const list = await start()
    const ids = []
    for (let n = 0; n < 25; n++) ids.push(await cookNew(list, `${n} ${'x'.repeat(100)}`, '2 onions'))
    await takeOff(list, ids[0] as string)
    assert.deepEqual(await describeRows(list), ['48 onions'])
  })

  const update = (list: TestList, assignments: string) =>
    site.database.query(`update compras set ${assignments} where list_id = ${list.id}`)

  test('outlast an older program’s edit of the words, and yield to one of the amounts', async () => {
    const { list, cake } = await startWithCake()
    await update(list, "tipo = 'Butter', note = 'cold\n+ 3 tbsp'")
    assert.equal((await list.getItem('Butter')).needs[1]?.recipe?.id, cake)
    await update(list, 'quantidade = 500')
    const amounts = [
      { quantity: 500, unit: 'g' },
      { quantity: 3, unit: 'tbsp' }
    ]
    assert.deepEqual((await list.getItem('Butter')).needs, [{ recipe: null, amounts }])
  })

  test('are read from the columns of release 1.4, which an edit then empties', async () => {
    const list = await start('butter')
    const amounts = [
      { thousandths: 200_000, unit: 'g' },
      { thousandths: 3000, unit: 'tbsp' }
    ]
    const mark = JSON.stringify({ titles: ['Cake'], own: { thousandths: 250_000, unit: 'g' } })
    const shares = JSON.stringify([{ title: 'Cake', amounts, words: ['soft'] }])
    const note = '≈ 250 g each\nsoft\n+ 3 tbsp\n+ 1 spare'
    await update(
      list,
      `quantidade = 250, thousandths = 250000, unit = 'g', note = '${note}', recipes = '${mark}', shares = '${shares}'`
    )
    assert.match(await readListText(list), /for Cake/)
    await takeOffByTitle(list, 'Cake')
    assert.deepEqual(await describeRows(list), ['250 g butter (≈ 250 g each, + 1 spare)'])
    const [stored] = await site.database.query(`select recipes, shares from compras where list_id = ${list.id}`)
    assert.deepEqual({ ...stored }, { recipes: '', shares: '' })
  })
})
