import type { Entry } from '../outbox/entry.ts'
import { goToLogin, isSaved, onOutboxChange, outbox } from '../outbox/page.ts'
import { accountOfPage } from '../shared/account.ts'
import { ask, sleep } from '../shared/ask.ts'
import { parsePage, setText } from '../shared/dom.ts'
import type { ListVersion } from '../shared/list-news.ts'
import { isWriting, reloadWithDraft } from './draft.ts'
import { fillBasket, isShown, markWaiting, showEntries } from './entry-effects.ts'
import { ItemPanel } from './item-panel.ts'
import { amountIn, keepFocus, rowOf } from './item-rows.ts'
import { ListChanges } from './list-changes.ts'
import { describeChange, seenOn } from './others.ts'
import { holdRows } from './steady-rows.ts'

const withinMs = 10_000
const refreshForMs = 60_000
/** Nothing moves sooner after a tap: who goes down the list must not tick the wrong thing. */
const quietMs = 3_000
/** A finger that comes down so soon after rows have moved was on its way to another one. */
const reactionMs = 350

/**
 * The list, as a server made its page, with what waits in the outbox applied to it. Rows stay where they are until a while after
 * the last tap; then it becomes what the server says, row by row.
 */
export class ItemList extends HTMLElement {
  /** Makes one list like another, and keeps what both have. It is not waited for long, nor needed. */
  static morphing: () => Promise<((list: Element, fresh: Element) => unknown) | undefined> = async () => undefined

  /** What is done here. */
  readonly changes = new ListChanges(this)
  private readonly panel = new ItemPanel(this, this.changes)
  /** The page as a server made it last, before anything was done on it. */
  private served = ''
  /** The keys of what was done since, as far as it is shown. */
  private applied = new Set<string>()
  /** How much of what had waited was sent, as far as the list was fetched after it. */
  private sent = 0
  private quietAt = 0
  private isHeld = false
  private timer?: number
  private refreshes = 0
  /** Of the latest of them. */
  private refreshing?: Promise<void>
  /** The row in which a tap began; the list itself, where it was meant for another one. */
  private pressed: Element | null = null
  /** The latest change that this page made itself, and the latest that it was told of. */
  private ownVersion = 0
  private heardVersion = 0
  private movedAt = Number.NEGATIVE_INFINITY

  connectedCallback(): void {
    this.served = this.outerHTML
    // With scripts the boxes of the rows are saved by themselves, and need not be sent along by what is around them.
    for (const control of document.querySelectorAll('[form="items"]')) {
      for (const name of ['form', 'formaction']) control.removeAttribute(name)
    }
    this.addEventListener('pointerdown', event => {
      this.isHeld = true
      this.pressed = performance.now() - this.movedAt < reactionMs ? this : rowOf(event.target)
      this.stayPut()
    })
    for (const end of ['pointerup', 'pointercancel']) addEventListener(end, this.letGo)
    this.addEventListener('keydown', () => this.stayPut())
    // Not on `submit`: which button it was, Safari tells from 15.4 on.
    this.addEventListener('click', event => this.onClick(event), true)
    this.addEventListener('change', event => {
      const box = event.target as HTMLInputElement
      if (box.name !== 'done') return
      this.stayPut()
      this.changes.tick(box)
    })
    this.addEventListener('submit', event => event.preventDefault())
    document.addEventListener('input', this.goElsewhere)
    this.panel.connect()
    onOutboxChange(this.showOutbox)
    if (isSaved()) void this.refresh()
    // Ticked before this ran. No browser fills these boxes in, so it was a finger.
    for (const box of this.querySelectorAll<HTMLInputElement>('input[name="done"]')) {
      if (box.checked === box.defaultChecked) continue
      this.stayPut()
      this.changes.tick(box)
    }
  }

  /** The list is at this version, whoever changed it. What this page did itself it shows already. */
  hear({ list, version }: ListVersion): void {
    const own = this.number
    if (own > 0 && list !== own) return
    if (version === null) {
      if (own > 0) void this.refresh()
    } else {
      this.heardVersion = version
      if (isSaved() || version > Math.max(this.version, this.ownVersion)) this.refreshWhenQuiet()
    }
  }

