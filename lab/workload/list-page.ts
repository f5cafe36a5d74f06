import { randomUUID } from 'node:crypto'
import type { FormSubmission, FormValues, HttpResponse, SimulatedBrowser } from './browser.ts'
import { findAttribute, type PageForm, parseForms, parseListPageForms, unescapeHtml } from './forms.ts'

/** An account's first list. */
const FIRST_LIST_BASE = '/carrinho'
export const FIRST_LIST_PATH = `${FIRST_LIST_BASE}/`

/** What a page shows of an item. */
export interface ItemRow {
  id: string
  name: string
  done: boolean
  thousandths: number
  /** Told of what is ticked. */
  version: string
}

/** An item as somebody asks for it. */
export interface NewItem {
  name: string
  quantity: number
  unit: string
  shop: string
}

/** One request that writes. Sent again it is the same write, as its key is in it. */
export interface WriteRequest {
  key: string
  send: (browser: SimulatedBrowser) => Promise<HttpResponse>
}

/** Reads `1,5 kg`; one of what has no unit is not written. */
const parseThousandths = (text: string): number => Math.round((Number.parseFloat(text.replace(',', '.')) || 1) * 1_000)

const ROW_PATTERN = /<li id="item-[^"]*" data-item="(\d+)"([^>]*)>(.*?)<\/li>/gs

/** The list's page as a customer has it open: what it shows, and what can be sent from it. What it does not offer is undefined. */
export class ListPage {
  rows: readonly ItemRow[]
  readonly hasScripts: boolean
  readonly #forms: readonly PageForm[]
  readonly #accountId: string
  /** Where the list is, for whoever opened it. */
  readonly #base: string

  /** @param hasScripts sends what the page's scripts send, else what its forms do without them */
  constructor(html: string, hasScripts: boolean) {
    this.rows = Array.from(html.matchAll(ROW_PATTERN), ([, id = '', attributes = '', row = '']) => ({
      id,
      name: unescapeHtml(/<span class="i">([^<]*)</.exec(row)?.[1] ?? ''),
      done: findAttribute(attributes, 'data-version') !== undefined,
      thousandths: parseThousandths(/<button name="artigo"[^>]*>([^<]*)</.exec(row)?.[1] ?? ''),
      version: findAttribute(attributes, 'data-version') ?? ''
    }))
    this.#forms = parseListPageForms(html, hasScripts)
    this.hasScripts = hasScripts
    this.#accountId = findAttribute(/<body([^>]*)>/.exec(html)?.[1] ?? '', 'data-user') ?? ''
    this.#base = findAttribute(/<item-list([^>]*)>/.exec(html)?.[1] ?? '', 'base') ?? FIRST_LIST_BASE
  }

  /**
   * @param asText in the one field, as people type: `2 kg arroz @Lidl`; else in a field for each
   * @param key another one than the page's, from which several are added
   */
  add({ name, quantity, unit, shop }: NewItem, asText: boolean, key?: string): WriteRequest | undefined {
    const amount = String(quantity).replace('.', ',')
    const values: FormValues = asText
      ? { entry: [amount, unit, name, shop && `@${shop}`].filter(Boolean).join(' ') }
      : { product_type: name, quantity: amount, unit, local: shop }
    return this.#submitForm(`${this.#base}/`, '', key === undefined ? values : { ...values, operation: key })
  }

  tick({ id }: ItemRow, done: boolean): WriteRequest | undefined {
    if (this.hasScripts) return this.#postJson('marcar', done ? { done: [id], open: [] } : { done: [], open: [id] })
    const boxes = this.rows.filter(row => (row.id === id ? done : row.done)).map(row => row.id)
    return this.#submitForm(`${this.#base}/marcar`, '', { done: boxes })
  }

  /** − or +, by as many thousandths. Without scripts that is on the item's page, and so is deleting. */
  adjust({ id }: ItemRow, delta: number): WriteRequest | undefined {
    return this.hasScripts ? this.#postJson('quantidade', { step: `${id}:${delta}` }) : undefined
  }

  remove({ id }: ItemRow): WriteRequest | undefined {
    return this.hasScripts ? this.#postJson('apagar', { id }) : undefined
  }

  /** Takes away all that is ticked. */
  clear(): WriteRequest | undefined {
    const was = this.rows.filter(({ done }) => done).map(({ id, version }) => `${id}:${version}`)
    return this.hasScripts ? this.#postJson('limpar', { was: was.join() }) : this.#submitForm(`${this.#base}/limpar`)
  }

  /** Without scripts only what was done last can be taken back, by the button beside its message. */
  undo(version: number): WriteRequest | undefined {
    return this.hasScripts
      ? this.#postJson('anular', { version })
      : this.#submitForm(`${this.#base}/anular`, String(version))
  }

  /** Fills in the form that has these fields and this button, and presses it. */
  #submitForm(action: string, value = '', values: FormValues = {}): WriteRequest | undefined {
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

  #postJson(action: string, body: object): WriteRequest {
    const operation = randomUUID()
    const token = String(this.#forms.find(form => form.has('csrf_token'))?.buildSubmission().form.csrf_token)
    const { accept, headers } = this.#getScriptOptions()
    const options = { accept, headers: { ...headers, 'x-csrf-token': token } }
    return {
      key: operation,
      send: browser => browser.postJson(`${this.#base}/${action}`, { ...body, operation }, options)
    }
  }

  /** By these a web server knows a page's script, and whose page it is. */
  #getScriptOptions() {
    return { accept: 'application/json', headers: { 'x-account': this.#accountId } }
  }
}

/** All that is done on one page has one key, and is told apart by what it is done to. */
const toWriteRequest = (
  submission: FormSubmission,
  target: string | readonly string[],
  options = {}
): WriteRequest => ({
  key: `${submission.form.operation} ${submission.path} ${target}`.trim(),
  send: browser => browser.post(submission, options)
})

/** The page of an item, to which its quantity leads without scripts. What it does not offer is undefined. */
export class ItemPage {
  readonly #forms: readonly PageForm[]
  readonly #id: string
  readonly #base: string

  /** @param base where its list is */
  constructor(html: string, { id }: Pick<ItemRow, 'id'>, base = FIRST_LIST_BASE) {
    this.#forms = parseForms(html)
    this.#id = id
    this.#base = base
  }

  adjust(delta: number): WriteRequest | undefined {
    return this.#submitForm(`${this.#base}/quantidade`, `${this.#id}:${delta}`)
  }

  remove(): WriteRequest | undefined {
    return this.#submitForm(`${this.#base}/apagar`, this.#id)
  }

  /** Another quantity, typed; `change` is told the one that is there, in thousandths. */
  edit(
    getNewQuantity: (current: number) => number
  ): { request: WriteRequest; seen: number; quantity: number } | undefined {
    const form = this.#forms.find(({ action }) => action === `${this.#base}/artigo/${this.#id}`)
    if (!form) return undefined
    const seen = parseThousandths(form.fields.find(({ name }) => name === 'seen_quantity')?.value ?? '')
    const quantity = getNewQuantity(seen)
    const quantityText = String(quantity / 1_000).replace('.', ',')
    return { request: toWriteRequest(form.buildSubmission({ quantity: quantityText }), ''), seen, quantity }
  }

  #submitForm(action: string, value: string): WriteRequest | undefined {
    const form = this.#forms.find(candidate => candidate.findButton(action, value))
    return form && toWriteRequest(form.buildSubmission({}, form.findButton(action, value)), value)
  }
}
