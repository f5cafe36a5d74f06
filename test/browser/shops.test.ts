import assert from 'node:assert/strict'
import { describe, test } from 'node:test'
import { createSignedInClient, setUpSuiteSite } from '../helper.ts'
import { BROWSER_SUITE_OPTIONS, openIsolatedPage, translateToPortuguese } from './browser.ts'
import { scrollToCentre } from './family.ts'

describe('the order of shops in a browser', BROWSER_SUITE_OPTIONS, () => {
  const site = setUpSuiteSite('sqlite', { chromium: true })

  for (const section of ['shops', 'products']) {
    test(`${section} can be reordered by dragging and with the buttons, and the order is saved`, async t => {
      const client = await createSignedInClient(t, site.server)
      const names = ['Aldi', 'Bazar', 'Lidl', 'Talho']
      for (const name of names) {
        await client.addItem(section === 'shops' ? { tipo: 'Sal', local: name } : { tipo: name, local: 'Lidl' })
      }
      await client.postJson('/carrinho/lojas/mover', { shop: '', name: '', end: '1' })
      const page = await openIsolatedPage(t, site, { as: client })
      await page.setViewportSize({ width: 360, height: 740 })
      await page.goto(`/carrinho/corredores?loja=Lidl&abrir=${section}`)
      const list = page.locator(`#${section}-order`)
      const expectOrder = async (order: string[]) => {
        await list.locator('.grip').first().waitFor()
        assert.deepEqual((await list.locator('.name').allInnerTexts()).slice(0, order.length), order)
      }
      await expectOrder(names)

      const expectPlaced = (name: string, place: number) =>
        page.getByText(translateToPortuguese('flash.placed', { name, place })).waitFor()
      const drag = async (from: number, to: number) => {
        // Stay away from the edges, where dragging scrolls the page.
        await scrollToCentre(list)
        const boxes = await Promise.all([from, to].map(row => list.locator('.grip').nth(row).boundingBox()))
        const [start, end] = boxes.map(box => ({ x: (box?.x ?? 0) + 10, y: (box?.y ?? 0) + (box?.height ?? 0) / 2 }))
        assert.ok(start && end)
        await page.mouse.move(start.x, start.y)
        await page.mouse.down()
        const overshoot = end.y > start.y ? 12 : -12
        await page.mouse.move(end.x, end.y + overshoot, { steps: 8 })
        const name = await page.locator('.dragged .name').innerText()
        await page.mouse.up()
        await expectPlaced(name, to + 1)
      }
      await drag(0, 2)
      await expectOrder(['Bazar', 'Lidl', 'Aldi', 'Talho'])
      await drag(3, 0)
      await expectOrder(['Talho', 'Bazar', 'Lidl', 'Aldi'])
      await drag(0, 3)
      await expectOrder(['Bazar', 'Lidl', 'Aldi', 'Talho'])

      const up = list.getByRole('button', { name: `${translateToPortuguese('shops.up')}: Talho`, exact: true })
      await up.press('Enter')
      await expectPlaced('Talho', 3)
      await expectOrder(['Bazar', 'Lidl', 'Talho', 'Aldi'])
      await page.reload()
      await expectOrder(['Bazar', 'Lidl', 'Talho', 'Aldi'])
    })
  }
})
