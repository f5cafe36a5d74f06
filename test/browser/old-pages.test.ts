import { describe, type TestContext, test } from 'node:test'
import type { Page } from 'playwright-core'
import { signedIn } from '../helper.ts'
import { browserSite, openPage, seeSaved, suiteOptions } from './browser.ts'
import { openOldPage } from './old-pages.ts'

const row = (page: Page, type: string) => page.locator('#items li:not(.gone)', { hasText: type })

describe('a tab that was open while the site was updated', suiteOptions, () => {
  const site = browserSite()

  async function open(t: TestContext, commit: string, file = 'list.html') {
    const client = await signedIn(t, site.server)
    for (const tipo of ['Pão', 'Leite']) await client.addItem({ tipo })
    const [bread] = (await client.items()).filter(({ tipo }) => tipo === 'Pão')
    if (commit === '68212b8') await client.postJson('/carrinho/marcar', { done: [bread?.id], open: [] })
    const [milk] = (await client.items()).filter(({ tipo }) => tipo === 'Leite')
    const page = await openPage(t, site, { as: client })
    await openOldPage(page, client, commit, file === 'list.html' ? '/carrinho/' : `/carrinho/artigo/${milk?.id}`, file)
    return { client, page }
  }

  // At once, as three seconds after the last tap it fetches the list.
  for (const [what, taps, expected] of [
    [
      'ticks, counts and adds',
      `tap('Leite', '.more'); tap('Leite', '.more'); tap('Leite', '.less'); tap('Pão', 'input')
       document.querySelector('#f-entry').value = '2 kg peras'
       document.querySelector('#quick .send').click()`,
      ['6 Leite', '5 Pão', '2 peras']
    ],
    ['clears the basket', `document.querySelector('.clear').click()`, ['5 Leite']],
    ['deletes', `tap('Leite', '.x')`, ['✓ 5 Pão']]
  ] as const) {
    test(`${what}, and then loads the page of today`, async t => {
      const { client, page } = await open(t, '68212b8')
      await page.evaluate(`{
        const rows = [...document.querySelectorAll('#items li')]
        const tap = (name, what) => rows.find(row => row.textContent.includes(name)).querySelector(what).click()
        ${taps}
      }`)
      await seeSaved(client, [...expected])
      // Rows that its script does not know do not come into it.
      const amount = page.locator('#items [name="artigo"]').first()
      await amount.waitFor()
      // Before its scripts have run, a tap there leads to the item's page.
      await page.waitForLoadState()
      await amount.click()
      await page.locator('.panel').waitFor()
    })
  }

  test('changes an item', async t => {
    const { client, page } = await open(t, '68212b8', 'item.html')
    await page.locator('#f-product_type').fill('Leite magro')
    await page.locator('#f-quantity').fill('7')
    await page.locator('button.wide').click()
    await seeSaved(client, ['7 Leite magro', '✓ 5 Pão'])
  })

  test('of the release before 1.0 ticks, counts, deletes and adds, and sees what others do', async t => {
    const { client, page } = await open(t, '733ec0b')
    await row(page, 'Pão').locator('input').check()
    await row(page, 'Leite').locator('[name="artigo"]').click()
    await row(page, 'Leite').locator('.panel [value="1"]').click()
    await page.locator('#f-entry').fill('2 kg peras')
    await page.locator('#quick .send').click()
    await seeSaved(client, ['6 Leite', '2 peras', '✓ 5 Pão'])
    await client.addItem({ tipo: 'Sal' })
    await row(page, 'Sal').waitFor()
    await row(page, 'peras').locator('[name="artigo"]').click()
    await row(page, 'peras').locator('.panel .bad').click()
    await seeSaved(client, ['6 Leite', '5 Sal', '✓ 5 Pão'])
  })

  test('of the first release takes away and adds, and goes on from the rows that it gets', async t => {
    const { client, page } = await open(t, '1ab4e49')
    await row(page, 'Pão').locator('.x').click()
    await seeSaved(client, ['5 Leite'])
    await page.locator('#f-product_type').fill('Sal')
    await page.locator('#f-local').fill('Mercado')
    await page.locator('#add .send').click()
    await seeSaved(client, ['5 Leite', '1 Sal'])
    await row(page, 'Leite').locator('input').check()
    await row(page, 'Leite').locator('[name="artigo"]').click()
    await page.waitForURL('**/artigo/*')
    await seeSaved(client, ['✓ 5 Leite', '1 Sal'])
  })
})
