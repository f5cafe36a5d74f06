import assert from 'node:assert/strict'
import { describe, test } from 'node:test'
import { type TimeLook, timeLooks } from '../../src/i18n/times.ts'
import { signedIn } from '../helper.ts'
import { browserSite, openPage, suiteOptions } from './browser.ts'

describe('times in a browser', suiteOptions, () => {
  const site = browserSite()

  test('are those of the reader’s clock', async t => {
    const timeZone = 'Pacific/Kiritimati' // 14 hours ahead: as a rule another day, too
    const client = await signedIn(t, site.server)
    await client.addItem({ tipo: 'Leite' })
    const page = await openPage(t, site, { as: client, timezoneId: timeZone })
    for (const path of ['/carrinho/historico', '/conta', '/carrinho/imprimir']) {
      await page.goto(path)
      const times = await page
        .locator('time')
        .evaluateAll(all =>
          all.map(time => ['datetime', 'data-look'].map(name => time.getAttribute(name)).concat(time.textContent))
        )
      assert.ok(times.length > 0, path)
      for (const [at, look, shown] of times) {
        const format = new Intl.DateTimeFormat('pt-PT', { ...timeLooks[look as TimeLook], timeZone })
        assert.equal(shown, format.format(new Date(String(at))), path)
      }
    }
  })

  test('have the history’s days begin at the reader’s midnight', async t => {
    const client = await signedIn(t, site.server)
    for (const tipo of ['Leite', 'Pão', 'Sal']) await client.addItem({ tipo })
    // One day in UTC, and two in Lisbon's summer.
    const at = ['2026-07-01T22:30Z', '2026-07-01T22:50Z', '2026-07-01T23:10Z'].map(Date.parse)
    const [list] = await site.database.query(
      `select lists.id from lists join clientes on id_cliente = owner_id where email = '${client.account.email}'`
    )
    for (const [index, moment] of at.entries())
      await site.database.query(
        `update changes set at = ${moment} where list_id = ${list?.id} and version = ${index + 1}`
      )
    const page = await openPage(t, site, { as: client, timezoneId: 'Europe/Lisbon' })
    await page.goto('/carrinho/historico')
    const seen = await page
      .locator('.changes li')
      .evaluateAll(all => all.map(line => !line.querySelector('.day')?.hasAttribute('hidden')))
    assert.deepEqual(seen, [true, true, false])
  })
})
