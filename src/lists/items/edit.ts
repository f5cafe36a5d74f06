import { isValidQuantity, toUnitComparisonKey } from '../../model/amounts/quantity.ts'
import { type Amount, areUnitsRelated } from '../../model/amounts/units.ts'
import { applyStep, completeEdit } from '../../model/items/edits.ts'
import type { EditableItem, ItemFieldKey, ItemFieldValue } from '../../model/items/fields.ts'
import { findPriceBasis, hasBasisChoice, type PriceBasis } from '../../model/prices/basis.ts'
import type { NoteAmountEdit } from '../../model/row/columns.ts'
import type { Db, DbSession } from '../../store/db-session.ts'
import { Rollback } from '../../store/errors.ts'
import { guessPriceBasis } from '../../text/prices/packs.ts'
import type { ListAccess } from '../access.ts'
import {
  type ChangeDraft,
  createChangeRequest,
  type IdempotencyVerbOption,
  type Precondition,
  toPreconditionDigestInput
} from '../changes/change-log.ts'
import { diffItemContent, type FieldEditConflict, getChangedItemId, type ItemContent } from '../changes/diff.ts'
import { createItemChangeRunner, type ItemNotFound, type StaleItemRejection } from '../changes/item-change.ts'
import { type Item, type LockedList, listWriter, toItemContent } from '../changes/list-writer.ts'
import {
  type ChangeApplied,
  type ChangeOutcome,
  type ChangeRejected,
  isSuccess,
  toChangeResult
} from '../changes/results.ts'
import { toItemEditDigestInput } from '../frozen-formats.ts'
import type { ItemRef } from '../ids.ts'
import { findChosenBasis, listPriceBasisKeys, priceBasisQueries } from '../prices/basis-choices.ts'
import { chooseListCurrency, type OtherCurrencyRejection, writeListCurrency } from '../prices/list-currency.ts'
import type { ChoiceChange } from '../product-choices.ts'
import type { ListStore } from '../store.ts'
import { type ButtonConflict, outdatedError } from './buttons/guard.ts'
import { toStoredAisleEdit, updateAisle } from './edit-aisle.ts'
import { resolveNoteEdit } from './edit-note.ts'
import { findMergeableIds } from './merge-rows.ts'
import type { ItemWithSharedFlag } from './queries.ts'

/**
 * A field's new value, and in `seen` the value that the user saw when editing. The property names are part of the
 * idempotency digest.
 */
interface FieldEdit<V> {
  seen?: V | undefined
  value: V
}

/** The fields of an item to set, and its ticked state. */
export type ItemEdits = { [K in ItemFieldKey]?: FieldEdit<EditableItem[K]> } & {
  done?: FieldEdit<boolean>
  aisleId?: FieldEdit<string>
  /** The changes of the amounts below the item's name. */
  amounts?: FieldEdit<readonly NoteAmountEdit[]>
  ownAmount?: FieldEdit<Amount>
}

interface EditOptions extends Precondition {
  /** The sign or code of a typed price. */
  currency?: string | undefined
  /** @see RequestedAisle */
  seenAisleId?: string | undefined
  /** @see RowEdit.isRate */
  isRate?: boolean
  /** Set if a user has entered the quantity, which may then be what one pack holds. */
  isEntered?: boolean
  /** Runs first under the list's lock, and returns the edits to apply. It may reject them by throwing `Rollback`. */
  resolve?(tx: Db, list: LockedList, item: Item): Promise<ItemEdits>
}

/** What an edit did, for its confirmation. */
export interface EditReport {
  before: ItemContent
  after: ItemContent
  currency: string
  /** Set if the edit made the item the same as another row. */
  canMerge: boolean
}

type OutOfBounds = { status: 'outOfBounds' }
type StepRejection = OutOfBounds | ButtonConflict
type ConflictRejection = { status: 'conflict'; conflicts: FieldEditConflict[] }

type EditContext = Pick<ListAccess, 'language' | 'localeCurrency'> &
  Pick<EditOptions, 'currency' | 'seenAisleId' | 'isRate' | 'isEntered'> & { at: number }

/**
 * Sets fields of an item of a locked list. Returns the change to record.
 * @throws `Rollback` with status `conflict`, `outOfBounds` or `otherCurrency`
 */
