import assert from 'node:assert/strict'
import { getAccountIdByEmail } from './accounts.ts'
import type { Client } from './client.ts'
import { visibleText } from './html.ts'
import type { Site } from './servers.ts'

interface ListJson {
  id: number
  name: string
  base: string
  isFirst: boolean
  open: number
  done: number
}
interface AllLists {
  lists: ListJson[]
  templates: ListJson[]
  away: ListJson[]
  removed: ListJson[]
}

export const getAllLists = async (client: Client) => (await client.getJson('/listas/')).json() as AllLists

export async function createListViaForm(
  client: Client,
  name: string,
  form: Record<string, string> = {}
): Promise<number> {
  await client.get('/listas/')
  const response = await client.post('/listas/', { name, operation: client.hidden('operation') ?? '', ...form })
  assert.equal(response.status, 303, visibleText(response.text))
  const [, id] = /^\/listas\/(\d+)\/$/.exec(response.headers.location ?? '') ?? []
  assert.ok(id, `unexpected redirect to ${response.headers.location}`)
  await client.get('/carrinho/')
  return Number(id)
}

export const getAccountId = (site: Site, client: { account: { email: string } }) =>
  getAccountIdByEmail(site.database, client.account.email)

/** Returns the names of a list's items, read from the database. */
export const queryItemNames = async (site: Site, client: Client & { account: { email: string } }, list: number) => {
  const rows = await site.database.query(
    `select tipo from compras where id_cliente = ${await getAccountId(site, client)} and list_id = ${list} order by tipo`
  )
  return rows.map(({ tipo }) => String(tipo))
}

export const getItemIds = async (client: Client) => (await client.items()).map(({ id }) => String(id))

/** Loads the page `from`, and posts a form with that page's idempotency key. */
export const submitForm = async (
  client: Client,
  path: string,
  form: Record<string, string> = {},
  from = '/listas/'
) => {
  await client.get(from)
  return client.post(path, { operation: client.hidden('operation') ?? '', ...form })
}
