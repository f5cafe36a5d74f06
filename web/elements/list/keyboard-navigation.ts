import { findEnclosingRowElement, findItemRowCheckbox, findNextOpenCheckbox, VISIBLE_ROWS } from './item-rows.ts'

const ARROW_STEPS: Readonly<Record<string, number>> = { ArrowDown: 1, ArrowUp: -1 }

/** Lets the arrow keys move between a list's rows, and moves on to the next open item after a tick with the space bar. */
export function attachKeyboardNavigation(list: HTMLElement): void {
  let pressedBox: EventTarget | null = null
  list.addEventListener('pointerdown', () => {
    pressedBox = null
  })
  list.addEventListener('keydown', event => {
    const box = event.target as Element
    pressedBox = event.key === ' ' ? box : null
    const step = ARROW_STEPS[event.key]
    if (!step || !box.matches('[name="done"]') || event.altKey || event.ctrlKey || event.metaKey) return
    event.preventDefault()
    const boxes = Array.from(list.querySelectorAll(VISIBLE_ROWS), findItemRowCheckbox)
    boxes[boxes.indexOf(box as HTMLInputElement) + step]?.focus()
  })
  list.addEventListener('change', ({ target }) => {
    const row = findEnclosingRowElement(target)
    if (row && target === pressedBox && (target as HTMLInputElement).checked) findNextOpenCheckbox(row)?.focus()
  })
}
