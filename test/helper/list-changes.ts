import type { ChangeRequest } from '../../src/lists/changes/change-log.ts'
import type { ItemContent } from '../../src/lists/changes/diff.ts'
import { listWriter } from '../../src/lists/changes/list-writer.ts'
import type { Store } from '../../src/open-store.ts'
import type { DbSession } from '../../src/store/db-session.ts'

/** Adds an item to an account's first list through the change log, bypassing the item service and its checks. */
export const addTestItemViaChangeLog = (
  { changes }: Store,
  db: DbSession,
  changeRequest: ChangeRequest,
  item: ItemContent
) =>
  changes.applyToList(db, changeRequest, { ownerId: changeRequest.actorId, id: 'first' }, async (tx, list) => ({
    kind: 'add',
    detail: { items: [{ id: (await listWriter.add(tx, list, [item]))[0] as number, before: null, after: item }] }
  }))

/** Removes an item, if it exists, from an account's first list through the change log. */
export const removeTestItemViaChangeLog = (
  { changes }: Store,
  db: DbSession,
  changeRequest: ChangeRequest,
  id: number
) =>
  changes.applyToList(db, changeRequest, { ownerId: changeRequest.actorId, id: 'first' }, async (tx, list) => ({
    kind: 'remove',
    detail: { items: await listWriter.removeAll(tx, list, [...(await listWriter.findByIds(tx, list, [id])).values()]) }
  }))
