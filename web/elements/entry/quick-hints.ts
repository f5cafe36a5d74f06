import { formatTimeAgo } from '../../../src/i18n/time-ago.ts'
import { formatItemQuantityLabel, QUANTITY_SCALE } from '../../../src/model/amounts/quantity.ts'
import { hasBasisChoice } from '../../../src/model/prices/basis.ts'
import type { KeptRecipe } from '../../../src/model/recipes/recipe.ts'
import { findRecipeLink } from '../../../src/shared/share-target.ts'
import { foldCaseAndAccents } from '../../../src/shared/text.ts'
import { formatItemAsQuickEntry } from '../../../src/text/exports/format.ts'
import type { ParsedLine } from '../../../src/text/items/line.ts'
import { type EnteredNameAndAmount, listExpectedRemarks } from '../../outbox/entry.ts'
import { readAccountIdFromPage } from '../../shared/account.ts'
import { createElement, createNonSubmitButton, querySelectorOrThrow } from '../../shared/dom.ts'
import { fetchOwnAppResponse, parseOwnAppJsonResponse } from '../../shared/request.ts'
import { getInputLanguage, getPageLanguage, t } from '../../shared/texts.ts'
import { readViewedShop } from '../list/viewed-shop.ts'
import { findCachedRecipes, findCachedTiles } from './cached-recipes.ts'
import { isShownAtEntryField, onEntryErrorChange } from './entry-error.ts'
import { needsPreview } from './entry-preview.ts'
import { readEntryText, toOptimisticRows } from './entry-reading.ts'
import { knownToAccount } from './known-to-account.ts'
import { fetchPriceBases } from './preview-request.ts'
import { findPriceError, formatTotalOfLines } from './price-preview.ts'
import { updateUsualShops } from './usual-shops.ts'

const DEBOUNCE_MS = 120
const TIMEOUT_MS = 3_000
const MAX_SUGGESTIONS = 4

interface Suggestion {
  name: string
  shop: string
  quantity: number
  unit: string
  lastBoughtAt?: number
}

interface SuggestionResponse {
  suggestions?: Suggestion[]
  completions?: string[]
  recipes?: KeptRecipe[]
}

/** Finds the recipes with a word in their title that begins with the text. */
async function suggestCachedRecipes(text: string): Promise<KeptRecipe[]> {
  const isMatch = ({ title }: KeptRecipe) => ` ${foldCaseAndAccents(title)}`.includes(` ${foldCaseAndAccents(text)}`)
  return (await findCachedRecipes()).filter(isMatch).slice(0, MAX_SUGGESTIONS)
}

const loadUsualShops = (): Promise<void> => findCachedTiles().then(updateUsualShops)

/** Formats an item with its note: on one line if that is read back the same, and otherwise with the note below it. */
function formatItemWithNote(item: Omit<ParsedLine, 'explicit'>): string {
  const { name, note } = item
  const line = formatItemAsQuickEntry(item, getInputLanguage())
  if (note === '') return line
  const readsBack = (text: string) => {
    const parsed = readEntryText(text)
    const [entry, second] = parsed.ok ? parsed.entries : []
    return !second && entry?.note === note && formatItemAsQuickEntry(entry, getInputLanguage()) === line
  }
  const candidates = [`${name}, ${note}`, `${name} (${note})`].map(text => line.replace(name, () => text))
  return candidates.find(readsBack) ?? [line, ...note.split('\n')].join('\n  > ')
}

/** Shows below the field how a single line is parsed, and suggests items that were bought before or are in the lexicon. */
class QuickHints extends HTMLElement {
  private timer?: number
  private requestId = 0
  /** The products whose price bases were last requested. */
  private pricedProducts = ''

  connectedCallback(): void {
    this.input.addEventListener('input', this.onInput)
    document.addEventListener('item-added', this.clear)
    this.input.addEventListener('focus', loadUsualShops)
    if (this.input === document.activeElement) void loadUsualShops()
    onEntryErrorChange(() => needsPreview(this.input.value) || this.show(this.querySelector('.chips')))
    if (this.input.value) this.onInput()
  }

