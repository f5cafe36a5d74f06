// A list that Ana has open on her phone, and that Rui changes over HTTP.

import assert from 'node:assert/strict'
import type { TestContext } from 'node:test'
import type { Locator, Page } from 'playwright-core'
import { waitForPageCondition } from '../helper/page-condition.ts'
import { createSignedInClient, eventually, shareFirstListViaForms, type TestSite } from '../helper.ts'
import { openIsolatedPage, openListAndAwaitEventStream } from './browser.ts'

export const SHORT_LIST = ['arroz', 'café', 'leite', 'bananas', 'pão', 'champô']

/** Forty items in most aisles, three of them with a shop. */
export const WEEKLY_LIST =
  `2 kg laranjas|pilhas AA|7up|6 leite|pão de forma|12 ovos|bananas|arroz|3 latas de atum|pasta de dentes
fraldas|ervilhas congeladas|fiambre|peito de frango|bacalhau|8 iogurtes|tomate|alface|detergente da loiça|papel higiénico
bolachas|café|azeite|comida para gato|manteiga|queijo ralado|cebolas|cerveja|champô|gelado|esparguete|carne picada
sacos do lixo|chocolate|maçãs|água|prenda da Inês|sardinhas @Mercado|coentros @Mercado|flores @Mercado`.split(/[|\n]/)

export async function openFamilyList(
  t: TestContext,
  site: Parameters<typeof openIsolatedPage>[1],
  lines: readonly string[],
  { afterTyping, ...options }: Parameters<typeof openIsolatedPage>[2] & { afterTyping?(): Promise<unknown> } = {}
) {
  const ana = await createSignedInClient(t, site.server, 'Ana Sousa')
  const partner = await createSignedInClient(t, site.server, 'Rui Sousa')
  await ana.get('/carrinho/')
  await ana.post('/carrinho/', { entry: lines.join('\n') })
  await afterTyping?.()
  const base = await shareFirstListViaForms(ana, partner)
  await partner.get(`${base}/`)

  const findItem = async (name: string) => {
    const items = (await ana.items()) as unknown as { id: number; tipo: string }[]
    return items.find(({ tipo }) => tipo === name) ?? assert.fail(`${name} is not on the list`)
  }
  const post = async (action: string, fields: Record<string, string | number>) => {
    const { status, text } = await partner.postJson(`${base}/${action}`, fields)
    assert.ok(status < 300, text)
  }
  const rui = {
    post,
    add: (entry: string) => post('', { entry }),
    /** Adds a text with the page's form, which unlike JSON keeps one row for a product. */
    type: async (entry: string) => assert.equal((await partner.post(`${base}/`, { entry })).status, 303),
    tick: async (name: string) => post('marcar', { done: (await findItem(name)).id }),
    raise: async (name: string, by: number) =>
      post('quantidade', { step: `${(await findItem(name)).id}:${by * 1000}` }),
    /** Edits an item whose quantity is 1. */
    async edit(name: string, fields: Record<string, string>) {
      const seen = { product_type: name, quantity: '1', seen_product_type: name, seen_quantity: '1' }
      await post(`artigo/${(await findItem(name)).id}`, { ...seen, ...fields })
    }
  }

  const phone = { viewport: { width: 390, height: 844 }, isMobile: true, hasTouch: true }
  const page = await openIsolatedPage(t, site, { as: ana, allowsNetworkErrors: true, ...phone, ...options })
  if (options.blocksEventStream || options.javaScriptEnabled === false) await page.goto('/carrinho/')
  else await openListAndAwaitEventStream(page, '/carrinho/')
  return { page, ana, rui }
}

/** Returns the option of `openFamilyList` that makes its ticks so old that an addition returns their rows to the list. */
export const withOldTicks = ({ database }: Pick<TestSite, 'database'>) => ({
  afterTyping: () => database.query('update compras set done_at = done_at - 50000000')
})

/** Loads the lazy scripts, which a service worker would have cached, before a test disconnects the page. */
export async function loadLazyScripts(page: Page): Promise<void> {
  await page.locator('#quick textarea').press('Shift')
  await page.locator('quick-hints:defined').waitFor({ state: 'attached' })
  await waitForPageCondition(
    page,
    "performance.getEntriesByType('resource').some(({ name }) => name.includes('/morph.'))"
  )
}

export async function goOffline(page: Page): Promise<void> {
  await loadLazyScripts(page)
  await page.context().setOffline(true)
}

export const locateRow = (page: Page, name: string): Locator =>
  page.locator('#list li', { has: page.locator('.i').getByText(name, { exact: true }) })

/** Returns an element's distance from the top of the screen. */
export const readTop = async (element: Locator): Promise<number> =>
  Math.round((await element.boundingBox())?.y ?? Number.NaN)

export const scrollToCentre = (element: Locator): Promise<void> =>
  element.evaluate(node => node.scrollIntoView({ block: 'center' }))

export const expectText = (element: Locator, text: string): Promise<void> =>
  eventually(async () => assert.equal(await element.textContent(), text))

/** Makes the page refresh its list without waiting for the pause after the last tap. */
export const refreshListNow = (page: Page): Promise<void> =>
  page.locator('item-list').evaluate(list => (list as unknown as { refreshNow(): Promise<void> }).refreshNow())
