import { setImmediate as yieldToEventLoop } from 'node:timers/promises'
import type { Language } from '../../i18n/index.ts'
import { computeSha256Digest } from '../../shared/crypto.ts'
import type { DbSession } from '../../store/db-session.ts'
import { createOwnerListAccess } from '../access.ts'
import { withGuessedAisle } from '../aisles/assign.ts'
import {
  type ChangeApplied,
  type ChangeRejected,
  createChangeRequest,
  type RecordedChange,
  toChangeResult
} from '../changes/change-log.ts'
import type { ItemContent } from '../changes/diff.ts'
import { listWriter } from '../changes/list-writer.ts'
import { toFrozenImportFormat } from '../frozen-formats.ts'
import { withItemFieldDefaults } from '../items/fields.ts'
import { assertCanOwnMoreLists, type ListLimitExceeded } from '../list-quota.ts'
import type { ListService } from '../service.ts'
import type { ListStore } from '../store.ts'
import type { ListData } from './types.ts'

export type ImportService = ReturnType<typeof createImportService>

/**
 * Returns the version of a newly imported list. One change creates the list, and a second, which can be undone, adds
 * any items.
 */
export const getImportedListVersion = ({ items }: ListData): number => (items.length > 0 ? 2 : 1)

/** Other requests are served after this many guesses. */
const GUESSES_PER_TURN = 200

/** Returns the lists with an aisle for each item. A new list has no corrections yet. */
export async function withGuessedAisles(lists: readonly ListData[], language?: Language): Promise<ListData[]> {
  const completed: ListData[] = []
  let count = 0
  for (const list of lists) {
    const items: ListData['items'] = []
    for (const item of list.items) {
      items.push(withGuessedAisle({ aisle: '', ...item }, language))
      count += 1
      if (count % GUESSES_PER_TURN === 0) await yieldToEventLoop()
    }
    completed.push({ ...list, items })
  }
  return completed
}

/** Creates the service that imports lists atomically and undoes imports. */
export function createImportService(store: ListStore, { remove }: Pick<ListService, 'remove'>) {
  const { lists, changes, history } = store

  return {
    /**
     * Creates the lists with their items, and returns their ids in `lists`, in the given order. The returned change is
     * the one that created the last list.
     * @param importedLists must not be empty
     */
    async importLists(
      db: DbSession,
      accountId: number,
      importedLists: readonly ListData[],
      key?: string,
      language?: Language
    ): Promise<ChangeApplied<{ lists: number[] }> | ChangeRejected | ListLimitExceeded> {
      const changeRequest = createChangeRequest(
        accountId,
        key,
        'import',
        JSON.stringify(toFrozenImportFormat(importedLists))
      )
      const completedLists = await withGuessedAisles(importedLists, language)
      const outcome = await changes.applyToLists<ListLimitExceeded>(db, changeRequest, async (tx, recordChange) => {
        await assertCanOwnMoreLists(tx, accountId, importedLists.length, changeRequest.at)
        const listIds: number[] = []
        const allContents: ItemContent[] = []
        let lastChange: RecordedChange | undefined
        for (const listData of completedLists) {
          const { name, isTemplate, items } = listData
          const contents = items.map(({ done, ...item }) => ({
            ...withItemFieldDefaults(item),
            uid: null,
            doneAt: done ? changeRequest.at : null,
            pictures: null
          }))
          allContents.push(...contents)
          const list = await lists.add(tx, {
            ownerId: accountId,
            createdAt: changeRequest.at,
            name,
            isTemplate,
            version: getImportedListVersion(listData)
          })
          listIds.push(list.id)
          if (contents.length > 0) {
            // Lists show the highest id first, so the file's first item is inserted last.
            const ids = (await listWriter.add(tx, list, contents.toReversed())).toReversed()
            const added = contents.map((after, index) => ({ id: ids[index] as number, before: null, after }))
            await recordChange(list, { kind: 'add', detail: { items: added } }, `items of ${listIds.length}`)
          }
          const detail = { items: [], list: { before: {}, after: { name, isTemplate } } }
          const listAtCreation = { ...list, version: 1 }
          lastChange =
            listIds.length < importedLists.length
              ? await recordChange(listAtCreation, { kind: 'make', detail }, `list ${listIds.length}`)
              : await recordChange(listAtCreation, {
                  kind: 'make',
                  detail: { ...detail, imported: listIds },
                  added: allContents
                })
        }
        return lastChange as RecordedChange
      })
      return toChangeResult(outcome, ({ detail }) => ({ lists: detail.imported ?? [] }))
    },

    /**
     * Deletes the lists that this change imported and returns their ids. Each can be restored for 30 days. Returns
     * undefined if there is no such import.
     */
    async undoImport(
      db: DbSession,
      accountId: number,
      { listId, version }: { listId: number; version: number },
      key: string
    ): Promise<number[] | undefined> {
      // Include deleted lists, because a retry finds the list already deleted.
      if (!(await lists.findIncludingRemoved(db, accountId, listId))) return undefined
      const change = await history.find(db, listId, version)
      const listIds = change?.detail.imported
      for (const id of listIds ?? [])
        await remove(db, createOwnerListAccess(accountId, id), computeSha256Digest(key, id))
      return listIds
    }
  }
}
