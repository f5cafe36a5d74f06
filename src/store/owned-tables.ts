// Which tables belong to an account or a list, and so are exported and deleted with it.

import { gt, gte, type SQL, type SQLWrapper } from 'drizzle-orm'
import type { PgColumn, PgTable } from 'drizzle-orm/pg-core'
import {
  aisleCorrections,
  aisleLayouts,
  changes,
  cookedDishes,
  cupboardChoices,
  directInvitations,
  hiddenSuggestions,
  historyUsage,
  invitations,
  items,
  lastLists,
  lastPrices,
  lists,
  mails,
  members,
  mutedLists,
  openIdLogins,
  passwordResets,
  pictures,
  priceBases,
  purchaseCursors,
  purchases,
  pushCursors,
  pushMessages,
  pushSubscriptions,
  recipes,
  rememberedItems,
  sessions,
  shopOrders,
  todoExtras,
  todoIdentities,
  tokens,
  tripPayments
} from './tables.ts'

/**
 * Describes a table whose rows belong to an account or a list, for data export and deletion. An index must begin with
 * `ownerColumn` and `keyColumn`, which identifies a row of that owner.
 */
export interface OwnedTable {
  /** The name of the table's section in the account's data export. */
  name: string
  table: PgTable
  ownerColumn: PgColumn
  keyColumn: PgColumn
  /** The columns that hold secrets and internals. */
  excludedFromExport: readonly string[]
  /** A column that can hold megabytes, so that rows are batched by its size. */
  largeColumn?: PgColumn
  /** Selects the rows that the owner of a list may export, if they joined it at this version and time. */
  isAfterJoining?(joining: { version: number; at: SQLWrapper }): SQL
  /** Set if the rows give access to an account or a list. */
  grantsAccess?: true
}

/** The tables that are exported and deleted with an account. Add any new table that holds an account's rows. */
export const ACCOUNT_TABLES: readonly OwnedTable[] = [
  {
    name: 'lists',
    table: lists,
    ownerColumn: lists.ownerId,
    keyColumn: lists.id,
    excludedFromExport: ['ownerId', 'historyOwnerId', 'ownerHistoryStart', 'handedOverIn']
  },
  {
    name: 'memberships',
    table: members,
    ownerColumn: members.accountId,
    keyColumn: members.listId,
    excludedFromExport: ['accountId'],
    grantsAccess: true
  },
  {
    name: 'receivedInvitations',
    table: directInvitations,
    ownerColumn: directInvitations.accountId,
    keyColumn: directInvitations.listId,
    excludedFromExport: ['accountId', 'id'],
    grantsAccess: true
  },
  {
    name: 'lastList',
    table: lastLists,
    ownerColumn: lastLists.accountId,
    keyColumn: lastLists.accountId,
    excludedFromExport: ['accountId']
  },
  { name: 'items', table: items, ownerColumn: items.accountId, keyColumn: items.id, excludedFromExport: ['accountId'] },
  {
    name: 'todoExtras',
    table: todoExtras,
    ownerColumn: todoExtras.accountId,
    keyColumn: todoExtras.itemId,
    excludedFromExport: ['accountId', 'checkedAt'],
    largeColumn: todoExtras.extras
  },
  {
    name: 'remembered',
    table: rememberedItems,
    ownerColumn: rememberedItems.accountId,
    keyColumn: rememberedItems.folded,
    excludedFromExport: ['accountId', 'folded', 'score', 'earlierUses', 'listId', 'listShop']
  },
  {
    name: 'shopOrders',
    table: shopOrders,
    ownerColumn: shopOrders.accountId,
    keyColumn: shopOrders.shop,
    excludedFromExport: ['accountId', 'shop', 'version'],
    largeColumn: shopOrders.trips
  },
  {
    name: 'pictures',
    table: pictures,
    ownerColumn: pictures.accountId,
    keyColumn: pictures.hash,
    excludedFromExport: ['accountId', 'addedBy']
  },
  {
    name: 'historyUsage',
    table: historyUsage,
    ownerColumn: historyUsage.accountId,
    keyColumn: historyUsage.id,
    excludedFromExport: ['accountId', 'id']
  },
  {
    name: 'sessions',
    table: sessions,
    ownerColumn: sessions.accountId,
    keyColumn: sessions.idHash,
    excludedFromExport: ['accountId', 'idHash'],
    grantsAccess: true
  },
  {
    name: 'tokens',
    table: tokens,
    ownerColumn: tokens.accountId,
    keyColumn: tokens.id,
    excludedFromExport: ['accountId', 'hash', 'forgetAt'],
    grantsAccess: true
  },
  {
    name: 'openIdLogins',
    table: openIdLogins,
    ownerColumn: openIdLogins.accountId,
    keyColumn: openIdLogins.id,
    excludedFromExport: ['accountId', 'id'],
    grantsAccess: true
  },
  {
    name: 'passwordResets',
    table: passwordResets,
    ownerColumn: passwordResets.accountId,
    keyColumn: passwordResets.hash,
    excludedFromExport: ['accountId', 'hash'],
    grantsAccess: true
  },
  {
    name: 'mails',
    table: mails,
    ownerColumn: mails.accountId,
    keyColumn: mails.id,
    excludedFromExport: ['accountId', 'id'],
    grantsAccess: true
  },
  {
    name: 'pushSubscriptions',
    table: pushSubscriptions,
    ownerColumn: pushSubscriptions.accountId,
    keyColumn: pushSubscriptions.id,
    excludedFromExport: ['accountId', 'credential', 'endpoint', 'p256dh', 'auth'],
    grantsAccess: true
  },
  {
    name: 'pushMessages',
    table: pushMessages,
    ownerColumn: pushMessages.accountId,
    keyColumn: pushMessages.id,
    excludedFromExport: ['accountId', 'id', 'senderId']
  },
  {
    name: 'mutedLists',
    table: mutedLists,
    ownerColumn: mutedLists.accountId,
    keyColumn: mutedLists.listId,
    excludedFromExport: ['accountId']
  }
]

