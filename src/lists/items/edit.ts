import { isValidQuantity, toUnitComparisonKey } from '../../model/amounts/quantity.ts'
import { type Amount, areUnitsRelated } from '../../model/amounts/units.ts'
import { applyStep, completeEdit } from '../../model/items/edits.ts'
import type { EditableItem, ItemFieldKey, ItemFieldValue } from '../../model/items/fields.ts'
import { findPriceBasis, hasBasisChoice, type PriceBasis } from '../../model/prices/basis.ts'
import type { NoteAmountEdit } from '../../model/row/columns.ts'
import { readEditedNote, splitSeenNote } from '../../model/row/columns.ts'
import { findSnoozeEnd, type ItemTiming, isUrgent, setUrgency } from '../../model/row/timing.ts'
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
import { listWriter, toUpdatedItem } from '../changes/list-writer.ts'
import {
  type ChangeApplied,
  type ChangeOutcome,
  type ChangeRejected,
  isSuccess,
  toChangeResult
} from '../changes/results.ts'
import { type Item, type LockedList, toItemContent } from '../changes/rows.ts'
import { toItemEditDigestInput } from '../frozen-formats.ts'
import type { SeenState } from '../history/item-trace.ts'
import type { ItemRef } from '../ids.ts'
import { isItemId } from '../ids.ts'
import { resolveItemAisles } from '../layout/queries.ts'
import { findChosenBasis, listPriceBasisKeys, priceBasisQueries } from '../prices/basis-choices.ts'
import { chooseListCurrency, type OtherCurrencyRejection, writeListCurrency } from '../prices/list-currency.ts'
import type { ChoiceChange } from '../product-choices.ts'
import type { ListStore } from '../store.ts'
import { type ButtonConflict, outdatedError } from './buttons/guard.ts'
import { toStoredAisleEdit, updateAisle } from './edit-aisle.ts'
import { resolveNoteEdit } from './edit-note.ts'
import { findMergeableIds } from './merge-rows.ts'
import type { ItemWithSharedFlag } from './queries.ts'
import { changeSeenItem } from './seen/change-item.ts'
import { RowWriter } from './seen/row-writer.ts'
import type { RuleReport } from './seen/rule.ts'
import { toRuleReport } from './seen/rule.ts'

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
  urgent?: FieldEdit<boolean>
  snoozedUntil?: FieldEdit<number | null>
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
  /** Without it, the edit applies to the item as it is. */
  seen?: SeenState | undefined
  /** @see SeenItemChange.restores */
  restores?: boolean
  /** With `seen`, runs under the list's lock, and returns the edits to apply. It may reject them by throwing `Rollback`. */
  resolve?(tx: Db, list: LockedList, item: Item): Promise<ItemEdits>
}

/** What an edit did, for its confirmation. */
export interface EditReport {
  before: ItemContent
  after: ItemContent
  currency: string
  /** Set if the edit made the item the same as another row. */
  canMerge: boolean
  /** The item afterwards, unless it was joined with another row. */
  item: Item | undefined
}

type OutOfBounds = { status: 'outOfBounds' }
type NoRoom = { status: 'full' | 'undoFull' | 'overtaken' }
type StepRejection = OutOfBounds | ButtonConflict | NoRoom
type ConflictRejection = { status: 'conflict'; id: number; conflicts: FieldEditConflict[] }

type EditContext = Pick<ListAccess, 'language' | 'localeCurrency'> &
  Pick<EditOptions, 'currency' | 'seenAisleId' | 'isRate' | 'isEntered'> & {
    at: number
    /** Set if the change has already saved something else. */
    hasOtherEffect?: boolean
  }

/**
 * Sets fields of an item of a locked list. Returns the change to record.
 * @throws `Rollback` with status `conflict`, `outOfBounds` or `otherCurrency`
 */
