import { digest, newKey, newSecret } from '../keys.ts'
import type { Store } from '../open-store.ts'
import type { Db, DbSession } from '../store/db-session.ts'
import { CalledOff } from '../store/failures.ts'
import type { MemberRole, Role } from '../store/tables.ts'
import { GUEST, isFirst, type ListAccess, ownList } from './access.ts'
import { askedBy, type Decision, type Done, type Refused, resultOf } from './changes.ts'
import type { FoundInvitation, InvitationRow, Member } from './member-queries.ts'
import { handOnPictures } from './pictures/queries.ts'
import { listRows } from './rows.ts'
import { UNDO_MS } from './undoing.ts'

export type { Member } from './member-queries.ts'

/** People on one list, its owner not counted. */
export const MAX_MEMBERS = 50
/** Links of one list that can be used at one time, those of guests among them. */
export const MAX_INVITATIONS = 20
/** How long a link can be accepted, unless said otherwise. */
export const INVITED_DAYS = 7
/** How long a guest's link opens the list: it hangs in a kitchen. */
export const GUEST_DAYS = 365

const DAY_MS = 86_400_000
/** For this long a repeated request, such as a balancer's retry, still gets a link to the same invitation. */
const SHOWN_AGAIN_MS = 10 * 60_000

export interface NewInvitation {
  role: MemberRole
  days: number
  /** Several people may accept it. */
  isReusable: boolean
  /** It is for guests: whoever has it may do as `role` says, without an account. */
  isGuest?: boolean
}

/** Why an invitation cannot be accepted. */
type Closed = 'used' | 'revoked' | 'expired'
export interface Invitation extends FoundInvitation {
  /** Undefined while it can be accepted. */
  closed: Closed | undefined
}

type NotJoined = { status: 'member'; listId: number } | { status: Closed | 'tooManyMembers' }

export type Sharing = ReturnType<typeof sharingRules>

const closedOf = ({ revokedAt, usedAt, isReusable, expiresAt }: InvitationRow, now: number): Closed | undefined => {
  if (revokedAt !== null) return 'revoked'
  if (usedAt !== null && isReusable === 0) return 'used'
  return expiresAt <= now ? 'expired' : undefined
}

