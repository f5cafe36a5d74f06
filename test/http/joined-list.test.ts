import assert from 'node:assert/strict'
import { test } from 'node:test'
import { getTranslatorForLanguage } from '../../src/i18n/index.ts'
import {
  acceptInvitationViaForm,
  createInvitationLinkViaForm,
  createSignedInClient,
  extractVisibleText,
  setUpSuiteSite,
  shareFirstListViaForms
} from '../helper.ts'

const site = setUpSuiteSite('sqlite')
const translate = getTranslatorForLanguage('pt')

test('“back to the list” links lead to the joined list, not to the member’s own empty list', async t => {
  const [ana, rui] = [await createSignedInClient(t, site.server), await createSignedInClient(t, site.server)]
  const list = `${await shareFirstListViaForms(ana, rui)}/`
  assert.match((await rui.get('/logout')).text, /<a class="button[^"]*" href="\/listas\/ultima"/)
  for (const path of ['/', '/listas/ultima']) assert.equal((await rui.get(path)).headers.location, list, path)
})

test('a viewer sees no prompt to add items and no row buttons', async t => {
  const [ana, rui] = [await createSignedInClient(t, site.server), await createSignedInClient(t, site.server)]
  const list = `${await shareFirstListViaForms(ana, rui, { role: 'reader' })}/`
  const { text: empty } = await rui.get(list)
  assert.ok(!extractVisibleText(empty).includes(translate('list.empty.text')))
  assert.match(empty, /class="skip" href="#main"/)

  await ana.addItem({ tipo: 'Leite' })
  const [milk] = await ana.items()
  await ana.postJson('/carrinho/marcar', { done: [milk?.id], open: [] })
  const [rows = ''] = /<form id="items".*?<\/form>/s.exec((await rui.get(list)).text) ?? []
  assert.match(rows, /Leite/)
  assert.doesNotMatch(rows, /<button/)
})

test('only the owner is offered to unarchive a list', async t => {
  const [ana, rui] = [await createSignedInClient(t, site.server), await createSignedInClient(t, site.server)]
  const base = String((await ana.post('/listas/', { name: 'Festa' })).headers.location).slice(0, -1)
  await acceptInvitationViaForm(rui, await createInvitationLinkViaForm(ana, {}, base))
  await ana.post(`${base}/guardar`)
  assert.match((await ana.get('/listas/')).text, /\/repor"/)
  assert.doesNotMatch((await rui.get('/listas/')).text, /\/repor"/)
})

test('a viewer who fills the list from another list gets 403', async t => {
  const [ana, rui] = [await createSignedInClient(t, site.server), await createSignedInClient(t, site.server)]
  const to = (await shareFirstListViaForms(ana, rui, { role: 'reader' })).replace('/listas/', '')
  await rui.addItem()
  assert.equal((await rui.post('/listas/encher', { from: 'first', to })).status, 403)
})

test('the buttons that create an invitation and a guest link have different names', async t => {
  const { text } = await (await createSignedInClient(t, site.server)).get('/carrinho/partilhar')
  const names = [...text.matchAll(/<button id="f-(?:invite|guest)">([^<]+)/g)].map(([, name]) => name)
  assert.deepEqual(names, ['Criar convite', 'Criar link sem conta'])
})
