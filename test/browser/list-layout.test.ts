import assert from 'node:assert/strict'
import { describe, test } from 'node:test'
import type { Page } from 'playwright-core'
import { eventually, setUpSuiteSite } from '../helper.ts'
import { findAxeViolations, findCoveredElements, findSmallTapTargets } from './accessibility.ts'
import { BROWSER_SUITE_OPTIONS, openIsolatedPage, translateToPortuguese } from './browser.ts'
import { expectText, goOffline, locateRow, openFamilyList, readTop, WEEKLY_LIST } from './family.ts'
import { locateItemCheckbox } from './list-page.ts'
import {
  clickButton,
  dropAllRequests,
  expectUnsentChangeCount,
  openCachedPage,
  openListBehindTestProxy
} from './outbox.ts'

/** 35 items in eight aisles and two shops, some with prices. The first twelve are under five headings. */
const LONG_LIST = `2 kg laranjas 1,29 €/kg|bananas|alface|pão de forma 1,49€|croissants|6 leite 0,89€|12 ovos|manteiga
peito de frango|hambúrgueres|ervilhas congeladas|gelado|arroz 1,25€|azeite 5,79€|café|esparguete|cerveja|água|vinho tinto
papel higiénico|sacos do lixo|maçãs @Lidl|8 iogurtes @Lidl|queijo ralado @Lidl|carne picada @Lidl|farinha @Lidl
sumo de laranja @Lidl|lixívia @Lidl|esponjas @Lidl|tomate @Mercado|cebolas @Mercado|coentros @Mercado|morangos @Mercado
broa @Mercado|mel @Mercado`.split(/[|\n]/)

const ALL_DONE = translateToPortuguese('list.js.allDone')

const countRowsInSight = (page: Page) =>
  page.evaluate<number>(
    `[...document.querySelectorAll('#list li')].filter(row => row.getBoundingClientRect().bottom <= innerHeight).length`
  )

const readWalk = (page: Page) => page.locator('#list :is(h3, label)').allTextContents()