  /** Becomes what the server says, once nobody is at it. `isNew`: an item was added, and is to be seen. */
  async refresh(isNew = false): Promise<void> {
    if (outbox.isAway) await this.redraw()
    const known = new Set(Array.from(this.querySelectorAll('li'), row => row.id))
    this.refreshing = this.fetchPage()
    await this.refreshing
    if (isNew) for (const row of this.querySelectorAll('li')) if (!known.has(row.id)) row.classList.add('new')
  }

  private async fetchPage(): Promise<void> {
    this.refreshes += 1
    const mine = this.refreshes
    const answer = await ask(this.home, { headers: { accept: 'text/html' }, withinMs, forMs: refreshForMs })
    const morph = await this.morph()
    // Whoever waits for this one goes on when the list is there.
    if (mine !== this.refreshes) return this.refreshing
    if (!answer) return
    if (answer.isSignedOut) return goToLogin()
    const isGone = answer.status === 404
    const page = parsePage(answer.text)
    if (!isGone && !(answer.ok && page.querySelector('item-list'))) return
    // Another account was signed in meanwhile, in another tab.
    const isOther = page.body.dataset.user !== accountOfPage()
    if (isOther && outbox.waiting.length > 0) return goToLogin()
    if (isOther || isGone) return location.reload()
    // Another release's rows need its script, and so a reload, which waits while it would interrupt or lose something.
    const isOtherRelease = scriptOf(page) !== scriptOf(document)
    if (isOtherRelease && (this.panel.isOpen || isWriting() || !outbox.isLasting)) this.stayPut()
    // Somebody went on meanwhile: another one follows when that has come to rest.
    if (this.restMs() > 0) return this.refreshWhenQuiet()
    if (isOtherRelease) return reloadWithDraft()
    this.served = answer.text
    delete document.body.dataset.saved
    this.show(page, morph)
    if (location.pathname + location.search !== this.home) history.replaceState(null, '', this.home)
  }

  /** The same, as whoever is at it wants to see what was done. */
  refreshNow(): Promise<void> {
    this.quietAt = 0
    return this.refresh()
  }

  closePanel(): void {
    this.panel.close()
  }

  /** Becomes like the list on a server's page, with what that server did not know yet. */
  private show(page: Document, morph?: (list: Element, fresh: Element) => unknown): void {
    const fresh = page.querySelector('item-list')
    if (!fresh) return
    const version = Number(fresh.getAttribute('version'))
    const entries = outbox.shownOn(this.base, version)
    this.applied = new Set(entries.filter(isShown).map(({ key }) => key))
    showEntries(fresh, entries)
    if (outbox.isAway) fillBasket(fresh, entries)

    const isNewer = version > this.version
    const before = isNewer && this.heardVersion > this.ownVersion ? seenOn(this) : undefined
    const focused = this.contains(document.activeElement) ? (document.activeElement as HTMLElement) : null
    const putBack = holdRows(this)
    if (morph) morph(this, fresh)
    else this.replaceChildren(...Array.from(fresh.childNodes))
    this.panel.update()
    for (const box of this.querySelectorAll<HTMLInputElement>('input[name="done"]'))
      box.checked = box.hasAttribute('checked')
    keepFocus(this, focused)
    putBack()
    for (const name of ['list', 'version']) this.setAttribute(name, fresh.getAttribute(name) ?? '')
    if (before) this.tellOthers(before)
    const [ways, freshWays] = [document, page].map(it => it.getElementById('ways'))
    if (ways && freshWays && ways.innerHTML !== freshWays.innerHTML) ways.replaceWith(freshWays)
    if (page.title) document.title = page.title
    this.dispatchEvent(new CustomEvent('items-changed', { bubbles: true }))
  }