export async function editLockedItem(
  tx: Db,
  list: LockedList,
  item: Item,
  fields: ItemEdits,
  { at, language, localeCurrency, currency: typedCurrency, seenAisleId, isRate, isEntered, hasOtherEffect }: EditContext
): Promise<ChangeDraft<EditReport>> {
  const before = toItemContent(item)
  const aisle = await toStoredAisleEdit(tx, list, item.aisle, { seenAisleId, ...fields })
  const { edited, sets, conflicts } = applyEdits(before, { ...fields, ...(aisle && { aisle }) }, at)
  const note = fields.note && resolveNoteEdit(before, fields.note)
  if (note?.conflict) conflicts.push(note.conflict)
  const amounts = [...(note?.amounts ?? []), ...(fields.amounts?.value ?? [])]
  const rowEdit = { isRate, words: note?.words, amounts, ownAmount: fields.ownAmount?.value, ...sets }
  const mayBeOnePack = isEntered && before.price !== null && edited.thousandths !== before.thousandths
  const basis = mayBeOnePack ? ((await findChosenBasis(tx, list, edited)) ?? guessPriceBasis(edited)) : 'each'
  const after = completeEdit(before, edited, { language: language ?? 'en', findPriceBasis: () => basis }, rowEdit)
  if (!after) throw new Rollback<OutOfBounds>({ status: 'outOfBounds' })
  const aisles = await updateAisle(tx, list, { before, after }, aisle !== undefined, language)
  const diff = diffItemContent(before, after)
  if (conflicts.length > 0 && !diff && !hasOtherEffect)
    throw new Rollback<ConflictRejection>({ status: 'conflict', id: item.id, conflicts })
  if (!isValidQuantity(after.thousandths)) throw new Rollback<OutOfBounds>({ status: 'outOfBounds' })
  const currency = chooseListCurrency(list.currency, [{ currency: typedCurrency, ...after }], localeCurrency)
  const priceBases = fields.pricePer ? await rememberPriceBasis(tx, list, before, after) : []
  if (diff) await listWriter.update(tx, list, item.id, after)
  const writer = new RowWriter(tx, list, at)
  writer.entries.push({ id: item.id, before: {}, after: {}, ...diff })
  if (after.doneAt === null) await writer.joinCancelled([{ id: item.id, ...after, doneAt: before.doneAt }])
  const mayHaveTwin = after.name !== before.name || after.unit !== before.unit || after.shop !== before.shop
  const canMerge = mayHaveTwin && (await findMergeableIds(tx, list, [item.id], language)).length > 0
  const written = diff ? toUpdatedItem(list, item.id, after) : item
  return {
    kind: 'edit',
    detail: {
      ...writer.detail,
      ...(conflicts.length > 0 && { conflicts }),
      ...(aisles && { aisles })
    },
    sideEffects: { priceBases, ...(await writeListCurrency(tx, list, currency)) },
    otherBytes: writer.otherBytes,
    added: after.name === before.name ? [] : [after],
    report: { before, after, currency, canMerge, item: writer.entries.length === 1 ? written : undefined }
  }
}

/** Like `editLockedItem`, for an item as its author saw it. */
export function editSeenItem(
  tx: Db,
  list: LockedList,
  id: number,
  fields: ItemEdits,
  context: EditContext & Pick<EditOptions, 'restores' | 'resolve'> & { seen: SeenState }
): Promise<ChangeDraft<EditReport>> {
  const { thousandths, unit, amounts, ownAmount, ...details } = fields
  return changeSeenItem(tx, list, id, context.seen, {
    ...context,
    predict(seen) {
      const note = fields.note && resolveNoteEdit(seen, fields.note)
      if (fields.note)
        details.note = {
          ...fields.note,
          value: readEditedNote(fields.note.value, splitSeenNote(seen, fields.note.seen)).words
        }
      const edited = {
        ...seen,
        name: fields.name?.value ?? seen.name,
        thousandths: thousandths?.value ?? seen.thousandths,
        unit: unit?.value ?? seen.unit
      }
      const edit = { amounts: [...(note?.amounts ?? []), ...(amounts?.value ?? [])], ownAmount: ownAmount?.value }
      return completeEdit(seen, edited, { language: list.language ?? 'en' }, edit)
    },
    apply: async item => editLockedItem(tx, list, item, (await context.resolve?.(tx, list, item)) ?? fields, context),
    applyDetails: item => editLockedItem(tx, list, item, details, { ...context, hasOtherEffect: true })
  })
}

