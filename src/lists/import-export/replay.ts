// Recognises the retry of an import whose file is now parsed differently, or rejected. The digest of the parsed lists
// then differs, so the request as it was sent is compared, and the result is read from the change log.

import { hash } from 'node:crypto'
import { computeSha256Digest } from '../../shared/crypto.ts'
import type { DbSession } from '../../store/db-session.ts'
import { isFirstListId, type ListAccess } from '../access.ts'
import type { ChangeApplied } from '../changes/results.ts'
import type { ListStore } from '../store.ts'

/** Identifies an import without parsing its file. */
export interface ImportRequest {
  key: string | undefined
  /** See `computeImportTextDigest`. */
  textDigest: string
}

/**
 * Returns the digest of an import as it was sent. It is stored, so the parameters and their order must not change, and
 * no parser may touch the input.
 * @param parameters the values that choose how the file is read, and where its items go
 */
export const computeImportTextDigest = (file: string | Uint8Array, ...parameters: string[]): string =>
  computeSha256Digest('import', hash('sha256', file, 'base64url'), ...parameters)

/** Names a change that adds items to the import's nth list, for its idempotency key. Both indexes start at 0. */
export const formatAdditionPart = (listIndex: number, additionIndex: number): string =>
  `items of ${listIndex + 1}${additionIndex > 0 ? ` ${additionIndex}` : ''}`

export function createImportReplayOperations({ changes, items }: ListStore) {
  async function findMatchingChange(db: DbSession, accountId: number, { key, textDigest }: ImportRequest) {
    const change = key === undefined ? undefined : await changes.findByKey(db, accountId, key)
    return change?.textDigest === textDigest ? change : undefined
  }

  return {
    /** Finds the lists that an earlier, identical request created. `name` is the name that the last of them got. */
    async findReplay(
      db: DbSession,
      accountId: number,
      importRequest: ImportRequest
    ): Promise<ChangeApplied<{ lists: number[]; name: string }> | undefined> {
      const change = await findMatchingChange(db, accountId, importRequest)
      if (!change?.detail.imported) return undefined
      await db.awaitDurability()
      const { listId, version, detail } = change
      return { status: 'replayed', listId, version, lists: change.detail.imported, name: detail.list?.after.name ?? '' }
    },

    /** Finds the change with which an earlier, identical request added `count` items to an existing list. */
    async findReplayInList(
      db: DbSession,
      list: ListAccess,
      importRequest: ImportRequest
    ): Promise<ChangeApplied<{ count: number }> | undefined> {
      const change = await findMatchingChange(db, list.actorId, importRequest)
      if (change?.kind !== 'add') return undefined
      const { listId, version, detail } = change
      if (listId !== (isFirstListId(list.id) ? (await items.findList(db, list))?.id : list.id)) return undefined
      await db.awaitDurability()
      return { status: 'replayed', listId, version, count: (detail.each ?? detail.items).length }
    },

    /** Returns the version that the nth list had at the end of the import with this idempotency key. */
    async findImportedListVersion(db: DbSession, accountId: number, key: string, listIndex: number): Promise<number> {
      let version = 1
      for (let index = 0; ; index++) {
        const next = await changes.findPartVersion(db, accountId, key, formatAdditionPart(listIndex, index))
        if (next === undefined) return version
        version = next
      }
    }
  }
}
