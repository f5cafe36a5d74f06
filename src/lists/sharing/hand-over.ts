import type { Db, DbSession } from '../../store/db-session.ts'
import { Rollback } from '../../store/errors.ts'
import { createOwnerListAccess, type ListAccess } from '../access.ts'
import { createChangeRequest } from '../changes/change-log.ts'
import { buildMemberChangeDetail } from '../changes/diff.ts'
import { listWriter } from '../changes/list-writer.ts'
import { type ChangeApplied, type ChangeRejected, toChangeResult } from '../changes/results.ts'
import type { LockedList } from '../changes/rows.ts'
import type { HistoryScanLimits } from '../history/queries.ts'
import { UNDO_WINDOW_MS } from '../history/undo.ts'
import { assertCanJoinList, assertCanOwnMoreLists, type JoinedListLimitExceeded } from '../list-quota.ts'
import { collectPictureHashes, copyPicturesToAccount, type PictureQuotaExceeded } from '../pictures/quota.ts'
import type { ListStore } from '../store.ts'

/** How much history is searched for pictures. A hand-over must fit into one transaction, however long the history is. */
const PICTURE_SEARCH_LIMITS: HistoryScanLimits = { maxRows: 20_000, maxSize: 32 * 1024 * 1024 }

/** The reasons why a hand-over is rejected. `heirFull`: the new owner has reached the limit of lists. */
type HandOverRejection = { status: 'notFound' | 'heirFull' } | JoinedListLimitExceeded | PictureQuotaExceeded

interface HandOverOptions {
  key?: string | undefined
  /** Set when the owner's account is being deleted. No limits apply then. */
  isLeaving?: boolean
}

export function createListHandOverOperations({ changes, members, directInvitations, history, lastLists }: ListStore) {
  /** Finds the hashes of the pictures on a list, and of those that an undo could restore. */
  const findPictures = async (tx: Db, list: LockedList, now: number): Promise<Set<string>> => {
    const hashes = collectPictureHashes(await listWriter.findAll(tx, list))
    for await (const { at, detail } of history.iterateBackwards(tx, list.id, {
      after: 0,
      before: list.version,
      ...PICTURE_SEARCH_LIMITS
    })) {
      if (at < now - UNDO_WINDOW_MS) break
      for (const hash of collectPictureHashes(detail.items.map(({ before }) => before))) hashes.add(hash)
    }
    return hashes
  }

  /**
   * Makes a member the owner. The former owner stays as a writer, unless that account is being deleted. Both see as
   * much of the past as before.
   */
  const handOver = async (
    db: DbSession,
    list: ListAccess,
    newOwnerId: number,
    { key, isLeaving = false }: HandOverOptions = {}
  ): Promise<ChangeApplied | ChangeRejected | HandOverRejection> => {
    const changeRequest = createChangeRequest(list.actorId, key, 'hand over', list.id, newOwnerId)
    const { at } = changeRequest
    const outcome = await changes.applyToList<HandOverRejection>(db, changeRequest, list, async (tx, locked) => {
      const heir = await members.findAccess(tx, locked.id, newOwnerId)
      if (!heir || heir.role === 'owner') throw new Rollback({ status: 'notFound' })
      await members.setMissingLinkCreators(tx, locked)
      if (isLeaving) await members.revokeCreatedBy(tx, locked.ownerId, at, locked.id)
      else {
        await assertCanOwnMoreLists(tx, newOwnerId, 1, at).catch(error => {
          throw error instanceof Rollback ? new Rollback({ status: 'heirFull' }) : error
        })
        await assertCanJoinList(tx, locked.ownerId)
        const { id: listId, ownerId: accountId, historyStart } = locked
        await members.add(tx, { listId, accountId, role: 'writer', joinedAt: at, historyStart })
        // Otherwise the former owner of a first list would next open the new, empty one.
        await lastLists.set(tx, accountId, listId)
      }
      const addition = { ownerId: newOwnerId, actorId: locked.ownerId, at, isExempt: isLeaving }
      await copyPicturesToAccount(tx, await findPictures(tx, locked, at), locked.ownerId, addition)
      await listWriter.transferOwnership(tx, locked, { id: newOwnerId, historyStart: heir.historyStart }, at)
      await members.remove(tx, locked.id, newOwnerId)
      // Open invitations would appear to come from the new owner, who may not know the invitees.
      await directInvitations.closeAll(tx, locked.id)
      return { kind: 'member', detail: buildMemberChangeDetail(newOwnerId, heir.role, 'owner'), isExempt: isLeaving }
    })
    return toChangeResult(outcome)
  }

  return {
    handOver,

    /**
     * Hands each shared list of an account over to one of its members, before the account is deleted. `nextSession`
     * supplies a database session for each step. Returns false if it supplied none, in which case lists may remain.
     */
    async handOverAll(accountId: number, nextSession: () => DbSession | undefined): Promise<boolean> {
      // The chosen member may leave in the meantime; the list then goes to the next one.
      for (let db = nextSession(); db; db = nextSession()) {
        const heirs = await members.findHeirs(db, accountId)
        if (heirs.size === 0) return true
        for (const [listId, heir] of heirs) {
          const session = nextSession()
          if (!session) return false
          await handOver(session, createOwnerListAccess(accountId, listId), heir, { isLeaving: true })
        }
      }
      return false
    }
  }
}
