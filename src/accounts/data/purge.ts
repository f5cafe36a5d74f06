import { setTimeout as sleep } from 'node:timers/promises'
import { createListHandOverOperations } from '../../lists/sharing/hand-over.ts'
import type { DbSession } from '../../store/db-session.ts'
import {
  ACCOUNT_TABLES,
  LIST_TABLES,
  type OwnedTable,
  TABLES_WITH_ROWS_ON_OTHERS_LISTS
} from '../../store/owned-tables.ts'
import type { DeviceToken } from '../login/device-token.ts'
import { getAccountThrottleSubjects } from '../login/throttle.ts'
import type { AccountStore } from '../store.ts'

/** Rows deleted per statement: few enough that locks are short and a cluster replicates them at once. */
const DELETE_BATCH_ROWS = 500
const LIST_BATCH_SIZE = 100
const MAX_PURGE_ATTEMPTS = 5
const RETRY_DELAY_MS = 500

/**
 * Closes an account: disables login, revokes its sessions, tokens, memberships and links, and frees its e-mail
 * address. Its data is deleted afterwards by `purgeAccount`.
 */
export async function closeAccount(
  { accounts, accountData, loginFailures, members, sessions }: AccountStore,
  db: DbSession,
  accountId: number,
  deviceTokens: DeviceToken[] = []
): Promise<void> {
  const { email = '' } = (await accounts.findIdentity(db, accountId)) ?? {}
  const throttleSubjects = getAccountThrottleSubjects({ id: accountId, email }, deviceTokens)
  await db.withRetry(() =>
    db.transaction(async tx => {
      await accounts.close(tx, accountId)
      await sessions.removeAll(tx, accountId)
      await members.revokeCreatedBy(tx, accountId, Date.now())
      for (const table of ACCOUNT_TABLES) if (table.grantsAccess) await accountData.removeAll(tx, table, accountId)
      for (const { id } of throttleSubjects) await loginFailures.removeAll(tx, id)
    })
  )
}

/**
 * Deletes all rows that belong to an account, in batches. Each batch is idempotent, so it can be retried, also by
 * another server.
 * @param nextSession returns the database session for each batch, or undefined to stop and leave the rest to a later
 * run
 */
export async function deleteAccountRows(
  { accountData, history, pictures }: Pick<AccountStore, 'accountData' | 'history' | 'pictures'>,
  accountId: number,
  nextSession: () => DbSession | undefined,
  skipTables: readonly string[] = []
): Promise<'cleared' | 'interrupted'> {
  const emptyTable = async (table: OwnedTable, ownerId: number): Promise<boolean> => {
    while (true) {
      const db = nextSession()
      if (!db) return false
      if ((await db.withRetry(() => accountData.removeBatch(db, table, ownerId, DELETE_BATCH_ROWS))) === 'none')
        return true
    }
  }

  const listsTable = ACCOUNT_TABLES.find(({ name }) => name === 'lists')
  if (!listsTable) throw new Error('the account tables do not include "lists"')
  for (let after: number | undefined; ; ) {
    const db = nextSession()
    if (!db) return 'interrupted'
    const { rows, last, hasMore } = await accountData.readBatch(db, listsTable, accountId, after, LIST_BATCH_SIZE)
    for (const { id } of rows) {
      for (const table of LIST_TABLES) if (!(await emptyTable(table, Number(id)))) return 'interrupted'
    }
    if (!hasMore) break
    after = Number(last)
  }
  // A change locks its list's row until it is recorded, and none can start once the list is deleted. So changes are
  // deleted after lists.
  const otherTables = ACCOUNT_TABLES.filter(table => table !== listsTable)
  for (let after: string | undefined = ''; after !== undefined; ) {
    const db = nextSession()
    if (!db) return 'interrupted'
    const from: string = after
    after = await db.withRetry(() => history.anonymize(db, accountId, from))
  }
  const db = nextSession()
  if (!db) return 'interrupted'
  await db.withRetry(() => pictures.anonymize(db, accountId))
  for (const table of [listsTable, ...TABLES_WITH_ROWS_ON_OTHERS_LISTS, ...otherTables].filter(
    ({ name }) => !skipTables.includes(name)
  )) {
    if (!(await emptyTable(table, accountId))) return 'interrupted'
  }
  return 'cleared'
}

/**
 * Hands a closed account's shared lists over to other members, then deletes its data and its row. Returns false if
 * interrupted.
 */
async function purgeAccount(
  store: AccountStore,
  accountId: number,
  nextSession: () => DbSession | undefined
): Promise<boolean> {
  if (!(await createListHandOverOperations(store).handOverAll(accountId, nextSession))) return false
  // Run twice: a request in flight when the account was closed may have created another list or stored a suggestion.
  for (let pass = 0; pass < 2; pass++) {
    if ((await deleteAccountRows(store, accountId, nextSession)) === 'interrupted') return false
  }
  const db = nextSession()
  if (!db) return false
  await db.withRetry(() => store.accounts.removeClosed(db, accountId))
  return true
}

/** Deletes as much of a closed account as `limitMs` allows. Returns true if the account is completely deleted. */
export async function purgeAccountWithTimeLimit(
  store: AccountStore,
  db: DbSession,
  accountId: number,
  limitMs: number
): Promise<boolean> {
  const deadline = performance.now() + limitMs
  try {
    return await purgeAccount(store, accountId, () => (performance.now() < deadline ? db : undefined))
  } catch {
    // The account is already closed. The background purge will hit the same error and report it.
    return false
  }
}

/**
 * Deletes a closed account without a time limit, retrying on failure.
 * @throws the error of the last attempt
 */
export async function purgeAccountWithRetry(store: AccountStore, accountId: number): Promise<void> {
  for (let attempt = 1; ; attempt++) {
    try {
      await purgeAccount(store, accountId, () => store.createJobSession('deleting an account'))
      return
    } catch (error) {
      // A request may have added an item while the account was being closed.
      if (attempt === MAX_PURGE_ATTEMPTS) throw error
      await sleep(RETRY_DELAY_MS * attempt)
    }
  }
}

/** Finishes deleting closed accounts that a crashed server left half deleted. */
export async function finishInterruptedAccountPurges(store: AccountStore): Promise<void> {
  const closedAccountIds = await store.accounts.findClosed(store.createJobSession('deleting accounts'))
  for (const accountId of closedAccountIds) await purgeAccountWithRetry(store, accountId)
}
