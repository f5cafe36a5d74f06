import type { AddedItem } from '../../lists/items/service.ts'
import { hasSnoozes, NO_SNOOZES } from '../../model/row/timing.ts'

/** The spelling of each item's status in the JSON. Clients depend on it, so it must not change. */
const JSON_OUTCOMES = { created: 'created', merged: 'merged', duplicate: 'present', unknown: 'merged' } as const

function toRowJson(item: AddedItem) {
  const { completed, change, otherShop } = item
  const row = item.status === 'duplicate' ? item.listed : (change?.row ?? change?.after)
  const { name = completed.name, thousandths = completed.thousandths, unit = completed.unit } = row ?? {}
  const { price, pricePer, note, needs, amountFact, priceFact, urgentAt } = change?.after ?? {}
  return {
    name,
    thousandths,
    unit,
    ...(typeof price === 'number' && { price, pricePer }),
    ...((change?.before || needs) && note !== undefined && { note }),
    ...(otherShop && { otherShop }),
    ...((change?.before ? needs !== undefined : needs) && { needs }),
    ...((change?.before ? amountFact !== undefined : amountFact) && { amountFact }),
    ...(priceFact && { priceFact }),
    ...(urgentAt && { urgentAt }),
    ...(change?.before && hasSnoozes(change.before) && NO_SNOOZES),
    isTicked: change?.row ? change.row.doneAt !== null : Boolean(completed.done),
    outcome: JSON_OUTCOMES[item.status]
  }
}

/** Tells a page which row each of its lines has got. */
export const toAddedRowsJson = (items: readonly AddedItem[]) => ({
  ids: items.flatMap(({ id }) => id ?? []),
  rows: items.map(toRowJson)
})
