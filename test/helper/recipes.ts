import assert from 'node:assert/strict'
import type { SimulatedFormSubmission } from '../../lab/workload/browser.ts'
import { getHtmlFormByAction } from '../../lab/workload/forms.ts'
import type { TestClient } from './client.ts'
import { decodeHtmlEntities, extractVisibleText, findHtmlTagAttributes } from './html.ts'
import type { TestList } from './lists.ts'
import { describeRow } from './one-row-cases.ts'

export const ENGLISH = { 'accept-language': 'en' }

export const PANCAKES = {
  title: 'Sunday pancakes',
  servings: 4,
  ingredients: ['200 g flour', '300 ml milk', '2 eggs', '50 g butter', 'salt to taste']
}

export const LASAGNE = {
  title: 'Family lasagne',
  servings: 6,
  ingredients: ['500 g beef mince', '1 l milk', '3 tbsp (45 g) butter', '1 tsp dried oregano', 'salt to taste']
}

export interface KeptRecipeBody {
  id: string
  title: string
  url: string | null
  servings: number | null
  ingredients: string[]
  method?: string
  chosenServings: number | null
  unchecked: string[]
  version?: number
}

export async function keepRecipe({ user, apiPath }: TestList, recipe: object = PANCAKES): Promise<KeptRecipeBody> {
  const response = await user.api.post(`${apiPath}/recipes`, recipe)
  assert.equal(response.status, 201, response.text)
  return response.json() as KeptRecipeBody
}

export const getRecipes = async ({ user, apiPath }: TestList): Promise<KeptRecipeBody[]> =>
  ((await user.api.get(`${apiPath}/recipes`)).json() as { recipes: KeptRecipeBody[] }).recipes

export const describeRows = async (list: TestList) => (await list.getItems()).map(describeRow).sort()

export const readText = (html: string): string => extractVisibleText(html).replace(/\s+/g, ' ')

export const readListText = async (list: TestList, path = '/') => readText(await list.getPage(path, ENGLISH))

/** Maps the name of each row that says which recipes it is for to that text. */
export const readRowRecipes = (html: string): Record<string, string> =>
  Object.fromEntries(
    Array.from(html.matchAll(/<span class="i">([^<]*)<\/span>(?:(?!<\/li>).)*<span class="for">([^<]*)/gs), match =>
      match.slice(1).map(decodeHtmlEntities)
    )
  )

export function postSubmission(user: TestClient, { path, form }: SimulatedFormSubmission) {
  const fields = Object.entries(form).flatMap(([name, values]) =>
    [values].flat().map((value): [string, string] => [name, value])
  )
  return user.postRaw(path, fields, ENGLISH)
}

/** Submits a recipe's preview page with Add, or with the button for other servings. */
export function submitPreview(
  { user, base }: TestList,
  html: string,
  values: Record<string, string | string[]> = {},
  servings?: number
) {
  const preview = getHtmlFormByAction(html, `${base}/receitas/adicionar`)
  const button = servings === undefined ? undefined : preview.findButton(`${base}/receitas/rever`, String(servings))
  assert.equal(button === undefined, servings === undefined, `no button for ${servings} servings`)
  return postSubmission(user, preview.buildSubmission(values, button))
}

/** Returns the indexes of the ingredients that a preview's page has checked. */
export const listPicked = (html: string) =>
  findHtmlTagAttributes(html, 'input').flatMap(input =>
    input.name === 'picked' && 'checked' in input ? input.value : []
  )

/** Adds a kept recipe through its page. */
export async function cook(list: TestList, id: string, values: Record<string, string | string[]> = {}): Promise<void> {
  assert.equal((await submitPreview(list, await list.getPage(`/receitas/${id}`), values)).status, 303)
}

/** Presses *Take off the list* on a recipe's page, if it has that button. Returns the message that follows. */
export async function takeOff(list: TestList, id: string, page?: string): Promise<string | undefined> {
  const form = getHtmlFormByAction(page ?? (await list.getPage(`/receitas/${id}`)), `${list.base}/receitas/adicionar`)
  const button = form.findButton(`${list.base}/retirar-receita`, id)
  if (!button) return undefined
  assert.equal((await postSubmission(list.user, form.buildSubmission({}, button))).status, 303)
  return readMessage(await list.getPage('/', ENGLISH))
}

export const readMessage = (html: string): string =>
  readText(/<div class="note[\s\S]*?<\/p>/.exec(html)?.[0] ?? '')
    .replace(/[\u2066-\u2069]/g, '')
    .trim()

/** Keeps a recipe, and adds all of it. Returns its id. */
export async function cookNew(list: TestList, title: string, ...ingredients: string[]): Promise<string> {
  const { id } = await keepRecipe(list, { title, ingredients })
  await cook(list, id)
  return id
}
