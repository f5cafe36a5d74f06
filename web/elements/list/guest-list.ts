import { mustFollowOutboxEntry } from '../../outbox/dependencies.ts'
import { createOutboxEntry, isCompletedOutboxEntry, type OutboxEntry } from '../../outbox/entry.ts'
import { findOutboxEntriesNotYetInPage, type RenderedListStamp } from '../../outbox/optimistic-row-states.ts'
import { onOutboxChange, pageOutbox, pageRequestedAt, pruneCompletedOutboxEntries } from '../../outbox/page-outbox.ts'
import { readFormElementValues } from '../../shared/account.ts'
import { copyAttributes, parseHtmlPage, querySelectorOrThrow, setElementTextIfChanged } from '../../shared/dom.ts'
import { followEventStream } from '../../shared/event-stream.ts'
import { generateIdempotencyKey } from '../../shared/idempotency-key.ts'
import { fetchBufferedWithTimeout, fetchOwnAppResponse, isOwnAppHtmlResponse, sleep } from '../../shared/request.ts'
import { t } from '../../shared/texts.ts'
import { dispatchListEvent, showFreshRows } from './fresh-rows.ts'
import { findEnclosingRowElement, readItemNameFromRow, readListVersion } from './item-rows.ts'
import { attachKeyboardNavigation } from './keyboard-navigation.ts'
import type { ToastFollowUpButton } from './list-actions.ts'
import { applyOutboxEntriesToListDom, markRowsWithUnsentChanges } from './optimistic-updates.ts'
import { PollingListElement, type RefreshResult } from './refreshing-list.ts'
import { placeRows, watchLaterRows } from './row-placement.ts'
import { describeTick } from './seen-fields.ts'
import { TAP_PAUSE_MS } from './tap-guard.ts'

const TIMEOUT_MS = 10_000
/** How long an addition waits for a pending tick of the same item to be sent. */
const SEND_TIMEOUT_MS = 3_000

const showFieldError = (text: string): void => setElementTextIfChanged(document.getElementById('e-entry'), text)

/** Removes an added text from the field, shows the message of the server's page, and renews the idempotency key. */
function showFormResult(page: Document, text: string): void {
  const field = querySelectorOrThrow<HTMLInputElement>(document, '#f-entry')
  if (field.value.startsWith(text)) field.value = field.value.slice(text.length)
  for (const name of ['aria-invalid', 'aria-describedby']) field.removeAttribute(name)
  showFieldError('')
  document.querySelector('.summary')?.remove()
  querySelectorOrThrow(document, 'toast-region').replaceChildren(...querySelectorOrThrow(page, 'toast-region').children)
  // After an undo, the field may hold an addition that still has to be retried with its key.
  if (text !== '')
    querySelectorOrThrow<HTMLInputElement>(document, 'main > form [name="operation"]').value = generateIdempotencyKey()
}

/** The list as shown to a guest. Ticks go through the outbox. */
class GuestList extends PollingListElement {
  private isPosting = false
  private copy!: RenderedListStamp

  connectedCallback(): void {
    this.copy = this.toListCopy(this, pageRequestedAt)
    this.addEventListener('change', ({ target }) => this.tick(target as HTMLInputElement))
    // Hides the Save button.
    this.closest('form')?.classList.add('saves-ticks')
    attachKeyboardNavigation(this)
    for (const box of this.checkboxes) if (box.checked !== box.defaultChecked) this.tick(box)
    this.handleSubmit(this.closest('form'), form => this.add(form))
    this.handleSubmit(document.querySelector('toast-region'), form => this.pressButton(form))
    onOutboxChange(() => this.showOutbox())
    void pruneCompletedOutboxEntries(this.copy)
    this.startPolling()
    watchLaterRows(this, () => {
      if (this.holdMs > 0) return
      placeRows(this)
      this.showOutbox()
    })
    followEventStream(`${this.basePath}/eventos`, {
      onUpdate: ({ version }) => {
        if (version !== this.copy.version) this.catchUp()
      }
    })
  }

  private handleSubmit(target: Element | null, post: (form: HTMLFormElement) => Promise<void>): void {
    target?.addEventListener('submit', event => {
      event.preventDefault()
      if (this.isPosting) return
      this.isPosting = true
      void post(event.target as HTMLFormElement).finally(() => {
        this.isPosting = false
      })
    })
  }

  private toListCopy(list: Element, requestedAt: number): RenderedListStamp {
    return { paths: [this.basePath], version: readListVersion(list), requestedAt }
  }

  private tick(box: HTMLInputElement): void {
    this.taps.pause()
    if (!pageOutbox.hasCapacity()) {
      box.checked = !box.checked
      showFieldError(t('list.js.tooMany'))
      return
    }
    const row = findEnclosingRowElement(box) as Element
    void this.sendTick(describeTick(this, box, row), readItemNameFromRow(row))
  }

  /** Presses a button that the server has offered in its response to a tick. */
  runFollowUp(_entry: OutboxEntry, { name, value, shown }: ToastFollowUpButton, itemName: string): Promise<void> {
    return this.sendTick({ [name]: value, shown: String(shown) }, itemName)
  }

  private async sendTick(fields: Record<string, string>, name: string): Promise<void> {
    const entry = createOutboxEntry({
      account: pageOutbox.account,
      list: this.basePath,
      action: 'marcar',
      fields,
      name
    })
    const sending = pageOutbox.enqueue(entry, () => {})
    this.showOutbox()
    await sending
    this.refreshWhenQuiet(TAP_PAUSE_MS)
  }

