import { createElement } from '../shared/dom.ts'
import type { ServerBadge } from './badge-assignment.ts'

/**
 * The number of probes that the strip shows. They cover half a minute: three lines of 40 on a wide screen, six of 20 on
 * a phone.
 */
const CELL_COUNT = 120
const CELLS_PER_LINE = 40
const CELLS_PER_HALF_LINE = 20

const FAILED_MARK = { text: '✕', colour: 'bad' } as const

/** A timeline with one cell per probe request, in the order of sending. When it is full, its oldest line is removed. */
class ResponseStrip extends HTMLElement {
  private nextIndex = 0

  connectedCallback(): void {
    this.clear()
  }

  /** Reserves the next cell for a request that was just sent. */
  takeCell(): Element {
    if (this.nextIndex === CELL_COUNT) {
      for (const old of [...this.children].slice(0, CELLS_PER_LINE)) old.remove()
      this.append(...Array.from({ length: CELLS_PER_LINE }, createCell))
      this.nextIndex -= CELLS_PER_LINE
    }
    const cell = this.children[this.nextIndex] as Element
    // The label of such a cell extends to the right, where there is space for it.
    if (this.nextIndex % CELLS_PER_HALF_LINE < CELLS_PER_HALF_LINE / 2) cell.classList.add('early')
    this.nextIndex += 1
    cell.classList.add('asked')
    return cell
  }

  showResponse(cell: Element, server: ServerBadge, node: ServerBadge | undefined): void {
    cell.classList.remove('asked')
    const [serverMark, nodeMark] = cell.children
    showMark(serverMark, server)
    showMark(nodeMark, node ?? FAILED_MARK)
  }

  showFailure(cell: Element): void {
    cell.classList.remove('asked')
    for (const mark of cell.children) showMark(mark, FAILED_MARK)
  }

  /** Labels the cell at which a gap ended. */
  setLabel(cell: Element, text: string): void {
    this.removeLabel(cell)
    cell.append(createElement('span', 'label', text))
  }

  removeLabel(cell: Element): void {
    cell.querySelector('.label')?.remove()
  }

  /** Marks the requests in flight as abandoned, because probing was interrupted. */
  cancelPending(): void {
    for (const cell of this.querySelectorAll('.asked')) {
      cell.classList.remove('asked')
      if (cell.firstChild) cell.firstChild.textContent = '·'
    }
  }

  clear(): void {
    this.nextIndex = 0
    this.replaceChildren(...Array.from({ length: CELL_COUNT }, createCell))
  }
}

function createCell(): HTMLElement {
  const cell = createElement('span', 'cell')
  cell.append(createElement('span', 'mark'), createElement('span', 'mark node'))
  return cell
}

function showMark(mark: Element | undefined, { text, colour }: { text: string; colour: number | 'bad' }): void {
  if (!(mark instanceof HTMLElement)) return
  mark.textContent = text
  mark.dataset.colour = String(colour)
}

declare global {
  interface HTMLElementTagNameMap {
    'answer-strip': ResponseStrip
  }
}
customElements.define('answer-strip', ResponseStrip)
