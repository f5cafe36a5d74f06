import { stepOf } from '../../src/lists/items/quantity.ts'
import { isNew } from '../outbox/entry.ts'
import { get } from '../shared/dom.ts'
import { amountIn, readAmount, rowOf, typeIn } from './item-rows.ts'

interface Acts {
  /** Adds so many thousandths, or takes them away. */
  step(id: string, delta: number): void
  remove(id: string): void
  /** Opens the offline editor. False if the link to the item's page should be followed instead. */
  edit(id: string, panel: Element): boolean
}

/**
 * What can be done with one item beside ticking it: −, +, editing and deleting. There is one for the list, under the row whose
 * quantity was pressed, over the next one, so that nothing moves.
 */
export class ItemPanel {
  private readonly list: Element
  private readonly acts: Acts
  private panel?: HTMLElement

  constructor(list: Element, acts: Acts) {
    this.list = list
    this.acts = acts
  }

  connect(): void {
    for (const gone of ['click', 'focusin']) document.addEventListener(gone, this.onElsewhere, true)
    document.addEventListener('keydown', this.onKey)
  }

  /** Opens the panel under a row, or closes it if it is open there. */
  toggle(row: Element): void {
    const wasHere = this.row === row
    this.close()
    const template = this.list.querySelector<HTMLTemplateElement>('template')
    if (wasHere || !template) return
    const panel = document.importNode(template.content, true).firstElementChild as HTMLElement
    const id = row.getAttribute('data-item') ?? ''
    panel.setAttribute('aria-label', typeIn(row))
    const link = get<HTMLAnchorElement>(panel, 'a')
    // An unsent item has no page yet.
    if (isNew(id)) link.remove()
    else link.href += id
    link.addEventListener('click', event => {
      if (this.acts.edit(id, panel)) event.preventDefault()
    })
    panel.addEventListener('click', ({ target }) => {
      const button = (target as Element).closest('button')
      if (!button || button.closest('.editor')) return
      if (button.classList.contains('bad')) this.acts.remove(id)
      else this.acts.step(id, Number(button.value) * stepOf(readAmount(row).unit))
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
    const { thousandths, unit } = readAmount(row)
    const amount = amountIn(row)
    amount?.setAttribute('aria-expanded', 'true')
    // A row does not show a quantity of 1 without a unit.
    get(panel, '.n').textContent = amount?.classList.contains('n') ? amount.textContent : '1'
    get(panel, 'button').setAttribute('aria-disabled', String(thousandths <= stepOf(unit)))
  }

  close(): void {
    amountIn(this.row)?.removeAttribute('aria-expanded')
    this.panel?.remove()
    this.panel = undefined
  }

  get isOpen(): boolean {
    return this.panel !== undefined
  }

  private get row(): Element | null {
    return rowOf(this.panel ?? null)
  }

  /** A click or focus elsewhere closes the panel, except on the toast: it stays open for an Undo. */
  private readonly onElsewhere = ({ target }: Event): void => {
    const here = [this.panel, amountIn(this.row), document.querySelector('toast-region')]
    if (!here.some(place => place?.contains(target as Node))) this.close()
  }

  private readonly onKey = (event: KeyboardEvent): void => {
    if (event.key !== 'Escape' || !this.panel) return
    const button = amountIn(this.row)
    this.close()
    button?.focus()
  }
}
