import assert from 'node:assert/strict'
import { before } from 'node:test'
import { getHtmlFormByAction } from '../../lab/workload/forms.ts'
import { IF_MATCH_ANY_OPTIONS, type ItemResponseBody } from './api-site.ts'
import type { TestDatabaseEngine } from './engines.ts'
import { sleepMs } from './timeouts.ts'
import {
  createListViaApi,
  getChangeVersionFromResponse,
  setUpSuiteSiteWithUsers,
  shareListViaApi,
  type TestUser
} from './users.ts'

/** One list as one user reads and writes it. Items are identified by name, and writes return their version. */
export class TestListClient {
  readonly user: TestUser
  readonly id: string
  /** The base paths of the list's pages and of its API routes. */
  readonly base: string
  readonly api: string

  constructor(user: TestUser, id: string) {
    this.user = user
    this.id = id
    this.base = `/listas/${id}`
    this.api = `/lists/${id}`
  }

  /** Returns the items, newest first. */
  async getItems(): Promise<ItemResponseBody[]> {
    return ((await this.user.apiClient.get(`${this.api}/items`)).json() as { items: ItemResponseBody[] }).items
  }

  async getItem(name: string): Promise<ItemResponseBody> {
    return (await this.getItems()).find(item => item.name === name) ?? assert.fail(`${name} is not on the list`)
  }

  async getPage(path = '/', headers?: Record<string, string>): Promise<string> {
    const { status, text } = await this.user.client.get(this.base + path, headers)
    assert.equal(status, 200, path)
    return text
  }

  async post(path: string, body?: object): Promise<number> {
    return getChangeVersionFromResponse(await this.user.apiClient.post(this.api + path, body))
  }

  add(...items: (string | Partial<ItemResponseBody>)[]): Promise<number> {
    return this.post('/add', { items: items.map(item => (typeof item === 'string' ? { name: item } : item)) })
  }

  async edit(name: string, fields: Partial<ItemResponseBody>): Promise<number> {
    const path = `${this.api}/items/${(await this.getItem(name)).id}`
    return getChangeVersionFromResponse(await this.user.apiClient.patch(path, fields, IF_MATCH_ANY_OPTIONS))
  }

  /** Ticks items one after the other, and clears them. */
  async buy(...names: string[]): Promise<number> {
    for (const name of names) {
      await this.edit(name, { done: true })
      // Ticks of the same millisecond have no order.
      await sleepMs(2)
    }
    const ticked = (await this.getItems()).filter(({ done }) => done)
    return this.post('/clear', { items: ticked.map(({ id, version }) => ({ id, version })) })
  }

  /** Opens a page, and submits its form with `values` in place of what it shows. */
  async submit(page: string, action: string, values: Record<string, string> = {}) {
    const { path, form } = getHtmlFormByAction(await this.getPage(page), this.base + action).buildSubmission()
    return this.user.client.postRaw(path, { ...(form as Record<string, string>), ...values })
  }

  /** Types text into the list page's field. */
  async type(entry: string): Promise<void> {
    assert.equal((await this.submit('/', '/', { entry })).status, 303)
  }
}

/** Starts a site with two users, Ana and Rui, who are shared by the suite's tests. */
export function setUpSuiteHousehold(engine: TestDatabaseEngine) {
  const { site, createTestUser } = setUpSuiteSiteWithUsers(engine)
  const users = {} as Record<'ana' | 'rui', TestUser>
  before(async () => {
    users.ana = await createTestUser(site.scope)
    users.rui = await createTestUser(site.scope)
    await site.database.query(`update clientes set nome = 'Rui Melo' where id_cliente = ${users.rui.id}`)
  })
  const createList = async (owner = users.ana) => new TestListClient(owner, await createListViaApi(owner))
  return {
    site,
    users,
    createTestUser,
    createList,
    /** Creates a list of Ana's, to which Rui can write. */
    async createSharedList() {
      const ana = await createList()
      return { ana, rui: new TestListClient(users.rui, await shareListViaApi(users.ana, ana.id, users.rui)) }
    }
  }
}
