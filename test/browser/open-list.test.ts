import assert from 'node:assert/strict'
import { randomUUID } from 'node:crypto'
import { describe, type TestContext, test } from 'node:test'
import { createSignedInClient, setFirstListRoleViaForm, setUpSuiteSite, shareFirstListViaForms } from '../helper.ts'
import {
  BROWSER_SUITE_OPTIONS,
  openIsolatedPage,
  openListAndAwaitEventStream,
  signUpAndOpenListPage,
  translateToPortuguese
} from './browser.ts'
import { clickItemAction, expectListRows, locateItemCheckbox, locateQuickEntryField } from './list-page.ts'
import {
  clickButton,
  dropAllRequests,
  expectUnsentChangeCount,
  getPageAccountId,
  locateNoticeByText,
  openListBehindTestProxy,
  submitQuickEntry,
  waitUntilTappable,
  writeOutboxEntries
} from './outbox.ts'

describe('an open list page', BROWSER_SUITE_OPTIONS, () => {
  const site = setUpSuiteSite('sqlite', { chromium: true })

  async function openAsMember(t: TestContext, options = {}) {
    const [owner, member] = [await createSignedInClient(t, site.server), await createSignedInClient(t, site.server)]
    await owner.addItem({ tipo: 'Chá' })
    const base = await shareFirstListViaForms(owner, member)
    const page = await openIsolatedPage(t, site, { as: member, ...options })
    await openListAndAwaitEventStream(page, `${base}/`)
    return { page, owner, member }
  }

  test('reports that its session has ended, and links to the login page', async t => {
    const { page, client, proxy } = await openListBehindTestProxy(t, site)
    await client.logout()
    proxy.intercept()
    await locateNoticeByText(page, translateToPortuguese('list.js.signedOut')).getByRole('link').click()
    await page.waitForURL('**/login?next=%2Fcarrinho%2F')
  })

  test('receives live updates even if only the entry script loads', async t => {
    const client = await createSignedInClient(t, site.server)
    const page = await openIsolatedPage(t, site, { as: client, allowsNetworkErrors: true })
    await page.route(/\/static\/(?!app\.).*\.js$/, route => route.abort())
    await page.goto('/carrinho/')
    await client.addItem({ tipo: 'Chá' })
    await locateItemCheckbox(page, 'Chá').waitFor()
  })

  test("shows the server's rows again after the receipt of an addition that changed nothing", async t => {
    const { page, client } = await signUpAndOpenListPage(t, site, {
      items: [{ tipo: 'Sal', local: 'Lidl' }, { tipo: 'Chá' }]
    })
    await openListAndAwaitEventStream(page, '/carrinho/?loja=Lidl')
    const tea = (await client.items()).find(({ tipo }) => tipo === 'Chá')
    const rows = [{ name: 'Chá', thousandths: 5000, unit: '', outcome: 'present' }]
    const outcome = { isAccepted: true, at: Date.now(), json: { status: 'again', ids: [tea?.id], rows } }
    const account = `receipt:${await getPageAccountId(page)}`
    const addition = { key: randomUUID(), list: '/carrinho', action: '', fields: {}, name: 'Chá', hasWaited: true }
    await writeOutboxEntries(page, [{ ...addition, account, outcome, refusal: '' }])
    const refreshed = page.waitForResponse('**/carrinho/?loja=Lidl')
    await page.evaluate("dispatchEvent(new Event('pageshow'))")
    await refreshed
    await expectListRows(page, ['5 Sal Lidl'])
  })

  test('does not say "All saved" while a change of another list needs a look', async t => {
    const { page, proxy } = await openListBehindTestProxy(t, site)
    const account = await getPageAccountId(page)
    const outcome = { isAccepted: false, at: Date.now(), json: {} }
    const rejected = { key: randomUUID(), list: '/listas/999', action: '', fields: {}, name: 'Chá', refusal: '' }
    await writeOutboxEntries(page, [{ ...rejected, account, outcome }])
    dropAllRequests(proxy)
    await locateItemCheckbox(page, 'Sal').click()
    await expectUnsentChangeCount(page, 1)
    proxy.intercept()
    const state = page.locator('outbox-state', { hasNotText: '1' })
    assert.equal(await state.textContent(), '')
  })

  test("updates when the list is renamed or the member's role changes", async t => {
    const { page, owner, member } = await openAsMember(t)
    await owner.get('/carrinho/opcoes')
    await owner.post('/carrinho/nome', { name: 'Casa' })
    await page.getByRole('heading', { level: 1, name: 'Casa' }).waitFor()
    await page.getByRole('heading', { level: 1 }).getByRole('link', { name: 'Casa' }).waitFor()
    await setFirstListRoleViaForm(owner, member, 'reader')
    await page.getByText(translateToPortuguese('sharing.readOnly')).waitFor()
    await setFirstListRoleViaForm(owner, member, 'writer')
    await locateQuickEntryField(page).waitFor()
  })

  test('shows the waiting amounts of a writer who has become a reader', async t => {
    const { page, owner, member } = await openAsMember(t, { allowsNetworkErrors: true })
    await owner.addItem({ tipo: 'Sal', quantidade: 1 })
    await locateItemCheckbox(page, 'Sal').waitFor()
    await waitUntilTappable(page)
    await page.route('**/quantidade', route => route.abort())
    for (const name of ['Chá', 'Sal']) await clickItemAction(page, name, 'list.more')
    await expectUnsentChangeCount(page, 2)
    await setFirstListRoleViaForm(owner, member, 'reader')
    await page.getByText(translateToPortuguese('sharing.readOnly')).waitFor()
    await expectUnsentChangeCount(page, 2)
    assert.deepEqual(await page.locator('.waits > .n').allTextContents(), ['2', '6'])
  })

  test("preserves a removed member's last entry as a notice on their own list", async t => {
    const [owner, member] = [await createSignedInClient(t, site.server), await createSignedInClient(t, site.server)]
    const base = await shareFirstListViaForms(owner, member)
    const page = await openIsolatedPage(t, site, { as: member, blocksEventStream: true })
    await page.goto(`${base}/`)
    await setFirstListRoleViaForm(owner, member, 'none')
    await submitQuickEntry(page, '12 peras')
    await page.getByText(translateToPortuguese('listClosed.text')).first().waitFor()
    await page.getByRole('link', { name: translateToPortuguese('error.lists') }).waitFor()
    await page.goto('/carrinho/')
    await clickButton(locateNoticeByText(page, '12 peras'), translateToPortuguese('list.js.rewrite'))
    assert.equal(await locateQuickEntryField(page).inputValue(), '12 peras')
  })

  test('tells a removed member that the list is closed to them, not that it can be restored', async t => {
    const { page, owner, member } = await openAsMember(t)
    await setFirstListRoleViaForm(owner, member, 'none')
    await page.getByText(translateToPortuguese('listClosed.text')).waitFor()
  })
})
