import assert from 'node:assert/strict'
import { describe, test } from 'node:test'
import { getTranslatorForLanguage, type Language } from '../../src/i18n/index.ts'
import { formatAisle } from '../../src/model/aisles/labels.ts'
import { formatItemQuantityLabel, toThousandths } from '../../src/model/amounts/quantity.ts'
import { formatMoney } from '../../src/model/prices/currency.ts'
import { DomPage } from '../helper/dom-forms.ts'
import { createTextGenerator, GENERATED_LOCALES, type GeneratedLocale } from '../helper/generated-texts.ts'
import { buildRowXml, buildSheetXml, buildWorkbook } from '../helper/workbooks.ts'
import {
  createTestList,
  createTestUser,
  IF_MATCH_ANY_OPTIONS,
  type ItemResponseBody,
  reduceCaseCountInQuickRun,
  setUpSuiteSite,
  TestList,
  type TestUser
} from '../helper.ts'

const IMPORT_PATH = '/listas/importar'
const LOOK = 'button[value=look]:not(.first)'

interface ListJson {
  id: string
  name: string
  currency: string
  isFirst: boolean
  isTemplate: boolean
  putAwayAt: string | null
}

const toLanguage = (locale: GeneratedLocale) => locale.slice(0, 2) as Language
const getLists = async ({ api }: TestUser) => ((await api.get('/lists')).json() as { lists: ListJson[] }).lists
const formatAmount = ({ quantity, unit }: ItemResponseBody, locale: GeneratedLocale): string =>
  formatItemQuantityLabel(toThousandths(quantity) ?? 0, unit, toLanguage(locale))

/** Returns the name, the details and the note of each row of an import's preview. */
const readImportPreview = (page: DomPage): string[][] =>
  page.findAll('ul.preview li').map(row => {
    const [name = '', details = '', note = ''] = Array.from(row.querySelectorAll(':scope > :not(br)'), part =>
      String(part.textContent)
    )
    return [name, details, note]
  })

/** Asserts that the lists have exactly the previewed rows. An aisle that the preview does not name is guessed. */
async function assertSaved(user: TestUser, lists: ListJson[], previewed: string[][], locale: GeneratedLocale) {
  const language = toLanguage(locale)
  const saved: string[][] = []
  for (const { id, currency } of lists) {
    for (const item of await user.api.getItems(id)) {
      const aisle = item.aisleId.startsWith('own-') ? 'Timber' : formatAisle(item.aisle, language, new Map())
      const details = [
        formatAmount(item, locale),
        item.shop,
        previewed[saved.length]?.[1]?.replace(item.shop, '').split(' · ').includes(aisle) && aisle,
        item.total !== null && formatMoney(Math.round(item.total * 100), { currency, moneyLocale: locale }),
        item.done && getTranslatorForLanguage(language)('search.done')
      ]
      saved.push([item.name, details.filter(Boolean).join(' · '), item.note])
    }
  }
  assert.deepEqual(saved, previewed)
}

