import { randomUUID } from 'node:crypto'
import { setTimeout as sleep } from 'node:timers/promises'
import { getHtmlFormByAction } from './forms.ts'
import type { LiveUpdateRecord, RequestRecord, ShopperWorkloadOptions } from './history.ts'
import {
  type AddItemFormValues,
  type PreparedWorkloadWrite,
  ScrapedItemPage,
  type ScrapedItemRow,
  ScrapedListPage
} from './list-page.ts'
import { simulateLiveUpdateListener } from './listener.ts'
import { type PendingWorkloadWrite, SimulatedOutbox } from './outbox.ts'
import { RecordingBrowserSession } from './session.ts'
import { chooseNextShopperAction } from './shopping.ts'
import { parseWriteResultFromResponse, type WriteResult } from './write-result.ts'

/** An item as the list's JSON response represents it. */
interface Item {
  tipo: string
  unit: string
  thousandths: number
  done: boolean
}

/** An acknowledged write that can be undone. */
interface UndoableWrite {
  version: number
  operation: string
  /** The items that an undo would remove. `wouldRestore` is the number that it would restore. */
  wouldRemove: readonly string[]
  wouldRestore: number
}

/** The share of actions that resubmit an old form, as the Back button or a reload does. */
const RESUBMIT_PROBABILITY = 0.06
const MAX_RESUBMITTABLE_WRITES = 200
/** The share of writes that are sent twice at once. */
const DOUBLE_CLICK_PROBABILITY = 0.06
/** The share of additions that name an item already on the list. */
const DUPLICATE_PROBABILITY = 0.2

const SHOP = 'Mercado da Ribeira'
/** The words with which item names start, so that a number before the name is parsed as a quantity. */
const ITEM_NAMES = ['arroz', 'leite', 'maçãs', 'café', 'pão'] as const

/** The state that the customers of one list share. */
interface Household {
  name: string
  /** The number of distinct items added. */
  added: number
  /** The number of items that were on the list when their removal was requested. */
  removed: number
  /**
   * The names of items that were added more than once. These are never removed, and removed items are never added
   * again: that would create a second item of the same name, and an undo would restore the first one next to it.
   */
  readded: Set<string>
  removedNames: Set<string>
  /** The names of items that were ever ticked. Adding one again would give it a second row. */
  tickedNames: Set<string>
}

const pickRandom = <T>(items: readonly T[]): T | undefined => items[Math.floor(Math.random() * items.length)]
const happensWith = (probability: number): boolean => Math.random() < probability

/** A simulated shopper who uses the site's pages through a browser, one action at a time. */
export class SimulatedCustomer {
  readonly #session: RecordingBrowserSession
  readonly #household: Household
  readonly #name: string
  /** The list's URL path: the first list's for its owner, `/listas/ID` for the other members. */
  #listPath = '/carrinho'
  readonly #options: ShopperWorkloadOptions
  #items: Item[] = []
  #undoable: UndoableWrite | undefined
  readonly #appliedWrites: PendingWorkloadWrite[] = []
  /** Set while the customer is offline. */
  #outbox: SimulatedOutbox | undefined

  private constructor(
    name: string,
    visitor: RecordingBrowserSession,
    household: Household,
    options: ShopperWorkloadOptions
  ) {
    this.#name = name
    this.#session = visitor
    this.#household = household
    this.#options = options
  }

  /** Creates the customers who share one list, each with their own account. The first is the owner. */
  static createHousehold(
    index: number,
    options: ShopperWorkloadOptions,
    onRecord: (record: RequestRecord) => void
  ): SimulatedCustomer[] {
    const name = `${options.prefix}${String(index + 1).padStart(2, '0')}`
    const household = {
      name,
      added: 0,
      removed: 0,
      readded: new Set<string>(),
      removedNames: new Set<string>(),
      tickedNames: new Set<string>()
    }
    return Array.from({ length: options.perList }, (_, memberIndex) => {
      const customerName = memberIndex === 0 ? name : `${name}/${memberIndex + 1}`
      return new SimulatedCustomer(
        customerName,
        new RecordingBrowserSession(customerName, options, onRecord),
        household,
        options
      )
    })
  }

  signUp(): Promise<void> {
    return this.#session.signUp()
  }

