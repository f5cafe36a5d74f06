import type { ListStore } from '../lists/store.ts'
import type { Db, DbSession } from '../store/db-session.ts'
import type { mails } from '../store/tables.ts'
import { accountDataQueries } from './data/queries.ts'
import { loginFailureQueries } from './login/queries.ts'
import { openIdAccountLinkQueries } from './openid/queries.ts'
import { passwordResetQueries } from './passwords/reset-queries.ts'
import { accountQueries } from './queries.ts'
import { createLoginSessionQueries } from './sessions/queries.ts'
import { probeDatabaseDiskSpace } from './sessions/write-probe.ts'
import { apiTokenQueries } from './tokens/queries.ts'

/** Collects the queries on accounts and their credentials. */
export function createAccountQueries() {
  const sessions = createLoginSessionQueries()
  return {
    accounts: accountQueries,
    accountData: accountDataQueries,
    sessions,
    loginFailures: loginFailureQueries,
    tokens: apiTokenQueries,
    openIdLogins: openIdAccountLinkQueries,
    resets: passwordResetQueries,

    /** Checks whether the database accepts writes, by making one. */
    probeWrite: (db: DbSession): Promise<void> => probeDatabaseDiskSpace(sessions, db)
  }
}

/** The part of the store that account services and routes may use. They queue mail, and a higher layer sends it. */
export interface AccountStore extends Omit<ListStore, 'accounts'>, ReturnType<typeof createAccountQueries> {
  mails: { add(db: Db, mail: typeof mails.$inferSelect): Promise<void> }
}
