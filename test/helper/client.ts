import assert from 'node:assert/strict'
import { randomBytes } from 'node:crypto'
import http from 'node:http'
import https from 'node:https'
import { type PageForm, parseForms, parseListPageForms } from '../../lab/workload/forms.ts'
import { findInput, findTags, visibleText } from './html.ts'
import { type RequestHeaders, type RequestOptions, request, type TestResponse } from './requests.ts'
import { defer, type Scope } from './scope.ts'

export const SESSION_COOKIE_NAME = 'carrinho_session'

export interface Item {
  id: string | number
  tipo: string
  quantidade: number
  local: string
}

export interface Account {
  email: string
  password: string
  name: string
}

export type Form = Record<string, string> | [string, string][]

let accountNumber = 0

/** An account nobody else uses; nothing is created. */
export function newAccount(): Account {
  accountNumber += 1
  const unique = `${process.pid}-${accountNumber}-${randomBytes(3).toString('hex')}`
  return { email: `ana-${unique}@example.org`, password: `palavra-passe ${unique}`, name: 'Ana Sousa' }
}

let clientCount = 0

/** Unique within the process. Each octet has three digits, so that no address is a prefix of another. */
function nextClientAddress(): string {
  const index = clientCount++
  const octets = [index / 10_000, index / 100, index].map(part => 100 + (Math.floor(part) % 100))
  return `10.${octets.join('.')}`
}

/** What a browser without scripts does: keeps cookies, sends forms with the page's hidden fields, has one address. */
export class Client {
  url: string
  readonly cookies = new Map<string, string>()
  readonly address = nextClientAddress()
  /** The last HTML page it saw, where the hidden fields come from. */
  page = ''
  readonly #agent: http.Agent
  /** From which an item was added: another one needs another key. */
  #lastSubmittedPage = ''

