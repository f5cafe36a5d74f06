import { randomUUID } from 'node:crypto'
import { setTimeout as sleep } from 'node:timers/promises'
import { getForm } from './forms.ts'
import type { Heard, Line, WorkloadOptions } from './history.ts'
import { type Entry, ItemPage, ListPage, type Row, type Sending } from './list-page.ts'
import { listen } from './listener.ts'
import { Outbox, type Write } from './outbox.ts'
import { Visitor } from './session.ts'
import { choose } from './shopping.ts'
import { readTold, type Told } from './write-result.ts'

/** As the list's JSON has it. */
interface Item {
  tipo: string
  unit: string
  thousandths: number
  done: boolean
}

/** A write that was acknowledged, and can be taken back. */
interface Undoable {
  version: number
  operation: string
  /** Items that would go, and how many would be back. */
  takesAway: readonly string[]
  bringsBack: number
}

/** Of all actions: a form that was sent long ago, and is sent again by Back or a reload. */
const OLD_FORMS = 0.06
const OLD_FORMS_KEPT = 200
/** Of all writes. */
const DOUBLE_CLICKS = 0.06
/** Of all additions: what is on the list already. */
const MORE_OF_THE_SAME = 0.2

const SHOP = 'Mercado da Ribeira'
/** A name begins with a word, so that a number before it is read as a quantity. */
const GOODS = ['arroz', 'leite', 'maçãs', 'café', 'pão'] as const

/** What those who share a list share. */
interface Household {
  name: string
  /** Different items. */
  added: number
  /** Items that were there when their removal was asked for. */
  removed: number
  /**
   * What is added once more is never taken away, and what was taken away is not added once more: it would be another item of the
   * same name, beside which an undo puts the first one.
   */
  again: Set<string>
  gone: Set<string>
}

const anyOf = <T>(all: readonly T[]): T | undefined => all[Math.floor(Math.random() * all.length)]
const falls = (share: number): boolean => Math.random() < share

/** One shopper with a browser, who does what the site's pages offer, one action at a time. */
export class Customer {
  readonly #visitor: Visitor
  readonly #household: Household
  readonly #name: string
  /** Where the list is: for its owner a first list, for the others one among theirs. */
  #base = '/carrinho'
  readonly #options: WorkloadOptions
  #items: Item[] = []
  #undoable: Undoable | undefined
  readonly #done: Write[] = []
  /** While there is no signal. */
  #outbox: Outbox | undefined

  private constructor(name: string, visitor: Visitor, household: Household, options: WorkloadOptions) {
    this.#name = name
    this.#visitor = visitor
    this.#household = household
    this.#options = options
  }

  /** Those who share a list, each with an account of their own. */
  static open(index: number, options: WorkloadOptions, write: (line: Line) => void): Customer[] {
    const name = `${options.prefix}${String(index + 1).padStart(2, '0')}`
    const household = { name, added: 0, removed: 0, again: new Set<string>(), gone: new Set<string>() }
    return Array.from({ length: options.perList }, (_, other) => {
      const own = other === 0 ? name : `${name}/${other + 1}`
      return new Customer(own, new Visitor(own, options, write), household, options)
    })
  }

  signUp(): Promise<void> {
    return this.#visitor.signUp()
  }

