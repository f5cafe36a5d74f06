import assert from 'node:assert/strict'
import { describe, test } from 'node:test'
import type { Page } from 'playwright-core'
import { translator } from '../../src/i18n/index.ts'
import { invite } from '../helper/invitations.ts'
import { Client, newAccount, signedIn } from '../helper.ts'
import {
  addInFields,
  browserSite,
  logIn,
  logOut,
  openList,
  openPage,
  outgrownElements,
  pressInPanel,
  quantityField,
  quickButton,
  quickField,
  readForm,
  removeItem,
  say,
  seeFocus,
  seeList,
  sendLogin,
  sendSignup,
  signUp,
  smallTargets,
  suiteOptions,
  tickBox
} from './browser.ts'

describe('without scripts', suiteOptions, () => {
  const site = browserSite()

  test('a guest ticks, adds and saves on a phone, by a link and without an account', async t => {
    const owner = await signedIn(t, site.server)
    await owner.addItem({ tipo: 'Leite', quantidade: 2, local: 'Mercado' })
    await owner.addItem({ tipo: 'Pão', quantidade: 1, local: 'Padaria' })
    const link = await invite(owner, { guest: '1' })

    const page = await openPage(t, site, { javaScriptEnabled: false, viewport: { width: 360, height: 740 } })
    await page.goto(link)
    await tickBox(page, 'Leite').check()
    await page.getByRole('button', { name: say('list.save') }).click()
    await page.getByText(say('list.js.ticked', { type: 'Leite' })).waitFor()
    assert.ok(await tickBox(page, 'Leite').isChecked())

    await tickBox(page, 'Pão').check()
    await page.getByLabel(say('quick.label')).fill('3 ovos @Mercado')
    await page.getByLabel(say('quick.label')).press('Enter')
    await page.getByText(say('list.js.ticked', { type: 'Pão' })).waitFor()
    await tickBox(page, 'ovos').waitFor()
    assert.deepEqual([await smallTargets(page), await outgrownElements(page)], [[], []])
    assert.deepEqual(
      (await owner.items()).map(({ tipo }) => tipo),
      ['ovos', 'Pão', 'Leite']
    )
  })

  test('a newcomer signs up, adds, is corrected, deletes, leaves and comes back', async t => {
    const page = await openPage(t, site, { javaScriptEnabled: false })
    const account = newAccount()
    await signUp(page, { ...account, password: 'curta' })
    await page
      .getByText(say('field.passwordShort', { min: 8 }))
      .first()
      .waitFor()
    await page.getByLabel(say('label.password')).fill(account.password)
    await page.getByRole('button', { name: say('signup.title') }).click()
    await page.getByText(say('flash.signedUp', { name: account.name })).waitFor()

    await addInFields(page, { type: 'Leite', quantity: '6', shop: 'Mercado' })
    await page.getByText(say('flash.added', { type: 'Leite' })).waitFor()
    await addInFields(page, { type: 'Pão', quantity: '0', shop: 'Padaria' })
    const alert = page.getByRole('alert')
    await alert.getByText(say('field.amount', { max: 9999 })).waitFor()
    await seeFocus(alert)
    assert.deepEqual(await readForm(page), { type: 'Pão', quantity: '0', shop: 'Padaria' })
    await alert.getByRole('link', { name: say('label.quantity') }).click()
    await seeFocus(quantityField(page))
    await quantityField(page).fill('2')
    await quantityField(page).press('Enter')
    await seeList(page, ['6 Leite Mercado', '2 Pão Padaria'])

    await removeItem(page, 'Leite')
    await page.getByText(say('list.js.removed', { type: 'Leite' })).waitFor()
    await seeList(page, ['2 Pão Padaria'])
    await logOut(page)
    await page.getByText(say('flash.signedOut')).waitFor()
    await logIn(page, { ...account, password: 'não é esta' })
    await alert.getByText(say('login.failed')).waitFor()
    await logIn(page, account)
    await seeList(page, ['2 Pão Padaria'])
  })

  test('what was ticked is saved by whatever button is pressed next', async t => {
    const items = ['Leite', 'Pão', 'Sal', 'Ovos'].map(tipo => ({ tipo, quantidade: 2, local: 'Mercado' }))
    const { page, client } = await openList(t, site, { items, javaScriptEnabled: false })
    const ticked = async () =>
      (await client.items()).flatMap(row => ('done' in row && row.done ? [row.tipo] : [])).sort()

    await tickBox(page, 'Leite').check()
    await pressInPanel(page, 'Sal', 'list.more')
    await page.getByText(say('list.js.counted', { type: 'Sal', amount: '3' })).waitFor()
    assert.deepEqual(await ticked(), ['Leite'])

    await tickBox(page, 'Leite').uncheck()
    await tickBox(page, 'Pão').check()
    await quickField(page).fill('Chá')
    await quickButton(page).click()
    await page.getByText(say('flash.added', { type: 'Chá' })).waitFor()
    assert.deepEqual(await ticked(), ['Pão'])

    await tickBox(page, 'Sal').check()
    await removeItem(page, 'Ovos')
    await page.getByText(say('list.js.removed', { type: 'Ovos' })).waitFor()
    assert.deepEqual(await ticked(), ['Pão', 'Sal'])

    await tickBox(page, 'Pão').uncheck()
    await page.getByRole('button', { name: say('list.clear') }).click()
    await page.getByText(say('flash.cleared', { count: 1 })).waitFor()
    assert.deepEqual((await client.items()).map(({ tipo }) => tipo).sort(), ['Chá', 'Leite', 'Pão'])
    assert.deepEqual(await ticked(), [])

    // Back to a page that the browser kept, or loads anew: its boxes are those of the list.
    await tickBox(page, 'Leite').check()
    await page.reload()
    await seeList(page, ['1 Chá Em qualquer loja', '2 Pão Mercado', '2 Leite Mercado'])
    assert.equal(await tickBox(page, 'Leite').isChecked(), false)
  })

  test('the button that saves what was ticked is in reach from the last row of a long list', async t => {
    const items = Array.from({ length: 20 }, (_, n) => ({ tipo: `Artigo ${n}` }))
    const { page } = await openList(t, site, { items, javaScriptEnabled: false, viewport: { width: 360, height: 740 } })
    await tickBox(page, 'Artigo 0').check()
    const button = await page.getByRole('button', { name: say('list.save') }).boundingBox()
    assert.ok(button && button.y >= 0 && button.y + button.height <= 740, JSON.stringify(button))
    await page.getByRole('button', { name: say('list.save') }).click()
    await page.getByText(say('list.js.ticked', { type: 'Artigo 0' })).waitFor()
  })

  test('what was ticked is saved by the button that undoes, too', async t => {
    const items = ['Leite', 'Pão', 'Sal', 'Ovos'].map(tipo => ({ tipo, quantidade: 2, local: 'Mercado' }))
    const { page, client } = await openList(t, site, { items, javaScriptEnabled: false })
    const ticked = async () =>
      (await client.items()).flatMap(row => ('done' in row && row.done ? [row.tipo] : [])).sort()

    await removeItem(page, 'Sal')
    await page.getByText(say('list.js.removed', { type: 'Sal' })).waitFor()
    await tickBox(page, 'Pão').check()
    await page.getByRole('button', { name: say('undo.button') }).click()
    await page.getByText(say('undo.done')).waitFor()
    assert.deepEqual(await ticked(), ['Pão'])
    assert.equal((await client.items()).length, 4)

    // It is not what the Enter key presses.
    await removeItem(page, 'Sal')
    await page.getByText(say('list.js.removed', { type: 'Sal' })).waitFor()
    await tickBox(page, 'Leite').check()
    await tickBox(page, 'Leite').press('Enter')
    await page.getByText(say('list.js.ticked', { type: 'Leite' })).waitFor()
    assert.equal((await client.items()).length, 3)
  })

  test('what was ticked on a page whose session had ended is shown after the login, and saved with one press', async t => {
    const items = ['Leite', 'Pão', 'Sal'].map(tipo => ({ tipo, quantidade: 2, local: 'Mercado' }))
    const { page, client } = await openList(t, site, { items, javaScriptEnabled: false })
    await tickBox(page, 'Sal').check()
    await page.getByRole('button', { name: say('list.save') }).click()
    await page.getByText(say('list.js.ticked', { type: 'Sal' })).waitFor()
    await client.logout()

    await tickBox(page, 'Leite').check()
    await tickBox(page, 'Sal').uncheck()
    await quickField(page).fill('2 kg arroz')
    await page.getByRole('button', { name: say('list.save') }).click()
    await page.getByText(say('login.keptBoxes')).waitFor()
    await sendLogin(page, client.account)
    await page.getByRole('heading', { level: 1, name: say('pending.title') }).waitFor()
    await page.waitForLoadState()
    assert.deepEqual(await page.locator('.choices label').allInnerTexts(), [
      'Leite 2 · Mercado',
      `Sal 2 · Mercado · ${say('pending.unticked')}`
    ])
    assert.ok(await page.getByLabel('Leite').isChecked())
    assert.ok(!(await page.getByLabel('Sal').isChecked()))
    await page.getByRole('button', { name: say('list.save') }).click()
    await seeList(page, ['2 Sal Mercado', '2 Pão Mercado', '✓ Leite 2 · Mercado'])
    assert.equal(await quickField(page).inputValue(), '2 kg arroz')
    await page.reload()
    await seeList(page, ['2 Sal Mercado', '2 Pão Mercado', '✓ Leite 2 · Mercado'])
  })

  test('with scripts the same buttons do what they say, and nothing else', async t => {
    const { page, client } = await openList(t, site, { items: [{ tipo: 'Leite' }, { tipo: 'Pão' }] })
    await page.goto('/carrinho/?loja=Mercado')
    await tickBox(page, 'Leite').check()
    await page.getByText(say('list.js.ticked', { type: 'Leite' })).waitFor()
    await page.getByRole('button', { name: 'English' }).click()
    await page.getByLabel(translator('en')('quick.label'), { exact: true }).waitFor()
    assert.match(page.url(), /loja=Mercado/)
    await page.getByRole('button', { name: 'Português' }).click()
    await seeList(page, ['5 Pão Mercado', '✓ Leite 5 · Mercado'])
    await logOut(page)
    await page.getByText(say('flash.signedOut')).waitFor()
    assert.ok(!(await client.isSignedIn()))
  })

  test('the language is chosen on the page', async t => {
    const page = await openPage(t, site, { javaScriptEnabled: false })
    await page.goto('/signup')
    await page.getByRole('button', { name: 'English' }).click()
    await page.getByRole('heading', { level: 1, name: 'Create account' }).waitFor()
    await page.getByRole('button', { name: 'Español' }).click()
    await page.getByRole('heading', { level: 1, name: 'Crear cuenta' }).waitFor()
  })

  test('the password is changed and the other sessions are ended', async t => {
    const page = await openPage(t, site, { javaScriptEnabled: false })
    const account = newAccount()
    await signUp(page, account)
    await seeList(page, [])
    const phone = new Client(t, site.server)
    await phone.login(account)

    await page.getByRole('link', { name: say('nav.account') }).click()
    const devices = page.locator('details', { hasText: say('account.sessions.title') })
    const endOthers = devices.getByRole('button', { name: say('account.sessions.endOthers') })
    await devices.locator('summary').click()
    await devices.getByLabel(say('label.confirmPassword')).fill('não é esta')
    await endOthers.click()
    await page.getByText(say('field.passwordWrong')).first().waitFor()
    await devices.getByLabel(say('label.confirmPassword')).fill(account.password)
    await endOthers.click()
    await page.getByText(say('flash.sessionsEnded', { count: 1 })).waitFor()
    await page.getByText(say('account.sessions.count', { count: 1 }), { exact: true }).waitFor()
    assert.ok(!(await phone.isSignedIn()))

    const password = 'outra frase curta'
    await page.locator('#password summary').click()
    await changePassword(page, { current: 'não é esta', next: password, again: 'outra frase' })
    await page.getByText(say('field.passwordMismatch')).first().waitFor()
    await changePassword(page, { current: 'não é esta', next: password, again: password })
    await page.getByText(say('field.passwordWrong')).first().waitFor()
    await changePassword(page, { current: account.password, next: password, again: password })
    await page.getByText(say('flash.passwordChanged')).waitFor()
    await logOut(page)
    await logIn(page, { ...account, password })
    await page.waitForURL('**/carrinho/')
  })

  test('an expired sign-up asks for the password again, and for nothing else', async t => {
    const page = await openPage(t, site, { javaScriptEnabled: false })
    const account = newAccount()
    const password = page.getByLabel(say('label.password'))
    await page.goto('/signup')
    await page.context().clearCookies()
    await sendSignup(page, account)
    await page.getByRole('heading', { name: say('csrf.expired.title') }).waitFor()
    assert.equal(await page.getByLabel(say('label.email')).inputValue(), account.email)
    assert.equal(await password.inputValue(), '')
    await password.fill(account.password)
    await page.getByRole('button', { name: say('resend.submit') }).click()
    await page.getByText(say('flash.signedUp', { name: account.name })).waitFor()
  })
})

async function changePassword(page: Page, typed: { current: string; next: string; again: string }): Promise<void> {
  await page.getByLabel(say('label.currentPassword')).fill(typed.current)
  await page.getByLabel(say('label.newPassword'), { exact: true }).fill(typed.next)
  await page.getByLabel(say('label.repeatPassword')).fill(typed.again)
  await page.getByRole('button', { name: say('account.password.title') }).click()
}
