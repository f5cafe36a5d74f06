// Writes a to-do to a locked list, as an ordinary addition, edit, tick or removal.

import { getTranslatorForLanguage, type Language } from '../../i18n/index.ts'
import { MAX_TODO_EXTRAS_BYTES } from '../../model/limits.ts'
import { type PriceBasis, toPricePer } from '../../model/prices/basis.ts'
import { decodeRow, withRow } from '../../model/row/columns.ts'
import { listIncreases, splitOffRest } from '../../model/row/rest.ts'
import type { Db } from '../../store/db.ts'
import { Rollback } from '../../store/errors.ts'
import type { ChangeDraft } from '../changes/change-log.ts'
import { changesList, diffItemContent, getChangedItemId, type ItemChange, type ItemContent } from '../changes/diff.ts'
import { type Item, type LockedList, listWriter, toItemContent } from '../changes/list-writer.ts'
import type { NothingToDoResult } from '../changes/results.ts'
import { addToLockedList } from '../items/add/service.ts'
import type { NewItem } from '../items/add/types.ts'
import { removeFromLockedList } from '../items/bulk.ts'
import { assertCapacity } from '../items/capacity.ts'
import { type EditReport, editLockedItem, type ItemEdits } from '../items/edit.ts'
import { NO_EXTRAS, serializeExtras, type TodoExtras, todoExtrasQueries } from '../items/todo-extras.ts'
import { findChosenBasis } from '../prices/basis-choices.ts'
import type { ListStore } from '../store.ts'
import { listStatesSince, readTodoHistory } from './earlier-states.ts'
import { generateIdentity, type TodoIdentity } from './identity.ts'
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

/** Adds a to-do in a row of its own, because the app reads it back. */
export async function addTodo(
  store: ListStore,
  tx: Db,
  list: LockedList,
  { name, uid, summary, description, isDone, extras }: SubmittedTodo,
  context: TodoWriteContext
): Promise<ChangeDraft<unknown>> {
  const { at, language, localeCurrency } = context
  await releaseIdentity(tx, list, { name, uid }, at)
  const parsed = parseSummary(summary || getTranslatorForLanguage(language)('caldav.untitled'), context)
  const note = joinNotes(parsed.note, description)
  const addition = {
    items: [{ ...parsed, note: toItemNote(note), done: isDone, isNoteLiteral: true }],
    ifListed: 'separate'
  } as const
  const change = await addToLockedList(store, tx, list, addition, { ...context, assumedCurrency: localeCurrency })
  const itemId = getChangedItemId(change)
  await todoQueries.saveIdentity(tx, { listId: list.id, itemId, name, uid, checkedAt: at })
  const otherBytes = await writeExtras(tx, list, { itemId, before: NO_EXTRAS, after: extras, note }, context)
  return { ...change, otherBytes }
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

async function applyUpdate(
  tx: Db,
  list: LockedList,
  { item, current, update }: { item: Item; current: Todo; update: TodoUpdate },
  context: TodoWriteContext
): Promise<ChangeDraft<EditReport>> {
  const { summary, note, isDone } = update
  const basis = summary && (await findChosenBasis(tx, list, summary))
  const edits = summary ? toSummaryEdits(summary, basis) : {}
  if (!isSameText(note, cleanDescription(current.description))) edits.note = { value: toItemNote(note) }
  if (Object.keys(edits).length === 0) {
    const items = await listWriter.tickAll(tx, list, [item], { done: isDone ? [item.id] : [], at: context.at })
    return { kind: 'tick', detail: { items } }
  }
  const editContext = { ...context, currency: summary?.currency, isEntered: true }
  return editLockedItem(tx, list, item, { ...edits, done: { value: isDone } }, editContext)
}

/**
 * Moves what a just ticked item has beyond `seen` to a new row. Returns the entries of both, or undefined if that is nothing.
 * @throws `Rollback` with status `full`
 */
async function keepRest(
  tx: Db,
  list: LockedList,
  { item, ticked, seen }: { item: Item; ticked: ItemContent; seen: ItemContent },
  language: Language
): Promise<ItemChange[] | undefined> {
  const [row, seenRow] = [decodeRow(ticked), decodeRow(seen)]
  const increases = listIncreases(seenRow, row)
  if (increases.length === 0) return undefined
  const split = splitOffRest(row, increases, seenRow)
  assertCapacity(await listWriter.count(tx, list), 1)
  const bought = withRow(ticked, split.bought, language)
  const rest = { ...withRow(ticked, split.rest, language), uid: null, doneAt: null }
  const [restId] = (await listWriter.add(tx, list, [rest])) as [number]
  await listWriter.update(tx, list, item.id, bought)
  return [
    { id: item.id, before: {}, after: {}, ...diffItemContent(item, bought) },
    { id: restId, before: null, after: rest }
  ]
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
  let change = await applyUpdate(tx, list, { item, current, update }, context)

  const { note, seen, ignored } = update
  const edited = { ...toItemContent(item), ...change.detail.items[0]?.after }
  // A restated amount follows the quantity, and an amount that the app has left out stays.
  if (edited.note !== item.note && edited.note !== toItemNote(note)) ignored.push('lines')
  const isNewTick = update.isDone && item.doneAt === null
  const items = isNewTick && seen && (await keepRest(tx, list, { item, ticked: edited, seen }, context.language))
  if (items) {
    change = { ...change, kind: 'edit', detail: { ...change.detail, items } }
    ignored.push('rest')
  }
  // A summary that sets only a price or a shop must also be replaced in the app.
  const isSummaryRestored =
    update.summary && changesList(change.detail) && formatSummary(edited, context.language) === current.summary
  const after = ignored.length > 0 || isSummaryRestored ? withRevision(update.extras, list.version) : update.extras
  const otherBytes = await writeExtras(tx, list, { itemId: item.id, before: current.extras, after, note }, context)
  if (otherBytes === 0 && !changesList(change.detail)) throw new Rollback<NothingToDoResult>({ status: 'nothingToDo' })
  const detail = { ...change.detail, app: { id: app.id, copy: app.copy, ...(ignored.length > 0 && { ignored }) } }
  return { ...change, detail, otherBytes }
}

/**
 * Removes an item, unless the app may still take it for completed, and be removing all of those. The item then stays as
 * another to-do, which a retry does not find.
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
  if (unseen.every(({ content }) => content.doneAt === null)) return removeFromLockedList(tx, list, [item])
  await todoQueries.saveIdentity(tx, { ...generateIdentity(), listId: list.id, itemId: item.id, checkedAt: at })
  return { kind: 'edit', detail: { items: [{ id: item.id, before: {}, after: {} }], retiredTodo: name } }
}
