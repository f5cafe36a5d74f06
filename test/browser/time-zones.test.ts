import assert from 'node:assert/strict'
import { describe, test } from 'node:test'
import { TIME_FORMATS, type TimeFormatName } from '../../src/i18n/times.ts'
import { createSignedInClient, setUpSuiteSite } from '../helper.ts'
import { BROWSER_SUITE_OPTIONS, openIsolatedPage } from './browser.ts'

describe('dates and times in a browser', BROWSER_SUITE_OPTIONS, () => {
  const site = setUpSuiteSite('sqlite', { chromium: true })

  test("are shown in the browser's time zone", async t => {
    const timeZone = 'Pacific/Kiritimati' // UTC+14, so the date usually differs too
    const client = await createSignedInClient(t, site.server)
    await client.addItem({ tipo: 'Leite' })
    const page = await openIsolatedPage(t, site, { as: client, timezoneId: timeZone })
    for (const path of ['/carrinho/historico', '/conta', '/carrinho/imprimir']) {
      await page.goto(path)
      const times = await page
        .locator('time')
        .evaluateAll(elements =>
          elements.map(time => ['datetime', 'data-look'].map(name => time.getAttribute(name)).concat(time.textContent))
        )
      assert.ok(times.length > 0, path)
      for (const [datetime, style, shown] of times) {
        const format = new Intl.DateTimeFormat('pt-PT', { ...TIME_FORMATS[style as TimeFormatName], timeZone })
        assert.equal(shown, format.format(new Date(String(datetime))), path)
      }
    }
  })

  test("the history groups changes by day in the browser's time zone", async t => {
    const client = await createSignedInClient(t, site.server)
    for (const tipo of ['Leite', 'Pão', 'Sal']) await client.addItem({ tipo })
    // These fall on one day in UTC, but on two days in Lisbon's summer time.
    const timestamps = ['2026-07-01T22:30Z', '2026-07-01T22:50Z', '2026-07-01T23:10Z'].map(Date.parse)
    const [list] = await site.database.query(
      `select lists.id from lists join clientes on id_cliente = owner_id where email = '${client.account.email}'`
    )
    for (const [index, moment] of timestamps.entries())
      await site.database.query(
        `update changes set at = ${moment} where list_id = ${list?.id} and version = ${index + 1}`
      )
    const page = await openIsolatedPage(t, site, { as: client, timezoneId: 'Europe/Lisbon' })
    await page.goto('/carrinho/historico')
    const hasDayHeading = await page
      .locator('.changes li')
      .evaluateAll(elements => elements.map(line => !line.querySelector('.day')?.hasAttribute('hidden')))
    assert.deepEqual(hasDayHeading, [true, true, false])
  })
})
