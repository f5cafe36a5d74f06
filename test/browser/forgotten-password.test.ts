import assert from 'node:assert/strict'
import { before, describe, test } from 'node:test'
import { languages, translator } from '../../src/i18n/index.ts'
import { type Mailbox, newMailbox, skipRetryWait } from '../helper/mailbox.ts'
import { Client, type Env, eventually, suiteScope } from '../helper.ts'
import { axeFindings, browserSite, openPage, outgrownElements, smallTargets, suiteOptions } from './browser.ts'

const NEXT = 'uma frase nova e comprida'

describe('a forgotten password', { ...suiteOptions, concurrency: 1 }, () => {
  const env: Env = {}
  const scope = suiteScope()
  let mailbox: Mailbox
  before(async () => {
    mailbox = await newMailbox()
    Object.assign(env, mailbox.env)
  })
  const site = browserSite(env)

  for (const language of languages) {
    test(`is replaced by way of a mail, whose server was away at first, in ${language}`, async t => {
      const say = translator(language)
      const { email } = await new Client(t, site.server).signup()
      const page = await openPage(t, site, { locale: language, viewport: { width: 360, height: 740 } })
      const looksRight = async () => {
        assert.deepEqual([await smallTargets(page), await outgrownElements(page)], [[], []])
        assert.deepEqual(await axeFindings(page), [])
      }

      await mailbox.close()
      await page.goto('/login')
      await looksRight()
      await page.getByRole('link', { name: say('forgotten.title') }).click()
      await page.getByLabel(say('label.email')).fill(email)
      await looksRight()
      await page.getByRole('button', { name: say('forgotten.submit') }).click()
      await page.getByText(say('forgotten.sent.text')).waitFor()
      await looksRight()

      await eventually(async () => {
        const [mail] = await site.database.query('select tries from mails')
        assert.ok(Number(mail?.tries) > 0)
      })
      await mailbox.open(scope)
      await skipRetryWait(site.database)
      const link = await mailbox.resetLink(email)
      const [mail] = await mailbox.to(email)
      assert.equal(mail?.headers.get('subject'), say('mail.reset.subject'))

      await page.goto(link)
      await page.getByLabel(say('label.newPassword'), { exact: true }).fill(NEXT)
      await page.getByLabel(say('label.repeatPassword'), { exact: true }).fill(NEXT)
      await looksRight()
      await page.getByRole('button', { name: say('reset.submit') }).click()
      await page.getByText(say('flash.passwordReset')).waitFor()
      await page.getByLabel(say('label.email')).fill(email)
      await page.getByLabel(say('label.password'), { exact: true }).fill(NEXT)
      await page.getByRole('button', { name: say('nav.login') }).click()
      await page.getByLabel(say('quick.label'), { exact: true }).waitFor()

      await page.goto('/conta?abrir=password')
      await looksRight()

      // The answer to a link that was used is a 410, which the browser would log as an error of the page.
      const again = new Client(t, site.server)
      assert.equal((await again.get(link, { 'accept-language': language })).status, 410)
      assert.ok(again.page.includes(say('linkClosed.title')))
    })
  }
})
