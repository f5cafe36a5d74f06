// Predicts what the server makes of an edit, by the rules that it uses itself (src/model/items/edits.ts).

import { applyStep, completeEdit, type EditSettings, type RowEdit } from '../../../src/model/items/edits.ts'
import { applyEnteredPrice, type EnteredPrice } from '../../../src/model/prices/entered-price.ts'
import { NO_FACTS } from '../../../src/model/row/columns.ts'
import { guessPriceBasis } from '../../../src/text/prices/packs.ts'
import { getPageLanguage } from '../../shared/texts.ts'
import type { DisplayedItem } from '../list/item-rows.ts'

type PredictedEdit = Pick<RowEdit, 'words' | 'amounts'> & { entered?: EnteredPrice | undefined }

/** Returns undefined if the row has no room for the edit. */
export function predictEdit(
  before: DisplayedItem,
  edited: DisplayedItem,
  { entered, ...edit }: PredictedEdit = {}
): DisplayedItem | undefined {
  const settings: EditSettings = { language: getPageLanguage(), findPriceBasis: guessPriceBasis }
  const after = { ...edited, ...(entered && applyEnteredPrice(edited, entered)) }
  const hasNewUnit = entered !== undefined && after.unit !== before.unit
  const isRate = entered !== undefined && before.price === null && entered.choice !== 'all'
  const sets = { price: after.price !== before.price, pricePer: hasNewUnit || after.pricePer !== before.pricePer }
  return completeEdit({ ...NO_FACTS, ...before }, { ...NO_FACTS, ...after }, settings, { ...edit, ...sets, isRate })
}

/** Returns the fields that differ from an item's. */
export const diffItem = (item: DisplayedItem, edited: DisplayedItem): Partial<DisplayedItem> =>
  Object.fromEntries(
    Object.entries(edited).filter(([key, value]) => key in item && item[key as keyof DisplayedItem] !== value)
  )

const changes = document.querySelector('item-list')?.changes
if (changes)
  changes.predictStep = (item, delta) =>
    diffItem(
      item,
      applyStep({ ...NO_FACTS, ...item }, { thousandths: delta, unit: item.unit }, getPageLanguage()) ?? item
    )