describe('the layout of a list', BROWSER_SUITE_OPTIONS, () => {
  const site = setUpSuiteSite('sqlite', { chromium: true })

  test('fits twelve of 35 items on a phone and nine on a laptop, with full tap targets', async t => {
    const { page } = await openFamilyList(t, site, LONG_LIST)
    const onPhone = await countRowsInSight(page)
    assert.deepEqual(await findSmallTapTargets(page), [])
    await page.setViewportSize({ width: 1366, height: 768 })
    const onLaptop = await countRowsInSight(page)
    t.diagnostic(`${onPhone} items on the phone, ${onLaptop} on the laptop`)
    assert.ok(onPhone >= 12 && onLaptop >= 9)
  })

  test('keeps a recipe’s row with a long name on the screen, with its checkbox beside its icon', async t => {
    const { page } = await openFamilyList(t, site, ['Milch'], { locale: 'de-DE' })
    const names = ['Vanillepuddingpulver', 'Bourbonvanillepuddingpulverzubereitungsmischung']
    const readWidth = () => page.evaluate('document.documentElement.scrollWidth')
    const ingredients = names.map(name => `1 Pck. ${name}`).join('\n')
    await page
      .locator('#quick textarea')
      .fill(`Käsekuchen\nZutaten für 4 Personen\n${ingredients}\n200 g Mehl\n1 EL Zucker`)
    await page.locator('entry-preview .pinned').waitFor()
    assert.equal(await readWidth(), 390)
    await page.locator('entry-preview .pinned').click()
    for (const name of names) {
      const row = locateRow(page, name)
      await row.locator('.for').waitFor()
      const [rowBox, checkbox] = [await row.boundingBox(), await row.getByRole('checkbox').boundingBox()]
      assert.equal(checkbox?.height, rowBox?.height)
    }
    assert.equal(await readWidth(), 390)
    await locateRow(page, 'Mehl').tap({ position: { x: 68, y: 22 } })
    assert.ok(await locateItemCheckbox(page, 'Mehl').isChecked(), 'a tap on the icon ticks')
  })

  test('shows an icon that screen readers do not get', async t => {
    const { page } = await openFamilyList(t, site, ['bananas'])
    const row = locateRow(page, 'bananas')
    assert.match(
      await page.evaluate<string>(`getComputedStyle(document.querySelector('#list li'), '::before').content`),
      /🍌/
    )
    assert.doesNotMatch(await row.ariaSnapshot(), /🍌/)
  })

  test('shows the aisle’s symbol on a row without an icon, and loads the pictures only for a row with one', async t => {
    const { page, ana, rui } = await openFamilyList(t, site, ['bananas', 'leite', 'pão', 'vinagre', 'canela'])
    const readSymbol = (name: string) =>
      locateRow(page, name).evaluate(row => {
        const { display, maskPosition } = row.ownerDocument.defaultView.getComputedStyle(row, '::before')
        return display === 'none' ? 'none' : maskPosition
      })
    const hasPictures = () =>
      page.evaluate(`performance.getEntriesByType('resource').some(({ name }) => name.includes('/products.'))`)
    await rui.tick('canela')
    await page.locator('.done li').waitFor()
    for (const name of ['vinagre', 'canela']) assert.equal(await readSymbol(name), '-140px 0px', name)
    assert.equal(await hasPictures(), false)
    await rui.add('fraldas')
    await eventually(async () => assert.ok(await hasPictures()))
    await ana.post('/carrinho/corredores', { aisles: '0' })
    await eventually(async () => assert.equal(await readSymbol('vinagre'), 'none'))
  })

  test('the sample on the home page has no symbols over its names', async t => {
    const page = await openIsolatedPage(t, site)
    await page.goto('/')
    assert.equal(
      await page.evaluate(`getComputedStyle(document.querySelector('.sample li'), '::before').content`),
      'none'
    )
  })

  test('the notice of a partner’s additions is one line that covers nothing and can be dismissed', async t => {
    const { page, rui } = await openFamilyList(t, site, WEEKLY_LIST)
    const top = await readTop(page.locator('#list'))
    await rui.add(Array.from({ length: 12 }, (_, n) => `prenda ${'abcdefghijkl'[n]}x`).join('\n'))
    const notice = page.locator('unseen-changes')
    await expectText(notice.locator('.show'), translateToPortuguese('news.js.addedCountBy', { who: 'Rui', count: 12 }))
    assert.equal((await notice.boundingBox())?.height, 44)
    assert.equal(await readTop(page.locator('#list')), top)
    assert.deepEqual(await findCoveredElements(page, '.bar h1 a, .menu summary, #f-entry, #ways a'), [])
    assert.deepEqual(await findAxeViolations(page), [])
    await clickButton(notice, translateToPortuguese('list.js.forget'))
    assert.equal(await notice.locator('button').count(), 0)
    assert.equal(await page.locator('.unread').count(), 12)
  })

  test('that notice leaves room for the status of unsent changes', async t => {
    const { page, rui } = await openFamilyList(t, site, WEEKLY_LIST, { viewport: { width: 360, height: 740 } })
    await rui.add('detergente para a máquina')
    await page.locator('unseen-changes .show').waitFor()
    await goOffline(page)
    await page.locator('#list [type="checkbox"]').first().tap()
    await expectUnsentChangeCount(page, 1)
    const [status, notice] = [
      await page.locator('.bar > .title').boundingBox(),
      await page.locator('unseen-changes').boundingBox()
    ]
    assert.ok(status && notice && status.width > notice.width, `${status?.width} and ${notice?.width}`)
  })

  test('when all is done, both buttons that clear start at the margin', async t => {
    const { page, rui } = await openFamilyList(t, site, ['alho', 'pão @Lidl'], {
      viewport: { width: 360, height: 740 }
    })
    await rui.tick('alho')
    await page.goto('/carrinho/?loja=Lidl')
    await locateItemCheckbox(page, 'pão').tap()
    const readLeft = async (selector: string) => (await page.locator(`.all-done ${selector}`).boundingBox())?.x ?? 0
    assert.ok((await readLeft('.link')) >= (await readLeft('.clear')))
  })

  test('All done goes away when a partner adds an item', async t => {
    const { page, rui } = await openFamilyList(t, site, ['leite'])
    await locateItemCheckbox(page, 'leite').tap()
    const heading = page.getByRole('heading', { name: ALL_DONE })
    await heading.waitFor()
    await rui.add('sal')
    await heading.waitFor({ state: 'detached' })
  })

  test('a shop’s view is the same walk offline as online', async t => {
    const { page, client, proxy } = await openListBehindTestProxy(t, site, { items: [], serviceWorkers: 'allow' })
    await client.get('/carrinho/')
    await client.post('/carrinho/', { entry: [...LONG_LIST, 'sabonete @Lidl, Aldi'].join('\n') })
    await locateItemCheckbox(page, 'mel').waitFor()
    await page.goto('/carrinho/?loja=Lidl')
    const online = await readWalk(page)
    await eventually(async () =>
      assert.match(await page.evaluate<string>(`caches.match('/carrinho/').then(page => page.text())`), /sabonete/)
    )
    dropAllRequests(proxy)
    await openCachedPage(page, '/carrinho/?loja=Lidl')
    await eventually(async () => assert.deepEqual(await readWalk(page), online))
  })
})
