import assert from 'node:assert/strict'
import { describe, test } from 'node:test'
import type { Page } from 'playwright-core'
import { getTranslatorForLanguage } from '../../src/i18n/index.ts'
import { createInvitationLink } from '../helper/invitations.ts'
import { Client, newAccount, signedIn } from '../helper.ts'
import {
  addItemViaForm,
  BROWSER_SUITE_OPTIONS,
  clickItemAction,
  expectFocus,
  expectListRows,
  findOverflowingElements,
  findSmallTapTargets,
  itemCheckbox,
  logIn,
  logOut,
  openList,
  openPage,
  quantityField,
  quickEntryButton,
  quickEntryField,
  readAddItemForm,
  removeItem,
  sharedBrowserSite,
  signUp,
  submitLoginForm,
  submitSignupForm,
  translate
} from './browser.ts'

describe('pages without JavaScript', BROWSER_SUITE_OPTIONS, () => {
  const site = sharedBrowserSite()

  test('a guest ticks, adds and saves items on a phone through a guest link', async t => {
    const owner = await signedIn(t, site.server)
    await owner.addItem({ tipo: 'Leite', quantidade: 2, local: 'Mercado' })
    await owner.addItem({ tipo: 'Pão', quantidade: 1, local: 'Padaria' })
    const link = await createInvitationLink(owner, { guest: '1' })

    const page = await openPage(t, site, { javaScriptEnabled: false, viewport: { width: 360, height: 740 } })
    await page.goto(link)
    await itemCheckbox(page, 'Leite').check()
    await page.getByRole('button', { name: translate('list.save') }).click()
    await page.getByText(translate('list.js.ticked', { type: 'Leite' })).waitFor()
    assert.ok(await itemCheckbox(page, 'Leite').isChecked())

    await itemCheckbox(page, 'Pão').check()
    await page.getByLabel(translate('quick.label')).fill('3 ovos @Mercado')
    await page.getByLabel(translate('quick.label')).press('Enter')
    await page.getByText(translate('list.js.ticked', { type: 'Pão' })).waitFor()
    await itemCheckbox(page, 'ovos').waitFor()
    assert.deepEqual([await findSmallTapTargets(page), await findOverflowingElements(page)], [[], []])
    assert.deepEqual(
      (await owner.items()).map(({ tipo }) => tipo),
      ['ovos', 'Pão', 'Leite']
    )
  })

  test('a new user signs up, adds items, corrects invalid input, removes an item, logs out and logs in again', async t => {
    const page = await openPage(t, site, { javaScriptEnabled: false })
    const account = newAccount()
    await signUp(page, { ...account, password: 'curta' })
    await page
      .getByText(translate('field.passwordShort', { min: 8 }))
      .first()
      .waitFor()
    await page.getByLabel(translate('label.password')).fill(account.password)
    await page.getByRole('button', { name: translate('signup.title') }).click()
    await page.getByText(translate('flash.signedUp', { name: account.name })).waitFor()

    await addItemViaForm(page, { type: 'Leite', quantity: '6', shop: 'Mercado' })
    await page.getByText(translate('flash.added', { type: 'Leite' })).waitFor()
    await addItemViaForm(page, { type: 'Pão', quantity: '0', shop: 'Padaria' })
    const alert = page.getByRole('alert')
    await alert.getByText(translate('field.amount', { max: 9999 })).waitFor()
    await expectFocus(alert)
    assert.deepEqual(await readAddItemForm(page), { type: 'Pão', quantity: '0', shop: 'Padaria' })
    await alert.getByRole('link', { name: translate('label.quantity') }).click()
    await expectFocus(quantityField(page))
    await quantityField(page).fill('2')
    await quantityField(page).press('Enter')
    await expectListRows(page, ['6 Leite Mercado', '2 Pão Padaria'])

    await removeItem(page, 'Leite')
    await page.getByText(translate('list.js.removed', { type: 'Leite' })).waitFor()
    await expectListRows(page, ['2 Pão Padaria'])
    await logOut(page)
    await page.getByText(translate('flash.signedOut')).waitFor()
    await logIn(page, { ...account, password: 'não é esta' })
    await alert.getByText(translate('login.failed')).waitFor()
    await logIn(page, account)
    await expectListRows(page, ['2 Pão Padaria'])
  })

  test('checkbox changes are saved by whichever button is pressed next', async t => {
    const items = ['Leite', 'Pão', 'Sal', 'Ovos'].map(tipo => ({ tipo, quantidade: 2, local: 'Mercado' }))
    const { page, client } = await openList(t, site, { items, javaScriptEnabled: false })
    const getTickedNames = async () =>
      (await client.items()).flatMap(row => ('done' in row && row.done ? [row.tipo] : [])).sort()

    await itemCheckbox(page, 'Leite').check()
    await clickItemAction(page, 'Sal', 'list.more')
    await page.getByText(translate('list.js.counted', { type: 'Sal', amount: '3' })).waitFor()
    assert.deepEqual(await getTickedNames(), ['Leite'])

    await itemCheckbox(page, 'Leite').uncheck()
    await itemCheckbox(page, 'Pão').check()
    await quickEntryField(page).fill('Chá')
    await quickEntryButton(page).click()
    await page.getByText(translate('flash.added', { type: 'Chá' })).waitFor()
    assert.deepEqual(await getTickedNames(), ['Pão'])

    await itemCheckbox(page, 'Sal').check()
    await removeItem(page, 'Ovos')
    await page.getByText(translate('list.js.removed', { type: 'Ovos' })).waitFor()
    assert.deepEqual(await getTickedNames(), ['Pão', 'Sal'])

    await itemCheckbox(page, 'Pão').uncheck()
    await page.getByRole('button', { name: translate('list.clear') }).click()
    await page.getByText(translate('flash.cleared', { count: 1 })).waitFor()
    assert.deepEqual((await client.items()).map(({ tipo }) => tipo).sort(), ['Chá', 'Leite', 'Pão'])
    assert.deepEqual(await getTickedNames(), [])

    // Whether the browser restores the page or reloads it, the checkboxes must match the saved list.
    await itemCheckbox(page, 'Leite').check()
    await page.reload()
    await expectListRows(page, ['1 Chá Em qualquer loja', '2 Pão Mercado', '2 Leite Mercado'])
    assert.equal(await itemCheckbox(page, 'Leite').isChecked(), false)
  })

  test('the save button is visible from the last row of a long list', async t => {
    const items = Array.from({ length: 20 }, (_, n) => ({ tipo: `Artigo ${n}` }))
    const { page } = await openList(t, site, { items, javaScriptEnabled: false, viewport: { width: 360, height: 740 } })
    await itemCheckbox(page, 'Artigo 0').check()
    const button = await page.getByRole('button', { name: translate('list.save') }).boundingBox()
    assert.ok(button && button.y >= 0 && button.y + button.height <= 740, JSON.stringify(button))
    await page.getByRole('button', { name: translate('list.save') }).click()
    await page.getByText(translate('list.js.ticked', { type: 'Artigo 0' })).waitFor()
  })

  test('the undo button also saves checkbox changes', async t => {
    const items = ['Leite', 'Pão', 'Sal', 'Ovos'].map(tipo => ({ tipo, quantidade: 2, local: 'Mercado' }))
    const { page, client } = await openList(t, site, { items, javaScriptEnabled: false })
    const getTickedNames = async () =>
      (await client.items()).flatMap(row => ('done' in row && row.done ? [row.tipo] : [])).sort()

    await removeItem(page, 'Sal')
    await page.getByText(translate('list.js.removed', { type: 'Sal' })).waitFor()
    await itemCheckbox(page, 'Pão').check()
    await page.getByRole('button', { name: translate('undo.button') }).click()
    await page.getByText(translate('undo.done')).waitFor()
    assert.deepEqual(await getTickedNames(), ['Pão'])
    assert.equal((await client.items()).length, 4)

    // Undo must not be the form's default button, which Enter presses.
    await removeItem(page, 'Sal')
    await page.getByText(translate('list.js.removed', { type: 'Sal' })).waitFor()
    await itemCheckbox(page, 'Leite').check()
    await itemCheckbox(page, 'Leite').press('Enter')
    await page.getByText(translate('list.js.ticked', { type: 'Leite' })).waitFor()
    assert.equal((await client.items()).length, 3)
  })

  test('checkbox changes made after the session ended are shown after the login, and saved with one click', async t => {
    const items = ['Leite', 'Pão', 'Sal'].map(tipo => ({ tipo, quantidade: 2, local: 'Mercado' }))
    const { page, client } = await openList(t, site, { items, javaScriptEnabled: false })
    await itemCheckbox(page, 'Sal').check()
    await page.getByRole('button', { name: translate('list.save') }).click()
    await page.getByText(translate('list.js.ticked', { type: 'Sal' })).waitFor()
    await client.logout()

    await itemCheckbox(page, 'Leite').check()
    await itemCheckbox(page, 'Sal').uncheck()
    await quickEntryField(page).fill('2 kg arroz')
    await page.getByRole('button', { name: translate('list.save') }).click()
    await page.getByText(translate('login.keptBoxes')).waitFor()
    await submitLoginForm(page, client.account)
    await page.getByRole('heading', { level: 1, name: translate('pending.title') }).waitFor()
    await page.waitForLoadState()
    assert.deepEqual(await page.locator('.choices label').allInnerTexts(), [
      'Leite 2 · Mercado',
      `Sal 2 · Mercado · ${translate('pending.unticked')}`
    ])
    assert.ok(await page.getByLabel('Leite').isChecked())
    assert.ok(!(await page.getByLabel('Sal').isChecked()))
    await page.getByRole('button', { name: translate('list.save') }).click()
    await expectListRows(page, ['2 Sal Mercado', '2 Pão Mercado', '✓ Leite 2 · Mercado'])
    assert.equal(await quickEntryField(page).inputValue(), '2 kg arroz')
    await page.reload()
    await expectListRows(page, ['2 Sal Mercado', '2 Pão Mercado', '✓ Leite 2 · Mercado'])
  })

  test('with JavaScript on, the language and logout buttons perform only their own action', async t => {
    const { page, client } = await openList(t, site, { items: [{ tipo: 'Leite' }, { tipo: 'Pão' }] })
    await page.goto('/carrinho/?loja=Mercado')
    await itemCheckbox(page, 'Leite').check()
    await page.getByText(translate('list.js.ticked', { type: 'Leite' })).waitFor()
    await page.getByRole('button', { name: 'English' }).click()
    await page.getByLabel(getTranslatorForLanguage('en')('quick.label'), { exact: true }).waitFor()
    assert.match(page.url(), /loja=Mercado/)
    await page.getByRole('button', { name: 'Português' }).click()
    await expectListRows(page, ['5 Pão Mercado', '✓ Leite 5 · Mercado'])
    await logOut(page)
    await page.getByText(translate('flash.signedOut')).waitFor()
    assert.ok(!(await client.isSignedIn()))
  })

  test('the language can be switched on the page', async t => {
    const page = await openPage(t, site, { javaScriptEnabled: false })
    await page.goto('/signup')
    await page.getByRole('button', { name: 'English' }).click()
    await page.getByRole('heading', { level: 1, name: 'Create account' }).waitFor()
    await page.getByRole('button', { name: 'Español' }).click()
    await page.getByRole('heading', { level: 1, name: 'Crear cuenta' }).waitFor()
  })

  test('a user ends their other sessions and changes their password', async t => {
    const page = await openPage(t, site, { javaScriptEnabled: false })
    const account = newAccount()
    await signUp(page, account)
    await expectListRows(page, [])
    const phone = new Client(t, site.server)
    await phone.login(account)

    await page.getByRole('link', { name: translate('nav.account') }).click()
    const devices = page.locator('details', { hasText: translate('account.sessions.title') })
    const endOthers = devices.getByRole('button', { name: translate('account.sessions.endOthers') })
    await devices.locator('summary').click()
    await devices.getByLabel(translate('label.confirmPassword')).fill('não é esta')
    await endOthers.click()
    await page.getByText(translate('field.passwordWrong')).first().waitFor()
    await devices.getByLabel(translate('label.confirmPassword')).fill(account.password)
    await endOthers.click()
    await page.getByText(translate('flash.sessionsEnded', { count: 1 })).waitFor()
    await page.getByText(translate('account.sessions.count', { count: 1 }), { exact: true }).waitFor()
    assert.ok(!(await phone.isSignedIn()))

    const password = 'outra frase curta'
    await page.locator('#password summary').click()
    await changePassword(page, { current: 'não é esta', next: password, confirmation: 'outra frase' })
    await page.getByText(translate('field.passwordMismatch')).first().waitFor()
    await changePassword(page, { current: 'não é esta', next: password, confirmation: password })
    await page.getByText(translate('field.passwordWrong')).first().waitFor()
    await changePassword(page, { current: account.password, next: password, confirmation: password })
    await page.getByText(translate('flash.passwordChanged')).waitFor()
    await logOut(page)
    await logIn(page, { ...account, password })
    await page.waitForURL('**/carrinho/')
  })

  test('an expired sign-up form asks again for the password only', async t => {
    const page = await openPage(t, site, { javaScriptEnabled: false })
    const account = newAccount()
    const password = page.getByLabel(translate('label.password'))
    await page.goto('/signup')
    await page.context().clearCookies()
    await submitSignupForm(page, account)
    await page.getByRole('heading', { name: translate('csrf.expired.title') }).waitFor()
    assert.equal(await page.getByLabel(translate('label.email')).inputValue(), account.email)
    assert.equal(await password.inputValue(), '')
    await password.fill(account.password)
    await page.getByRole('button', { name: translate('resend.submit') }).click()
    await page.getByText(translate('flash.signedUp', { name: account.name })).waitFor()
  })
})

async function changePassword(
  page: Page,
  passwords: { current: string; next: string; confirmation: string }
): Promise<void> {
  await page.getByLabel(translate('label.currentPassword')).fill(passwords.current)
  await page.getByLabel(translate('label.newPassword'), { exact: true }).fill(passwords.next)
  await page.getByLabel(translate('label.repeatPassword')).fill(passwords.confirmation)
  await page.getByRole('button', { name: translate('account.password.title') }).click()
}
