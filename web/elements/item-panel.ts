import { stepOf } from '../../src/lists/quantity.ts'
import { isNew } from '../outbox/entry.ts'
import { get } from '../shared/dom.ts'
import { amountIn, readAmount, rowOf, typeIn } from './item-rows.ts'

interface Acts {
  /** Adds so many thousandths, or takes them away. */
  step(id: string, delta: number): void
  remove(id: string): void
  /** False: on the item's own page. */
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

  /** By the button with a row's quantity; a second press closes it. */
  toggle(row: Element): void {
    const wasHere = this.row === row
    this.close()
    const template = this.list.querySelector<HTMLTemplateElement>('template')
    if (wasHere || !template) return
    const panel = document.importNode(template.content, true).firstElementChild as HTMLElement
    const id = row.getAttribute('data-item') ?? ''
    panel.setAttribute('aria-label', typeIn(row))
    const link = get<HTMLAnchorElement>(panel, 'a')
    // What no server knows yet has no page.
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

  /** Shows what its row does, which may be another element since the list was fetched again. */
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
    // One of what has no unit is not written in the row.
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

  /** What a message says of it may be undone, and one goes on here. */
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
