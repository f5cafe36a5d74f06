// The preview of "Same as last time" in the sheet of tiles.

import { createNonSubmitButton, querySelectorOrThrow } from '../../shared/dom.ts'
import type { EnteredItem } from '../entry/planned-rows.ts'

/** Turns the links that select all items or none into buttons, and shows the number of selected ones on the Add button. */
export function enhanceTripPreview(preview: Element): void {
  const boxes = Array.from(preview.querySelectorAll<HTMLInputElement>('[name="picked"]'))
  const addButton = querySelectorOrThrow<HTMLButtonElement>(preview, 'button')
  const addLabel = addButton.textContent
  const showSelection = (): void => {
    const count = boxes.filter(box => box.checked).length
    addButton.textContent = `${addLabel} (${count})`
    addButton.disabled = count === 0
  }
  for (const link of preview.querySelectorAll<HTMLAnchorElement>('.trip-select a')) {
    const select = (): void => {
      for (const box of boxes) box.checked = link.search.endsWith('=all')
      showSelection()
    }
    link.replaceWith(createNonSubmitButton('second', link.textContent ?? '', select))
  }
  preview.addEventListener('change', showSelection)
  showSelection()
}

/** Returns the selected purchases, as src/features/suggestions/usual-page.ts adds them. */
export const readTripItems = (form: HTMLFormElement): EnteredItem[] =>
  Array.from(form.querySelectorAll<HTMLElement>('[data-purchase]:checked'), box =>
    JSON.parse(box.dataset.purchase ?? '')
  )

/** Returns the form's fields for the outbox. */
export function readTripFields(form: HTMLFormElement): Record<string, string> {
  const data = new FormData(form)
  return { trip: String(data.get('trip')), picked: data.getAll('picked').join() }
}
