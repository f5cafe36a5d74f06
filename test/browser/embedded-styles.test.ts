import assert from 'node:assert/strict'
import { describe, test } from 'node:test'
import type { Page } from 'playwright-core'
import { setUpSuiteSite } from '../helper.ts'
import { BROWSER_SUITE_OPTIONS } from './browser.ts'
import { openFamilyList, SHORT_LIST } from './family.ts'
import { locateQuantityButton, locateQuickEntryField, openRowEditor } from './list-page.ts'

/** Returns the selectors that match on the page, and whose rules it has not loaded. */
const findMissingRules = (page: Page) =>
  page.evaluate(`(async () => {
    const embedded = document.querySelector('style[data-href]')
    const complete = new CSSStyleSheet()
    complete.replaceSync(await (await fetch(embedded.dataset.href)).text())
    const listRules = parent => [...(parent.cssRules ?? [])].flatMap(rule => (rule.selectorText ? rule : listRules(rule)))
    const known = new Set([...document.styleSheets].flatMap(listRules).map(rule => rule.cssText))
    return listRules(complete)
      .filter(rule => !known.has(rule.cssText))
      .map(rule => rule.selectorText)
      .filter(selector => document.querySelector(selector.replace(/::(before|after)/g, '')))
  })()`)

/** By the selector of what each opens. */
const OPENERS: Record<string, (page: Page) => Promise<unknown>> = {
  '.editor': page => openRowEditor(page, 'arroz'),
  '.shop-picker': async page => {
    await locateQuantityButton(page, 'arroz').click()
    await page.locator('.pick-shop').click()
  },
  '.switcher ul': page => page.locator('.bar h1 a').click(),
  '#tiles': page => page.locator('.open-tiles').click(),
  '.understood': page => locateQuickEntryField(page).fill('2 kg maçãs @Lidl'),
  'entry-preview li': page => locateQuickEntryField(page).fill('Festa:\n6 ovos 2 €\nleite'),
  'entry-preview details': page => locateQuickEntryField(page).fill('Artigo\tQuantidade\nsal\t2\nmel\t3'),
  'toast-region .undo': page => page.locator('.clear').click()
}

describe('the styles of a list’s first visit', BROWSER_SUITE_OPTIONS, () => {
  const site = setUpSuiteSite('sqlite', { chromium: true })

  test('cover everything that opens on its page, and leave out other pages', async t => {
    const { page, rui } = await openFamilyList(t, site, [...SHORT_LIST, 'sardinhas 4 € @Mercado'])
    assert.doesNotMatch(String(await page.locator('style').textContent()), /\.sessions/)
    await rui.tick('café')
    for (const [selector, open] of Object.entries(OPENERS)) {
      await page.goto('/carrinho/')
      await open(page)
      await page.locator(selector).first().waitFor()
      assert.deepEqual(await findMissingRules(page), [], selector)
    }
  })
})
