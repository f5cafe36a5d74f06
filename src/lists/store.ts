import type { webServerQueries } from '../cluster/queries.ts'
import type { Database } from '../store/database.ts'
import type { Db } from '../store/db.ts'
import { createChangeLogQueries } from './changes/change-log.ts'
import { historyQueries } from './history/queries.ts'
import { createItemQueries } from './items/queries.ts'
import { lastListQueries } from './last-used/queries.ts'
import { pictureQueries } from './pictures/queries.ts'
import { purchaseQueries } from './purchases/queries.ts'
import { listQueries } from './queries.ts'
import { searchQueries } from './search/queries.ts'
import { directInvitationQueries } from './sharing/direct-queries.ts'
import { memberQueries } from './sharing/queries.ts'
import { shopOrderQueries } from './shops/queries.ts'
import { hiddenSuggestionQueries } from './suggestions/hidden-queries.ts'
import { suggestionQueries } from './suggestions/queries.ts'

/**
 * Collects the queries on lists and their contents.
 * @param historyLimitBytes how much history an account may write in a day
 */
export const createListDomainQueries = (historyLimitBytes: number) => ({
  items: createItemQueries(),
  search: searchQueries,
  lists: listQueries,
  lastLists: lastListQueries,
  members: memberQueries,
  directInvitations: directInvitationQueries,
  history: historyQueries,
  pictures: pictureQueries,
  purchases: purchaseQueries,
  changes: createChangeLogQueries(historyLimitBytes),
  suggestions: suggestionQueries,
  hiddenSuggestions: hiddenSuggestionQueries,
  shopOrders: shopOrderQueries
})

/** The part of the store that list services may use. Of accounts, which are a higher layer, they read only the name. */
export interface ListStore extends Database, ReturnType<typeof createListDomainQueries> {
  servers: typeof webServerQueries
  accounts: { findIdentity(db: Db, accountId: number): Promise<{ name: string } | undefined> }
}
