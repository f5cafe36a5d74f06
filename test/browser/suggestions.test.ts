import assert from 'node:assert/strict'
import { describe, test } from 'node:test'
import { createSignedInClient, eventually, generateAccountDetails, setUpSuiteSite } from '../helper.ts'
import { expectFocus } from './accessibility.ts'
import { BROWSER_SUITE_OPTIONS, openIsolatedPage, translateToPortuguese } from './browser.ts'

describe('suggestions with JavaScript', BROWSER_SUITE_OPTIONS, () => {
  const site = setUpSuiteSite('sqlite', { chromium: true })

  test('selected suggestions are added with one button, which shows their count', async t => {
    const client = await createSignedInClient(t, site.server)
    for (const tipo of ['Arroz', 'Leite', 'Pão']) await client.addItem({ tipo })
    const ids = (await client.items()).map(({ id }) => id)
    await client.postJson('/carrinho/marcar', { done: ids, open: [] })
    for (const id of ids) await client.postJson('/apagar_artigo', { id })
    const page = await openIsolatedPage(t, site, { as: client })
    await eventually(async () => {
      await page.goto('/carrinho/habituais')
      assert.equal(await page.getByRole('checkbox').count(), 3)
    })
    await page.getByRole('checkbox', { name: 'Arroz' }).click()
    await page.getByRole('button', { name: translateToPortuguese('usual.js.add', { count: 1 }) }).waitFor()
    await page.getByRole('checkbox', { name: 'Pão' }).click()
    await page.getByRole('button', { name: translateToPortuguese('usual.js.add', { count: 2 }) }).click()
    await page.waitForURL('**/carrinho/')
    assert.deepEqual((await client.items()).map(({ tipo }) => tipo).sort(), ['Arroz', 'Pão'])
    await client.addItem({ tipo: 'Leite' })
    await page.goto('/carrinho/habituais')
    assert.equal(await page.locator('marked-count button').count(), 0, 'nothing is left to add')
  })

  test('the sign-up form suggests a correction for an e-mail typo, and accepting it submits with the typed password', async t => {
    const page = await openIsolatedPage(t, site)
    const account = generateAccountDetails()
    const email = `${account.email.split('@')[0]}@gmail`
    await page.goto('/signup')
    await page.getByLabel(translateToPortuguese('label.name')).fill(account.name)
    await page.getByLabel(translateToPortuguese('label.email')).fill(email)
    await page.getByLabel(translateToPortuguese('label.password')).fill(account.password)
    await page.getByRole('button', { name: translateToPortuguese('signup.title') }).click()
    const correctionButton = page.getByRole('button', {
      name: translateToPortuguese('email.use', { email: `${email}.com` })
    })
    await expectFocus(correctionButton)
    await correctionButton.click()
    await page.waitForURL('**/carrinho/')
    await page.goto('/conta')
    await page.getByText(`${email}.com`).first().waitFor()
  })
})
