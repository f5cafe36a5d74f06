// The last step of an addition: writes its plan to the locked list.

import { findRelated } from '../../../model/amounts/sums.ts'
import { areUnitsRelated } from '../../../model/amounts/units.ts'
import { decodeRow } from '../../../model/row/columns.ts'
import { getOwnAmounts, listDishNeeds, sumNeeds } from '../../../model/row/row.ts'
import { getUsualShop } from '../../../model/row/timing.ts'
import type { Db } from '../../../store/db.ts'
import type { ChangeDraft } from '../../changes/change-log.ts'
import { type AlreadyListedItem, diffItemContent, type ItemChange } from '../../changes/diff.ts'
import { listWriter } from '../../changes/list-writer.ts'
import type { LockedList } from '../../changes/rows.ts'
import type { SideEffects } from '../../changes/side-effects.ts'
import { priceBasisQueries } from '../../prices/basis-choices.ts'
import { storeLastPrices } from '../../prices/last-price-queries.ts'
import { writeListCurrency } from '../../prices/list-currency.ts'
import { listTitledDishes, markDishes } from '../../recipes/dish-marks.ts'
import type { MergedRow } from '../merge.ts'
import type { AdditionPlan } from './plan.ts'
import type { AdditionReport } from './types.ts'

/** Inserts and updates the planned rows. Returns their entries, listed rows first, and none for an unchanged duplicate. */
async function writeRows(tx: Db, list: LockedList, plan: AdditionPlan): Promise<Map<MergedRow, ItemChange>> {
  const contents = plan.created.map(({ content }) => content)
  const ids = await listWriter.add(tx, list, plan.keepsOrder ? contents.toReversed() : contents)
  if (plan.keepsOrder) ids.reverse()
  const changes = new Map<MergedRow, ItemChange>()
  const applied = new Set(plan.lines.filter(({ isDuplicate }) => !isDuplicate).map(({ row }) => row))
  for (const row of plan.merged) {
    const diff = diffItemContent(row.item, row.content)
    if (diff) await listWriter.update(tx, list, row.item.id, row.content)
    if (diff || applied.has(row)) changes.set(row, { id: row.item.id, before: {}, after: {}, ...diff })
  }
  for (const [index, row] of plan.created.entries())
    changes.set(row, { id: ids[index] as number, before: null, after: row.content })
  return changes
}

const listDuplicates = ({ lines }: AdditionPlan, changes: Map<MergedRow, ItemChange>): AlreadyListedItem[] =>
  lines.flatMap(({ row, isDuplicate }, index) => {
    if (!isDuplicate) return []
    const { name, thousandths, unit } = row.content
    const { id } = row.item ?? (changes.get(row) as ItemChange)
    // The buttons that add up repeat this shop, and must not bring back one that the row has lost.
    const shop = row.content.shop && (row.item ?? row.content).shop
    const decoded = decodeRow(row.content)
    const own = findRelated(sumNeeds(listDishNeeds(decoded)), unit) && findRelated(getOwnAmounts(decoded), unit)
    return { index, item: { id, name, thousandths, unit, shop, ...(own && { own }) } }
  })

async function writeSideEffects(tx: Db, list: LockedList, plan: AdditionPlan): Promise<SideEffects> {
  const priceBases = await priceBasisQueries.setAll(tx, list, plan.priceBases)
  // A row that gets another kind of unit, or a total that nobody stated, no longer holds its last price.
  const restated = plan.merged.flatMap(({ item, content }) =>
    item.price !== null && (!areUnitsRelated(item.unit, content.unit) || decodeRow(content).price?.kind === 'sum')
      ? item
      : []
  )
  const lastPrices = restated.length > 0 ? await storeLastPrices(tx, list, restated) : []
  const dishes = plan.lines.flatMap(({ content }) => listTitledDishes(content))
  const dishMarks = await markDishes(tx, list, dishes, 'added')
  return { priceBases, lastPrices, dishMarks, ...(await writeListCurrency(tx, list, plan.currency)) }
}

/** Returns the change to record. */
export async function writeAddition(
  tx: Db,
  list: LockedList,
  plan: AdditionPlan
): Promise<ChangeDraft<AdditionReport>> {
  const { lines, currency, multiplied } = plan
  const sideEffects = await writeSideEffects(tx, list, plan)
  const removed = await listWriter.removeAll(tx, list, plan.removed)
  const changes = await writeRows(tx, list, plan)

  const indexes = new Map([...changes.keys()].map((row, index) => [row, index]))
  const each = lines.map(({ row }) => indexes.get(row) ?? -1)
  const present = listDuplicates(plan, changes)
  const otherShops = lines.map(({ otherShop = '' }) => otherShop)
  return {
    kind: 'add',
    detail: {
      items: [...changes.values(), ...removed],
      ...(each.some((itemIndex, index) => itemIndex !== index) && { each }),
      ...(present.length > 0 && { present }),
      ...(otherShops.some(Boolean) && { otherShops }),
      ...(multiplied.length > 0 && { multiplied })
    },
    sideEffects,
    // Without its row's shop, a merged item would make suggestions forget the usual one.
    added: lines.flatMap(({ content, row, isDuplicate }) =>
      isDuplicate ? [] : { ...content, shop: content.shop || getUsualShop(row.content) }
    ),
    report: {
      completed: lines.map(({ content }) => content),
      rows: [...changes.keys()].map(({ content }) => content),
      currency
    }
  }
}
