// While two releases serve side by side, a page of one can get its scripts and styles from the other.

import { before, describe, type TestContext, test } from 'node:test'
import { BROWSER_SUITE_OPTIONS, openIsolatedPage, openListAndAwaitEventStream } from '../browser/browser.ts'
import { clickItemAction, expectItemsOnServer, locateItemCheckbox } from '../browser/list-page.ts'
import { submitQuickEntry } from '../browser/outbox.ts'
import { startInterceptingHttpProxy } from '../helper/http-proxy.ts'
import {
  createInvitationLinkViaForm,
  createSignedInClient,
  installEarlierRelease,
  setUpSuiteSite,
  skipWithoutCommit,
  startTestServerProcess
} from '../helper.ts'
import { type EarlierRelease, RELEASE_1_0, RELEASE_1_1, RELEASE_1_2, RELEASE_1_3 } from './releases.ts'

function defineTests(release: EarlierRelease): void {
  const site = setUpSuiteSite('sqlite', { chromium: true })
  const ports = { old: 0, new: 0 }
  before(async () => {
    const cli = await installEarlierRelease(release.commit)
    ports.old = (await startTestServerProcess(site.scope, site.database.env, { cli })).port
    ports.new = site.server.port
  })

  const skip = release.hasFeaturesOf13 === true && 'this release has a script for every language'
  test('the new list page works as a plain form if the old release gets all requests for its scripts', {
    skip
  }, async t => {
    const proxy = await startInterceptingHttpProxy(t, ports.new)
    proxy.intercept(({ url = '' }) => {
      proxy.target = url.endsWith('.js') ? ports.old : ports.new
      return undefined
    })
    const client = await createSignedInClient(t, site.server)
    await client.addItem({ tipo: 'Leite' })
    // No release before 1.3 has a German script.
    const options = { baseURL: proxy.url, locale: 'de', allowsNetworkErrors: true, allowsMissingAssets: /\.js$/ }
    const page = await openIsolatedPage(t, site, { as: client, ...options })
    await page.goto('/carrinho/')
    await locateItemCheckbox(page, 'Leite').check()
    await page.locator('item-list:not(:defined) .save').click()
    await expectItemsOnServer(client, ['✓ 5 Leite'])
  })

  for (const [own, other] of [
    ['old', 'new'],
    ['new', 'old']
  ] as const) {
    /**
     * The other release serves the matching files. Writes go to the new release, which accepts those of both. So does the
     * second request for a language's main script, which the old release lacks.
     */
    const setUp = async (t: TestContext, files: RegExp) => {
      const proxy = await startInterceptingHttpProxy(t, ports[own])
      let mainScriptRequests = 0
      proxy.intercept(({ method, url = '' }) => {
        const isRetry = url.includes('/app.pt.') && ++mainScriptRequests > 1
        proxy.target = method === 'POST' || isRetry ? ports.new : ports[files.test(url) ? other : own]
        return undefined
      })
      const client = await createSignedInClient(t, site.server)
      for (const tipo of ['Leite', 'Ovos']) await client.addItem({ tipo })
      return { client, options: { baseURL: proxy.url, allowsNetworkErrors: true, allowsMissingAssets: /\/app\.pt\./ } }
    }

    for (const [part, files] of [
      ['main script', /\/app\./],
      ['lazy scripts', /\/(live|morph|hints)\./]
    ] as const) {
      test(`the ${own} list page saves changes and shows live updates with the ${other} ${part}`, async t => {
        const { client, options } = await setUp(t, files)
        const page = await openIsolatedPage(t, site, { as: client, ...options })
        await openListAndAwaitEventStream(page, '/carrinho/')
        await locateItemCheckbox(page, 'Leite').click()
        await clickItemAction(page, 'Ovos', 'list.more')
        await page.keyboard.press('Escape')
        await submitQuickEntry(page, '2 peras')
        await expectItemsOnServer(client, ['✓ 5 Leite', '6 Ovos', '2 peras'])
        await locateItemCheckbox(page, 'peras').waitFor()
        await client.addItem({ tipo: 'Chá' })
        await locateItemCheckbox(page, 'Chá').waitFor()
      })
    }

    for (const [part, files] of [
      ['script', /\/guest\./],
      ['styles', /\/main\./]
    ] as const) {
      test(`the ${own} guest page saves a tick and shows updates with the ${other} ${part}`, async t => {
        const { client, options } = await setUp(t, files)
        const page = await openIsolatedPage(t, site, options)
        await page.goto(await createInvitationLinkViaForm(client, { guest: '1' }))
        await locateItemCheckbox(page, 'Leite').check()
        // The script of release 1.0 does not save a tick by itself.
        const hasOldScript = (part === 'script' ? other : own) === 'old'
        if (hasOldScript && release === RELEASE_1_0) await page.locator('.saving button').click()
        await expectItemsOnServer(client, ['✓ 5 Leite', '5 Ovos'])
        await client.addItem({ tipo: 'Chá' })
        await locateItemCheckbox(page, 'Chá').waitFor()
      })
    }
  }
}

for (const release of [RELEASE_1_0, RELEASE_1_1, RELEASE_1_2, RELEASE_1_3]) {
  const skip = BROWSER_SUITE_OPTIONS.skip || (skipWithoutCommit(release.commit) ?? false)
  describe(`a page with files of both ${release.commit} and this release`, { ...BROWSER_SUITE_OPTIONS, skip }, () =>
    defineTests(release)
  )
}
