import assert from 'node:assert/strict'
import { describe, test } from 'node:test'
import type { SimulatedFormSubmission } from '../../../lab/workload/browser.ts'
import { scrapeHtmlForms } from '../../../lab/workload/forms.ts'
import {
  createSignedInClient,
  findHtmlTagAttributes,
  setUpSuiteSite,
  shareFirstListViaForms,
  type TestClient
} from '../../helper.ts'

/** Follows links through at most 40 list pages, and returns the submission of every button on them. */
async function crawlButtons(client: TestClient, start: string): Promise<SimulatedFormSubmission[]> {
  const [visited, queue] = [new Set<string>(), [start]]
  const submissions = new Map<string, SimulatedFormSubmission>()
  for (let path = queue.shift(); path !== undefined && visited.size < 40; path = queue.shift()) {
    if (visited.has(path)) continue
    visited.add(path)
    const { status, text, headers } = await client.get(path)
    assert.ok(status < 400, `${path} returned ${status}`)
    if (!headers['content-type']?.startsWith('text/html')) continue
    const html = text.replace(/<fieldset[^>]* disabled>[\s\S]*?<\/fieldset>|<template[\s\S]*?<\/template>/g, '')
    for (const form of scrapeHtmlForms(html.replace(/<form method="get".*?<\/form>/gs, ''))) {
      for (const button of form.buttons) {
        const submission = form.buildSubmission({}, button)
        submissions.set(`${submission.path} ${button.name} ${button.value}`, submission)
      }
    }
    const links = findHtmlTagAttributes(html, 'a').map(({ href = '' }) => href.split('#', 1)[0] ?? '')
    queue.push(...links.filter(href => /^\/(listas|carrinho)\//.test(href)))
  }
  return [...submissions.values()]
}

describe('buttons on list pages', () => {
  const site = setUpSuiteSite('sqlite')

  for (const role of ['reader', 'writer'] as const) {
    test(`every button shown to a ${role} is permitted for that role`, async t => {
      const ines = await createSignedInClient(t, site.server, 'Inês')
      await ines.get('/carrinho/')
      for (const tipo of ['Leite', 'Pão']) await ines.addItem({ tipo })
      const rui = await createSignedInClient(t, site.server, 'Rui')
      await rui.get('/listas/')
      await rui.post('/listas/', { name: 'Semana', template: '1', operation: 'modelo' })
      const base = await shareFirstListViaForms(ines, rui, { role })
      const endsAccess = ({ path }: SimulatedFormSubmission) => Number(/sair$|apagar-lista$/.test(path))
      const buttons = (await crawlButtons(rui, `${base}/`)).toSorted((a, b) => endsAccess(a) - endsAccess(b))
      assert.ok(buttons.length > 5)
      for (const { path, form } of buttons.filter(({ path }) => /^\/(listas|carrinho)\//.test(path))) {
        const pairs = Object.entries(form).flatMap(([name, value]) =>
          [value].flat().map((entry): [string, string] => [name, entry])
        )
        const { status } = await rui.postRaw(path, pairs)
        assert.ok(![403, 404, 405].includes(status) && status < 500, `${path} returned ${status}`)
      }
    })
  }
})