export async function editLockedItem(
  tx: Db,
  list: LockedList,
  item: Item,
  fields: ItemEdits,
  { at, language, localeCurrency, currency: typedCurrency, seenAisleId, isRate, isEntered }: EditContext
): Promise<ChangeDraft<EditReport>> {
  const before = toItemContent(item)
  const aisle = await toStoredAisleEdit(tx, list, item.aisle, { ...fields, seenAisleId })
  const { edited, sets, conflicts } = applyEdits(before, { ...fields, ...(aisle && { aisle }) }, at)
  const note = fields.note && resolveNoteEdit(before, fields.note)
  if (note?.conflict) conflicts.push(note.conflict)
  const amounts = [...(note?.amounts ?? []), ...(fields.amounts?.value ?? [])]
  const rowEdit = { ...sets, isRate, words: note?.words, amounts, ownAmount: fields.ownAmount?.value }
  const mayBeOnePack = isEntered && before.price !== null && edited.thousandths !== before.thousandths
  const basis = mayBeOnePack ? ((await findChosenBasis(tx, list, edited)) ?? guessPriceBasis(edited)) : 'each'
  const after = completeEdit(before, edited, { language: language ?? 'en', findPriceBasis: () => basis }, rowEdit)
  if (!after) throw new Rollback<OutOfBounds>({ status: 'outOfBounds' })
  const aisles = await updateAisle(tx, list, { before, after }, aisle !== undefined, language)
  const diff = diffItemContent(before, after)
  if (conflicts.length > 0 && !diff) throw new Rollback<ConflictRejection>({ status: 'conflict', conflicts })
  if (!isValidQuantity(after.thousandths)) throw new Rollback<OutOfBounds>({ status: 'outOfBounds' })
  const currency = chooseListCurrency(list.currency, [{ ...after, currency: typedCurrency }], localeCurrency)
  const priceBases = fields.pricePer ? await rememberPriceBasis(tx, list, before, after) : []
  if (diff) await listWriter.update(tx, list, item.id, after)
  const mayHaveTwin = after.name !== before.name || after.unit !== before.unit || after.shop !== before.shop
  const canMerge = mayHaveTwin && (await findMergeableIds(tx, list, [item.id], language)).length > 0
  return {
    kind: 'edit',
    detail: {
      items: [{ id: item.id, ...(diff ?? { before: {}, after: {} }) }],
      ...(conflicts.length > 0 && { conflicts }),
      ...(aisles && { aisles })
    },
    sideEffects: { priceBases, ...(await writeListCurrency(tx, list, currency)) },
    added: after.name === before.name ? [] : [after],
    report: { before, after, currency, canMerge }
  }
}

/** Creates the operations that change a single item, identified by its id or uid. */
export function createSingleItemOperations({ items, changes }: ListStore) {
  const changeItem = createItemChangeRunner({ changes })

  return {
    /**
     * Adds `delta` thousandths, which may be negative, to an item's quantity. `unit` is the one that the user saw, which
     * a merge may have changed since.
     */
    async adjust(
      db: DbSession,
      list: ListAccess,
      ref: ItemRef,
      delta: number,
      key?: string,
      { verb = 'adjust', unit }: IdempotencyVerbOption & { unit?: string | undefined } = {}
    ): Promise<ChangeApplied<{ id: number; thousandths: number }> | ChangeRejected | ItemNotFound | StepRejection> {
      const changeRequest = createChangeRequest(list.actorId, key, verb, list.id, ref, delta)
      const { language = 'en' } = list
      const outcome = await changeItem<StepRejection>(db, changeRequest, list, ref, {}, async (tx, list, item) => {
        const [before, step] = [toItemContent(item), { thousandths: delta, unit: unit ?? item.unit }]
        const after = applyStep(before, step, language)
        if (!after && !areUnitsRelated(step.unit, item.unit)) throw outdatedError('amount', item.name)
        if (!after) throw new Rollback<OutOfBounds>({ status: 'outOfBounds' })
        await listWriter.update(tx, list, item.id, after)
        const diff = diffItemContent(before, after)
        // A retry reads the quantity here, also if only a further amount has changed.
        const entry = {
          id: item.id,
          before: { thousandths: before.thousandths, ...diff?.before },
          after: { thousandths: after.thousandths, ...diff?.after }
        }
        return { kind: 'adjust', detail: { items: [entry] } }
      })
      return toChangeResult(outcome as ChangeOutcome<ItemNotFound | StepRejection>, change => ({
        id: getChangedItemId(change),
        thousandths: change.detail.items[0]?.after?.thousandths as number
      }))
    },

    /**
     * Sets fields of an item. A field with `seen` is set only if it still has that value, which prevents lost updates.
     * Two users may concurrently edit different fields of one item.
     */
    async edit<CheckRejection = never>(
      db: DbSession,
      list: ListAccess,
      ref: ItemRef,
      fields: ItemEdits,
      key?: string,
      { currency, seenAisleId, isRate, isEntered, resolve, ...precondition }: EditOptions = {}
    ): Promise<
      | ChangeApplied<{ id: number; item: ItemWithSharedFlag | undefined; report?: EditReport }>
      | {
          status: 'conflict'
          version: number | undefined
          item: ItemWithSharedFlag | undefined
          conflicts: FieldEditConflict[]
        }
      | ItemEditRejection
      | CheckRejection
      | ChangeRejected
    > {
      const changeRequest = createChangeRequest(
        list.actorId,
        key,
        'edit',
        list.id,
        ref,
        toPreconditionDigestInput(precondition).join(),
        toItemEditDigestInput(fields)
      )
      const context = { ...list, at: changeRequest.at, currency, seenAisleId, isRate, isEntered }
      const outcome = await changeItem<OutOfBounds | ConflictRejection | OtherCurrencyRejection, EditReport>(
        db,
        changeRequest,
        list,
        ref,
        precondition,
        async (tx, list, item) => editLockedItem(tx, list, item, (await resolve?.(tx, list, item)) ?? fields, context)
      )
      if (outcome.status === 'conflict')
        return { ...outcome, version: undefined, item: await items.find(db, list, ref) }
      if (!isSuccess(outcome)) return outcome
      const { status, listId, version, detail, report } = outcome
      const item = await items.find(db, list, ref)
      // The fields without a conflict were saved.
      if (detail.conflicts?.length) return { status: 'conflict', version, item, conflicts: detail.conflicts }
      return { status, listId, version, item, id: getChangedItemId(outcome), ...(report && { report }) }
    }
  }
}

