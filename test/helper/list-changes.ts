import type { Asked } from '../../src/lists/changes/change-log.ts'
import type { ItemContent } from '../../src/lists/changes/diff.ts'
import { listRows } from '../../src/lists/changes/list-writer.ts'
import type { Store } from '../../src/open-store.ts'
import type { DbSession } from '../../src/store/db-session.ts'

/** One item more on an account's first list, without the rules of adding. */
export const addItem = ({ changes }: Store, db: DbSession, asked: Asked, item: ItemContent) =>
  changes.decide(db, asked, { ownerId: asked.actorId, id: 'first' }, async (tx, list) => ({
    kind: 'add',
    detail: { items: [{ id: (await listRows.add(tx, list, [item]))[0] as number, before: null, after: item }] }
  }))

/** One less, where it is there. */
export const removeItem = ({ changes }: Store, db: DbSession, asked: Asked, id: number) =>
  changes.decide(db, asked, { ownerId: asked.actorId, id: 'first' }, async (tx, list) => ({
    kind: 'remove',
    detail: { items: await listRows.removeAll(tx, list, [...(await listRows.some(tx, list, [id])).values()]) }
  }))
