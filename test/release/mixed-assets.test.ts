// While two releases serve side by side, a page of one can get its scripts, styles and responses from the other.

import assert from 'node:assert/strict'
import { randomUUID } from 'node:crypto'
import { readFile } from 'node:fs/promises'
import { dirname, join } from 'node:path'
import { before, describe, type TestContext, test } from 'node:test'
import {
  BROWSER_SUITE_OPTIONS,
  openIsolatedPage,
  openListAndAwaitEventStream,
  translateToPortuguese
} from '../browser/browser.ts'
import {
  clickItemAction,
  expectItemsOnServer,
  locateItemCheckbox,
  locateQuickEntryButton,
  locateQuickEntryField,
  openRowEditor
} from '../browser/list-page.ts'
import {
  clickButton,
  dropAllRequests,
  expectListCached,
  expectUnsentChangeCount,
  getPageAccountId,
  openCachedPage,
  submitQuickEntry,
  triggerBackgroundSync
} from '../browser/outbox.ts'
import { startInterceptingHttpProxy } from '../helper/http-proxy.ts'
import { setUpSuiteRecipeSite } from '../helper/recipe-site.ts'
import {
  createInvitationLinkViaForm,
  createSignedInClient,
  installEarlierRelease,
  sendTestRequest,
  setUpSuiteSite,
  skipWithoutCommit,
  startTestServerProcess
} from '../helper.ts'
import { RELEASE_1_4 } from './releases.ts'

/** Release 1.4 builds these for the pages of earlier releases. Its own pages never request them. */
const UNUSED_ASSETS = ['app.js', 'live.js', 'usual.js']

const skip = BROWSER_SUITE_OPTIONS.skip || (skipWithoutCommit(RELEASE_1_4.commit) ?? false)

