// The buttons that set an item's amount, or what its price buys.

import { toUnitComparisonKey } from '../../../model/amounts/quantity.ts'
import type { Amount } from '../../../model/amounts/units.ts'
import { type PriceBasis, toPricePer } from '../../../model/prices/basis.ts'
import type { Db, DbSession } from '../../../store/db-session.ts'
import type { ListAccess } from '../../access.ts'
import { createChangeRequest } from '../../changes/change-log.ts'
import { diffItemContent, type ItemChange } from '../../changes/diff.ts'
import { createItemChangeRunner, type ItemNotFound } from '../../changes/item-change.ts'
import { type Item, type LockedList, listWriter, toItemContent } from '../../changes/list-writer.ts'
import { type ChangeApplied, type ChangeOutcome, type ChangeRejected, toChangeResult } from '../../changes/results.ts'
import type { HistoryChange } from '../../history/queries.ts'
import type { ListStore } from '../../store.ts'
import { createSingleItemOperations, rememberPriceBasis } from '../edit.ts'
import {
  type ButtonConflict,
  type ButtonPress,
  outdatedError,
  readFieldsAtOffer,
  setsAny,
  toOfferedItem
} from './offer.ts'

const AMOUNT_FIELDS = ['thousandths', 'unit'] as const
const PRICE_FIELDS = ['price', 'pricePer', 'unit'] as const

const hasSameUnit = (a: Amount, b: Amount): boolean => toUnitComparisonKey(a.unit) === toUnitComparisonKey(b.unit)
const isSameAmount = (a: Amount, b: Amount): boolean => a.thousandths === b.thousandths && hasSameUnit(a, b)

/** An addition offers to switch the basis, and so do the buttons that set the amount, the basis or any shop. */
const offersBasis = ({ kind }: HistoryChange, entry: ItemChange): boolean =>
  kind === 'add' ||
  (kind === 'edit' &&
    (setsAny(entry, AMOUNT_FIELDS) ||
      Object.keys(entry.after ?? {}).every(field => field === 'pricePer' || field === 'shop')))

export function createAmountAndPriceButtonOperations(store: ListStore) {
  const { edit } = createSingleItemOperations(store)
  const changeItem = createItemChangeRunner(store)

  return {
    /** Sets an item's amount, unless that has changed since the item was reported as a duplicate. */
    setAmount(
      db: DbSession,
      access: ListAccess,
      id: number,
      { thousandths, unit }: { thousandths: number; unit?: string | undefined },
      press: ButtonPress
    ) {
      async function check(tx: Db, list: LockedList, item: Item): Promise<void> {
        const earlier = await readFieldsAtOffer(tx, list, {
          ...press,
          actorId: access.actorId,
          ids: [id],
          fields: AMOUNT_FIELDS,
          version: press.shownVersion,
          // The same confirmation offers to add up, and its user may try that first.
          isIgnored: ({ accountId, kind }) => accountId === access.actorId && (kind === 'add' || kind === 'adjust'),
          isOffer: ({ detail }) => detail.present?.some(duplicate => duplicate.item.id === id) ?? false
        })
        const offered = toOfferedItem(item, earlier)
        const wanted = { thousandths, unit: unit ?? offered.unit }
        if (!isSameAmount(item, offered) && !isSameAmount(item, wanted)) throw outdatedError('amount', item.name)
      }
      const edits = { thousandths: { value: thousandths }, ...(unit !== undefined && { unit: { value: unit } }) }
      return edit<ButtonConflict>(db, access, id, edits, press.key, { check })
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
        const after = item.price === null ? before : { ...before, pricePer: toPricePer(basis, item) }
        const diff = diffItemContent(before, after)
        if (diff) {
          const earlier = await readFieldsAtOffer(tx, list, {
            ...press,
            actorId: access.actorId,
            ids: [id],
            fields: PRICE_FIELDS,
            isOffer: (change, entries) => entries.some(entry => offersBasis(change, entry))
          })
          const offered = toOfferedItem(item, earlier)
          if (!hasSameUnit(item, offered)) throw outdatedError('amount', item.name)
          if (item.price !== offered.price || item.pricePer !== offered.pricePer)
            throw outdatedError('price', item.name)
          await listWriter.update(tx, list, id, after)
        }
        const sideEffects = { priceBases: await rememberPriceBasis(tx, list, before, after) }
        return { kind: 'edit', detail: { items: [{ id, before: {}, after: {}, ...diff }] }, sideEffects }
      })
      return toChangeResult(outcome as ChangeOutcome<ItemNotFound | ButtonConflict>)
    }
  }
}
