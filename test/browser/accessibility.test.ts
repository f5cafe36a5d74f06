import assert from 'node:assert/strict'
import { describe, test } from 'node:test'
import type { Page } from 'playwright-core'
import {
  generateAccountDetails,
  setUpSuiteSite,
  createSignedInClient as signUpClient,
  type TestAccountDetails
} from '../helper.ts'
import { findAxeViolations, findOverflowingElements, findSmallTapTargets, setBrowserFontSize } from './accessibility.ts'
import { logInInBrowser, signUpInBrowser } from './account-forms.ts'
import { BROWSER_SUITE_OPTIONS, openIsolatedPage, signUpAndOpenListPage, translateToPortuguese } from './browser.ts'
import { goOffline, openFamilyList, refreshListNow, SHORT_LIST } from './family.ts'
import {
  addItemViaForm,
  locateItemCheckbox,
  locateQuantityButton,
  locateQuickEntryField,
  openRowEditor
} from './list-page.ts'
import { expectNeedLookMessage, expectUnsentChangeCount } from './outbox.ts'

const longWord = 'Rindfleischetikettierungsüberwachungsaufgabenübertragungsgesetz'.repeat(2).slice(0, 140)

interface PageCase {
  name: string
  /** Serves an empty page script instead of disabling JavaScript, because axe needs JavaScript to run. */
  withoutScript?: boolean
  open(page: Page, account: TestAccountDetails): Promise<unknown>
}

const publicPages: PageCase[] = [
  { name: 'the home page', open: page => page.goto('/') },
  {
    name: 'the login form with an error',
    open: page => logInInBrowser(page, { email: 'ana@example.org', password: 'não é esta' })
  },
  {
    name: 'the sign-up form with errors',
    open: page => signUpInBrowser(page, { ...generateAccountDetails(), email: 'ana', password: '' })
  },
  { name: 'the forgotten-password page', open: page => page.goto('/recuperar') },
  { name: 'the server page', open: page => page.goto('/servidor') },
  { name: 'the cluster page', open: page => page.goto('/cluster') },
  { name: 'the API documentation', open: page => page.goto('/api') },
  { name: 'the 404 page', open: page => page.goto('/nada') }
]

async function openInvalidItemForm(page: Page): Promise<void> {
  await addItemViaForm(page, { type: '', quantity: '0', shop: 'Mercado' })
  await page.locator('[aria-invalid]').first().waitFor()
}

async function createGuestLink(page: Page): Promise<void> {
  await page.goto('/carrinho/partilhar')
  await page.locator('#guest summary').click()
  await page.locator('#f-guest').click()
  await page.getByText(translateToPortuguese('address.onlyComputer')).waitFor()
}

async function previewImport(page: Page, file: { name: string; mimeType: string; buffer: Buffer }): Promise<void> {
  await page.goto('/listas/importar')
  await page.getByLabel(translateToPortuguese('import.file')).setInputFiles(file)
  await page.getByRole('button', { name: translateToPortuguese('import.look') }).click()
}

