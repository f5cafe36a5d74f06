import type { OpenedRecipe } from '../../../src/model/recipes/recipe.ts'
import type { FieldError } from '../../../src/shared/field-error.ts'
import { foldCaseAndAccents } from '../../../src/shared/text.ts'
import type { QuickEntryParseResult } from '../../../src/text/entries.ts'
import { isPriceForEachDoubtful } from '../../../src/text/items/price-doubts.ts'
import type { LineRemark, OutlineLine } from '../../../src/text/markup/remarks.ts'
import { LINE_BREAK } from '../../../src/text/markup/text-lines.ts'
import type { PreviewResponse } from '../../../src/text/preview-format.ts'
import { splitOutline } from '../../../src/text/preview-outline.ts'
import { describeMethod, isInMethod, readMethod } from '../../../src/text/recipes/method.ts'
import { stripMarkup } from '../../../src/text/strip-markup.ts'
import { mayBePastedTable } from '../../../src/text/table-hint.ts'
import { createElement, parseHtmlPage, querySelectorOrThrow, setElementTextIfChanged } from '../../shared/dom.ts'
import { getInputLanguage, t } from '../../shared/texts.ts'
import { findItemRowElements } from '../list/item-rows.ts'
import { isShownAtEntryField, onEntryErrorChange } from './entry-error.ts'
import { applyKnownNames, readEntryText } from './entry-reading.ts'
import { knownToAccount } from './known-to-account.ts'
import { applyChoices, type Choice, TITLE_KEY } from './preview-choices.ts'
import { loadCachedCupboard, updateCupboard } from './preview-cupboard.ts'
import { type OffPageItems, type PreviewEntry, type PreviewItem, toPreviewItems, withKeys } from './preview-items.ts'
import { confirmRecipe, isOpenedLine, type PreviewRecipe, PreviewRecipes } from './preview-recipes.ts'
import { fetchPreview } from './preview-request.ts'
import { createErrorRows, createLeftOutLine, createPreviewRows, createUserText, findDoubtLine } from './preview-rows.ts'
import { type PreviewSubmission, toSubmission, toUnchangedSubmission } from './preview-submission.ts'
import { findCurrencyError, formatTotalOfLines } from './price-preview.ts'
import { createKeepControls, createOwnDishButton, createRecipeRows } from './recipe-controls.ts'
import { takeOffRecipe } from './take-off.ts'

const DEBOUNCE_MS = 400

type Reading = QuickEntryParseResult & { ok: true }

const EMPTY_READING: Reading = {
  ok: true,
  entries: [],
  texts: [],
  alternatives: [],
  doubts: [],
  outline: [],
  ignored: []
}

const splitLines = (text: string): string[] => text.split(LINE_BREAK)

export function needsPreview(text: string): boolean {
  if (splitLines(text.trim()).length > 1 || mayBePastedTable(text, getInputLanguage())) return true
  const parsed = readEntryText(text)
  return parsed.ok && parsed.doubts.length > 0 && parsed.entries.some(isPriceForEachDoubtful)
}

/**
 * Shows the items of several lines, a table or a line with a doubtful price in the quick-entry field, each with a
 * checkbox. Lines are read here, and again once the server has sent the account's shops; a table is read by the server.
 * To open a text in the preview, put it into the field and dispatch `input`. A recipe opens with `openRecipe`.
 */
class EntryPreview extends HTMLElement {
  private readonly status = createElement('span')
  /** Tells screen readers of the servings, which others see beside their buttons. */
  private readonly servingsStatus = createElement('span', 'unseen')
  private readonly toggleButton = Object.assign(createElement('button', 'second'), { name: 'toggle' })
  private readonly addButton = createElement('button', 'wide')
  private readonly uncheckedNames = createUserText('')
  private readonly uncheckedLine = createElement('p', 'hint without')
  private readonly footer = createElement('div', 'pinned')
  private readonly content = createElement('div')
  private shownHtml = ''

  private items: PreviewItem[] = []
  private readonly uncheckedKeys = new Set<string>()
  /** @see applyChoices */
  private readonly chosenByKey = new Map<string, string>()
  private readonly recipes = new PreviewRecipes()
  /** The reading behind `items`, with the recipes' original amounts. */
  private unscaled = EMPTY_READING
  /** The user's choices in the column chooser, as its field `columns` holds them. */
  private columns = ''
  private offPage: OffPageItems = { listed: [], remembered: [] }
  /** The server's reading of the current text. */
  private table: PreviewResponse['table']
  private isWaiting = false
  private hasRequestFailed = false
  private timer?: number
  private requestId = 0

