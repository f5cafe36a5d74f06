import assert from 'node:assert/strict'
import { before, describe, test } from 'node:test'
import { languages, translator } from '../../src/i18n/index.ts'
import { type OpenIdProvider, startOpenIdProvider } from '../helper/openid.ts'
import { type Env, eventually, freePort, newAccount, signedIn, suiteScope } from '../helper.ts'
import {
  axeFindings,
  browserSite,
  logOut,
  openPage,
  outgrownElements,
  quickField,
  say,
  smallTargets,
  suiteOptions
} from './browser.ts'

const name = 'Escola'

describe('signing in at a provider', suiteOptions, () => {
  const env: Env = {}
  const scope = suiteScope()
  let provider: OpenIdProvider
  before(async () => {
    const port = await freePort()
    provider = await startOpenIdProvider(scope, `http://127.0.0.1:${port}`)
    Object.assign(env, provider.env, { PORT: String(port) })
  })
  const site = browserSite(env)

  for (const language of languages) {
    for (const javaScriptEnabled of [true, false]) {
      test(`opens the page that was asked for, in ${language}, ${javaScriptEnabled ? 'with' : 'without'} scripts`, async t => {
        const say = translator(language)
        const { email } = newAccount()
        provider.add(email, { email, email_verified: true, name: 'Ana' })
        const settings = { javaScriptEnabled, locale: language, viewport: { width: 360, height: 740 } }
        const page = await openPage(t, site, { ...settings, visits: provider.issuer })
        await page.goto('/listas/')
        const link = page.getByRole('link', { name: say('openid.enter', { name }) })
        await link.waitFor()
        const looksRight = async () => {
          assert.deepEqual([await smallTargets(page), await outgrownElements(page)], [[], []])
          if (javaScriptEnabled) assert.deepEqual(await axeFindings(page), [])
        }
        await looksRight()

        await link.click()
        await page.getByRole('button', { name: 'Cancel' }).click()
        await page.getByText(say('openid.cancelled', { name })).waitFor()
        await link.click()
        await page.getByLabel('User').fill(email)
        await page.getByRole('button', { name: 'Continue' }).click()
        await page.getByText(say('flash.signedUp', { name: 'Ana' })).waitFor()
        assert.equal(new URL(page.url()).pathname, '/listas/')

        await page.goto('/conta')
        await page.getByRole('link', { name: say('openid.enter', { name }) }).click()
        await page.getByRole('link', { name: say('openid.enterAgain', { name }) }).click()
        await page.getByLabel('User').fill(email)
        await page.getByRole('button', { name: 'Continue' }).click()
        await page.getByLabel(say('label.newPassword'), { exact: true }).fill('uma frase nova e comprida')
        await page.getByLabel(say('label.repeatPassword'), { exact: true }).fill('uma frase nova e comprida')
        await looksRight()
        await page.getByRole('button', { name: say('openid.choose.submit') }).click()
        await page.getByText(say('flash.passwordChosen')).waitFor()
      })
    }
  }

  test('asks for the password of an account that is there, on a page that fits a phone', async t => {
    const { account } = await signedIn(t, site.server)
    const { email, password } = account
    provider.add(email, { email, email_verified: true })
    const page = await openPage(t, site, { viewport: { width: 360, height: 740 }, visits: provider.issuer })
    await page.goto('/login/openid')
    await page.getByLabel('User').fill(email)
    await page.getByRole('button', { name: 'Continue' }).click()
    const button = page.getByRole('button', { name: say('openid.join.submit') })
    await button.click()
    await page.locator('[aria-invalid]').waitFor()
    assert.deepEqual([await smallTargets(page), await outgrownElements(page), await axeFindings(page)], [[], [], []])
    await page.getByLabel(say('label.confirmPassword')).fill(password)
    await button.click()
    await page.getByText(say('flash.openidJoined', { name })).waitFor()
  })

  test('the shared-computer checkbox applies to the provider’s button, without scripts', async t => {
    const { email } = newAccount()
    provider.add(email, { email, email_verified: true })
    const page = await openPage(t, site, { javaScriptEnabled: false, visits: provider.issuer })
    await page.goto('/login')
    await page.getByLabel(say('login.shared')).check()
    await page.getByRole('link', { name: say('openid.enter', { name }) }).click()
    await page.getByLabel('User').fill(email)
    await page.getByRole('button', { name: 'Continue' }).click()
    await quickField(page).waitFor()
    const cookies = await page.context().cookies(site.server.url)
    assert.deepEqual(
      cookies.filter(({ expires }) => expires !== -1),
      []
    )
  })

  test('asks for a missing e-mail address on an accessible page that fits a phone', async t => {
    const page = await openPage(t, site, { viewport: { width: 360, height: 740 }, visits: provider.issuer })
    await page.goto('/login/openid')
    await page.getByLabel('User').fill(provider.add('rui', { name: 'Rui' }))
    await page.getByRole('button', { name: 'Continue' }).click()
    await page.getByLabel(say('label.email')).fill(newAccount().email)
    assert.deepEqual([await smallTargets(page), await outgrownElements(page), await axeFindings(page)], [[], [], []])
    await page.getByRole('button', { name: say('signup.title') }).click()
    await page.getByText(say('flash.signedUp', { name: 'Rui' })).waitFor()
  })

  test('works beside the worker that keeps lists, and asks nobody twice whom the provider knows still', async t => {
    const { email } = newAccount()
    provider.add(email, { email, email_verified: true, name: 'Ana' })
    const page = await openPage(t, site, { serviceWorkers: 'allow', visits: provider.issuer })
    await page.goto('/login/openid')
    await page.getByLabel('User').fill(email)
    await page.getByRole('button', { name: 'Continue' }).click()
    await quickField(page).waitFor()
    await eventually(async () => assert.ok(await page.evaluate('navigator.serviceWorker.controller !== null')))
    await logOut(page)
    await page.goto('/carrinho/')
    await page.getByRole('link', { name: say('openid.enter', { name }) }).click()
    await quickField(page).waitFor()
  })
})
