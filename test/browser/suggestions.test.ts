import { describe, test } from 'node:test'
import { generateAccountDetails, setUpSuiteSite } from '../helper.ts'
import { expectFocus } from './accessibility.ts'
import { BROWSER_SUITE_OPTIONS, openIsolatedPage, translateToPortuguese } from './browser.ts'

describe('suggested e-mail addresses', BROWSER_SUITE_OPTIONS, () => {
  const site = setUpSuiteSite('sqlite', { chromium: true })

  test('the sign-up form suggests a correction for an e-mail typo, and accepting it submits with the typed password', async t => {
    const page = await openIsolatedPage(t, site)
    const account = generateAccountDetails()
    const email = `${account.email.split('@')[0]}@gmail`
    await page.goto('/signup')
    await page.getByLabel(translateToPortuguese('label.name')).fill(account.name)
    await page.getByLabel(translateToPortuguese('label.email')).fill(email)
    await page.getByLabel(translateToPortuguese('label.password')).fill(account.password)
    await page.getByRole('button', { name: translateToPortuguese('signup.title') }).click()
    const correctionButton = page.getByRole('button', {
      name: translateToPortuguese('email.use', { email: `${email}.com` })
    })
    await expectFocus(correctionButton)
    await correctionButton.click()
    await page.waitForURL('**/carrinho/')
    await page.goto('/conta')
    await page.getByText(`${email}.com`).first().waitFor()
  })
})
