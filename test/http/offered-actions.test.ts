import assert from 'node:assert/strict'
import { describe, test } from 'node:test'
import type { Pressed } from '../../lab/workload/browser.ts'
import { readForms } from '../../lab/workload/forms.ts'
import { join, signedInAs } from '../helper/invitations.ts'
import { type Client, findTags, sharedSite } from '../helper.ts'

/** Of the first pages that lead to each other from a list, what there is to press. */
async function buttonsFrom(client: Client, start: string): Promise<Pressed[]> {
  const [seen, ahead] = [new Set<string>(), [start]]
  const found = new Map<string, Pressed>()
  for (let path = ahead.shift(); path !== undefined && seen.size < 40; path = ahead.shift()) {
    if (seen.has(path)) continue
    seen.add(path)
    const { status, text, headers } = await client.get(path)
    assert.ok(status < 400, `${path} is ${status}`)
    if (!headers['content-type']?.startsWith('text/html')) continue
    const html = text.replace(/<fieldset[^>]* disabled>[\s\S]*?<\/fieldset>|<template[\s\S]*?<\/template>/g, '')
    for (const form of readForms(html)) {
      for (const button of form.buttons) {
        const pressed = form.press({}, button)
        found.set(`${pressed.path} ${button.name} ${button.value}`, pressed)
      }
    }
    const links = findTags(html, 'a').map(({ href = '' }) => href.split('#', 1)[0] ?? '')
    ahead.push(...links.filter(href => /^\/(listas|carrinho)\//.test(href)))
  }
  return [...found.values()]
}

describe('the pages of a list', () => {
  const site = sharedSite('sqlite')

  for (const role of ['reader', 'writer'] as const) {
    test(`offer a ${role} nothing that is refused then`, async t => {
      const ines = await signedInAs(t, site.server, 'Inês')
      await ines.get('/carrinho/')
      for (const tipo of ['Leite', 'Pão']) await ines.addItem({ tipo })
      const rui = await signedInAs(t, site.server, 'Rui')
      await rui.get('/listas/')
      await rui.post('/listas/', { name: 'Semana', template: '1', operation: 'modelo' })
      const base = await join(ines, rui, { role })
      const isLast = ({ path }: Pressed) => Number(/sair$|apagar-lista$/.test(path))
      const buttons = (await buttonsFrom(rui, `${base}/`)).toSorted((a, b) => isLast(a) - isLast(b))
      assert.ok(buttons.length > 5)
      for (const { path, form } of buttons.filter(({ path }) => /^\/(listas|carrinho)\//.test(path))) {
        const pairs = Object.entries(form).flatMap(([name, value]) =>
          [value].flat().map((one): [string, string] => [name, one])
        )
        const { status } = await rui.postRaw(path, pairs)
        assert.ok(![403, 404, 405].includes(status) && status < 500, `${path} is ${status}`)
      }
    })
  }
})
