import assert from 'node:assert/strict'
import { test } from 'node:test'
import { findHtmlFormByAction, getHtmlFormByAction, scrapeHtmlForms } from '../../lab/workload/forms.ts'
import { ScrapedItemPage, ScrapedListPage } from '../../lab/workload/list-page.ts'
import { parseWriteResultFromResponse } from '../../lab/workload/write-result.ts'

/**
 * A list page like the real one: some buttons in the logout form, and the add fields, belong to the rows' form through
 * their `form` attribute.
 */
const page = `<body data-user="7">
<form method="post" action="/logout"><input type="hidden" name="csrf_token" value="t"><button form="items" formaction="/carrinho/"></button><button class="plain" form="items" formaction="/carrinho/sair">Sair</button></form>
<form id="quick" action="/carrinho/"><input type="hidden" name="csrf_token" value="t"><input type="hidden" name="operation" value="k1"><textarea form="items" name="entry">
</textarea><button form="items" formaction="/carrinho/">+</button></form>
<form id="add" action="/carrinho/"><input type="hidden" name="csrf_token" value="t"><input type="hidden" name="operation" value="k1"><input type="hidden" name="merge" value="1"><input name="product_type" value="" form="items"><input name="quantity" value="1" form="items"><input name="unit" value="" form="items"><input name="local" value="" form="items"><button form="items" formaction="/carrinho/">+</button></form>
<form id="items" action="/carrinho/marcar"><input type="hidden" name="csrf_token" value="t"><input type="hidden" name="operation" value="k2"><input type="hidden" name="boxes" value="1"><input type="hidden" name="was" value="8:3"><button class="save">Guardar</button>
<li id="item-9" data-item="9"><label><input type="checkbox" name="done" value="9" autocomplete="off" aria-label="pão &amp; mais, 1,5 kg, checked"><span class="i">pão &amp; mais</span> <span class="m">escuro</span></label><button name="artigo" value="9" class="n">1,5 kg</button></li>
<li id="item-8" data-item="8" data-version="3"><label><input type="checkbox" name="done" value="8" checked autocomplete="off" aria-label="leite"><span class="i">leite</span></label><button name="artigo" value="8">&hellip;</button></li>
<button formaction="/carrinho/limpar">Limpar</button></form></body>`

test("findForm matches a form's own action, not a button's formaction", () => {
  assert.equal(findHtmlFormByAction(page, '/carrinho/')?.id, 'quick')
  assert.equal(findHtmlFormByAction(page, '/login'), undefined)
  assert.throws(() => getHtmlFormByAction(page, '/login'), /no form that posts to \/login/)
})

test('a form submission includes hidden, text and checked fields, controls linked by the form attribute, and the button', () => {
  const items = scrapeHtmlForms(page).find(({ id }) => id === 'items')
  assert.deepEqual(items?.buildSubmission({}, items.findButton('/carrinho/marcar', '9')), {
    path: '/carrinho/marcar',
    form: {
      csrf_token: 't',
      operation: 'k2',
      boxes: '1',
      was: '8:3',
      done: '8',
      artigo: '9',
      entry: '',
      product_type: '',
      quantity: '1',
      unit: '',
      local: ''
    }
  })
  assert.throws(() => items?.buildSubmission({ merge: '1' }), /has no field merge/)
})

test('with scripts, scrapeHtmlForms assigns the add fields to their enclosing form', () => {
  const add = scrapeHtmlForms(page, true).find(({ id }) => id === 'add')
  assert.deepEqual(add?.buildSubmission({ product_type: 'chá' }), {
    path: '/carrinho/',
    form: {
      csrf_token: 't',
      operation: 'k1',
      merge: '1',
      product_type: 'chá',
      quantity: '1',
      unit: '',
      local: ''
    }
  })
})