  /** Creates an invitation link with which the other customers can join this list. */
  async invite(): Promise<string> {
    const action = '/carrinho/partilhar'
    const form = getHtmlFormByAction(await this.#session.open(action), action)
    const { body } = await this.#session.submit(form.buildSubmission({ role: 'writer', many: '1' }))
    const link = /\/convite\/[\w-]+/.exec(body)?.[0]
    if (!link) throw new Error(`${this.#name}: the invitation response contains no link`)
    return link
  }

  /** Signs up, accepts the invitation, and switches to the shared list. */
  async join(link: string): Promise<void> {
    await this.#session.signUp()
    const form = getHtmlFormByAction(await this.#session.open(link), link)
    const { headers } = await this.#session.submit(form.buildSubmission())
    const base = /^(\/listas\/\d+)\//.exec(String(headers.location))?.[1]
    if (!base) throw new Error(`${this.#name}: the invitation redirected to ${headers.location}`)
    this.#listPath = base
  }

  /** Receives live updates until `signal` aborts. */
  listen(onUpdate: (update: LiveUpdateRecord) => void, signal: AbortSignal): Promise<void> {
    return simulateLiveUpdateListener(this.#session.browser, this.#name, onUpdate, signal)
  }

  /**
   * Shops until `signal` aborts. The current action is always finished, so that stopping leaves no write with an
   * unknown outcome.
   */
  async shop(signal: AbortSignal): Promise<void> {
    const { lostSignal, thinkMs } = this.#options
    // Customers who all began in the same millisecond would queue behind each other for seconds.
    await sleep(2 * thinkMs * Math.random())
    while (!signal.aborted) {
      await this.#read('read')
      await this.#performAction()
      await this.#think()
      if (!lostSignal || !happensWith(thinkMs / lostSignal.everyMs)) continue
      const backOnline = AbortSignal.timeout(Math.round(lostSignal.maxMs * Math.random()))
      await this.#shopOffline(AbortSignal.any([signal, backOnline]))
    }
  }

  #think(): Promise<void> {
    return sleep(this.#options.thinkMs * (0.5 + Math.random()))
  }

  /**
   * Keeps using the open page offline, and sends the queued writes when `backOnline` aborts. The live update stream
   * stays connected, because its delay is checked for every customer.
   */
  async #shopOffline(backOnline: AbortSignal): Promise<void> {
    const page = await this.#openList(true)
    if (!page) return
    const outbox = new SimulatedOutbox(page)
    this.#outbox = outbox
    // Do not undo offline: by the time the undo is sent, another customer may have changed the item, and it would
    // rightly be rejected.
    this.#undoable = undefined
    do {
      await this.#performAction()
      await this.#think()
    } while (!backOnline.aborted)
    this.#outbox = undefined
    await outbox.flush(write => this.#send(write))
  }

  readFinalList(): Promise<void> {
    return this.#read('final')
  }

  close(): void {
    this.#session.browser.close()
  }

  async #read(what: 'read' | 'final'): Promise<void> {
    await this.#session.sendWithRetry(
      what,
      {},
      () => this.#session.browser.get(`${this.#listPath}/`, { accept: 'application/json' }),
      (response, record) => {
        if (response.status !== 200) return
        this.#items = (JSON.parse(response.body) as { items: Item[] }).items
        record.items = this.#items.map(({ tipo }) => tipo)
        record.ticked = this.#items.filter(({ done }) => done).map(({ tipo }) => tipo)
        record.quantities = this.#items.map(({ thousandths }) => thousandths)
      }
    )
  }

  /** Loads the list page. By default, half of the actions use the page's scripts and the other half only its forms. */
  async #openList(hasScripts = happensWith(0.5)): Promise<ScrapedListPage | undefined> {
    if (this.#outbox) return this.#outbox.page
    let page: ScrapedListPage | undefined
    await this.#session.sendWithRetry(
      'page',
      {},
      () => this.#session.browser.get(`${this.#listPath}/`),
      ({ status, body }, record) => {
        if (status !== 200) return
        page = new ScrapedListPage(body, hasScripts)
        record.items = page.rows.map(({ name }) => name)
        record.ticked = page.rows.filter(({ done }) => done).map(({ name }) => name)
        record.quantities = page.rows.map(({ thousandths }) => thousandths)
      }
    )
    return page
  }

