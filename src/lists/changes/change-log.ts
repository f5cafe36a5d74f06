import { and, eq } from 'drizzle-orm'
import { digest, newKey } from '../../shared/crypto.ts'
import { historyLimitReached } from '../../shared/errors.ts'
import type { Db, DbSession } from '../../store/db-session.ts'
import { CalledOff } from '../../store/errors.ts'
import { type ChangeKind, changes } from '../../store/tables.ts'
import { GUEST, type ListRef } from '../access.ts'
import { type Detail, type ItemContent, readDetail } from './diff.ts'
import { HistoryLimitReached, historyLimit } from './history-limit.ts'
import { listRows, type OpenList } from './list-writer.ts'

export interface Asked {
  /** The account that makes the change, which need not be the owner of the list. The key is this account's. */
  actorId: number
  /** The idempotency key, at most 43 characters. */
  key: string
  /** A digest of all that was asked, 43 characters. */
  digest: string
  at: number
}

/** A change as it was made. */
export interface Made {
  listId: number
  /** Its number on that list. */
  version: number
  detail: Detail
}

/**
 * `done`: this request made the change. `already`: the same request made it earlier. `reused`: the key was used for another
 * request. `noList`: there is no such list. In the last two cases nothing was done.
 */
export type Outcome<Refusal extends { status: string } = never> =
  | ({ status: 'done' | 'already' } & Made)
  | { status: 'reused' }
  | { status: 'noList' }
  | Refusal

/** What a rule did, to be recorded as a change. */
export interface Decision {
  kind: ChangeKind
  detail: Detail
  /** The additions as they were asked for, before any was merged into an existing item. */
  added?: readonly ItemContent[]
  /** Neither counted nor refused by the daily limit of history: an undo of anything but an undo, or an inheritance. */
  isExempt?: boolean
}

/** A change that was made to a list. `detail.pair` names the other list of a move. */
export interface ListChange extends Made, Required<Omit<Decision, 'isExempt'>> {
  /** The account that made it. */
  actorId: number
}

/** Called after a change is committed. It must return at once, as the request is still waiting. */
type ChangeListener = (change: ListChange) => void

/** Keys that browsers make fit their column. A program may send a longer one, of which the digest is stored. */
const storedKey = (operation: string): string => (/^[\w-]{1,42}$/.test(operation) ? operation : digest(operation))

/** A request for a change. Without a key it gets a new one; `all` is what it asks for, of which a digest is stored. */
export const askedBy = (actorId: number, key: string | undefined, ...all: (string | number)[]): Asked => ({
  actorId,
  key: storedKey(key ?? newKey()),
  digest: digest(...all),
  at: Date.now()
})

/** A precondition (`If-Match`): act only if the target is still at one of these versions. */
export interface Seen {
  ifVersions?: readonly number[] | undefined
}

export const isStale = ({ ifVersions }: Seen, version: number): boolean =>
  ifVersions !== undefined && !ifVersions.includes(version)

/** The versions as `askedBy` takes them. Where any version will do, there is nothing to add to the digest. */
export const versionsOf = ({ ifVersions }: Seen): string[] => (ifVersions === undefined ? [] : [ifVersions.join()])

/**
 * The word for an action in the digest of a request. Pages and the API have words of their own, and have to
 * keep them: while servers change to another release, a request may reach an old one and its repetition a new one.
 */
export interface Verb {
  verb?: string
}

/** Done, by this request or an earlier one; `version` names the change, to take it back. */
export type Done<More = object> = { status: 'done' | 'already'; listId: number; version: number } & More
/** Nothing was done, and the key is free. */
export type Refused = { status: 'reused' } | { status: 'noList' }

/** Turns an outcome into a rule's result: the change's version with `more`, or the refusal as it is. */
export function resultOf<R extends { status: string }, More = object>(
  outcome: Outcome<R>,
  more: (made: Made) => More = () => ({}) as More
): Done<More> | Refused | R {
  if (!('detail' in outcome)) return outcome
  const { status, listId, version } = outcome as { status: 'done' | 'already' } & Made
  return { status, listId, version, ...more(outcome as Made) }
}

const REUSED = { status: 'reused' } as const
const MAKE_TRIES = 5
/** Found out in a transaction: the key is there already. */
class KeyUsed extends CalledOff {}

const kept = {
  listId: changes.listId,
  version: changes.version,
  kind: changes.kind,
  itemId: changes.itemId,
  detail: changes.detail
}

const madeOf = (row: Pick<typeof changes.$inferSelect, keyof typeof kept>): Made => ({
  listId: row.listId,
  version: row.version,
  detail: readDetail(row)
})

const findByKey = async (db: Db, accountId: number, key: string) => {
  const [found] = await db
    .select({ ...kept, digest: changes.digest })
    .from(changes)
    .where(and(eq(changes.accountId, accountId), eq(changes.key, key)))
  return found
}

/** Whether this account has made a change with this idempotency key. */
export const isKeyUsed = async (db: Db, accountId: number, key: string): Promise<boolean> =>
  (await findByKey(db, accountId, storedKey(key))) !== undefined