const authenticatedPages: PageCase[] = [
  { name: 'the empty list', open: page => page.goto('/carrinho/') },
  { name: 'the detailed add-item form', open: page => page.goto('/carrinho/novo') },
  { name: 'the add-item form with errors', open: openInvalidItemForm },
  {
    name: 'the list menu',
    async open(page) {
      await page.goto('/carrinho/')
      await page.locator('.menu summary').click()
    }
  },
  {
    name: 'the list with items',
    async open(page) {
      for (const [type, quantity, shop] of [
        ['Pão', '1', 'Padaria'],
        ['🧀 حليب', '12', 'Mercado'],
        [longWord, '9999', longWord]
      ] as const) {
        await addItemViaForm(page, { type, quantity, shop })
        await page.locator('toast-region').getByText(type).waitFor()
      }
    }
  },
  {
    name: 'the expired-form page',
    withoutScript: true,
    async open(page) {
      await page.goto('/carrinho/novo')
      await page.context().clearCookies({ name: 'carrinho_csrf' })
      await addItemViaForm(page, { type: longWord, quantity: '2', shop: 'Mercado' })
    }
  },
  {
    name: 'the password form with errors',
    async open(page) {
      await page.goto('/conta')
      await page.locator('#password summary').click()
      await page.getByRole('button', { name: translateToPortuguese('account.password.title') }).click()
      await page.locator('[aria-invalid]').first().waitFor()
    }
  },
  {
    name: 'the name and e-mail form with errors',
    async open(page) {
      await page.goto('/conta')
      await page.getByText(translateToPortuguese('account.identity.title'), { exact: true }).click()
      await page.getByRole('button', { name: translateToPortuguese('account.identity.submit') }).click()
      await page.locator('[aria-invalid]').first().waitFor()
    }
  },
  {
    name: 'the search results page',
    async open(page) {
      await page.goto('/procurar?q=p%C3%A3o')
      await page.getByRole('heading', { level: 2 }).waitFor()
    }
  },
  { name: 'the lists page', open: page => page.goto('/listas/') },
  {
    name: 'the new-list form with an error',
    async open(page) {
      await page.goto('/listas/')
      await page.getByRole('button', { name: translateToPortuguese('lists.make') }).click()
      await page.locator('[aria-invalid]').first().waitFor()
    }
  },
  {
    name: 'the lists page with archived, deleted and template lists',
    async open(page) {
      for (const [name, actionKey] of [
        [longWord.slice(0, 80), undefined],
        ['Guardada', 'lists.putAway'],
        ['Apagada', 'lists.remove'],
        ['O costume', 'lists.toTemplate']
      ] as const) {
        await page.goto('/listas/')
        await page.getByLabel(translateToPortuguese('label.listName')).fill(name)
        await page.getByRole('button', { name: translateToPortuguese('lists.make') }).click()
        await page.waitForURL(/listas\/\d+\/$/)
        if (!actionKey) continue
        await page.goto(`${page.url()}opcoes`)
        await page.locator('.collapsible > summary').evaluateAll(summaries => {
          for (const summary of summaries) summary.click()
        })
        await page.getByRole('button', { name: translateToPortuguese(actionKey) }).click()
        await page.locator('toast-region').getByText(name).waitFor()
      }
      await page.goto('/listas/')
    }
  },
  { name: 'the import page', open: page => page.goto('/listas/importar') },
  {
    name: 'the import preview',
    async open(page) {
      const csv = `Artigo;Quantidade;Loja\n${longWord};1.500;${longWord}\n;3;\nAzeite;muito;Mercado\n`
      await previewImport(page, { name: 'Natal.csv', mimeType: 'text/csv', buffer: Buffer.from(csv) })
      await page.getByRole('button', { name: translateToPortuguese('import.make'), exact: true }).waitFor()
      await page.getByText(translateToPortuguese('import.correct')).click()
    }
  },
  {
    name: 'the import page with an error',
    async open(page) {
      await previewImport(page, {
        name: 'a.pdf',
        mimeType: 'application/pdf',
        buffer: Buffer.from('%PDF-1.7\n%\xe2\xe3')
      })
      await page.locator('[aria-invalid]').first().waitFor()
    }
  },
  { name: 'the sharing page', open: page => page.goto('/carrinho/partilhar') },
  { name: 'the page with a new guest link', open: createGuestLink },
  {
    name: 'the guest view',
    async open(page) {
      await createGuestLink(page)
      await page.getByRole('link', { name: translateToPortuguese('invitation.open') }).click()
      await page.locator('guest-list:defined').waitFor()
    }
  },
  { name: 'the list options page', open: page => page.goto('/carrinho/opcoes') },
  { name: 'the move-items page', open: page => page.goto('/carrinho/mover') },
  {
    name: 'the move-items page with an error',
    async open(page) {
      await page.goto('/carrinho/mover')
      await page.getByRole('button', { name: translateToPortuguese('move.move') }).click()
      await page.getByText(translateToPortuguese('move.none')).waitFor()
    }
  },
  {
    name: 'the pending-ticks page',
    async open(page) {
      await page.goto('/carrinho/')
      const id = await page.locator('#items li').first().getAttribute('data-item')
      await page.goto(`/carrinho/marcados?marcar=${id}&desde=${Date.now()}`)
      await page.getByText(translateToPortuguese('pending.text')).waitFor()
    }
  },
  { name: 'the history page', open: page => page.goto('/carrinho/historico') },
  { name: 'a snapshot of the list', open: page => page.goto('/carrinho/historico/2') },
  { name: 'the print view', open: page => page.goto('/carrinho/imprimir') },
  { name: 'the text view', open: page => page.goto('/carrinho/texto') },
  {
    name: 'the page of aisles, with a name to edit',
    async open(page) {
      await page.goto('/carrinho/corredores')
      await page.locator('#bakery summary').press('Enter')
    }
  },
  { name: 'the order of shops', open: page => page.goto('/carrinho/corredores?abrir=shops#shops-1') },
  {
    name: 'the order of a shop’s products',
    open: page => page.goto('/carrinho/corredores?loja=Mercado&abrir=products#products-0')
  },
  {
    name: 'the edit-item page',
    async open(page) {
      await page.goto('/carrinho/')
      await page.locator('#items li > button').first().click()
      await page.locator('.panel').getByRole('link').click()
      await page.locator('.editor summary').click()
      await page.getByRole('link', { name: translateToPortuguese('list.js.itemPage') }).click()
      await page.waitForURL(/artigo/)
    }
  },
  {
    name: 'the item panel',
    async open(page) {
      await page.goto('/carrinho/')
      await page.locator('#items li > button').last().click()
      await page.locator('.panel').waitFor()
    }
  },
  {
    name: 'the item page without JavaScript',
    withoutScript: true,
    async open(page) {
      await page.goto('/carrinho/')
      await page.locator('#items li > button').first().click()
      await page.waitForURL(/artigo/)
    }
  },
  { name: 'the suggestions page', open: page => page.goto('/carrinho/habituais') },
  { name: 'the API tokens page', open: page => page.goto('/conta/tokens') },
  {
    name: 'the page with a new API token',
    async open(page, { password }) {
      await page.goto('/conta/tokens')
      await page.getByLabel(translateToPortuguese('label.name')).fill('despensa')
      await page.getByLabel(translateToPortuguese('label.confirmPassword')).fill(password)
      await page.getByRole('button', { name: translateToPortuguese('tokens.submit') }).click()
      await page.getByLabel(translateToPortuguese('tokens.shown.label')).waitFor()
    }
  },
  { name: 'the page that connects an app', open: page => page.goto('/conta/ligar') },
  { name: 'the page that disconnects an app', open: page => page.goto('/conta/desligar') },
  {
    name: 'the page with an app’s credentials',
    async open(page, { password }) {
      await page.goto('/conta/ligar')
      await page.getByLabel(translateToPortuguese('label.confirmPassword')).fill(password)
      await page.getByRole('button', { name: translateToPortuguese('caldav.submit') }).click()
      await page.getByLabel(translateToPortuguese('caldav.shown.address')).waitFor()
    }
  },
  { name: 'the delete-account confirmation', open: page => page.goto('/conta/apagar') },
  {
    name: 'the delete-account form with an error',
    async open(page) {
      await page.goto('/conta/apagar')
      await page.getByRole('button', { name: translateToPortuguese('leave.submit') }).click()
      await page.locator('[aria-invalid]').first().waitFor()
    }
  },
  { name: 'the logout confirmation', open: page => page.goto('/logout') }
]

