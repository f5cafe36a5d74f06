import assert from 'node:assert/strict'
import { describe, test } from 'node:test'
import type { Page } from 'playwright-core'
import { startInterceptingHttpProxy } from '../helper/http-proxy.ts'
import { setUpSuiteRecipeSite } from '../helper/recipe-site.ts'
import { describeRows, getRecipes } from '../helper/recipes.ts'
import { createTestList, createTestUser, eventually, setUpSuiteSite } from '../helper.ts'
import { BROWSER_SUITE_OPTIONS, openIsolatedPage, openListAndAwaitEventStream } from './browser.ts'
import { dropAllRequests, expectOutboxDrained } from './outbox.ts'

const locateField = (page: Page) => page.locator('#quick textarea')
const locateBoxes = (page: Page) => page.locator('entry-preview li').getByRole('checkbox')
const listChecks = async (page: Page) => Promise.all((await locateBoxes(page).all()).map(box => box.isChecked()))
const pressAdd = (page: Page) => page.locator('entry-preview button.wide').click()

describe('ingredients in a preview', BROWSER_SUITE_OPTIONS, () => {
  const env = {}
  const recipeSite = setUpSuiteRecipeSite(env)
  const site = setUpSuiteSite('sqlite', { chromium: true, env })

  for (const language of ['de', 'en']) {
    test(`a German recipe joins the listed rows without a connection, in a German browser with the page in ${language}`, async t => {
      const list = await createTestList(await createTestUser(t, site))
      await list.type('2 Zwiebeln\n100 g Butter')
      const proxy = await startInterceptingHttpProxy(t, site.server.port)
      const options = {
        as: list.user,
        locale: 'de-DE',
        baseURL: proxy.url,
        allowsNetworkErrors: true
      }
      const page = await openIsolatedPage(t, site, options)
      await page.context().addCookies([{ name: 'carrinho_lang', value: language, url: proxy.url }])
      await openListAndAwaitEventStream(page, `${list.base}/`)
      await locateField(page).focus()
      await page.locator('entry-preview:defined').waitFor({ state: 'attached' })
      dropAllRequests(proxy)

      const ingredients = [
        '1\tZwiebel(n), gehackt',
        '2 EL\tButter, weich',
        '2 Dosen Tomaten',
        '500 ml Wasser',
        'Salz und Pfeffer'
      ]
      await locateField(page).fill(
        ['Suppe', 'Zutaten für 4 Personen:', ...ingredients, 'Zubereitung:', 'Alles kochen.'].join('\n')
      )
      await eventually(async () => assert.deepEqual(await listChecks(page), [true, true, true, false, false, false]))
      await locateBoxes(page).last().check()
      await pressAdd(page)
      const names = page.locator('item-list .i')
      await eventually(async () =>
        assert.deepEqual((await names.allTextContents()).sort(), ['Butter', 'Pfeffer', 'Tomaten', 'Zwiebeln'])
      )

      proxy.intercept()
      await expectOutboxDrained(page)
      assert.deepEqual(await describeRows(list), [
        '1 Pfeffer',
        '100 g Butter (+ 2 EL)',
        '2 Dosen Tomaten',
        '3 Zwiebeln'
      ])
      assert.deepEqual((await getRecipes(list))[0]?.unchecked, ['500 ml Wasser', 'Salz'])
    })
  }

  test('the seasonings of one line of a linked recipe are chosen apart', async t => {
    const list = await createTestList(await createTestUser(t, site))
    const page = await openIsolatedPage(t, site, { as: list.user, locale: 'en-GB' })
    await openListAndAwaitEventStream(page, `${list.base}/`)
    const recipeIngredient = ['3 garlic cloves (, minced)', 'salt and pepper', '1 cup water']
    await locateField(page).fill(recipeSite.serveRecipe({ name: 'Soup', recipeIngredient }))
    await page.getByRole('button', { name: 'Get the ingredients' }).click()
    await eventually(async () => assert.deepEqual(await listChecks(page), [true, false, false, false]))
    await locateBoxes(page).nth(2).check()
    await pressAdd(page)
    await eventually(async () => assert.deepEqual(await describeRows(list), ['1 pepper', '3 cloves garlic']))
    assert.deepEqual((await getRecipes(list))[0]?.unchecked, ['1 cup water'])
  })
})
