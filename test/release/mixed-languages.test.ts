// Release 1.2 knows three languages, and serves beside this one during an upgrade.

import assert from 'node:assert/strict'
import { before, describe, test } from 'node:test'
import { getTranslatorForLanguage } from '../../src/i18n/index.ts'
import { BROWSER_SUITE_OPTIONS, openIsolatedPage } from '../browser/browser.ts'
import { locateItemCheckbox } from '../browser/list-page.ts'
import { startInterceptingHttpProxy } from '../helper/http-proxy.ts'
import { createTestSmtpServer, makeMailRetriesDue } from '../helper/mailbox.ts'
import { startTestPushService } from '../helper/push-service.ts'
import {
  createSharedTestList,
  createTestDatabase,
  createTestHousehold,
  createTestList,
  createTestUser,
  eventually,
  forEachEngine,
  installEarlierRelease,
  setUpSuiteSite,
  skipWithoutCommit,
  startTestServerProcess,
  TestClient
} from '../helper.ts'
import { RELEASE_1_2 } from './releases.ts'

const skip = skipWithoutCommit(RELEASE_1_2.commit) ?? false

forEachEngine('mails and notifications in a further language', engine => {
  for (const [sender, languages] of Object.entries({ 'release 1.2': ['en', 'pt'], 'this release': ['de', 'pt-BR'] })) {
    test(`are sent by ${sender}`, { skip }, async t => {
      const [database, smtp, push] = [
        await createTestDatabase(t, engine),
        await createTestSmtpServer(),
        await startTestPushService(t)
      ]
      const env = { ...database.env, ...smtp.env, ...push.env, DRAIN_MS: '0' }
      // The mail server is down, so the mails stay in the queue.
      const server = await startTestServerProcess(t, env)
      const users = await createTestHousehold(t, { database, server })
      const { rui } = await createSharedTestList(users)
      const devices = [await push.subscribe(users.ana, 'de'), await push.subscribe(users.ana, 'pt-BR')]
      for (const [{ account }, language] of [
        [users.ana, 'de'],
        [users.rui, 'pt-BR']
      ] as const) {
        const visitor = new TestClient(t, server)
        await visitor.get('/recuperar')
        await visitor.post('/recuperar', { email: account.email }, { 'accept-language': language })
      }
      await eventually(async () =>
        assert.equal((await database.query('select id from mails where tries > 0')).length, 2)
      )
      await server.stop()

      await smtp.open(t)
      await makeMailRetriesDue(database)
      const options = sender === 'release 1.2' ? { cli: await installEarlierRelease(RELEASE_1_2.commit) } : {}
      users.rui.moveTo(await startTestServerProcess(t, env, options))
      assert.equal((await users.rui.api.post(`${rui.apiPath}/announcements`, { kind: 'shopping' })).status, 202)
      for (const [index, { account }] of [users.ana, users.rui].entries()) {
        const [mail] = await smtp.waitForMails(account.email)
        const language = languages[index] ?? ''
        const translate = getTranslatorForLanguage(language)
        assert.equal(mail?.headers.get('subject'), translate('mail.reset.subject'))
        await devices[index]?.waitForRequests(1)
        const { body, lang } = devices[index]?.messages[0] ?? {}
        assert.deepEqual([body, lang], [translate('push.shopping', { who: 'Rui' }), language])
      }
    })
  }
})

describe('a German page', { skip: BROWSER_SUITE_OPTIONS.skip || skip }, () => {
  const site = setUpSuiteSite('sqlite', { chromium: true })
  let earlierPort = 0
  before(async () => {
    const cli = await installEarlierRelease(RELEASE_1_2.commit)
    earlierPort = (await startTestServerProcess(site.scope, site.database.env, { cli })).port
  })

  test('shows and saves decimals with the lazy scripts of release 1.2', async t => {
    const proxy = await startInterceptingHttpProxy(t, site.server.port)
    proxy.intercept(({ url = '' }) => {
      proxy.target = url.includes('/hints.') ? earlierPort : site.server.port
      return undefined
    })
    const list = await createTestList(await createTestUser(t, site))
    const page = await openIsolatedPage(t, site, {
      as: list.user,
      locale: 'de-DE',
      baseURL: proxy.url,
      blocksEventStream: true
    })
    await page.goto(`${list.base}/`)
    await page.locator('#quick textarea').fill('1,5 kg Äpfel')
    await page.locator('#quick').getByText('1.5 kg').waitFor()
    await page.keyboard.press('Enter')
    await locateItemCheckbox(page, 'Äpfel').waitFor()
    await eventually(async () => assert.equal((await list.getItem('Äpfel')).quantity, 1.5))
  })
})