  /** What somebody else did, to who cannot see it; and no tap that was on its way hits what has moved under it. */
  private tellOthers(before: ReturnType<typeof seenOn>): void {
    const after = seenOn(this)
    setText(document.getElementById('others'), describeChange(before, after))
    if ([...before.keys()].join() !== [...after.keys()].join()) this.movedAt = performance.now()
  }

  /** Something was added by hand, which was this change: it is shown as soon as nothing else is under way. */
  showNewest(version: unknown): Promise<void> {
    this.noteOwn(version)
    return this.refresh(true)
  }

  /** Changes what stands above the rows, which stay where they are. */
  keepPlace(change: () => void): void {
    const { top } = this.getBoundingClientRect()
    const putBack = holdRows(this)
    change()
    putBack()
    // Nobody aims at a page that is still coming.
    if (this.getBoundingClientRect().top !== top && document.readyState === 'complete') this.movedAt = performance.now()
  }

  /** This page made a change, whose number the answer tells. */
  noteOwn(version: unknown): void {
    if (typeof version === 'number') this.ownVersion = version
  }

  /** 0 for a first list, until something is written on it. */
  get number(): number {
    return Number(this.getAttribute('list'))
  }

  /** Where whatever is done here is done, and by whom. */
  get origin(): Pick<Entry, 'account' | 'list'> {
    return { account: accountOfPage(), list: this.base }
  }

  private get version(): number {
    return Number(this.getAttribute('version'))
  }

  private get base(): string {
    return this.getAttribute('base') ?? ''
  }

  private get home(): string {
    return this.getAttribute('src') ?? ''
  }

  private stayPut(): void {
    this.quietAt = performance.now() + quietMs
  }

  private readonly letGo = (): void => {
    if (this.isHeld) this.stayPut()
    this.isHeld = false
  }

  /** Who writes has taken the hand off the rows, and wants to see there what was written. */
  private readonly goElsewhere = ({ target }: Event): void => {
    if (!this.contains(target as Node)) this.quietAt = 0
  }

  private restMs(): number {
    return this.isHeld ? quietMs : Math.max(0, this.quietAt - performance.now())
  }

  refreshWhenQuiet(): void {
    clearTimeout(this.timer)
    this.timer = setTimeout(() => {
      if (this.restMs() > 0) this.refreshWhenQuiet()
      else void this.refresh()
    }, this.restMs() || 250)
  }

  private onClick(event: MouseEvent): void {
    const row = rowOf(event.target)
    const began = this.pressed
    this.pressed = null
    // Only of a pointer: the keyboard's clicks begin nowhere.
    if (began && row !== began && event.detail > 0) {
      event.preventDefault()
      event.stopPropagation()
      return
    }
    const button = (event.target as Element).closest<HTMLButtonElement>('button')
    if (!button) return
    event.preventDefault()
    this.stayPut()
    if (row && button === amountIn(row)) this.panel.toggle(row)
    else if (button.classList.contains('clear')) void this.changes.clear(button)
  }

  /** Shows what was done since the page came, also on an earlier page or in another tab. */
  readonly showOutbox = (): void => {
    const entries = outbox.shownOn(this.base, this.version)
    const news = entries.filter(entry => isShown(entry) && !this.applied.has(entry.key))
    for (const { key } of news) this.applied.add(key)
    showEntries(this, news)
    markWaiting(this, entries)
    if (outbox.sent !== this.sent) this.refreshWhenQuiet()
    this.sent = outbox.sent
  }

  /** Shows the server's latest page again, without what was taken back. */
  async redraw(): Promise<void> {
    const morph = await this.morph()
    this.show(parsePage(this.served), morph)
  }

  private morph() {
    return Promise.race([ItemList.morphing(), sleep(withinMs).then(() => undefined)])
  }
}

const scriptOf = (page: Document): string | null | undefined =>
  page.querySelector('script[type="module"]')?.getAttribute('src')

declare global {
  interface HTMLElementTagNameMap {
    'item-list': ItemList
  }
}
customElements.define('item-list', ItemList)