  /** Posts the field's text, unless it would overtake a tick of the same item. Without a response the text stays. */
  private async add(form: HTMLFormElement): Promise<void> {
    // The checkboxes would repeat ticks that others may have undone since.
    const { done: _, was: __, ...fields } = readFormElementValues(form)
    const { entry = '' } = fields
    const earlier = await this.findUnsentTick(entry)
    if (earlier) return showFieldError(t('guest.js.tickFirst', { type: earlier.name }))
    await this.post(form, fields, t('guest.js.needsConnection'))
  }

  /** Posts the form of a message's button, such as Undo. */
  private async pressButton(form: HTMLFormElement): Promise<void> {
    const { name, value } = querySelectorOrThrow<HTMLButtonElement>(form, 'button')
    // `submitForErrorPage` submits the form without its button.
    if (!form.querySelector(`input[name="${name}"]`))
      form.append(Object.assign(document.createElement('input'), { type: 'hidden', name, value }))
    await this.post(
      form,
      readFormElementValues(form),
      t(name === 'version' ? 'guest.js.undoOffline' : 'guest.js.buttonOffline')
    )
    if (document.activeElement === document.body) document.getElementById('f-entry')?.focus()
  }

  /** Posts a form, and shows the message and the list of the page that the server responds with. */
  private async post(form: HTMLFormElement, fields: Record<string, string>, offlineText: string): Promise<void> {
    const requestedAt = Date.now()
    const response = await fetchBufferedWithTimeout(form.action, {
      method: 'POST',
      headers: { accept: 'text/html' },
      body: new URLSearchParams(fields),
      timeoutMs: TIMEOUT_MS
    })
    if (!response || !isOwnAppHtmlResponse(response)) return showFieldError(offlineText)
    const page = parseHtmlPage(response.text)
    const fresh = page.querySelector('guest-list')
    if (!response.ok || !fresh) return this.submitForErrorPage(form)
    showFormResult(page, fields.entry ?? '')
    this.show(fresh, requestedAt)
  }

  /** Returns a tick of an item in this text that is still pending after an attempt to send it. */
  private async findUnsentTick(entry: string): Promise<OutboxEntry | undefined> {
    const { account } = pageOutbox
    const addition = createOutboxEntry({ account, list: this.basePath, action: '', fields: { entry }, name: '' })
    const find = () => pageOutbox.pending.find(tick => mustFollowOutboxEntry(addition, tick))
    if (find()) await Promise.race([pageOutbox.send(), sleep(SEND_TIMEOUT_MS)])
    return find()
  }

  /** Repeats a rejected form as a navigation, which shows the server's page with the reason and the text. */
  private submitForErrorPage(form: HTMLFormElement): void {
    const inputs = Array.from(this.querySelectorAll('input'))
    for (const input of inputs) input.disabled = true
    form.submit()
    for (const input of inputs) input.disabled = false
  }

  private showOutbox(): void {
    // A tick that was not saved must not look as if it were, also if the list can no longer be fetched.
    for (const { fields, refusal, outcome } of this.ownEntries) {
      if (refusal === undefined || (outcome?.isAccepted && !outcome.json.isOvertaken)) continue
      const box = this.checkboxes.find(({ value }) => value === (fields.done ?? fields.open))
      if (box) box.checked = box.defaultChecked = box.closest('.done') !== null
    }
    this.applyOutbox(this)
    dispatchListEvent(this, 'rows-updated')
  }

  private applyOutbox(list: Element): void {
    const entries = findOutboxEntriesNotYetInPage(pageOutbox.entries, this.copy)
    applyOutboxEntriesToListDom(list, entries)
    markRowsWithUnsentChanges(list, entries)
    document.querySelector('price-sum')?.update(list, entries)
  }

  protected async fetchList(): Promise<RefreshResult | undefined> {
    const requestedAt = Date.now()
    const response = await fetchOwnAppResponse(this.getAttribute('src') ?? '', {
      headers: { accept: 'text/html' },
      timeoutMs: TIMEOUT_MS
    })
    // An invalid link's page says why it no longer works. Before that, the guest has to see which ticks were not saved.
    if (response && isOwnAppHtmlResponse(response) && [404, 410].includes(response.status))
      return { isUrgent: true, show: () => this.ownEntries.every(isCompletedOutboxEntry) && location.reload() }
    const fresh = response?.ok && parseHtmlPage(response.text).querySelector('guest-list')
    // The response to an addition may overtake this one.
    return fresh ? { show: () => requestedAt >= this.copy.requestedAt && this.show(fresh, requestedAt) } : undefined
  }

  private show(fresh: Element, requestedAt: number): void {
    this.copy = this.toListCopy(fresh, requestedAt)
    this.applyOutbox(fresh)
    placeRows(fresh as HTMLElement)
    // A guest does not get the members' names. The guest's own ticks are already in the rows.
    const findAuthor = this.isPosting ? undefined : () => ''
    // Most polls change nothing, and then leave the elements alone.
    if (fresh.innerHTML !== this.innerHTML) {
      showFreshRows(this, fresh, findAuthor, () => this.replaceChildren(...fresh.childNodes))
    } else {
      copyAttributes(this, fresh)
      dispatchListEvent(this, 'rows-updated')
    }
  }

  protected get holdMs(): number {
    return this.isPosting ? TAP_PAUSE_MS : this.taps.remainingMs
  }

  get ownEntries(): OutboxEntry[] {
    return pageOutbox.entries.filter(({ list }) => list === this.basePath)
  }

  private get basePath(): string {
    return this.closest('form')?.getAttribute('action') ?? ''
  }

  private get checkboxes(): HTMLInputElement[] {
    return Array.from(this.querySelectorAll<HTMLInputElement>('input[name="done"]'))
  }
}

declare global {
  interface HTMLElementTagNameMap {
    'guest-list': GuestList
  }
}
customElements.define('guest-list', GuestList)
