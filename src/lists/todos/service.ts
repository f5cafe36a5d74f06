import type { Language } from '../../i18n/index.ts'
import { foldCaseAndAccents } from '../../shared/text.ts'
import { chunkSqlParams } from '../../store/db.ts'
import type { Db, DbSession } from '../../store/db-session.ts'
import { Rollback } from '../../store/errors.ts'
import { MAX_QUICK_ENTRY_LINE_LENGTH } from '../../text/markup/text-lines.ts'
import { createOwnerListAccess, type ListAccess } from '../access.ts'
import { createChangeRequest } from '../changes/change-log.ts'
import type { ItemNotFound } from '../changes/item-change.ts'
import { listWriter } from '../changes/list-writer.ts'
import { type ChangeApplied, type ChangeRejected, type NothingToDoResult, toChangeResult } from '../changes/results.ts'
import type { ListRow } from '../changes/rows.ts'
import { visitChangesSince } from '../history/scans.ts'
import { BATCH_TIMEOUT_MS } from '../items/read.ts'
import { type KnownShopDeps, loadKnownShops, mayNameKnownShop } from '../shops/known-shops.ts'
import type { ListStore } from '../store.ts'
import { parseSyncToken } from './identity.ts'
import { todoQueries } from './queries.ts'
import {
  meetsPreconditions,
  type StoredTodo,
  type SubmittedTodo,
  type Todo,
  type TodoApp,
  type TodoPreconditions,
  toTodo
} from './todo.ts'
import { addTodo, removeTodo, type TodoRejection, updateTodo } from './write.ts'

/** With the largest extras, a batch has 4 MB. */
const BATCH_SIZE = 64

/** A list as one account's app sees it. */
export interface TodoList {
  row: ListRow
  access: ListAccess & { language: Language }
}

/** `todo` is undefined if the list has none with this name. */
export interface TodoEntry {
  name: string
  todo: Todo | undefined
}

export interface TodoChanges {
  /** The items that were written or removed. */
  ids: number[]
  /** The earlier names of those that have got another. */
  retiredNames: Set<string>
}

type PutRejection = TodoRejection | NothingToDoResult | { status: 'stale' | 'full' }
type RemoveRejection = ItemNotFound | { status: 'stale' }

const isActive = ({ putAwayAt, isTemplate }: ListRow): boolean => putAwayAt === null && isTemplate === 0

async function findByNames(db: Db, { row, access }: TodoList, names: readonly string[]): Promise<StoredTodo[]> {
  const ids = (await todoQueries.findHolders(db, row, 'name', names)).map(({ itemId }) => itemId)
  return todoQueries.findByIds(db, row, access.actorId, ids)
}

/** Each batch after the first has its own deadline, because it waits for the client. */
async function* iterateBatches<Key>(db: DbSession, keys: readonly Key[]): AsyncGenerator<[DbSession, Key[]], void> {
  for (const [index, batch] of chunkSqlParams(keys, BATCH_SIZE).entries()) {
    yield [index === 0 ? db : db.withNewDeadline(BATCH_TIMEOUT_MS), batch]
  }
}

export type TodoService = ReturnType<typeof createTodoService>