/** The reasons why an edit of an item is rejected. */
export type ItemEditRejection = ItemNotFound | OutOfBounds | StaleItemRejection | OtherCurrencyRejection

/** Stores an edit's switch between each and for all as the list's choice for the product, and returns that change. */
export async function rememberPriceBasis(
  tx: Db,
  list: LockedList,
  before: ItemContent,
  after: ItemContent
): Promise<ChoiceChange<PriceBasis>[]> {
  const basis = after.price !== null && hasBasisChoice(after) && findPriceBasis(after)
  if (!basis || after.pricePer === before.pricePer || basis === findPriceBasis(before)) return []
  return priceBasisQueries.set(tx, list, listPriceBasisKeys(after, list.language), basis)
}

/**
 * Applies edits to an item's content. Fields that another user has changed in the meantime keep their value and are
 * listed in `conflicts`.
 */
function applyEdits(
  before: ItemContent,
  fields: ItemEdits,
  at: number
): { edited: ItemContent; sets: Record<'price' | 'pricePer', boolean>; conflicts: FieldEditConflict[] } {
  const { done, aisleId: _aisleId, note: _note, amounts: _amounts, ownAmount: _ownAmount, ...valueEdits } = fields
  const after = { ...before }
  const conflicts: FieldEditConflict[] = []
  if (done) after.doneAt = done.value ? (before.doneAt ?? at) : null
  for (const [field, edit] of Object.entries(valueEdits) as [ItemFieldKey, FieldEdit<ItemFieldValue>][]) {
    const theirs = before[field]
    // A row shows a unit in the number that suits its quantity, which need not be the stored one.
    const isSeenUnit = field === 'unit' && toUnitComparisonKey(String(edit.seen)) === toUnitComparisonKey(before.unit)
    if (edit.seen === undefined || theirs === edit.seen || isSeenUnit || theirs === edit.value)
      Object.assign(after, { [field]: edit.value })
    else conflicts.push({ field, seen: edit.seen, theirs, yours: edit.value })
  }
  // A price means something only with the quantity that it buys, so a conflict in either holds back both.
  if (conflicts.some(({ field }) => field === 'price' || field === 'pricePer')) {
    for (const field of ['price', 'pricePer'] as const) {
      if (after[field] === before[field]) continue
      conflicts.push({ field, seen: before[field], theirs: before[field], yours: after[field] })
      after[field] = before[field]
    }
  }
  const isSet = (field: 'price' | 'pricePer') =>
    fields[field]?.value === after[field] && fields[field]?.seen !== after[field]
  const sets = { price: isSet('price'), pricePer: isSet('pricePer') }
  return { edited: after, sets, conflicts }
}
