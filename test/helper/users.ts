import assert from 'node:assert/strict'
import { queryTestAccountIdByEmail } from './accounts.ts'
import { createTestApiToken } from './api.ts'
import { parsePictureUploadResponse, uploadPictureViaApi } from './api-pictures.ts'
import { parseItemResponse, parseListResponse } from './api-responses.ts'
import { createSignedInClient, type SignedInClient } from './client.ts'
import type { TestDatabase } from './databases.ts'
import type { TestResponse } from './requests.ts'
import type { TestCleanupScope } from './scope.ts'
import { generateTestJpeg } from './uploads.ts'

/** A signed-in client whose `api` has a token of the same account. */
export type TestUser = SignedInClient & { id: number }

/** Signs up a new account, and gives its client an API token. */
export async function createTestUser(
  t: TestCleanupScope,
  site: { database: TestDatabase; server: { url: string } }
): Promise<TestUser> {
  const client = await createSignedInClient(t, site.server)
  client.api.token = await createTestApiToken(site, client.account.email, 'write')
  return Object.assign(client, { id: await queryTestAccountIdByEmail(site.database, client.account.email) })
}

export type TestHousehold = Record<'ana' | 'rui', TestUser>

/** Signs up Ana Sousa and Rui Melo. */
export async function createTestHousehold(
  t: TestCleanupScope,
  site: Parameters<typeof createTestUser>[1]
): Promise<TestHousehold> {
  const [ana, rui] = [await createTestUser(t, site), await createTestUser(t, site)]
  await site.database.query(`update clientes set nome = 'Rui Melo' where id_cliente = ${rui.id}`)
  return { ana, rui }
}

/** Asserts that an API response is successful, and returns the version of the change that it reports. */
export function getChangeVersionFromResponse(response: TestResponse): number {
  assert.ok([200, 201].includes(response.status), response.text)
  return (response.json() as { version: number }).version
}

export const createListViaApi = async ({ api }: TestUser, name = 'Casa'): Promise<string> =>
  parseListResponse(await api.post('/lists', { name })).id

/** Adds an item with new pictures, and returns their hashes. */
export async function addTestItemWithPictures(
  { api }: TestUser,
  list: string,
  id: string,
  count = 1
): Promise<string[]> {
  parseItemResponse(await api.post(`/lists/${list}/items`, { id, name: id }))
  const hashes: string[] = []
  while (hashes.length < count) {
    hashes.push(
      parsePictureUploadResponse(
        await uploadPictureViaApi(api, `/lists/${list}/items/${id}/pictures`, await generateTestJpeg())
      ).id
    )
  }
  return hashes
}

export async function deleteAccountViaForm(client: TestUser): Promise<void> {
  await client.get('/conta/apagar')
  assert.equal((await client.post('/conta/apagar', { password: client.account.password })).status, 303)
}
