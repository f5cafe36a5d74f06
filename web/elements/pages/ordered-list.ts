import { createElement, querySelectorOrThrow } from '../../shared/dom.ts'
import { t } from '../../shared/texts.ts'
import { sendMove } from './order-requests.ts'

/** The distance from the window's edge, in pixels, within which dragging scrolls the page. */
const SCROLL_EDGE_PX = 70
const SCROLL_STEP_PX = 14

const findForm = (row: Element): HTMLFormElement => querySelectorOrThrow(row, ':scope > form')
const readName = (row: Element): string => querySelectorOrThrow<HTMLInputElement>(findForm(row), '[name="name"]').value
const readOrder = (list: Element): string[] => Array.from(list.querySelectorAll('li'), readName)

const warnBeforeUnload = (event: Event): void => event.preventDefault()

/**
 * Adds a drag handle to each row of a list whose rows have a form with two arrows. Rows move at once, and the moves are
 * sent one after the other.
 */
class OrderedList extends HTMLElement {
  private savedOrder: string[] = []
  private readonly unsavedMoves: Parameters<typeof sendMove>[] = []

  connectedCallback(): void {
    if (this.querySelector('.grip')) return
    this.savedOrder = readOrder(this)
    for (const row of this.rows()) {
      for (const [index, arrow] of findForm(row).querySelectorAll('button').entries())
        arrow.addEventListener('click', event => this.step(row, index === 0, event))
      // The styles show the arrows of the row with the focus. iOS delivers a tap only to an element with a listener.
      row.addEventListener('click', () => row.matches(':focus-within') || row.focus())
      const grip = document.createElement('span')
      Object.assign(grip, { className: 'grip', textContent: '⠿' })
      grip.setAttribute('aria-hidden', 'true')
      grip.addEventListener('pointerdown', event => this.drag(row, event))
      row.prepend(grip)
    }
  }

  private rows(): HTMLLIElement[] {
    return Array.from(this.querySelectorAll<HTMLLIElement>('li'))
  }

  /** Finds this list in another copy of the page. The first one, that of the aisles, has no id. */
  private findIn(page: Document | undefined): Element | null | undefined {
    return page?.querySelector(this.id ? `#${this.id}` : 'ordered-list')
  }

  /** Changes the page, while `row` keeps its place on the screen and its focus. A second tap then hits the same arrow. */
  private update(row: HTMLElement, change?: () => void): void {
    const [{ top }, focused] = [row.getBoundingClientRect(), this.querySelector<HTMLElement>(':focus')]
    change?.()
    for (const other of this.rows()) {
      const [up, down] = findForm(other).querySelectorAll('button')
      up?.toggleAttribute('disabled', !other.previousElementSibling)
      down?.toggleAttribute('disabled', !other.nextElementSibling)
    }
    ;(focused?.matches(':disabled') ? row : focused)?.focus({ preventScroll: true })
    scrollBy(0, row.getBoundingClientRect().top - top)
  }

  private step(row: HTMLLIElement, isUp: boolean, event: Event): void {
    event.preventDefault()
    this.update(row, () => (isUp ? row.previousElementSibling?.before(row) : row.nextElementSibling?.after(row)))
    void this.save(row)
  }

  private drag(row: HTMLLIElement, start: PointerEvent): void {
    if (!start.isPrimary || start.button !== 0) return
    start.preventDefault()
    const originalNext = row.nextElementSibling
    row.classList.add('dragged')

    const onMove = ({ clientY, pointerId }: PointerEvent) => {
      if (pointerId !== start.pointerId) return
      if (clientY < SCROLL_EDGE_PX) scrollBy(0, -SCROLL_STEP_PX)
      if (clientY > innerHeight - SCROLL_EDGE_PX) scrollBy(0, SCROLL_STEP_PX)
      const below = this.rows().find(other => {
        const { top, height } = other.getBoundingClientRect()
        return other !== row && clientY < top + height / 2
      })
      const next = below ?? null
      if (row.nextElementSibling !== next) row.parentElement?.insertBefore(row, next)
    }
    const onEnd = ({ type, pointerId }: PointerEvent) => {
      if (pointerId !== start.pointerId) return
      document.removeEventListener('pointermove', onMove)
      document.removeEventListener('pointerup', onEnd)
      document.removeEventListener('pointercancel', onEnd)
      row.classList.remove('dragged')
      if (type === 'pointercancel') row.parentElement?.insertBefore(row, originalNext)
      else if (row.nextElementSibling !== originalNext) void this.save(row)
      this.update(row)
    }
    // Listens on the document, because a row that moves in the DOM loses its pointer capture.
    document.addEventListener('pointermove', onMove)
    document.addEventListener('pointerup', onEnd)
    document.addEventListener('pointercancel', onEnd)
  }

  private async save(row: HTMLLIElement): Promise<void> {
    const next = row.nextElementSibling
    if (this.unsavedMoves.push([findForm(row), next ? readName(next) : undefined]) > 1) return
    addEventListener('beforeunload', warnBeforeUnload)
    let page: Document | undefined
    // The loop also reaches the moves that are made meanwhile.
    for (const move of this.unsavedMoves) {
      page = await sendMove(...move)
      const saved = this.findIn(page)
      if (!saved) break
      this.savedOrder = readOrder(saved)
    }
    this.unsavedMoves.length = 0
    removeEventListener('beforeunload', warnBeforeUnload)
    this.update(row, () => this.showResult(page))
  }

  /** Shows the saved order, which may include another user's moves, and the message of the last response. */
  private showResult(page: Document | undefined): void {
    const getPlace = (row: Element) => this.savedOrder.indexOf(readName(row))
    if (readOrder(this).join() !== this.savedOrder.join() && !this.querySelector('.dragged'))
      this.querySelector('ol')?.append(...this.rows().sort((a, b) => getPlace(a) - getPlace(b)))
    if (page && this.findIn(page)) {
      for (const selector of ['toast-region', '#order-state'])
        document.querySelector(selector)?.replaceChildren(...(page.querySelector(selector)?.childNodes ?? []))
    } else {
      const text = t(page ? 'shops.js.rejected' : 'shops.js.unreachable')
      document.querySelector('toast-region')?.replaceChildren(createElement('p', 'note error', text))
    }
  }
}

customElements.define('ordered-list', OrderedList)
