import assert from 'node:assert/strict'
import { describe, test } from 'node:test'
import type { Page } from 'playwright-core'
import { createSignedInClient, eventually, setUpSuiteSite } from '../helper.ts'
import { BROWSER_SUITE_OPTIONS, openIsolatedPage } from './browser.ts'

/** Selects all editable text fields except passwords, which browsers never restore. */
const EDITABLE_FIELDS =
  'main textarea:not([readonly]), main input:is([type="text"], [type="email"], [type="search"]):not([readonly], [hidden])'

const readValues = (page: Page): Promise<string[]> =>
  page.locator(EDITABLE_FIELDS).evaluateAll(fields => fields.map(field => `${field.id} ${field.value}`))

/** Enters a different value in each field, and returns the values. */
async function fillAllFields(page: Page): Promise<string[]> {
  await page.locator('details').evaluateAll(elements => {
    for (const details of elements) details.open = true
  })
  await page.locator(EDITABLE_FIELDS).evaluateAll(fields => {
    for (const [n, field] of fields.entries()) field.value = `${n + 2}`
  })
  return readValues(page)
}

async function expectRestoredAfterBack(page: Page, path: string): Promise<void> {
  await page.goto(path)
  const values = await fillAllFields(page)
  assert.ok(values.length > 0, path)
  await page.goto('/health/live')
  await page.goBack()
  await eventually(async () => assert.deepEqual(await readValues(page), values, path))
}

describe('unsent form input', BROWSER_SUITE_OPTIONS, () => {
  const site = setUpSuiteSite('sqlite', { chromium: true })

  for (const javaScriptEnabled of [true, false]) {
    test(`is restored after back navigation on every page, ${javaScriptEnabled ? 'with' : 'without'} JavaScript`, async t => {
      const client = await createSignedInClient(t, site.server)
      const anonymousPage = await openIsolatedPage(t, site, { javaScriptEnabled })
      for (const path of ['/login', '/signup']) await expectRestoredAfterBack(anonymousPage, path)
      const page = await openIsolatedPage(t, site, { javaScriptEnabled, as: client })
      await expectRestoredAfterBack(page, '/carrinho/')
      await client.addItem({ tipo: 'Leite' })
      const [{ id } = { id: 0 }] = await client.items()
      const rest = ['novo', 'opcoes', `artigo/${id}`].map(subpath => `/carrinho/${subpath}`)
      for (const path of ['/carrinho/', ...rest, '/listas/', '/procurar', '/carrinho/habituais?q=leite', '/conta'])
        await expectRestoredAfterBack(page, path)
    })
  }

  test('shows quick-entry hints when it is restored', async t => {
    const client = await createSignedInClient(t, site.server)
    const page = await openIsolatedPage(t, site, { as: client })
    await page.goto('/carrinho/')
    await page.locator('#f-entry').fill('2,5 kg laranjas')
    await page.goto('/health/live')
    await page.goBack()
    await page.locator('.understood').getByText('2,5 kg').waitFor()
  })

  test('does not restore a checkbox state onto another item after back navigation', async t => {
    const client = await createSignedInClient(t, site.server)
    for (const tipo of ['Leite', 'Pão']) await client.addItem({ tipo })
    const page = await openIsolatedPage(t, site, { as: client, javaScriptEnabled: false })
    await page.goto('/carrinho/')
    await page.getByRole('checkbox', { name: 'Pão' }).check()
    await page.goto('/health/live')
    await client.addItem({ tipo: 'Sal' })
    await page.goBack()
    await page.getByRole('checkbox', { name: 'Sal' }).waitFor()
    assert.equal(await page.getByRole('checkbox', { checked: true }).count(), 0)
  })
})