/** The tables whose rows belong to a list, and are exported and deleted with the list owner's account. */
export const LIST_TABLES: readonly OwnedTable[] = [
  {
    name: 'aisleCorrections',
    table: aisleCorrections,
    ownerColumn: aisleCorrections.listId,
    keyColumn: aisleCorrections.stem,
    isAfterJoining: ({ version }) => gt(aisleCorrections.version, version),
    excludedFromExport: []
  },
  {
    name: 'aisleLayouts',
    table: aisleLayouts,
    ownerColumn: aisleLayouts.listId,
    keyColumn: aisleLayouts.listId,
    excludedFromExport: []
  },
  { name: 'recipes', table: recipes, ownerColumn: recipes.listId, keyColumn: recipes.id, excludedFromExport: [] },
  {
    name: 'todoIdentities',
    table: todoIdentities,
    ownerColumn: todoIdentities.listId,
    keyColumn: todoIdentities.itemId,
    excludedFromExport: ['checkedAt']
  },
  {
    name: 'lastPrices',
    table: lastPrices,
    ownerColumn: lastPrices.listId,
    keyColumn: lastPrices.itemKey,
    isAfterJoining: ({ version }) => gt(lastPrices.version, version),
    excludedFromExport: ['itemKey']
  },
  {
    name: 'priceBases',
    table: priceBases,
    ownerColumn: priceBases.listId,
    keyColumn: priceBases.stem,
    isAfterJoining: ({ version }) => gt(priceBases.version, version),
    excludedFromExport: []
  },
  {
    name: 'hiddenSuggestions',
    table: hiddenSuggestions,
    ownerColumn: hiddenSuggestions.listId,
    keyColumn: hiddenSuggestions.stem,
    isAfterJoining: ({ at }) => gte(hiddenSuggestions.boughtAt, at),
    excludedFromExport: []
  },
  {
    name: 'purchases',
    table: purchases,
    ownerColumn: purchases.listId,
    keyColumn: purchases.id,
    isAfterJoining: ({ version }) => gt(purchases.version, version),
    excludedFromExport: []
  },
  {
    name: 'purchaseCursors',
    table: purchaseCursors,
    ownerColumn: purchaseCursors.listId,
    keyColumn: purchaseCursors.listId,
    excludedFromExport: []
  },
  {
    name: 'tripPayments',
    table: tripPayments,
    ownerColumn: tripPayments.listId,
    keyColumn: tripPayments.id,
    isAfterJoining: ({ version }) => gt(tripPayments.version, version),
    excludedFromExport: []
  },
  {
    name: 'cookedDishes',
    table: cookedDishes,
    ownerColumn: cookedDishes.listId,
    keyColumn: cookedDishes.stem,
    isAfterJoining: ({ version }) => gt(cookedDishes.version, version),
    excludedFromExport: []
  },
  {
    name: 'cupboardChoices',
    table: cupboardChoices,
    ownerColumn: cupboardChoices.listId,
    keyColumn: cupboardChoices.stem,
    isAfterJoining: ({ version }) => gt(cupboardChoices.version, version),
    excludedFromExport: []
  },
  {
    name: 'pushCursors',
    table: pushCursors,
    ownerColumn: pushCursors.listId,
    keyColumn: pushCursors.listId,
    excludedFromExport: []
  },
  {
    name: 'members',
    table: members,
    ownerColumn: members.listId,
    keyColumn: members.accountId,
    excludedFromExport: []
  },
  {
    name: 'invitations',
    table: invitations,
    ownerColumn: invitations.listId,
    keyColumn: invitations.id,
    excludedFromExport: ['id', 'hash']
  },
  {
    name: 'directInvitations',
    table: directInvitations,
    ownerColumn: directInvitations.listId,
    keyColumn: directInvitations.accountId,
    excludedFromExport: ['id']
  },
  {
    name: 'changes',
    table: changes,
    ownerColumn: changes.listId,
    keyColumn: changes.version,
    isAfterJoining: ({ version }) => gte(changes.version, version),
    excludedFromExport: ['accountId', 'key', 'digest', 'textDigest', 'currencyBefore', 'sideEffects'],
    largeColumn: changes.detail
  }
]

/** The tables with rows that an account wrote on other owners' lists or on deleted lists. */
export const TABLES_WITH_ROWS_ON_OTHERS_LISTS: readonly OwnedTable[] = [
  {
    name: 'changes',
    table: changes,
    ownerColumn: changes.accountId,
    keyColumn: changes.key,
    excludedFromExport: [],
    largeColumn: changes.detail
  }
]
