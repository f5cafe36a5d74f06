import assert from 'node:assert/strict'
import { mkdirSync } from 'node:fs'
import { describe, test } from 'node:test'
import type { Page } from 'playwright-core'
import {
  createTestDatabase,
  eventually,
  newAccount,
  skipWithoutHaproxy,
  startHaproxy,
  startServer,
  webBalancerConfig
} from '../helper.ts'
import {
  BROWSER_SUITE_OPTIONS,
  expectListRows,
  itemCheckbox,
  launchChromium,
  openPage,
  quantityButton,
  quickEntryButton,
  quickEntryField,
  submitSignupForm,
  translate
} from './browser.ts'

/** Set `CARRINHO_STILLS=docs/week` to retake the screenshots of docs/list.md. */
const SCREENSHOT_DIR = process.env.CARRINHO_STILLS

/** Emulates a poor 3G connection and the CPU of a five-year-old phone. */
async function emulateSlowPhone(page: Page): Promise<void> {
  const session = await page.context().newCDPSession(page)
  await session.send('Network.enable')
  await session.send('Network.emulateNetworkConditions', {
    offline: false,
    latency: 400,
    downloadThroughput: 50_000,
    uploadThroughput: 50_000
  })
  await session.send('Emulation.setCPUThrottlingRate', { rate: 4 })
}

describe('a week’s shopping', { skip: BROWSER_SUITE_OPTIONS.skip || (skipWithoutHaproxy() ?? false) }, () => {
  test('a new user on a slow phone adds, ticks and clears 12 items while a web server is killed', async t => {
    const { env, query } = await createTestDatabase(t, 'mariadb')
    const servers = await Promise.all([startServer(t, env), startServer(t, env)])
    const proxy = await startHaproxy(t, webBalancerConfig(servers))
    const browser = await launchChromium()
    t.after(() => browser.close())
    const phone = { viewport: { width: 360, height: 740 }, deviceScaleFactor: 1, isMobile: true, hasTouch: true }
    const page = await openPage(t, { browser, server: proxy }, { ...phone, allowsNetworkErrors: true })
    await emulateSlowPhone(page)
    let screenshotCount = 0
    const screenshot = async (name: string) => {
      if (!SCREENSHOT_DIR) return
      mkdirSync(SCREENSHOT_DIR, { recursive: true })
      await page.evaluate('scrollTo(0, 0)')
      await page.screenshot({ path: `${SCREENSHOT_DIR}/${++screenshotCount}-${name}.png` })
    }

    await page.goto('/')
    await page
      .getByRole('link', { name: translate('signup.title') })
      .first()
      .tap()
    await submitSignupForm(page, newAccount())
    await page.getByText(translate('list.empty.title')).waitFor()
    await screenshot('empty')

    const addEntries = async (text: string) => {
      await quickEntryField(page).fill(text)
      await quickEntryButton(page).tap()
      await eventually(async () => assert.equal(await quickEntryField(page).inputValue(), ''))
    }
    await addEntries('2 kg laranjas @Pingo Doce')
    await addEntries('3x leite @Pingo Doce')
    await addEntries('pão @Padaria')
    await addEntries('½ melancia')
    await addEntries(
      'arroz 1kg @Pingo Doce\nmassa @Pingo Doce\natum 4 latas\n7up @Lidl\npilhas AA\niogurtes x8 @Lidl\nqueijo 200 g @Lidl\novos 12'
    )
    await eventually(async () => assert.equal(await page.locator('#items li').count(), 12))
    await screenshot('written')
    await quantityButton(page, 'leite').tap()
    await page
      .locator('.panel')
      .getByRole('button', { name: translate('list.more') })
      .tap()
    // Close the panel, or the next tap on a row would only close it.
    await quantityButton(page, 'leite').tap()
    const rows = await page.locator('#items li .i').allTextContents()
    t.diagnostic(rows.join(', '))
    for (const [n, name] of rows.entries()) {
      if (n === 4) void servers[0]?.kill()
      await itemCheckbox(page, name).tap()
      assert.equal(await itemCheckbox(page, name).isChecked(), true)
      if (n === 2) await screenshot('shopping')
    }
    await eventually(async () => assert.equal(await page.locator('.done li').count(), rows.length))
    await screenshot('bought')
    await page.getByRole('button', { name: translate('list.clear') }).tap()
    await page.getByText(translate('list.empty.title')).waitFor()
    await page.reload()
    await page.getByText(translate('list.empty.title')).waitFor()

    await quickEntryField(page).pressSequentially('lar')
    const suggestion = page.locator('.chips').getByRole('button', { name: 'laranjas' })
    await suggestion.waitFor()
    await screenshot('next-week')
    await suggestion.tap()
    assert.equal(await quickEntryField(page).inputValue(), '2 kg laranjas @Pingo Doce')
    await quickEntryButton(page).tap()
    await expectListRows(page, ['2 kg laranjas Pingo Doce'])

    // Each user action, including a paste and a clear, is exactly one change, regardless of retries.
    const kinds = await query('select kind, count(*) as times from changes group by kind order by kind')
    const remaining = await query('select tipo from compras')
    assert.deepEqual(
      kinds.map(({ kind, times }) => `${times} ${kind}`),
      ['6 add', '1 adjust', '1 clear', '12 tick']
    )
    assert.deepEqual(remaining, [{ tipo: 'laranjas' }])
  })
})
