// Every account has a first list. A user who came to join somebody else's list has no use for it, so pages do not offer it.

import type { ListOverviewEntry } from './service.ts'

/** Whether a list was never changed and has no members. Items adopted from the Flask application have no version. */
export const isListUnused = ({
  version,
  open,
  done,
  people
}: Pick<ListOverviewEntry, 'version' | 'open' | 'done' | 'people'>): boolean =>
  version === 0 && open + done === 0 && people.length === 0

const isJoinedShoppingList = ({ role, isTemplate, putAwayAt }: ListOverviewEntry): boolean =>
  role !== 'owner' && !isTemplate && putAwayAt === null

/** Returns the lists that pages offer, given all of an account's: a joined list replaces an unused first list. */
export const omitUnusedFirstList = <List extends ListOverviewEntry>(all: List[]): List[] =>
  all.some(isJoinedShoppingList) ? all.filter(list => !(list.isFirst && isListUnused(list))) : all
