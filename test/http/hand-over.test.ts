import assert from 'node:assert/strict'
import { test } from 'node:test'
import { getHtmlFormByAction } from '../../lab/workload/forms.ts'
import {
  createTestHousehold,
  deleteAccountViaForm,
  eventually,
  extractVisibleText,
  findHtmlTagAttributes,
  setUpSuiteSite,
  shareFirstListViaForms
} from '../helper.ts'

const site = setUpSuiteSite('sqlite')

test('handing a list over asks first, and the former owner stays on that list', async t => {
  const { ana, rui } = await createTestHousehold(t, site)
  await ana.addItem({ tipo: 'Leite' })
  const base = await shareFirstListViaForms(ana, rui)
  const getRole = async () => ((await rui.getJson(`${base}/partilhar`)).json() as { role: string }).role

  const { text: page } = await ana.get('/carrinho/partilhar')
  assert.doesNotMatch(page, /value="owner"/)
  const link = findHtmlTagAttributes(page, 'a').find(({ href }) => href?.includes('/entregar'))
  const { text: question } = await ana.get(String(link?.href))
  assert.match(extractVisibleText(question), /Entregar «.*» a .?Rui Melo.?\?/)
  assert.equal(await getRole(), 'writer')

  const { path, form } = getHtmlFormByAction(question, '/carrinho/partilhar/papel').buildSubmission()
  assert.equal((await ana.postRaw(path, form as Record<string, string>)).status, 303)
  assert.equal(await getRole(), 'owner')
  assert.equal((await ana.get('/')).headers.location, `${base}/`)
})

test('a viewer who inherits a list is told so until it next changes', async t => {
  const { ana, rui } = await createTestHousehold(t, site)
  const base = await shareFirstListViaForms(ana, rui, { role: 'reader' })
  const isTold = async () => /Esta lista é agora sua/.test((await rui.get(`${base}/`)).text)
  assert.equal(await isTold(), false)
  await deleteAccountViaForm(ana)
  await eventually(async () => assert.equal(await isTold(), true))
  await rui.post(`${base}/`, { entry: 'Leite' })
  assert.equal(await isTold(), false)
})
