import assert from 'node:assert/strict'
import { describe, test } from 'node:test'
import { createSignedInClient, setUpSuiteSite } from '../helper.ts'
import { findBrokenWords, findOverflowingElements, setBrowserFontSize } from './accessibility.ts'
import { BROWSER_SUITE_OPTIONS, openIsolatedPage } from './browser.ts'

const PHONE = { width: 360, height: 740 }
const LINES = {
  'en-GB': [
    '1.25 cups milk',
    '1 handful fresh basil leaves (to serve)',
    '1250 g strawberries £12.50',
    '12 bottles mayonnaise @Supermarket',
    'toothbrushes',
    '6 bananas £1.20 each'
  ],
  'pt-PT': [
    '1,25 chávenas de leite',
    '12 embalagens de guardanapos (reutilizáveis)',
    '1250 g framboesas 12,50 €',
    '2 garrafas de refrigerante @Intermarché',
    'desodorizante',
    '6 bananas 1,20 € cada'
  ],
  'es-ES': [
    '1,25 tazas de leche',
    '3 cucharaditas de mantequilla (derretida)',
    '1250 g champiñones 12,50 €',
    '12 paquetes de servilletas @Mercadona',
    'lavavajillas',
    '6 plátanos 1,20 € cada uno'
  ]
}
const LIST_PAGES = [
  'novo',
  'corredores',
  'mover',
  'texto',
  'imprimir',
  'historico',
  'historico/1',
  'opcoes',
  'habituais',
  'partilhar'
]
const SITE_PAGES = [
  '/listas/',
  '/listas/importar',
  '/procurar?q=le',
  '/conta',
  '/conta/ligar',
  '/conta/desligar',
  '/conta/tokens',
  '/conta/apagar',
  '/servidor'
]
const PUBLIC_PAGES = ['/', '/login', '/signup', '/recuperar', '/nada']

describe('a phone with 200% text size', BROWSER_SUITE_OPTIONS, () => {
  const site = setUpSuiteSite('sqlite', { chromium: true })

  for (const [locale, lines] of Object.entries(LINES)) {
    test(`splits no word or number, and leaves most of the screen to the list, in ${locale}`, async t => {
      const client = await createSignedInClient(t, site.server)
      const page = await openIsolatedPage(t, site, { as: client, locale, viewport: PHONE })
      const problems: string[] = []
      const check = async (state: string, selector = 'main') => {
        await page.locator(selector).first().waitFor()
        await page.locator('details:not(.menu, .tile-backdrop #tiles-manage *)').evaluateAll(all => {
          for (const details of all) details.open = true
        })
        assert.equal(await page.evaluate('getComputedStyle(document.documentElement).fontSize'), '32px')
        const found = [...(await findBrokenWords(page)), ...(await findOverflowingElements(page))]
        problems.push(...found.map(problem => `${state}: ${problem}`))
      }
      const visit = async (path: string) => {
        await page.goto(path)
        await check(path)
      }
      const checkHeader = async (state: string) => {
        const top = Number((await page.locator('#list').boundingBox())?.y)
        if (top > PHONE.height * 0.45) problems.push(`${state}: the list starts at ${top}`)
      }

      await setBrowserFontSize(page, 200)
      await visit('/carrinho/')
      await page.locator('#f-entry').fill(lines.join('\n'))
      await check('preview', 'entry-preview li')
      await page.locator('entry-preview .wide').click()
      await check('toast', 'toast-region .undo')
      await page.locator('#list[data-priced] h3').first().waitFor()
      await visit('/carrinho/')
      await checkHeader('rows')
      await page.locator('.menu summary').click()
      await check('menu')
      await visit(String(await page.locator('#ways a').nth(1).getAttribute('href')))
      for (const [state, opener] of Object.entries({ editor: 'a', shops: '.pick-shop', price: '.set-price' })) {
        await page.goto('/carrinho/')
        await page.locator('#list button.n').first().press('Enter')
        await check('panel', '.panel')
        await page.locator(`.panel ${opener}`).press('Enter')
        await check(state, '.editor')
      }

      const ids = (await client.items()).map(({ id }) => id)
      for (const path of SITE_PAGES) await visit(path)
      for (const path of [`artigo/${ids[0]}`, ...LIST_PAGES]) await visit(`/carrinho/${path}`)
      await page.locator('#f-guest').click()
      await check('link', '#f-link')
      await page.goto(await page.locator('#f-link').inputValue())
      await check('guest', 'guest-list:defined')
      await checkHeader('guest')

      // Some of the pastes are recipes, of which "Same as last time" offers nothing.
      await client.addItem({ tipo: 'Wholemeal bread', quantidade: 2 })
      await client.postJson('/carrinho/marcar', { done: (await client.items()).map(({ id }) => id) })
      await page.goto('/carrinho/')
      await check('basket', '.done')
      await page.locator('.clear').press('Enter')
      await page.locator('#empty .open-tiles').press('Enter')
      await check('tiles', '.last-trip')

      await page.goto('/servidor')
      await page.context().clearCookies()
      for (const path of PUBLIC_PAGES) await visit(path)
      assert.deepEqual(problems, [])
    })
  }
})

describe('a phone of 320 px', BROWSER_SUITE_OPTIONS, () => {
  const site = setUpSuiteSite('sqlite', { chromium: true })

  test('splits no German word of a heading, a tile or a search result, and has a button to create a list', async t => {
    const client = await createSignedInClient(t, site.server)
    await client.addItem({ tipo: 'Fischstäbchen' })
    await client.postJson('/carrinho/marcar', { done: (await client.items()).map(({ id }) => id) })
    const page = await openIsolatedPage(t, site, { as: client, locale: 'de-DE', viewport: { width: 320, height: 640 } })
    await page.goto('/carrinho/')
    await page.locator('.clear').press('Enter')
    await page.locator('#empty').waitFor()
    for (const tipo of ['Wasser', 'Saft', 'Bier', 'Chips', 'Salz'])
      await client.addItem({ tipo, local: 'Getränkemarkt' })
    for (const path of ['/procurar?q=fisch', '/carrinho/habituais', '/carrinho/']) {
      await page.goto(path)
      assert.deepEqual([...(await findBrokenWords(page)), ...(await findOverflowingElements(page))], [], path)
    }
    await page.locator('.bar h1 a').click()
    await page.locator('.switcher summary').click()
    const style = 'getComputedStyle(document.querySelector(".switcher button"))'
    assert.notEqual(await page.evaluate(`${style}.backgroundColor`), 'rgba(0, 0, 0, 0)')
  })
})