  connectedCallback(): void {
    this.addButton.setAttribute('form', 'quick')
    this.uncheckedLine.replaceChildren(`${t('recipe.without')} `, this.uncheckedNames)
    this.footer.append(this.uncheckedLine, this.addButton)
    this.field.addEventListener('input', this.onInput)
    document.addEventListener('item-added', () => {
      this.recipes.clear()
      this.onInput()
    })
    document.addEventListener('items-changed', () => this.isOpen && this.render())
    onEntryErrorChange(() => this.isOpen && this.render())
    addEventListener('online', () => this.isOpen && this.askServer())
    this.addEventListener('click', this.onClick)
    this.addEventListener('input', this.onChange)
    this.addEventListener('keydown', this.onKeyDown)
    this.onInput()
  }

  /** Shows a recipe below the items of the field's text. */
  openRecipe(recipe: OpenedRecipe, takesFocus = true): void {
    this.recipes.open(recipe)
    this.onInput()
    // The field would open a phone's keyboard over the preview.
    if (takesFocus) this.querySelector('h2')?.focus({ preventScroll: true })
    this.querySelector('header')?.scrollIntoView({ block: 'nearest' })
  }

  get submission(): PreviewSubmission | undefined {
    if (!this.isOpen) return undefined
    const { items, checkedEntries, recipes, field } = this
    const hasChoices = this.columns !== '' || this.chosenByKey.size > 0 || recipes.shown.length > 0
    if (!this.read()?.ok) {
      // Sending the whole text would discard the user's choices.
      const reason = this.firstError ?? ((this.isWaiting || recipes.hasOpened) && t('preview.js.reading'))
      return reason && (this.uncheckedKeys.size > 0 || hasChoices) ? { error: reason } : {}
    }
    if (checkedEntries.length === items.length && !hasChoices)
      return toUnchangedSubmission(checkedEntries, field.value, this.isWaiting || this.hasRequestFailed)
    const isChecked = (index: number) => !this.uncheckedKeys.has(items[index]?.entry.key ?? '')
    const confirmations = recipes.shown.map(recipe =>
      confirmRecipe(
        recipe,
        field.value,
        this.unscaled,
        checkedEntries,
        isChecked,
        recipes.listCupboardChoices(recipe, items, this.uncheckedKeys)
      )
    )
    return toSubmission(checkedEntries, confirmations)
  }

  private get field(): HTMLTextAreaElement {
    return querySelectorOrThrow(document, '#quick textarea')
  }

  private get isOpen(): boolean {
    return this.content.isConnected
  }

  private get checkedEntries(): PreviewEntry[] {
    return this.items.map(({ entry }) => entry).filter(({ key }) => !this.uncheckedKeys.has(key))
  }

  private get firstError(): string | undefined {
    const parsed = this.read()
    const [first] = parsed?.ok === false ? parsed.errors : []
    return first && t('quick.inLine', { line: first.line, problem: this.translateRemarks([first.error])[0] })
  }

  private readonly onInput = (): void => {
    const { field, isOpen } = this
    clearTimeout(this.timer)
    this.requestId += 1
    this.table = undefined
    if (!mayBePastedTable(field.value, getInputLanguage())) this.columns = ''
    if (field.classList.toggle('previewed', needsPreview(field.value)) || this.recipes.hasOpened) {
      this.isWaiting = true
      this.timer = setTimeout(() => void this.askServer(), isOpen ? DEBOUNCE_MS : 0)
      if (!isOpen) this.open()
      this.render()
    } else {
      this.uncheckedKeys.clear()
      this.chosenByKey.clear()
      this.recipes.clear()
      this.replaceContent([])
      this.replaceChildren()
      document.body.classList.remove('previewing')
    }
  }

  private open(): void {
    const header = createElement('header')
    const heading = Object.assign(createElement('h2', '', t('preview.js.heading')), { tabIndex: -1 })
    const summary = createElement('p', 'hint')
    summary.setAttribute('role', 'status')
    summary.append(this.servingsStatus, this.status)
    header.append(heading, this.toggleButton, summary)
    const sheet = createElement('section', 'sheet')
    sheet.append(header, this.content, this.footer)
    this.append(sheet)
    void loadCachedCupboard().then(() => this.isOpen && this.render())
    // The field stays in sight while the list is scrolled, but the preview does not.
    header.scrollIntoView({ block: 'nearest' })
  }

