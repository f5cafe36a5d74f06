import assert from 'node:assert/strict'
import type { Page } from 'playwright-core'
import { eventually } from './timeouts.ts'

/**
 * Waits until an expression, or the promise that it returns, is truthy in the page. Playwright's `waitForFunction`
 * cannot do this: the Content Security Policy blocks its second evaluation of a string, and it accepts any promise.
 */
export async function waitForPageCondition(page: Page, expression: string): Promise<void> {
  await eventually(async () => assert.ok(await page.evaluate(expression), `Still false in the page: ${expression}`))
}
