import { setTimeout as sleep } from 'node:timers/promises'
import { type FormSubmission, type HttpResponse, SimulatedBrowser } from './browser.ts'
import { findForm } from './forms.ts'
import type { RequestRecord, WorkloadOptions } from './history.ts'
import { sendAndRecord } from './recorder.ts'

/** Like the site's own script: the first repetition after half a second, then doubling up to this. */
const MAX_RETRY_DELAY_MS = 2_000
/** After this a customer gives up, and the write stays unknown. Longer than a power cut of everything. */
const RETRY_TIMEOUT_MS = 120_000
const PASSWORD = 'uma palavra-passe de laboratório'

/** A page redirects to the login, JSON says 401. */
const requiresLogin = ({ status, headers }: HttpResponse) =>
  status === 401 || ((status === 302 || status === 303) && String(headers.location ?? '').startsWith('/login'))

/** Somebody with a browser and a session, who asks until there is an answer; each request is a line of the history. */
export class RecordingSession {
  readonly browser: SimulatedBrowser
  readonly #name: string
  readonly #options: WorkloadOptions
  readonly #onRecord: (record: RequestRecord) => void

  constructor(name: string, options: WorkloadOptions, onRecord: (record: RequestRecord) => void) {
    this.browser = new SimulatedBrowser(options.site)
    this.#name = name
    this.#options = options
    this.#onRecord = onRecord
  }

  /** Of `c01/2` it is `c01-2.…`. */
  get #email(): string {
    return `${this.#name.replace('/', '-')}.${this.#options.run}@example.org`
  }

  async signUp(): Promise<void> {
    await this.sendWithRetry('signup', {}, async () => {
      const page = await this.browser.get('/signup')
      const form = findForm(page.body, '/signup')
      if (!form) return page
      const name = `${this.#name} ${this.#options.run}`
      return this.browser.post(form.buildSubmission({ name, email: this.#email, password: PASSWORD }))
    })
  }

  /** Opens a page, again and again until it is there. */
  async open(path: string): Promise<string> {
    let body = ''
    await this.sendWithRetry('page', {}, async () => {
      const response = await this.browser.get(path)
      body = response.body
      return response
    })
    return body
  }

  /** Presses the button of a form, again and again until it is answered. */
  async submit(submission: FormSubmission): Promise<HttpResponse> {
    let response: HttpResponse | undefined
    await this.sendWithRetry('page', {}, async () => {
      response = await this.browser.post(submission)
      return response
    })
    return response as HttpResponse
  }

  async logIn(): Promise<void> {
    await this.sendWithRetry('login', {}, async () => {
      const page = await this.browser.get('/login')
      const form = findForm(page.body, '/login')
      // Already signed in: /login leads away.
      if (!form) return page
      return this.browser.post(form.buildSubmission({ email: this.#email, password: PASSWORD }))
    })
  }

  /** What was done on a phone without a signal. */
  recordOfflineWrite(what: RequestRecord['what'], fields: Partial<RequestRecord>): void {
    const at = performance.timeOrigin + performance.now()
    this.#onRecord({ at, ms: 0, who: this.#name, what, outcome: 'ok', noted: true, ...fields })
  }

  /** Gone, or overtaken: as it should be where somebody else was there first, and nowhere else. */
  recordRejection(record: RequestRecord, reason: string): void {
    record.refused = reason
    record.outcome = this.#options.perList > 1 ? 'ok' : 'fail'
  }

  /** Sends the same thing until a server gives an answer of its own, as the site's script and a patient shopper do. */
  async sendWithRetry(
    what: RequestRecord['what'],
    fields: Partial<RequestRecord>,
    send: () => Promise<HttpResponse>,
    onResponse?: (response: HttpResponse, record: RequestRecord) => void
  ): Promise<RequestRecord> {
    const deadline = Date.now() + RETRY_TIMEOUT_MS
    for (let attempt = 1, delayMs = 500; ; attempt += 1, delayMs = Math.min(delayMs * 2, MAX_RETRY_DELAY_MS)) {
      let isLoginRequired = false
      const { record, response } = await sendAndRecord(
        this.#onRecord,
        { who: this.#name, what, attempt, ...fields },
        send,
        (response, record) => {
          // Not the redirection of a write that was done, which leads to the list.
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
