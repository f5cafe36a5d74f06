// The buttons that set an item's amount, or what its price buys.

import { toUnitComparisonKey } from '../../../model/amounts/quantity.ts'
import { isSameAmount } from '../../../model/amounts/sums.ts'
import type { Amount } from '../../../model/amounts/units.ts'
import { completeEdit } from '../../../model/items/edits.ts'
import { type PriceBasis, toPricePer } from '../../../model/prices/basis.ts'
import { decodeRow } from '../../../model/row/columns.ts'
import { getOwnAmounts } from '../../../model/row/row.ts'
import type { Db, DbSession } from '../../../store/db-session.ts'
import type { ListAccess } from '../../access.ts'
import { createChangeRequest } from '../../changes/change-log.ts'
import { diffItemContent } from '../../changes/diff.ts'
import { createItemChangeRunner, type ItemNotFound } from '../../changes/item-change.ts'
import { listWriter } from '../../changes/list-writer.ts'
import { type ChangeApplied, type ChangeOutcome, type ChangeRejected, toChangeResult } from '../../changes/results.ts'
import { type Item, type LockedList, toItemContent } from '../../changes/rows.ts'
import type { ListStore } from '../../store.ts'
import { createSingleItemOperations, type ItemEdits, rememberPriceBasis } from '../edit.ts'
import { type ButtonConflict, type ButtonPress, guardButton, outdatedError } from './guard.ts'

const hasSameUnit = (a: Amount, b: Amount): boolean => toUnitComparisonKey(a.unit) === toUnitComparisonKey(b.unit)

export function createAmountAndPriceButtonOperations(store: ListStore) {
  const { edit } = createSingleItemOperations(store)
  const changeItem = createItemChangeRunner(store)

  return {
    /** Sets the household's share of an item's amount, unless the amount has changed since the offer. */
    setAmount(
      db: DbSession,
      access: ListAccess,
      id: number,
      { thousandths, unit }: { thousandths: number; unit?: string | undefined },
      press: ButtonPress
    ) {
      const { actorId } = access
      async function resolve(tx: Db, list: LockedList, item: Item): Promise<ItemEdits> {
        const guard = await guardButton(tx, list, press, {
          // The same confirmation offers to add up, and its user may try that first.
          isIgnored: ({ accountId, kind }) => accountId === actorId && (kind === 'add' || kind === 'adjust')
        })
        const offered = guard.toOffered(item)
        const wanted = { thousandths, unit: unit ?? offered.unit }
        const isSet = isSameAmount(wanted, getOwnAmounts(decodeRow(item))[0])
        if (!isSameAmount(item, offered) && !isSet) throw outdatedError('amount', item.name)
        return { ownAmount: { value: wanted } }
      }
      const edits = { thousandths: { value: thousandths }, ...(unit !== undefined && { unit: { value: unit } }) }
      return edit<ButtonConflict>(db, access, id, edits, press.key, { resolve, seen: { version: press.shownVersion } })
    },

    /**
     * Makes an item's price one for each or for all of its amount, unless the price has changed since the offer. An item
     * without a price stays as it is.
     */
    async setPriceBasis(
      db: DbSession,
      access: ListAccess,
      id: number,
      basis: PriceBasis,
      press: ButtonPress = {}
    ): Promise<ChangeApplied | ChangeRejected | ItemNotFound | ButtonConflict> {
      const changeRequest = createChangeRequest(access.actorId, press.key, 'price basis', access.id, id, basis)
      const outcome = await changeItem(db, changeRequest, access, id, {}, async (tx, list, item) => {
        const before = toItemContent(item)
        const switched = { ...before, pricePer: toPricePer(basis, item) }
        const priceEdit = { price: false, pricePer: true, isRate: basis === 'each' }
        const after =
          (item.price !== null && completeEdit(before, switched, { language: access.language ?? 'en' }, priceEdit)) ||
          before
        const diff = diffItemContent(before, after)
        if (diff) {
          const guard = await guardButton(tx, list, press)
          if (!hasSameUnit(item, guard.toOffered(item))) throw outdatedError('amount', item.name)
          guard.assertUnchanged(item, ['price', 'pricePer'], 'price')
          await listWriter.update(tx, list, id, after)
        }
        const sideEffects = { priceBases: await rememberPriceBasis(tx, list, before, after) }
        return { kind: 'edit', detail: { items: [{ id, before: {}, after: {}, ...diff }] }, sideEffects }
      })
      return toChangeResult(outcome as ChangeOutcome<ItemNotFound | ButtonConflict>)
    }
  }
}
