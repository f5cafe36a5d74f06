import { amountBeside, ONE } from '../../src/lists/items/quantity.ts'
import { knownReading } from '../../src/lists/quick-entry/amount.ts'
import { type Entries, readEntries } from '../../src/lists/quick-entry/entries.ts'
import { asEntry } from '../../src/lists/quick-entry/format.ts'
import type { Entry } from '../../src/lists/quick-entry/line.ts'
import { fold } from '../../src/shared/text.ts'
import type { NewRow } from '../outbox/entry.ts'
import { accountOfPage } from '../shared/account.ts'
import { get, make, makeButton } from '../shared/dom.ts'
import { readJson, requestSite } from '../shared/request.ts'
import { languageCode, say } from '../shared/texts.ts'

const afterMs = 120
const timeoutMs = 3_000
const shownSuggestions = 4

interface Suggestion {
  name: string
  shop: string
  quantity: number
  unit: string
}

/** Shows below the field how its text is parsed, and suggests items that were bought before. */
class QuickHints extends HTMLElement {
  /** The folded names of suggestions, so that the number in a name like `19 Crimes` is not read as a quantity. */
  private readonly names = new Set<string>()
  private timer?: number
  private asked = 0

  connectedCallback(): void {
    this.input.addEventListener('input', this.look)
    document.addEventListener('item-added', this.clear)
    if (this.input.value) this.look()
  }

  private get input(): HTMLTextAreaElement {
    return get(this.closest('form') ?? document, 'textarea')
  }

  private get hasLines(): boolean {
    return /\n/.test(this.input.value.trim())
  }

  private read(): Entries {
    const shops = Array.from(document.querySelectorAll<HTMLElement>('item-list section'), it => it.dataset.shop ?? '')
    const read = readEntries(this.input.value, { shops })
    if (!read.ok) return read
    const onList = Array.from(document.querySelectorAll('item-list .i'), it => fold(it.textContent ?? ''))
    const names = new Set([...onList, ...Array.from(this.names)])
    const entries = read.entries.map((entry, index) => {
      const known = knownReading(read.texts[index] ?? '', entry.name, names)
      return known ? { ...entry, ...known, said: { ...entry.said, quantity: known.thousandths !== ONE } } : entry
    })
    return { ...read, entries }
  }

  /** What was written, as a list shows it. */
  get rows(): NewRow[] | undefined {
    const read = this.read()
    if (!read.ok) return undefined
    return read.entries.map(({ name, thousandths, unit }) => ({
      type: name,
      amount: amountBeside(thousandths, unit, languageCode())
    }))
  }

  private readonly clear = (): void => {
    this.asked += 1
    clearTimeout(this.timer)
    this.replaceChildren()
  }

  private readonly look = (): void => {
    clearTimeout(this.timer)
    this.asked += 1
    this.show(this.understood(), Array.from(this.querySelectorAll('.chips')))
    this.timer = setTimeout(() => void this.suggest(), afterMs)
  }

  private show(understood: Element[], suggested: Element[]): void {
    this.replaceChildren(...understood, ...suggested)
  }

  /** The parsed text; empty if it is only a name. */
  private understood(): Element[] {
    const read = this.read()
    if (!read.ok) return []
    const left =
      read.left.length > 0 ? [make('p', 'understood', say('list.js.left', { texts: read.left.join(' · ') }))] : []
    if (read.entries.length > 1 && !this.hasLines) {
      const things = read.entries.map(({ name, thousandths, unit, shop }) => {
        const amount = amountBeside(thousandths, unit, languageCode())
        return [amount, name, shop && `@${shop}`].filter(Boolean).join(' ')
      })
      const line = make('p', 'understood', things.join(' · '))
      line.setAttribute('translate', 'no')
      return [line]
    }
    if (read.entries.length > 1) {
      const ticked = read.entries.filter(({ done }) => done).length
      const lines = say('list.js.lines', { count: read.entries.length })
      return [make('p', 'understood', ticked > 0 ? `${lines} · ${say('list.basket')}: ${ticked}` : lines), ...left]
    }
    const [entry] = read.entries
    if (!entry || !(entry.said.quantity || entry.said.shop || entry.done)) return left
    const line = make('p', 'understood')
    line.setAttribute('translate', 'no')
    const amount = amountBeside(entry.thousandths, entry.unit, languageCode())
    line.append(make('b', '', entry.name), ' ', make('span', '', amount))
    for (const part of [entry.shop, entry.done ? say('list.basket') : '']) {
      if (part) line.append(' ', make('span', 'at', part))
    }
    return [line, ...left]
  }

  private async suggest(): Promise<void> {
    const mine = this.asked
    const read = this.read()
    const [entry, second] = read.ok ? read.entries : []
    // Suggests only for a single item without a shop.
    if (!entry || second || entry.said.shop || this.hasLines) return this.show(this.understood(), [])
    const url = `${this.getAttribute('src')}?q=${encodeURIComponent(entry.name)}`
    const headers = { accept: 'application/json', 'x-account': accountOfPage() }
    const response = await requestSite(url, { headers, timeoutMs })
    if (mine !== this.asked) return
    const { suggestions = [] } = (response ? readJson(response) : {}) as { suggestions?: Suggestion[] }
    const found = suggestions.slice(0, shownSuggestions)
    for (const { name } of found) this.names.add(fold(name))
    const chips = found.map(one => this.chip(one, entry, read.ok ? (read.texts[0] ?? '') : ''))
    const list = make('ul', 'chips')
    list.setAttribute('role', 'list')
    list.setAttribute('translate', 'no')
    list.setAttribute('aria-label', say('list.js.suggestions'))
    list.append(...chips)
    this.show(this.understood(), chips.length > 0 ? [list] : [])
  }

  /** The quantity that was written stays, unless it is how the name begins. */
  private chip({ name, shop, quantity, unit }: Suggestion, { said, ...written }: Entry, text: string): HTMLLIElement {
    const isSaid = said.quantity && !fold(name).startsWith(fold(text) || ' ')
    const item = { ...written, name, shop, ...(isSaid ? {} : { thousandths: quantity * ONE, unit }) }
    const amount = amountBeside(item.thousandths, item.unit, languageCode())
    const button = makeButton('chip', name, () => this.take(asEntry(item, languageCode())))
    const rest = [amount, shop].filter(Boolean).join(' · ')
    if (rest) button.append(' ', make('small', '', rest))
    const row = make('li')
    row.append(button)
    return row
  }

  /** Puts a suggestion into the field, where it can be changed before it is sent. */
  private take(line: string): void {
    const { input } = this
    input.value = line
    input.focus()
    this.asked += 1
    clearTimeout(this.timer)
    this.show(this.understood(), [])
  }
}

declare global {
  interface HTMLElementTagNameMap {
    'quick-hints': QuickHints
  }
}
customElements.define('quick-hints', QuickHints)