  private get input(): HTMLTextAreaElement {
    return querySelectorOrThrow(this.closest('form') ?? document, 'textarea')
  }

  /** The entered text as list rows; undefined if it cannot be parsed. */
  get rows(): EnteredNameAndAmount[] | undefined {
    const parsed = readEntryText(this.input.value)
    return parsed.ok ? toOptimisticRows(parsed.entries) : undefined
  }

  private readonly clear = (): void => {
    this.requestId += 1
    clearTimeout(this.timer)
    this.pricedProducts = ''
    this.replaceChildren()
  }

  private readonly onInput = (): void => {
    if (needsPreview(this.input.value)) {
      this.clear()
      return
    }
    clearTimeout(this.timer)
    this.requestId += 1
    this.show(this.querySelector('.chips'))
    this.timer = setTimeout(() => void Promise.all([this.suggest(), this.loadPriceBases()]), DEBOUNCE_MS)
  }

  /** Shows the preview and the suggestions. Unchanged suggestions stay, or a click in progress and the focus would be lost. */
  private show(suggestionList: Element | null): void {
    for (const child of Array.from(this.children)) if (!child.isEqualNode(suggestionList)) child.remove()
    if (suggestionList && !this.firstElementChild) this.append(suggestionList)
    this.prepend(...this.renderPreview())
  }

  /** Renders how the text was parsed; returns nothing if the text is only a name. */
  private renderPreview(): Element[] {
    const parsed = readEntryText(this.input.value)
    const priceError = findPriceError(parsed)
    if (priceError) return isShownAtEntryField(priceError) ? [] : [createElement('p', 'wrong', priceError)]
    if (!parsed.ok) return []
    const total = formatTotalOfLines(parsed.entries)
    const joinParts = (...parts: string[]) => parts.filter(Boolean).join(' · ')
    const remarks = [
      ...listExpectedRemarks(toOptimisticRows(parsed.entries)),
      ...(parsed.ignored.length > 0 ? [t('list.js.left', { texts: parsed.ignored.join(' · ') })] : []),
      ...parsed.doubts.map(({ why }) => t(why.key, why.params))
    ].map(text => createElement('p', 'hint', text))
    if (parsed.entries.length > 1) {
      const labels = parsed.entries.map(({ name, thousandths, unit, shop, note }) => {
        const amount = formatItemQuantityLabel(thousandths, unit, getInputLanguage())
        return [amount, name, note && `(${note})`, shop && `@${shop}`].filter(Boolean).join(' ')
      })
      const line = createElement('p', 'understood', joinParts(...labels, total))
      line.setAttribute('translate', 'no')
      return [line, ...remarks]
    }
    const [entry] = parsed.entries
    if (
      !entry ||
      !(entry.explicit.quantity || entry.explicit.shop || entry.done || entry.note || entry.urgent || total)
    )
      return remarks
    const line = createElement('p', 'understood')
    line.setAttribute('translate', 'no')
    const amount = formatItemQuantityLabel(entry.thousandths, entry.unit, getInputLanguage())
    line.append(createElement('b', '', entry.name))
    for (const part of [
      amount,
      entry.note && `${t('file.column.note')}: ${entry.note}`,
      total,
      entry.urgent && t('list.js.urgent')
    ])
      if (part) line.append(' ', createElement('span', '', part))
    for (const part of [entry.shop, entry.done ? t('list.basket') : '']) {
      if (part) line.append(' ', createElement('span', 'at', part))
    }
    return [line, ...remarks]
  }

  /** Fetches the list's choices of each or for all, if the total of the text depends on them. */
  private async loadPriceBases(): Promise<void> {
    const text = this.input.value
    const parsed = readEntryText(text)
    const entries = parsed.ok ? parsed.entries.filter(entry => entry.isBasisAssumed && hasBasisChoice(entry)) : []
    const products = entries.map(({ name, unit }) => `${unit} ${name}`).join('\n')
    if (products === '' || products === this.pricedProducts) return
    this.pricedProducts = products
    const priceBases = await fetchPriceBases(text)
    if (!priceBases || products !== this.pricedProducts) return
    knownToAccount.priceBases = priceBases
    this.show(this.querySelector('.chips'))
  }