  /** @param columnChoice the value of the column chooser's button that was pressed */
  private async askServer(columnChoice = ''): Promise<void> {
    const ownRequestId = ++this.requestId
    const names = this.unscaled.entries.flatMap(({ name, line }) => (isOpenedLine(line) ? name : [])).join('\n')
    const titled = this.chosenByKey.get(TITLE_KEY) ?? ''
    const fields = { entry: this.field.value, columns: this.columns, do: columnChoice, titled, ...(names && { names }) }
    const response = await fetchPreview(this.getAttribute('src') ?? '', fields)
    if (ownRequestId !== this.requestId) return
    this.isWaiting = false
    this.hasRequestFailed = !response
    if (response) {
      const { shops, listed, remembered, priceBases, cupboard, table } = response
      updateCupboard(cupboard)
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
    if (!needsPreview(this.field.value) && !this.recipes.hasOpened) this.field.dispatchEvent(new Event('input'))
    if (columnChoice && !response) setElementTextIfChanged(this.status, t('preview.js.noColumns'))
  }

  /** Returns undefined for a table that the server has not read. */
  private read(): QuickEntryParseResult | undefined {
    const text = this.field.value
    if (text.trim() === '') return EMPTY_READING
    return mayBePastedTable(text, getInputLanguage())
      ? this.table && applyKnownNames(this.table.parsed)
      : readEntryText(text, this.chosenByKey.has(TITLE_KEY))
  }

  private render(): void {
    const { recipes } = this
    const parsed = this.read()
    const { reading, choices } = applyChoices(recipes.appendTo(parsed?.ok ? parsed : EMPTY_READING), this.chosenByKey)
    this.unscaled = reading
    const entries = withKeys(reading.entries, isOpenedLine)
    recipes.applyStartStates(entries, this.uncheckedKeys)
    this.items = toPreviewItems(
      entries.map(entry => recipes.toIngredient(entry)),
      this.uncheckedKeys,
      this.offPage
    )
    const doubts = [...reading.doubts, ...recipes.listDoubts(entries)]
    const isEmpty = !parsed && !recipes.hasOpened
    this.replaceContent(isEmpty ? [] : this.createContent(parsed, { ...reading, doubts }, choices))
    this.showSelection()
  }

  /** Returns the explanation of each doubt or error. Those of a table come first, and the server has translated them. */
  private translateRemarks(remarks: readonly FieldError[], isOfText = true): string[] {
    const translated = (isOfText && this.table?.messages) || []
    return remarks.map(({ key, params }, index) => translated[index] ?? t(key, params))
  }

  private createContent(
    parsed: QuickEntryParseResult | undefined,
    reading: Reading,
    choices: ReadonlyMap<LineRemark, Choice>
  ): Element[] {
    const { shown } = this.recipes
    const chooser = this.table ? Array.from(parseHtmlPage(this.table.chooserHtml).body.children) : []
    const list = createElement('ul', 'choices')
    list.setAttribute('role', 'list')
    if (parsed?.ok === false) {
      const problems = this.translateRemarks(parsed.errors.map(({ error }) => error))
      list.append(...createErrorRows(parsed.errors, problems, splitLines(this.field.value)))
    }
    const messages = this.translateRemarks(
      reading.doubts.map(({ why }) => why),
      parsed?.ok
    )
    const { headings, leftOut } = splitOutline(reading, shown)
    // A line with a doubt has a row.
    const hasRow = ({ line, text }: OutlineLine) =>
      reading.doubts.some(doubt => doubt.line === line && doubt.text === text)
    const isKept = (line: OutlineLine) => shown.some(recipe => recipe.settings.keeps && isInMethod(line, recipe))
    const leftOutTexts = leftOut.flatMap(line => (hasRow(line) || isKept(line) ? [] : line.text))
    list.append(...createPreviewRows(reading, headings, this.items, messages, shown.flatMap(createRecipeRows), choices))
    const generalDoubts = reading.doubts.flatMap((doubt, index) =>
      findDoubtLine(doubt) === undefined ? createElement('p', 'note', messages[index]) : []
    )
    const mayBeDish = shown.length === 0 && this.items.length > 1 && !this.table?.chooserHtml
    return [
      ...generalDoubts,
      ...chooser,
      list,
      ...(leftOutTexts.length > 0 ? [createLeftOutLine(leftOutTexts)] : []),
      ...(mayBeDish ? [createOwnDishButton()] : this.createKeepControls())
    ]
  }

  private createKeepControls(): Element[] {
    const { shown } = this.recipes
    const dropsMethods = shown.some(({ method }) => method) && this.submission?.dropsMethods
    return shown.flatMap((recipe, index) => {
      const method = recipe.method && readMethod(stripMarkup(this.field.value).text, recipe, getInputLanguage())
      const remark = method && describeMethod(method, !dropsMethods)
      return createKeepControls(recipe, index, remark ? t(remark.key, remark.params) : '')
    })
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
    for (const box of this.querySelectorAll<HTMLInputElement>('li input'))
      box.checked = !this.uncheckedKeys.has(box.value)
    this.toggleButton.hidden = items.length < 2
    this.footer.hidden = !document.body.classList.toggle('previewing', count > 0)
    const names = items.flatMap(({ entry }) => (entry.dish && this.uncheckedKeys.has(entry.key) ? entry.name : []))
    this.uncheckedLine.hidden = names.length === 0
    setElementTextIfChanged(this.uncheckedNames, [...new Set(names)].join(', '))
    setElementTextIfChanged(this.toggleButton, t(count < items.length ? 'preview.js.all' : 'preview.js.none'))
    setElementTextIfChanged(this.addButton, t('preview.js.add', { count }))
    const summary = this.summarize().filter(part => part && !isShownAtEntryField(part))
    setElementTextIfChanged(this.status, summary.join(' · '))
    const servings = Array.from(this.querySelectorAll('.servings .count'), ({ textContent }) => `${textContent} · `)
    setElementTextIfChanged(this.servingsStatus, servings.join(''))
  }

  private summarize(): string[] {
    const { items, checkedEntries } = this
    if (!this.content.hasChildNodes()) return [t(this.isWaiting ? 'preview.js.reading' : 'preview.js.later')]
    const remarkCount = this.querySelectorAll('.note').length
    return [
      items.length > 0 ? t('list.js.lines', { count: checkedEntries.length }) : '',
      findCurrencyError(checkedEntries) ?? formatTotalOfLines(checkedEntries),
      remarkCount > 0 ? t('preview.js.doubts', { count: remarkCount }) : ''
    ]
  }

  private findRecipe({ dataset }: HTMLElement): PreviewRecipe | undefined {
    return this.recipes.shown.find(({ key }) => key === dataset.key)
  }

  private readonly onChange = ({ target }: Event): void => {
    const input = target as HTMLInputElement
    const { checked, value, name } = input
    const settings = this.findRecipe(input)?.settings
    if (settings) Object.assign(settings, name === 'keep' ? { keeps: checked } : { name: value })
    else if (checked) this.uncheckedKeys.delete(value)
    else this.uncheckedKeys.add(value)
    this.render()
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
    else if (button?.name === 'servings') {
      Object.assign(this.findRecipe(button)?.settings ?? {}, { chosenServings: Number(button.value) })
      this.render()
    } else if (button?.name === 'dish') {
      this.recipes.isOwnDish = true
      this.render()
      this.querySelector<HTMLElement>('[name="title"]')?.focus()
    } else if (button?.name === 'close' || button?.name === 'take-off') {
      const opened = button.name === 'take-off' && this.findRecipe(button)?.opened
      if (opened) void takeOffRecipe(opened)
      this.recipes.close(button.dataset.key ?? '')
      this.onInput()
      ;(this.querySelector('h2') ?? document.querySelector<HTMLElement>('.open-tiles'))?.focus()
    } else if (button?.name === 'do') {
      // The button will be hidden in its closed column.
      button.closest('details')?.querySelector('summary')?.focus()
      void this.askServer(button.value)
    }
  }

  private toggleAll(): void {
    if (this.checkedEntries.length < this.items.length) this.uncheckedKeys.clear()
    else for (const { entry } of this.items) this.uncheckedKeys.add(entry.key)
    this.render()
  }

  private toggleChoice(key: string, option: string): void {
    if (this.chosenByKey.get(key) === option) this.chosenByKey.delete(key)
    else this.chosenByKey.set(key, option)
    this.render()
    if (key !== TITLE_KEY) return
    // The line's checkbox has come or gone, so the button's position has changed.
    this.querySelector<HTMLElement>(`[data-key="${TITLE_KEY}"]`)?.focus({ preventScroll: true })
    if (this.table) void this.askServer()
  }
}

declare global {
  interface HTMLElementTagNameMap {
    'entry-preview': EntryPreview
  }
}
customElements.define('entry-preview', EntryPreview)