test('ScrapedListPage parses its rows, and offers quantity steps and undo of any version only with scripts', () => {
  const list = new ScrapedListPage(page, false)
  assert.deepEqual(
    list.rows.map(({ id, name, done, thousandths, version }) => [id, name, done, thousandths, version]),
    [
      ['9', 'pão & mais', false, 1_500, ''],
      ['8', 'leite', true, 1_000, '3']
    ]
  )
  const [open] = list.rows as [(typeof list.rows)[0]]
  assert.equal(list.adjust(open, 1_000), undefined, 'without scripts, steps are on the item page')
  assert.notEqual(new ScrapedListPage(page, true).adjust(open, 1_000), undefined)
  assert.equal(list.undo(4), undefined, 'no flash message offers an undo')
  assert.notEqual(new ScrapedListPage(page, true).undo(4), undefined)
})

test('ScrapedItemPage prepares quantity steps, removal and quantity edits', () => {
  const item = new ScrapedItemPage(
    `<form action="/carrinho/quantidade"><input type="hidden" name="operation" value="k3"><button name="step" value="9:-1000" disabled>−</button><button name="step" value="9:1000">+</button><button name="id" value="9" formaction="/carrinho/apagar">Apagar</button></form>
<form action="/carrinho/artigo/9"><input type="hidden" name="operation" value="k3"><input type="hidden" name="seen_quantity" value="1,5"><input name="quantity" value="1,5"></form>`,
    { id: '9' }
  )
  assert.equal(item.adjust(1_000)?.key, 'k3 /carrinho/quantidade 9:1000')
  assert.equal(item.remove()?.key, 'k3 /carrinho/apagar 9')
  const { request, ...edit } = item.edit(current => current + 1_000) ?? {}
  assert.deepEqual([request?.key, edit], ['k3 /carrinho/artigo/9', { seen: 1_500, quantity: 2_500 }])
})

const parseResponse = (status: number, headers: Record<string, string | string[]>, body = '') => {
  return parseWriteResultFromResponse({ status, headers, body, bytes: Buffer.from(body) })
}
const parseJsonResponse = (body: object, status = 200) =>
  parseResponse(status, { 'content-type': 'application/json; charset=utf-8' }, JSON.stringify(body))
const parseFlashResponse = (flash: object) => {
  const text = Buffer.from(JSON.stringify(flash)).toString('base64url')
  return parseResponse(303, {
    location: '/carrinho/',
    'set-cookie': ['a=b', `carrinho_flash=${text}.signature; Path=/`]
  })
}

test('parseWriteResultFromResponse does not take a tick that a partner made first for a missing item', () => {
  for (const key of ['flash.alreadyTicked', 'list.js.unticked'])
    assert.deepEqual(parseFlashResponse({ kind: 'info', key }), {})
  for (const key of ['flash.alreadyBought', 'flash.again', 'flash.againAmount'])
    assert.deepEqual(parseFlashResponse({ kind: 'info', key }), { missing: true })
})

test('parseWriteResultFromResponse returns equivalent results for JSON responses and flash cookies', () => {
  assert.deepEqual(parseJsonResponse({ status: 'done', version: 3, missing: [] }), { version: 3 })
  assert.deepEqual(parseFlashResponse({ kind: 'success', key: 'list.js.ticked', undo: { version: 3 } }), { version: 3 })
  assert.deepEqual(parseJsonResponse({ status: 'done', missing: [7], message: 'gone' }), { missing: true })
  assert.deepEqual(parseFlashResponse({ kind: 'info', key: 'flash.goneOne' }), { missing: true })
  assert.deepEqual(parseJsonResponse({ error: 'out_of_bounds' }, 409), { refused: '409' })
  assert.deepEqual(parseFlashResponse({ kind: 'error', key: 'flash.outOfBounds' }), { refused: 'flash.outOfBounds' })
  assert.deepEqual(parseJsonResponse({ removed: [7, 8], kept: [], version: 4 }), { version: 4, removed: [7, 8] })
  assert.deepEqual(
    parseFlashResponse({ kind: 'success', key: 'flash.cleared', params: { count: 2 }, undo: { version: 4 } }),
    {
      version: 4,
      removedCount: 2
    }
  )
  assert.deepEqual(parseFlashResponse({ kind: 'info', key: 'flash.nothingCleared' }), { removed: [] })
})