  /** Makes a link by which the others come to this list. */
  async invite(): Promise<string> {
    const action = '/carrinho/partilhar'
    const form = getForm(await this.#visitor.open(action), action)
    const { body } = await this.#visitor.press(form.press({ role: 'writer', many: '1' }))
    const link = /\/convite\/[\w-]+/.exec(body)?.[0]
    if (!link) throw new Error(`${this.#name}: no link came of the invitation`)
    return link
  }

  /** Signs up, and accepts the invitation. */
  async join(link: string): Promise<void> {
    await this.#visitor.signUp()
    const form = getForm(await this.#visitor.open(link), link)
    const { headers } = await this.#visitor.press(form.press())
    const base = /^(\/listas\/\d+)\//.exec(String(headers.location))?.[1]
    if (!base) throw new Error(`${this.#name}: the invitation led to ${headers.location}`)
    this.#base = base
  }

  /** Hears of each change until `signal` fires. */
  listen(tell: (heard: Heard) => void, signal: AbortSignal): Promise<void> {
    return listen(this.#visitor.browser, this.#name, tell, signal)
  }

  /** Shops until `signal` fires; the action under way is finished, so that no write is left undecided for want of patience. */
  async shop(signal: AbortSignal): Promise<void> {
    const { lostSignal, thinkMs } = this.#options
    while (!signal.aborted) {
      await this.#read('read')
      await this.#act()
      await this.#think()
      if (!lostSignal || !falls(thinkMs / lostSignal.everyMs)) continue
      const isBack = AbortSignal.timeout(Math.round(lostSignal.maxMs * Math.random()))
      await this.#shopOffline(AbortSignal.any([signal, isBack]))
    }
  }

  #think(): Promise<void> {
    return sleep(this.#options.thinkMs * (0.5 + Math.random()))
  }

  /**
   * Goes on with the open page, and sends what was done there once the phone's signal is back. The stream of changes is not cut: how
   * soon it tells of them is judged of everybody.
   */
  async #shopOffline(isBack: AbortSignal): Promise<void> {
    const page = await this.#openList(true)
    if (!page) return
    const outbox = new Outbox(page)
    this.#outbox = outbox
    // By the time it is sent somebody else may have changed the same, and it would rightly be refused.
    this.#undoable = undefined
    do {
      await this.#act()
      await this.#think()
    } while (!isBack.aborted)
    this.#outbox = undefined
    await outbox.empty(write => this.#send(write))
  }

  readFinalList(): Promise<void> {
    return this.#read('final')
  }

  close(): void {
    this.#visitor.browser.close()
  }

  async #read(what: 'read' | 'final'): Promise<void> {
    await this.#visitor.untilOk(
      what,
      {},
      () => this.#visitor.browser.get(`${this.#base}/`, { accept: 'application/json' }),
      (answer, line) => {
        if (answer.status !== 200) return
        this.#items = (JSON.parse(answer.body) as { items: Item[] }).items
        line.items = this.#items.map(({ tipo }) => tipo)
        line.ticked = this.#items.filter(({ done }) => done).map(({ tipo }) => tipo)
        line.quantities = this.#items.map(({ thousandths }) => thousandths)
      }
    )
  }

  /** Half of what is done is done with the page's scripts, the rest by its forms alone. */
  async #openList(hasScripts = falls(0.5)): Promise<ListPage | undefined> {
    if (this.#outbox) return this.#outbox.page
    let page: ListPage | undefined
    await this.#visitor.untilOk(
      'page',
      {},
      () => this.#visitor.browser.get(`${this.#base}/`),
      ({ status, body }, line) => {
        if (status !== 200) return
        page = new ListPage(body, hasScripts)
        line.items = page.rows.map(({ name }) => name)
        line.ticked = page.rows.filter(({ done }) => done).map(({ name }) => name)
        line.quantities = page.rows.map(({ thousandths }) => thousandths)
      }
    )
    return page
  }

