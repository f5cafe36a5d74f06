import { getQuantityStep } from '../../src/lists/amounts/quantity.ts'
import { querySelectorOrThrow } from '../shared/dom.ts'
import { isImeComposing } from '../shared/ime-composition.ts'
import {
  findEnclosingRowElement,
  findRowQuantityButton,
  ITEM_ROW_CSS_CLASSES,
  readDisplayedQuantity,
  readItemNameFromRow
} from './item-rows.ts'

const IDLE_EDITOR_MS = 30_000

interface ItemActions {
  /** Changes the quantity by `delta` thousandths, which may be negative. */
  adjustQuantity(id: string, delta: number): void
  remove(id: string): void
  /** Opens an editor or the aisle picker in the panel. `pageUrl` is the item's own page. */
  edit(
    id: string,
    panel: Element,
    tool: 'showEditor' | 'showPriceEditor' | 'showAislePicker',
    pageUrl: string
  ): Promise<void>
}

/**
 * The panel with an item's actions besides ticking: −, +, edit, price, aisle and delete. A list has one panel. It opens
 * under the row whose quantity was pressed and covers the next row, so that nothing moves.
 */
export class ItemActionsPanel {
  private readonly list: Element
  private readonly actions: ItemActions
  private panel?: HTMLElement
  private openedAt = 0

  constructor(list: Element, actions: ItemActions) {
    this.list = list
    this.actions = actions
  }

  connect(): void {
    for (const eventType of ['click', 'focusin']) document.addEventListener(eventType, this.onOutsideEvent, true)
    document.addEventListener('keydown', this.onKey)
  }

  /** Opens the panel under a row, or closes it if it is open there. */
  toggle(row: Element): void {
    if (this.hasUnsavedText) return
    const wasOpenHere = this.row === row
    this.close()
    const template = this.list.querySelector<HTMLTemplateElement>('template')
    if (wasOpenHere || !template) return
    const panel = document.importNode(template.content, true).firstElementChild as HTMLElement
    const id = row.getAttribute('data-item') ?? ''
    panel.setAttribute('aria-label', readItemNameFromRow(row))
    const link = querySelectorOrThrow<HTMLAnchorElement>(panel, 'a')
    link.href += id
    link.addEventListener('click', event => {
      event.preventDefault()
      void this.actions.edit(id, panel, 'showEditor', link.href)
    })
    panel.addEventListener('click', ({ target }) => {
      const button = (target as Element).closest('button')
      if (!button || button.closest('.editor')) return
      if (button.classList.contains('bad')) this.actions.remove(id)
      else if (button.classList.contains('set-price')) void this.actions.edit(id, panel, 'showPriceEditor', link.href)
      else if (button.classList.contains('pick-aisle')) void this.actions.edit(id, panel, 'showAislePicker', link.href)
      else this.actions.adjustQuantity(id, Number(button.value) * getQuantityStep(readDisplayedQuantity(row).unit))
      this.update()
    })
    row.append(panel)
    this.panel = panel
    this.openedAt = Date.now()
    this.update()
    panel.scrollIntoView({ block: 'nearest' })
  }

  /** Copies the row's quantity into the panel, or closes the panel if a refresh removed the row. */
  update(): void {
    const { panel, row } = this
    if (!panel?.isConnected || !row) {
      this.close()
      return
    }
    if (this.isEditing) return
    const { thousandths, unit } = readDisplayedQuantity(row)
    const amount = findRowQuantityButton(row)
    amount?.setAttribute('aria-expanded', 'true')
    // A row does not show a quantity of 1 without a unit.
    const hasAmount = amount?.classList.contains(ITEM_ROW_CSS_CLASSES.amount)
    querySelectorOrThrow(panel, `.${ITEM_ROW_CSS_CLASSES.amount}`).textContent =
      amount && hasAmount ? amount.textContent : '1'
    querySelectorOrThrow(panel, 'button').setAttribute('aria-disabled', String(thousandths <= getQuantityStep(unit)))
  }

  close(): void {
    findRowQuantityButton(this.row)?.removeAttribute('aria-expanded')
    this.panel?.remove()
    this.panel = undefined
  }

  /** Closes the panel, and returns the focus to its row. */
  dismiss(): void {
    const button = findRowQuantityButton(this.row)
    this.close()
    button?.focus({ preventScroll: true })
  }

  /** Whether the editor has input, which only its own buttons and the Escape key discard. */
  private get hasUnsavedText(): boolean {
    return Boolean(this.panel?.querySelector('.dirty'))
  }

  /** Whether the rows must stay as they are. An editor without input holds them only for a while, as it may be forgotten. */
  get holdsRows(): boolean {
    return this.hasUnsavedText || (this.isEditing && Date.now() - this.openedAt < IDLE_EDITOR_MS)
  }

  /** Whether the editor or the aisle picker is open. */
  private get isEditing(): boolean {
    return Boolean(this.panel?.querySelector('.editor'))
  }

  get isOpen(): boolean {
    return this.panel !== undefined
  }

  private get row(): Element | null {
    return findEnclosingRowElement(this.panel ?? null)
  }

  /**
   * A click or focus elsewhere closes the panel, except on the toast: it stays open for an Undo. An editor with input stays
   * open too. It blocks taps on the rows, so they lead back to it.
   */
  private readonly onOutsideEvent = ({ type, target }: Event): void => {
    const isWithin = (element: Element | null | undefined) => element?.contains(target as Node)
    if (isWithin(this.panel) || isWithin(document.querySelector('toast-region'))) return
    if (this.hasUnsavedText) {
      if (type === 'click' && isWithin(this.list))
        this.panel?.querySelector<HTMLElement>('label:not([hidden]) > input')?.focus()
    } else if (!isWithin(findRowQuantityButton(this.row))) this.close()
  }

  private readonly onKey = (event: KeyboardEvent): void => {
    if (event.key === 'Escape' && this.panel && !isImeComposing(event)) this.dismiss()
  }
}
