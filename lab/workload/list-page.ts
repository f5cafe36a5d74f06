import { randomUUID } from 'node:crypto'
import type {
  SimulatedBrowser,
  SimulatedBrowserResponse,
  SimulatedFormSubmission,
  SubmittedFormValues
} from './browser.ts'
import {
  findHtmlAttributeValue,
  type ScrapedHtmlForm,
  scrapeHtmlForms,
  scrapeListPageForms,
  unescapeHtml
} from './forms.ts'

/** The base URL path of an account's first list. */
const FIRST_LIST_BASE = '/carrinho'
export const FIRST_LIST_URL_PATH = `${FIRST_LIST_BASE}/`

/** An item as the list page shows it. */
export interface ScrapedItemRow {
  id: string
  name: string
  done: boolean
  thousandths: number
  /** The item's version. The page includes it only for ticked items. */
  version: string
}

/** The values that a customer enters to add an item. */
export interface AddItemFormValues {
  name: string
  quantity: number
  unit: string
  shop: string
}

/** A prepared write request. It contains its idempotency key, so sending it again is a retry of the same write. */
export interface PreparedWorkloadWrite {
  key: string
  send: (browser: SimulatedBrowser) => Promise<SimulatedBrowserResponse>
}

/**
 * Parses a quantity such as `1,5 kg` or `2½` into thousandths. The page omits a quantity of 1 without a unit, so that is
 * the default.
 */
function parseThousandths(text: string): number {
  const [, decimal = '', fraction] = /^([\d.]*)(\p{No})?/u.exec(text.replace(',', '.')) ?? []
  const [numerator = 0, denominator = 1] = fraction?.normalize('NFKD').split('⁄').map(Number) ?? []
  return Math.round((Number(decimal) + numerator / denominator || 1) * 1_000)
}

const ROW_PATTERN = /<li id="item-[^"]*" data-item="(\d+)"([^>]*)>(.*?)<\/li>/gs

/**
 * A parsed list page: its rows, and methods that prepare its write requests. A method returns undefined if the page
 * does not offer the action.
 */
export class ScrapedListPage {
  rows: readonly ScrapedItemRow[]
  readonly hasScripts: boolean
  readonly #forms: readonly ScrapedHtmlForm[]
  readonly #accountId: string
  /** The list's base URL path for the customer who opened it. */
  readonly #base: string

  /** @param hasScripts whether to send what the page's scripts send, instead of plain form submissions */
  constructor(html: string, hasScripts: boolean) {
    this.rows = Array.from(html.matchAll(ROW_PATTERN), ([, id = '', attributes = '', row = '']) => ({
      id,
      name: unescapeHtml(/<span class="i">([^<]*)</.exec(row)?.[1] ?? ''),
      done: findHtmlAttributeValue(attributes, 'data-version') !== undefined,
      thousandths: parseThousandths(/<button name="artigo"[^>]*>([^<]*)</.exec(row)?.[1] ?? ''),
      version: findHtmlAttributeValue(attributes, 'data-version') ?? ''
    }))
    this.#forms = scrapeListPageForms(html, hasScripts)
    this.hasScripts = hasScripts
    this.#accountId = findHtmlAttributeValue(/<body([^>]*)>/.exec(html)?.[1] ?? '', 'data-user') ?? ''
    this.#base = findHtmlAttributeValue(/<item-list([^>]*)>/.exec(html)?.[1] ?? '', 'base') ?? FIRST_LIST_BASE
  }

  /**
   * Prepares a request that adds an item.
   * @param asText uses the quick entry field (`2 kg arroz @Lidl`) instead of separate fields
   * @param key replaces the page's idempotency key, to add several items from one page
   */
  add(
    { name, quantity, unit, shop }: AddItemFormValues,
    asText: boolean,
    key?: string
  ): PreparedWorkloadWrite | undefined {
    const amount = String(quantity).replace('.', ',')
    const values: SubmittedFormValues = asText
      ? { entry: [amount, unit, name, shop && `@${shop}`].filter(Boolean).join(' ') }
      : { product_type: name, quantity: amount, unit, local: shop }
    return this.#submitForm(`${this.#base}/`, '', key === undefined ? values : { ...values, operation: key })
  }

  tick({ id }: ScrapedItemRow, done: boolean): PreparedWorkloadWrite | undefined {
    if (this.hasScripts) return this.#postJson('marcar', done ? { done: [id], open: [] } : { done: [], open: [id] })
    const boxes = this.rows.filter(row => (row.id === id ? done : row.done)).map(row => row.id)
    return this.#submitForm(`${this.#base}/marcar`, '', { done: boxes })
  }

