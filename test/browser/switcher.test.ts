import assert from 'node:assert/strict'
import { describe, type TestContext, test } from 'node:test'
import type { Page } from 'playwright-core'
import { createListViaForm, submitForm } from '../helper/list-pages.ts'
import { waitForPageCondition } from '../helper/page-condition.ts'
import { setUpSuiteSite } from '../helper.ts'
import { expectFocus, findAxeViolations, findOverflowingElements, findSmallTapTargets } from './accessibility.ts'
import { BROWSER_SUITE_OPTIONS, signUpAndOpenListPage } from './browser.ts'

const getTitle = (page: Page) => page.locator('.bar h1 a')
const getEntries = (page: Page) => page.getByRole('list', { name: 'As minhas listas' })

async function openSwitcher(page: Page): Promise<void> {
  await getTitle(page).click()
  await getEntries(page).waitFor()
}

describe('the list switcher', BROWSER_SUITE_OPTIONS, () => {
  const site = setUpSuiteSite('sqlite', { chromium: true })

  const openList = (t: TestContext, options: Parameters<typeof signUpAndOpenListPage>[2] = {}) =>
    signUpAndOpenListPage(t, site, { items: [{ tipo: 'Leite' }], ...options })

  test('shows the lists with their counts, marks the current one, and leads to another', async t => {
    const { page, client } = await openList(t)
    const party = await createListViaForm(client, '<b>Festa')
    await openSwitcher(page)
    assert.deepEqual(await getEntries(page).getByRole('link').allTextContents(), [
      'A minha lista 1 por comprar',
      '<b>Festa 0 por comprar',
      'Todas as listas'
    ])
    assert.equal(await getEntries(page).locator('[aria-current]').getAttribute('href'), '/carrinho/')
    await page.getByRole('link', { name: 'Festa' }).click()
    await page.waitForURL(`**/listas/${party}/`)
  })

  test('creates a list, with a form that is accessible on a small phone', async t => {
    const { page } = await openList(t, { viewport: { width: 320, height: 568 } })
    await openSwitcher(page)
    await page.getByText('Nova lista').click()
    await expectFocus(page.getByLabel('Nome da lista'))
    for (const find of [findAxeViolations, findOverflowingElements, findSmallTapTargets])
      assert.deepEqual(await find(page), [], find.name)
    await page.keyboard.type('Obras')
    await page.keyboard.press('Enter')
    await page.getByRole('heading', { name: 'Obras' }).waitFor()
  })

  test('takes the focus, and returns it on Escape to a title that was replaced meanwhile', async t => {
    const { page, client } = await openList(t)
    await getTitle(page).press('Enter')
    await expectFocus(getEntries(page).locator('[aria-current]'))
    await submitForm(client, '/carrinho/nome', { name: 'Casa' })
    await page.getByRole('link', { name: 'Casa', expanded: true }).waitFor()
    await page.keyboard.press('Escape')
    await expectFocus(page.getByRole('link', { name: 'Casa', expanded: false }))
    assert.equal(await getEntries(page).count(), 0)
  })

  test('closes on a second tap, and on a tap on a row, which is not ticked', async t => {
    const { page } = await openList(t, { items: ['Arroz', 'Sal', 'Massa', 'Café'].map(tipo => ({ tipo })) })
    const rows = page.locator('.items label')
    for (const target of [getTitle(page), rows.last()]) {
      await openSwitcher(page)
      await target.click()
      await getEntries(page).waitFor({ state: 'detached' })
    }
    assert.equal(await page.getByRole('checkbox', { checked: true }).count(), 0)
  })

  test('leaves a pending flash message for the next page', async t => {
    const { page, client } = await openList(t)
    await submitForm(client, '/listas/', { name: 'Festa' })
    const value = client.cookies.get('carrinho_flash') ?? ''
    await page.context().addCookies([{ name: 'carrinho_flash', value, url: site.server.url }])
    await openSwitcher(page)
    await page.reload()
    await page.locator('toast-region').getByText('Lista «Festa» criada.').waitFor()
  })

  test('follows the link after the session has ended', async t => {
    const { page } = await openList(t)
    await page.context().clearCookies()
    await getTitle(page).click()
    await page.waitForURL('**/login?next=*')
  })

  test('shows the cached lists offline, without their old counts or the stale form', async t => {
    const { page } = await openList(t, { serviceWorkers: 'allow', allowsNetworkErrors: true })
    await waitForPageCondition(page, "caches.match('/sem-ligacao').then(Boolean)")
    await page.context().setOffline(true)
    await openSwitcher(page)
    assert.deepEqual(await getEntries(page).getByRole('link').allTextContents(), [
      'A minha lista',
      'Nova lista',
      'Todas as listas'
    ])
    assert.equal(await getEntries(page).locator('form').count(), 0)
  })
})
