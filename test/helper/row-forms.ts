import assert from 'node:assert/strict'
import { parseForms } from '../../lab/workload/forms.ts'
import { type Client, signedIn } from './client.ts'
import { type Attributes, findTags, visibleText } from './html.ts'
import type { Scope } from './scope.ts'
import type { Site } from './servers.ts'

export interface ItemRow {
  id: number
  tipo: string
  done: boolean
  thousandths: number
  unit: string
  local: string
  note: string
  quantidade: number
  version: number
}

export const getItemRows = async (client: Client) => (await client.items()) as unknown as ItemRow[]
export const findItemRow = async (client: Client, type: string) =>
  (await getItemRows(client)).find(({ tipo }) => tipo === type)

/**
 * Loads a list page, and returns the fields that its row form submits without JavaScript when the named items are
 * checked.
 */
export async function buildRowForm(client: Client, ...[path, ...ticked]: string[]): Promise<[string, string][]> {
  const { text } = await client.get(path ?? '/carrinho/')
  const [form = ''] = /<form id="items"[\s\S]*?<\/form>/.exec(text) ?? []
  const inputs = findTags(form, 'input')
  const hidden = inputs.filter(({ type }) => type === 'hidden')
  const isTicked = ({ type, 'aria-label': label = '' }: Attributes) =>
    type === 'checkbox' && ticked.some(name => label === name || label.startsWith(`${name}, `))
  const boxes = inputs.filter(isTicked)
  return [...hidden, ...boxes].map(({ name = '', value = '' }) => [name, value])
}
export const submitRowForm = async (client: Client, path: string, form: [string, string][]) => {
  const response = await client.postRaw(path, form)
  assert.equal(response.status, 303, visibleText(response.text))
  return response
}
/** Submits the undo button of the list page's message, and returns the visible text of the list page afterwards. */
export async function submitUndo(client: Client): Promise<string> {
  const { text } = await client.get('/carrinho/')
  const [form = ''] = /<form method="post" action="[^"]*\/anular">[\s\S]*?<\/form>/.exec(text) ?? []
  const fields = findTags(form, 'input').map(({ name = '', value = '' }): [string, string] => [name, value])
  const button = findTags(form, 'button')[0]
  assert.ok(button, 'the page has an undo button')
  await submitRowForm(client, '/carrinho/anular', [...fields, [button.name ?? '', button.value ?? '']])
  return visibleText((await client.get('/carrinho/')).text)
}

/** Submits the follow-up button in the last page's message, after asserting that its label is `text`. */
export async function submitFollowUp(client: Client, text: string): Promise<void> {
  const form = parseForms(client.page, true).find(({ action }) => /\/(?:mais|quantidade)$/.test(action))
  assert.ok(form, visibleText(client.page))
  const buttonPattern = new RegExp(`name="(?:linhas|step)"[^>]*>${text}</button>`)
  assert.match(client.page, buttonPattern)
  const submission = form.buildSubmission({}, form.buttons[0])
  await submitRowForm(client, submission.path, Object.entries(submission.form) as [string, string][])
}

/** Returns the id of the account's only list other than its first list. */
export const getOtherListId = async (client: Client) =>
  findTags((await client.get('/listas/')).text, 'a')
    .flatMap(({ href = '' }) => /^\/listas\/(\d+)\/$/.exec(href)?.[1] ?? [])
    .at(-1) ?? ''

/** Signs up a user and adds these items, each with quantity 2. Returns the client. */
export async function signedInWithItems(t: Scope, { server }: Site, ...names: string[]) {
  const client = await signedIn(t, server)
  for (const tipo of names) await client.addItem({ tipo, quantidade: 2 })
  return client
}
