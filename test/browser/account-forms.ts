// Signs up, logs in and logs out through the pages.

import type { Page } from 'playwright-core'
import type { TestAccountDetails } from '../helper.ts'
import { translateToPortuguese } from './browser.ts'

/** Fills in and submits the sign-up form on the current page. */
export async function submitSignupForm(page: Page, { name, email, password }: TestAccountDetails): Promise<void> {
  await page.getByLabel(translateToPortuguese('label.name')).fill(name)
  await page.getByLabel(translateToPortuguese('label.email')).fill(email)
  await page.getByLabel(translateToPortuguese('label.password')).fill(password)
  await page.getByRole('button', { name: translateToPortuguese('signup.title') }).click()
}

export async function signUpInBrowser(page: Page, account: TestAccountDetails): Promise<void> {
  await page.goto('/signup')
  await submitSignupForm(page, account)
}

interface Credentials {
  email: string
  password: string
}

/** Fills in and submits the login form on the current page. */
export async function submitLoginForm(page: Page, { email, password }: Credentials): Promise<void> {
  await page.getByLabel(translateToPortuguese('label.email')).fill(email)
  await page.getByLabel(translateToPortuguese('label.password')).fill(password)
  await page
    .locator('main')
    .getByRole('button', { name: translateToPortuguese('nav.login') })
    .click()
}

export async function logInInBrowser(page: Page, credentials: Credentials): Promise<void> {
  await page.goto('/login')
  await submitLoginForm(page, credentials)
}

export async function clickLogOut(page: Page): Promise<void> {
  await page.goto('/conta')
  await page.getByRole('button', { name: translateToPortuguese('account.logout') }).click()
}

export async function logOutInBrowser(page: Page): Promise<void> {
  await clickLogOut(page)
  await page.waitForURL('**/')
}

/**
 * Clears the cookies, like a browser restart. It leaves the page first, which would otherwise notice and go to the
 * login page.
 */
export async function clearBrowserCookies(page: Page): Promise<void> {
  await page.goto('about:blank')
  await page.context().clearCookies()
}

/** Waits for the login page with the notice that unsent changes have been kept. */
export async function expectLoginWithPendingChanges(page: Page): Promise<void> {
  await page.waitForURL('**/login?kept=1&next=*')
  await page.getByText(translateToPortuguese('login.kept')).waitFor()
}
