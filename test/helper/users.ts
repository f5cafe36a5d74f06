import assert from 'node:assert/strict'
import { queryTestAccountIdByEmail } from './accounts.ts'
import type { ApiClient } from './api.ts'
import { parsePictureUploadResponse, uploadPictureViaApi } from './api-pictures.ts'
import { parseItemResponse, parseListResponse, setUpSuiteApiSite } from './api-site.ts'
import type { TestBrowser } from './client.ts'
import type { TestDatabaseEngine } from './engines.ts'
import { createTempPictureFolder } from './pictures.ts'
import type { TestResponse } from './requests.ts'
import type { TestCleanupScope } from './scope.ts'
import { generateTestJpeg } from './uploads.ts'

/** An account with a browser and an API client. */
export interface TestUser {
  id: number
  client: TestBrowser & { account: { name: string; email: string; password: string } }
  apiClient: ApiClient
}

/** Asserts that an API response is successful, and returns the version of the change that it reports. */
export function getChangeVersionFromResponse(response: TestResponse): number {
  assert.ok([200, 201].includes(response.status), response.text)
  return (response.json() as { version: number }).version
}

export const createListViaApi = async ({ apiClient }: TestUser, name = 'Casa'): Promise<string> =>
  parseListResponse(await apiClient.post('/lists', { name })).id

/** Creates an invitation or guest link through the API, and returns its token. */
export async function createShareTokenViaApi(
  { apiClient }: TestUser,
  list: string,
  terms: object = {},
  kind = 'invitations'
) {
  const response = await apiClient.post(`/lists/${list}/${kind}`, terms)
  assert.equal(response.status, 201, response.text)
  return (response.json() as { url: string }).url.split('/').at(-1) ?? ''
}

/** Invites a user to a list and accepts the invitation. Returns the list's id. */
export const shareListViaApi = async (
  owner: TestUser,
  list: string,
  { apiClient }: TestUser,
  role = 'writer'
): Promise<string> =>
  parseListResponse(await apiClient.post(`/invitations/${await createShareTokenViaApi(owner, list, { role })}/accept`))
    .id

/**
 * Sets a member's role on the sharing page, and returns the JSON response. The role `owner` transfers the list; `none`
 * removes the member.
 */
export async function submitMemberRoleForm(
  { client }: TestUser,
  list: string,
  member: TestUser,
  role: string
): Promise<TestResponse> {
  await client.get(`/listas/${list}/partilhar`)
  const operation = client.hidden('operation') ?? ''
  return client.postJson(`/listas/${list}/partilhar/papel`, { id: String(member.id), role, operation })
}

/** Adds an item with new pictures, and returns their hashes. */
export async function addTestItemWithPictures(
  { apiClient }: TestUser,
  list: string,
  id: string,
  count = 1
): Promise<string[]> {
  parseItemResponse(await apiClient.post(`/lists/${list}/items`, { id, name: id }))
  const hashes: string[] = []
  while (hashes.length < count) {
    hashes.push(
      parsePictureUploadResponse(
        await uploadPictureViaApi(apiClient, `/lists/${list}/items/${id}/pictures`, await generateTestJpeg())
      ).id
    )
  }
  return hashes
}

export async function deleteAccountViaForm({ client }: TestUser): Promise<void> {
  await client.get('/conta/apagar')
  assert.equal((await client.post('/conta/apagar', { password: client.account.password })).status, 303)
}

/**
 * Starts an API site with picture storage for a suite. `createTestUser` adds a user with a page client and an API
 * client.
 */
export function setUpSuiteSiteWithUsers(engine: TestDatabaseEngine, env: Record<string, string> = {}) {
  const api = setUpSuiteApiSite(engine, undefined, { FILES_DIR: createTempPictureFolder(), FILES_MS: '60000', ...env })
  const createTestUser = async (t: TestCleanupScope): Promise<TestUser> => {
    const { client, apiClient } = await api.createUser(t)
    return { id: await queryTestAccountIdByEmail(api.site.database, client.account.email), client, apiClient }
  }
  return { ...api, createTestUser }
}
