import type { PreviewResponse } from '../../../src/lists/items/preview-format.ts'
import { findNoteError, type QuickEntryParseResult } from '../../../src/lists/quick-entry/entries.ts'
import type { ParsedLine } from '../../../src/lists/quick-entry/line.ts'
import { isPriceForEachDoubtful } from '../../../src/lists/quick-entry/price-doubts.ts'
import { changeServings, findServings } from '../../../src/lists/quick-entry/servings.ts'
import { mayBeTable } from '../../../src/lists/quick-entry/table-hint.ts'
import { LINE_BREAK } from '../../../src/lists/quick-entry/text-lines.ts'
import { foldCaseAndAccents } from '../../../src/shared/text.ts'
import type { EnteredNameAndAmount } from '../../outbox/entry.ts'
import { createElement, parseHtmlPage, querySelectorOrThrow, setElementTextIfChanged } from '../../shared/dom.ts'
import { getPageLanguage, t } from '../../shared/texts.ts'
import { findItemRowElements } from '../list/item-rows.ts'
import { isShownAtEntryField, onEntryErrorChange } from './entry-error.ts'
import { applyKnownNames, readEntryText, toOptimisticRows } from './entry-reading.ts'
import { knownToAccount } from './known-to-account.ts'
import { applyChoices } from './preview-choices.ts'
import { type OffPageItems, type PreviewItem, toPreviewItems } from './preview-items.ts'
import { fetchPreview, toChosenItemFields } from './preview-request.ts'
import { createErrorRows, createPreviewRows, findDoubtLine } from './preview-rows.ts'
import { findCurrencyError, formatTotalOfLines } from './price-preview.ts'

const DEBOUNCE_MS = 400

/** What Add does with the previewed text. Without `error` and `fields`, the text is sent as it is. */
interface PreviewSubmission {
  error?: string
  fields?: { entry: string; chosen: string }
  rows?: EnteredNameAndAmount[]
}

const splitLines = (text: string): string[] => text.split(LINE_BREAK)

export function needsPreview(text: string): boolean {
  if (splitLines(text.trim()).length > 1 || mayBeTable(text)) return true
  const parsed = readEntryText(text)
  return parsed.ok && parsed.doubts.length > 0 && parsed.entries.some(isPriceForEachDoubtful)
}

/**
 * Shows the items of several lines, a table or a line with a doubtful price in the quick-entry field, each with a
 * checkbox. Lines are read here, and again once the server has sent the account's shops; a table is read by the server.
 * To open a text in the preview, put it into the field and dispatch `input`.
 */
class EntryPreview extends HTMLElement {
  private readonly status = createElement('p', 'hint')
  private readonly toggleButton = Object.assign(createElement('button', 'second'), { name: 'toggle' })
  private readonly addButton = createElement('button', 'wide')
  private readonly content = createElement('div')
  private shownHtml = ''

  private items: PreviewItem[] = []
  private readonly uncheckedKeys = new Set<string>()
  /** @see applyChoices */
  private readonly chosenByKey = new Map<string, string>()
  /** @see ScaledRecipe */
  private originals = ''
  /** The user's choices in the column chooser, as its field `columns` holds them. */
  private columns = ''
  private offPage: OffPageItems = { listed: [], remembered: [] }
  /** The server's reading of the current text. */
  private table: PreviewResponse['table']
  private isWaiting = false
  private timer?: number
  private requestId = 0

  connectedCallback(): void {
    this.status.setAttribute('role', 'status')
    this.addButton.setAttribute('form', 'quick')
    this.field.addEventListener('input', this.onInput)
    document.addEventListener('item-added', this.onInput)
    document.addEventListener('items-changed', () => this.isOpen && this.render())
    onEntryErrorChange(() => this.isOpen && this.render())
    addEventListener('online', () => this.isOpen && this.askServer())
    this.addEventListener('click', this.onClick)
    this.addEventListener('change', this.onChange)
    this.addEventListener('keydown', this.onKeyDown)
    this.onInput()
  }

  get submission(): PreviewSubmission | undefined {
    if (!this.isOpen) return undefined
    const { items, checkedEntries } = this
    const hasChoices = this.columns !== '' || this.chosenByKey.size > 0
    if (items.length === 0) {
      // Sending the whole text would discard the user's choices.
      const reason = this.firstError ?? (this.isWaiting && t('preview.js.reading'))
      return reason && (this.uncheckedKeys.size > 0 || hasChoices) ? { error: reason } : {}
    }
    const rows = toOptimisticRows(checkedEntries)
    if (rows.length === items.length && !hasChoices) return { rows }
    // A heading that became a note may not fit.
    const noteError = checkedEntries.map(({ note }) => findNoteError(note)).find(Boolean)
    if (noteError) return { error: `${t('file.column.note')}: ${t(noteError.key, noteError.params)}` }
    const error = rows.length === 0 ? t('preview.js.nothing') : findCurrencyError(checkedEntries)
    return error ? { error } : { rows, fields: toChosenItemFields(checkedEntries) }
  }

