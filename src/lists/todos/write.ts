// Writes a to-do to a locked list, as an ordinary addition, edit, tick or removal.

import { getTranslatorForLanguage } from '../../i18n/index.ts'
import { MAX_TODO_EXTRAS_BYTES } from '../../model/limits.ts'
import { type PriceBasis, toPricePer } from '../../model/prices/basis.ts'
import { decodeRow } from '../../model/row/columns.ts'
import { divideRow, subtractPurchases } from '../../model/row/rest.ts'
import { getQuantity } from '../../model/row/row.ts'
import type { Db } from '../../store/db.ts'
import { Rollback } from '../../store/errors.ts'
import type { ChangeDraft } from '../changes/change-log.ts'
import type { AppWrite } from '../changes/diff.ts'
import { changesList, getChangedItemId } from '../changes/diff.ts'
import { listWriter } from '../changes/list-writer.ts'
import type { NothingToDoResult } from '../changes/results.ts'
import { type Item, type LockedList, toItemContent } from '../changes/rows.ts'
import { traceItem } from '../history/item-trace.ts'
import { toContent } from '../items/add/complete.ts'
import { addToLockedList } from '../items/add/service.ts'
import type { NewItem } from '../items/add/types.ts'
import { removeFromLockedList, removeTracedItem } from '../items/bulk.ts'
import { type EditReport, editLockedItem, editSeenItem, type ItemEdits } from '../items/edit.ts'
import { RowWriter } from '../items/seen/row-writer.ts'
import { isOtherProduct } from '../items/seen/rule.ts'
import { tickLockedItems, toTickChange } from '../items/tick.ts'
import { NO_EXTRAS, serializeExtras, type TodoExtras, todoExtrasQueries } from '../items/todo-extras.ts'
import { findChosenBasis } from '../prices/basis-choices.ts'
import type { ListStore } from '../store.ts'
import type { EarlierState } from './earlier-states.ts'
import { findClearedItem, listStatesSince, readTodoHistory } from './earlier-states.ts'
import { generateIdentity, type TodoIdentity } from './identity.ts'
import { splitUrgency } from './priority.ts'
import { todoQueries } from './queries.ts'
import { reconcileTodo, type TodoUpdate } from './stale-copies.ts'
import {
  cleanDescription,
  formatSummary,
  isSameText,
  joinNotes,
  parseSummary,
  type SummaryOptions,
  toItemNote
} from './text.ts'
import { type StoredTodo, type SubmittedTodo, type Todo, type TodoApp, toTodo, withRevision } from './todo.ts'

export interface TodoWriteContext extends SummaryOptions {
  actorId: number
  at: number
  localeCurrency: string | undefined
}

/** For `uidConflict`, `name` is that of the to-do which has the UID, or whose UID would change. */
export type TodoRejection = { status: 'uidConflict'; name: string } | { status: 'extrasTooLarge' }

/** Stores the actor's extras if they have changed, and returns the bytes written. */
async function writeExtras(
  tx: Db,
  list: LockedList,
  { itemId, before, after, note }: { itemId: number; before: TodoExtras; after: TodoExtras; note: string },
  { actorId, at }: TodoWriteContext
): Promise<number> {
  const extras = serializeExtras(toItemNote(note) === note ? after : { ...after, longNote: note })
  if (extras === serializeExtras(before)) return 0
  const bytes = Buffer.byteLength(extras)
  if (bytes > MAX_TODO_EXTRAS_BYTES) throw new Rollback<TodoRejection>({ status: 'extrasTooLarge' })
  await todoExtrasQueries.saveExtras(tx, { accountId: actorId, itemId, listId: list.id, extras, checkedAt: at })
  return bytes
}

/** Gives another name or UID to a removed item that has this one, so that an undo cannot bring back a duplicate. */
async function releaseIdentity(tx: Db, list: LockedList, identity: TodoIdentity, at: number): Promise<void> {
  for (const field of ['uid', 'name'] as const) {
    const [holder] = await todoQueries.findHolders(tx, list, field, [identity[field]])
    if (!holder) continue
    if ((await listWriter.findByIds(tx, list, [holder.itemId])).size > 0)
      throw new Rollback<TodoRejection>({ status: 'uidConflict', name: holder.name })
    await todoQueries.saveIdentity(tx, {
      ...holder,
      [field]: generateIdentity()[field],
      listId: list.id,
      checkedAt: at
    })
  }
}

/**
 * Returns what is still to buy of a to-do whose item was bought and cleared before the app could see that.
 * @throws `Rollback` with status `nothingToDo` if that is nothing
 */
