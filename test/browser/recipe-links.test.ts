import assert from 'node:assert/strict'
import type { ServerResponse } from 'node:http'
import { describe, test } from 'node:test'
import type { Page } from 'playwright-core'
import { renderJsonLdPage, SAMPLE_RECIPE, setUpSuiteRecipeSite } from '../helper/recipe-site.ts'
import { eventually, setUpSuiteSite } from '../helper.ts'
import { expectFocus, findAxeViolations, findOverflowingElements, findSmallTapTargets } from './accessibility.ts'
import { BROWSER_SUITE_OPTIONS, signUpAndOpenListPage, translateToPortuguese } from './browser.ts'
import { expectListRows, locateQuickEntryButton, locateQuickEntryField } from './list-page.ts'

const NARROW_PHONE = { viewport: { width: 320, height: 640 } }

const locateOffer = (page: Page) => page.getByRole('button', { name: translateToPortuguese('recipe.get') })
const expectStatus = (page: Page, text: string) => page.locator('recipe-link [role="status"]').getByText(text).waitFor()

async function expectAccessible(page: Page): Promise<void> {
  assert.deepEqual(await findAxeViolations(page), [])
  assert.deepEqual(await findSmallTapTargets(page), [])
  assert.deepEqual(await findOverflowingElements(page), [])
}

describe('a recipe from a link', BROWSER_SUITE_OPTIONS, () => {
  const env = {}
  const recipeSite = setUpSuiteRecipeSite(env)
  const site = setUpSuiteSite('sqlite', { chromium: true, env })

  test('goes from a shared link to the list, with other servings and without an unchecked ingredient', async t => {
    const { page } = await signUpAndOpenListPage(t, site, NARROW_PHONE)
    const url = recipeSite.serveRecipe({ recipeIngredient: ['200 g de arroz', '1 chávena (240 ml) de água', '3 ovos'] })
    await page.goto(`/receber?${new URLSearchParams({ text: `Arroz doce ${url}` })}`)
    await locateOffer(page).click()
    await expectStatus(page, translateToPortuguese('recipe.ready'))
    const preview = page.locator('entry-preview')
    await expectFocus(preview.getByRole('heading', { level: 2 }))
    await preview.getByText('Arroz doce').waitFor()
    await preview.getByRole('checkbox', { name: 'água' }).uncheck()
    await preview.getByRole('button', { name: 'Mais: Doses: 5' }).press('Enter')
    await page.keyboard.press('Enter')
    await preview.getByRole('status').getByText('Doses: 6').waitFor()
    await expectAccessible(page)
    await preview.getByRole('button', { name: translateToPortuguese('preview.js.add', { count: 2 }) }).click()
    await expectListRows(page, ['300 g arroz Em qualquer loja', '5 ovos Em qualquer loja'])
  })

  test('reports a page without a recipe and a missing connection, and can add the link as an item', async t => {
    const { page } = await signUpAndOpenListPage(t, site, { colorScheme: 'dark', allowsNetworkErrors: true })
    const url = recipeSite.serve('<p>Olá')
    await locateQuickEntryField(page).fill(url)
    await locateOffer(page).click()
    await expectStatus(page, translateToPortuguese('problem.no_recipe.text'))
    await expectAccessible(page)
    await page.context().setOffline(true)
    await locateOffer(page).click()
    await expectStatus(page, translateToPortuguese('recipe.offline'))
    assert.equal(await locateQuickEntryField(page).inputValue(), url)
    await expectListRows(page, [])
    await page.getByRole('button', { name: translateToPortuguese('recipe.addAsItem') }).click()
    await page.locator('item-list').getByText(url).waitFor()
  })

  test('opens with Enter, in place of adding the link', async t => {
    const { page } = await signUpAndOpenListPage(t, site)
    await locateQuickEntryField(page).fill(recipeSite.serveRecipe())
    await locateOffer(page).waitFor()
    await locateQuickEntryField(page).press('Enter')
    await expectFocus(page.locator('entry-preview').getByRole('heading', { level: 2 }))
    await expectListRows(page, [])
  })

  test('is requested once for a double tap, and ignored if the text has changed meanwhile', async t => {
    const { page } = await signUpAndOpenListPage(t, site)
    const waiting: ServerResponse[] = []
    await locateQuickEntryField(page).fill(recipeSite.handle((_request, response) => waiting.push(response)))
    await locateOffer(page).dblclick()
    await expectStatus(page, translateToPortuguese('recipe.reading'))
    await eventually(() => assert.ok(waiting[0]))
    await locateQuickEntryField(page).fill('leite')
    const finished = page.waitForEvent('requestfinished', request => request.url().endsWith('/receita'))
    waiting[0]?.writeHead(200, { 'content-type': 'text/html' })
    waiting[0]?.end(renderJsonLdPage({ '@type': 'Recipe', ...SAMPLE_RECIPE }))
    await finished
    await locateQuickEntryButton(page).click()
    await expectListRows(page, ['1 leite Em qualquer loja'])
    assert.equal(waiting.length, 1)
  })

  test('goes from a typed link to the list without scripts', async t => {
    const { page, client } = await signUpAndOpenListPage(t, site, { ...NARROW_PHONE, javaScriptEnabled: false })
    await locateQuickEntryField(page).fill(recipeSite.serveRecipe())
    await locateQuickEntryButton(page).click()
    await locateOffer(page).click()
    await page.getByRole('button', { name: 'Doses: 5' }).click()
    await page.getByRole('button', { name: 'Doses: 6' }).waitFor()
    await page.getByRole('button', { name: translateToPortuguese('quick.add') }).click()
    await eventually(async () => {
      assert.equal((await client.items()).find(({ tipo }) => tipo === 'arroz')?.quantidade, 250)
    })
  })
})
