import { setTimeout as sleep } from 'node:timers/promises'
import { handOverRules } from '../../lists/sharing/hand-over.ts'
import type { Store } from '../../open-store.ts'
import type { Db, DbSession } from '../../store/db-session.ts'
import { type Belonging, ofAccount, ofList, traces } from '../../store/tables.ts'

/** Rows deleted per statement: few enough that locks are short and a cluster replicates them at once. */
const BATCH = 500
const LISTS = 100
const TRIES = 5
const PAUSE_MS = 500

/** Removes sessions, tokens and memberships. Runs in the transaction that closes the account. */
export async function closeDoors({ belongings }: Store, db: Db, accountId: number): Promise<void> {
  for (const one of ofAccount) if (one.opens) await belongings.removeAll(db, one, accountId)
}

/**
 * Takes away all that an account has, piece by piece: each may be repeated, by another server too, and `next` gives the
 * session for each. Where that gives undefined, the rest is left to who comes after.
 */
export async function clear(
  { belongings, history, pictures }: Pick<Store, 'belongings' | 'history' | 'pictures'>,
  accountId: number,
  next: () => DbSession | undefined,
  keep: readonly string[] = []
): Promise<'cleared' | 'interrupted'> {
  const clearOne = async (one: Belonging, owner: number): Promise<boolean> => {
    while (true) {
      const db = next()
      if (!db) return false
      if ((await db.repeatable(() => belongings.removeSome(db, one, owner, BATCH))) === 'none') return true
    }
  }

  const lists = ofAccount.find(({ name }) => name === 'lists')
  if (!lists) throw new Error('accounts have lists')
  for (let after: number | undefined; ; ) {
    const db = next()
    if (!db) return 'interrupted'
    const { rows, last, hasMore } = await belongings.read(db, lists, accountId, after, LISTS)
    for (const { id } of rows) {
      for (const one of ofList) if (!(await clearOne(one, Number(id)))) return 'interrupted'
    }
    if (!hasMore) break
    after = Number(last)
  }
  // A change holds its list's row until it is written down, and there is none once the list is gone: changes go after lists.
  const others = ofAccount.filter(one => one !== lists)
  for (let after: string | undefined = ''; after !== undefined; ) {
    const db = next()
    if (!db) return 'interrupted'
    const from: string = after
    after = await db.repeatable(() => history.disown(db, accountId, from))
  }
  const db = next()
  if (!db) return 'interrupted'
  await db.repeatable(() => pictures.disown(db, accountId))
  for (const one of [lists, ...traces, ...others].filter(({ name }) => !keep.includes(name))) {
    if (!(await clearOne(one, accountId))) return 'interrupted'
  }
  return 'cleared'
}

/** Takes away what an account that was closed has, and then its row. Lists that others use are theirs from now on. */
async function clearAway(store: Store, accountId: number, next: () => DbSession | undefined): Promise<boolean> {
  if (!(await handOverRules(store).handOverAll(accountId, next))) return false
  // Twice: a request that was at it when the account was closed may have begun another list, or remembered a name.
  for (let pass = 0; pass < 2; pass++) {
    if ((await clear(store, accountId, next)) === 'interrupted') return false
  }
  const db = next()
  if (!db) return false
  await db.repeatable(() => store.accounts.removeLeaving(db, accountId))
  return true
}

/** Deletes as much of a closed account as `limitMs` allows. True when all of it is gone. */
export async function clearWithin(store: Store, db: DbSession, accountId: number, limitMs: number): Promise<boolean> {
  const until = performance.now() + limitMs
  try {
    return await clearAway(store, accountId, () => (performance.now() < until ? db : undefined))
  } catch {
    // The account is closed already. The try in the background meets the same error and reports it.
    return false
  }
}

/** Deletes a closed account without a time limit. @throws the error of its last try */
export async function clearInBackground(store: Store, accountId: number): Promise<void> {
  for (let tried = 1; ; tried++) {
    try {
      await clearAway(store, accountId, () => store.beginJob('deleting an account'))
      return
    } catch (error) {
      // A request may have added an item while the account was being closed.
      if (tried === TRIES) throw error
      await sleep(PAUSE_MS * tried)
    }
  }
}

/** Goes on where a server that was deleting an account died. */
export async function finishDeletions(store: Store): Promise<void> {
  const leaving = await store.accounts.findLeaving(store.beginJob('deleting accounts'))
  for (const accountId of leaving) await clearInBackground(store, accountId)
}
