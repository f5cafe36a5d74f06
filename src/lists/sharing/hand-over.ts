import type { Store } from '../../open-store.ts'
import type { Db, DbSession } from '../../store/db-session.ts'
import { CalledOff } from '../../store/errors.ts'
import { type ListAccess, ownList } from '../access.ts'
import { askedBy, type Done, type Refused, resultOf } from '../changes/change-log.ts'
import { memberChange } from '../changes/diff.ts'
import { listRows, type OpenList } from '../changes/list-writer.ts'
import type { SearchLimits } from '../history/queries.ts'
import { UNDO_MS } from '../history/undo.ts'
import { checkRoomForLists, checkRoomToJoin, type NoRoomToJoin } from '../limits.ts'
import { handOnPictures, type NoRoomForPictures, picturesOf } from '../pictures/quota.ts'

/** How much history is searched for pictures. A hand-over must fit into one transaction, however long the history is. */
const SEARCHED: SearchLimits = { maxRows: 20_000, maxSize: 32 * 1024 * 1024 }

/** `heirFull`: the member has no room for another list. */
type NotHandedOver = { status: 'notThere' | 'heirFull' } | NoRoomToJoin | NoRoomForPictures

interface Options {
  key?: string | undefined
  /** The owner's account is being deleted. No limit refuses an inheritance. */
  isLeaving?: boolean
}

export function handOverRules({ changes, members, history }: Store) {
  /** The pictures on a list, and those that an undo can bring back. */
  const findPictures = async (tx: Db, list: OpenList, now: number): Promise<Set<string>> => {
    const hashes = picturesOf(await listRows.all(tx, list))
    for await (const { at, detail } of history.back(tx, list.id, { after: 0, before: list.version, ...SEARCHED })) {
      if (at < now - UNDO_MS) break
      for (const hash of picturesOf(detail.items.map(({ before }) => before))) hashes.add(hash)
    }
    return hashes
  }

  /** Makes a member the owner. The former owner stays as a writer, unless that account is being deleted. */
  const handOver = async (
    db: DbSession,
    list: ListAccess,
    to: number,
    { key, isLeaving = false }: Options = {}
  ): Promise<Done | Refused | NotHandedOver> => {
    const asked = askedBy(list.actorId, key, 'hand over', list.id, to)
    const { at } = asked
    const outcome = await changes.decide<NotHandedOver>(db, asked, list, async (tx, open) => {
      const before = await members.roleIn(tx, open.id, to)
      if (before === undefined) throw new CalledOff({ status: 'notThere' })
      if (!isLeaving) {
        await checkRoomForLists(tx, to, 1, at).catch(error => {
          throw error instanceof CalledOff ? new CalledOff({ status: 'heirFull' }) : error
        })
        await checkRoomToJoin(tx, open.ownerId)
        await members.add(tx, { listId: open.id, accountId: open.ownerId, role: 'writer', joinedAt: at })
      }
      const addition = { ownerId: to, actorId: open.ownerId, at, isExempt: isLeaving }
      await handOnPictures(tx, await findPictures(tx, open, at), open.ownerId, addition)
      await listRows.giveTo(tx, open, to, at)
      await members.remove(tx, open.id, to)
      return { kind: 'member', detail: memberChange(to, before, 'owner'), isExempt: isLeaving }
    })
    return resultOf(outcome)
  }

  return {
    handOver,

    /**
     * Hands each shared list of an account to one of its members, before the account is deleted. `next` gives a session for each
     * step. Returns false if it gave none, and lists may be left.
     */
    async handOverAll(accountId: number, next: () => DbSession | undefined): Promise<boolean> {
      // An heir may leave meanwhile, and the list then goes to the next one.
      for (let db = next(); db; db = next()) {
        const heirs = await members.heirs(db, accountId)
        if (heirs.size === 0) return true
        for (const [listId, heir] of heirs) {
          const step = next()
          if (!step) return false
          await handOver(step, ownList(accountId, listId), heir, { isLeaving: true })
        }
      }
      return false
    }
  }
}