async function subtractClearedPurchase(
  tx: Db,
  list: LockedList,
  { name, summary, description, isDone }: SubmittedTodo,
  parsed: NewItem,
  { language }: TodoWriteContext
): Promise<NewItem> {
  const [holder] = await todoQueries.findHolders(tx, list, 'name', [name])
  const bought = holder && (await findClearedItem(tx, list, holder.itemId))
  if (!bought || (!isDone && isOtherProduct(list, bought, parsed))) return parsed
  // Without any other change, the user has unticked it.
  if (!isDone && isSameText(summary, formatSummary(bought, language)) && isSameText(description, bought.note))
    return parsed
  const rest = isDone ? undefined : subtractPurchases(decodeRow(toContent(parsed)), [decodeRow(bought)])
  if (!rest) throw new Rollback<NothingToDoResult>({ status: 'nothingToDo' })
  return { ...parsed, ...getQuantity(rest), isCounted: true }
}

/**
 * Adds a to-do in a row of its own, because the app reads it back.
 * @param app undefined if it has said that the to-do is new
 */
export async function addTodo(
  store: ListStore,
  tx: Db,
  list: LockedList,
  submitted: SubmittedTodo,
  app: TodoApp | undefined,
  context: TodoWriteContext
): Promise<ChangeDraft<unknown>> {
  const { name, uid, summary, description, isDone } = submitted
  const { extras, isUrgent: urgent = false } = splitUrgency(submitted.extras, NO_EXTRAS)
  const { at, language, localeCurrency } = context
  const whole = parseSummary(summary || getTranslatorForLanguage(language)('caldav.untitled'), context)
  const note = joinNotes(whole.note, description)
  const parsed = app ? await subtractClearedPurchase(tx, list, submitted, whole, context) : whole
  await releaseIdentity(tx, list, { name, uid }, at)
  const addition = {
    items: [{ ...parsed, note: toItemNote(note), done: isDone, urgent, isNoteLiteral: true }],
    ifListed: 'separate'
  } as const
  const change = await addToLockedList(store, tx, list, addition, { ...context, assumedCurrency: localeCurrency })
  const itemId = getChangedItemId(change)
  await todoQueries.saveIdentity(tx, { listId: list.id, itemId, name, uid, checkedAt: at })
  const asked = { thousandths: whole.thousandths, unit: whole.unit, note: toItemNote(note), version: list.version }
  const write = app && parsed !== whole && { app: { id: app.id, copy: app.copy, ignored: ['rest'], asked } }
  const after = write ? withRevision(extras, list.version) : extras
  const otherBytes = await writeExtras(tx, list, { itemId, before: NO_EXTRAS, after, note }, context)
  return { ...change, detail: { ...change.detail, ...write }, otherBytes }
}

/** Converts an edited summary to edits. A shop or a price that it does not name stays. */
function toSummaryEdits(parsed: NewItem, chosenBasis: PriceBasis | undefined): ItemEdits {
  const { name, thousandths, unit, shop, price, pricePer = null, shelfPrice, shelfUnit, isBasisAssumed } = parsed
  const edits: ItemEdits = { name: { value: name }, thousandths: { value: thousandths }, unit: { value: unit } }
  if (shop !== '') edits.shop = { value: shop }
  if (shelfPrice !== undefined) edits.shelfPrice = { value: shelfPrice }
  if (shelfUnit !== undefined) edits.shelfUnit = { value: shelfUnit }
  if (price === undefined) return edits
  const basis = isBasisAssumed && chosenBasis
  return { ...edits, price: { value: price }, pricePer: { value: basis ? toPricePer(basis, parsed) : pricePer } }
}

/** Applies the edits, and then the tick. An edit of amounts that were bought meanwhile goes to the row to buy. */
async function applyUpdate(
  tx: Db,
  list: LockedList,
  { item, current, update }: { item: Item; current: Todo; update: TodoUpdate },
  context: TodoWriteContext
): Promise<ChangeDraft<EditReport>> {
  const { summary, note, isDone, urgent, seen, editsAmounts, ignored } = update
  const basis = summary && (await findChosenBasis(tx, list, summary))
  const edits = summary ? toSummaryEdits(summary, basis) : {}
  if (!isSameText(note, cleanDescription(current.description))) edits.note = { value: toItemNote(note) }
  if (urgent !== undefined) edits.urgent = { value: urgent }
  const editContext = { ...context, currency: summary?.currency, isEntered: true }
  if (seen && editsAmounts) return editSeenItem(tx, list, item.id, edits, { ...editContext, seen })

  const edit = Object.keys(edits).length > 0 ? await editLockedItem(tx, list, item, edits, editContext) : undefined
  const writer = new RowWriter(tx, list, context.at)
  writer.entries.push(...(edit?.detail.items ?? []))
  const isTick = isDone && !ignored.includes('tick')
  await tickLockedItems(writer, context.actorId, { [isDone ? 'done' : 'open']: [item.id] }, (isTick && seen) || {})
  return edit
    ? { ...edit, detail: { ...edit.detail, ...writer.detail }, otherBytes: writer.otherBytes }
    : toTickChange(writer)
}

