import assert from 'node:assert/strict'
import { after, test } from 'node:test'
import { ApiClient, createApiToken, fetchOpenApiDocument } from './api.ts'
import { signedIn } from './client.ts'
import type { Engine } from './engines.ts'
import type { TestResponse } from './requests.ts'
import type { Scope } from './scope.ts'
import { sharedSite } from './servers.ts'

export interface ApiPicture {
  id: string
  type: string
  url: string
  thumbnailUrl: string
}
export interface ApiItem {
  id: string
  name: string
  quantity: number
  unit: string
  shop: string
  note: string
  done: boolean
  doneAt: string | null
  pictures: ApiPicture[]
  version: number
  merged?: boolean
}
export interface ApiList {
  id: string
  name: string
  version: number
  isFirst: boolean
  isTemplate: boolean
  putAwayAt: string | null
  open: number
  done: number
  role: 'owner' | 'writer' | 'reader'
}
export interface ApiChanges {
  version: number
  full: boolean
  items: (ApiItem & { removed?: true })[]
}

export const parseItemResponse = (response: TestResponse): ApiItem => {
  assert.ok([200, 201].includes(response.status), response.text)
  return response.json() as ApiItem
}
export const parseListResponse = (response: TestResponse): ApiList => {
  assert.ok([200, 201].includes(response.status), response.text)
  return response.json() as ApiList
}
export const IF_MATCH_ANY = { headers: { 'if-match': '*' } }
export const toNames = (items: { name: string }[]) => items.map(({ name }) => name)

/**
 * The OpenAPI operations whose documented responses each test file must cover. Together the groups contain every
 * operation.
 */
export const OPERATIONS_BY_TEST_FILE = {
  account: ['getAccount', 'listSuggestions'],
  items: ['listItems', 'addItem', 'getItem', 'editItem', 'adjustItem', 'removeItem'],
  many: ['addItems', 'clearItems', 'moveItems', 'copyItems', 'fillList', 'listShops'],
  pictures: ['listPictures', 'getPicture', 'getThumbnail', 'addPicture', 'removePicture'],
  shops: ['getShopOrder', 'setShopOrder', 'getItemOrder', 'setItemOrder'],
  files: ['exportList', 'exportLists', 'importLists'],
  lists: ['listLists', 'listRemovedLists', 'makeList', 'getList', 'editList', 'removeList', 'restoreList'],
  members: ['listMembers', 'removeMember', 'inviteMember', 'makeGuestLink', 'acceptInvitation'],
  changes: ['listChanges', 'listHistory', 'undoChange', 'undoSince']
} as const

/**
 * Starts a site for a suite of API tests, and returns helpers that create users with API clients and read their data.
 */
export function sharedApiSite(
  engine: Engine,
  operationGroup?: keyof typeof OPERATIONS_BY_TEST_FILE,
  env: Record<string, string> = {}
) {
  const site = sharedSite(engine, { API_LIMIT: '100000', ...env })
  const observed = new Set<string>()
  after(() => observed.clear())

  const createUser = async (t: Scope, server = site.server) => {
    const client = await signedIn(t, server)
    const apiClient = new ApiClient(server, await createApiToken(site, client.account.email, 'write'))
    t.after(() => {
      for (const response of apiClient.observedResponses) observed.add(response)
    })
    return { client, apiClient }
  }
  return {
    site,
    createUser,
    getItems: async (apiClient: ApiClient, list = 'first') =>
      ((await apiClient.get(`/lists/${list}/items`)).json() as { items: ApiItem[] }).items,
    changesSince: async (apiClient: ApiClient, since: number, list = 'first') =>
      (await apiClient.get(`/lists/${list}/changes?since=${since}`)).json() as ApiChanges,
    countRows: async (table: string) => Number((await site.database.query(`select count(*) as n from ${table}`))[0]?.n),
    /** Adds a test that fails if the suite missed a documented response of its operations. Call it last. */
    testResponseCoverage() {
      test('the suite received every documented 200, 201, 304, 404, 412 and 428 response of its operations', async () => {
        assert.ok(operationGroup)
        const document = await fetchOpenApiDocument(site.server.url)
        const names: readonly string[] = OPERATIONS_BY_TEST_FILE[operationGroup]
        const missing = Object.values(document.paths)
          .flatMap(methods => Object.values(methods))
          .filter(({ operationId }) => names.includes(operationId))
          .flatMap(({ operationId, responses }) => Object.keys(responses).map(status => `${operationId} ${status}`))
          .filter(
            response =>
              /(200|201|304|404|412|428)$/.test(response) && !observed.has(response) && response !== 'makeList 404'
          )
        assert.deepEqual(missing, [])
      })
    }
  }
}
