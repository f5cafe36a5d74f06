import { getQuantityStep } from '../../src/lists/items/quantity.ts'
import { isTemporaryItemId } from '../outbox/entry.ts'
import { querySelectorOrThrow } from '../shared/dom.ts'
import {
  findEnclosingRowElement,
  findRowQuantityButton,
  ITEM_ROW_CSS_CLASSES,
  readDisplayedQuantity,
  readItemNameFromRow
} from './item-rows.ts'

interface ItemActions {
  /** Changes the quantity by `delta` thousandths, which may be negative. */
  adjustQuantity(id: string, delta: number): void
  remove(id: string): void
  /** Opens the offline editor. Returns false if the link to the item's page should be followed instead. */
  edit(id: string, panel: Element): boolean
}

/**
 * The panel with an item's actions besides ticking: −, +, edit and delete. A list has one panel. It opens under the row
 * whose quantity was pressed and covers the next row, so that nothing moves.
 */
export class ItemActionsPanel {
  private readonly list: Element
  private readonly actions: ItemActions
  private panel?: HTMLElement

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
    const wasOpenHere = this.row === row
    this.close()
    const template = this.list.querySelector<HTMLTemplateElement>('template')
    if (wasOpenHere || !template) return
    const panel = document.importNode(template.content, true).firstElementChild as HTMLElement
    const id = row.getAttribute('data-item') ?? ''
    panel.setAttribute('aria-label', readItemNameFromRow(row))
    const link = querySelectorOrThrow<HTMLAnchorElement>(panel, 'a')
    // An unsent item has no page yet.
    if (isTemporaryItemId(id)) link.remove()
    else link.href += id
    link.addEventListener('click', event => {
      if (this.actions.edit(id, panel)) event.preventDefault()
    })
    panel.addEventListener('click', ({ target }) => {
      const button = (target as Element).closest('button')
      if (!button || button.closest('.editor')) return
      if (button.classList.contains('bad')) this.actions.remove(id)
      else this.actions.adjustQuantity(id, Number(button.value) * getQuantityStep(readDisplayedQuantity(row).unit))
      this.update()
    })
    row.append(panel)
    this.panel = panel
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
    if (panel.querySelector('.editor')) return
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

  get isOpen(): boolean {
    return this.panel !== undefined
  }

  private get row(): Element | null {
    return findEnclosingRowElement(this.panel ?? null)
  }

  /** A click or focus elsewhere closes the panel, except on the toast: it stays open for an Undo. */
  private readonly onOutsideEvent = ({ target }: Event): void => {
    const ownElements = [this.panel, findRowQuantityButton(this.row), document.querySelector('toast-region')]
    if (!ownElements.some(element => element?.contains(target as Node))) this.close()
  }

  private readonly onKey = (event: KeyboardEvent): void => {
    if (event.key !== 'Escape' || !this.panel) return
    const button = findRowQuantityButton(this.row)
    this.close()
    button?.focus()
  }
}