  /**
   * Prepares a quantity step of `delta` thousandths. Without scripts, stepping and deleting are only on the item's
   * page.
   */
  adjust({ id }: ScrapedItemRow, delta: number): PreparedWorkloadWrite | undefined {
    return this.hasScripts ? this.#postJson('quantidade', { step: `${id}:${delta}` }) : undefined
  }

  remove({ id }: ScrapedItemRow): PreparedWorkloadWrite | undefined {
    return this.hasScripts ? this.#postJson('apagar', { id }) : undefined
  }

  /** Prepares a request that removes all ticked items. */
  clear(): PreparedWorkloadWrite | undefined {
    const was = this.rows.filter(({ done }) => done).map(({ id, version }) => `${id}:${version}`)
    return this.hasScripts ? this.#postJson('limpar', { was: was.join() }) : this.#submitForm(`${this.#base}/limpar`)
  }

  /** Prepares an undo. Without scripts, only the last change can be undone, with the button in its flash message. */
  undo(version: number): PreparedWorkloadWrite | undefined {
    return this.hasScripts
      ? this.#postJson('anular', { version })
      : this.#submitForm(`${this.#base}/anular`, String(version))
  }

  /** Prepares a submission of the form that has these fields and this button. */
  #submitForm(action: string, value = '', values: SubmittedFormValues = {}): PreparedWorkloadWrite | undefined {
    const fields = Object.keys(values)
    const form = this.#forms.find(
      candidate => candidate.findButton(action, value) && fields.every(name => candidate.has(name))
    )
    if (!form) return undefined
    const options = this.hasScripts ? this.#getScriptOptions() : {}
    return toWriteRequest(
      form.buildSubmission(values, form.findButton(action, value)),
      value || (values.done ?? ''),
      options
    )
  }

  #postJson(action: string, body: object): PreparedWorkloadWrite {
    const operation = randomUUID()
    const token = String(this.#forms.find(form => form.has('csrf_token'))?.buildSubmission().form.csrf_token)
    const { accept, headers } = this.#getScriptOptions()
    const options = { accept, headers: { ...headers, 'x-csrf-token': token } }
    return {
      key: operation,
      send: browser => browser.postJson(`${this.#base}/${action}`, { ...body, operation }, options)
    }
  }

  /**
   * Returns the headers that identify a request as coming from a page's script, and the account that the page belongs
   * to.
   */
  #getScriptOptions() {
    return { accept: 'application/json', headers: { 'x-account': this.#accountId } }
  }
}

/**
 * Wraps a form submission. All forms on a page share one idempotency key, so the path and target are appended to tell
 * their writes apart. The version that the page showed is left out, so that no write divides a row: the checker follows
 * one row for each name.
 */
const toWriteRequest = (
  { path, form: { shown: _shown, offered: _offered, ...form } }: SimulatedFormSubmission,
  target: string | readonly string[],
  options = {}
): PreparedWorkloadWrite => ({
  key: `${form.operation} ${path} ${target}`.trim(),
  send: browser => browser.post({ path, form }, options)
})

/**
 * A parsed item page, which the quantity button opens when scripts are off. A method returns undefined if the page does
 * not offer the action.
 */
export class ScrapedItemPage {
  readonly #forms: readonly ScrapedHtmlForm[]
  readonly #id: string
  readonly #base: string

  /** @param base the base URL path of the item's list */
  constructor(html: string, { id }: Pick<ScrapedItemRow, 'id'>, base = FIRST_LIST_BASE) {
    this.#forms = scrapeHtmlForms(html)
    this.#id = id
    this.#base = base
  }

  adjust(delta: number): PreparedWorkloadWrite | undefined {
    return this.#submitForm(`${this.#base}/quantidade`, `${this.#id}:${delta}`)
  }

  remove(): PreparedWorkloadWrite | undefined {
    return this.#submitForm(`${this.#base}/apagar`, this.#id)
  }

  /**
   * Prepares an edit of the quantity. `getNewQuantity` receives the current quantity and returns the new one, both in
   * thousandths.
   */
  edit(
    getNewQuantity: (current: number) => number
  ): { request: PreparedWorkloadWrite; seen: number; quantity: number } | undefined {
    const form = this.#forms.find(({ action }) => action === `${this.#base}/artigo/${this.#id}`)
    if (!form) return undefined
    const seen = parseThousandths(form.fields.find(({ name }) => name === 'seen_quantity')?.value ?? '')
    const quantity = getNewQuantity(seen)
    const quantityText = String(quantity / 1_000).replace('.', ',')
    return { request: toWriteRequest(form.buildSubmission({ quantity: quantityText }), ''), seen, quantity }
  }

  #submitForm(action: string, value: string): PreparedWorkloadWrite | undefined {
    const form = this.#forms.find(candidate => candidate.findButton(action, value))
    return form && toWriteRequest(form.buildSubmission({}, form.findButton(action, value)), value)
  }
}
