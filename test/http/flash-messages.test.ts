import assert from 'node:assert/strict'
import { test } from 'node:test'
import { scrapeHtmlForms } from '../../lab/workload/forms.ts'
import type { FlashMessage } from '../../src/http/response/flash.ts'
import { createHmacSigner, deriveSigningKeys } from '../../src/shared/signing.ts'
import { createSignedInClient, findHtmlTagAttributes, setUpSuiteSite } from '../helper.ts'

const SESSION_SECRET = 'a long random text of these tests'
const site = setUpSuiteSite('sqlite', { env: { SESSION_SECRET } })

const sign = (flash: FlashMessage): string => {
  const text = Buffer.from(JSON.stringify(flash)).toString('base64url')
  return `${text}.${createHmacSigner(deriveSigningKeys('flash', [SESSION_SECRET])).sign(text)}`
}

test('a flash message can have an action button next to undo, and both work without JavaScript', async t => {
  const ana = await createSignedInClient(t, site.server)
  await ana.addItem({ tipo: 'leite', quantidade: 2 })
  const [item] = await ana.items()
  const action = { key: 'offer.one', path: '/carrinho/quantidade', name: 'step', value: `${item?.id}:1000` } as const
  const undo = { path: '/carrinho/anular', version: 1 }
  ana.cookies.set('carrinho_flash', sign({ kind: 'info', key: 'flash.notThere', action, undo }))
  const { text } = await ana.get('/carrinho/')
  const region = text.slice(text.indexOf('<toast-region'), text.indexOf('</toast-region>'))
  // With JavaScript they are separate forms, because the list's script detaches the buttons from the rows' form.
  const [actionForm, undoForm] = scrapeHtmlForms(region, true)
  assert.ok(actionForm && undoForm)
  assert.deepEqual([actionForm.action, undoForm.action], ['/carrinho/quantidade', '/carrinho/anular'])
  const submission = actionForm.buildSubmission({}, actionForm.buttons[0])
  assert.equal((await ana.postRaw(submission.path, submission.form as Record<string, string>)).status, 303)
  assert.equal((await ana.items())[0]?.quantidade, 3)
  const withoutScripts = findHtmlTagAttributes(region, 'button').map(({ form, formaction }) => [form, formaction])
  assert.deepEqual(
    withoutScripts,
    ['/carrinho/', '/carrinho/quantidade', '/carrinho/anular'].map(path => ['items', path]),
    'without JavaScript both submit the rows’ checkboxes too, and neither is the default button'
  )
})
