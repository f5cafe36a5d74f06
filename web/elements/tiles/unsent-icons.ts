// Only the server finds the icon of a name. Until it has seen a row, the row borrows that of the tile with its name.

import { foldCaseAndAccents } from '../../../src/shared/text.ts'
import { updateAttribute } from '../../shared/dom.ts'
import { readItemNameFromRow } from '../list/item-rows.ts'

export function showIconsOnUnsentRows(list: Element, sheet: Element): void {
  const names = Array.from(sheet.querySelectorAll('.tile-name'))
  const icons = new Map(names.map(name => [foldCaseAndAccents(name.textContent ?? ''), name.previousElementSibling]))
  const update = (): void => {
    for (const row of list.querySelectorAll('[id^="i-"]')) {
      const icon = icons.get(foldCaseAndAccents(readItemNameFromRow(row)))
      updateAttribute(row, 'data-icon', icon?.textContent || null)
      updateAttribute(row, 'data-picture', icon?.getAttribute('data-picture'))
    }
  }
  list.addEventListener('rows-updated', update)
  update()
}
