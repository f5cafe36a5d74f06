// Writes sample data through an earlier release, and reads it back through any release.

import assert from 'node:assert/strict'
import { randomUUID } from 'node:crypto'
import { generateTestJpeg, sendTestRequest, type TestClient } from '../helper.ts'

/** Returns `current` without the properties that `before` lacks, because later releases add properties. */
export function omitNewlyAddedProperties(before: unknown, current: unknown): unknown {
  if (Array.isArray(before) && Array.isArray(current))
    return current.map((element, index) => omitNewlyAddedProperties(before[index], element))
  if (before === null || typeof before !== 'object' || current === null || typeof current !== 'object') return current
  return Object.fromEntries(
    Object.keys(before).map(key => [key, omitNewlyAddedProperties(before[key as never], current[key as never])])
  )
}

/**
 * Reads everything that the pages and the API show of an account. The result's keys are stored in the dumps: do not
 * rename them.
 */
export async function fetchAccountTestSnapshot(client: TestClient, token: string | undefined) {
  const list = await client.items()
  if (token === undefined) return { list }
  const read = async (path: string) => {
    const response = await callApiInReleaseTest(client, token, 'GET', path)
    assert.equal(response.status, 200, `${path}: ${response.text}`)
    return response
  }
  const readJson = async (path: string) => (await read(path)).json()
  const { lists } = (await readJson('/lists')) as { lists: { id: string }[] }
  const paths = lists.flatMap(({ id }) =>
    ['items', 'changes?since=0', 'history', 'shops'].map(resource => `/lists/${id}/${resource}`)
  )
  const responses = await Promise.all(['/account', '/shops', '/suggestions', ...paths].map(readJson))
  const picturePaths = JSON.stringify(responses).match(/\/lists\/[^"]+\/pictures\/[^"]+/g) ?? []
  const pictures = await Promise.all(picturePaths.map(async path => (await read(path)).body.toString('base64')))
  return { list, lists, each: responses, pictures }
}

export const callApiInReleaseTest = (
  site: { url: string },
  token: string,
  method: string,
  path: string,
  body?: object | Buffer,
  key: string = randomUUID()
) =>
  sendTestRequest(`${site.url}/api/v1${path}`, {
    method,
    headers: {
      authorization: `Bearer ${token}`,
      ...(method === 'GET' ? {} : { 'idempotency-key': key, 'if-match': '*' }),
      ...(body ? { 'content-type': Buffer.isBuffer(body) ? 'image/jpeg' : 'application/json' } : {})
    },
    ...(body ? { body: Buffer.isBuffer(body) ? body : JSON.stringify(body) } : {})
  })

/** Creates a list with items, a picture and a shop order through the API. */
export async function createSampleLists(site: { url: string }, token: string): Promise<void> {
  const call = async (method: string, path: string, body?: object | Buffer) => {
    const response = await callApiInReleaseTest(site, token, method, path, body)
    assert.ok([200, 201].includes(response.status), `${path}: ${response.text}`)
    return response.json() as { id: string }
  }
  const { id } = await call('POST', '/lists', { name: 'Festa «de anos»' })
  await call('POST', `/lists/${id}/items`, {
    name: 'Velas',
    quantity: 1.5,
    unit: 'kg',
    shop: 'Straße',
    note: 'as\nazuis'
  })
  const { id: ticked } = await call('POST', `/lists/${id}/items`, { name: 'Bolo', shop: 'Padaria' })
  await call('PATCH', `/lists/${id}/items/${ticked}`, { done: true })
  await call('POST', `/lists/${id}/items/${ticked}/pictures`, await generateTestJpeg())
  await call('PUT', '/shops', { shops: ['Padaria', 'Straße'] })
}

/** Adds items through the form, with names that a wrong encoding or quoting would damage. */
export async function addItemsWithUnusualNames(client: TestClient): Promise<void> {
  for (const tipo of ['🥖 baguete', 'Maçãs', '\\ "; \'--', 'מלפפון']) {
    assert.equal((await client.addItem({ tipo })).status, 303)
  }
}
