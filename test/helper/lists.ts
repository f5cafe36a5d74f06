import assert from 'node:assert/strict'
import { getHtmlFormByAction } from '../../lab/workload/forms.ts'
import { DAY_MS } from '../../src/shared/time.ts'
import { IF_MATCH_ANY_OPTIONS, type ItemResponseBody } from './api-responses.ts'
import { extractVisibleText, findHtmlTagAttributes } from './html.ts'
import { shareListViaApi } from './sharing.ts'
import { sleepMs } from './timeouts.ts'
import { createListViaApi, getChangeVersionFromResponse, type TestHousehold, type TestUser } from './users.ts'

/** One list as one user reads and writes it. Items are identified by name, and writes return their version. */
export class TestList {
  readonly user: TestUser
  readonly id: string
  /** The base paths of the list's pages and of its API routes. */
  readonly base: string
  readonly apiPath: string

  constructor(user: TestUser, id: string) {
    this.user = user
    this.id = id
    this.base = `/listas/${id}`
    this.apiPath = `/lists/${id}`
  }

  /** Returns the items, newest first. */
  getItems(): Promise<ItemResponseBody[]> {
    return this.user.api.getItems(this.id)
  }

  async getItem(name: string): Promise<ItemResponseBody> {
    return (await this.getItems()).find(item => item.name === name) ?? assert.fail(`${name} is not on the list`)
  }

  async getPage(path = '/', headers?: Record<string, string>): Promise<string> {
    const { status, text } = await this.user.get(this.base + path, headers)
    assert.equal(status, 200, path)
    return text
  }

  async post(path: string, body?: object): Promise<number> {
    return getChangeVersionFromResponse(await this.user.api.post(this.apiPath + path, body))
  }

  add(...items: (string | Partial<ItemResponseBody>)[]): Promise<number> {
    return this.post('/add', { items: items.map(item => (typeof item === 'string' ? { name: item } : item)) })
  }

  async edit(name: string, fields: Partial<ItemResponseBody>): Promise<number> {
    const path = `${this.apiPath}/items/${(await this.getItem(name)).id}`
    return getChangeVersionFromResponse(await this.user.api.patch(path, fields, IF_MATCH_ANY_OPTIONS))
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
    return this.user.postRaw(path, { ...(form as Record<string, string>), ...values })
  }

  /** Presses the button of a page's message whose text matches. */
  async pressMessageButton(label: RegExp, page?: string): Promise<void> {
    const html = page ?? (await this.getPage())
    const forms = html.match(/<form method="post"(?:(?!<\/form>).)*class="plain act.*?<\/form>/gs) ?? []
    const found = forms.find(form => label.test(extractVisibleText(form).trim()))
    assert.ok(found, `no ${label} among: ${forms.map(extractVisibleText)}`)
    const controls = [...findHtmlTagAttributes(found, 'input'), ...findHtmlTagAttributes(found, 'button')]
    const fields = Object.fromEntries(controls.map(({ name, value }) => [name, value]))
    assert.equal((await this.user.postRaw(findHtmlTagAttributes(found, 'form')[0]?.action ?? '', fields)).status, 303)
  }

  /** Presses the list page's *Merge them*, if it has that button. */
  async acceptMergeOffer(): Promise<undefined> {
    const buttons = findHtmlTagAttributes(await this.getPage(), 'button')
    const { formaction, name = '', value = '' } = buttons.find(button => button.formaction?.endsWith('/juntar')) ?? {}
    if (!formaction) return
    const before = await this.getItems()
    await this.user.post(formaction, { [name]: value, shown: this.user.hidden('shown') ?? '' })
    assert.ok((await this.getItems()).length < before.length)
  }

  undo(version: number): Promise<number> {
    return this.post(`/changes/${version}/undo`)
  }

  /** Types text into the list page's field. */
  async type(entry: string): Promise<void> {
    assert.equal((await this.submit('/', '/', { entry })).status, 303)
  }
}

export const createTestList = async (owner: TestUser): Promise<TestList> =>
  new TestList(owner, await createListViaApi(owner))

/** Creates a list of Ana's, to which Rui can write. */
export async function createSharedTestList(users: TestHousehold): Promise<Record<'ana' | 'rui', TestList>> {
  const ana = await createTestList(users.ana)
  return { ana, rui: new TestList(users.rui, await shareListViaApi(users.ana, ana.id, users.rui)) }
}

/** Makes a list's ticks a day older, so that their rows return to the list when they are added again. */
export const ageTicks = (database: { query(sql: string): Promise<unknown> }, list: TestList): Promise<unknown> =>
  database.query(`update compras set done_at = done_at - ${DAY_MS} where list_id = ${list.id}`)
