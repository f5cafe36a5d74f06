import assert from 'node:assert/strict'
import { describe, test } from 'node:test'
import type { Page } from 'playwright-core'
import { waitForPageCondition } from '../helper/page-condition.ts'
import { eventually, setUpSuiteSite, type TestClient } from '../helper.ts'
import { findAxeViolations, findOverflowingElements } from './accessibility.ts'
import { BROWSER_SUITE_OPTIONS, openListAndAwaitEventStream } from './browser.ts'
import { goOffline, locateRow, openFamilyList } from './family.ts'
import { expectSuggestionOnServer, locateItemCheckbox, locateQuickEntryField } from './list-page.ts'
import {
  clickButton,
  dropAllRequests,
  expectUnsentChangeCount,
  openCachedPage,
  openListBehindTestProxy,
  submitQuickEntry,
  waitUntilTappable
} from './outbox.ts'

const LIDL = '/carrinho/?loja=Lidl'
const viewport = { width: 360, height: 700 }

const expectShops = (client: TestClient, expected: string[]) =>
  eventually(async () =>
    assert.deepEqual((await client.items()).map(({ tipo, local }) => `${tipo}@${local}`).sort(), expected)
  )

async function expectClearAtLidl(page: Page, selector: string): Promise<void> {
  const [request] = await Promise.all([page.waitForRequest('**/limpar'), page.locator(selector).click()])
  assert.equal(new URLSearchParams(request.postData() ?? '').get('loja'), 'Lidl')
}

describe('a shop’s view', BROWSER_SUITE_OPTIONS, () => {
  const site = setUpSuiteSite('sqlite', { chromium: true })

  for (const javaScriptEnabled of [true, false]) {
    test(`${javaScriptEnabled ? 'with' : 'without'} scripts, clears an old basket, and tags only on request`, async t => {
      const lines = ['[x] sal @Lidl', '[x] mel @Aldi', 'chá @Aldi', 'uvas @Lidl']
      const { page, ana } = await openFamilyList(t, site, lines, { javaScriptEnabled, viewport })
      await site.database.query(
        'update compras set done_at = 1 where done_at is not null and id_cliente = (select id_cliente from clientes where email = ?)',
        [ana.account.email]
      )
      await page.goto(LIDL)
      if (javaScriptEnabled)
        assert.deepEqual([await findAxeViolations(page), await findOverflowingElements(page)], [[], []])
      await expectClearAtLidl(page, '#old-basket button')
      await locateRow(page, 'sal').waitFor({ state: 'detached' })
      await submitQuickEntry(page, 'pão')
      await locateRow(page, 'pão').waitFor()
      await submitQuickEntry(page, 'ovos')
      await locateRow(page, 'ovos').waitFor()
      await clickButton(page.locator('.note'), 'Só aqui')
      await locateRow(page, 'ovos').getByText('só aqui').waitFor()
      await expectShops(ana, ['chá@Aldi', 'mel@Aldi', 'ovos@Lidl', 'pão@', 'uvas@Lidl'])
    })
  }

  test('offers Only here offline', async t => {
    const { page, ana } = await openFamilyList(t, site, ['sal @Lidl'])
    await openListAndAwaitEventStream(page, LIDL)
    await goOffline(page)
    await submitQuickEntry(page, 'mel\nchá @Aldi\novos')
    await clickButton(page.locator('toast-region'), 'Só aqui')
    await submitQuickEntry(page, 'pão')
    await expectUnsentChangeCount(page, 3)
    await page.context().setOffline(false)
    await expectShops(ana, ['chá@Aldi', 'mel@Lidl', 'ovos@Lidl', 'pão@', 'sal@Lidl'])
  })

  test('leaves the usual shop out of suggestions and tiles', async t => {
    const { page, ana, rui } = await openFamilyList(t, site, ['2 kg laranjas @Aldi', 'sal @Lidl'])
    await rui.tick('laranjas')
    await page.reload()
    await page.locator('.clear').click()
    await expectShops(ana, ['sal@Lidl'])
    await expectSuggestionOnServer(ana, 'laranjas')
    await page.goto(LIDL)
    await locateQuickEntryField(page).pressSequentially('lara')
    assert.equal(await page.locator('.chip', { hasText: '2 kg' }).getAttribute('value'), '2 kg laranjas')
    await locateQuickEntryField(page).clear()
    await page.locator('.open-tiles').click()
    await page.locator('.tile[value*="@Aldi"]').first().click()
    await locateRow(page, 'laranjas').getByText('2 kg').waitFor()
    await expectShops(ana, ['laranjas@', 'sal@Lidl'])
  })

  test('shows the user’s own part live and offline', async t => {
    const { page, rui } = await openFamilyList(t, site, ['sal 1€ @Lidl', 'mel 2€', 'chá 4€ @Aldi'], { viewport })
    await openListAndAwaitEventStream(page, LIDL)
    for (const name of ['chá', 'mel']) await rui.tick(name)
    await page.getByText('Cesto 2,00 € de 3,00 €, a sua parte 0,00 €').waitFor()
    await goOffline(page)
    await waitUntilTappable(page)
    await locateItemCheckbox(page, 'sal').check()
    await page.getByText('Cesto 3,00 € de 3,00 €, a sua parte 1,00 €').waitFor()
  })

  test('is the same when a cached page is filtered', async t => {
    const { page, client, proxy } = await openListBehindTestProxy(t, site, { items: [], serviceWorkers: 'allow' })
    await client.post('/carrinho/', { entry: '[x] sal @Lidl\n[x] mel @Aldi\nfigos @Aldi' })
    await page.reload()
    await waitForPageCondition(
      page,
      "caches.match('/carrinho/').then(r => r.text()).then(html => html.includes('figos'))"
    )
    dropAllRequests(proxy)
    await openCachedPage(page, '/carrinho/?loja=Spar')
    await page.getByText('Nada para comprar aqui.').waitFor()
    await openCachedPage(page, LIDL)
    assert.match(String(await page.locator('.fields a').first().getAttribute('href')), /loja=Lidl$/)
    await expectClearAtLidl(page, '.all-done .clear')
    await submitQuickEntry(page, 'figos')
    await expectUnsentChangeCount(page, 2)
    proxy.intercept(() => undefined)
    await page.reload()
    await expectShops(client, ['figos@', 'mel@Aldi'])
  })
})
