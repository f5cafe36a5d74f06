import type { Store } from '../../open-store.ts'
import { computeDigest } from '../../shared/crypto.ts'
import type { DbSession } from '../../store/db-session.ts'
import { createOwnerAccess } from '../access.ts'
import {
  type ChangeApplied,
  type ChangeRejected,
  createChangeRequest,
  type RecordedChange,
  toChangeResult
} from '../changes/change-log.ts'
import type { ItemContent } from '../changes/diff.ts'
import { listWriter } from '../changes/list-writer.ts'
import { assertCanOwnLists, type ListLimitExceeded } from '../limits.ts'
import type { ListService } from '../service.ts'
import type { ListData } from './types.ts'

export type ImportService = ReturnType<typeof createImportService>

/** The version of a newly imported list: one change makes it, and a second, which can be undone, adds its items. */
export const getImportedListVersion = ({ items }: ListData): number => (items.length > 0 ? 2 : 1)

/** Makes lists that somebody had elsewhere, all of them or none. */
export function createImportService(store: Store, { remove }: Pick<ListService, 'remove'>) {
  const { lists, changes, history } = store

  return {
    /** `lists`: the numbers of the new lists, in the order given. The change is the one that made the last of them. @param given at least one */
    async importLists(
      db: DbSession,
      accountId: number,
      importedLists: readonly ListData[],
      key?: string
    ): Promise<ChangeApplied<{ lists: number[] }> | ChangeRejected | ListLimitExceeded> {
      const changeRequest = createChangeRequest(accountId, key, 'import', JSON.stringify(importedLists))
      const outcome = await changes.applyToLists<ListLimitExceeded>(db, changeRequest, async (tx, recordChange) => {
        await assertCanOwnLists(tx, accountId, importedLists.length, changeRequest.at)
        const listIds: number[] = []
        const allContents: ItemContent[] = []
        let lastChange: RecordedChange | undefined
        for (const listData of importedLists) {
          const { name, isTemplate, items } = listData
          const contents = items.map(({ done, ...item }) => ({
            ...item,
            ...{ uid: null, doneAt: done ? changeRequest.at : null, pictures: null }
          }))
          allContents.push(...contents)
          const list = await lists.add(tx, {
            ...{ ownerId: accountId, createdAt: changeRequest.at },
            ...{ name, isTemplate, version: getImportedListVersion(listData) }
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

    /** Removes the lists that came with this change; for 30 days each can be restored. Undefined: there is no such change. */
    async undoImport(
      db: DbSession,
      accountId: number,
      { listId, version }: { listId: number; version: number },
      key: string
    ): Promise<number[] | undefined> {
      // A repeated request finds the list removed already.
      if (!(await lists.findIncludingRemoved(db, accountId, listId))) return undefined
      const change = await history.find(db, listId, version)
      const listIds = change?.detail.imported
      for (const id of listIds ?? []) await remove(db, createOwnerAccess(accountId, id), computeDigest(key, id))
      return listIds
    }
  }
}