  async #act(): Promise<void> {
    const isOffline = this.#outbox !== undefined
    const old = !isOffline && falls(OLD_FORMS) ? anyOf(this.#done) : undefined
    if (old) return void (await this.#send(old))
    const page = await this.#openList()
    if (!page) return
    const open = page.rows.filter(({ done }) => !done)
    const ticked = page.rows.filter(({ done }) => done)
    const { added, removed, again } = this.#household
    const undoable = this.#undoable && { ...this.#undoable, takesAway: this.#undoable.takesAway.length }
    const known = { open: open.length, ticked: ticked.length, added, removed, undoable, isOffline }
    const what = choose(known, Math.random())
    if (what === 'add') return this.#add(page)
    if (what === 'undo') return this.#undo(page)
    if (what === 'clear') return this.#clear(page, ticked)
    const rows = what === 'tick' || what === 'adjust' ? open : what === 'untick' ? ticked : page.rows
    // What is ticked is to be cleared.
    const mayGo = what === 'tick' || what === 'remove'
    const row = anyOf(mayGo ? rows.filter(({ name }) => !again.has(name)) : rows)
    if (!row) return
    if (what === 'remove') return this.#remove(page, row)
    if (what === 'edit') return this.#edit(row)
    return what === 'adjust' ? this.#adjust(page, row) : this.#tick(page, row, what === 'tick')
  }

  async #add(page: ListPage): Promise<void> {
    const { again, gone } = this.#household
    const same = falls(MORE_OF_THE_SAME) ? anyOf(this.#items.filter(({ tipo }) => !gone.has(tipo))) : undefined
    if (same) again.add(same.tipo)
    else this.#household.added += 1
    const count = this.#household.added
    const inKilos = count % 3 === 0
    const entry: Entry = {
      name: same?.tipo ?? `${GOODS[count % GOODS.length]} ${this.#options.run} ${this.#household.name} ${count}`,
      quantity: 1 + (count % 9) + (inKilos ? 0.5 : 0),
      unit: same?.unit ?? (inKilos ? 'kg' : ''),
      shop: SHOP
    }
    const about = { item: entry.name, quantity: entry.quantity * 1_000 }
    const sending = page.add(entry, falls(0.5), this.#outbox && randomUUID())
    if (!sending) throw new Error(`${this.#household.name}: the list's page has no form that adds`)
    await this.#change({ what: 'add', sending, about }, { takesAway: same ? [] : [entry.name] })
  }

  async #remove(page: ListPage, row: Row): Promise<void> {
    this.#takeAway([row.name])
    const sending = page.hasScripts ? page.remove(row) : (await this.#openItem(row)).remove()
    await this.#change({ what: 'remove', sending, about: { item: row.name } }, { bringsBack: 1 })
  }

  async #tick(page: ListPage, row: Row, done: boolean): Promise<void> {
    await this.#change({ what: 'tick', sending: page.tick(row, done), about: { item: row.name, done } })
  }

  async #adjust(page: ListPage, row: Row): Promise<void> {
    // Of two who take from it, one without seeing the other, the later would be refused.
    const delta = !this.#outbox && row.thousandths > 2_000 && falls(0.5) ? -1_000 : 1_000
    const sending = page.hasScripts ? page.adjust(row, delta) : (await this.#openItem(row)).adjust(delta)
    await this.#change({ what: 'adjust', sending, about: { item: row.name, delta } })
  }

  async #edit(row: Row): Promise<void> {
    const edit = (await this.#openItem(row)).edit(seen => (seen === 2_500 ? 3_750 : 2_500))
    if (!edit) return
    const { sending, quantity, seen } = edit
    await this.#change({ what: 'edit', sending, about: { item: row.name, quantity, seen } })
  }

  /** An item's own page; one that offers nothing where the item is gone. */
  async #openItem(row: Row): Promise<ItemPage> {
    return new ItemPage(await this.#visitor.open(`${this.#base}/artigo/${row.id}`), row, this.#base)
  }

  async #clear(page: ListPage, rows: readonly Row[]): Promise<void> {
    const ticked = new Map(rows.map(({ id, name }) => [id, name]))
    const asked = [...ticked.values()]
    if (!this.#takeAway(asked)) return
    const about = { asked }
    await this.#change({ what: 'clear', sending: page.clear(), about, ticked }, { bringsBack: rows.length })
  }

  async #undo(page: ListPage): Promise<void> {
    const undoable = this.#undoable
    const sending = undoable && page.undo(undoable.version)
    this.#undoable = undefined
    if (!sending || !this.#takeAway(undoable.takesAway)) return
    const { operation: undoes, bringsBack } = undoable
    const isDone = await this.#change({ what: 'undo', sending, about: { undoes } })
    if (isDone) this.#household.removed -= bringsBack
  }

  /** False where one of them has to stay. */
  #takeAway(items: readonly string[]): boolean {
    const { again, gone } = this.#household
    if (items.some(item => again.has(item))) return false
    for (const item of items) gone.add(item)
    this.#household.removed += items.length
    return true
  }

  /** One write that nobody sent before, if the page offers it; some click twice. True when it was done. */
  async #change(
    { sending, ...more }: Omit<Write, 'sending'> & { sending: Sending | undefined },
    { takesAway = [], bringsBack = 0 }: Partial<Pick<Undoable, 'takesAway' | 'bringsBack'>> = {}
  ): Promise<boolean> {
    if (!sending) return false
    const write = { ...more, sending }
    if (this.#outbox) {
      this.#visitor.note(write.what, { ...write.about, operation: sending.key })
      this.#outbox.note(write)
      return false
    }
    const clicks = falls(DOUBLE_CLICKS) ? 2 : 1
    const answers = await Promise.all(Array.from({ length: clicks }, () => this.#send(write)))
    const done = answers.filter(told => told !== undefined)
    if (done.length > 0) this.#done.push(write)
    if (this.#done.length > OLD_FORMS_KEPT) this.#done.shift()
    const version = done.find(told => told.version !== undefined)?.version
    this.#undoable =
      version !== undefined && more.what !== 'undo'
        ? { version, operation: sending.key, takesAway, bringsBack }
        : undefined
    return done.length > 0
  }

  /** What the answer says; undefined when nothing was done. */
  async #send({ what, sending, about, ticked }: Write): Promise<Told | undefined> {
    let told: Told = {}
    const line = await this.#visitor.untilOk(
      what,
      { ...about, operation: sending.key },
      () => sending.send(this.#visitor.browser),
      (answer, line) => {
        if (line.outcome !== 'ok' && answer.status !== 404 && answer.status !== 409) return
        told = readTold(answer)
        if (told.refused !== undefined) this.#visitor.noteRefusal(line, told.refused)
        if (told.missing) line.missing = true
        if (told.version !== undefined) line.version = told.version
        if (told.left !== undefined) line.left = told.left
        if (!ticked) return
        if (told.removed) line.cleared = told.removed.map(id => ticked.get(String(id)) as string)
        else if (told.removedCount === ticked.size) line.cleared = [...ticked.values()]
      }
    )
    return line.outcome === 'ok' && line.refused === undefined && !line.missing ? told : undefined
  }
}
