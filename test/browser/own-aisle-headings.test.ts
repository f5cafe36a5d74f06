import assert from 'node:assert/strict'
import { describe, test } from 'node:test'
import { setUpSuiteSite } from '../helper.ts'
import { BROWSER_SUITE_OPTIONS } from './browser.ts'
import { expectItemsOnServer, locateQuickEntryButton, locateQuickEntryField } from './list-page.ts'
import { dropAllRequests, expectUnsentChangeCount, openListBehindTestProxy } from './outbox.ts'

describe('a pasted heading that names an own aisle', BROWSER_SUITE_OPTIONS, () => {
  const site = setUpSuiteSite('sqlite', { chromium: true })

  test('is previewed without the server, and applies to the items that the user chose', async t => {
    const { page, client, proxy } = await openListBehindTestProxy(t, site, { serviceWorkers: 'allow', items: [] })
    const settings = { aisles: [{ id: 'own-00000001', name: 'Farmácia' }] }
    await client.post('/listas/importar', {
      text: JSON.stringify({ settings, items: ['sal'] }),
      to: 'first',
      do: 'import'
    })
    await page.locator('item-list[data-aisle-names]').waitFor()
    dropAllRequests(proxy)
    await locateQuickEntryField(page).fill('farmacia:\nmel\nchá')
    const preview = page.locator('entry-preview')
    await preview.getByRole('checkbox', { name: 'chá' }).uncheck()
    assert.match(await preview.innerText(), /Corredor/)
    await locateQuickEntryButton(page).click()
    await expectUnsentChangeCount(page, 1)
    proxy.intercept(() => undefined)
    await expectItemsOnServer(client, ['1 mel', '1 sal'])
    const [list] = JSON.parse((await client.get('/carrinho/ficheiro.json')).text).lists
    assert.deepEqual([list.items[0].aisleId, list.items[0].note], [list.settings.aisles[0].id, ''])
  })
})
