/** The distance from the window's edge, in pixels, within which dragging scrolls the page. */
const SCROLL_EDGE_PX = 70
const SCROLL_STEP_PX = 14

/**
 * Adds a drag handle to each row of a list whose rows have a form for reordering. The form's buttons do the same
 * without dragging.
 */
class OrderedList extends HTMLElement {
  connectedCallback(): void {
    if (this.querySelector('.grip')) return
    for (const row of this.rows()) {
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
      else if (row.nextElementSibling !== originalNext) this.send(row)
    }
    // Listens on the document, because a row that moves in the DOM loses its pointer capture.
    document.addEventListener('pointermove', onMove)
    document.addEventListener('pointerup', onEnd)
    document.addEventListener('pointercancel', onEnd)
  }

  /** Submits the row's form with its new position. */
  private send(row: HTMLLIElement): void {
    const form = row.querySelector<HTMLFormElement>(':scope > form')
    if (!form) return
    const next = row.nextElementSibling?.querySelector<HTMLInputElement>(':scope > form [name="name"]')
    const positionInput = document.createElement('input')
    Object.assign(positionInput, next ? { name: 'before', value: next.value } : { name: 'end', value: '1' }, {
      type: 'hidden'
    })
    form.append(positionInput)
    form.submit()
  }
}

customElements.define('ordered-list', OrderedList)
