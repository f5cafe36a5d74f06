import assert from 'node:assert/strict'
import { describe, test } from 'node:test'
import { getTranslatorForLanguage, type Language } from '../../src/i18n/index.ts'
import { formatItemQuantityLabel } from '../../src/model/amounts/quantity.ts'
import { formatItemPriceLabel } from '../../src/model/prices/labels.ts'
import { createTextGenerator, GENERATED_LOCALES, type GeneratedLocale } from '../helper/generated-texts.ts'
import { createTestList, createTestUser, eventually, type ItemResponseBody, setUpSuiteSite } from '../helper.ts'
import { BROWSER_SUITE_OPTIONS, openIsolatedPage, translateToPortuguese } from './browser.ts'

/** Returns the texts that a preview has for an item. */
function describeItem(item: ItemResponseBody, locale: GeneratedLocale): string {
  const language = locale.slice(0, 2) as Language
  const amount = { thousandths: Math.round(item.quantity * 1000), unit: item.unit }
  const price = formatItemPriceLabel(
    {
      ...amount,
      price: item.price === null ? null : Math.round(item.price * 100),
      pricePer: Math.round(item.pricePer * 1000)
    },
    {
      currency: language === 'en' ? 'GBP' : 'EUR',
      moneyLocale: locale,
      language,
      t: getTranslatorForLanguage(language)
    }
  )
  const texts = [
    formatItemQuantityLabel(amount.thousandths, amount.unit, language),
    item.name,
    ...item.note.split('\n')
  ]
  return [...texts, item.shop && `@${item.shop}`, price].filter(Boolean).join(' · ')
}

describe('with scripts, what is saved equals what was previewed', BROWSER_SUITE_OPTIONS, () => {
  const site = setUpSuiteSite('sqlite', { chromium: true })

  const KINDS = ['list', 'offline list', 'recipe', 'table', 'offline list', 'list'] as const
  for (const [index, kind] of KINDS.entries()) {
    test(`in generated ${kind} ${index}`, async t => {
      const locale = GENERATED_LOCALES[index % GENERATED_LOCALES.length] as GeneratedLocale
      const { pick, maybe, ...generate } = createTextGenerator(`paste ${index}`, locale)
      const user = await createTestUser(t, site)
      // Only the server knows this shop and this name.
      const other = await createTestList(user)
      await other.add({ name: '19 Crimes', shop: 'Corner' })
      await other.buy('19 Crimes')
      const list = await createTestList(user)
      const page = await openIsolatedPage(t, site, { as: user, locale, blocksEventStream: true })
      await page.goto(`${list.base}/`)
      await page.locator('#f-entry').focus()
      await page.locator('entry-preview:defined').waitFor({ state: 'attached' })

      const isOffline = kind === 'offline list'
      await page.context().setOffline(isOffline)
      const text =
        kind === 'recipe'
          ? generate.recipe()
          : kind === 'table'
            ? generate.table().replaceAll(/\$ ?|"?3 \$/g, '')
            : `${generate.list()}\nCorner:\n19 Crimes`
      t.diagnostic(JSON.stringify(text))
      await page.locator('#f-entry').fill(text)
      const preview = page.locator('entry-preview')
      await (kind === 'list' ? preview.getByText('@Corner') : preview.locator('li input')).first().waitFor()
      for (const selector of isOffline ? [] : ['[name=servings]:enabled', '[name=choice]', 'li input']) {
        const controls = await preview.locator(selector).all()
        if (controls.length > 1 && maybe('used', 0.5)) await pick(controls).click()
      }
      const rows = await preview.locator('li label:has(input:checked)').all()
      const previewed = await Promise.all(
        rows.map(async row => (await row.locator('bdi').allTextContents()).join(' · '))
      )
      await preview.locator('.pinned button').click()
      await page.context().setOffline(false)

      await eventually(async () => assert.notEqual((await list.getItems()).length, 0))
      assert.deepEqual((await list.getItems()).map(item => describeItem(item, locale)).sort(), previewed.sort())
    })
  }

  test('when Add is tapped before the server has sent the account’s shops', async t => {
    const user = await createTestUser(t, site)
    const other = await createTestList(user)
    await other.add({ name: 'wine', shop: 'Corner' })
    const list = await createTestList(user)
    const page = await openIsolatedPage(t, site, { as: user, locale: 'en-GB', blocksEventStream: true })
    await page.goto(`${list.base}/`)
    const preview = page.locator('entry-preview')
    await page.route(`**${await preview.getAttribute('src')}`, () => {})
    await page.locator('#f-entry').fill('milk\nbread at Corner')
    await preview.getByRole('checkbox', { name: 'bread at Corner' }).waitFor()
    await preview.locator('.pinned button').click()
    await eventually(async () =>
      assert.deepEqual((await list.getItems()).map(({ name }) => name).sort(), ['bread at Corner', 'milk'])
    )
  })

  test('in an import, after which Back opens the import page', async t => {
    const user = await createTestUser(t, site)
    const page = await openIsolatedPage(t, site, { as: user })
    await page.goto('/listas/importar')
    const buffer = Buffer.from('# Week\n\n*Prices in GBP*\n\n## Pets\n\n- [ ] Total £2.75\n')
    await page.locator('[type=file]').setInputFiles({ name: 'Week.md', mimeType: 'text/markdown', buffer })
    await page.getByRole('button', { name: translateToPortuguese('import.look') }).click()
    await page.locator('.preview').getByText('Total').waitFor()
    await page.waitForLoadState()
    await page.getByRole('button', { name: translateToPortuguese('import.make'), exact: true }).click()
    await page.waitForURL(/\/listas\/\d+\/$/)
    const [item] = await user.api.getItems(/(\d+)\/$/.exec(page.url())?.[1])
    assert.deepEqual([item?.name, item?.shop, item?.price], ['Total', 'Pets', 2.75])

    await page.goBack()
    await page.getByRole('heading', { name: translateToPortuguese('import.title') }).waitFor()
  })
})
