// Replays the requests of apps that write without `If-Match`, as their source code has them: Home Assistant 2026.7
// (caldav/todo.py, todo/intent.py), Tasks.org of August 2026 (CaldavSynchronizer.kt) and Errands 46 (providers/caldav.py).

import assert from 'node:assert/strict'
import {
  buildDavXml,
  type CachedTodo,
  DAV_DATA_PROPERTIES,
  parseMultistatus,
  readTodoProperty,
  TestTaskApp,
  withTodoProperties
} from './caldav.ts'
import type { TestList } from './lists.ts'

/** Null removes a property. */
type Fields = Record<string, string | null>

const SHOWN = ['SUMMARY', 'DESCRIPTION', 'STATUS', 'DUE']
const PYTHON_CALDAV = { 'user-agent': 'python-caldav/2.1.0' }

export const readShownFields = (data: string): Fields =>
  Object.fromEntries(SHOWN.map(name => [name, readTodoProperty(data, name) ?? null]))

const formatTime = (at: number) => new Date(at).toISOString().replace(/[-:]|\.\d+/g, '')

export const buildUidQuery = (uid: string, attributes = 'collation="i;octet"'): string =>
  buildDavXml(
    'C:calendar-query',
    `${DAV_DATA_PROPERTIES}<C:filter><C:comp-filter name="VCALENDAR"><C:comp-filter name="VTODO"><C:prop-filter name="UID">
    <C:text-match ${attributes}>${uid}</C:text-match></C:prop-filter></C:comp-filter></C:comp-filter></C:filter>`
  )

/** An app of which nothing is known. It has one to-do, and writes back its whole copy. */
export class ReplayedApp {
  readonly client: TestTaskApp
  todo!: CachedTodo
  /** What the user sees. */
  fields: Fields = {}
  protected headers = {}
  readonly #list: TestList

  constructor(list: TestList) {
    this.client = new TestTaskApp(list)
    this.#list = list
  }

  /** Follows the sync token, and reads the to-do only if its ETag has changed. */
  async poll(): Promise<void> {
    await this.client.sync()
    const { cache } = this.client
    const fetched = cache.get(this.todo?.href) ?? [...cache.values()][0]
    if (!fetched || fetched.etag === this.todo?.etag) return
    this.todo = fetched
    this.fields = readShownFields(fetched.data)
  }

  /** Changes the to-do as its user would, and sends it. */
  async save(changes: Fields): Promise<void> {
    Object.assign(this.fields, changes)
    await this.send('PUT', withTodoProperties(this.todo.data, this.fields))
  }

  tick(changes: Fields = {}): Promise<void> {
    return this.save({ STATUS: 'COMPLETED', ...changes })
  }

  untick(changes: Fields = {}): Promise<void> {
    return this.save({ STATUS: 'NEEDS-ACTION', ...changes })
  }

  remove(): Promise<void> {
    return this.send('DELETE')
  }

  /** Sends a request twice, as after a lost response. The retry must leave the items as they are. */
  protected async send(method: string, body = ''): Promise<void> {
    const sendOnce = async () => (await this.client.send(method, this.todo.href, body, this.headers)).status
    assert.equal(await sendOnce(), 204)
    const items = await this.#list.getItems()
    assert.equal(await sendOnce(), method === 'PUT' ? 204 : 404)
    assert.deepEqual(await this.#list.getItems(), items)
  }

  protected async fetchByUid(): Promise<string> {
    const uid = String(readTodoProperty(this.todo.data, 'UID'))
    const { responses } = parseMultistatus(await this.client.send('REPORT', '', buildUidQuery(uid), this.headers))
    return responses.find(({ href }) => href === this.todo.href)?.['calendar-data'] ?? assert.fail(`no to-do ${uid}`)
  }
}

/** Writes its cached fields over the fetched to-do, and then polls. */
export class HomeAssistant extends ReplayedApp {
  protected override headers = PYTHON_CALDAV

  override async save(changes: Fields): Promise<void> {
    Object.assign(this.fields, changes)
    await this.send('PUT', withTodoProperties(await this.fetchByUid(), this.fields))
    await this.poll()
  }
}

/** Takes the server's value of each field that its user has not changed, and then writes. */
export class TasksOrg extends ReplayedApp {
  override async save(changes: Fields): Promise<void> {
    const edits = Object.entries(changes).filter(([name, value]) => value !== this.fields[name])
    await this.poll()
    Object.assign(this.fields, Object.fromEntries(edits))
    const { COMPLETED = formatTime(Date.now()), ...fields } = this.fields
    const tick: Fields = fields.STATUS === 'COMPLETED' ? { COMPLETED } : { COMPLETED: null, STATUS: null }
    const data = withTodoProperties(this.todo.data, { ...fields, ...tick, CREATED: '20270101T100000Z' })
    await this.send('PUT', data.replace(/^PRODID:.*/m, 'PRODID:+//IDN tasks.org//android-150000//EN'))
  }
}

/** Writes its cached text over the fetched to-do, then unticks it, and then ticks it if it is completed. */
export class Errands extends ReplayedApp {
  protected override headers = PYTHON_CALDAV

  override async save(changes: Fields): Promise<void> {
    const { STATUS, ...text } = Object.assign(this.fields, changes)
    const own = {
      PRIORITY: '0',
      'PERCENT-COMPLETE': '0',
      'X-ERRANDS-COLOR': '',
      'X-ERRANDS-EXPANDED': '0',
      'X-ERRANDS-TOOLBAR-SHOWN': '0'
    }
    const data = withTodoProperties(await this.fetchByUid(), { ...text, ...own })
    await this.send('PUT', data)
    await this.send('PUT', withTodoProperties(data, { STATUS: 'NEEDS-ACTION', COMPLETED: null }))
    if (STATUS === 'COMPLETED')
      await this.send('PUT', withTodoProperties(data, { STATUS, COMPLETED: formatTime(Date.now()) }))
  }
}

export const tickedAgo = (ms: number): Fields => ({ COMPLETED: formatTime(Date.now() - ms) })
