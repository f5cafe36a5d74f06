import { mustFollow } from '../outbox/dependencies.ts'
import { findMissing, type ListCopy } from '../outbox/effects.ts'
import { isReceipt, newEntry } from '../outbox/entry.ts'
import { onOutboxChange, outbox, pageRequestedAt, pruneReceipts } from '../outbox/page-outbox.ts'
import { get, parsePage, setText } from '../shared/dom.ts'
import { isOurPage, requestSite, sleep } from '../shared/request.ts'
import { say } from '../shared/texts.ts'
import { boxIn, rowOf, typeIn } from './item-rows.ts'
import { markWaiting, showEntries } from './optimistic-updates.ts'
import { describeChange, seenOn } from './remote-changes.ts'
import { holdRows } from './scroll-anchor.ts'

const TIMEOUT_MS = 10_000
/** How long an addition waits for a tick of its item. */
const SEND_TIMEOUT_MS = 3_000
const POLL_MS = 5_000
/** When the site is unavailable, or was requested too often from this network. */
const RETRY_MS = 30_000
/** Nothing moves sooner after a tap. */
const QUIET_MS = 3_000

/** The list of a guest. Ticks go through the outbox. A guest has no session and so no stream, and the page polls instead. */
class GuestList extends HTMLElement {
  private timer?: number
  private touchedAt = Number.NEGATIVE_INFINITY
  private copy!: ListCopy

  connectedCallback(): void {
    this.copy = this.describe(this, pageRequestedAt)
    for (const type of ['pointerdown', 'keydown', 'change']) {
      this.addEventListener(type, () => {
        this.touchedAt = performance.now()
      })
    }
    this.addEventListener('change', ({ target }) => this.tick(target as HTMLInputElement))
    for (const box of this.boxes) if (box.checked !== box.defaultChecked) this.tick(box)
    this.closest('form')?.addEventListener('submit', event => {
      event.preventDefault()
      void this.add(event.target as HTMLFormElement)
    })
    onOutboxChange(() => this.showOutbox(this))
    void pruneReceipts(this.copy)
    document.addEventListener('visibilitychange', () => void this.poll())
    this.schedulePoll(POLL_MS)
  }

  private describe(list: Element, requestedAt: number): ListCopy {
    return { paths: [this.base], version: Number(list.getAttribute('version')), requestedAt }
  }

  private tick(box: HTMLInputElement): void {
    const fields = { [box.checked ? 'done' : 'open']: box.value }
    const entry = newEntry({
      account: outbox.account,
      list: this.base,
      action: 'marcar',
      fields,
      name: typeIn(rowOf(box) ?? undefined)
    })
    if (!outbox.hasRoom()) {
      box.checked = !box.checked
      setText(document.getElementById('e-entry'), say('list.js.tooMany'))
      return
    }
    void outbox.enqueue(entry, () => {}).then(() => this.schedulePoll(QUIET_MS))
    this.showOutbox(this)
  }

  /** Submits the form, unless its text would overtake a tick of the same item. */
  private async add(form: HTMLFormElement): Promise<void> {
    const fields = { entry: get<HTMLInputElement>(form, '#f-entry').value }
    const addition = newEntry({ account: outbox.account, list: this.base, action: '', fields, name: '' })
    const findEarlier = () => outbox.pending.find(tick => mustFollow(addition, tick))
    if (findEarlier()) await Promise.race([outbox.send(), sleep(SEND_TIMEOUT_MS)])
    const earlier = findEarlier()
    if (earlier) return setText(document.getElementById('e-entry'), say('list.js.tickFirst', { type: earlier.name }))
    // The checkboxes would repeat ticks that others may have taken back since.
    const inputs = Array.from(this.querySelectorAll('input'))
    for (const input of inputs) input.disabled = true
    form.submit()
    for (const input of inputs) input.disabled = false
  }

  private showOutbox(list: Element): void {
    const entries = findMissing(outbox.entries, this.copy)
    showEntries(list, entries)
    markWaiting(list, entries)
  }

  private schedulePoll(delayMs: number): void {
    clearTimeout(this.timer)
    this.timer = setTimeout(() => void this.poll(), delayMs)
  }

  private async poll(): Promise<void> {
    clearTimeout(this.timer)
    if (document.hidden) return
    const requestedAt = Date.now()
    const response = await requestSite(this.getAttribute('src') ?? '', {
      headers: { accept: 'text/html' },
      timeoutMs: TIMEOUT_MS
    })
    const isClosed = response && isOurPage(response) && [404, 410].includes(response.status)
    // The link's page says why it no longer works. Before that, the guest has to see which ticks were not saved.
    if (isClosed && outbox.entries.every(entry => entry.list !== this.base || isReceipt(entry)))
      return location.reload()
    const fresh = response?.ok ? parsePage(response.text).querySelector('guest-list') : null
    if (fresh && performance.now() - this.touchedAt >= QUIET_MS && requestedAt >= this.copy.requestedAt) {
      this.copy = this.describe(fresh, requestedAt)
      this.show(fresh)
    }
    this.schedulePoll(fresh || isClosed ? POLL_MS : RETRY_MS)
  }

  private show(fresh: Element): void {
    this.showOutbox(fresh)
    if (fresh.innerHTML === this.innerHTML) return
    const focused = this.contains(document.activeElement) ? rowOf(document.activeElement) : null
    const before = seenOn(this)
    const putBack = holdRows(this)
    this.replaceChildren(...Array.from(fresh.childNodes))
    if (focused) boxIn(document.getElementById(focused.id))?.focus({ preventScroll: true })
    putBack()
    const after = seenOn(this)
    const states = (rows: typeof before) => String(Array.from(rows, ([id, { isTicked }]) => [id, isTicked]).sort())
    // The guest's own ticks move into the basket unannounced.
    if (states(before) !== states(after)) setText(document.getElementById('others'), describeChange(before, after))
  }

  private get base(): string {
    return this.closest('form')?.getAttribute('action') ?? ''
  }

  private get boxes(): HTMLInputElement[] {
    return Array.from(this.querySelectorAll<HTMLInputElement>('input[name="done"]'))
  }
}

customElements.define('guest-list', GuestList)
