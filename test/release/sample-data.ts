// Writes sample data through an earlier release, and reads it back through any release.

import assert from 'node:assert/strict'
import { randomUUID } from 'node:crypto'
import { type Client, photo, request } from '../helper.ts'

/** `now` without the properties that `before` lacks, as later releases add some. */
export function known(before: unknown, now: unknown): unknown {
  if (Array.isArray(before) && Array.isArray(now)) return now.map((each, index) => known(before[index], each))
  if (before === null || typeof before !== 'object' || now === null || typeof now !== 'object') return now
  return Object.fromEntries(Object.keys(before).map(key => [key, known(before[key as never], now[key as never])]))
}

/** All that its pages and the API show of an account. */
export async function everythingOf(client: Client, token: string | undefined) {
  const list = await client.items()
  if (token === undefined) return { list }
  const read = async (path: string) => {
    const reply = await callApi(client, token, 'GET', path)
    assert.equal(reply.status, 200, `${path}: ${reply.text}`)
    return reply
  }
  const readJson = async (path: string) => (await read(path)).json()
  const { lists } = (await readJson('/lists')) as { lists: { id: string }[] }
  const paths = lists.flatMap(({ id }) =>
    ['items', 'changes?since=0', 'history', 'shops'].map(what => `/lists/${id}/${what}`)
  )
  const each = await Promise.all(['/account', '/shops', '/suggestions', ...paths].map(readJson))
  const picturePaths = JSON.stringify(each).match(/\/lists\/[^"]+\/pictures\/[^"]+/g) ?? []
  const pictures = await Promise.all(picturePaths.map(async path => (await read(path)).body.toString('base64')))
  return { list, lists, each, pictures }
}

export const callApi = (
  site: { url: string },
  token: string,
  method: string,
  path: string,
  body?: object | Buffer,
  key: string = randomUUID()
) =>
  request(`${site.url}/api/v1${path}`, {
    method,
    headers: {
      authorization: `Bearer ${token}`,
      ...(method === 'GET' ? {} : { 'idempotency-key': key, 'if-match': '*' }),
      ...(body ? { 'content-type': Buffer.isBuffer(body) ? 'image/jpeg' : 'application/json' } : {})
    },
    ...(body ? { body: Buffer.isBuffer(body) ? body : JSON.stringify(body) } : {})
  })

/** Lists, items and a picture, as a program makes them. */
export async function fillLists(site: { url: string }, token: string): Promise<void> {
  const call = async (method: string, path: string, body?: object | Buffer) => {
    const reply = await callApi(site, token, method, path, body)
    assert.ok([200, 201].includes(reply.status), `${path}: ${reply.text}`)
    return reply.json() as { id: string }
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
  await call('POST', `/lists/${id}/items/${ticked}/pictures`, await photo())
  await call('PUT', '/shops', { shops: ['Padaria', 'Straße'] })
}

/** Adds items through the form that every release has, with names that a wrong encoding or quoting would damage. */
export async function addUnusualNames(client: Client): Promise<void> {
  for (const tipo of ['🥖 baguete', 'Maçãs', '\\ "; \'--', 'מלפפון']) {
    assert.equal((await client.addItem({ tipo })).status, 303)
  }
}
