import type { TranslateFunction } from '../../i18n/index.ts'
import { getFirstName } from '../../shared/text.ts'
import type { Db } from '../../store/db-session.ts'
import { GUEST_ACTOR_ID, type ListAccess } from '../access.ts'
import { ADDING_KINDS, type ItemChange, isEffectiveChange } from '../changes/diff.ts'
import type { ListStore } from '../store.ts'
import type { ChangeWithAuthor } from './queries.ts'

/** An open page that has missed more than this learns only that the list changed. */
const SCAN_LIMITS = { maxRows: 200, maxSize: 200_000, maxChangeSize: 200_000 }

type ItemEventKind = 'added' | 'restored' | 'removed' | 'ticked' | 'edited'

interface ItemEventAuthor extends ChangeAuthor {
  version: number
  itemId: number
  /** `ticked` includes unticking. A restored item is also `added`. */
  kind: ItemEventKind
}

export type ChangeAuthor = Pick<ChangeWithAuthor, 'accountId' | 'who'>

/** Returns the name with which a sentence about an author begins: the first name, "A guest" or "Somebody". */
export function formatAuthorName(t: TranslateFunction, { accountId, who }: ChangeAuthor): string {
  if (accountId === GUEST_ACTOR_ID) return t('news.guest')
  return who === null ? t('news.somebody') : getFirstName(who)
}

function getEventKinds({ before, after }: ItemChange, isUndo: boolean): ItemEventKind[] {
  if (before === null) return isUndo ? ['added', 'restored'] : ['added']
  if (after === null) return ['removed']
  return [...new Set(Object.keys(after).map((field): ItemEventKind => (field === 'doneAt' ? 'ticked' : 'edited')))]
}

/**
 * Returns who put items on a list, or back on it, in a range of versions. It leaves out what the actor did.
 * @param range without `after`, it starts at the actor's own latest change
 */
export async function findOthersAdditions(
  { history }: Pick<ListStore, 'history'>,
  db: Db,
  { actorId, historyStart }: ListAccess,
  listId: number,
  range: { after: number | undefined; upTo: number }
): Promise<{ after: number; authors: Map<number, ChangeAuthor> }> {
  const authors = new Map<number, ChangeAuthor>()
  const after = Math.max(range.after ?? 0, historyStart)
  // Without a start, any change of the actor's ends the search.
  const search = {
    after,
    before: range.upTo + 1,
    ...SCAN_LIMITS,
    ...(range.after !== undefined && { kinds: ADDING_KINDS })
  }
  for await (const change of history.iterateBackwards(db, listId, search)) {
    const { kind, version, accountId, who, undoneBy, detail } = change
    if (accountId === actorId && range.after === undefined) return { after: version, authors }
    if (accountId === actorId || undoneBy !== null || !ADDING_KINDS.includes(kind)) continue
    for (const item of detail.items.filter(isEffectiveChange))
      if (item.after && !authors.has(item.id)) authors.set(item.id, { accountId, who })
  }
  return { after, authors }
}

/** Returns who last added, removed, ticked and edited each item, among a list's changes after version `since`. */
export async function findItemEventAuthors(
  { history }: Pick<ListStore, 'history'>,
  db: Db,
  list: { id: number; version: number },
  since: number
): Promise<ItemEventAuthor[]> {
  const latest = new Map<string, ItemEventAuthor>()
  const search = { after: since, before: list.version + 1, ...SCAN_LIMITS }
  for await (const change of history.iterateBackwards(db, list.id, search)) {
    const { version, accountId, who, detail } = change
    for (const item of detail.items.filter(isEffectiveChange)) {
      for (const kind of getEventKinds(item, change.kind === 'undo')) {
        const key = `${kind} ${item.id}`
        if (!latest.has(key)) latest.set(key, { itemId: item.id, kind, version, accountId, who })
      }
    }
  }
  return [...latest.values()]
}
