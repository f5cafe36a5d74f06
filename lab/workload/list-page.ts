import { randomUUID } from 'node:crypto'
import type { Answer, Browser, Form, Pressed } from './browser.ts'
import { attribute, formsOfList, type PageForm, readForms, unescapeHtml } from './forms.ts'

/** An account's first list. */
const FIRST = '/carrinho'
export const LIST = `${FIRST}/`

/** What a page shows of an item. */
export interface Row {
  id: string
  name: string
  done: boolean
  thousandths: number
  /** Told of what is ticked. */
  version: string
}

/** An item as somebody asks for it. */
export interface Entry {
  name: string
  quantity: number
  unit: string
  shop: string
}

/** One request that writes. Sent again it is the same write, as its key is in it. */
export interface Sending {
  key: string
  send: (browser: Browser) => Promise<Answer>
}

/** Reads `1,5 kg`; one of what has no unit is not written. */
const readAmount = (text: string): number => Math.round((Number.parseFloat(text.replace(',', '.')) || 1) * 1_000)

const ROWS = /<li id="item-[^"]*" data-item="(\d+)"([^>]*)>(.*?)<\/li>/gs

/** The list's page as a customer has it open: what it shows, and what can be sent from it. What it does not offer is undefined. */
export class ListPage {
  rows: readonly Row[]
  readonly hasScripts: boolean
  readonly #forms: readonly PageForm[]
  readonly #account: string
  /** Where the list is, for whoever opened it. */
  readonly #base: string

  /** @param hasScripts sends what the page's scripts send, else what its forms do without them */
  constructor(html: string, hasScripts: boolean) {
    this.rows = Array.from(html.matchAll(ROWS), ([, id = '', about = '', row = '']) => ({
      id,
      name: unescapeHtml(/<span class="i">([^<]*)</.exec(row)?.[1] ?? ''),
      done: attribute(about, 'data-version') !== undefined,
      thousandths: readAmount(/<button name="artigo"[^>]*>([^<]*)</.exec(row)?.[1] ?? ''),
      version: attribute(about, 'data-version') ?? ''
    }))
    this.#forms = formsOfList(html, hasScripts)
    this.hasScripts = hasScripts
    this.#account = attribute(/<body([^>]*)>/.exec(html)?.[1] ?? '', 'data-user') ?? ''
    this.#base = attribute(/<item-list([^>]*)>/.exec(html)?.[1] ?? '', 'base') ?? FIRST
  }

  /**
   * @param asText in the one field, as people type: `2 kg arroz @Lidl`; else in a field for each
   * @param key another one than the page's, from which several are added
   */
  add({ name, quantity, unit, shop }: Entry, asText: boolean, key?: string): Sending | undefined {
    const amount = String(quantity).replace('.', ',')
    const typed: Form = asText
      ? { entry: [amount, unit, name, shop && `@${shop}`].filter(Boolean).join(' ') }
      : { product_type: name, quantity: amount, unit, local: shop }
    return this.#press(`${this.#base}/`, '', key === undefined ? typed : { ...typed, operation: key })
  }

  tick({ id }: Row, done: boolean): Sending | undefined {
    if (this.hasScripts) return this.#tell('marcar', done ? { done: [id], open: [] } : { done: [], open: [id] })
    const boxes = this.rows.filter(row => (row.id === id ? done : row.done)).map(row => row.id)
    return this.#press(`${this.#base}/marcar`, '', { done: boxes })
  }

  /** − or +, by as many thousandths. Without scripts that is on the item's page, and so is deleting. */
  adjust({ id }: Row, delta: number): Sending | undefined {
    return this.hasScripts ? this.#tell('quantidade', { step: `${id}:${delta}` }) : undefined
  }

  remove({ id }: Row): Sending | undefined {
    return this.hasScripts ? this.#tell('apagar', { id }) : undefined
  }

  /** Takes away all that is ticked. */
  clear(): Sending | undefined {
    const was = this.rows.filter(({ done }) => done).map(({ id, version }) => `${id}:${version}`)
    return this.hasScripts ? this.#tell('limpar', { was: was.join() }) : this.#press(`${this.#base}/limpar`)
  }

  /** Without scripts only what was done last can be taken back, by the button beside its message. */
  undo(version: number): Sending | undefined {
    return this.hasScripts ? this.#tell('anular', { version }) : this.#press(`${this.#base}/anular`, String(version))
  }

  /** Fills in the form that has these fields and this button, and presses it. */
  #press(action: string, value = '', typed: Form = {}): Sending | undefined {
    const fields = Object.keys(typed)
    const form = this.#forms.find(each => each.button(action, value) && fields.every(name => each.has(name)))
    if (!form) return undefined
    const options = this.hasScripts ? this.#ofScript() : {}
    return sendingOf(form.press(typed, form.button(action, value)), value || (typed.done ?? ''), options)
  }

  #tell(action: string, wanted: object): Sending {
    const operation = randomUUID()
    const token = String(this.#forms.find(form => form.has('csrf_token'))?.press().form.csrf_token)
    const { accept, headers } = this.#ofScript()
    const options = { accept, headers: { ...headers, 'x-csrf-token': token } }
    return {
      key: operation,
      send: browser => browser.postJson(`${this.#base}/${action}`, { ...wanted, operation }, options)
    }
  }

  /** By these a web server knows a page's script, and whose page it is. */
  #ofScript() {
    return { accept: 'application/json', headers: { 'x-account': this.#account } }
  }
}

/** All that is done on one page has one key, and is told apart by what it is done to. */
const sendingOf = (pressed: Pressed, what: string | readonly string[], options = {}): Sending => ({
  key: `${pressed.form.operation} ${pressed.path} ${what}`.trim(),
  send: browser => browser.post(pressed, options)
})

/** The page of an item, to which its quantity leads without scripts. What it does not offer is undefined. */
export class ItemPage {
  readonly #forms: readonly PageForm[]
  readonly #id: string
  readonly #base: string

  /** @param base where its list is */
  constructor(html: string, { id }: Pick<Row, 'id'>, base = FIRST) {
    this.#forms = readForms(html)
    this.#id = id
    this.#base = base
  }

  adjust(delta: number): Sending | undefined {
    return this.#press(`${this.#base}/quantidade`, `${this.#id}:${delta}`)
  }

  remove(): Sending | undefined {
    return this.#press(`${this.#base}/apagar`, this.#id)
  }

  /** Another quantity, typed; `change` is told the one that is there, in thousandths. */
  edit(change: (seen: number) => number): { sending: Sending; seen: number; quantity: number } | undefined {
    const form = this.#forms.find(({ action }) => action === `${this.#base}/artigo/${this.#id}`)
    if (!form) return undefined
    const seen = readAmount(form.fields.find(({ name }) => name === 'seen_quantity')?.value ?? '')
    const quantity = change(seen)
    const typed = String(quantity / 1_000).replace('.', ',')
    return { sending: sendingOf(form.press({ quantity: typed }), ''), seen, quantity }
  }

  #press(action: string, value: string): Sending | undefined {
    const form = this.#forms.find(each => each.button(action, value))
    return form && sendingOf(form.press({}, form.button(action, value)), value)
  }
}