  private get field(): HTMLTextAreaElement {
    return querySelectorOrThrow(document, '#quick textarea')
  }

  private get isOpen(): boolean {
    return this.content.isConnected
  }

  private get checkedEntries(): ParsedLine[] {
    return this.items.filter(({ key }) => !this.uncheckedKeys.has(key)).map(({ entry }) => entry)
  }

  private get firstError(): string | undefined {
    const parsed = this.read()
    const [first] = parsed?.ok === false ? parsed.errors : []
    return parsed && first && t('quick.inLine', { line: first.line, problem: this.translateRemarks(parsed)[0] })
  }

  private readonly onInput = (): void => {
    const { field, isOpen } = this
    clearTimeout(this.timer)
    this.requestId += 1
    this.table = undefined
    if (!mayBeTable(field.value)) this.columns = ''
    if (field.classList.toggle('previewed', needsPreview(field.value))) {
      this.isWaiting = true
      this.timer = setTimeout(() => void this.askServer(), isOpen ? DEBOUNCE_MS : 0)
      if (!isOpen) this.open()
      this.render()
    } else {
      this.uncheckedKeys.clear()
      this.chosenByKey.clear()
      this.originals = ''
      this.replaceChildren()
    }
  }

  private open(): void {
    const header = createElement('header')
    const heading = Object.assign(createElement('h2', '', t('preview.js.heading')), { tabIndex: -1 })
    header.append(heading, this.toggleButton, this.status)
    const sheet = createElement('section', 'sheet')
    sheet.append(header, this.content, this.addButton)
    this.append(sheet)
    // The field stays in sight while the list is scrolled, but the preview does not.
    header.scrollIntoView({ block: 'nearest' })
  }

  /** @param columnChoice the value of the column chooser's button that was pressed */
  private async askServer(columnChoice = ''): Promise<void> {
    const ownRequestId = ++this.requestId
    const fields = { entry: this.field.value, columns: this.columns, do: columnChoice }
    const response = await fetchPreview(this.getAttribute('src') ?? '', fields)
    if (ownRequestId !== this.requestId) return
    this.isWaiting = false
    if (response) {
      const { shops, listed, remembered, priceBases, table } = response
      knownToAccount.shops = shops
      knownToAccount.priceBases = priceBases
      for (const { name } of [...listed, ...remembered]) knownToAccount.names.add(foldCaseAndAccents(name))
      const withoutRow = listed.filter(({ id }) => findItemRowElements(document, String(id)).length === 0)
      this.offPage = { listed: withoutRow, remembered }
      this.table = table
      this.columns = table?.columns ?? ''
    }
    this.render()
    // The list's earlier choice may have settled the price of a single line, which then gets its hints back.
    if (!needsPreview(this.field.value)) this.field.dispatchEvent(new Event('input'))
    if (columnChoice && !response) setElementTextIfChanged(this.status, t('preview.js.noColumns'))
  }

  /** Returns undefined for a table that the server has not read. */
  private read(): QuickEntryParseResult | undefined {
    const text = this.field.value
    return mayBeTable(text) ? this.table && applyKnownNames(this.table.parsed) : readEntryText(text)
  }

  private render(): void {
    const parsed = this.read()
    const entries = parsed?.ok && applyChoices(parsed, this.chosenByKey).reading.entries
    this.items = entries ? toPreviewItems(entries, this.offPage) : []
    this.replaceContent(parsed ? this.createContent(parsed) : [])
    this.showSelection()
  }

  /** Returns the explanation of each doubt or error. */
  private translateRemarks(parsed: QuickEntryParseResult): string[] {
    const remarks = parsed.ok ? parsed.doubts.map(({ why }) => why) : parsed.errors.map(({ error }) => error)
    return this.table?.messages ?? remarks.map(({ key, params }) => t(key, params))
  }