/** Creates the service that presents lists as to-do lists. Apps send no idempotency keys, so writes compare states. */
export function createTodoService(store: ListStore, shopDeps: KnownShopDeps) {
  const { changes, items } = store

  return {
    /** Returns an account's active lists. An unused first list gets its row here, because its URL needs an id. */
    async findLists(db: DbSession, actorId: number, language: Language): Promise<TodoList[]> {
      let found = await todoQueries.findLists(db, actorId)
      if (!found.some(({ list }) => list.firstOf === actorId)) {
        const first = createOwnerListAccess(actorId)
        await db.withRetry(() => db.transaction(tx => listWriter.lockWithoutChange(tx, first, Date.now())))
        found = await todoQueries.findLists(db, actorId)
      }
      return found
        .filter(({ list }) => isActive(list))
        .map(({ list, ...role }) => ({
          row: list,
          access: { id: list.id, ownerId: list.ownerId, actorId, language, ...role }
        }))
    },

    async findList(db: DbSession, access: TodoList['access']): Promise<TodoList | undefined> {
      const row = await items.findList(db, access)
      return row && isActive(row) ? { row, access } : undefined
    },

    findItemIds: (db: DbSession, { row }: TodoList, uidPart?: string): Promise<number[]> =>
      todoQueries.findItemIds(db, row, uidPart),

    /** Returns what has changed since a sync token; undefined if it is not valid. */
    async findChanges(db: DbSession, { row, access }: TodoList, syncToken: string): Promise<TodoChanges | undefined> {
      const since = parseSyncToken(row, syncToken)
      if (since === undefined) return undefined
      const [ids, retiredNames] = [new Set<number>(), new Set<string>()]
      const isComplete = await visitChangesSince(db, row, access, since, ({ id }, { retiredTodo }) => {
        ids.add(id)
        if (retiredTodo) retiredNames.add(retiredTodo)
      })
      return isComplete ? { ids: [...ids], retiredNames } : undefined
    },

    async find(db: DbSession, list: TodoList, name: string): Promise<Todo | undefined> {
      const [stored] = await findByNames(db, list, [name])
      return stored && toTodo(stored, list.access.language)
    },

    /** Yields an entry for each id. An item may be newer than the list's row, and the next sync then repeats it. */
    async *iterateByIds(
      db: DbSession,
      { row, access }: TodoList,
      ids: readonly number[]
    ): AsyncGenerator<TodoEntry, void> {
      for await (const [session, batch] of iterateBatches(db, ids)) {
        const missing = new Set(batch)
        const found = await todoQueries.findByIds(session, row, access.actorId, batch)
        for (const { item } of found) missing.delete(item.id)
        const removed = await todoQueries.getIdentities(session, row, [...missing])
        for (const { name } of removed.values()) yield { name, todo: undefined }
        for (const stored of found) yield { name: stored.name, todo: toTodo(stored, access.language) }
      }
    },

    async *iterateByNames(db: DbSession, list: TodoList, names: readonly string[]): AsyncGenerator<TodoEntry, void> {
      for await (const [session, batch] of iterateBatches(db, names)) {
        const found = new Map((await findByNames(session, list, batch)).map(stored => [stored.name, stored]))
        for (const name of batch) {
          const stored = found.get(name)
          yield { name, todo: stored && toTodo(stored, list.access.language) }
        }
      }
    },

    /** Creates or replaces the to-do with this name. Its summary and description must have been cleaned. */
    async put(
      db: DbSession,
      { access }: TodoList,
      submitted: SubmittedTodo,
      preconditions: TodoPreconditions,
      app: TodoApp
    ): Promise<ChangeApplied<{ isCreated: boolean }> | ChangeRejected | PutRejection> {
      const { actorId, language, localeCurrency } = access
      const needsShops = mayNameKnownShop(submitted.summary.slice(0, MAX_QUICK_ENTRY_LINE_LENGTH), language)
      const shops = needsShops ? await loadKnownShops(shopDeps, db, access) : []
      const knownShops = new Map(shops.filter(Boolean).map(shop => [foldCaseAndAccents(shop), shop]))
      const request = createChangeRequest(actorId, undefined, 'put to-do', access.id, submitted.name)
      const outcome = await changes.applyToList<PutRejection, unknown>(db, request, access, async (tx, locked) => {
        const [stored] = await findByNames(tx, { row: locked, access }, [submitted.name])
        if (!meetsPreconditions(preconditions, stored && toTodo(stored, language)))
          throw new Rollback({ status: 'stale' })
        const context = { actorId, at: request.at, language, localeCurrency, knownShops, currency: locked.currency }
        if (!stored) return addTodo(store, tx, locked, submitted, preconditions.ifNoneMatch ? undefined : app, context)
        return updateTodo(tx, locked, { stored, submitted, app }, context)
      })
      return toChangeResult(outcome, ({ detail }) => ({
        isCreated: detail.items.every(({ before }) => before === null)
      }))
    },

    async remove(
      db: DbSession,
      { access }: TodoList,
      name: string,
      preconditions: TodoPreconditions,
      appId: string
    ): Promise<ChangeApplied | ChangeRejected | RemoveRejection> {
      const request = createChangeRequest(access.actorId, undefined, 'remove to-do', access.id, name)
      const outcome = await changes.applyToList<RemoveRejection>(db, request, access, async (tx, locked) => {
        const [stored] = await findByNames(tx, { row: locked, access }, [name])
        if (!stored) throw new Rollback({ status: 'notFound' })
        if (!meetsPreconditions(preconditions, toTodo(stored, access.language))) throw new Rollback({ status: 'stale' })
        const isCopyCurrent = Array.isArray(preconditions.ifMatch)
        return removeTodo(tx, locked, stored, { appId: isCopyCurrent ? undefined : appId, at: request.at })
      })
      return toChangeResult(outcome)
    }
  }
}