async function stepLockedItem(tx: Db, list: LockedList, item: Item, step: Amount): Promise<ChangeDraft> {
  const before = toItemContent(item)
  const after = applyStep(before, step, list.language ?? 'en')
  if (!after && !areUnitsRelated(step.unit, item.unit)) throw outdatedError('amount', item.name)
  if (!after) throw new Rollback<OutOfBounds>({ status: 'outOfBounds' })
  const diff = await listWriter.replace(tx, list, item, after)
  // A retry reads the quantity here, also if only a further amount has changed.
  const entry = {
    id: item.id,
    before: { thousandths: before.thousandths, ...diff.before },
    after: { thousandths: after.thousandths, ...diff.after }
  }
  return { kind: 'adjust', detail: { items: [entry] } }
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
      { verb = 'adjust', unit, seen }: IdempotencyVerbOption & { unit?: string | undefined; seen?: SeenState } = {}
    ): Promise<
      ChangeApplied<{ id: number; thousandths: number } & RuleReport> | ChangeRejected | ItemNotFound | StepRejection
    > {
      const changeRequest = createChangeRequest(list.actorId, key, verb, list.id, ref, delta)
      const toStep = (item: Amount) => ({ thousandths: delta, unit: unit ?? item.unit })
      const outcome = await (seen && isItemId(ref)
        ? changes.applyToList(db, changeRequest, list, (tx, list) =>
            changeSeenItem(tx, list, ref, seen, {
              at: changeRequest.at,
              isStep: true,
              predict: item => applyStep(item, toStep(item), list.language ?? 'en'),
              apply: item => stepLockedItem(tx, list, item, toStep(item))
            })
          )
        : changeItem(db, changeRequest, list, ref, {}, (tx, list, item) =>
            stepLockedItem(tx, list, item, toStep(item))
          ))
      return toChangeResult(outcome as ChangeOutcome<ItemNotFound | StepRejection>, change => ({
        ...toRuleReport(change.detail),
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
      { currency, seenAisleId, isRate, isEntered, seen, restores, resolve, ...precondition }: EditOptions = {}
    ): Promise<
      | ChangeApplied<{ id: number; item: Item | undefined; report?: EditReport } & RuleReport>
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
      const context = { at: changeRequest.at, currency, seenAisleId, isRate, isEntered, ...list }
      type Rejection = ItemEditRejection | ConflictRejection
      const outcome = await (seen && isItemId(ref)
        ? changes.applyToList<Rejection, EditReport>(db, changeRequest, list, (tx, list) =>
            editSeenItem(tx, list, ref, fields, {
              ...context,
              seen,
              ...(restores && { restores }),
              ...(resolve && { resolve })
            })
          )
        : changeItem<Rejection, EditReport>(db, changeRequest, list, ref, precondition, (tx, list, item) =>
            editLockedItem(tx, list, item, fields, context)
          ))
      if (outcome.status === 'conflict')
        return { ...outcome, version: undefined, item: await items.find(db, list, outcome.id) }
      if (!isSuccess(outcome)) return outcome
      const { status, listId, version, detail, report } = outcome
      const id = getChangedItemId(outcome)
      // The fields without a conflict were saved.
      if (detail.conflicts?.length)
        return { status: 'conflict', version, item: await items.find(db, list, id), conflicts: detail.conflicts }
      // The rule for a seen item may write it too, which the report does not cover.
      const written = seen ? undefined : report?.item
      const item = written ? (await resolveItemAisles(db, list, [written]))[0] : await items.find(db, list, id)
      return { status, listId, version, item, id, ...toRuleReport(detail), ...(report && { report }) }
    }
  }
}

/** The reasons why an edit of an item is rejected. */
export type ItemEditRejection = ItemNotFound | StepRejection | StaleItemRejection | OtherCurrencyRejection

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

/** A value that a client only sends back changes nothing. */
function editTiming(before: ItemContent, { urgent, snoozedUntil }: ItemEdits, at: number): Partial<ItemTiming> {
  const end = findSnoozeEnd(before, at)
  const setsUrgency = urgent && (urgent.value !== isUrgent(before) || (urgent.value && end !== null && !snoozedUntil))
  return {
    ...(setsUrgency && setUrgency(before, urgent.value, at)),
    ...(snoozedUntil && snoozedUntil.value !== end && { snoozedUntil: snoozedUntil.value, shopSnoozes: null })
  }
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
  const {
    done,
    urgent: _urgent,
    snoozedUntil: _snoozedUntil,
    aisleId: _aisleId,
    note: _note,
    amounts: _amounts,
    ownAmount: _ownAmount,
    ...valueEdits
  } = fields
  const after = { ...before, ...editTiming(before, fields, at) }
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
  if (after.shop !== before.shop) after.usualShop = null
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