  async #performAction(): Promise<void> {
    const isOffline = this.#outbox !== undefined
    const resubmitted = !isOffline && happensWith(RESUBMIT_PROBABILITY) ? pickRandom(this.#appliedWrites) : undefined
    if (resubmitted) return void (await this.#send(resubmitted))
    const page = await this.#openList()
    if (!page) return
    const open = page.rows.filter(({ done }) => !done)
    const ticked = page.rows.filter(({ done }) => done)
    const { added, removed, readded } = this.#household
    const undoable = this.#undoable && { ...this.#undoable, wouldRemove: this.#undoable.wouldRemove.length }
    const state = { open: open.length, ticked: ticked.length, added, removed, undoable, isOffline }
    const action = chooseNextShopperAction(state, Math.random())
    if (action === 'add') return this.#add(page)
    if (action === 'undo') return this.#undo(page)
    if (action === 'clear') return this.#clear(page, ticked)
    const rows = action === 'tick' || action === 'adjust' ? open : action === 'untick' ? ticked : page.rows
    // Ticked items are cleared later, so ticking also leads to removal.
    const leadsToRemoval = action === 'tick' || action === 'remove'
    const row = pickRandom(leadsToRemoval ? rows.filter(({ name }) => !readded.has(name)) : rows)
    if (!row) return
    if (action === 'remove') return this.#remove(page, row)
    if (action === 'edit') return this.#edit(row)
    return action === 'adjust' ? this.#adjust(page, row) : this.#tick(page, row, action === 'tick')
  }

  async #add(page: ScrapedListPage): Promise<void> {
    const { readded, removedNames, tickedNames } = this.#household
    const duplicate = happensWith(DUPLICATE_PROBABILITY)
      ? pickRandom(this.#items.filter(({ tipo }) => !removedNames.has(tipo) && !tickedNames.has(tipo)))
      : undefined
    if (duplicate) readded.add(duplicate.tipo)
    else this.#household.added += 1
    const count = this.#household.added
    const inKilos = count % 3 === 0
    const entry: AddItemFormValues = {
      name:
        duplicate?.tipo ??
        `${ITEM_NAMES[count % ITEM_NAMES.length]} ${this.#options.run} ${this.#household.name} ${count}`,
      quantity: 1 + (count % 9) + (inKilos ? 0.5 : 0),
      unit: duplicate?.unit ?? (inKilos ? 'kg' : ''),
      shop: SHOP
    }
    const recordFields = { item: entry.name, quantity: entry.quantity * 1_000 }
    const request = page.add(entry, happensWith(0.5), this.#outbox && randomUUID())
    if (!request) throw new Error(`${this.#household.name}: the list page has no add form`)
    await this.#submitNewWrite({ what: 'add', request, recordFields }, { wouldRemove: duplicate ? [] : [entry.name] })
  }

  async #remove(page: ScrapedListPage, row: ScrapedItemRow): Promise<void> {
    this.#tryMarkRemoved([row.name])
    const request = page.hasScripts ? page.remove(row) : (await this.#openItem(row)).remove()
    await this.#submitNewWrite({ what: 'remove', request, recordFields: { item: row.name } }, { wouldRestore: 1 })
  }

  async #tick(page: ScrapedListPage, row: ScrapedItemRow, done: boolean): Promise<void> {
    this.#household.tickedNames.add(row.name)
    await this.#submitNewWrite({ what: 'tick', request: page.tick(row, done), recordFields: { item: row.name, done } })
  }

  async #adjust(page: ScrapedListPage, row: ScrapedItemRow): Promise<void> {
    // Do not decrement offline: if two customers decrement without seeing each other's change, the second could be
    // rejected.
    const delta = !this.#outbox && row.thousandths > 2_000 && happensWith(0.5) ? -1_000 : 1_000
    const request = page.hasScripts ? page.adjust(row, delta) : (await this.#openItem(row)).adjust(delta)
    await this.#submitNewWrite({ what: 'adjust', request, recordFields: { item: row.name, delta } })
  }

  async #edit(row: ScrapedItemRow): Promise<void> {
    const edit = (await this.#openItem(row)).edit(current => (current === 2_500 ? 3_750 : 2_500))
    if (!edit) return
    const { request, quantity, seen } = edit
    await this.#submitNewWrite({ what: 'edit', request, recordFields: { item: row.name, quantity, seen } })
  }

  /** Loads an item's page. If the item no longer exists, the page offers no actions. */
  async #openItem(row: ScrapedItemRow): Promise<ScrapedItemPage> {
    return new ScrapedItemPage(await this.#session.open(`${this.#listPath}/artigo/${row.id}`), row, this.#listPath)
  }

  async #clear(page: ScrapedListPage, rows: readonly ScrapedItemRow[]): Promise<void> {
    const ticked = new Map(rows.map(({ id, name }) => [id, name]))
    const asked = [...ticked.values()]
    if (!this.#tryMarkRemoved(asked)) return
    const recordFields = { asked }
    await this.#submitNewWrite(
      { what: 'clear', request: page.clear(), recordFields, ticked },
      { wouldRestore: rows.length }
    )
  }

