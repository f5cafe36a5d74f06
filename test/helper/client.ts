import assert from 'node:assert/strict'
import { randomBytes } from 'node:crypto'
import http from 'node:http'
import https from 'node:https'
import { type ScrapedHtmlForm, scrapeHtmlForms, scrapeListPageForms } from '../../lab/workload/forms.ts'
import { createApiMethods, type TestApi } from './api.ts'
import { extractVisibleText, findHtmlInputByName, findHtmlTagAttributes } from './html.ts'
import { sendTestRequest, type TestRequestHeaders, type TestRequestOptions, type TestResponse } from './requests.ts'
import { registerTestCleanup, type TestCleanupScope } from './scope.ts'

export const SESSION_COOKIE_NAME = 'carrinho_session'

export interface LegacyJsonItem {
  id: string | number
  tipo: string
  quantidade: number
  local: string
}

export interface TestAccountDetails {
  email: string
  password: string
  name: string
}

type TestFormFields = Record<string, string> | [string, string][]

let accountNumber = 0

/** Generates unique account details. It does not create the account. */
export function generateAccountDetails(): TestAccountDetails {
  accountNumber += 1
  const unique = `${process.pid}-${accountNumber}-${randomBytes(3).toString('hex')}`
  return { email: `ana-${unique}@example.org`, password: `palavra-passe ${unique}`, name: 'Ana Sousa' }
}

let clientCount = 0

/**
 * Returns an IP address that is unique within the process. Each octet has three digits, so that no address is a prefix
 * of another.
 */
function nextClientAddress(): string {
  const index = clientCount++
  const octets = [index / 10_000, index / 100, index].map(part => 100 + (Math.floor(part) % 100))
  return `10.${octets.join('.')}`
}

/** The server closes idle connections after 72 s, which would reset a request that is sent at that moment. */
const IDLE_TIMEOUT_MS = 60_000

/**
 * The HTTP client of the tests. It acts like a browser without JavaScript: it stores cookies, submits forms with the
 * page's hidden fields, and has its own IP address. `api` sends requests to the API instead.
 */
export class TestClient {
  url: string
  readonly cookies = new Map<string, string>()
  readonly address = nextClientAddress()
  /** The last HTML page received, which supplies the hidden fields. */
  page = ''
  readonly api: TestApi
  readonly #agent: http.Agent
  /** The page from which an item was last added. The next addition needs a new page, for a new idempotency key. */
  #lastSubmittedPage = ''

