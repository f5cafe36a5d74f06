import assert from 'node:assert/strict'
import { describe, type TestContext, test } from 'node:test'
import { setUpSuiteSite, startFaultInjectingTcpProxy } from '../helper.ts'
import { expectLoginWithPendingChanges, submitLoginForm } from './account-forms.ts'
import { BROWSER_SUITE_OPTIONS, signUpAndOpenListPage, translateToPortuguese } from './browser.ts'
import {
  addItemViaQuickEntry,
  clickRemoveItem,
  expectItemsOnServer,
  expectListRows,
  loadEntryParser,
  locateItemCheckbox,
  locateQuickEntryButton,
  locateQuickEntryField,
  toQuickEntryLine
} from './list-page.ts'
import { expectAllSavedMessage, expectUnsentChangeCount, submitQuickEntry, waitUntilTappable } from './outbox.ts'

describe('the list page on an unreliable network', BROWSER_SUITE_OPTIONS, () => {
  const site = setUpSuiteSite('sqlite', { chromium: true })
  const milk = { type: 'Leite', quantity: '6', shop: 'Mercado' }

  test('retries an addition with the same idempotency key when its responses are lost, and adds the item once', async t => {
    const lossyProxy = await startLossyProxy(t)
    const { page, client } = await signUpAndOpenListPage(t, site, {
      baseURL: lossyProxy.url,
      allowsNetworkErrors: true
    })
    lossyProxy.isLosing = true
    await addItemViaQuickEntry(page, milk)
    await page
      .locator('outbox-state')
      .getByText(translateToPortuguese('list.js.unsentCount', { count: 1 }))
      .waitFor()
    assert.equal(await locateQuickEntryField(page).inputValue(), '')
    lossyProxy.isLosing = false
    await expectAllSavedMessage(page)
    await expectListRows(page, ['6 Leite Mercado'])
    assert.ok(lossyProxy.posts > 1)
    assert.equal(lossyProxy.keys.size, 1)
    assert.equal((await client.items()).length, 1)
  })

  test('shows an addition once while the server has it and its response is missing', async t => {
    const lossyProxy = await startLossyProxy(t)
    const { page, client } = await signUpAndOpenListPage(t, site, {
      baseURL: lossyProxy.url,
      allowsNetworkErrors: true
    })
    await loadEntryParser(page)
    lossyProxy.isLosing = true
    await submitQuickEntry(page, `${toQuickEntryLine(milk)}\nSal`)
    await expectUnsentChangeCount(page, 1)
    await expectItemsOnServer(client, ['6 Leite', '1 Sal'])
    await client.addItem({ tipo: 'Pão' })
    await locateItemCheckbox(page, 'Pão').waitFor()
    assert.deepEqual((await page.locator('#items .i').allTextContents()).sort(), ['Leite', 'Pão', 'Sal'])
  })

  test('adds the item once when Chromium resubmits a form whose response was lost', async t => {
    const lossyProxy = await startLossyProxy(t)
    const { page } = await signUpAndOpenListPage(t, site, {
      baseURL: lossyProxy.url,
      allowsNetworkErrors: true,
      javaScriptEnabled: false
    })
    lossyProxy.isLosing = true
    lossyProxy.onLoss = () => {
      lossyProxy.isLosing = false
    }
    await addItemViaQuickEntry(page, milk)
    await page.getByText(translateToPortuguese('flash.alreadyAdded', { type: 'Leite' })).waitFor()
    await expectListRows(page, ['6 Leite Mercado'])
    assert.equal(lossyProxy.posts, 2)
  })

  test('retries an addition and a removal while the server is unreachable, and applies both when it returns', async t => {
    const proxy = await startFaultInjectingTcpProxy(t, site.server.port)
    const { page } = await signUpAndOpenListPage(t, site, {
      items: [{ tipo: 'Sal' }],
      baseURL: `http://127.0.0.1:${proxy.port}`,
      allowsNetworkErrors: true
    })
    await proxy.cut()
    await addItemViaQuickEntry(page, milk)
    await page.locator('#items .unsent', { hasText: 'Leite' }).waitFor()
    await waitUntilTappable(page)
    await clickRemoveItem(page, 'Sal')
    await page.locator('#items .going', { hasText: 'Sal' }).waitFor()
    await page
      .locator('outbox-state')
      .getByText(translateToPortuguese('list.js.unsentCount', { count: 2 }))
      .waitFor()
    await proxy.restore()
    await expectAllSavedMessage(page)
    await expectListRows(page, ['6 Leite Mercado'])
    await page.reload()
    await expectListRows(page, ['6 Leite Mercado'])
  })

  test('applies a removal once when its responses are lost, and shows it as saved when a response arrives', async t => {
    let isLosing = true
    const { port } = await startFaultInjectingTcpProxy(t, site.server.port, chunk =>
      isLosing && /^POST \S+\/apagar /.test(chunk.toString()) ? 'lose' : undefined
    )
    const { page, client } = await signUpAndOpenListPage(t, site, {
      items: [{ tipo: 'Sal' }, { tipo: 'Pão' }],
      baseURL: `http://127.0.0.1:${port}`,
      allowsNetworkErrors: true
    })
    await clickRemoveItem(page, 'Sal')
    await page.getByText(translateToPortuguese('list.js.waiting', { type: 'Sal' })).waitFor()
    isLosing = false
    await expectAllSavedMessage(page)
    await page.locator('#items', { hasNotText: 'Sal' }).waitFor()
    assert.deepEqual(
      (await client.items()).map(({ tipo }) => tipo),
      ['Pão']
    )
  })

  test('retries an addition after a 503 and a 500 from the load balancer', async t => {
    const { page } = await signUpAndOpenListPage(t, site)
    let postCount = 0
    await page.route('/carrinho/', route => {
      if (route.request().method() !== 'POST' || ++postCount > 2) return route.fallback()
      // HAProxy returns 500 when the server's connection closes after a `102 Processing`.
      return route.fulfill({ status: postCount === 1 ? 503 : 500, body: 'an answer of the balancer alone' })
    })
    await addItemViaQuickEntry(page, milk)
    await expectListRows(page, ['6 Leite Mercado'])
    assert.equal(postCount, 3)
  })

  test('retries with a new CSRF token automatically when the old one has expired', async t => {
    const { page } = await signUpAndOpenListPage(t, site)
    await page.context().clearCookies({ name: 'carrinho_csrf' })
    await addItemViaQuickEntry(page, milk)
    await expectListRows(page, ['6 Leite Mercado'])
    await page.context().clearCookies({ name: 'carrinho_csrf' })
    await clickRemoveItem(page, 'Leite')
    await expectListRows(page, [])
  })

  test('without JavaScript, the expired-form page preserves the input for resubmission', async t => {
    const { page } = await signUpAndOpenListPage(t, site, { javaScriptEnabled: false })
    await page.context().clearCookies({ name: 'carrinho_csrf' })
    await addItemViaQuickEntry(page, milk)
    await page.getByRole('heading', { name: translateToPortuguese('csrf.expired.title') }).waitFor()
    assert.equal(await locateQuickEntryField(page).inputValue(), toQuickEntryLine(milk))
    await page.getByRole('button', { name: translateToPortuguese('resend.submit') }).click()
    await expectListRows(page, ['6 Leite Mercado'])
  })

  for (const javaScriptEnabled of [true, false]) {
    const titleSuffix = javaScriptEnabled ? '' : ' without JavaScript'

    test(`preserves the input across the login when the session has ended${titleSuffix}`, async t => {
      const { page, client } = await signUpAndOpenListPage(t, site, { javaScriptEnabled })
      await client.logout()
      await addItemViaQuickEntry(page, milk)
      if (javaScriptEnabled) await expectLoginWithPendingChanges(page)
      else await page.waitForURL('**/login?next=*')
      await submitLoginForm(page, client.account)
      if (!javaScriptEnabled) {
        await page.waitForURL('**/carrinho/?*')
        assert.equal(await locateQuickEntryField(page).inputValue(), toQuickEntryLine(milk))
        await locateQuickEntryButton(page).click()
      }
      await expectListRows(page, ['6 Leite Mercado'])
      assert.equal(new URL(page.url()).search, '')
    })

    test(`adds another item after back navigation${titleSuffix}`, async t => {
      const { page } = await signUpAndOpenListPage(t, site, { javaScriptEnabled })
      await addItemViaQuickEntry(page, milk)
      await expectListRows(page, ['6 Leite Mercado'])
      await page.goto('/servidor')
      await page.goBack()
      if (!javaScriptEnabled) await page.goBack()
      await addItemViaQuickEntry(page, { type: 'Pão', shop: 'Padaria' })
      await expectListRows(page, ['6 Leite Mercado', '1 Pão Padaria'])
    })

    test(`does not drop a different item that a cached page sends with a used idempotency key${titleSuffix}`, async t => {
      const { page } = await signUpAndOpenListPage(t, site, { javaScriptEnabled })
      const usedKey = await page.locator('#quick [name=operation]').inputValue()
      await addItemViaQuickEntry(page, milk)
      await expectListRows(page, ['6 Leite Mercado'])
      await page
        .locator('#quick [name=operation], #items [name=operation]')
        .evaluateAll((inputs, key) => inputs.map(input => Object.assign(input, { value: key })).length, usedKey)
      const bread = { type: 'Pão', quantity: '1', shop: 'Padaria' }
      await addItemViaQuickEntry(page, bread)
      if (!javaScriptEnabled) {
        await page.getByText(translateToPortuguese('operation.reused')).waitFor()
        assert.equal(await locateQuickEntryField(page).inputValue(), toQuickEntryLine(bread))
        await locateQuickEntryButton(page).click()
      }
      await expectListRows(page, ['6 Leite Mercado', '1 Pão Padaria'])
    })
  }

  /** Starts a proxy that forwards every request, but drops the responses to additions while `isLosing` is set. */
  async function startLossyProxy(t: TestContext) {
    const lossyProxy = { url: '', isLosing: false, onLoss: () => {}, posts: 0, keys: new Set<string>() }
    const { port } = await startFaultInjectingTcpProxy(t, site.server.port, chunk => {
      const text = chunk.toString()
      for (const [, key = ''] of text.matchAll(/&operation=([^&\s]+)/g)) lossyProxy.keys.add(key)
      if (!text.startsWith('POST /carrinho/')) return undefined
      lossyProxy.posts += 1
      if (!lossyProxy.isLosing) return undefined
      lossyProxy.onLoss()
      return 'lose'
    })
    lossyProxy.url = `http://127.0.0.1:${port}`
    return lossyProxy
  }
})
