import { ADDING_KINDS, isEffectiveChange } from '../../lists/changes/diff.ts'
import type { ChangeAuthor } from '../../lists/history/authors.ts'
import { chunkSqlParams, type Db } from '../../store/db.ts'
import type { PushStore } from '../store.ts'
import { MAX_COMMIT_LAG_MS } from './bursts.ts'
import type { NotifiedList, PushMessageRow } from './queries.ts'
import { listUrgentIds } from './urgency.ts'

/** Of a larger burst, a notification counts only the latest additions. */
const SCAN_LIMITS = { maxRows: 2000, maxSize: 4_000_000 }

export interface Addition {
  /** The item's current name. */
  name: string
  author: ChangeAuthor
}

/**
 * Returns a message's additions, oldest first, as far as they are news to its recipient: made by others since
 * `subscribedAt`, not undone, and still to buy. An item that has become urgent since has had its own message.
 */
export async function findAdditions(
  { history, items }: PushStore,
  db: Db,
  { message, list, subscribedAt }: { message: PushMessageRow; list: NotifiedList; subscribedAt: number }
): Promise<Addition[]> {
  // The cursor does not advance while a list has no subscribers, so the range may include older changes.
  const since = Math.max(subscribedAt, message.at - MAX_COMMIT_LAG_MS)
  const search = {
    after: message.afterVersion,
    before: message.lastVersion + 1,
    ...(!message.isUrgent && { kinds: ADDING_KINDS }),
    ...SCAN_LIMITS
  }
  const latestFirst: { id: number; author: ChangeAuthor }[] = []
  for await (const { accountId, who, at, undoneBy, detail } of history.iterateBackwards(db, list.id, search)) {
    if (at < since - MAX_COMMIT_LAG_MS) break
    if (at < since || undoneBy !== null || accountId === message.accountId) continue
    const added = message.isUrgent
      ? listUrgentIds({ at, detail })
      : detail.items.flatMap(item => (item.after !== null && isEffectiveChange(item) ? item.id : []))
    for (const id of added.toReversed()) latestFirst.push({ id, author: { accountId, who } })
  }

  const authors = new Map(latestFirst.toReversed().map(({ id, author }) => [id, author]))
  const names = new Map<number, string>()
  const ref = { ownerId: list.ownerId, id: list.firstOf === null ? list.id : ('first' as const) }
  for (const ids of chunkSqlParams([...authors.keys()])) {
    for (const { id, name, doneAt, urgentAt } of await items.findByIds(db, ref, ids)) {
      const isNewlyUrgent = urgentAt !== null && urgentAt >= message.at
      if (doneAt === null && isNewlyUrgent === Boolean(message.isUrgent)) names.set(id, name)
    }
  }
  return [...authors].flatMap(([id, author]) => {
    const name = names.get(id)
    return name === undefined ? [] : [{ name, author }]
  })
}