describe('what is saved equals what was previewed', () => {
  const site = setUpSuiteSite('sqlite')

  /** Creates an empty list with an own aisle and a currency, which remembers an aisle and a price basis for bagels. */
  async function createTargetList(user: TestUser, currency: string): Promise<TestList> {
    const list = await createTestList(user)
    await user.api.post(`${list.apiPath}/aisles`, { name: 'Timber' })
    await list.type(`6 bagels 1,50 ${currency}`)
    await list.pressMessageButton(/no total/)
    await list.edit('bagels', { aisle: 'frozen' })
    await list.buy('bagels')
    return list
  }

  for (let index = 0; index < reduceCaseCountInQuickRun(36); index++) {
    test(`in generated import ${index}`, async t => {
      const locale = GENERATED_LOCALES[index % GENERATED_LOCALES.length] as GeneratedLocale
      const { pick, maybe, ...generate } = createTextGenerator(`import ${index}`, locale)
      const user = await createTestUser(t, site)
      const source = pick([
        generate.list,
        generate.list,
        generate.json,
        generate.workbook,
        () => generate.table(pick([...',;\t']))
      ])()
      t.diagnostic(JSON.stringify(typeof source === 'string' ? source : 'a workbook'))
      const target = maybe('existing', 0.4) && (await createTargetList(user, pick(['EUR', 'GBP', 'CAD'])))
      const before = await getLists(user)
      const page = new DomPage(user, locale)
      await page.open(IMPORT_PATH)
      if (typeof source === 'string' && maybe('pasted', 0.5)) {
        page.get('textarea').value = source
        await page.press(page.get(LOOK))
      } else {
        const bytes = typeof source === 'string' ? Buffer.from(source.replaceAll('\n', pick(['\n', '\r\n']))) : source
        await page.press(page.get(LOOK), { bytes, name: 'My_week.txt' })
      }
      for (const button of ['section > p > button', '.remarks button', '[value$=":note"]'])
        if (maybe('pressed') && page.findAll(button).length > 0)
          await page.press(page.findAll(button).at(-1) as HTMLInputElement)

      // These change the form or the account after the preview.
      const changes = [
        target && (() => Object.assign(page.get('[name=to]'), { value: target.id })),
        maybe('shop', 0.15) && (() => new TestList(user, 'first').add({ name: 'sal', shop: 'Lidl' })),
        maybe('text', 0.15) && (() => Object.assign(page.get('textarea'), { value: generate.list() }))
      ].filter(change => change !== '')
      for (const change of changes) await change()
      let previewed = readImportPreview(page)
      await page.press(page.get('[value=import]'))
      if (page.status === 200 && changes.length > 0) {
        previewed = readImportPreview(page)
        await page.press(page.get('[value=import]'))
      }
      // The page names a conflict of currencies, and nothing is saved.
      if (target && page.status === 409 && page.get('#e-to').textContent) previewed = []
      else assert.equal(page.status, 303, String(page.findAll('.summary, .note')[0]?.textContent))
      const isNew = ({ id, isFirst }: ListJson) => !isFirst && !before.some(list => list.id === id)
      const lists = (await getLists(user)).filter(list => isNew(list) || (target && list.id === target.id))
      await assertSaved(user, lists, previewed, locale)
    })
  }

  async function openPreview(user: TestUser, source: string | Buffer): Promise<DomPage> {
    const page = new DomPage(user, 'en-GB')
    await page.open(IMPORT_PATH)
    await page.press(page.get(LOOK), { bytes: Buffer.from(source), name: 'Week.txt' })
    return page
  }

  test('unknown headings are notes, also in the API, until the user makes them shops', async t => {
    const user = await createTestUser(t, site)
    for (const source of [
      '## Tuesday\nmilk\n## Corner\ntea\n## Zé\njam',
      '{"Tuesday":["milk"],"Corner":["tea"],"Zé":["jam"]}'
    ]) {
      const response = await user.api.post('/import?preview=true', undefined, { raw: source })
      const [list] = (response.json() as { lists: { items: ItemResponseBody[] }[] }).lists
      assert.deepEqual(
        list?.items.map(({ shop, note }) => `${shop}|${note}`),
        ['|Tuesday', '|Corner', '|Zé']
      )
      const other = await createTestUser(t, site)
      const page = await openPreview(other, source)
      for (const shop of ['Corner', 'Zé']) await page.press(page.get(`[aria-label="Make it a shop: ${shop}"]`))
      await page.press(page.get('[value=import]'))
      const expected = [
        ['milk', '', 'Tuesday'],
        ['tea', 'Corner', ''],
        ['jam', 'Zé', '']
      ]
      await assertSaved(other, (await getLists(other)).slice(1), expected, 'en-GB')
    }
  })

  test('each sheet keeps the decimal separator that its preview assumed', async t => {
    const user = await createTestUser(t, site)
    const sheets = ['rice|1.500 kg', 'ham|1.500 g'].map(row =>
      buildSheetXml(buildRowXml('Item|Quantity') + buildRowXml(row))
    )
    const page = await openPreview(user, buildWorkbook({ sheets }))
    const previewed = readImportPreview(page)
    await page.press(page.get('[value=import]'))
    await assertSaved(user, (await getLists(user)).slice(1), previewed, 'en-GB')
  })

  test('a list that reads the file differently gets a second preview, with its own choices', async t => {
    const user = await createTestUser(t, site)
    const list = await createTargetList(user, 'CAD')
    const page = await openPreview(user, 'Dairy:\n6 bagels $2')
    page.get('[name=to]').value = list.id
    await page.press(page.get('[value=import]'))
    assert.match(String(page.get('[role=alert]').textContent), /Nothing was imported yet/)
    assert.deepEqual([readImportPreview(page), await list.getItems()], [[['bagels', '6 · Frozen · CA$2.00', '']], []])
    await page.press(page.get('[value=import]'))
    assert.deepEqual(
      (await list.getItems()).map(({ aisle, total }) => [aisle, total]),
      [['frozen', 2]]
    )
  })

  for (let index = 0; index < reduceCaseCountInQuickRun(9); index++) {
    const format = ['md', 'csv', 'json'][index % 3]
    test(`in generated export ${index}, which gives the same lists from ${format}`, async t => {
      const locale = GENERATED_LOCALES[Math.floor(index / 3) % GENERATED_LOCALES.length] as GeneratedLocale
      const { pick, pickSome, maybe, words } = createTextGenerator(`export ${index}`, locale)
      const [user, other] = [await createTestUser(t, site), await createTestUser(t, site)]
      const kinds = pickSome([{}, { isTemplate: true }, { putAway: true }, { isTemplate: true, putAway: true }], 3)
      for (const { putAway, isTemplate = false } of kinds as { putAway?: boolean; isTemplate?: boolean }[]) {
        const created = await user.api.post('/lists', { name: pick(['Week', 'Dairy', '*Party*']), isTemplate })
        const list = new TestList(user, (created.json() as ListJson).id)
        const items = pickSome([...words.products, 'Total', 'Lidl:', '=1+1'], 0).map(name => ({
          name,
          ...pick([{}, { quantity: 6 }, { quantity: 1.125, unit: 'kg' }]),
          ...(maybe('priced') && { price: 2.75 }),
          shop: maybe(pick(['Pets', 'Baby', 'Tuesday']), 0.5),
          note: maybe('ripe\n- or not')
        }))
        if (items.length > 0) await list.add(...items)
        for (const { name } of items) if (maybe('done')) await list.edit(name, { done: true })
        // CSV names a currency only beside a price.
        if (format !== 'csv' || items.some(item => 'price' in item))
          await user.api.patch(list.apiPath, { currency: pick(['GBP', 'CZK']) }, IF_MATCH_ANY_OPTIONS)
        if (putAway) assert.equal((await list.submit('/opcoes', '/guardar')).status, 303)
      }
      const all = await getLists(user)
      const only = maybe('one list') && pick(all.slice(1))
      const file = await user.get(`/listas/${only && `${only.id}/`}ficheiro.${format}`, { 'accept-language': locale })

      const page = new DomPage(other, locale)
      await page.open(IMPORT_PATH)
      await page.press(page.get(LOOK), { bytes: file.body, name: `carrinho.${format}` })
      const previewed = readImportPreview(page)
      await page.press(page.get('[value=import]'))
      assert.equal(page.status, 303)
      const imported = (await getLists(other)).slice(1)
      await assertSaved(other, imported, previewed, locale)

      const describeList = async (owner: TestUser, { id, name, isTemplate, putAwayAt, currency }: ListJson) => {
        // A file has the ticked items last.
        const items = (await owner.api.getItems(id)).toSorted((a, b) => Number(a.done) - Number(b.done))
        return {
          name,
          isTemplate,
          isArchived: putAwayAt !== null,
          currency,
          items: items.map(item => [
            formatAmount(item, locale),
            item.name,
            item.shop,
            item.note,
            item.aisle,
            item.total,
            item.done
          ])
        }
      }
      // The first list has the name of the file's language.
      const [originals, copies] = only ? [[only], imported] : [all.slice(1), imported.slice(1)]
      assert.deepEqual(
        await Promise.all(copies.map(list => describeList(other, list))),
        await Promise.all(originals.map(list => describeList(user, list)))
      )
    })
  }

  for (let index = 0; index < reduceCaseCountInQuickRun(9); index++) {
    test(`in generated recipe ${index}`, async t => {
      const locale = GENERATED_LOCALES[index % GENERATED_LOCALES.length] as GeneratedLocale
      const { pick, maybe, ...generate } = createTextGenerator(`recipe ${index}`, locale)
      const list = await createTestList(await createTestUser(t, site))
      if (maybe('usual shops', 0.5)) {
        const names = ['lentils', 'lentilhas', 'Linsen']
        await list.add(...names.map(name => ({ name, shop: 'Lidl' })))
        await list.buy(...names)
      }
      const page = new DomPage(list.user, locale)
      const entry = generate.recipe()
      t.diagnostic(JSON.stringify(entry))
      await page.open(`${list.base}/?${new URLSearchParams({ entry })}`)
      await page.press(page.get('[formaction$="/receitas/abrir"]'))
      while (maybe('servings', 0.5)) await page.press(pick(page.findAll('[name=next_servings]:enabled')))
      const boxes = page.findAll('[name=picked]')
      for (const box of boxes) box.checked = box === boxes[0] || maybe('checked', 0.8) !== ''
      const previewed = boxes
        .filter(box => box.checked)
        .flatMap(box =>
          Array.from(box.parentElement?.querySelectorAll('b, bdi') ?? [], part => String(part.textContent))
        )
      await page.press(page.get('.pinned button'))
      assert.equal(page.status, 303)

      const saved = (await list.getItems()).map(item => [
        formatAmount(item, locale),
        item.name,
        [...item.note.split('\n'), item.shop && `@${item.shop}`].filter(Boolean).join(' · ')
      ])
      assert.deepEqual(saved.flat().filter(Boolean).sort(), previewed.filter(Boolean).sort())
    })
  }
})
