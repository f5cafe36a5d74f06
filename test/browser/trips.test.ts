import assert from 'node:assert/strict'
import { describe, test } from 'node:test'
import { DAY_MS } from '../../src/shared/time.ts'
import { createTestList, eventually, setUpSuiteSite, type TestList } from '../helper.ts'
import { findAxeViolations } from './accessibility.ts'
import { BROWSER_SUITE_OPTIONS, openIsolatedPage, openListAndAwaitEventStream } from './browser.ts'
import { goOffline, locateRow } from './family.ts'
import { clickButton, expectOutboxDrained } from './outbox.ts'

const readTrips = async ({ user, apiPath }: TestList) =>
  ((await user.api.get(`${apiPath}/trips`)).json() as { trips: { shop: string; paid: number | null }[] }).trips.map(
    ({ shop, paid }) => [shop, paid]
  )

describe('trips and last purchases', BROWSER_SUITE_OPTIONS, () => {
  const site = setUpSuiteSite('sqlite', { chromium: true, household: true })
  const options = { locale: 'en-GB', viewport: { width: 320, height: 640 }, allowsNetworkErrors: true }

  for (const isOffline of [false, true]) {
    test(`the message after Clear takes what was paid${isOffline ? ', also offline' : ''}`, async t => {
      const list = await createTestList(site.users.ana)
      await list.type('salt\ntea @Lidl\nnails @Obi')
      const page = await openIsolatedPage(t, site, { ...options, as: list.user })
      await openListAndAwaitEventStream(page, `${list.base}/?loja=Lidl`)
      await locateRow(page, 'salt').locator('input').click()
      await page.locator('quick-hints:defined').waitFor({ state: 'attached' })
      if (isOffline) await goOffline(page)
      await clickButton(page.locator('main'), 'Clear bought items')
      const field = page.getByLabel('Paid (optional)')
      const [ink, paper] = await field.evaluate(input => {
        const { color, backgroundColor } = input.ownerDocument.defaultView.getComputedStyle(input)
        return [color, backgroundColor]
      })
      assert.notEqual(ink, paper)
      await field.click()
      await field.pressSequentially('lots\n')
      assert.deepEqual(await findAxeViolations(page), [])
      await field.fill('£54.20')
      await field.press('Enter')
      await page.context().setOffline(false)
      await expectOutboxDrained(page)
      await eventually(async () => assert.deepEqual(await readTrips(list), [['Lidl', 54.2]]))
    })
  }

  test('the field for what was paid waits until the next tap', async t => {
    const list = await createTestList(site.users.ana)
    await list.type('salt')
    const page = await openIsolatedPage(t, site, { ...options, as: list.user })
    await page.clock.install()
    await openListAndAwaitEventStream(page, `${list.base}/`)
    await locateRow(page, 'salt').locator('input').click()
    await clickButton(page.locator('main'), 'Clear bought items')
    await expectOutboxDrained(page)
    const field = page.getByLabel('Paid (optional)')
    await field.waitFor()
    await page.mouse.move(0, 0)
    await page.clock.fastForward('01:00')
    assert.equal(await field.isVisible(), true)
    await page.locator('#quick textarea').click()
    await field.waitFor({ state: 'detached' })
  })

  test('an old copy of the tiles counts the time since a purchase anew', async t => {
    const list = await createTestList(site.users.ana)
    await list.add('milk')
    await list.buy('milk')
    const page = await openIsolatedPage(t, site, { ...options, as: list.user })
    await page.clock.setFixedTime(Date.now() + 21 * DAY_MS)
    const expectAgo = () => page.locator('.tile time', { hasText: '3 weeks ago' }).first().waitFor()
    await page.goto(`${list.base}/habituais`)
    await expectAgo()
    await openListAndAwaitEventStream(page, `${list.base}/`)
    await page.locator('#quick textarea').fill('mil')
    await page.locator('.chip', { hasText: '3 weeks ago' }).waitFor()
    await page.locator('#quick textarea').fill('')
    await page.locator('.open-tiles:visible').first().click()
    await expectAgo()
  })
})
