import { getQuantityStep } from '../../../src/model/amounts/quantity.ts'
import { createElement, createNonSubmitButton, querySelectorOrThrow } from '../../shared/dom.ts'
import { isImeComposing } from '../../shared/ime-composition.ts'
import { t } from '../../shared/texts.ts'
import {
  findEnclosingRowElement,
  findRowQuantityButton,
  ITEM_ROW_CSS_CLASSES,
  readDisplayedItem,
  readDisplayedQuantity
} from '../list/item-rows.ts'

const IDLE_EDITOR_MS = 30_000

export type EditorTool = 'showEditor' | 'showPriceEditor' | 'showShopPicker'
export type TimingWish = 'urgent' | 'notUrgent' | 'notToday' | 'today'

interface ItemActions {
  /** Changes the quantity by `delta` thousandths, which may be negative. */
  adjustQuantity(id: string, delta: number): void
  remove(id: string): void
  /** Shows an editor in the panel. If its script cannot be loaded, opens `pageUrl`, the item's own page. */
  edit(id: string, panel: Element, tool: EditorTool, pageUrl: string): Promise<void>
  /** Needs the same script as `edit`, but no open panel. */
  setTiming(id: string, wish: TimingWish, pageUrl: string): Promise<void>
}

/**
 * The panel with an item's actions besides ticking: −, +, edit, price, shop and delete, and when it is wanted. A list has one
 * panel. It opens under the row whose quantity was pressed and covers the next rows, so that nothing moves.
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
    if (wasOpenHere) return
    const panel = this.createPanel(row)
    row.append(panel)
    this.panel = panel
    this.openedAt = Date.now()
    this.update()
    panel.scrollIntoView({ block: 'nearest' })
  }

  private createPanel(row: Element): HTMLElement {
    const { id, name, urgentAt, isTicked } = readDisplayedItem(row)
    const { list, actions } = this
    const panel = createElement('div', 'panel')
    panel.setAttribute('role', 'group')
    panel.setAttribute('aria-label', name)
    const link = createElement('a', 'button', t('list.edit'))
    link.href = `${list.getAttribute('base')}/artigo/${id}`
    link.setAttribute('aria-label', t('list.editFields'))
    link.addEventListener('click', event => {
      event.preventDefault()
      void actions.edit(id, panel, 'showEditor', link.href)
    })
    const createStep = (sign: number, symbol: string, label: string) => {
      const adjust = () => {
        actions.adjustQuantity(id, sign * getQuantityStep(readDisplayedQuantity(this.row as Element).unit))
        this.update()
      }
      const button = Object.assign(createNonSubmitButton('', symbol, adjust), { value: sign })
      button.setAttribute('aria-label', label)
      return button
    }
    const createTool = (className: string, text: string, tool: EditorTool) =>
      createNonSubmitButton(className, text, () => actions.edit(id, panel, tool, link.href))
    panel.append(
      createStep(-1, '−', t('list.less')),
      createElement('span', ITEM_ROW_CSS_CLASSES.amount),
      createStep(1, '+', t('list.more')),
      link,
      createTool('set-price', t('file.column.price'), 'showPriceEditor'),
      createTool('pick-shop', t('file.column.shop'), 'showShopPicker'),
      createNonSubmitButton('bad', t('list.remove'), () => actions.remove(id))
    )
    if (isTicked) return panel
    const isLater = row.matches('.later')
    const isUrgent = urgentAt !== null && !isLater
    const createWish = (className: string, text: string, wish: TimingWish) =>
      createNonSubmitButton(className, text, () => {
        this.dismiss()
        void actions.setTiming(id, wish, link.href)
      })
    const urgentButton = createWish('set-urgent', t('list.js.urgent'), isUrgent ? 'notUrgent' : 'urgent')
    urgentButton.setAttribute('aria-pressed', String(isUrgent))
    const who = row.getAttribute('data-by') ?? document.querySelector('unseen-changes')?.addedBy.get(id)
    panel
      .appendChild(createElement('p', 'when'))
      .append(
        urgentButton,
        createWish('set-later', t(isLater ? 'list.js.today' : 'list.js.notToday'), isLater ? 'today' : 'notToday'),
        createElement('small', '', who ? t('list.js.from', { who }) : '')
      )
    return panel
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

  /** Runs a change that replaces the rows, and moves the panel to its row's replacement. */
  keepOpenDuring(replaceRows: () => void): void {
    const { panel, row } = this
    replaceRows()
    if (panel && row) document.getElementById(row.id)?.append(panel)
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

  /** Whether an editor is open. */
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
