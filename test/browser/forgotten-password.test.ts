import assert from 'node:assert/strict'
import { before, describe, test } from 'node:test'
import { getTranslatorForLanguage, SUPPORTED_LANGUAGES } from '../../src/i18n/index.ts'
import { createTestSmtpServer, makeMailRetriesDue, type TestSmtpServer } from '../helper/mailbox.ts'
import { createSuiteCleanupScope, eventually, setUpSuiteSite, TestClient, type TestEnvVariables } from '../helper.ts'
import { findAxeViolations, findOverflowingElements, findSmallTapTargets } from './accessibility.ts'
import { BROWSER_SUITE_OPTIONS, openIsolatedPage } from './browser.ts'

const NEW_PASSWORD = 'uma frase nova e comprida'

describe('password reset in a browser', { ...BROWSER_SUITE_OPTIONS, concurrency: 1 }, () => {
  const env: TestEnvVariables = {}
  const scope = createSuiteCleanupScope()
  let mailbox: TestSmtpServer
  before(async () => {
    mailbox = await createTestSmtpServer()
    Object.assign(env, mailbox.env)
  })
  const site = setUpSuiteSite('sqlite', { chromium: true, env })

  for (const language of SUPPORTED_LANGUAGES) {
    test(`resets the password through a mailed link when the mail server is down at first (${language})`, async t => {
      const translate = getTranslatorForLanguage(language)
      const { email } = await new TestClient(t, site.server).signup()
      const page = await openIsolatedPage(t, site, { locale: language, viewport: { width: 360, height: 740 } })
      const assertAccessible = async () => {
        assert.deepEqual([await findSmallTapTargets(page), await findOverflowingElements(page)], [[], []])
        assert.deepEqual(await findAxeViolations(page), [])
      }

      await mailbox.close()
      await page.goto('/login')
      await assertAccessible()
      await page.getByRole('link', { name: translate('forgotten.title') }).click()
      await page.getByLabel(translate('label.email')).fill(email)
      await assertAccessible()
      await page.getByRole('button', { name: translate('forgotten.submit') }).click()
      await page.getByText(translate('forgotten.sent.text')).waitFor()
      await assertAccessible()

      await eventually(async () => {
        const [mail] = await site.database.query('select tries from mails')
        assert.ok(Number(mail?.tries) > 0)
      })
      await mailbox.open(scope)
      await makeMailRetriesDue(site.database)
      const link = await mailbox.waitForResetLink(email)
      const [mail] = await mailbox.waitForMails(email)
      assert.equal(mail?.headers.get('subject'), translate('mail.reset.subject'))

      await page.goto(link)
      await page.getByLabel(translate('label.newPassword'), { exact: true }).fill(NEW_PASSWORD)
      await page.getByLabel(translate('label.repeatPassword'), { exact: true }).fill(NEW_PASSWORD)
      await assertAccessible()
      await page.getByRole('button', { name: translate('reset.submit') }).click()
      await page.getByText(translate('flash.passwordReset')).waitFor()
      await page.getByLabel(translate('label.email')).fill(email)
      await page.getByLabel(translate('label.password'), { exact: true }).fill(NEW_PASSWORD)
      await page.getByRole('button', { name: translate('nav.login') }).click()
      await page.getByLabel(translate('quick.label'), { exact: true }).waitFor()

      await page.goto('/conta?abrir=password')
      await assertAccessible()

      // A used link returns 410, which the browser would log as a page error, so use an HTTP client.
      const secondClient = new TestClient(t, site.server)
      assert.equal((await secondClient.get(link, { 'accept-language': language })).status, 410)
      assert.ok(secondClient.page.includes(translate('linkClosed.title')))
    })
  }
})
