import { setTimeout as sleep } from 'node:timers/promises'
import { SimulatedBrowser, type SimulatedBrowserResponse, type SimulatedFormSubmission } from './browser.ts'
import { findHtmlFormByAction } from './forms.ts'
import type { RequestRecord, ShopperWorkloadOptions } from './history.ts'
import { sendAndRecordRequest } from './recorder.ts'

/** The maximum retry delay. As in the site's own script, the delay starts at 500 ms and doubles. */
const MAX_RETRY_DELAY_MS = 2_000
/**
 * The time after which a customer stops retrying, and the write stays unknown. Longer than recovery from a full power
 * cut.
 */
const RETRY_TIMEOUT_MS = 120_000
const PASSWORD = 'uma palavra-passe de laboratório'

/** Returns whether a response demands a login: a redirect to /login for a page, or 401 for JSON. */
const requiresLogin = ({ status, headers }: SimulatedBrowserResponse) =>
  status === 401 || ((status === 302 || status === 303) && String(headers.location ?? '').startsWith('/login'))

/**
 * A customer's browser session. It retries each request until it gets a response, and records every attempt in the
 * history.
 */
export class RecordingBrowserSession {
  readonly browser: SimulatedBrowser
  readonly #name: string
  readonly #options: ShopperWorkloadOptions
  readonly #onRecord: (record: RequestRecord) => void

  constructor(
    name: string,
    options: ShopperWorkloadOptions,
    onRecord: (record: RequestRecord) => void,
    browser: SimulatedBrowser = new SimulatedBrowser(options.site)
  ) {
    this.browser = browser
    this.#name = name
    this.#options = options
    this.#onRecord = onRecord
  }

  /** The customer's e-mail address, which for `c01/2` starts with `c01-2.`. */
  get #email(): string {
    return `${this.#name.replace('/', '-')}.${this.#options.run}@example.org`
  }

  async signUp(): Promise<void> {
    await this.sendWithRetry('signup', {}, async () => {
      const page = await this.browser.get('/signup')
      const form = findHtmlFormByAction(page.body, '/signup')
      if (!form) return page
      const name = `${this.#name} ${this.#options.run}`
      return this.browser.post(form.buildSubmission({ name, email: this.#email, password: PASSWORD }))
    })
  }

  /** Loads a page with retries, and returns its HTML. */
  async open(path: string): Promise<string> {
    let body = ''
    await this.sendWithRetry('page', {}, async () => {
      const response = await this.browser.get(path)
      body = response.body
      return response
    })
    return body
  }

  /** Submits a form with retries, and returns the response. */
  async submit(submission: SimulatedFormSubmission): Promise<SimulatedBrowserResponse> {
    let response: SimulatedBrowserResponse | undefined
    await this.sendWithRetry('page', {}, async () => {
      response = await this.browser.post(submission)
      return response
    })
    return response as SimulatedBrowserResponse
  }

  async logIn(): Promise<void> {
    await this.sendWithRetry('login', {}, async () => {
      const page = await this.browser.get('/login')
      const form = findHtmlFormByAction(page.body, '/login')
      // /login redirects a user who is already signed in.
      if (!form) return page
      return this.browser.post(form.buildSubmission({ email: this.#email, password: PASSWORD }))
    })
  }

  /** Records a write that was queued while offline. */
  recordOfflineWrite(what: RequestRecord['what'], fields: Partial<RequestRecord>): void {
    const at = performance.timeOrigin + performance.now()
    this.#onRecord({ at, ms: 0, who: this.#name, what, outcome: 'ok', noted: true, ...fields })
  }

  /**
   * Marks a request as rejected because its item was removed or changed. That is correct on a shared list, where
   * another customer may have been first, and a failure otherwise.
   */
  recordRejection(record: RequestRecord, reason: string): void {
    record.refused = reason
    record.outcome = this.#options.perList > 1 ? 'ok' : 'fail'
  }

  /**
   * Retries a request until the application gives a definite response, as the site's script or a patient shopper would.
   * Logs in again if required. Returns the last attempt's record.
   */
  async sendWithRetry(
    what: RequestRecord['what'],
    fields: Partial<RequestRecord>,
    send: () => Promise<SimulatedBrowserResponse>,
    onResponse?: (response: SimulatedBrowserResponse, record: RequestRecord) => void
  ): Promise<RequestRecord> {
    const deadline = Date.now() + RETRY_TIMEOUT_MS
    for (let attempt = 1, delayMs = 500; ; attempt += 1, delayMs = Math.min(delayMs * 2, MAX_RETRY_DELAY_MS)) {
      let isLoginRequired = false
      const { record, response } = await sendAndRecordRequest(
        this.#onRecord,
        { who: this.#name, what, attempt, ...fields },
        send,
        (response, record) => {
          // A redirect to the login page is a failure, unlike the redirect to the list after a successful write.
          if (what !== 'login' && what !== 'signup' && requiresLogin(response)) {
            isLoginRequired = true
            record.outcome = 'fail'
            record.loggedOut = true
            return
          }
          if (what === 'page' && (response.status === 404 || response.status === 409))
            this.recordRejection(record, `${response.status}`)
          onResponse?.(response, record)
        }
      )
      if (isLoginRequired) {
        await this.logIn()
        continue
      }
      if (record.outcome === 'ok' || record.refused !== undefined) return record
      const isDefinitive = response && response.status < 500 && response.status !== 429
      if (isDefinitive && what !== 'read' && what !== 'final' && what !== 'page') return record
      if (Date.now() + delayMs > deadline) return record
      await sleep(delayMs * (0.75 + Math.random() / 2))
    }
  }
}
