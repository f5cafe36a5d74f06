import { type Entry, findTextError, type NewRow, newEntry, versionOf } from '../outbox/entry.ts'
import { outbox } from '../outbox/page-outbox.ts'
import { fieldsOf } from '../shared/account.ts'
import { isComposing } from '../shared/composing.ts'
import { get, make } from '../shared/dom.ts'
import { say } from '../shared/texts.ts'
import type { ItemList } from './item-list.ts'
import type { Offer } from './list-actions.ts'
import { toast } from './toast-region.ts'

/** After this long, the form shows that it is still sending. */
const slowMs = 400

/** One row for each line: the fallback while the line parser is not loaded. */
const linesOf = (text: string): NewRow[] =>
  text
    .split('\n')
    .filter(line => line.trim())
    .map(type => ({ type: type.trim(), amount: '' }))

/** Around a form that adds: sends without a reload, and keeps what was typed until it is safe. */
class AddItem extends HTMLElement {
  private isSending = false

  connectedCallback(): void {
    this.addEventListener('submit', event => {
      event.preventDefault()
      void this.send()
    })
    this.field.addEventListener('keydown', this.sendByKey)
    this.addEventListener('click', this.takeAlong)
  }

  private get form(): HTMLFormElement {
    return get(this, 'form')
  }

  private get sendButton(): HTMLButtonElement {
    return get(this, '.send')
  }

  private get field(): HTMLTextAreaElement {
    return get(this, 'textarea')
  }

  /** The link to the detailed form takes the typed text along. */
  private readonly takeAlong = ({ target }: Event): void => {
    const link = (target as Element).closest<HTMLAnchorElement>('.fields a')
    const text = this.field.value
    if (!link || !text) return
    const url = new URL(link.href)
    url.searchParams.set('entry', text)
    link.href = url.href
  }

  /** Enter sends, and Shift+Enter begins a new line. */
  private readonly sendByKey = (event: KeyboardEvent): void => {
    const { key, repeat } = event
    if (key !== 'Enter' || isComposing(event) || event.shiftKey || event.altKey || event.ctrlKey || event.metaKey)
      return
    event.preventDefault()
    if (!repeat) void this.send()
  }

  private async send(): Promise<void> {
    if (this.isSending) return
    const list = document.querySelector('item-list')
    if (!list) return
    if (!outbox.hasRoom()) return this.showState(say('list.js.tooMany'), true)
    const { csrf_token: _, operation: __, ...fields } = fieldsOf(this.form)
    const { entry: text = '' } = fields
    if (!text.trim()) return this.showError(say('field.required'))
    const rows = this.querySelector('quick-hints')?.rows ?? linesOf(text)
    const entry = newEntry({ ...list.origin, action: '', fields, name: linesOf(text)[0]?.type ?? '', rows })
    this.setSending(true)
    const slow = setTimeout(() => this.showState(say('list.js.adding')), slowMs)
    const goOn = () => {
      clearTimeout(slow)
      this.setSending(false)
    }
    let isSafe = false
    const settled = await outbox.enqueue(entry, () => {
      // The outbox has the entry, so the field is free for the next one.
      isSafe = true
      goOn()
      this.empty()
      list.changes.reportWaiting(entry)
    })
    if (!isSafe) goOn()
    const error = settled?.outcome && settled.refusal === undefined && findTextError(settled.outcome)
    if (error) {
      this.showState('')
      return this.showError(error)
    }
    if (!isSafe) this.empty()
    if (settled) this.report(list, settled)
    await list.refresh(true)
  }

  private empty(): void {
    this.showError('')
    this.showState('')
    this.form.reset()
    this.field.focus()
    this.dispatchEvent(new CustomEvent('item-added', { bubbles: true }))
  }

  private report(list: ItemList, entry: Entry): void {
    const { changes } = list
    list.noteOwn(entry)
    if (entry.refusal !== undefined) {
      changes.reportNotice(entry)
      return
    }
    const { message, action: offer } = (entry.outcome?.json ?? {}) as { message?: string; action?: Offer }
    toast(
      String(message),
      'success',
      versionOf(entry) === undefined ? undefined : () => changes.undo(entry),
      offer && { text: offer.text, act: () => changes.acceptOffer(entry, offer, entry.name) }
    )
  }

  private setSending(isSending: boolean): void {
    this.isSending = isSending
    this.sendButton.setAttribute('aria-disabled', String(isSending))
    this.field.readOnly = isSending
  }

  private showState(text: string, isWrong = false): void {
    get(this, '.state').replaceChildren(...(text ? [make('p', isWrong ? 'wrong' : '', text)] : []))
  }

  /** Shows an error at the field; an empty text removes it. */
  private showError(text: string): void {
    this.querySelector('.summary')?.remove()
    get(this, '#e-entry').textContent = text
    for (const [name, value] of Object.entries({ 'aria-invalid': 'true', 'aria-describedby': 'e-entry' })) {
      if (text) this.field.setAttribute(name, value)
      else this.field.removeAttribute(name)
    }
    if (text) this.field.focus()
  }
}

customElements.define('add-item', AddItem)