describe('a page with files of both release 1.4 and this release', { ...BROWSER_SUITE_OPTIONS, skip }, () => {
  const env = {}
  const recipeSite = setUpSuiteRecipeSite(env)
  const site = setUpSuiteSite('sqlite', { chromium: true, env })
  const ports = { old: 0, new: 0 }
  let cli: string
  before(async () => {
    cli = await installEarlierRelease(RELEASE_1_4.commit)
    ports.old = (await startTestServerProcess(site.scope, { ...site.database.env, ...env }, { cli })).port
    ports.new = site.server.port
  })

  test('the new server has every asset that an old page can request', async () => {
    const manifest: Record<string, string> = JSON.parse(
      await readFile(join(dirname(cli), 'static/manifest.json'), 'utf8')
    )
    for (const [name, hashedName] of Object.entries(manifest)) {
      if (UNUSED_ASSETS.includes(name)) continue
      // With another hash, the test also holds for a file that has not changed yet.
      const path = `/static/${hashedName.replace(/\.\w{8}(?=\.\w+$)/, '.EARLIER1')}`
      assert.equal((await sendTestRequest(site.server.url + path)).status, 200, name)
    }
  })

  for (const [own, other] of [
    ['old', 'new'],
    ['new', 'old']
  ] as const) {
    /** The other release gets all writes, and the requests that match a pattern. Each pattern must match one. */
    async function setUp(t: TestContext, patterns: readonly RegExp[], pageOptions = {}) {
      const proxy = await startInterceptingHttpProxy(t, ports[own])
      const connect = () =>
        proxy.intercept(({ method, url = '' }) => {
          proxy.target = ports[method === 'POST' || patterns.some(pattern => pattern.test(url)) ? other : own]
          return undefined
        })
      connect()
      const client = await createSignedInClient(t, site.server)
      for (const tipo of ['Leite', 'Ovos']) await client.addItem({ tipo })
      const options = { as: client, baseURL: proxy.url, allowsNetworkErrors: true, ...pageOptions }
      const page = await openIsolatedPage(t, site, options)
      t.after(() => {
        for (const pattern of patterns) assert.match(proxy.requests.join('\n'), pattern)
      })
      return { client, page, proxy, connect }
    }

    for (const [part, patterns] of [
      ['main script', [/\/app\./]],
      ['lazy scripts', [/\/morph\./, /\/hints\./]]
    ] as const) {
      test(`the ${own} list page saves changes and shows live updates with the ${other} ${part}`, async t => {
        const { client, page } = await setUp(t, patterns)
        await openListAndAwaitEventStream(page, '/carrinho/')
        const editor = await openRowEditor(page, 'Ovos')
        await editor.locator('[name="quantity"]').fill('7')
        await clickButton(editor, 'Guardar')
        await clickItemAction(page, 'Ovos', 'list.more')
        await page.keyboard.press('Escape')
        await locateItemCheckbox(page, 'Leite').click()
        await submitQuickEntry(page, '2 peras')
        await expectItemsOnServer(client, ['✓ 5 Leite', '8 Ovos', '2 peras'])
        await locateItemCheckbox(page, 'peras').waitFor()
        await client.addItem({ tipo: 'Chá' })
        await locateItemCheckbox(page, 'Chá').waitFor()
      })
    }

    test(`the ${own} list page in German shows and saves decimals with the ${other} hints`, async t => {
      const { client, page } = await setUp(t, [/\/hints\./], { locale: 'de-DE' })
      await openListAndAwaitEventStream(page, '/carrinho/')
      await page.locator('#quick textarea').fill('1,5 kg Äpfel')
      await page.locator('#quick').getByText('1,5 kg').waitFor()
      await page.keyboard.press('Enter')
      await expectItemsOnServer(client, ['5 Leite', '5 Ovos', '2 Äpfel'])
    })

    test(`the ${own} list page adds a tile and opens the switcher with the ${other} scripts`, async t => {
      const { client, page } = await setUp(t, [/\/tiles\./, /\/switcher\./])
      await openListAndAwaitEventStream(page, '/carrinho/')
      await page.locator('.open-tiles').first().click()
      const sheet = page.getByRole('dialog')
      await sheet.locator('.tile[value="bananas"]').first().click()
      await clickButton(sheet, translateToPortuguese('tiles.done'))
      await expectItemsOnServer(client, ['5 Leite', '5 Ovos', '1 bananas'])
      await page.locator('.bar h1 a').click()
      await page.locator('.switcher [aria-current]').waitFor()
    })

    test(`the ${own} print page has its button with the ${other} script`, async t => {
      const { page } = await setUp(t, [/\/paper\./])
      await page.goto('/carrinho/imprimir')
      await page.getByRole('button', { name: translateToPortuguese('print.js.print'), exact: true }).waitFor()
    })

    test(`the ${own} list page sends a change from sessionStorage with the ${other} script`, async t => {
      const { client, page } = await setUp(t, [/\/earlier\./])
      await openListAndAwaitEventStream(page, '/carrinho/')
      const milk = (await client.items()).find(({ tipo }) => tipo === 'Leite')
      const text = JSON.stringify({ operation: randomUUID(), done: [milk?.id], open: [] })
      const changes = JSON.stringify([{ url: '/carrinho/marcar', text, at: Date.now() }])
      const key = `carrinho-kept-${await getPageAccountId(page)}`
      await page.evaluate(`sessionStorage.setItem('${key}', ${JSON.stringify(changes)})`)
      await page.reload()
      await expectItemsOnServer(client, ['✓ 5 Leite', '5 Ovos'])
    })

    test(`the ${own} list page opens offline with the ${other} service worker, which sends its outbox`, async t => {
      const { client, page, proxy, connect } = await setUp(t, [/\/worker\.js/], { serviceWorkers: 'allow' })
      await openListAndAwaitEventStream(page, '/carrinho/')
      await expectListCached(page)
      dropAllRequests(proxy)
      await openCachedPage(page)
      await locateItemCheckbox(page, 'Leite').click()
      await submitQuickEntry(page, '2 peras')
      await expectUnsentChangeCount(page, 2)
      await page.goto('about:blank')
      connect()
      await triggerBackgroundSync(page, proxy.url)
      await expectItemsOnServer(client, ['✓ 5 Leite', '5 Ovos', '2 peras'])
    })

    test(`the ${own} list page opens a recipe’s link with the ${other} server`, async t => {
      const { client, page } = await setUp(t, [/\/receita$/m])
      await openListAndAwaitEventStream(page, '/carrinho/')
      const url = recipeSite.serveRecipe({ recipeIngredient: ['200 g de arroz', '3 limões'] })
      await locateQuickEntryField(page).fill(url)
      await page.getByRole('button', { name: translateToPortuguese('recipe.get') }).click()
      await page.locator('entry-preview').getByText('Arroz doce').waitFor()
      assert.equal(await locateQuickEntryField(page).inputValue(), '')
      await locateQuickEntryButton(page).click()
      await expectItemsOnServer(client, ['5 Leite', '5 Ovos', '200 arroz', '3 limões'])
    })

    for (const [part, pattern] of [
      ['script', /\/guest\./],
      ['styles', /\/main\./]
    ] as const) {
      test(`the ${own} guest page saves a tick and shows updates with the ${other} ${part}`, async t => {
        const { client, page } = await setUp(t, [pattern], { as: undefined })
        await page.goto(await createInvitationLinkViaForm(client, { guest: '1' }))
        await locateItemCheckbox(page, 'Leite').check()
        await expectItemsOnServer(client, ['✓ 5 Leite', '5 Ovos'])
        await client.addItem({ tipo: 'Chá' })
        await locateItemCheckbox(page, 'Chá').waitFor()
      })
    }
  }
})