/** `changes`: every write on a list, numbered, once for each key. @param historyLimitBytes how much an account may write in a day */
export function changeStore(historyLimitBytes: number) {
  const countUsage = historyLimit(historyLimitBytes)

  /** Runs `make` at most once for a key, however often the request or its transaction is repeated. */
  const once = async <R extends { status: string }>(
    db: DbSession,
    { actorId, key, digest }: Asked,
    make: () => Promise<Made>
  ): Promise<Outcome<R>> => {
    // A duplicate other than the key, such as an id that Galera gave out twice (see listRows.open), is worth another try.
    const makeAfresh = async (tries = MAKE_TRIES): Promise<Made> => {
      try {
        return await make()
      } catch (error) {
        const isOther = db.isDuplicate(error) && !db.isDuplicate(error, 'change')
        if (!isOther || tries <= 1) throw error
        return makeAfresh(tries - 1)
      }
    }
    const outcome = await db.repeatable<Outcome<R>>(async maybeDone => {
      try {
        return { status: 'done', ...(await makeAfresh()) }
      } catch (error) {
        if (!(error instanceof CalledOff) && !db.isDuplicate(error, 'change')) throw error
        const before = await findByKey(db, actorId, key)
        if (before === undefined) {
          if (error instanceof HistoryLimitReached) throw historyLimitReached(error.retryAfterSeconds)
          if (error instanceof KeyUsed || !(error instanceof CalledOff)) throw error
          return error.outcome as Outcome<R>
        }
        if (before.digest !== digest) return REUSED
        // Found after a try of our own whose answer was lost: this request did it.
        return { status: maybeDone ? 'done' : 'already', ...madeOf(before) }
      }
    })
    // This answer rests on another request's commit, which must be as durable as our own before we report it.
    if (outcome.status !== 'done') await db.settle()
    return outcome
  }

  /** The outcome of an earlier request with this key, if any. `digest` is called only then, as it may be costly. */
  const earlier = async (
    db: DbSession,
    { actorId, key }: Pick<Asked, 'actorId' | 'key'>,
    digest: () => string
  ): Promise<({ status: 'already' } & Made) | typeof REUSED | undefined> => {
    const before = await findByKey(db, actorId, key)
    if (before === undefined) return undefined
    if (before.digest !== digest()) return REUSED
    await db.settle()
    return { status: 'already', ...madeOf(before) }
  }

  /** Writes down what was done to a list, in its transaction. */
  const write = async (
    db: DbSession,
    tx: Db,
    { actorId, key, digest, at }: Asked,
    { id: listId, version, ownerId }: OpenList,
    { kind, detail, isExempt }: Decision
  ): Promise<Made> => {
    const isEmpty = detail.items.length === 0 && Object.keys(detail).length === 1
    const itemId = detail.items.length === 1 ? (detail.items[0]?.id ?? null) : null
    const text = isEmpty ? null : JSON.stringify(detail)
    if (!isExempt) await countUsage(tx, { actorId, ownerId, kind, at, bytes: Buffer.byteLength(text ?? '') })
    try {
      await tx
        .insert(changes)
        .values({ listId, version, accountId: actorId, key, digest, kind, at, itemId, detail: text })
    } catch (error) {
      throw db.isDuplicate(error, 'change') ? new KeyUsed(undefined) : error
    }
    return { listId, version, detail }
  }

  const listeners: { listener: ChangeListener; report: (error: unknown) => void }[] = []
  const tell = (actorId: number, made: Made, { kind, added = [] }: Decision): void => {
    // Listeners learn what an account buys, and a guest has no account.
    if (actorId === GUEST) return
    const { listId, version, detail } = made
    for (const { listener, report } of listeners) {
      try {
        listener({ actorId, listId, version, kind, detail, added })
      } catch (error) {
        report(error)
      }
    }
  }

  /**
   * Changes lists in one transaction: `unit` does it, and writes each change down with `write`. It may throw CalledOff with an
   * outcome of its own: then nothing was done, and the key stays unused.
   */
  const compose = async <Refusal extends { status: string } = never>(
    db: DbSession,
    asked: Asked,
    unit: (tx: Db, write: (list: OpenList, decision: Decision, part?: string) => Promise<Made>) => Promise<Made>
  ): Promise<Outcome<Refusal>> => {
    let decision: Decision | undefined
    const outcome = await once<Refusal>(db, asked, () =>
      db.transaction(tx =>
        unit(tx, (list, decided, part) => {
          if (part === undefined) decision = decided
          return write(db, tx, part === undefined ? asked : { ...asked, key: digest(asked.key, part) }, list, decided)
        })
      )
    )
    if (decision && outcome.status === 'done') tell(asked.actorId, outcome as Made, decision)
    return outcome
  }

  return {
    earlier,
    compose,

    /** `compose` for one list, which is locked before `unit` runs. */
    decide: <Refusal extends { status: string } = never>(
      db: DbSession,
      asked: Asked,
      list: ListRef,
      unit: (tx: Db, list: OpenList) => Promise<Decision>
    ): Promise<Outcome<Refusal>> =>
      compose<Refusal>(db, asked, async (tx, write) => {
        const [open] = (await listRows.open(tx, [list], asked.at)) as [OpenList]
        return write(open, await unit(tx, open))
      }),

    /**
     * Calls `listener` once after each change; a repeated request makes none.
     * @param report gets what the listener throws, as the change is made all the same
     */
    listen(listener: ChangeListener, report: (error: unknown) => void = () => {}): void {
      listeners.push({ listener, report })
    }
  }
}
