import assert from 'node:assert/strict'
import { queryTestAccountIdByEmail } from './accounts.ts'
import type { TestClient } from './client.ts'
import { extractVisibleText } from './html.ts'
import type { TestSite } from './site.ts'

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

export const fetchListsOverviewJson = async (client: TestClient) =>
  (await client.getJson('/listas/')).json() as AllLists

export async function createListViaForm(
  client: TestClient,
  name: string,
  form: Record<string, string> = {}
): Promise<number> {
  await client.get('/listas/')
  const response = await client.post('/listas/', { name, operation: client.hidden('operation') ?? '', ...form })
  assert.equal(response.status, 303, extractVisibleText(response.text))
  const [, id] = /^\/listas\/(\d+)\/$/.exec(response.headers.location ?? '') ?? []
  assert.ok(id, `unexpected redirect to ${response.headers.location}`)
  await client.get('/carrinho/')
  return Number(id)
}

export const queryTestClientAccountId = (site: TestSite, client: { account: { email: string } }) =>
  queryTestAccountIdByEmail(site.database, client.account.email)

/** Returns the names of a list's items, read from the database. */
export const queryItemNames = async (
  site: TestSite,
  client: TestClient & { account: { email: string } },
  list: number
) => {
  const rows = await site.database.query(
    `select tipo from compras where id_cliente = ${await queryTestClientAccountId(site, client)} and list_id = ${list} order by tipo`
  )
  return rows.map(({ tipo }) => String(tipo))
}

export const fetchItemIds = async (client: TestClient) => (await client.items()).map(({ id }) => String(id))

/** Loads the page `from`, and posts a form with that page's idempotency key. */
export const submitForm = async (
  client: TestClient,
  path: string,
  form: Record<string, string> = {},
  from = '/listas/'
) => {
  await client.get(from)
  return client.post(path, { operation: client.hidden('operation') ?? '', ...form })
}
