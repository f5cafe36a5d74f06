import assert from 'node:assert/strict'
import { getHtmlFormByAction } from '../../lab/workload/forms.ts'
import { parseSuccessJson } from './api-responses.ts'
import { findHtmlTagAttributes } from './html.ts'
import type { TestList } from './lists.ts'
import { sleepMs } from './timeouts.ts'
import { getChangeVersionFromResponse } from './users.ts'

/** One product each of `produce`, `bakery`, `dairy`, `drinks` and `personal-care`. */
export const FIVE_PRODUCTS = ['bananas', 'pão', 'leite', 'cerveja', 'champô']

export const addAisle = async ({ user, apiPath }: TestList, name: string) =>
  parseSuccessJson<{ id: string }>(await user.api.post(`${apiPath}/aisles`, { name })).id

export const deleteAisle = async ({ user, apiPath }: TestList, id: string) =>
  getChangeVersionFromResponse(await user.api.delete(`${apiPath}/aisles/${id}`))

export const setAisleOrder = async ({ user, apiPath }: TestList, aisles: string[], shop = '') =>
  getChangeVersionFromResponse(await user.api.put(`${apiPath}/aisles/order?shop=${shop}`, { aisles }))

export const getAisles = async ({ user, apiPath }: TestList, shop = '') =>
  parseSuccessJson<{ aisles: { id: string; name: string }[] }>(await user.api.get(`${apiPath}/aisles?shop=${shop}`))
    .aisles

export const getAisleIds = async (list: TestList, shop = '') => (await getAisles(list, shop)).map(({ id }) => id)

export const readAisleHeadings = (html: string) =>
  findHtmlTagAttributes(html, 'h3').flatMap(tag => tag['data-aisle'] ?? [])

/** Asserts an item's `aisle` and `aisleId`. */
export async function assertAisle(list: TestList, name: string, aisle: string, aisleId = aisle) {
  const item = await list.getItem(name)
  assert.deepEqual([item.aisle, item.aisleId], [aisle, aisleId], name)
}

export async function tickInOrder(list: TestList, names: string[]) {
  for (const name of names) {
    await list.edit(name, { done: true })
    // Ticks of the same millisecond have no order.
    await sleepMs(2)
  }
}

/** Opens an item's page, and returns a function that submits its form. */
export async function openItemForm(list: TestList, name: string) {
  const checkbox = findHtmlTagAttributes(await list.getPage(), 'input').find(tag => tag['aria-label'] === name)
  const page = `/artigo/${checkbox?.value}`
  const form = getHtmlFormByAction(await list.getPage(page), list.base + page)
  return (values: Record<string, string>) =>
    list.user.postRaw(list.base + page, form.buildSubmission(values).form as Record<string, string>)
}