/**
 * Applies an app's edits to an item. A change of only the extras is recorded without an effect, so that the account's
 * apps sync it.
 * @throws `Rollback` with status `nothingToDo` if nothing differs
 */
export async function updateTodo(
  tx: Db,
  list: LockedList,
  { stored, submitted, app }: { stored: StoredTodo; submitted: SubmittedTodo; app: TodoApp },
  context: TodoWriteContext
): Promise<ChangeDraft<unknown>> {
  if (submitted.uid !== stored.uid) throw new Rollback<TodoRejection>({ status: 'uidConflict', name: stored.name })
  const { item } = stored
  const current = toTodo(stored, context.language)
  const readHistory = () => readTodoHistory(tx, list, item)
  const update = await reconcileTodo({ item, current, submitted, app, readHistory }, context)
  const change = await applyUpdate(tx, list, { item, current, update }, context)

  const { note, seen, ignored } = update
  const { items, needMoves, overtaken } = change.detail
  const edited = { ...toItemContent(item), ...items.find(({ id }) => id === item.id)?.after }
  // A restated amount follows the quantity, and an amount that the app has left out stays.
  if (edited.note !== item.note && edited.note !== toItemNote(note)) ignored.push('lines')
  if (needMoves || overtaken) ignored.push('rest')
  const { thousandths, unit } = update.summary ?? item
  const asked = overtaken &&
    update.editsAmounts && { thousandths, unit, note: toItemNote(note), version: Number(seen?.version) }
  // A summary that sets only a price or a shop must also be replaced in the app.
  const isSummaryRestored =
    update.summary && changesList(change.detail) && formatSummary(edited, context.language) === current.summary
  const after = ignored.length > 0 || isSummaryRestored ? withRevision(update.extras, list.version) : update.extras
  const otherBytes = await writeExtras(tx, list, { itemId: item.id, before: current.extras, after, note }, context)
  if (otherBytes === 0 && !changesList(change.detail)) throw new Rollback<NothingToDoResult>({ status: 'nothingToDo' })
  const write: AppWrite = {
    id: app.id,
    copy: app.copy,
    ...(ignored.length > 0 && { ignored }),
    ...(update.isEdit && !app.rereads && { isEdit: true }),
    ...(asked && { asked })
  }
  return { ...change, detail: { ...change.detail, app: write }, otherBytes: otherBytes + (change.otherBytes ?? 0) }
}

/** Returns what an app may have seen of an item that it deletes: of all unseen states, the one that covers least. */
function findSeenBeforeRemoval(
  list: LockedList,
  item: Item,
  unseen: readonly EarlierState[]
): EarlierState | undefined {
  const row = decodeRow(item)
  const lower = unseen.filter(({ content }) => divideRow(row, decodeRow(content), 'needs').rest)
  return (
    unseen.find(({ content }) => content.doneAt !== null || isOtherProduct(list, content, item)) ??
    lower.toReversed().sort((a, b) => a.content.thousandths - b.content.thousandths)[0]
  )
}

/**
 * Removes what the app has certainly seen of an item. Anything else stays as another to-do, which a retry does not find.
 * @param appId undefined if the app has sent the current ETag
 */
export async function removeTodo(
  tx: Db,
  list: LockedList,
  { item, name }: StoredTodo,
  { appId, at }: { appId: string | undefined; at: number }
): Promise<ChangeDraft> {
  const states = appId && item.doneAt === null ? (await readTodoHistory(tx, list, item)).states : []
  const unseen = listStatesSince(states, ({ id, ignored }) => id === appId && !ignored)
  const state = findSeenBeforeRemoval(list, item, unseen)
  const trace = state && (await traceItem(tx, list, item.id, item, { version: state.version }))
  if (!trace) return removeFromLockedList(tx, list, [item])
  const change = await removeTracedItem(new RowWriter(tx, list, at), trace)
  if (change.kind === 'remove') return change
  await todoQueries.saveIdentity(tx, { ...generateIdentity(), listId: list.id, itemId: item.id, checkedAt: at })
  return { ...change, detail: { ...change.detail, retiredTodo: name } }
}
