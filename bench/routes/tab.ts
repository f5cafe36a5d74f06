import type { SubmittedFormValues } from '../../lab/workload/browser.ts'
import { scrapeHtmlForms } from '../../lab/workload/forms.ts'
import type { TestClient } from '../../test/helper/client.ts'
import { ENGLISH, postSubmission, readMessage, readText } from '../../test/helper/recipes.ts'
import type { TestResponse } from '../../test/helper/requests.ts'

/** A browser tab without scripts. It follows redirects, and throws if a page reports an error. */
export class Tab {
  readonly client: TestClient
  /** What a path is relative to, unless it starts with a slash. */
  readonly #base: string
  html = ''

  constructor(client: TestClient, base = '') {
    this.client = client
    this.#base = base
  }

  #resolve(path: string): string {
    return path.startsWith('/') ? path : `${this.#base}/${path}`
  }

  async show(path: string, { status, headers, text }: TestResponse): Promise<this> {
    if (headers.location) return this.open(headers.location.replace(/#.*/, ''))
    if (status >= 400 || text.includes('class="note error"'))
      throw new Error(`${path} returned ${status}: ${readMessage(text) || readText(text).slice(0, 600)}`)
    this.html = text
    return this
  }

  async open(path = ''): Promise<this> {
    return this.show(path, await this.client.get(this.#resolve(path), ENGLISH))
  }

  /**
   * Presses the page's last button that posts to `action`, and changes or adds `values`.
   * @param buttonValue selects among several buttons
   */
  async press(action: string, values: SubmittedFormValues = {}, buttonValue?: string): Promise<this> {
    const path = this.#resolve(action)
    const [form, button] =
      scrapeHtmlForms(this.html)
        .filter(form => form.has('csrf_token'))
        .flatMap(form => form.buttons.map(button => [form, button] as const))
        .findLast(
          ([, { action, value }]) => action.replace(/[?#].*/, '') === path && (buttonValue ?? value) === value
        ) ?? []
    if (!form) throw new Error(`the page has no button that posts to ${path}: ${readMessage(this.html)}`)
    const submission = form.buildSubmission({}, button)
    const response = await postSubmission(this.client, { ...submission, form: { ...submission.form, ...values } })
    return this.show(path, response)
  }

  /** Posts what a script would post from this page. */
  async post(action: string, values: Record<string, string>): Promise<void> {
    const { status, text } = await this.client.post(this.#resolve(action), values, {
      ...ENGLISH,
      accept: 'application/json'
    })
    if (status >= 400) throw new Error(`${action} returned ${status}: ${text}`)
  }
}
