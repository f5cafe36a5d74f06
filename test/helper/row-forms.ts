import assert from 'node:assert/strict'
import { scrapeHtmlForms } from '../../lab/workload/forms.ts'
import { createSignedInClient, type TestClient } from './client.ts'
import { extractVisibleText, findHtmlTagAttributes, type HtmlAttributes } from './html.ts'
import type { TestCleanupScope } from './scope.ts'
import type { TestSite } from './site.ts'

export interface ListPageJsonItem {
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

export const fetchListPageItems = async (client: TestClient) => (await client.items()) as unknown as ListPageJsonItem[]
export const fetchListPageItemByName = async (client: TestClient, type: string) =>
  (await fetchListPageItems(client)).find(({ tipo }) => tipo === type)

/**
 * Loads a list page, and returns the fields that its row form submits without JavaScript when the named items are
 * checked.
 */
export async function buildTickedItemsFormFields(
  client: TestClient,
  ...[path, ...ticked]: string[]
): Promise<[string, string][]> {
  const { text } = await client.get(path ?? '/carrinho/')
  const [form = ''] = /<form id="items"[\s\S]*?<\/form>/.exec(text) ?? []
  const inputs = findHtmlTagAttributes(form, 'input')
  const hidden = inputs.filter(({ type }) => type === 'hidden')
  const isTicked = ({ type, 'aria-label': label = '' }: HtmlAttributes) =>
    type === 'checkbox' && ticked.some(name => label === name || label.startsWith(`${name}, `))
  const boxes = inputs.filter(isTicked)
  return [...hidden, ...boxes].map(({ name = '', value = '' }) => [name, value])
}
export const submitRowForm = async (client: TestClient, path: string, form: [string, string][]) => {
  const response = await client.postRaw(path, form)
  assert.equal(response.status, 303, extractVisibleText(response.text))
  return response
}

/**
 * Loads the list page, submits the Undo of its message, and returns the visible text of the list page afterwards.
 * @param message what the message must say. It is shown only once, so the test cannot load the page to check it.
 */
export async function submitUndoForm(client: TestClient, message?: RegExp): Promise<string> {
  const { text } = await client.get('/carrinho/')
  if (message) assert.match(extractVisibleText(text), message)
  const [form = ''] = /<form method="post" action="[^"]*\/anular">[\s\S]*?<\/form>/.exec(text) ?? []
  const fields = findHtmlTagAttributes(form, 'input').map(({ name = '', value = '' }): [string, string] => [
    name,
    value
  ])
  const button = findHtmlTagAttributes(form, 'button')[0]
  assert.ok(button, 'the page has no Undo; an earlier page view may have used up its message')
  await submitRowForm(client, '/carrinho/anular', [...fields, [button.name ?? '', button.value ?? '']])
  return extractVisibleText((await client.get('/carrinho/')).text)
}

/** Submits the follow-up button in the last page's message, after asserting that its label is `text`. */
export async function submitFollowUpButton(client: TestClient, text: string): Promise<void> {
  const form = scrapeHtmlForms(client.page, true).find(({ action }) => /\/(?:mais|quantidade)$/.test(action))
  assert.ok(form, extractVisibleText(client.page))
  const buttonPattern = new RegExp(`name="(?:linhas|step)"[^>]*>${text}</button>`)
  assert.match(client.page, buttonPattern)
  const submission = form.buildSubmission({}, form.buttons[0])
  await submitRowForm(client, submission.path, Object.entries(submission.form) as [string, string][])
}

/** Returns the id of the account's only list other than its first list. */
export const fetchSecondListId = async (client: TestClient) =>
  findHtmlTagAttributes((await client.get('/listas/')).text, 'a')
    .flatMap(({ href = '' }) => /^\/listas\/(\d+)\/$/.exec(href)?.[1] ?? [])
    .at(-1) ?? ''

/** Signs up a user and adds these items, each with quantity 2. Returns the client. */
export async function createSignedInClientWithItems(t: TestCleanupScope, { server }: TestSite, ...names: string[]) {
  const client = await createSignedInClient(t, server)
  for (const tipo of names) await client.addItem({ tipo, quantidade: 2 })
  return client
}
