// Checks of focus, announcements, contrast and layout.

import assert from 'node:assert/strict'
import { AxeBuilder } from '@axe-core/playwright'
import type { Locator, Page } from 'playwright-core'
import { eventually } from '../helper.ts'

export const expectFocus = (element: Locator): Promise<void> =>
  eventually(async () =>
    assert.ok(await element.evaluate(node => node === node.ownerDocument.activeElement), `no focus on ${element}`)
  )

/** Returns the text that a screen reader reads after an element's name. */
export async function readDescription(element: Locator): Promise<string> {
  const ids = (await element.getAttribute('aria-describedby'))?.trim().split(' ') ?? []
  const texts = await Promise.all(ids.map(id => element.page().locator(`#${id}`).innerText()))
  return texts.join(' ')
}

/**
 * Records every text that a live region announces from now on, since each replaces the last. Returns a function that
 * reads them.
 */
export async function recordLiveRegionTexts(page: Page, selector: string): Promise<() => Promise<string>> {
  const recorded = await page.locator(selector).evaluateHandle(element => {
    const texts: string[] = []
    const record = () => texts.push(element.textContent ?? '')
    const observer = new element.ownerDocument.defaultView.MutationObserver(record)
    observer.observe(element, { childList: true, characterData: true, subtree: true })
    return texts
  })
  return async () => (await recorded.jsonValue()).join('\n')
}

/**
 * Returns axe's accessibility violations, one line each. `colours` runs only the colour rules, since nothing else
 * differs in dark mode.
 */
export async function findAxeViolations(
  page: Page,
  ruleSet: 'everything' | 'colours' = 'everything'
): Promise<string[]> {
  await page.waitForLoadState()
  // Wait for animations to finish, so that intermediate colours are not checked.
  await page.evaluate(`Promise.all(document.getAnimations()
    .filter(({ effect }) => effect.getComputedTiming().endTime < Infinity)
    .map(({ finished }) => finished.catch(() => undefined))).then(() => undefined)`)
  // Skip the details of passed rules, which take a third of the time.
  const axe = new AxeBuilder({ page }).setLegacyMode().options({ resultTypes: ['violations'] })
  const { violations } = await (ruleSet === 'colours' ? axe.withTags('cat.color') : axe).analyze()
  return violations.flatMap(({ id, nodes }) => nodes.map(node => `${id}: ${node.html} ${node.failureSummary ?? ''}`))
}

/**
 * Returns the buttons, fields and links that are smaller than 44 × 44 px. Links inside a sentence are exempt, as in
 * WCAG 2.5.8.
 */
export async function findSmallTapTargets(page: Page): Promise<string[]> {
  await page.waitForLoadState()
  return page.locator('a, button, select, input:not([type=hidden])').evaluateAll(elements =>
    elements
      .filter(element => element.checkVisibility({ visibilityProperty: true }))
      .filter(element => !element.matches('.skip, li a, p a:not(:only-child)'))
      .map(element => ({ element, box: element.getBoundingClientRect() }))
      .filter(({ box }) => box.width < 44 || box.height < 44)
      .map(({ element, box }) => `${Math.round(box.width)} × ${Math.round(box.height)}: ${element.outerHTML}`)
  )
}

/**
 * Returns the elements that overflow the viewport: on the left, where they cannot be scrolled to, or on the right,
 * causing horizontal scrolling.
 */
export async function findOverflowingElements(page: Page): Promise<string[]> {
  await page.waitForLoadState()
  return page.locator('html').evaluate(root => {
    const window = root.ownerDocument.defaultView
    const visible = [...root.querySelectorAll('body *')].filter(element =>
      element.checkVisibility({ visibilityProperty: true })
    )
    const boxes = visible.map(element => ({ element, box: element.getBoundingClientRect() }))
    const isWide = root.scrollWidth > window.innerWidth
    const overflowing = boxes.filter(
      ({ box }) => (box.left < -1 && box.width > 1) || (isWide && box.right > window.innerWidth)
    )
    return [
      ...(isWide ? [`scrolls to ${root.scrollWidth}`] : []),
      ...overflowing.map(
        ({ element, box }) => `${Math.round(box.left)} to ${Math.round(box.right)}: ${element.outerHTML.slice(0, 80)}`
      )
    ]
  })
}

/**
 * Returns the matching elements whose centre is covered by another element. Elements outside the viewport are ignored.
 */
export const findCoveredElements = (page: Page, selector: string): Promise<string[]> =>
  page.locator(selector).evaluateAll(elements =>
    elements.flatMap(element => {
      const { innerWidth, innerHeight } = element.ownerDocument.defaultView
      const { left, top, width, height } = element.getBoundingClientRect()
      const [x, y] = [left + width / 2, top + height / 2]
      if (!element.checkVisibility() || x < 0 || y < 0 || x >= innerWidth || y >= innerHeight) return []
      const hit = element.ownerDocument.elementFromPoint(x, y)
      return element.contains(hit) ? [] : [`${element.outerHTML.slice(0, 80)} is under ${hit?.outerHTML.slice(0, 80)}`]
    })
  )

/** Sets the browser's default font size, in per cent. It also affects the widths in the style sheets. */
export async function setBrowserFontSize(page: Page, percent: number): Promise<void> {
  const devtools = await page.context().newCDPSession(page)
  const size = Math.round((16 * percent) / 100)
  await devtools.send('Page.setFontSizes', { fontSizes: { standard: size, fixed: size } })
}

/** Returns the words and numbers that are split across lines. Longer words than `maxLength` may not fit any line. */
export const findBrokenWords = (page: Page, maxLength = 13): Promise<string[]> =>
  page.locator('body *:not(textarea, code, code *)').evaluateAll(
    (elements, limit) =>
      elements
        .filter(element => element.checkVisibility() && !element.closest('.unseen, [inert]'))
        .flatMap(element => [...element.childNodes].filter(node => node.nodeType === node.TEXT_NODE))
        .flatMap(node =>
          [...node.data.matchAll(/\p{L}+|\d+(?:[.,]\d+)*/gu)].flatMap(({ 0: word, index }) => {
            const range = node.ownerDocument.createRange()
            range.setStart(node, index)
            range.setEnd(node, index + word.length)
            const lines = new Set([...range.getClientRects()].map(({ top }) => Math.round(top)))
            // An e-mail address or a URL has to break somewhere.
            const isBroken = lines.size > 1 && word.length <= limit && !/\S[@/]\S{6}/.test(node.data)
            return isBroken ? `${word} in ${node.parentElement.cloneNode().outerHTML}` : []
          })
        ),
    maxLength
  )