  constructor(t: Scope, server: { url: string }) {
    this.url = server.url
    this.#agent = new (server.url.startsWith('https:') ? https : http).Agent({ keepAlive: true })
    defer(t, () => this.#agent.destroy())
  }

  /** The same person's browser, now served by another web server. */
  moveTo(server: { url: string }): void {
    this.url = server.url
  }

  async send(method: string, path: string, options: RequestOptions = {}): Promise<TestResponse> {
    const headers: RequestHeaders = {
      accept: 'text/html,application/xhtml+xml',
      'x-forwarded-for': this.address,
      ...options.headers
    }
    if (this.cookies.size > 0) headers.cookie = [...this.cookies].map(([name, value]) => `${name}=${value}`).join('; ')
    if (method !== 'GET') headers.origin ??= this.url
    const response = await request(`${this.url}${path}`, { ...options, method, headers, agent: this.#agent })
    for (const line of response.headers['set-cookie'] ?? []) this.#storeCookie(line)
    if (response.headers['content-type']?.includes('text/html')) this.page = response.text
    return response
  }

  #storeCookie(line: string): void {
    const [pair = '', ...attributes] = line.split(';').map(part => part.trim())
    const name = pair.slice(0, pair.indexOf('='))
    const value = pair.slice(pair.indexOf('=') + 1)
    const isExpired = attributes.some(attribute => {
      const [key = '', setting = ''] = attribute.toLowerCase().split('=')
      return (key === 'max-age' && Number(setting) <= 0) || (key === 'expires' && Date.parse(setting) <= Date.now())
    })
    if (isExpired || value === '') this.cookies.delete(name)
    else this.cookies.set(name, value)
  }

  get(path: string, headers?: Record<string, string>): Promise<TestResponse> {
    return this.send('GET', path, { headers })
  }

  getJson(path: string): Promise<TestResponse> {
    return this.get(path, { accept: 'application/json' })
  }

  /** Exactly these fields, nothing added. */
  postRaw(path: string, form: Form, headers: Record<string, string> = {}): Promise<TestResponse> {
    return this.send('POST', path, {
      headers: { 'content-type': 'application/x-www-form-urlencoded', ...headers },
      body: new URLSearchParams(form).toString()
    })
  }

  /** These fields with the last page's CSRF token, as the form on it would send them. */
  post(path: string, form: Record<string, string> = {}, headers: Record<string, string> = {}): Promise<TestResponse> {
    const csrf_token = this.csrf()
    return this.postRaw(path, { ...(csrf_token ? { csrf_token } : {}), ...form }, headers)
  }

  postJson(path: string, body: unknown, headers: Record<string, string> = {}): Promise<TestResponse> {
    return this.send('POST', path, {
      headers: {
        'content-type': 'application/json',
        accept: 'application/json',
        'x-csrf-token': this.csrf() ?? '',
        ...headers
      },
      body: typeof body === 'string' ? body : JSON.stringify(body)
    })
  }

  /** A hidden field of the last page. */
  hidden(name: string): string | undefined {
    return findInput(this.page, name)?.value
  }

  csrf(): string | undefined {
    return this.hidden('csrf_token') ?? findTags(this.page, 'meta').find(meta => meta.name === 'csrf-token')?.content
  }

  async signup(account: Account = newAccount()): Promise<Account> {
    await this.get('/signup')
    const response = await this.post('/signup', { ...account })
    assert.equal(response.status, 303, `signing up: ${visibleText(response.text)}`)
    return account
  }

  /** Sends the login form and returns its answer, whatever it is. */
  async tryLogin({ email, password }: { email: string; password: string }, next?: string): Promise<TestResponse> {
    const path = next === undefined ? '/login' : `/login?next=${encodeURIComponent(next)}`
    await this.get(path)
    const field = this.hidden('next')
    return this.post(path, { email, password, ...(field === undefined ? {} : { next: field }) })
  }

  async login(account: { email: string; password: string }): Promise<void> {
    const response = await this.tryLogin(account)
    assert.equal(response.status, 303, `logging in: ${visibleText(response.text)}`)
  }

  async logout(): Promise<void> {
    await this.get('/logout')
    const response = await this.post('/logout')
    assert.equal(response.status, 303)
  }

  async isSignedIn(): Promise<boolean> {
    const response = await this.get('/carrinho/')
    assert.ok([200, 302].includes(response.status), `the list page returned ${response.status}`)
    return response.status === 200
  }

  /** Sends the form of one item, opening the list for it where needed. `extra`: other fields of it, or another `operation`. */
  async addItem(item: Partial<Item> = {}, extra: Record<string, string> = {}): Promise<TestResponse> {
    let form = this.page === this.#lastSubmittedPage ? undefined : findForm(this, 'add')
    if (!form) {
      const listResponse = await this.get('/carrinho/')
      form = findForm(this, 'add')
      // Whoever does not get the list has no form to send.
      if (!form) return listResponse
    }
    const { page } = this
    const response = await this.postRaw(form.action, { ...fillForm(form, toItemFields(item)), ...extra })
    if (response.status === 303) this.#lastSubmittedPage = page
    return response
  }

  async items(): Promise<Item[]> {
    const response = await this.getJson('/carrinho/')
    assert.equal(response.status, 200, `the list page returned ${response.status}: ${response.text}`)
    return (response.json() as { items: Item[] }).items
  }
}

/** Each is on the list once, and was added to once. */
export function assertAddedOnce(items: Item[], quantity: number): void {
  const mismatched = items.filter(({ quantidade }) => quantidade !== quantity)
  assert.deepEqual(mismatched, [], 'added twice')
  const names = items.map(({ tipo }) => tipo)
  assert.deepEqual([...new Set(names)], names, 'duplicate items')
}

/** A client with an account of its own, signed in. */
export async function signedIn(t: Scope, server: { url: string }): Promise<Client & { account: Account }> {
  const client = new Client(t, server)
  const account = await client.signup()
  await client.get('/carrinho/')
  return Object.assign(client, { account })
}

const toItemFields = ({ tipo = 'Laranjas', quantidade = 5, local = 'Mercado' }: Partial<Item>) => ({
  product_type: tipo,
  quantity: String(quantidade),
  local
})

/** Of the page that was read last, as it is once its scripts have run. */
const findForm = (client: Client, id: 'add' | 'quick'): PageForm | undefined =>
  parseListPageForms(client.page, true).find(form => form.id === id)

function getForm(client: Client, id: 'add' | 'quick'): PageForm {
  return findForm(client, id) ?? assert.fail(`the last page has no form "${id}"`)
}

/** All that a form sends with this written in it: what it has hidden comes along. None of these has a name twice. */
const fillForm = (form: PageForm, values: Record<string, string> = {}) =>
  form.buildSubmission(values).form as Record<string, string>

/** What is sent for one item with a field for each thing. What is to buy already, by that name, unit and shop, stays as it is. */
export const addItemForm = (client: Client, item: Partial<Item> = {}): Record<string, string> =>
  fillForm(getForm(client, 'add'), toItemFields(item))

/** What the list's page sends for items as one writes them, a line each. */
export const quickEntryForm = (client: Client, entry: string): Record<string, string> =>
  fillForm(getForm(client, 'quick'), { entry })

/** What the first releases' form sent, and programs still send. Each addition is a row of its own: one that is done twice is seen. */
export function legacyAddForm(client: Client, item: Partial<Item> = {}): Record<string, string> {
  const { csrf_token = '', operation = '' } = addItemForm(client)
  return { csrf_token, operation, ...toItemFields(item) }
}

/** The page that answered has a form of one item with all that was sent. Returns what that form sends. */
export function assertFormPreserved(client: Client, sent: Record<string, string>): Record<string, string> {
  const form = parseForms(client.page, true).find(candidate => candidate.has('product_type'))
  const preserved = fillForm(form ?? assert.fail('the page has no form to resubmit'))
  assert.deepEqual(preserved, { ...sent, csrf_token: preserved.csrf_token })
  return preserved
}
