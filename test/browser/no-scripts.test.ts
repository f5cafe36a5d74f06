import assert from 'node:assert/strict'
import { describe, test } from 'node:test'
import type { Page } from 'playwright-core'
import { getTranslatorForLanguage } from '../../src/i18n/index.ts'
import {
  createInvitationLinkViaForm,
  createSignedInClient,
  generateAccountDetails,
  setUpSuiteSite,
  TestClient
} from '../helper.ts'
import { expectFocus, findOverflowingElements, findSmallTapTargets } from './accessibility.ts'
import { logInInBrowser, logOutInBrowser, signUpInBrowser, submitLoginForm, submitSignupForm } from './account-forms.ts'
import {
  BROWSER_SUITE_OPTIONS,
  chooseLanguage,
  openIsolatedPage,
  signUpAndOpenListPage,
  translateToPortuguese
} from './browser.ts'
import {
  addItemViaForm,
  clickItemAction,
  clickRemoveItem,
  expectListRows,
  locateItemCheckbox,
  locateQuantityField,
  locateQuickEntryButton,
  locateQuickEntryField,
  readAddItemForm
} from './list-page.ts'

describe('pages without JavaScript', BROWSER_SUITE_OPTIONS, () => {
  const site = setUpSuiteSite('sqlite', { chromium: true })

  test('a guest ticks, adds and saves items on a phone through a guest link', async t => {
    const owner = await createSignedInClient(t, site.server)
    await owner.addItem({ tipo: 'Leite', quantidade: 2, local: 'Mercado' })
    await owner.addItem({ tipo: 'Pão', quantidade: 1, local: 'Padaria' })
    const link = await createInvitationLinkViaForm(owner, { guest: '1' })

    const page = await openIsolatedPage(t, site, { javaScriptEnabled: false, viewport: { width: 360, height: 740 } })
    await page.goto(link)
    await locateItemCheckbox(page, 'Leite').check()
    await page.getByRole('button', { name: translateToPortuguese('list.save') }).click()
    await page.getByText(translateToPortuguese('list.js.ticked', { type: 'Leite' })).waitFor()
    assert.ok(await locateItemCheckbox(page, 'Leite').isChecked())

    await locateItemCheckbox(page, 'Pão').check()
    await page.getByLabel(translateToPortuguese('quick.label')).fill('3 ovos @Mercado')
    await page.getByLabel(translateToPortuguese('quick.label')).press('Enter')
    await page.getByText(translateToPortuguese('list.js.ticked', { type: 'Pão' })).waitFor()
    await locateItemCheckbox(page, 'ovos').waitFor()
    assert.deepEqual([await findSmallTapTargets(page), await findOverflowingElements(page)], [[], []])
    assert.deepEqual(
      (await owner.items()).map(({ tipo }) => tipo),
      ['ovos', 'Pão', 'Leite']
    )
  })

  test('a new user signs up, adds items, corrects invalid input, removes an item, logs out and logs in again', async t => {
    const page = await openIsolatedPage(t, site, { javaScriptEnabled: false })
    const account = generateAccountDetails()
    await signUpInBrowser(page, { ...account, password: 'curta' })
    await page
      .getByText(translateToPortuguese('field.passwordShort', { min: 8 }))
      .first()
      .waitFor()
    await page.getByLabel(translateToPortuguese('label.password')).fill(account.password)
    await page.getByRole('button', { name: translateToPortuguese('signup.title') }).click()
    await page.getByText(translateToPortuguese('flash.signedUp', { name: account.name })).waitFor()

    await addItemViaForm(page, { type: 'Leite', quantity: '6', shop: 'Mercado' })
    await page.getByText(translateToPortuguese('flash.added', { type: 'Leite' })).waitFor()
    await addItemViaForm(page, { type: 'Pão', quantity: '0', shop: 'Padaria' })
    const alert = page.getByRole('alert')
    await page.getByText(translateToPortuguese('field.amount', { max: 9999 })).waitFor()
    await expectFocus(alert)
    assert.deepEqual(await readAddItemForm(page), { type: 'Pão', quantity: '0', shop: 'Padaria' })
    await alert.getByRole('link', { name: translateToPortuguese('label.quantity') }).click()
    await expectFocus(locateQuantityField(page))
    await locateQuantityField(page).fill('2')
    await locateQuantityField(page).press('Enter')
    await expectListRows(page, ['6 Leite Mercado', '2 Pão Padaria'])

    await clickRemoveItem(page, 'Leite')
    await page.getByText(translateToPortuguese('list.js.removed', { type: 'Leite' })).waitFor()
    await expectListRows(page, ['2 Pão Padaria'])
    await logOutInBrowser(page)
    await page.getByText(translateToPortuguese('flash.signedOut')).waitFor()
    await logInInBrowser(page, { ...account, password: 'não é esta' })
    await alert.getByText(translateToPortuguese('login.failed')).waitFor()
    await logInInBrowser(page, account)
    await expectListRows(page, ['2 Pão Padaria'])
  })

  test('checkbox changes are saved by whichever button is pressed next', async t => {
    const items = ['Leite', 'Pão', 'Sal', 'Ovos'].map(tipo => ({ tipo, quantidade: 2, local: 'Mercado' }))
    const { page, client } = await signUpAndOpenListPage(t, site, { items, javaScriptEnabled: false })
    const getTickedNames = async () =>
      (await client.items()).flatMap(row => ('done' in row && row.done ? [row.tipo] : [])).sort()

    await locateItemCheckbox(page, 'Leite').check()
    await clickItemAction(page, 'Sal', 'list.more')
    await page.getByText(translateToPortuguese('list.js.counted', { type: 'Sal', amount: '3' })).waitFor()
    assert.deepEqual(await getTickedNames(), ['Leite'])

    await locateItemCheckbox(page, 'Leite').uncheck()
    await locateItemCheckbox(page, 'Pão').check()
    await locateQuickEntryField(page).fill('Chá')
    await locateQuickEntryButton(page).click()
    await page.getByText(translateToPortuguese('flash.added', { type: 'Chá' })).waitFor()
    assert.deepEqual(await getTickedNames(), ['Pão'])

    await locateItemCheckbox(page, 'Sal').check()
    await clickRemoveItem(page, 'Ovos')
    await page.getByText(translateToPortuguese('list.js.removed', { type: 'Ovos' })).waitFor()
    assert.deepEqual(await getTickedNames(), ['Pão', 'Sal'])

    await locateItemCheckbox(page, 'Pão').uncheck()
    await page.getByRole('button', { name: translateToPortuguese('list.clear') }).click()
    await page.getByText(translateToPortuguese('flash.cleared', { count: 1 })).waitFor()
    assert.deepEqual((await client.items()).map(({ tipo }) => tipo).sort(), ['Chá', 'Leite', 'Pão'])
    assert.deepEqual(await getTickedNames(), [])

    // Whether the browser restores the page or reloads it, the checkboxes must match the saved list.
    await locateItemCheckbox(page, 'Leite').check()
    await page.reload()
    await expectListRows(page, ['1 Chá Em qualquer loja', '2 Pão Mercado', '2 Leite Mercado'])
    assert.equal(await locateItemCheckbox(page, 'Leite').isChecked(), false)
  })

  test('the save button is visible from the last row of a long list', async t => {
    const items = Array.from({ length: 20 }, (_, n) => ({ tipo: `Artigo ${n}` }))
    const { page } = await signUpAndOpenListPage(t, site, {
      items,
      javaScriptEnabled: false,
      viewport: { width: 360, height: 740 }
    })
    await locateItemCheckbox(page, 'Artigo 0').check()
    const button = await page.getByRole('button', { name: translateToPortuguese('list.save') }).boundingBox()
    assert.ok(button && button.y >= 0 && button.y + button.height <= 740, JSON.stringify(button))
    await page.getByRole('button', { name: translateToPortuguese('list.save') }).click()
    await page.getByText(translateToPortuguese('list.js.ticked', { type: 'Artigo 0' })).waitFor()
  })

  test('the undo button also saves checkbox changes', async t => {
    const items = ['Leite', 'Pão', 'Sal', 'Ovos'].map(tipo => ({ tipo, quantidade: 2, local: 'Mercado' }))
    const { page, client } = await signUpAndOpenListPage(t, site, { items, javaScriptEnabled: false })
    const getTickedNames = async () =>
      (await client.items()).flatMap(row => ('done' in row && row.done ? [row.tipo] : [])).sort()

    await clickRemoveItem(page, 'Sal')
    await page.getByText(translateToPortuguese('list.js.removed', { type: 'Sal' })).waitFor()
    await locateItemCheckbox(page, 'Pão').check()
    await page.getByRole('button', { name: translateToPortuguese('undo.button') }).click()
    await page.getByText(translateToPortuguese('undo.done')).waitFor()
    assert.deepEqual(await getTickedNames(), ['Pão'])
    assert.equal((await client.items()).length, 4)

    // Undo must not be the form's default button, which Enter presses.
    await clickRemoveItem(page, 'Sal')
    await page.getByText(translateToPortuguese('list.js.removed', { type: 'Sal' })).waitFor()
    await locateItemCheckbox(page, 'Leite').check()
    await locateItemCheckbox(page, 'Leite').press('Enter')
    await page.getByText(translateToPortuguese('list.js.ticked', { type: 'Leite' })).waitFor()
    assert.equal((await client.items()).length, 3)
  })

  test('checkbox changes made after the session ended are shown after the login, and saved with one click', async t => {
    const items = ['Leite', 'Pão', 'Sal'].map(tipo => ({ tipo, quantidade: 2, local: 'Mercado' }))
    const { page, client } = await signUpAndOpenListPage(t, site, { items, javaScriptEnabled: false })
    await locateItemCheckbox(page, 'Sal').check()
    await page.getByRole('button', { name: translateToPortuguese('list.save') }).click()
    await page.getByText(translateToPortuguese('list.js.ticked', { type: 'Sal' })).waitFor()
    await client.logout()

    await locateItemCheckbox(page, 'Leite').check()
    await locateItemCheckbox(page, 'Sal').uncheck()
    await locateQuickEntryField(page).fill('2 kg arroz')
    await page.getByRole('button', { name: translateToPortuguese('list.save') }).click()
    await page.getByText(translateToPortuguese('login.keptBoxes')).waitFor()
    await submitLoginForm(page, client.account)
    await page.getByRole('heading', { level: 1, name: translateToPortuguese('pending.title') }).waitFor()
    await page.waitForLoadState()
    assert.deepEqual(await page.locator('.choices label').allInnerTexts(), [
      'Leite 2 · Mercado',
      `Sal 2 · Mercado · ${translateToPortuguese('pending.unticked')}`
    ])
    assert.ok(await page.getByLabel('Leite').isChecked())
    assert.ok(!(await page.getByLabel('Sal').isChecked()))
    await page.getByRole('button', { name: translateToPortuguese('list.save') }).click()
    await expectListRows(page, ['2 Sal Mercado', '2 Pão Mercado', '✓ Leite 2 · Mercado'])
    assert.equal(await locateQuickEntryField(page).inputValue(), '2 kg arroz')
    await page.reload()
    await expectListRows(page, ['2 Sal Mercado', '2 Pão Mercado', '✓ Leite 2 · Mercado'])
  })

  test('with JavaScript on, the language and logout buttons perform only their own action', async t => {
    const { page, client } = await signUpAndOpenListPage(t, site, { items: [{ tipo: 'Leite' }, { tipo: 'Pão' }] })
    await page.goto('/carrinho/?loja=Mercado')
    await locateItemCheckbox(page, 'Leite').check()
    await page.getByText(translateToPortuguese('list.js.ticked', { type: 'Leite' })).waitFor()
    await chooseLanguage(page, 'English')
    await page.getByLabel(getTranslatorForLanguage('en')('quick.label'), { exact: true }).waitFor()
    assert.match(page.url(), /loja=Mercado/)
    await chooseLanguage(page, 'Português')
    await expectListRows(page, ['5 Pão Mercado', '✓ Leite 5 · Mercado'])
    await logOutInBrowser(page)
    await page.getByText(translateToPortuguese('flash.signedOut')).waitFor()
    assert.ok(!(await client.isSignedIn()))
  })

  test('the language can be switched on the page', async t => {
    const page = await openIsolatedPage(t, site, { javaScriptEnabled: false })
    await page.goto('/signup')
    await chooseLanguage(page, 'English')
    await page.getByRole('heading', { level: 1, name: 'Create account' }).waitFor()
    await chooseLanguage(page, 'Español')
    await page.getByRole('heading', { level: 1, name: 'Crear cuenta' }).waitFor()
  })

  test('a user ends their other sessions and changes their password', async t => {
    const page = await openIsolatedPage(t, site, { javaScriptEnabled: false })
    const account = generateAccountDetails()
    await signUpInBrowser(page, account)
    await expectListRows(page, [])
    const phone = new TestClient(t, site.server)
    await phone.login(account)

    await page.getByRole('link', { name: translateToPortuguese('nav.account') }).click()
    const devices = page.locator('details', { hasText: translateToPortuguese('account.sessions.title') })
    const endOthers = devices.getByRole('button', { name: translateToPortuguese('account.sessions.endOthers') })
    await devices.locator('summary').click()
    await devices.getByLabel(translateToPortuguese('label.confirmPassword')).fill('não é esta')
    await endOthers.click()
    await page.getByText(translateToPortuguese('field.passwordWrong')).first().waitFor()
    await devices.getByLabel(translateToPortuguese('label.confirmPassword')).fill(account.password)
    await endOthers.click()
    await page.getByText(translateToPortuguese('flash.sessionsEnded', { count: 1 })).waitFor()
    await page.getByText(translateToPortuguese('account.sessions.count', { count: 1 }), { exact: true }).waitFor()
    assert.ok(!(await phone.isSignedIn()))

    const password = 'outra frase curta'
    await page.locator('#password summary').click()
    await changePassword(page, { current: 'não é esta', next: password, confirmation: 'outra frase' })
    await page.getByText(translateToPortuguese('field.passwordMismatch')).first().waitFor()
    await changePassword(page, { current: 'não é esta', next: password, confirmation: password })
    await page.getByText(translateToPortuguese('field.passwordWrong')).first().waitFor()
    await changePassword(page, { current: account.password, next: password, confirmation: password })
    await page.getByText(translateToPortuguese('flash.passwordChanged')).waitFor()
    await logOutInBrowser(page)
    await logInInBrowser(page, { ...account, password })
    await page.waitForURL('**/carrinho/')
  })

  test('an expired sign-up form asks again for the password only', async t => {
    const page = await openIsolatedPage(t, site, { javaScriptEnabled: false })
    const account = generateAccountDetails()
    const password = page.getByLabel(translateToPortuguese('label.password'))
    await page.goto('/signup')
    await page.context().clearCookies()
    await submitSignupForm(page, account)
    await page.getByRole('heading', { name: translateToPortuguese('csrf.expired.title') }).waitFor()
    assert.equal(await page.getByLabel(translateToPortuguese('label.email')).inputValue(), account.email)
    assert.equal(await password.inputValue(), '')
    await password.fill(account.password)
    await page.getByRole('button', { name: translateToPortuguese('resend.submit') }).click()
    await page.getByText(translateToPortuguese('flash.signedUp', { name: account.name })).waitFor()
  })
})

async function changePassword(
  page: Page,
  passwords: { current: string; next: string; confirmation: string }
): Promise<void> {
  await page.getByLabel(translateToPortuguese('label.currentPassword')).fill(passwords.current)
  await page.getByLabel(translateToPortuguese('label.newPassword'), { exact: true }).fill(passwords.next)
  await page.getByLabel(translateToPortuguese('label.repeatPassword')).fill(passwords.confirmation)
  await page.getByRole('button', { name: translateToPortuguese('account.password.title') }).click()
}
