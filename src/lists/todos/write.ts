// Writes a to-do to a locked list, as an ordinary addition, edit or tick.

import { getTranslatorForLanguage } from '../../i18n/index.ts'
import { MAX_TODO_EXTRAS_BYTES } from '../../model/limits.ts'
import { toPricePer } from '../../model/prices/basis.ts'
import type { Db } from '../../store/db.ts'
import { Rollback } from '../../store/errors.ts'
import type { ChangeDraft } from '../changes/change-log.ts'
import { changesList, getChangedItemId } from '../changes/diff.ts'
import { type LockedList, listWriter } from '../changes/list-writer.ts'
import type { NothingToDoResult } from '../changes/results.ts'
import { addToLockedList } from '../items/add/service.ts'
import type { NewItem } from '../items/add/types.ts'
import { editLockedItem, type ItemEdits } from '../items/edit.ts'
import { NO_EXTRAS, serializeExtras, type TodoExtras, todoExtrasQueries } from '../items/todo-extras.ts'
import { priceBasisQueries, toPriceBasisKey } from '../prices/basis-choices.ts'
import type { ListStore } from '../store.ts'
import { generateIdentity, type TodoIdentity } from './identity.ts'
import { todoQueries } from './queries.ts'
import { refreshStaleTick } from './stale-ticks.ts'
import {
  cleanDescription,
  isSameText,
  joinNotes,
  parseEditedSummary,
  parseSummary,
  type SummaryOptions,
  toItemNote
} from './text.ts'
import { type StoredTodo, type SubmittedTodo, toTodo } from './todo.ts'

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
  const addition = { items: [{ ...parsed, note: toItemNote(note), done: isDone }], ifListed: 'separate' } as const
  const change = await addToLockedList(store, tx, list, addition, { ...context, assumedCurrency: localeCurrency })
  const itemId = getChangedItemId(change)
  await todoQueries.saveIdentity(tx, { listId: list.id, itemId, name, uid, checkedAt: at })
  const otherBytes = await writeExtras(tx, list, { itemId, before: NO_EXTRAS, after: extras, note }, context)
  return { ...change, otherBytes }
}

/** Converts an edited summary to edits. A shop or a price that it does not name stays. */
async function toSummaryEdits(tx: Db, list: LockedList, parsed: NewItem): Promise<ItemEdits> {
  const { name, thousandths, unit, shop, price, pricePer = null, shelfPrice, shelfUnit, isBasisAssumed } = parsed
  const edits: ItemEdits = { name: { value: name }, thousandths: { value: thousandths }, unit: { value: unit } }
  if (shop !== '') edits.shop = { value: shop }
  if (shelfPrice !== undefined) edits.shelfPrice = { value: shelfPrice }
  if (shelfUnit !== undefined) edits.shelfUnit = { value: shelfUnit }
  if (price === undefined) return edits
  const key = toPriceBasisKey(parsed)
  const basis = isBasisAssumed && (await priceBasisQueries.findByStems(tx, list.id, [key])).get(key)
  return { ...edits, price: { value: price }, pricePer: { value: basis ? toPricePer(basis, parsed) : pricePer } }
}

/**
 * Applies what differs between a to-do and its item. A change of only the extras is recorded without an effect, so that
 * the account's other apps sync it.
 * @param isCopyCurrent whether the app has shown with an ETag that it edited the current to-do
 * @throws `Rollback` with status `nothingToDo` if nothing differs
 */
export async function updateTodo(
  tx: Db,
  list: LockedList,
  { stored, submitted, isCopyCurrent }: { stored: StoredTodo; submitted: SubmittedTodo; isCopyCurrent: boolean },
  context: TodoWriteContext
): Promise<ChangeDraft<unknown>> {
  if (submitted.uid !== stored.uid) throw new Rollback<TodoRejection>({ status: 'uidConflict', name: stored.name })
  const { item } = stored
  const current = toTodo(stored, context.language)
  // This includes a tick of what a partner has already ticked, and the retry of an untick.
  const mayBeStaleTick = !isCopyCurrent && (submitted.isDone || submitted.hasCompletionTime || item.doneAt !== null)
  const { summary, description, isDone, extras } = mayBeStaleTick
    ? await refreshStaleTick(tx, list, { item, current, submitted }, context)
    : submitted

  const parsed =
    summary === '' || isSameText(summary, current.summary) ? undefined : parseEditedSummary(summary, item, context)
  const edits = parsed ? await toSummaryEdits(tx, list, parsed) : {}
  const note = joinNotes(parsed?.note ?? '', description)
  if (!isSameText(note, cleanDescription(current.description))) edits.note = { value: toItemNote(note) }

  const done = isDone ? [item.id] : []
  const change: ChangeDraft<unknown> =
    Object.keys(edits).length === 0
      ? { kind: 'tick', detail: { items: await listWriter.tickAll(tx, list, [item], { done, at: context.at }) } }
      : await editLockedItem(
          tx,
          list,
          item,
          { ...edits, done: { value: isDone } },
          { ...context, currency: parsed?.currency }
        )
  const otherBytes = await writeExtras(
    tx,
    list,
    { itemId: item.id, before: current.extras, after: extras, note },
    context
  )
  if (otherBytes === 0 && !changesList(change.detail)) throw new Rollback<NothingToDoResult>({ status: 'nothingToDo' })
  return { ...change, otherBytes }
}
