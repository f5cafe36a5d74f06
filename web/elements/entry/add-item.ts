import {
  createOutboxEntry,
  type EnteredNameAndAmount,
  findQuickEntryFieldError,
  type OutboxEntry
} from '../../outbox/entry.ts'
import { pageOutbox } from '../../outbox/page-outbox.ts'
import { readFormElementValues } from '../../shared/account.ts'
import { createElement, querySelectorOrThrow } from '../../shared/dom.ts'
import { isImeComposing } from '../../shared/ime-composition.ts'
import { t } from '../../shared/texts.ts'
import { readViewedShop } from '../list/viewed-shop.ts'
import { discardInitialDraft } from './draft.ts'

/** After this long, the form shows that it is still sending. */
const SLOW_NOTICE_AFTER_MS = 400

/** Returns one row for each line: the fallback while the line parser is not loaded. */
const splitIntoRows = (text: string): EnteredNameAndAmount[] =>
  text
    .split('\n')
    .filter(line => line.trim())
    .map(type => ({ type: type.trim(), amount: '' }))

/**
 * Wraps the quick-entry form, and submits it without a reload. The field is free for the next item at once, and stays
 * editable, because a phone closes its keyboard for a read-only field.
 */
class AddItem extends HTMLElement {
  /** The additions that are in their first attempt. */
  private readonly sending = new Set<OutboxEntry>()
  /** The text that the field's error is about. */
  private rejectedText = ''

  connectedCallback(): void {
    this.addEventListener('submit', event => {
      event.preventDefault()
      void this.send()
    })
    this.field.addEventListener('keydown', this.onKeyDown)
    this.rejectedText = this.field.defaultValue
    this.field.addEventListener('input', this.removeOutdatedError)
    document.addEventListener('click', this.copyTextToLink)
    // Only this script submits the preview's checkboxes.
    document.querySelector('entry-preview')?.removeAttribute('hidden')
  }

  private get form(): HTMLFormElement {
    return querySelectorOrThrow(this, 'form')
  }

  private get field(): HTMLTextAreaElement {
    return querySelectorOrThrow(this, 'textarea')
  }

  /** Passes the text of the field to the detailed form when its link is clicked. */
  private readonly copyTextToLink = ({ target }: Event): void => {
    const link = (target as Element).closest<HTMLAnchorElement>('.fields a')
    const text = this.field.value
    if (!link || !text) return
    const url = new URL(link.href)
    url.searchParams.set('entry', text)
    link.href = url.href
  }

  /** An error stays while the user writes further lines, and goes once its own text is changed. */
  private readonly removeOutdatedError = (): void => {
    const { field, rejectedText } = this
    if (field.hasAttribute('aria-invalid') && !`${field.value}\n`.startsWith(`${rejectedText}\n`)) this.showError('')
  }

  /** Enter sends, and Shift+Enter begins a new line. */
  private readonly onKeyDown = (event: KeyboardEvent): void => {
    const { key, repeat } = event
    if (key !== 'Enter' || isImeComposing(event) || event.shiftKey || event.altKey || event.ctrlKey || event.metaKey)
      return
    event.preventDefault()
    if (!repeat) void this.send()
  }

  private async send(): Promise<void> {
    const list = document.querySelector('item-list')
    if (!list || this.querySelector('recipe-link')?.readLoneLink?.()) return
    if (!pageOutbox.hasCapacity()) return this.showState(t('list.js.tooMany'), true)
    const preview = document.querySelector('entry-preview')?.submission
    if (preview?.error) return this.showError(preview.error)
    const { csrf_token: _, operation: __, ...fields } = readFormElementValues(this.form)
    // The form of a cached page is that of the whole list.
    const vista = readViewedShop()
    Object.assign(fields, preview?.fields, vista !== undefined && { loja: '', vista })
    const { entry: text = '' } = fields
    // A double tap finds the field empty.
    if (!text.trim()) return this.sending.size > 0 ? undefined : this.showError(t('field.required'))
    const rows = (preview ?? this.querySelector('quick-hints'))?.rows ?? splitIntoRows(text)
    const entry = createOutboxEntry({
      ...list.entryTarget,
      action: '',
      fields,
      name: preview?.name || ((preview?.rows ?? splitIntoRows(text))[0]?.type ?? ''),
      rows
    })
    this.resetForm()
    this.sending.add(entry)
    const slowTimer = setTimeout(() => this.showState(t('list.js.adding')), SLOW_NOTICE_AFTER_MS)
    const finishSending = () => {
      clearTimeout(slowTimer)
      if (this.sending.delete(entry) && this.sending.size === 0) this.showState('')
    }
    const settled = await list.changes.enqueue(entry, finishSending)
    finishSending()
    const error = settled?.outcome && settled.refusal === undefined && findQuickEntryFieldError(settled.outcome)
    if (error) return this.restoreText(text, error)
    if (settled?.refusal !== undefined) list.changes.reportNotice(settled)
    else if (settled) list.changes.reportOutcome(settled, String(settled.outcome?.json.message), 'success')
    await list.refresh(true)
  }

  private resetForm(): void {
    this.showError('')
    this.showState('')
    discardInitialDraft(this.field)
    this.form.reset()
    this.field.focus({ preventScroll: true })
    this.dispatchEvent(new CustomEvent('item-added', { bubbles: true }))
  }

  /** Puts a rejected text back, above whatever the user has typed since. */
  private restoreText(text: string, error: string): void {
    const { field } = this
    field.value = field.value ? `${text}\n${field.value}` : text
    field.dispatchEvent(new Event('input'))
    this.showError(error, text)
  }

  private showState(text: string, isError = false): void {
    querySelectorOrThrow(this, '.state').replaceChildren(
      ...(text ? [createElement('p', isError ? 'wrong' : '', text)] : [])
    )
  }

  /** Shows an error at the field; an empty text removes it. */
  private showError(text: string, rejectedText = this.field.value): void {
    this.rejectedText = rejectedText
    this.querySelector('.summary')?.remove()
    const error = querySelectorOrThrow(this, '#e-entry')
    // The field usually has the focus already, so its new description would not be read out.
    error.setAttribute('role', 'alert')
    error.textContent = text
    for (const [name, value] of Object.entries({ 'aria-invalid': 'true', 'aria-describedby': 'e-entry' })) {
      if (text) this.field.setAttribute(name, value)
      else this.field.removeAttribute(name)
    }
    if (text) this.field.focus()
  }
}

customElements.define('add-item', AddItem)