  private createContent(parsed: QuickEntryParseResult): Element[] {
    const messages = this.translateRemarks(parsed)
    const chooser = this.table ? Array.from(parseHtmlPage(this.table.chooserHtml).body.children) : []
    const list = createElement('ul', 'choices')
    list.setAttribute('role', 'list')
    if (!parsed.ok) {
      list.append(...createErrorRows(parsed.errors, messages, splitLines(this.field.value)))
      return [...chooser, list]
    }
    const { reading, choices } = applyChoices(parsed, this.chosenByKey)
    list.append(...createPreviewRows(reading, this.items, messages, findServings(this.field.value), choices))
    const generalDoubts = parsed.doubts.flatMap((doubt, index) =>
      findDoubtLine(doubt) === undefined ? createElement('p', 'note', messages[index]) : []
    )
    return [...generalDoubts, ...chooser, list]
  }

  /** Leaves unchanged content alone, or a tap in progress would be lost, and otherwise keeps the focus in place. */
  private replaceContent(elements: readonly Element[]): void {
    const html = elements.map(element => element.outerHTML).join('')
    if (html === this.shownHtml) return
    this.shownHtml = html
    const findControls = () => Array.from(this.content.querySelectorAll<HTMLElement>('input, button, summary'))
    const focusIndex = findControls().indexOf(document.activeElement as HTMLElement)
    this.content.replaceChildren(...elements)
    findControls()[focusIndex]?.focus({ preventScroll: true })
  }

  private showSelection(): void {
    const { items, checkedEntries } = this
    const count = checkedEntries.length
    for (const box of this.querySelectorAll('input')) box.checked = !this.uncheckedKeys.has(box.value)
    this.toggleButton.hidden = items.length < 2
    this.addButton.hidden = count === 0
    setElementTextIfChanged(this.toggleButton, t(count < items.length ? 'preview.js.all' : 'preview.js.none'))
    setElementTextIfChanged(this.addButton, t('preview.js.add', { count }))
    const summary = this.summarize().filter(part => part && !isShownAtEntryField(part))
    setElementTextIfChanged(this.status, summary.join(' · '))
  }

  private summarize(): string[] {
    const { items, checkedEntries } = this
    if (!this.content.hasChildNodes()) return [t(this.isWaiting ? 'preview.js.reading' : 'preview.js.later')]
    const remarkCount = this.querySelectorAll('.note').length
    return [
      this.querySelector('.servings bdi')?.textContent ?? '',
      items.length > 0 ? t('list.js.lines', { count: checkedEntries.length }) : '',
      findCurrencyError(checkedEntries) ?? formatTotalOfLines(checkedEntries),
      remarkCount > 0 ? t('preview.js.doubts', { count: remarkCount }) : ''
    ]
  }

  private readonly onChange = ({ target }: Event): void => {
    const { checked, value } = target as HTMLInputElement
    if (checked) this.uncheckedKeys.delete(value)
    else this.uncheckedKeys.add(value)
    this.showSelection()
  }

  private readonly onKeyDown = (event: KeyboardEvent): void => {
    if (event.key !== 'Enter' || !(event.target instanceof HTMLInputElement)) return
    event.preventDefault()
    this.addButton.click()
  }

  private readonly onClick = ({ target }: Event): void => {
    const button = (target as Element).closest('button')
    if (button?.name === 'toggle') this.toggleAll()
    else if (button?.name === 'choice') this.toggleChoice(button.dataset.key ?? '', button.value)
    else if (button?.name === 'servings') this.scaleTo(Number(button.value))
    else if (button?.name === 'do') {
      // The button will be hidden in its closed column.
      button.closest('details')?.querySelector('summary')?.focus()
      void this.askServer(button.value)
    }
  }

  private toggleAll(): void {
    if (this.checkedEntries.length < this.items.length) this.uncheckedKeys.clear()
    else for (const { key } of this.items) this.uncheckedKeys.add(key)
    this.showSelection()
  }

  private scaleTo(servings: number): void {
    const { field, items, originals, uncheckedKeys } = this
    const scaled = changeServings({ text: field.value, originals }, servings, getPageLanguage())
    if (!scaled) return
    // A name changes with a measure in it, such as `water (240 ml)`, so the checkboxes are kept by position.
    const wasUnchecked = items.map(({ key }) => uncheckedKeys.delete(key))
    this.originals = scaled.originals
    field.value = scaled.text
    field.dispatchEvent(new Event('input'))
    for (const [index, { key }] of this.items.entries()) if (wasUnchecked[index]) uncheckedKeys.add(key)
    this.showSelection()
  }

  private toggleChoice(key: string, option: string): void {
    if (this.chosenByKey.get(key) === option) this.chosenByKey.delete(key)
    else this.chosenByKey.set(key, option)
    this.render()
  }
}

declare global {
  interface HTMLElementTagNameMap {
    'entry-preview': EntryPreview
  }
}
customElements.define('entry-preview', EntryPreview)