/** The states of a shared list. Each case starts with the list as the one before left it. */
const createSharedListStates = (rui: Awaited<ReturnType<typeof openFamilyList>>['rui']): PageCase[] => [
  { name: 'the list with aisles', open: page => page.locator('#list h3').first().waitFor() },
  {
    name: 'the editor in a row, with an error',
    async open(page) {
      await (await openRowEditor(page, 'arroz')).locator('[name="quantity"]').fill('0')
      await page.keyboard.press('Enter')
      await page.locator('.editor [aria-invalid]').waitFor()
    }
  },
  {
    name: 'the aisle picker',
    async open(page) {
      await page.reload()
      await locateQuantityButton(page, 'arroz').click()
      await page.locator('.pick-shop').click()
      await page.locator('.shop-picker').waitFor()
    }
  },
  {
    name: 'a conflict, and the offer after a raised quantity',
    async open(page) {
      await page.reload()
      await goOffline(page)
      await (await openRowEditor(page, 'café')).locator('[name="product_type"]').fill(longWord)
      await page.keyboard.press('Enter')
      await locateItemCheckbox(page, 'leite').click()
      await expectUnsentChangeCount(page, 2)
      await rui.edit('café', { product_type: 'café moído' })
      await rui.raise('leite', 2)
      await page.context().setOffline(false)
      await expectNeedLookMessage(page, 2)
      await page.locator('.done li').waitFor()
    }
  },
  {
    name: 'a partner’s addition',
    async open(page) {
      await page.reload()
      // The mark stays for as long as the page is hidden.
      await page.evaluate("Object.defineProperty(document, 'hidden', { value: true })")
      await rui.add(longWord)
      await refreshListNow(page)
      await page.locator('unseen-changes .show').waitFor()
    }
  },
  {
    name: 'the empty list with regulars',
    async open(page) {
      for (const box of await page.locator('#list input[name="done"]:not(:checked)').all())
        await rui.post('marcar', { done: String(await box.getAttribute('value')) })
      await page.reload()
      // A click would be ignored if the notices had just moved the list.
      await page.locator('.clear').press('Enter')
      await page.locator('#empty').waitFor()
    }
  }
]