  constructor(t: TestCleanupScope, server: { url: string }, apiToken?: string) {
    this.url = server.url
    this.#agent = new (server.url.startsWith('https:') ? https : http).Agent({
      keepAlive: true,
      timeout: IDLE_TIMEOUT_MS
    })
    registerTestCleanup(t, () => this.#agent.destroy())
    this.api = createApiMethods(this, this.#agent, apiToken)
  }

  /** Sends later requests to another web server, with the same cookies. */
  moveTo(server: { url: string }): void {
    this.url = server.url
  }

  async send(method: string, path: string, options: TestRequestOptions = {}): Promise<TestResponse> {
    const headers: TestRequestHeaders = {
      accept: 'text/html,application/xhtml+xml',
      'x-forwarded-for': this.address,
      ...options.headers
    }
    if (this.cookies.size > 0) headers.cookie = [...this.cookies].map(([name, value]) => `${name}=${value}`).join('; ')
    if (method !== 'GET') headers.origin ??= this.url
    const response = await sendTestRequest(`${this.url}${path}`, { ...options, method, headers, agent: this.#agent })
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

  /** Posts exactly these fields, without adding a CSRF token. */
  postRaw(path: string, form: TestFormFields, headers: Record<string, string> = {}): Promise<TestResponse> {
    return this.send('POST', path, {
      headers: { 'content-type': 'application/x-www-form-urlencoded', ...headers },
      body: new URLSearchParams(form).toString()
    })
  }

  /** Posts these fields with the last page's CSRF token, as a form on that page would. */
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

  /** Returns the value of a hidden field on the last page. */
  hidden(name: string): string | undefined {
    return findHtmlInputByName(this.page, name)?.value
  }

  csrf(): string | undefined {
    return (
      this.hidden('csrf_token') ??
      findHtmlTagAttributes(this.page, 'meta').find(meta => meta.name === 'csrf-token')?.content
    )
  }

  async signup(account: TestAccountDetails = generateAccountDetails()): Promise<TestAccountDetails> {
    await this.get('/signup')
    const response = await this.post('/signup', { ...account })
    assert.equal(response.status, 303, `signing up: ${extractVisibleText(response.text)}`)
    return account
  }

  /** Submits the login form, and returns the response without checking it. */
  async tryLogin({ email, password }: { email: string; password: string }, next?: string): Promise<TestResponse> {
    const path = next === undefined ? '/login' : `/login?next=${encodeURIComponent(next)}`
    await this.get(path)
    const field = this.hidden('next')
    return this.post(path, { email, password, ...(field === undefined ? {} : { next: field }) })
  }

  async login(account: { email: string; password: string }): Promise<void> {
    const response = await this.tryLogin(account)
    assert.equal(response.status, 303, `logging in: ${extractVisibleText(response.text)}`)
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

  /**
   * Submits the add-item form, loading the list page first if necessary. `extra` adds or overrides fields, such as
   * `operation`.
   */
  async addItem(item: Partial<LegacyJsonItem> = {}, extra: Record<string, string> = {}): Promise<TestResponse> {
    let form = this.page === this.#lastSubmittedPage ? undefined : findForm(this, 'add')
    if (!form) {
      const listResponse = await this.get('/carrinho/')
      form = findForm(this, 'add')
      // A client that cannot load the list has no form to submit.
      if (!form) return listResponse
    }
    const { page } = this
    const response = await this.postRaw(form.action, { ...fillForm(form, toItemFields(item)), ...extra })
    if (response.status === 303) this.#lastSubmittedPage = page
    return response
  }

  async items(): Promise<LegacyJsonItem[]> {
    const response = await this.getJson('/carrinho/')
    assert.equal(response.status, 200, `the list page returned ${response.status}: ${response.text}`)
    return (response.json() as { items: LegacyJsonItem[] }).items
  }
}

/** Asserts that no name occurs twice and that every item has this quantity, so that no addition was applied twice. */
export function assertItemsAddedOnce(items: LegacyJsonItem[], quantity: number): void {
  const mismatched = items.filter(({ quantidade }) => quantidade !== quantity)
  assert.deepEqual(mismatched, [], 'added twice')
  const names = items.map(({ tipo }) => tipo)
  assert.deepEqual([...new Set(names)], names, 'duplicate items')
}

export type SignedInClient = TestClient & { account: TestAccountDetails }

/** Signs up a new account, and returns its signed-in client. */
export async function createSignedInClient(
  t: TestCleanupScope,
  server: { url: string },
  name?: string
): Promise<SignedInClient> {
  const client = new TestClient(t, server)
  const account = await client.signup({ ...generateAccountDetails(), ...(name !== undefined && { name }) })
  await client.get('/carrinho/')
  return Object.assign(client, { account })
}

const toItemFields = ({ tipo = 'Laranjas', quantidade = 5, local = 'Mercado' }: Partial<LegacyJsonItem>) => ({
  product_type: tipo,
  quantity: String(quantidade),
  local
})

/** Finds a form on the client's last page, as it would be after the page's scripts have run. */
const findForm = (client: TestClient, id: 'add' | 'quick'): ScrapedHtmlForm | undefined =>
  scrapeListPageForms(client.page, true).find(form => form.id === id)

function getForm(client: TestClient, id: 'add' | 'quick'): ScrapedHtmlForm {
  return findForm(client, id) ?? assert.fail(`the last page has no form "${id}"`)
}

/**
 * Returns the fields that a form submits with these values, including its hidden fields. No field name repeats in these
 * forms.
 */
const fillForm = (form: ScrapedHtmlForm, values: Record<string, string> = {}) =>
  form.buildSubmission(values).form as Record<string, string>

/**
 * Returns the fields of the detailed add-item form. Submitting it does not change an unticked item with the same name,
 * unit and shop.
 */
export const buildAddItemFormFields = (
  client: TestClient,
  item: Partial<LegacyJsonItem> = {}
): Record<string, string> => fillForm(getForm(client, 'add'), toItemFields(item))

/** Returns the fields of the list page's quick-entry form, where `entry` has one item per line. */
export const buildQuickEntryFormFields = (client: TestClient, entry: string): Record<string, string> =>
  fillForm(getForm(client, 'quick'), { entry })

/**
 * Returns the add-item fields that early releases sent, and scripts still send. They are never merged, so an addition
 * that is applied twice shows as two rows.
 */
export function legacyAddForm(client: TestClient, item: Partial<LegacyJsonItem> = {}): Record<string, string> {
  const { csrf_token = '', operation = '' } = buildAddItemFormFields(client)
  return { csrf_token, operation, ...toItemFields(item) }
}

/** Asserts that the last page has an add-item form that preserves all submitted values. Returns that form's fields. */
export function assertFormValuesPreserved(client: TestClient, sent: Record<string, string>): Record<string, string> {
  const form = scrapeHtmlForms(client.page, true).find(candidate => candidate.has('product_type'))
  const preserved = fillForm(form ?? assert.fail('the page has no form to resubmit'))
  assert.deepEqual(preserved, { ...sent, csrf_token: preserved.csrf_token })
  return preserved
}
