/** One round of the benchmark: a household uses every route. */
import { deleteAccounts, joinSite, manageAccount } from './accounts.ts'
import { type Household, resetItems } from './household.ts'
import { changeOptions, shareList, useOtherLists } from './managing.ts'
import type { Sample } from './meter.ts'
import { changeItemsByApi, changeListByApi, syncTaskApp } from './programs.ts'
import { probeCalDav, readEveryPage, readSpecialCases } from './reading.ts'
import { formatRoute, type Route } from './route-table.ts'
import {
  addAndChangeItems,
  announceShopping,
  arrangeAisles,
  browseHistory,
  goShopping,
  pickTiles,
  planDinners,
  shopAsGuest
} from './shopping.ts'

export type Activity = (household: Household) => Promise<void>

/** Reads come first, while a fresh list has the least history. `manageAccount` logs out, so it is the last. */
export const ACTIVITIES: Activity[] = [
  resetItems,
  readEveryPage,
  readSpecialCases,
  probeCalDav,
  pickTiles,
  goShopping,
  syncTaskApp,
  addAndChangeItems,
  planDinners,
  browseHistory,
  arrangeAisles,
  shopAsGuest,
  changeItemsByApi,
  changeListByApi,
  changeOptions,
  useOtherLists,
  shareList,
  joinSite,
  manageAccount
]

/** These cannot be repeated at once, so they have one round of their own. */
export const FINAL_ACTIVITIES = [announceShopping, deleteAccounts]

export function listUnmeasuredRoutes(routes: readonly Route[], samples: readonly Sample[]): string[] {
  const measured = new Set(samples.map(({ route }) => route))
  return routes.map(formatRoute).filter(route => !measured.has(route))
}
