import assert from 'node:assert/strict'
import { describe, type TestContext, test } from 'node:test'
import type { Page } from 'playwright-core'
import { signedIn } from '../helper.ts'
import {
  BROWSER_SUITE_OPTIONS,
  expectSavedItems,
  isWindowMarked,
  markWindow,
  openList,
  openPage,
  quantityButton,
  quickEntryField,
  sharedBrowserSite
} from './browser.ts'
import { openOldPage } from './old-pages.ts'

const row = (page: Page, type: string) => page.locator('#items li:not(.gone)', { hasText: type })

describe('a tab that was open while the site was updated', BROWSER_SUITE_OPTIONS, () => {
  const site = sharedBrowserSite()

  async function open(t: TestContext, commit: string, file = 'list.html') {
    const client = await signedIn(t, site.server)
    for (const tipo of ['Pão', 'Leite']) await client.addItem({ tipo })
    const [bread] = (await client.items()).filter(({ tipo }) => tipo === 'Pão')
    if (commit !== '1ab4e49') await client.postJson('/carrinho/marcar', { done: [bread?.id], open: [] })
    const [milk] = (await client.items()).filter(({ tipo }) => tipo === 'Leite')
    const page = await openPage(t, site, { as: client })
    await openOldPage(page, client, commit, file === 'list.html' ? '/carrinho/' : `/carrinho/artigo/${milk?.id}`, file)
    return { client, page }
  }

  for (const commit of ['68212b8', '3134f10']) {
    // At once, as three seconds after the last tap it fetches the list.
    for (const [behaviour, taps, expected] of [
      [
        'ticks, changes quantities and adds items',
        `tap('Leite', '.more'); tap('Leite', '.more'); tap('Leite', '.less'); tap('Pão', 'input')
       document.querySelector('#f-entry').value = '2 kg peras'
       document.querySelector('#quick .send').click()`,
        ['6 Leite', '5 Pão', '2 peras']
      ],
      ['clears ticked items', `document.querySelector('.clear').click()`, ['5 Leite']],
      ['removes an item', `tap('Leite', '.x')`, ['✓ 5 Pão']]
    ] as const) {
      test(`of ${commit} ${behaviour}, and then loads the page of today`, async t => {
        const { client, page } = await open(t, commit)
        await page.evaluate(`{
        const rows = [...document.querySelectorAll('#items li')]
        const tap = (name, what) => rows.find(row => row.textContent.includes(name)).querySelector(what).click()
        ${taps}
      }`)
        await expectSavedItems(client, [...expected])
        // Rows that its script does not know do not come into it.
        const amount = page.locator('#items [name="artigo"]').first()
        await amount.waitFor()
        // Before its scripts have run, a tap there leads to the item's page.
        await page.waitForLoadState()
        await amount.click()
        await page.locator('.panel').waitFor()
      })
    }

    test(`of ${commit} changes an item`, async t => {
      const { client, page } = await open(t, commit, 'item.html')
      await page.locator('#f-product_type').fill('Leite magro')
      await page.locator('#f-quantity').fill('7')
      await page.locator('button.wide').click()
      await expectSavedItems(client, ['7 Leite magro', '✓ 5 Pão'])
    })
  }

  test('of this release goes on until nobody uses it, and takes what was typed to the next one', async t => {
    const { client, page } = await openList(t, site, { items: [{ tipo: 'Leite' }] })
    await markWindow(page)
    await quantityButton(page, 'Leite').click()
    // The script's name is how a page tells its release from the server's.
    await page
      .locator('script[type="module"]')
      .evaluate(script => script.setAttribute('src', '/static/app.EARLIER1.js'))
    const expectNoReload = async () => {
      for (let attempt = 1; attempt <= 2; attempt++) await page.waitForResponse('**/carrinho/')
      assert.ok(await isWindowMarked(page), 'the page was reloaded')
    }

    await client.addItem({ tipo: 'Sal' })
    await expectNoReload()
    await page.locator('.panel').waitFor()
    await quickEntryField(page).fill('2 kg per')
    await expectNoReload()

    await quickEntryField(page).blur()
    await row(page, 'Sal').waitFor()
    await page.waitForLoadState()
    assert.ok(!(await isWindowMarked(page)))
    assert.equal(await quickEntryField(page).inputValue(), '2 kg per')
    await page.reload()
    assert.equal(await quickEntryField(page).inputValue(), '')
  })

  test('of the first release takes away and adds, and goes on from the rows that it gets', async t => {
    const { client, page } = await open(t, '1ab4e49')
    await row(page, 'Pão').locator('.x').click()
    await expectSavedItems(client, ['5 Leite'])
    await page.locator('#f-product_type').fill('Sal')
    await page.locator('#f-local').fill('Mercado')
    await page.locator('#add .send').click()
    await expectSavedItems(client, ['5 Leite', '1 Sal'])
    await row(page, 'Leite').locator('input').check()
    await row(page, 'Leite').locator('[name="artigo"]').click()
    await page.waitForURL('**/artigo/*')
    await expectSavedItems(client, ['✓ 5 Leite', '1 Sal'])
  })
})