/** Who uses a list: inviting, joining, leaving. Each is a numbered change of the list, so that its history tells of it. */
export function sharingRules({ changes, members, accounts, history }: Store) {
  const nameOf = async (tx: Db, accountId: number) => (await accounts.findIdentity(tx, accountId))?.name ?? ''

  const roleChange = async (tx: Db, id: number, before: Role | null, after: Role | null): Promise<Decision> => ({
    kind: 'member',
    detail: { items: [], member: { id, name: await nameOf(tx, id), before, after } }
  })

  const findInvitation = async (db: DbSession, token: string): Promise<Invitation | undefined> => {
    const found = await members.findInvitation(db, digest(token), 0)
    return found?.isThere ? { ...found, closed: closedOf(found, Date.now()) } : undefined
  }

  /** Makes a member the owner. The former owner stays as a writer, unless that account is being deleted. */
  const handOver = async (
    db: DbSession,
    list: ListAccess,
    to: number,
    { key, isLeaving = false }: { key?: string | undefined; isLeaving?: boolean } = {}
  ): Promise<Done | Refused | { status: 'notThere' }> => {
    const asked = askedBy(list.actorId, key, 'hand over', list.id, to)
    const outcome = await changes.decide<{ status: 'notThere' }>(db, asked, list, async (tx, open) => {
      const before = await members.roleIn(tx, open.id, to)
      if (before === undefined) throw new CalledOff({ status: 'notThere' })
      const pictured: { pictures: string | null }[] = await listRows.all(tx, open)
      // The new owner also needs the pictures that an undo can bring back.
      for await (const { at, detail } of history.back(tx, open.id, { after: 0, before: open.version })) {
        if (at < asked.at - UNDO_MS) break
        for (const item of detail.items) if (item.before?.pictures) pictured.push({ pictures: item.before.pictures })
      }
      await handOnPictures(tx, pictured, { from: open.ownerId, to })
      await listRows.giveTo(tx, open, to)
      await members.remove(tx, open.id, to)
      if (!isLeaving) {
        await members.add(tx, { listId: open.id, accountId: open.ownerId, role: 'writer', joinedAt: asked.at })
      }
      return roleChange(tx, to, before, 'owner')
    })
    return resultOf(outcome)
  }

  return {
    accessTo: (db: DbSession, accountId: number, listId: number): Promise<ListAccess> =>
      members.accessTo(db, accountId, listId),

    /** Who uses a list, its owner first; undefined where there is no such list. */
    async people(db: DbSession, list: ListAccess): Promise<Member[] | undefined> {
      const id = await members.numberOf(db, list)
      if (id !== undefined) return members.ofList(db, id)
      // A first list that was never written to.
      return isFirst(list.id) ? [{ id: list.ownerId, name: await nameOf(db, list.ownerId), role: 'owner' }] : undefined
    },

    /** The links that can still be used. Their tokens are not stored, so they cannot be shown again. */
    async invitations(db: DbSession, list: ListAccess): Promise<Omit<InvitationRow, 'hash'>[]> {
      const id = await members.numberOf(db, list)
      if (id === undefined) return []
      return (await members.openInvitations(db, id, Date.now())).map(({ hash: _, ...row }) => row)
    },

    /**
     * Makes a link, whose token is told now and never again. The same request again gives the same invitation another token, as
     * the one before may never have arrived; `reused` when it was accepted, or had other terms.
     */
    async invite(
      db: DbSession,
      list: ListAccess,
      { role, days, isReusable, isGuest = false }: NewInvitation,
      key: string = newKey()
    ): Promise<
      | { status: 'done'; id: string; token: string; expiresAt: number }
      | Refused
      | { status: 'tooManyInvitations' | 'tooManyMembers' }
    > {
      const now = Date.now()
      const token = newSecret()
      const id = digest(list.actorId, isGuest ? 'guest link' : 'invite', key)
      const lastsMs = days * DAY_MS
      const unit = async (tx: Db) => {
        const listId = await listRows.ensure(tx, list, now)
        const open = await members.openInvitations(tx, listId, now)
        const row = {
          ...{ id, hash: digest(token), listId, role, createdAt: now, expiresAt: now + lastsMs },
          isReusable: isReusable || isGuest ? 1 : 0,
          isGuest: isGuest ? 1 : 0,
          usedAt: null,
          revokedAt: null
        }
        const earlier = open.find(one => one.id === id)
        if (earlier) {
          const isSame =
            earlier.role === role &&
            earlier.isReusable === row.isReusable &&
            earlier.expiresAt - earlier.createdAt === lastsMs
          if (isSame && (await members.replaceUnused(tx, row, now - SHOWN_AGAIN_MS))) return earlier
          throw new CalledOff({ status: 'reused' })
        }
        if (open.length >= MAX_INVITATIONS) throw new CalledOff({ status: 'tooManyInvitations' })
        if (!isGuest && (await members.count(tx, listId)) >= MAX_MEMBERS) {
          throw new CalledOff({ status: 'tooManyMembers' })
        }
        await members.addInvitation(tx, row)
        return row
      }
      try {
        const { expiresAt } = await db.repeatable(() => db.transaction(unit))
        return { status: 'done', id, token, expiresAt }
      } catch (error) {
        if (error instanceof CalledOff)
          return error.outcome as Refused | { status: 'tooManyInvitations' | 'tooManyMembers' }
        if (db.isDuplicate(error)) return { status: 'reused' }
        throw error
      }
    },

    /** Cancels a link. Returns whether it was still open. */
    async revoke(db: DbSession, list: ListAccess, id: string): Promise<boolean> {
      const listId = await members.numberOf(db, list)
      if (listId === undefined) return false
      return db.repeatable(async maybeDone => (await members.revoke(db, listId, id, Date.now())) || maybeDone)
    },

    /** What a link invites to; undefined where there is no such link, or no such list any more. */
    findInvitation,

    /** The list of a guest's link, as the guest may use it, or why it opens nothing any more; undefined where there is no such link. */
    async guestList(db: DbSession, token: string): Promise<ListAccess | { closed: Closed } | undefined> {
      const found = await members.findInvitation(db, digest(token), 1)
      if (!found?.isThere) return undefined
      const closed = closedOf(found, Date.now())
      if (closed) return { closed }
      const { id, listId, ownerId, role } = found
      return { ownerId, id: listId, actorId: GUEST, role, guestLink: id }
    },

    /** Whether somebody uses the list of an invitation already. */
    isMember: async (db: DbSession, { listId }: Invitation, accountId: number): Promise<boolean> =>
      (await members.roleOn(db, listId, accountId)) !== undefined,

    /** Adds the holder of a link to the list. Somebody who is a member already keeps their role, and does not use the link up. */
    async accept(db: DbSession, accountId: number, token: string, key?: string): Promise<Done | Refused | NotJoined> {
      const invitation = await findInvitation(db, token)
      if (!invitation) return { status: 'noList' }
      const { id, listId, ownerId, role } = invitation
      if (await members.roleOn(db, listId, accountId)) return { status: 'member', listId }
      const asked = askedBy(accountId, key, 'join', id)
      const outcome = await changes.decide<NotJoined>(db, asked, { ownerId, id: listId }, async (tx, open) => {
        // Another request of the same person may have been faster.
        if (await members.roleIn(tx, listId, accountId)) throw new CalledOff({ status: 'member', listId })
        if (!(await members.use(tx, id, asked.at))) throw new CalledOff({ status: invitation.closed ?? 'used' })
        if ((await members.count(tx, open.id)) >= MAX_MEMBERS) throw new CalledOff({ status: 'tooManyMembers' })
        await members.add(tx, { listId, accountId, role, joinedAt: asked.at })
        return roleChange(tx, accountId, null, role)
      })
      return resultOf(outcome)
    },

    /** Gives a member another role, or, with null, takes them off the list; they may also leave by themselves. */
    async setRole(
      db: DbSession,
      { ownerId, id, actorId }: ListAccess,
      memberId: number,
      role: MemberRole | null,
      key?: string
    ): Promise<Done | Refused | { status: 'notThere' | 'lastOwner' }> {
      const asked = askedBy(actorId, key, 'role', id, memberId, role ?? '')
      // Opened without an actor, because readers may leave although they may not write.
      const where = { ownerId, id }
      const outcome = await changes.decide<{ status: 'notThere' | 'lastOwner' }>(db, asked, where, async (tx, open) => {
        if (memberId === open.ownerId) throw new CalledOff({ status: 'lastOwner' })
        const before = await members.roleIn(tx, open.id, memberId)
        if (before === undefined) throw new CalledOff({ status: 'notThere' })
        if (role === null) await members.remove(tx, open.id, memberId)
        else await members.setRole(tx, open.id, memberId, role)
        if (role === null && actorId !== memberId) await members.revokeShared(tx, open.id, asked.at)
        if (role === 'reader' && before === 'writer') await members.revokeShared(tx, open.id, asked.at, 'writer')
        return roleChange(tx, memberId, before, role)
      })
      return resultOf(outcome)
    },

    handOver,

    /** Hands each shared list of an account to one of its members, before the account is deleted. */
    async handOverAll(db: DbSession, accountId: number): Promise<void> {
      // An heir may leave meanwhile, and the list then goes to the next one.
      while (true) {
        const heirs = await members.heirs(db, accountId)
        if (heirs.size === 0) return
        for (const [listId, heir] of heirs) await handOver(db, ownList(accountId, listId), heir, { isLeaving: true })
      }
    }
  }
}
