import assert from 'node:assert/strict'
import { before, describe, test } from 'node:test'
import { getTranslatorForLanguage, SUPPORTED_LANGUAGES } from '../../src/i18n/index.ts'
import { startTestOpenIdProvider, type TestOpenIdProvider } from '../helper/openid.ts'
import {
  createSignedInClient,
  createSuiteCleanupScope,
  eventually,
  generateAccountDetails,
  reserveFreePort,
  setUpSuiteSite,
  type TestEnvVariables
} from '../helper.ts'
import { findAxeViolations, findOverflowingElements, findSmallTapTargets } from './accessibility.ts'
import { logOutInBrowser } from './account-forms.ts'
import { BROWSER_SUITE_OPTIONS, openIsolatedPage, translateToPortuguese } from './browser.ts'
import { locateQuickEntryField } from './list-page.ts'

const name = 'Escola'

describe('OpenID login in a browser', BROWSER_SUITE_OPTIONS, () => {
  const env: TestEnvVariables = {}
  const scope = createSuiteCleanupScope()
  let provider: TestOpenIdProvider
  before(async () => {
    const port = await reserveFreePort()
    provider = await startTestOpenIdProvider(scope, `http://127.0.0.1:${port}`)
    Object.assign(env, provider.env, { PORT: String(port) })
  })
  const site = setUpSuiteSite('sqlite', { chromium: true, env })

  for (const language of SUPPORTED_LANGUAGES) {
    for (const javaScriptEnabled of [true, false]) {
      test(`signs up, returns to the requested page and sets a password (${language}, ${javaScriptEnabled ? 'with' : 'without'} JavaScript)`, async t => {
        const translate = getTranslatorForLanguage(language)
        const { email } = generateAccountDetails()
        provider.add(email, { email, email_verified: true, name: 'Ana' })
        const settings = { javaScriptEnabled, locale: language, viewport: { width: 360, height: 740 } }
        const page = await openIsolatedPage(t, site, { ...settings, externalOrigin: provider.issuer })
        await page.goto('/listas/')
        const link = page.getByRole('link', { name: translate('openid.enter', { name }) })
        await link.waitFor()
        const assertAccessible = async () => {
          assert.deepEqual([await findSmallTapTargets(page), await findOverflowingElements(page)], [[], []])
          if (javaScriptEnabled) assert.deepEqual(await findAxeViolations(page), [])
        }
        await assertAccessible()

        await link.click()
        await page.getByRole('button', { name: 'Cancel' }).click()
        await page.getByText(translate('openid.cancelled', { name })).waitFor()
        await link.click()
        await page.getByLabel('User').fill(email)
        await page.getByRole('button', { name: 'Continue' }).click()
        await page.getByText(translate('flash.signedUp', { name: 'Ana' })).waitFor()
        assert.equal(new URL(page.url()).pathname, '/listas/')

        await page.goto('/conta')
        await page.getByRole('link', { name: translate('openid.enter', { name }) }).click()
        await page.getByRole('link', { name: translate('openid.enterAgain', { name }) }).click()
        await page.getByLabel('User').fill(email)
        await page.getByRole('button', { name: 'Continue' }).click()
        await page.getByLabel(translate('label.newPassword'), { exact: true }).fill('uma frase nova e comprida')
        await page.getByLabel(translate('label.repeatPassword'), { exact: true }).fill('uma frase nova e comprida')
        await assertAccessible()
        await page.getByRole('button', { name: translate('openid.choose.submit') }).click()
        await page.getByText(translate('flash.passwordChosen')).waitFor()
      })
    }
  }

  test("asks for an existing account's password before linking it, on a page that fits a phone", async t => {
    const { account } = await createSignedInClient(t, site.server)
    const { email, password } = account
    provider.add(email, { email, email_verified: true })
    const page = await openIsolatedPage(t, site, {
      viewport: { width: 360, height: 740 },
      externalOrigin: provider.issuer
    })
    await page.goto('/login/openid')
    await page.getByLabel('User').fill(email)
    await page.getByRole('button', { name: 'Continue' }).click()
    const button = page.getByRole('button', { name: translateToPortuguese('openid.join.submit') })
    await button.click()
    await page.locator('[aria-invalid]').waitFor()
    assert.deepEqual(
      [await findSmallTapTargets(page), await findOverflowingElements(page), await findAxeViolations(page)],
      [[], [], []]
    )
    await page.getByLabel(translateToPortuguese('label.confirmPassword')).fill(password)
    await button.click()
    await page.getByText(translateToPortuguese('flash.openidJoined', { name })).waitFor()
  })

  test("the shared-computer checkbox applies to the provider's button, without JavaScript", async t => {
    const { email } = generateAccountDetails()
    provider.add(email, { email, email_verified: true })
    const page = await openIsolatedPage(t, site, { javaScriptEnabled: false, externalOrigin: provider.issuer })
    await page.goto('/login')
    await page.getByLabel(translateToPortuguese('login.shared')).check()
    await page.getByRole('link', { name: translateToPortuguese('openid.enter', { name }) }).click()
    await page.getByLabel('User').fill(email)
    await page.getByRole('button', { name: 'Continue' }).click()
    await locateQuickEntryField(page).waitFor()
    const cookies = await page.context().cookies(site.server.url)
    assert.deepEqual(
      cookies.filter(({ expires }) => expires !== -1),
      []
    )
  })

  test('asks for a missing e-mail address on an accessible page that fits a phone', async t => {
    const page = await openIsolatedPage(t, site, {
      viewport: { width: 360, height: 740 },
      externalOrigin: provider.issuer
    })
    await page.goto('/login/openid')
    await page.getByLabel('User').fill(provider.add('rui', { name: 'Rui' }))
    await page.getByRole('button', { name: 'Continue' }).click()
    await page.getByLabel(translateToPortuguese('label.email')).fill(generateAccountDetails().email)
    assert.deepEqual(
      [await findSmallTapTargets(page), await findOverflowingElements(page), await findAxeViolations(page)],
      [[], [], []]
    )
    await page.getByRole('button', { name: translateToPortuguese('signup.title') }).click()
    await page.getByText(translateToPortuguese('flash.signedUp', { name: 'Rui' })).waitFor()
  })

  test("works with the service worker active, and reuses the provider's session for a second login", async t => {
    const { email } = generateAccountDetails()
    provider.add(email, { email, email_verified: true, name: 'Ana' })
    const page = await openIsolatedPage(t, site, { serviceWorkers: 'allow', externalOrigin: provider.issuer })
    await page.goto('/login/openid')
    await page.getByLabel('User').fill(email)
    await page.getByRole('button', { name: 'Continue' }).click()
    await locateQuickEntryField(page).waitFor()
    await eventually(async () => assert.ok(await page.evaluate('navigator.serviceWorker.controller !== null')))
    await logOutInBrowser(page)
    await page.goto('/carrinho/')
    await page.getByRole('link', { name: translateToPortuguese('openid.enter', { name }) }).click()
    await locateQuickEntryField(page).waitFor()
  })
})
