// Shows how many items are left, as soon as the rows change.

import { setElementTextIfChanged } from '../../shared/dom.ts'
import { t } from '../../shared/texts.ts'

/** Counts the items that are still to buy today, also on other pages. Returns undefined for an empty list. */
export function countItemsLeft(list: HTMLElement): number | undefined {
  const boxes = Array.from(list.querySelectorAll<HTMLInputElement>('li:not(.going) input[name="done"]'))
  const open = new Set(boxes.flatMap(box => (box.checked || box.closest('.later') ? [] : box.value)))
  return boxes.length > 0 ? open.size + Number(list.dataset.elsewhere ?? 0) : undefined
}

document.addEventListener('rows-updated', ({ target }) => {
  const count = countItemsLeft(target as HTMLElement)
  setElementTextIfChanged(document.getElementById('left'), count === undefined ? '' : t('list.left', { count }))
})