  async #undo(page: ScrapedListPage): Promise<void> {
    const undoable = this.#undoable
    const request = undoable && page.undo(undoable.version)
    this.#undoable = undefined
    if (!request || !this.#tryMarkRemoved(undoable.wouldRemove)) return
    const { operation: undoes, wouldRestore } = undoable
    const isDone = await this.#submitNewWrite({ what: 'undo', request, recordFields: { undoes } })
    if (isDone) this.#household.removed -= wouldRestore
  }

  /** Records that the items will be removed. Returns false and records nothing if one of them must stay. */
  #tryMarkRemoved(items: readonly string[]): boolean {
    const { readded, removedNames } = this.#household
    if (items.some(item => readded.has(item))) return false
    for (const item of items) removedNames.add(item)
    this.#household.removed += items.length
    return true
  }

  /**
   * Sends a new write if the page offers it, sometimes as a double click, or queues it while offline. Returns whether
   * it was applied.
   */
  async #submitNewWrite(
    { request, ...rest }: Omit<PendingWorkloadWrite, 'request'> & { request: PreparedWorkloadWrite | undefined },
    { wouldRemove = [], wouldRestore = 0 }: Partial<Pick<UndoableWrite, 'wouldRemove' | 'wouldRestore'>> = {}
  ): Promise<boolean> {
    if (!request) return false
    const write = { ...rest, request }
    if (this.#outbox) {
      this.#session.recordOfflineWrite(write.what, { ...write.recordFields, operation: request.key })
      this.#outbox.enqueue(write)
      return false
    }
    const clicks = happensWith(DOUBLE_CLICK_PROBABILITY) ? 2 : 1
    const results = await Promise.all(Array.from({ length: clicks }, () => this.#send(write)))
    const applied = results.filter(result => result !== undefined)
    if (applied.length > 0) this.#appliedWrites.push(write)
    if (this.#appliedWrites.length > MAX_RESUBMITTABLE_WRITES) this.#appliedWrites.shift()
    const version = applied.find(result => result.version !== undefined)?.version
    this.#undoable =
      version !== undefined && rest.what !== 'undo'
        ? { version, operation: request.key, wouldRemove, wouldRestore }
        : undefined
    return applied.length > 0
  }

  /** Sends a write with retries and returns its result, or undefined if it changed nothing. */
  async #send({ what, request, recordFields, ticked }: PendingWorkloadWrite): Promise<WriteResult | undefined> {
    let result: WriteResult = {}
    const lastAttempt = await this.#session.sendWithRetry(
      what,
      { ...recordFields, operation: request.key },
      () => request.send(this.#session.browser),
      (response, record) => {
        if (record.outcome !== 'ok' && response.status !== 404 && response.status !== 409) return
        result = parseWriteResultFromResponse(response)
        if (result.refused !== undefined) this.#session.recordRejection(record, result.refused)
        if (result.missing) record.missing = true
        if (result.version !== undefined) record.version = result.version
        if (result.left !== undefined) record.left = result.left
        if (!ticked) return
        if (result.removed) record.cleared = result.removed.map(id => ticked.get(String(id)) as string)
        else if (result.removedCount === ticked.size) record.cleared = [...ticked.values()]
      }
    )
    return lastAttempt.outcome === 'ok' && lastAttempt.refused === undefined && !lastAttempt.missing
      ? result
      : undefined
  }
}
