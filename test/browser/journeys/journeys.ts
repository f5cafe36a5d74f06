// The main journeys of a shopper, written once for all engines. Each stays in one tab, because faults of the
// back/forward cache show only there.

import assert from 'node:assert/strict'
import { describe, type TestContext, test } from 'node:test'
import { createSelfSignedCertificate } from '../../helper/certificates.ts'
import { startInterceptingHttpProxy } from '../../helper/http-proxy.ts'
import {
  createInvitationLinkViaForm,
  createTempFolder,
  generateAccountDetails,
  setUpSuiteSite,
  TestClient
} from '../../helper.ts'
import { expectItemsOnServer } from '../list-page.ts'
import { dropAllRequests } from '../outbox.ts'
import { WebDriverShopper } from './shopper.ts'
import { type BrowserEngine, skipWithoutEngine, startWebDriverSession } from './webdriver.ts'

export function defineJourneys(engine: BrowserEngine, scheme: 'HTTP' | 'HTTPS'): void {
  describe(`${engine} over ${scheme}`, { skip: skipWithoutEngine(engine) ?? false }, () => {
    const site = setUpSuiteSite('sqlite', { server: 'own-process' })

    /** Signs up in a new browser, and adds the items. `client` sees the same account's data on the server. */
    async function startShopping(t: TestContext, names: string[]) {
      const tls = scheme === 'HTTPS' ? await createSelfSignedCertificate(await createTempFolder(t)) : undefined
      const proxy = await startInterceptingHttpProxy(t, site.server.port, tls?.pem)
      const startBrowser = async () => new WebDriverShopper(await startWebDriverSession(t, engine), proxy.url)
      const ana = await startBrowser()
      const account = generateAccountDetails()
      await ana.open('/signup')
      await ana.signUp(account)
      for (const [index, name] of names.entries()) {
        await ana.add(name)
        await ana.expectRows(names.slice(0, index + 1).map(added => `1 ${added}`))
      }
      const client = new TestClient(t, site.server)
      await client.login(account)

      /** Waits until the server and these shoppers' pages have exactly these items, and no page shows a notice. */
      const expectList = async (rows: string[], shoppers = [ana]) => {
        await expectItemsOnServer(client, rows)
        for (const shopper of shoppers) {
          await shopper.expectRows(rows)
          await shopper.expectText('#questions', /^$/)
        }
      }
      return { ana, client, proxy, startBrowser, expectList }
    }

    test('a user signs up, adds, ticks, edits and undoes', async t => {
      const { ana, expectList } = await startShopping(t, ['leite', 'sal'])
      await ana.tick('leite')
      await expectList(['✓ 1 leite', '1 sal'])
      await ana.rename('sal', 'sal grosso')
      await expectList(['✓ 1 leite', '1 sal grosso'])
      await ana.click('toast-region .undo')
      await expectList(['✓ 1 leite', '1 sal'])
    })

    test('the list’s name is shown whole on a phone, and a tile adds a product and takes it back', async t => {
      const { ana, expectList } = await startShopping(t, ['sal'])
      for (const language of ['en', 'es', 'pt']) {
        await ana.chooseLanguage(language)
        const { needed, shown } = await ana.measureListNameOnPhone()
        assert.ok(needed > 0 && needed <= shown, `${language}: ${shown} of ${needed} pixels`)
      }
      await ana.click('.quick .open-tiles')
      await ana.click('.tile[value="bananas"]')
      await expectList(['1 sal', '1 bananas'])
      await ana.click('.tile[value="bananas"]')
      await expectList(['1 sal'])
    })

    test('a shared recipe is previewed, and only its checked ingredients are added', async t => {
      const { ana, expectList } = await startShopping(t, ['leite'])
      await ana.open(
        `/receber?${new URLSearchParams({ text: 'Bolo\nRende 8 porções\nIngredientes\nleite\n3 ovos\ncanela' })}`
      )
      await ana.expectText('entry-preview', /ovos/)
      await ana.click('entry-preview li:last-child input')
      await ana.click('#quick .send')
      await expectList(['1 leite', '3 ovos'])
    })

    test('changes are saved after leaving the list and returning, by a link and by Back', async t => {
      const { ana, expectList } = await startShopping(t, ['leite', 'sal'])
      const leave = async () => {
        await ana.click('h1 a')
        await ana.click('.switcher a[href$="/listas/"]')
        await ana.find('nav a[href="/listas/"][aria-current]')
      }
      await leave()
      await ana.click('main a[href="/carrinho/"]')
      await ana.tick('leite')
      await ana.add('ovos')
      await expectList(['✓ 1 leite', '1 sal', '1 ovos'])

      await leave()
      await ana.driver.navigate().back()
      await ana.tick('sal')
      await ana.add('arroz')
      await expectList(['✓ 1 leite', '✓ 1 sal', '1 ovos', '1 arroz'])
    })

    test('a tick in the instant before leaving the list is stored, and sent by the next page', async t => {
      const { ana, proxy, expectList } = await startShopping(t, ['leite'])
      proxy.intercept(({ method }) => (method === 'POST' ? 'drop' : undefined))
      await ana.driver.executeScript(
        `addEventListener('beforeunload', () => document.querySelector('#list li input').click())`
      )
      await ana.click('h1 a')
      await ana.click('.switcher a[href$="/listas/"]')
      await ana.find('nav a[href="/listas/"][aria-current]')
      proxy.intercept()
      await ana.click('main a[href="/carrinho/"]')
      await expectList(['✓ 1 leite'])
    })

    test('offline changes survive a reload, and are saved after reconnecting', async t => {
      const { ana, proxy, expectList } = await startShopping(t, ['leite', 'sal'])
      await ana.expectListCached()
      dropAllRequests(proxy)
      await ana.open('/listas/ultima')
      await ana.tick('leite')
      await ana.loadEntryParser()
      await ana.add('3 peras')
      await ana.expectText('outbox-state', /2/)
      await ana.reload()
      await ana.expectText('outbox-state', /2/)
      await ana.expectRows(['✓ 1 leite', '1 sal', '3 peras'])
      proxy.intercept()
      await expectList(['✓ 1 leite', '1 sal', '3 peras'])
    })

    test("two users see each other's changes, and a guest's tick", async t => {
      const { ana, client, startBrowser, expectList } = await startShopping(t, ['leite', 'sal'])
      const rui = await startBrowser()
      await rui.open(await createInvitationLinkViaForm(client))
      await rui.click('main a[href^="/signup"]')
      await rui.signUp({ ...generateAccountDetails(), name: 'Rui' })
      await rui.click('form[action^="/convite/"] button')
      await rui.tick('leite')
      await expectList(['✓ 1 leite', '1 sal'], [ana, rui])
      await ana.add('ovos')
      await expectList(['✓ 1 leite', '1 sal', '1 ovos'], [ana, rui])

      const guest = await startBrowser()
      const link = await createInvitationLinkViaForm(client, { guest: '1' })
      for (const path of [link, '/', link]) await guest.open(path)
      await guest.tick('sal')
      await expectList(['✓ 1 leite', '✓ 1 sal', '1 ovos'], [ana, rui, guest])
    })
  })
}
