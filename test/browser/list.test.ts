import assert from 'node:assert/strict'
import { describe, test } from 'node:test'
import type { Locator } from 'playwright-core'
import { eventually, generateAccountDetails, setUpSuiteSite } from '../helper.ts'
import { expectFocus, findCoveredElements, findOverflowingElements, setBrowserFontSize } from './accessibility.ts'
import { logInInBrowser, logOutInBrowser, signUpInBrowser } from './account-forms.ts'
import {
  BROWSER_SUITE_OPTIONS,
  chooseLanguage,
  hasNoReloadMarker,
  openIsolatedPage,
  setNoReloadMarker,
  signUpAndOpenListPage,
  translateToPortuguese
} from './browser.ts'
import {
  addItemViaForm,
  addItemViaQuickEntry,
  clickRemoveItem,
  expectListRows,
  locateAddButton,
  locateItemCheckbox,
  locateQuantityButton,
  locateQuantityField,
  locateQuickEntryButton,
  locateQuickEntryField,
  openAddItemForm,
  readAddItemForm,
  refreshListInPage
} from './list-page.ts'

type Box = Record<'left' | 'right' | 'top' | 'bottom' | 'width' | 'height', number>

describe('the list page in a browser', BROWSER_SUITE_OPTIONS, () => {
  const site = setUpSuiteSite('sqlite', { chromium: true })

  test('a new user signs up, adds and removes items without a reload, logs out, and finds the list after logging in', async t => {
    const account = generateAccountDetails()
    const page = await openIsolatedPage(t, site)
    await signUpInBrowser(page, account)
    await page.waitForURL('**/carrinho/')
    await page.getByText(translateToPortuguese('flash.signedUp', { name: account.name })).waitFor()
    await page.getByText(translateToPortuguese('list.empty.title')).waitFor()

    await setNoReloadMarker(page)
    await addItemViaQuickEntry(page, { type: 'Leite', quantity: '6', shop: 'Mercado' })
    await expectListRows(page, ['6 Leite Mercado'])
    await addItemViaQuickEntry(page, { type: 'Pão', shop: 'Padaria' })
    await expectListRows(page, ['6 Leite Mercado', '1 Pão Padaria'])
    await page.locator('toast-region').getByText('Pão').waitFor()
    await clickRemoveItem(page, 'Pão')
    await expectListRows(page, ['6 Leite Mercado'])
    await page.getByText(translateToPortuguese('list.js.removed', { type: 'Pão' })).waitFor()
    assert.ok(await hasNoReloadMarker(page), 'the page was reloaded')

    await logOutInBrowser(page)
    await page.goto('/carrinho/')
    await page.waitForURL('**/login?next=*')
    await logInInBrowser(page, account)
    await page.waitForURL('**/carrinho/')
    await expectListRows(page, ['6 Leite Mercado'])
  })

  test('a refresh preserves the DOM element and focus of an unchanged row', async t => {
    const { page, client } = await signUpAndOpenListPage(t, site, { items: [{ tipo: 'Sal' }, { tipo: 'Arroz' }] })
    const salt = page.locator('#items li', { hasText: 'Sal' })
    await salt.evaluate(row => Object.assign(row, { isMarked: true }))
    await client.addItem({ tipo: 'Massa' })
    await locateQuantityButton(page, 'Sal').focus()
    await refreshListInPage(page)
    await expectListRows(page, ['5 Massa Mercado', '5 Arroz Mercado', '5 Sal Mercado'])
    assert.ok(await salt.evaluate(row => 'isMarked' in row), 'the row element was replaced')
    await expectFocus(locateQuantityButton(page, 'Sal'))
  })

  test('removing the last item shows the empty state', async t => {
    const { page } = await signUpAndOpenListPage(t, site, { items: [{ tipo: 'Sal' }] })
    await clickRemoveItem(page, 'Sal')
    await page.getByText(translateToPortuguese('list.empty.title')).waitFor()
    await expectListRows(page, [])
  })

  test('the detailed add-item form takes over the quick-entry text, validates it and adds an item with a note', async t => {
    const { page } = await signUpAndOpenListPage(t, site, { items: [{ tipo: 'Sal' }] })
    await locateQuickEntryField(page).fill('2 kg laranjas @Lidl')
    await page.getByRole('link', { name: translateToPortuguese('list.fields') }).click()
    await page.getByRole('heading', { level: 1, name: translateToPortuguese('list.form') }).waitFor()
    assert.deepEqual(await readAddItemForm(page), { type: 'laranjas', quantity: '2', shop: 'Lidl' })
    assert.equal(await page.locator('[name="shops"]').first().getAttribute('value'), 'Mercado')
    await locateQuantityField(page).fill('muitas')
    const note = page.getByLabel(translateToPortuguese('label.note'), { exact: true })
    await note.fill('Do Algarve.\nDoces <b>mesmo</b>.')
    await locateAddButton(page).click()
    await expectFieldError(locateQuantityField(page), translateToPortuguese('field.amount', { max: 9999 }))
    await expectFocus(page.getByRole('alert'))
    assert.equal(await note.inputValue(), 'Do Algarve.\nDoces <b>mesmo</b>.')
    await locateQuantityField(page).fill('3')
    await locateAddButton(page).click()
    await page.getByText(translateToPortuguese('flash.added', { type: 'laranjas' })).waitFor()
    await page.waitForLoadState()
    await expectListRows(page, ['3 kg laranjas Do Algarve.\nDoces <b>mesmo</b>. Lidl', '5 Sal Mercado'])
    const [name, noteBox] = await Promise.all([
      page.locator('#items .i').first().boundingBox(),
      page.locator('#items .m').boundingBox()
    ])
    assert.ok(name && noteBox && noteBox.y >= name.y + name.height / 2 && noteBox.x === name.x)
  })

  test('the sign-up and login forms show errors and preserve the input, except the password', async t => {
    const account = generateAccountDetails()
    const page = await openIsolatedPage(t, site)
    await signUpInBrowser(page, { name: 'Ana', email: 'ana', password: 'curta' })
    const email = page.getByLabel(translateToPortuguese('label.email'))
    const password = page.getByLabel(translateToPortuguese('label.password'))
    await expectFieldError(email, translateToPortuguese('field.email'))
    await expectFieldError(password, translateToPortuguese('field.passwordShort', { min: 8 }))
    await expectFocus(page.getByRole('alert'))
    assert.match(await page.title(), /^Erro:/)
    assert.equal(await page.getByLabel(translateToPortuguese('label.name')).inputValue(), 'Ana')
    assert.equal(await email.inputValue(), 'ana')
    assert.equal(await password.inputValue(), '')
    await page
      .getByRole('alert')
      .getByRole('link', { name: translateToPortuguese('label.email') })
      .click()
    await expectFocus(email)

    await signUpInBrowser(page, account)
    await page.waitForURL('**/carrinho/')
    await logOutInBrowser(page)
    await logInInBrowser(page, { ...account, password: 'não é esta' })
    await page.getByRole('alert').getByText(translateToPortuguese('login.failed')).waitFor()
    assert.equal(await email.inputValue(), account.email)
    assert.equal(await password.inputValue(), '')
    await password.fill(account.password)
    await password.press('Enter')
    await page.waitForURL('**/carrinho/')
  })

  test('a double click adds the item once', async t => {
    const { page } = await signUpAndOpenListPage(t, site)
    await locateQuickEntryField(page).fill('12 Ovos @Mercado')
    await locateQuickEntryButton(page).dblclick()
    await expectListRows(page, ['12 Ovos Mercado'])
    await page.reload()
    await expectListRows(page, ['12 Ovos Mercado'])
  })

  test('the quantity buttons and ArrowUp step the quantity within its limits', async t => {
    const { page } = await signUpAndOpenListPage(t, site)
    await openAddItemForm(page)
    const [fewer, more] = [page.locator('.step').first(), page.locator('.step').nth(1)]
    await fewer.click()
    assert.equal(await locateQuantityField(page).inputValue(), '1')
    await more.click()
    await locateQuantityField(page).press('ArrowUp')
    assert.equal(await locateQuantityField(page).inputValue(), '3')
    const valueAfterClick = async (input: string, button: typeof more) => {
      await locateQuantityField(page).fill(input)
      await button.click()
      return locateQuantityField(page).inputValue()
    }
    assert.equal(await valueAfterClick('9998', more), '9999')
    for (const input of ['9999', '9998,5']) assert.equal(await valueAfterClick(input, more), input)
    assert.equal(await valueAfterClick('', more), '1')
  })

  test('the quantity buttons preserve decimals and leave fractions unchanged', async t => {
    const { page } = await signUpAndOpenListPage(t, site)
    await openAddItemForm(page)
    const [fewer, more] = [page.locator('.step').first(), page.locator('.step').nth(1)]
    for (const [input, button, expected] of [
      ['1,5', more, '2,5'],
      ['1.25', fewer, '0.25'],
      ['0,5', fewer, '0,5'],
      ['0,5', more, '1,5'],
      ['3/4', more, '3/4'],
      ['½', fewer, '½']
    ] as const) {
      await locateQuantityField(page).fill(input)
      await button.click()
      assert.equal(await locateQuantityField(page).inputValue(), expected, input)
    }
  })

  test('markup, quotes, emoji and right-to-left text are shown literally and never executed', async t => {
    const types = [
      '<script>document.title = "run"</script>',
      '<img src=x onerror="document.title = \'run\'">',
      `"aspas" 'plicas' & &amp; {{ 7 * 7 }} \\u0041`,
      '🧀👨‍👩‍👧 queijo',
      'חלב 3%',
      '«{type}» $& $1'
    ]
    const { page } = await signUpAndOpenListPage(t, site)
    for (const type of types) {
      await page.goto('/carrinho/novo')
      await addItemViaForm(page, { type, shop: type })
      await page.getByText(translateToPortuguese('flash.added', { type })).waitFor()
    }
    // The rows are sorted by shop name.
    const rows = [2, 1, 0, 5, 4, 3].map(n => `1 ${types[n]} ${types[n]}`)
    await expectListRows(page, rows)
    await page.reload()
    await expectListRows(page, rows)
    for (const type of types) {
      await clickRemoveItem(page, type)
      await page.getByText(translateToPortuguese('list.js.removed', { type })).waitFor()
    }
    await expectListRows(page, [])
    assert.ok(!(await page.title()).includes('run'))
  })

  test('in the quick-entry field, Enter submits, Shift+Enter starts a new line, and empty input shows an error', async t => {
    const { page } = await signUpAndOpenListPage(t, site, { items: [{ tipo: 'Sal' }] })
    const { keyboard } = page
    const anywhere = translateToPortuguese('list.anywhere')
    await locateQuickEntryField(page).focus()
    await keyboard.type('leite')
    await keyboard.press('Enter')
    await expectListRows(page, [`1 leite ${anywhere}`, '5 Sal Mercado'])
    await eventually(async () => assert.equal(await locateQuickEntryField(page).inputValue(), ''))
    await expectFocus(locateQuickEntryField(page))
    await keyboard.type('pão')
    await keyboard.press('Shift+Enter')
    await keyboard.type('2 kg arroz')
    assert.equal(await locateQuickEntryField(page).inputValue(), 'pão\n2 kg arroz')
    await keyboard.press('Enter')
    await expectListRows(page, [`1 pão ${anywhere}`, `2 kg arroz ${anywhere}`, `1 leite ${anywhere}`, '5 Sal Mercado'])

    for (const send of [
      () => locateQuickEntryField(page).press('Enter'),
      () => locateQuickEntryButton(page).press('Enter')
    ]) {
      await page.reload()
      await send()
      await page.locator('#e-entry').getByText(translateToPortuguese('field.required')).waitFor()
      await expectFocus(locateQuickEntryField(page))
      assert.equal(await locateQuickEntryField(page).getAttribute('aria-invalid'), 'true')
      assert.equal(await locateQuickEntryField(page).getAttribute('aria-describedby'), 'e-entry')
    }
  })

  test('items can be added, ticked, adjusted and removed with the keyboard alone', async t => {
    const { page } = await signUpAndOpenListPage(t, site, { items: [{ tipo: 'Sal' }, { tipo: 'Arroz' }] })
    // Reload to clear the message about the items that were added.
    await page.reload()
    const { keyboard } = page
    await keyboard.press('Tab')
    await expectFocus(page.getByRole('link', { name: translateToPortuguese('nav.skip') }))
    await keyboard.press('Enter')
    await expectFocus(locateQuickEntryField(page))
    assert.equal(await outlineWidth(locateQuickEntryField(page)), '3px')
    await keyboard.type('2 kg café @Mercado')
    await keyboard.press('Tab')
    await expectFocus(locateQuickEntryButton(page))
    await keyboard.press('Space')
    await expectListRows(page, ['2 kg café Mercado', '5 Arroz Mercado', '5 Sal Mercado'])
    await expectFocus(locateQuickEntryField(page))

    // The toast's undo button is next in the tab order, followed by the rest of the page.
    await keyboard.press('Tab')
    await expectFocus(page.getByRole('button', { name: translateToPortuguese('undo.button') }))
    await keyboard.press('Tab')
    await expectFocus(locateQuickEntryButton(page))
    await locateQuickEntryField(page).focus()
    await keyboard.type('2 Massa @Mercado')
    await keyboard.press('Enter')
    await expectListRows(page, ['2 Massa Mercado', '2 kg café Mercado', '5 Arroz Mercado', '5 Sal Mercado'])

    await locateItemCheckbox(page, 'Massa').focus()
    await keyboard.press('Space')
    await expectListRows(page, ['2 kg café Mercado', '5 Arroz Mercado', '5 Sal Mercado', '✓ Massa 2 · Mercado'])
    await expectFocus(locateItemCheckbox(page, 'café'))
    for (let n = 0; n < 3; n++) await keyboard.press('ArrowDown')
    await keyboard.press('Space')
    await expectListRows(page, ['2 Massa Mercado', '2 kg café Mercado', '5 Arroz Mercado', '5 Sal Mercado'])

    // Escape closes the toast. Tab leads from a row's checkbox to its quantity, and then through its actions.
    await page.getByText(translateToPortuguese('list.js.unticked', { type: 'Massa' })).waitFor()
    await keyboard.press('Escape')
    await locateItemCheckbox(page, 'Massa').focus()
    await keyboard.press('Tab')
    await expectFocus(locateQuantityButton(page, 'Massa'))
    await keyboard.press('Enter')
    await keyboard.press('Escape')
    assert.equal(await page.locator('.panel').count(), 0)
    await expectFocus(locateQuantityButton(page, 'Massa'))
    await keyboard.press('Enter')
    for (let n = 0; n < 2; n++) await keyboard.press('Tab')
    await keyboard.press('Enter')
    await page.locator('.panel').getByText('3', { exact: true }).waitFor()
    for (const next of ['café', 'Arroz', 'Sal', undefined]) {
      await page.locator('.panel .bad').press('Enter')
      if (next === undefined) break
      await expectFocus(locateItemCheckbox(page, next))
      await locateQuantityButton(page, next).press('Space')
    }
    await expectListRows(page, [])
    await expectFocus(page.locator('#empty'))
  })

  test("the language can be switched on the page, persists, and defaults to the browser's", async t => {
    const { page } = await signUpAndOpenListPage(t, site)
    const texts = [
      ['English', 'en-GB', 'My list'],
      ['Español', 'es-ES', 'Mi lista'],
      ['Português', 'pt-PT', 'A minha lista']
    ] as const
    for (const [name, lang, heading] of texts) {
      await chooseLanguage(page, name)
      await page.getByRole('heading', { level: 1, name: heading }).waitFor()
      assert.equal(new URL(page.url()).pathname, '/carrinho/')
      await page.goto('/servidor')
      assert.equal(await page.locator('html').getAttribute('lang'), lang)
      await page.goBack()
    }
    const anonymousPage = await openIsolatedPage(t, site, { locale: 'es-AR' })
    await anonymousPage.goto('/')
    assert.equal(await anonymousPage.locator('html').getAttribute('lang'), 'es-ES')
  })

  test('the last page of a long list can be opened, and emptying it shows the first page', async t => {
    const { page, client } = await signUpAndOpenListPage(t, site)
    await site.database.query(
      `with recursive number (n) as (select 1 union all select n + 1 from number where n < 503)
       insert into compras (id_cliente, tipo, quantidade, local)
       select id_cliente, 'Artigo ' || n, 1, 'Mercado' from clientes, number where email = ?`,
      [client.account.email]
    )
    await page.reload()
    await page.getByRole('link', { name: translateToPortuguese('list.older') }).click()
    await expectListRows(page, ['1 Artigo 3 Mercado', '1 Artigo 2 Mercado', '1 Artigo 1 Mercado'])
    for (const number of [3, 2, 1]) await clickRemoveItem(page, `Artigo ${number}`)
    // This page is now empty, so the newest page is shown without a reload.
    await locateItemCheckbox(page, 'Artigo 503').waitFor()
    assert.equal(await page.getByRole('navigation', { name: translateToPortuguese('list.pages') }).count(), 0)
  })

  for (const [size, percent, height] of [
    ['a narrow phone', 100, 740],
    ['a phone with its keyboard open', 100, 400],
    ['a phone at 200% text size', 200, 740],
    ['a phone with its keyboard open at 200% text size', 200, 400]
  ] as const) {
    test(`on ${size}, a toast fits, covers no control, and the last row can be scrolled clear of it`, async t => {
      const items = Array.from({ length: 12 }, (_, n) => ({ tipo: `Artigo ${n}` }))
      const { page } = await signUpAndOpenListPage(t, site, { items, viewport: { width: 360, height } })
      await setBrowserFontSize(page, percent)
      for (const line of ['bolachas de aveia com pepitas de chocolate negro sem açúcar nem ovos', 'chá']) {
        await locateQuickEntryField(page).fill(line)
        await locateQuickEntryButton(page).click()
        await page.locator('toast-region p').getByText(line).waitFor()
        await page.locator('#items li', { hasText: line }).waitFor()
        await page.evaluate('scrollTo(0, 0)')
        const controls = '.bar a, .bar summary, #quick textarea, #quick button'
        assert.deepEqual(await findCoveredElements(page, height < 740 ? controls : `${controls}, .ways a`), [])
        assert.deepEqual(await findOverflowingElements(page), [])
        const boxes = await page.evaluate<Record<'words' | 'note' | 'undo', Box>>(`(() => {
          const boxOf = element => element.getBoundingClientRect().toJSON()
          const [words, note, undo] = ['p', '.note', '.undo'].map(part =>
            boxOf(document.querySelector('toast-region ' + part)))
          return { words, note, undo }
        })()`)
        const { words, note, undo } = boxes
        for (const inner of [words, undo]) {
          const isInside =
            inner.left >= note.left && inner.right <= note.right && inner.top >= note.top && inner.bottom <= note.bottom
          assert.ok(isInside, `“${line}”: ${JSON.stringify(boxes)}`)
        }
        assert.ok(words.left - note.left >= 12 && note.right - words.right >= 4, 'the text has a margin')
        assert.ok(words.right <= undo.left || words.bottom <= undo.top, 'the button does not overlap the text')
        assert.ok(undo.width >= 44 && undo.height >= 44, JSON.stringify(undo))
        assert.ok(note.bottom <= height, JSON.stringify(note))
        await page.evaluate('scrollTo(0, document.body.scrollHeight)')
        assert.deepEqual(await findCoveredElements(page, '.foot summary, .foot a'), [])
        // On a short screen the footer pushes the last row under the add field, so scroll it to just above the toast.
        const lastRow = '#items section:last-child ul:last-child li:last-child label'
        await page.evaluate(
          `scrollBy(0, document.querySelector('${lastRow}').getBoundingClientRect().bottom - ${note.top})`
        )
        assert.deepEqual(await findCoveredElements(page, lastRow), [])
      }
    })
  }

  test("a toast's last button is right-aligned even when it wraps below the first", async t => {
    const { page } = await signUpAndOpenListPage(t, site, { viewport: { width: 360, height: 740 } })
    await locateQuickEntryField(page).fill('sal e pimenta')
    await locateQuickEntryButton(page).click()
    await page.getByRole('button', { name: translateToPortuguese('offer.isMany', { count: 2 }) }).waitFor()
    const note = await page.locator('toast-region .note').boundingBox()
    const undo = await page.locator('toast-region .undo').boundingBox()
    assert.ok(note && undo && note.x + note.width - undo.x - undo.width <= 8, JSON.stringify([note, undo]))
  })

  test('at 200% text size, two rows are visible on load and the sticky header takes at most an eighth of the screen', async t => {
    const items = Array.from({ length: 12 }, (_, n) => ({ tipo: `Artigo ${n}` }))
    const { page } = await signUpAndOpenListPage(t, site, { items, viewport: { width: 360, height: 740 } })
    await setBrowserFontSize(page, 200)
    const second = await page.locator('#items li').nth(1).boundingBox()
    assert.ok(second && second.y + second.height <= 740, JSON.stringify(second))
    await page.evaluate('scrollTo(0, 400)')
    const bar = await page.locator('.bar').boundingBox()
    assert.ok(bar && bar.y + bar.height <= 740 / 8, JSON.stringify(bar))
  })

  test("two rows are visible while the on-screen keyboard takes half of a phone's screen", async t => {
    const items = [{ tipo: 'Leite' }, { tipo: 'Pão' }]
    const { page } = await signUpAndOpenListPage(t, site, { items, viewport: { width: 360, height: 400 } })
    await locateQuickEntryField(page).click()
    const second = await page.locator('#items li').nth(1).boundingBox()
    assert.ok(second && second.y + second.height <= 400, JSON.stringify(second))
  })

  test("the header menu has the list's links, and closes on Escape or a click outside", async t => {
    const { page } = await signUpAndOpenListPage(t, site, { viewport: { width: 360, height: 740 } })
    const menu = page.locator('.menu ul')
    const opener = page.locator('.menu summary')
    await opener.press('Enter')
    assert.deepEqual(
      await menu.getByRole('link').evaluateAll(links => links.map(link => link.getAttribute('href'))),
      ['receitas', 'corredores', 'historico', 'opcoes'].map(name => `/carrinho/${name}`).concat('/conta')
    )
    await page.keyboard.press('Tab')
    await page.keyboard.press('Escape')
    await menu.waitFor({ state: 'hidden' })
    await expectFocus(opener)
    await opener.click()
    await menu.waitFor()
    await page.mouse.click(20, 600)
    await menu.waitFor({ state: 'hidden' })
  })

  for (const [width, percent] of [
    [360, 100],
    [320, 100],
    [360, 112],
    [360, 150],
    [360, 200]
  ] as const) {
    test(`every menu link is reachable and sharing appears once, at ${width} px and ${percent}% text size`, async t => {
      const { page } = await signUpAndOpenListPage(t, site, { viewport: { width, height: 740 } })
      await setBrowserFontSize(page, percent)
      await page.locator('.menu summary').click()
      assert.deepEqual(await findOverflowingElements(page), [])
      for (const link of await page.locator('.menu li a:visible').all()) {
        await link.scrollIntoViewIfNeeded()
        const box = await link.boundingBox()
        assert.ok(box && box.x >= 0 && box.x + box.width <= width && box.y >= 0 && box.y + box.height <= 740)
      }
      assert.equal(
        await page
          .locator('.bar')
          .getByRole('link', { name: translateToPortuguese('sharing.link') })
          .count(),
        1
      )
    })
  }
})

/** Waits until the field is marked invalid, and asserts that its description includes `message`. */
async function expectFieldError(field: Locator, message: string): Promise<void> {
  await field.and(field.page().locator('[aria-invalid="true"]')).waitFor()
  const ids = (await field.getAttribute('aria-describedby'))?.split(' ') ?? []
  const texts = await Promise.all(ids.map(id => field.page().locator(`#${id}`).textContent()))
  assert.ok(texts.includes(message), `${JSON.stringify(texts)} does not include ${message}`)
}

const outlineWidth = (element: Locator): Promise<string> =>
  element.evaluate(node => node.ownerDocument.defaultView.getComputedStyle(node).outlineWidth)