  private async suggest(): Promise<void> {
    const ownRequestId = this.requestId
    const parsed = readEntryText(this.input.value)
    const [entry, second] = parsed.ok ? parsed.entries : []
    // Suggests only for a single item without a shop.
    if (!entry || second || entry.explicit.shop) return this.show(null)
    const url = `${this.getAttribute('src')}?q=${encodeURIComponent(entry.name)}`
    const headers = { accept: 'application/json', 'x-account': readAccountIdFromPage() }
    const response = await fetchOwnAppResponse(url, { headers, timeoutMs: TIMEOUT_MS })
    const json = response ? parseOwnAppJsonResponse(response) : { recipes: await suggestCachedRecipes(entry.name) }
    if (ownRequestId !== this.requestId) return
    const { suggestions = [], completions = [], recipes = [] } = json as SuggestionResponse
    for (const { name } of suggestions) knownToAccount.names.add(foldCaseAndAccents(name))
    const fromLexicon = completions.flatMap(name =>
      name === entry.name.toLowerCase() ? [] : { name, shop: '', quantity: 1, unit: '' }
    )
    const found = [...suggestions, ...fromLexicon].slice(0, MAX_SUGGESTIONS - recipes.length)
    const chips = found.map(suggestion => this.createChip(suggestion, entry, parsed.ok ? (parsed.texts[0] ?? '') : ''))
    // A recipe comes after the products that the user buys, and before those of the lexicon.
    chips.splice(suggestions.length, 0, ...recipes.map(recipe => this.createRecipeChip(recipe)))
    const list = createElement('ul', 'chips')
    list.setAttribute('role', 'list')
    list.setAttribute('translate', 'no')
    list.setAttribute('aria-label', t('list.js.suggestions'))
    list.append(...chips)
    this.show(chips.length > 0 ? list : null)
  }

  /**
   * Creates a suggestion's button. A quantity that the user entered is kept, unless it is the beginning of the
   * suggested name.
   */
  private createChip(
    { name, shop: usualShop, quantity, unit, lastBoughtAt }: Suggestion,
    { explicit, ...entered }: ParsedLine,
    text: string
  ): HTMLLIElement {
    const shop = readViewedShop() === undefined ? usualShop : ''
    // A typed price belongs to the typed unit.
    const hasOwnQuantity =
      (entered.price !== undefined && unit !== entered.unit) ||
      (explicit.quantity && !foldCaseAndAccents(name).startsWith(foldCaseAndAccents(text) || ' '))
    const item = { ...entered, name, shop, ...(hasOwnQuantity ? {} : { thousandths: quantity * QUANTITY_SCALE, unit }) }
    const amount = formatItemQuantityLabel(item.thousandths, item.unit, getInputLanguage())
    const button = createNonSubmitButton('chip', name, () => this.applySuggestion(button.value))
    button.value = formatItemWithNote(item)
    const details = [amount, shop, lastBoughtAt && formatTimeAgo(getPageLanguage(), lastBoughtAt)]
      .filter(Boolean)
      .join(' · ')
    if (details) button.append(' ', createElement('small', '', details))
    const row = createElement('li')
    row.append(button)
    return row
  }

  private createRecipeChip(recipe: KeptRecipe): HTMLLIElement {
    const button = createNonSubmitButton('chip', recipe.title, () => {
      this.input.value = findRecipeLink(this.input.value)?.otherText ?? ''
      this.input.dispatchEvent(new Event('input'))
      this.clear()
      document.querySelector('entry-preview')?.openRecipe(recipe)
    })
    button.append(' ', createElement('small', 'kind', t('recipe.untitled')))
    const row = createElement('li')
    row.append(button)
    return row
  }

  /** Puts a suggestion into the field, where it can be changed before it is sent. */
  private applySuggestion(line: string): void {
    const { input } = this
    input.value = line
    input.focus()
    this.requestId += 1
    clearTimeout(this.timer)
    this.show(null)
  }
}

declare global {
  interface HTMLElementTagNameMap {
    'quick-hints': QuickHints
  }
}
customElements.define('quick-hints', QuickHints)
