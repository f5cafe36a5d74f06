import type { Store } from '../../open-store.ts'
import { digest } from '../../shared/crypto.ts'
import type { DbSession } from '../../store/db-session.ts'
import { ownList } from '../access.ts'
import { askedBy, type Done, type Made, type Refused, resultOf } from '../changes/change-log.ts'
import type { ItemContent } from '../changes/diff.ts'
import { listRows } from '../changes/list-writer.ts'
import { checkRoomForLists, type NoRoomForLists } from '../limits.ts'
import type { Lists } from '../service.ts'
import type { FileList } from './types.ts'

export type Importing = ReturnType<typeof importRules>

/** The version of a newly imported list: one change makes it, and a second, which can be undone, adds its items. */
export const firstVersion = ({ items }: FileList): number => (items.length > 0 ? 2 : 1)

/** Makes lists that somebody had elsewhere, all of them or none. */
export function importRules(store: Store, { remove }: Pick<Lists, 'remove'>) {
  const { lists, changes, history } = store

  return {
    /** `lists`: the numbers of the new lists, in the order given. The change is the one that made the last of them. @param given at least one */
    async make(
      db: DbSession,
      accountId: number,
      given: readonly FileList[],
      key?: string
    ): Promise<Done<{ lists: number[] }> | Refused | NoRoomForLists> {
      const asked = askedBy(accountId, key, 'import', JSON.stringify(given))
      const outcome = await changes.compose<NoRoomForLists>(db, asked, async (tx, write) => {
        await checkRoomForLists(tx, accountId, given.length, asked.at)
        const numbers: number[] = []
        const all: ItemContent[] = []
        let made: Made | undefined
        for (const one of given) {
          const { name, isTemplate, items } = one
          const contents = items.map(({ done, ...item }) => ({
            ...item,
            ...{ uid: null, doneAt: done ? asked.at : null, pictures: null }
          }))
          all.push(...contents)
          const list = await lists.add(tx, {
            ...{ ownerId: accountId, createdAt: asked.at },
            ...{ name, isTemplate, version: firstVersion(one) }
          })
          numbers.push(list.id)
          if (contents.length > 0) {
            // Lists show the highest id first, so the file's first item is inserted last.
            const ids = (await listRows.add(tx, list, contents.toReversed())).toReversed()
            const added = contents.map((after, place) => ({ id: ids[place] as number, before: null, after }))
            await write(list, { kind: 'add', detail: { items: added } }, `items of ${numbers.length}`)
          }
          const detail = { items: [], list: { before: {}, after: { name, isTemplate } } }
          const begun = { ...list, version: 1 }
          made =
            numbers.length < given.length
              ? await write(begun, { kind: 'make', detail }, `list ${numbers.length}`)
              : await write(begun, { kind: 'make', detail: { ...detail, imported: numbers }, added: all })
        }
        return made as Made
      })
      return resultOf(outcome, ({ detail }) => ({ lists: detail.imported ?? [] }))
    },

    /** Removes the lists that came with this change; for 30 days each can be restored. Undefined: there is no such change. */
    async takeBack(
      db: DbSession,
      accountId: number,
      { listId, version }: { listId: number; version: number },
      key: string
    ): Promise<number[] | undefined> {
      // A repeated request finds the list removed already.
      if (!(await lists.findAny(db, accountId, listId))) return undefined
      const change = await history.find(db, listId, version)
      const numbers = change?.detail.imported
      for (const id of numbers ?? []) await remove(db, ownList(accountId, id), digest(key, id))
      return numbers
    }
  }
}
