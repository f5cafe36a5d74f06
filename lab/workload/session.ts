import { setTimeout as sleep } from 'node:timers/promises'
import { type Answer, Browser, type Pressed } from './browser.ts'
import { findForm } from './forms.ts'
import type { Line, WorkloadOptions } from './history.ts'
import { record } from './recorder.ts'

/** Like the site's own script: the first repetition after half a second, then doubling up to this. */
const LONGEST_WAIT_MS = 2_000
/** After this a customer gives up, and the write stays unknown. Longer than a power cut of everything. */
const GIVE_UP_AFTER_MS = 120_000
const PASSWORD = 'uma palavra-passe de laboratório'

/** A page redirects to the login, JSON says 401. */
const asksForLogin = ({ status, headers }: Answer) =>
  status === 401 || ((status === 302 || status === 303) && String(headers.location ?? '').startsWith('/login'))

/** Somebody with a browser and a session, who asks until there is an answer; each request is a line of the history. */
export class Visitor {
  readonly browser: Browser
  readonly #name: string
  readonly #options: WorkloadOptions
  readonly #write: (line: Line) => void

  constructor(name: string, options: WorkloadOptions, write: (line: Line) => void) {
    this.browser = new Browser(options.site)
    this.#name = name
    this.#options = options
    this.#write = write
  }

  /** Of `c01/2` it is `c01-2.…`. */
  get #email(): string {
    return `${this.#name.replace('/', '-')}.${this.#options.run}@example.org`
  }

  async signUp(): Promise<void> {
    await this.untilOk('signup', {}, async () => {
      const page = await this.browser.get('/signup')
      const form = findForm(page.body, '/signup')
      if (!form) return page
      const name = `${this.#name} ${this.#options.run}`
      return this.browser.post(form.press({ name, email: this.#email, password: PASSWORD }))
    })
  }

  /** Opens a page, again and again until it is there. */
  async open(path: string): Promise<string> {
    let body = ''
    await this.untilOk('page', {}, async () => {
      const answer = await this.browser.get(path)
      body = answer.body
      return answer
    })
    return body
  }

  /** Presses the button of a form, again and again until it is answered. */
  async press(pressed: Pressed): Promise<Answer> {
    let answer: Answer | undefined
    await this.untilOk('page', {}, async () => {
      answer = await this.browser.post(pressed)
      return answer
    })
    return answer as Answer
  }

  async logIn(): Promise<void> {
    await this.untilOk('login', {}, async () => {
      const page = await this.browser.get('/login')
      const form = findForm(page.body, '/login')
      // Already signed in: /login leads away.
      if (!form) return page
      return this.browser.post(form.press({ email: this.#email, password: PASSWORD }))
    })
  }

  /** What was done on a phone without a signal. */
  note(what: Line['what'], about: Partial<Line>): void {
    const at = performance.timeOrigin + performance.now()
    this.#write({ at, ms: 0, who: this.#name, what, outcome: 'ok', noted: true, ...about })
  }

  /** Gone, or overtaken: as it should be where somebody else was there first, and nowhere else. */
  noteRefusal(line: Line, refused: string): void {
    line.refused = refused
    line.outcome = this.#options.perList > 1 ? 'ok' : 'fail'
  }

  /** Sends the same thing until a server gives an answer of its own, as the site's script and a patient shopper do. */
  async untilOk(
    what: Line['what'],
    about: Partial<Line>,
    send: () => Promise<Answer>,
    read?: (answer: Answer, line: Line) => void
  ): Promise<Line> {
    const giveUpAt = Date.now() + GIVE_UP_AFTER_MS
    for (let attempt = 1, waitMs = 500; ; attempt += 1, waitMs = Math.min(waitMs * 2, LONGEST_WAIT_MS)) {
      let loginAsked = false
      const { line, answer } = await record(
        this.#write,
        { who: this.#name, what, attempt, ...about },
        send,
        (answer, line) => {
          // Not the redirection of a write that was done, which leads to the list.
          if (what !== 'login' && what !== 'signup' && asksForLogin(answer)) {
            loginAsked = true
            line.outcome = 'fail'
            line.loggedOut = true
            return
          }
          if (what === 'page' && (answer.status === 404 || answer.status === 409))
            this.noteRefusal(line, `${answer.status}`)
          read?.(answer, line)
        }
      )
      if (loginAsked) {
        await this.logIn()
        continue
      }
      if (line.outcome === 'ok' || line.refused !== undefined) return line
      const hasOwnAnswer = answer && answer.status < 500 && answer.status !== 429
      if (hasOwnAnswer && what !== 'read' && what !== 'final' && what !== 'page') return line
      if (Date.now() + waitMs > giveUpAt) return line
      await sleep(waitMs * (0.75 + Math.random() / 2))
    }
  }
}
