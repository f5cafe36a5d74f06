// The preview of "Same as last time" in the sheet of tiles.

import { createElement, querySelectorOrThrow } from '../../shared/dom.ts'
import type { TileSheetCopy } from './sheet-copy.ts'

/** Adds a button that selects all items or none, and shows their number on the Add button. */
export function enhanceTripPreview(preview: Element, { texts }: TileSheetCopy): void {
  const boxes = Array.from(preview.querySelectorAll<HTMLInputElement>('[name="picked"]'))
  const addButton = querySelectorOrThrow<HTMLButtonElement>(preview, 'button')
  const addLabel = addButton.textContent
  const toggleButton = Object.assign(createElement('button', 'second'), { type: 'button' })
  const showSelection = (): void => {
    const count = boxes.filter(box => box.checked).length
    addButton.textContent = `${addLabel} (${count})`
    addButton.disabled = count === 0
    toggleButton.textContent = texts[count < boxes.length ? 'preview.js.all' : 'preview.js.none'] ?? ''
  }
  toggleButton.addEventListener('click', () => {
    const isComplete = boxes.every(box => box.checked)
    for (const box of boxes) box.checked = !isComplete
    showSelection()
  })
  preview.addEventListener('change', showSelection)
  querySelectorOrThrow(preview, 'legend').after(toggleButton)
  showSelection()
}

/** Returns the form's fields for the outbox. */
export function readTripFields(form: HTMLFormElement): Record<string, string> {
  const data = new FormData(form)
  return { trip: String(data.get('trip')), picked: data.getAll('picked').join() }
}
