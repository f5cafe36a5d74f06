import { isAisle } from '../../../src/model/aisles/aisle.ts'
import { createElement } from '../../shared/dom.ts'
import { t } from '../../shared/texts.ts'
import { readAisleNames } from './list-aisles.ts'
import { hideEmptyGroups } from './optimistic-updates.ts'

/** Moves rows whose aisle was chosen offline below its heading. A new heading comes last, until the server places it. */
function moveOfflineRowsToTheirAisles(list: HTMLElement): void {
  for (const row of list.querySelectorAll<HTMLElement>('h3 + ul > [data-aisle]')) {
    const [section, { aisle }] = [row.closest('section'), row.dataset]
    if (!section || !aisle) continue
    let group = section.querySelector(`h3[data-aisle="${aisle}"] + ul`)
    if (group === row.parentElement) continue
    if (!group) {
      const name = readAisleNames().get(aisle) ?? t(`aisle.${isAisle(aisle) ? aisle : 'other'}`)
      const heading = createElement('h3', '', name)
      heading.dataset.aisle = aisle
      group = row.parentElement?.cloneNode() as Element
      section.append(heading, group)
    }
    group.append(row)
    hideEmptyGroups(list)
  }
}

const list = document.querySelector('item-list')
if (list) {
  list.moveRowsToTheirAisles = moveOfflineRowsToTheirAisles
  if (list.isOffline) moveOfflineRowsToTheirAisles(list)
}
