import assert from 'node:assert/strict'
import { describe, test } from 'node:test'
import { eventually, newAccount, signedIn } from '../helper.ts'
import { browserSite, openPage, say, seeFocus, suiteOptions } from './browser.ts'

describe('with scripts', suiteOptions, () => {
  const site = browserSite()

  test('usual things are added by a tap each and one for all, and the button says how many', async t => {
    const client = await signedIn(t, site.server)
    for (const tipo of ['Arroz', 'Leite', 'Pão']) await client.addItem({ tipo })
    const ids = (await client.items()).map(({ id }) => id)
    await client.postJson('/carrinho/marcar', { done: ids, open: [] })
    for (const id of ids) await client.postJson('/apagar_artigo', { id })
    const page = await openPage(t, site, { as: client })
    await eventually(async () => {
      await page.goto('/carrinho/habituais')
      assert.equal(await page.getByRole('checkbox').count(), 3)
    })
    await page.getByRole('checkbox', { name: 'Arroz' }).click()
    await page.getByRole('button', { name: say('usual.js.one') }).waitFor()
    await page.getByRole('checkbox', { name: 'Pão' }).click()
    await page.getByRole('button', { name: say('usual.js.many', { count: 2 }) }).click()
    await page.waitForURL('**/carrinho/')
    assert.deepEqual((await client.items()).map(({ tipo }) => tipo).sort(), ['Arroz', 'Pão'])
    await client.addItem({ tipo: 'Leite' })
    await page.goto('/carrinho/habituais')
    assert.equal(await page.locator('marked-count button').count(), 0, 'nothing is left to add')
  })

  test('a mistyped email is asked about before the form is sent, and one tap goes on with the password that was typed', async t => {
    const page = await openPage(t, site)
    const account = newAccount()
    const email = `${account.email.split('@')[0]}@gmail`
    await page.goto('/signup')
    await page.getByLabel(say('label.name')).fill(account.name)
    await page.getByLabel(say('label.email')).fill(email)
    await page.getByLabel(say('label.password')).fill(account.password)
    await page.getByRole('button', { name: say('signup.title') }).click()
    const meant = page.getByRole('button', { name: say('email.use', { email: `${email}.com` }) })
    await seeFocus(meant)
    await meant.click()
    await page.waitForURL('**/carrinho/')
    await page.goto('/conta')
    await page.getByText(`${email}.com`).first().waitFor()
  })
})