async function checkPage(
  page: Page,
  account: TestAccountDetails,
  { withoutScript = false, open }: PageCase
): Promise<void> {
  if (withoutScript) await page.route('**/app.*.js', route => route.fulfill({ contentType: 'text/javascript' }))
  await page.setViewportSize({ width: 390, height: 844 })
  await page.emulateMedia({ colorScheme: 'light' })
  await open(page, account)
  await page.getByRole('heading', { level: 1 }).waitFor()
  await page.waitForLoadState()

  assert.deepEqual(await findSmallTapTargets(page), [])
  assert.ok((await getBackgroundBrightness(page)) > 200, 'the page is not light')
  assert.deepEqual(await findAxeViolations(page), [])
  for (const width of [320, 390, 768, 1280]) {
    await page.setViewportSize({ width, height: 844 })
    assert.deepEqual(await findOverflowingElements(page), [], `${width} pixels wide`)
  }
  await page.setViewportSize({ width: 360, height: 844 })
  for (const percent of [112, 200, 100]) {
    await setBrowserFontSize(page, percent)
    assert.deepEqual(await findOverflowingElements(page), [], `with text of ${percent} %`)
  }
  await page.emulateMedia({ colorScheme: 'dark' })
  assert.ok((await getBackgroundBrightness(page)) < 60, 'the page is not dark')
  assert.deepEqual(await findAxeViolations(page, 'colours'), [])
  if (withoutScript) await page.unrouteAll()
}

describe('accessibility and layout of every page', BROWSER_SUITE_OPTIONS, () => {
  const site = setUpSuiteSite('sqlite', { chromium: true })

  for (const [audience, cases] of [
    ['an anonymous user', publicPages],
    ['a signed-in user', authenticatedPages]
  ] as const) {
    test(`the pages of ${audience} log no errors and fit a phone`, async t => {
      const client = cases === authenticatedPages ? await signUpClient(t, site.server) : undefined
      // The widest possible quantity.
      await client?.get('/carrinho/')
      await client?.post('/carrinho/', { entry: '9999 pacotes de bolachas @Mercado' })
      const page = await openIsolatedPage(t, site, { as: client })
      for (const pageCase of cases) {
        await t.test(`${pageCase.name} is accessible in light and dark mode, and has large enough tap targets`, () =>
          checkPage(page, client?.account ?? generateAccountDetails(), pageCase)
        )
      }
    })
  }

  test('the states of a shared list log no errors and fit a phone', async t => {
    const { page, ana, rui } = await openFamilyList(t, site, SHORT_LIST, { isMobile: false, blocksEventStream: true })
    for (const state of createSharedListStates(rui)) {
      await t.test(`${state.name} is accessible in light and dark mode, and has large enough tap targets`, () =>
        checkPage(page, ana.account, state)
      )
    }
  })

  // Axe does not check placeholders.
  test('the placeholder of the add field has a contrast of 4.5:1 in light and dark mode', async t => {
    const { page } = await signUpAndOpenListPage(t, site)
    for (const colorScheme of ['light', 'dark'] as const) {
      await page.emulateMedia({ colorScheme })
      const { colors, opacity } = await locateQuickEntryField(page).evaluate(field => {
        const window = field.ownerDocument.defaultView
        const { color, opacity } = window.getComputedStyle(field, '::placeholder')
        return { colors: [color, window.getComputedStyle(field).backgroundColor] as string[], opacity }
      })
      assert.equal(opacity, '1')
      const [darker = 0, lighter = 0] = colors.map(getLuminance).sort((a, b) => a - b)
      assert.ok((lighter + 0.05) / (darker + 0.05) >= 4.5, `${colorScheme}: ${colors.join(' on ')}`)
    }
  })
})

/** Returns the relative luminance of an opaque colour, as WCAG defines it. */
function getLuminance(color: string): number {
  const [, ...channels] = /^rgb\((\d+), (\d+), (\d+)\)$/.exec(color) ?? assert.fail(`${color} is not opaque`)
  const [red = 0, green = 0, blue = 0] = channels
    .map(channel => Number(channel) / 255)
    .map(value => (value <= 0.04045 ? value / 12.92 : ((value + 0.055) / 1.055) ** 2.4))
  return 0.2126 * red + 0.7152 * green + 0.0722 * blue
}

/** Returns the brightness of the page background, from 0 to 255. */
async function getBackgroundBrightness(page: Page): Promise<number> {
  const color = await page
    .locator('body')
    .evaluate(body => body.ownerDocument.defaultView.getComputedStyle(body).backgroundColor)
  return Math.max(...[...String(color).matchAll(/\d+/g)].map(Number))
}
