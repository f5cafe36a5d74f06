import assert from 'node:assert/strict'
import { describe, test } from 'node:test'
import type { Page } from 'playwright-core'
import { launchChromium } from '../helper/chromium.ts'
import {
  buildWebHaproxyConfig,
  createTestDatabase,
  eventually,
  generateAccountDetails,
  skipWithoutHaproxy,
  startTestHaproxy,
  startTestServerProcess
} from '../helper.ts'
import { submitSignupForm } from './account-forms.ts'
import { BROWSER_SUITE_OPTIONS, openIsolatedPage, translateToPortuguese } from './browser.ts'
import {
  expectListRows,
  locateItemCheckbox,
  locateQuantityButton,
  locateQuickEntryButton,
  locateQuickEntryField
} from './list-page.ts'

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
    const servers = await Promise.all([startTestServerProcess(t, env), startTestServerProcess(t, env)])
    const proxy = await startTestHaproxy(t, buildWebHaproxyConfig(servers))
    const browser = await launchChromium()
    t.after(() => browser.close())
    const phone = { viewport: { width: 360, height: 740 }, deviceScaleFactor: 1, isMobile: true, hasTouch: true }
    const page = await openIsolatedPage(t, { browser, server: proxy }, { ...phone, allowsNetworkErrors: true })
    await emulateSlowPhone(page)

    await page.goto('/')
    await page
      .getByRole('link', { name: translateToPortuguese('signup.title') })
      .first()
      .tap()
    await submitSignupForm(page, generateAccountDetails())
    await page.getByText(translateToPortuguese('list.empty.title')).waitFor()

    const addEntries = async (text: string) => {
      await locateQuickEntryField(page).fill(text)
      await locateQuickEntryButton(page).tap()
      await eventually(async () => assert.equal(await locateQuickEntryField(page).inputValue(), ''))
    }
    await addEntries('2 kg laranjas @Pingo Doce')
    await addEntries('3x leite @Pingo Doce')
    await addEntries('pão @Padaria')
    await addEntries('½ melancia')
    await addEntries(
      'arroz 1kg @Pingo Doce\nmassa @Pingo Doce\natum 4 latas\n7up @Lidl\npilhas AA\niogurtes x8 @Lidl\nqueijo 200 g @Lidl\novos 12'
    )
    await eventually(async () => assert.equal(await page.locator('#items li').count(), 12))
    await locateQuantityButton(page, 'leite').tap()
    await page
      .locator('.panel')
      .getByRole('button', { name: translateToPortuguese('list.more') })
      .tap()
    // Close the panel, or the next tap on a row would only close it.
    await locateQuantityButton(page, 'leite').tap()
    const rows = await page.locator('#items li .i').allTextContents()
    t.diagnostic(rows.join(', '))
    for (const [n, name] of rows.entries()) {
      if (n === 4) void servers[0]?.kill()
      await locateItemCheckbox(page, name).tap()
      assert.equal(await locateItemCheckbox(page, name).isChecked(), true)
    }
    await eventually(async () => assert.equal(await page.locator('.done li').count(), rows.length))
    await page.getByRole('button', { name: translateToPortuguese('list.clear') }).tap()
    await page.getByText(translateToPortuguese('list.empty.title')).waitFor()
    await page.reload()
    await page.getByText(translateToPortuguese('list.empty.title')).waitFor()

    await locateQuickEntryField(page).pressSequentially('lar')
    const suggestion = page.locator('quick-hints').getByRole('button', { name: 'laranjas 2 kg' })
    await suggestion.waitFor()
    await suggestion.tap()
    assert.equal(await locateQuickEntryField(page).inputValue(), '2 kg laranjas @Pingo Doce')
    await locateQuickEntryButton(page).tap()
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
