import assert from 'node:assert/strict'
import { randomUUID } from 'node:crypto'
import { describe, test } from 'node:test'
import { setTimeout as sleep } from 'node:timers/promises'
import { createSignedInClient, eventually, setUpSuiteSite, shareFirstListViaForms, type TestClient } from '../helper.ts'
import { expectFocus, recordLiveRegionTexts } from './accessibility.ts'
import { BROWSER_SUITE_OPTIONS, openIsolatedPage, translateToPortuguese } from './browser.ts'
import { locateItemCheckbox, undoFromMenu } from './list-page.ts'

const phone = { viewport: { width: 360, height: 740 }, isMobile: true, hasTouch: true }

describe('a list that two members have open', BROWSER_SUITE_OPTIONS, () => {
  const site = setUpSuiteSite('sqlite', { chromium: true })

  /** Opens Ana's list in her browser, with Rui as a member. */
  const openSharedList = async (t: Parameters<typeof openIsolatedPage>[0], count: number) => {
    const [ana, rui] = [await createSignedInClient(t, site.server), await createSignedInClient(t, site.server)]
    for (let n = 1; n <= count; n += 1) await ana.addItem({ tipo: `Produto ${n}` })
    const base = await shareFirstListViaForms(ana, rui)
    const page = await openIsolatedPage(t, site, { as: ana, ...phone })
    await page.goto('/carrinho/')
    return { ana, rui, base, page }
  }
  const add = async (client: TestClient, base: string, entry: string) => {
    await client.get(`${base}/`)
    assert.equal((await client.post(`${base}/`, { entry, operation: client.hidden('operation') ?? '' })).status, 303)
  }

  test("shows and announces the other member's changes, and preserves focus and scroll position", async t => {
    const { ana, rui, base, page } = await openSharedList(t, 30)
    const box = locateItemCheckbox(page, 'Produto 5')
    await box.scrollIntoViewIfNeeded()
    await box.focus()
    const getRowTop = () => box.evaluate(element => Math.round(element.getBoundingClientRect().top))
    const before = await getRowTop()
    const getAnnouncements = await recordLiveRegionTexts(page, '#others')
    const [first] = await ana.items()
    await rui.postJson(`${base}/marcar`, { done: [first?.id], open: [] })
    await add(rui, base, 'Sal')
    const startedAt = performance.now()
    await page.locator('#items').getByText('Sal', { exact: true }).waitFor()
    t.diagnostic(`seen after ${Math.round(performance.now() - startedAt)} ms`)
    await expectFocus(box)
    assert.ok(Math.abs((await getRowTop()) - before) <= 1, 'the row is where it was')
    for (const type of [/Sal/, /Produto 30/]) await eventually(async () => assert.match(await getAnnouncements(), type))
  })

  test('does not scroll when a ticked item moves to the basket', async t => {
    const { page } = await openSharedList(t, 40)
    const getScrollY = () => page.evaluate<number>('Math.round(scrollY)')
    for (const type of ['Produto 39', 'Produto 12']) {
      await locateItemCheckbox(page, type).tap()
      const before = await getScrollY()
      await page.locator('.done').getByText(type, { exact: true }).waitFor()
      await page.waitForTimeout(300)
      assert.equal(await getScrollY(), type === 'Produto 39' ? 0 : before, type)
    }
  })

  test("does not announce the user's own changes, even if the event stream is faster than the list refresh", async t => {
    const { page } = await openSharedList(t, 2)
    await page.route(
      ({ pathname }) => pathname === '/carrinho/',
      async route => {
        if (route.request().method() === 'GET') await sleep(2_500)
        await route.continue()
      }
    )
    await locateItemCheckbox(page, 'Produto 1').tap()
    await undoFromMenu(page)
    await page.getByText(translateToPortuguese('undo.done')).waitFor()
    await eventually(async () => assert.ok(!(await locateItemCheckbox(page, 'Produto 1').isChecked())))
    // Outlasts the time for which announcements are collected.
    await page.waitForTimeout(1_000)
    assert.equal(await page.locator('#others').textContent(), '')
  })

  test('ignores a tap on a row that has just moved', async t => {
    const { rui, base, page } = await openSharedList(t, 3)
    // Simulate a tap at the moment when the list changes.
    const tapped = page.evaluate(`new Promise(done => document.addEventListener('items-changed', () => {
      const label = document.querySelector('#items li label')
      const options = { bubbles: true, detail: 1 }
      label.dispatchEvent(new PointerEvent('pointerdown', options))
      label.dispatchEvent(new PointerEvent('pointerup', options))
      label.dispatchEvent(new MouseEvent('click', { ...options, cancelable: true }))
      done(label.textContent)
    }, { once: true }))`)
    await add(rui, base, 'Sal')
    assert.equal(await tapped, 'Sal')
    const row = locateItemCheckbox(page, 'Sal')
    assert.ok(!(await row.isChecked()))
    assert.equal(
      await page.locator('toast-region[role="status"] p').textContent(),
      translateToPortuguese('list.js.tapAgain')
    )
    await page.waitForTimeout(500)
    await page.locator('#items li label').first().tap()
    assert.ok(await row.isChecked())
  })

  test('accepts a tap on a row that stayed in place while others moved', async t => {
    const { ana, rui, base, page } = await openSharedList(t, 20)
    const items = await ana.items()
    const tick = (name: string) =>
      rui.postJson(`${base}/marcar`, { done: [items.find(({ tipo }) => tipo === name)?.id], open: [] })
    await rui.get(`${base}/`)
    await tick('Produto 1')
    await page.locator('item-list .done').getByText('Produto 1').waitFor()
    await page.reload()
    await page.evaluate(`document.addEventListener('items-changed', () => {
      const label = document.querySelector('#items li label')
      const options = { bubbles: true, cancelable: true, detail: 1 }
      for (const type of ['pointerdown', 'pointerup', 'click']) label.dispatchEvent(new PointerEvent(type, options))
    }, { once: true })`)
    await tick('Produto 17')
    await page.locator('item-list .done').getByText('Produto 17').waitFor()
    assert.ok(await locateItemCheckbox(page, 'Produto 20').isChecked())
  })

  test('fetches the list again if it is older than the live update', async t => {
    const { ana, rui, base, page } = await openSharedList(t, 1)
    const { text: body } = await ana.get('/carrinho/')
    await page.route('**/carrinho/', async route => route.fulfill({ response: await route.fetch(), body }), {
      times: 1
    })
    await add(rui, base, 'Sal')
    await locateItemCheckbox(page, 'Sal').waitFor()
  })

  test('shows changes that follow each other faster than the list loads', async t => {
    const { rui, base, page } = await openSharedList(t, 1)
    await page.route('**/carrinho/', async route => {
      await sleep(700)
      await route.continue()
    })
    await add(rui, base, 'Sal')
    await eventually(async () => {
      await add(rui, base, `Outro-${randomUUID()}`)
      assert.ok(await locateItemCheckbox(page, 'Sal').isVisible())
    })
    await add(rui, base, 'Chá')
    await locateItemCheckbox(page, 'Chá').waitFor()
  })

  test('closes for a member who is removed', async t => {
    const { ana, rui, base } = await openSharedList(t, 1)
    const page = await openIsolatedPage(t, site, { as: rui })
    await page.goto(`${base}/`)
    await locateItemCheckbox(page, 'Produto 1').waitFor()
    const [row] = await site.database.query('select id_cliente from clientes where email = ?', [rui.account.email])
    await ana.get('/carrinho/partilhar')
    const form = { id: String(row?.id_cliente), role: 'none', operation: ana.hidden('operation') ?? '' }
    assert.equal((await ana.post('/carrinho/partilhar/papel', form)).status, 303)
    await page.getByText(translateToPortuguese('listGone.title')).waitFor()
  })
})
