import assert from 'node:assert/strict'
import { describe, test } from 'node:test'
import type { Page } from 'playwright-core'
import { eventually, signedIn } from '../helper.ts'
import { browserSite, openPage, suiteOptions } from './browser.ts'

/** All that somebody can write in, but passwords, which no browser brings back. */
const written =
  'main textarea:not([readonly]), main input:is([type="text"], [type="email"], [type="search"]):not([readonly], [hidden])'

const valuesOf = (page: Page): Promise<string[]> =>
  page.locator(written).evaluateAll(fields => fields.map(field => `${field.id} ${field.value}`))

/** Another text into each. */
async function write(page: Page): Promise<string[]> {
  await page.locator('details').evaluateAll(all => {
    for (const one of all) one.open = true
  })
  await page.locator(written).evaluateAll(fields => {
    for (const [n, field] of fields.entries()) field.value = `${n + 2}`
  })
  return valuesOf(page)
}

async function seeAgain(page: Page, path: string): Promise<void> {
  await page.goto(path)
  const typed = await write(page)
  assert.ok(typed.length > 0, path)
  await page.goto('/health/live')
  await page.goBack()
  await eventually(async () => assert.deepEqual(await valuesOf(page), typed, path))
}

describe('what was typed and not sent', suiteOptions, () => {
  const site = browserSite()

  for (const javaScriptEnabled of [true, false]) {
    test(`is there again after Back, on every page, ${javaScriptEnabled ? 'with' : 'without'} scripts`, async t => {
      const client = await signedIn(t, site.server)
      const visitor = await openPage(t, site, { javaScriptEnabled })
      for (const path of ['/login', '/signup']) await seeAgain(visitor, path)
      const page = await openPage(t, site, { javaScriptEnabled, as: client })
      await seeAgain(page, '/carrinho/')
      await client.addItem({ tipo: 'Leite' })
      const [{ id } = { id: 0 }] = await client.items()
      const rest = ['novo', 'opcoes', `artigo/${id}`].map(one => `/carrinho/${one}`)
      for (const path of ['/carrinho/', ...rest, '/listas/', '/procurar', '/carrinho/habituais?q=leite', '/conta'])
        await seeAgain(page, path)
    })
  }

  test('is read as if it had just been typed', async t => {
    const client = await signedIn(t, site.server)
    const page = await openPage(t, site, { as: client })
    await page.goto('/carrinho/')
    await page.locator('#f-entry').fill('2,5 kg laranjas')
    await page.goto('/health/live')
    await page.goBack()
    await page.locator('.understood').getByText('2,5 kg').waitFor()
  })

  test('does not tick a box of another item after Back', async t => {
    const client = await signedIn(t, site.server)
    for (const tipo of ['Leite', 'Pão']) await client.addItem({ tipo })
    const page = await openPage(t, site, { as: client, javaScriptEnabled: false })
    await page.goto('/carrinho/')
    await page.getByRole('checkbox', { name: 'Pão' }).check()
    await page.goto('/health/live')
    await client.addItem({ tipo: 'Sal' })
    await page.goBack()
    await page.getByRole('checkbox', { name: 'Sal' }).waitFor()
    assert.equal(await page.getByRole('checkbox', { checked: true }).count(), 0)
  })
})
