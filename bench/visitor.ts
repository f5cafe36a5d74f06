import { randomUUID } from 'node:crypto'
import { formsOfList, type PageForm } from '../lab/workload/forms.ts'

/** What one person buys time and again. Some of it is on the list already and becomes more, so that no list grows long. */
const THINGS = [
  ...['Leite', 'Pão', 'Ovos', 'Manteiga', 'Queijo', 'Iogurte', 'Arroz', 'Massa', 'Feijão', 'Grão'],
  ...['Azeite', 'Sal', 'Açúcar', 'Farinha', 'Café', 'Chá', 'Bananas', 'Maçãs', 'Laranjas', 'Limões'],
  ...['Batatas', 'Cebolas', 'Alho', 'Cenouras', 'Tomates', 'Alface', 'Frango', 'Bacalhau']
]

/** A signed-in browser's cookies and form token, for a load generator to send. */
export class Visitor {
  readonly url: string
  readonly #cookies = new Map<string, string>()
  csrfToken = ''
  #form: PageForm | undefined
  #added = 0

  constructor(url: string) {
    this.url = url
  }

  get cookie(): string {
    return [...this.#cookies].map(([name, value]) => `${name}=${value}`).join('; ')
  }

  async #fetch(path: string, form?: Record<string, string>): Promise<Response> {
    const answer = await fetch(this.url + path, {
      redirect: 'manual',
      headers: { cookie: this.cookie },
      ...(form ? { method: 'POST', body: new URLSearchParams({ csrf_token: this.csrfToken, ...form }) } : {})
    })
    for (const line of answer.headers.getSetCookie()) {
      const [, name = '', value = ''] = /^([^=]+)=([^;]*)/.exec(line) ?? []
      if (value === '') this.#cookies.delete(name)
      else this.#cookies.set(name, value)
    }
    return answer
  }

  async open(path: string): Promise<string> {
    const answer = await this.#fetch(path)
    const html = await answer.text()
    this.csrfToken = /name="csrf_token"[^>]* value="([^"]+)"/.exec(html)?.[1] ?? this.csrfToken
    this.#form = formsOfList(html, true).find(({ id }) => id === 'add') ?? this.#form
    return html
  }

  async logIn(email: string, password: string): Promise<void> {
    await this.open('/login')
    const answer = await this.#fetch('/login', { email, password })
    // The guide's application says 302, also to who may not in.
    if (!answer.headers.get('location')?.includes('/carrinho')) throw new Error(`login answered ${answer.status}`)
    await this.open('/carrinho/')
  }

  async signUp(name: string, email: string, password: string): Promise<void> {
    await this.open('/signup')
    const answer = await this.#fetch('/signup', { name, email, password })
    if (answer.status !== 303) throw new Error(`sign-up answered ${answer.status}`)
    await this.open('/carrinho/')
  }

  /** What the list's page sends for this item, under a key of its own. */
  addition(type: string, quantity: number, shop: string): Record<string, string> {
    if (!this.#form) throw new Error('the list was not opened yet')
    const typed = { product_type: type, quantity: String(quantity), local: shop, operation: randomUUID() }
    return this.#form.press(typed).form as Record<string, string>
  }

  /** The same for the next thing that this person buys. */
  nextAddition(): Record<string, string> {
    return this.addition(THINGS[this.#added++ % THINGS.length] ?? '', 2, 'Mercado')
  }

  async add(type: string, quantity: number, shop: string): Promise<void> {
    const answer = await this.#fetch('/carrinho/', this.addition(type, quantity, shop))
    if (answer.status !== 303) throw new Error(`adding answered ${answer.status}`)
  }

  /** One login as a whole: the form's answer, in milliseconds. */
  async timeLogin(email: string, password: string): Promise<number> {
    const start = performance.now()
    const answer = await this.#fetch('/login', { email, password })
    await answer.arrayBuffer()
    if (answer.status !== 303) throw new Error(`login answered ${answer.status}`)
    return performance.now() - start
  }

  /** Signed out, with a token for the login form. */
  async reset(): Promise<void> {
    this.#cookies.clear()
    await this.open('/login')
  }
}
