import { bigint, bigserial, type PgColumn, type PgTable, pgTable as table, text } from 'drizzle-orm/pg-core'
import type { Language } from '../i18n/index.ts'

/**
 * Every table of the application; migrations/ makes them. The lab guide's tables and columns keep their Portuguese names here and
 * nowhere else. Moments are milliseconds since 1970. The tables are declared once, with drizzle's types for PostgreSQL. The query
 * builders for MariaDB and SQLite accept them, as they only need a column's name and read numbers and texts in the same way.
 */

/** Whole numbers up to 2^53. */
const number = (name: string) => bigint(name, { mode: 'number' })
/** A primary key that the database generates. */
const id = (name: string) => bigserial(name, { mode: 'number' }).primaryKey()

/** The guide's `clientes`. */
export const accounts = table('clientes', {
  id: id('id_cliente'),
  name: text('nome').notNull(),
  email: text('email').notNull(),
  /** A hash. The guide's own INSERTs leave plaintexts here, with which nobody can log in. */
  password: text('password').notNull(),
  /** What the account is found by at login; null for rows that `migrate` has not seen, or whose e-mail an older row has. */
  emailKey: text('email_key')
})

/** Stored as the password of an account that is being deleted. No password matches it. */
export const DELETED_ACCOUNT_MARKER = '*deleted: carrinho takes away what is left'

/** The guide's `compras`. */
export const items = table('compras', {
  id: id('id_compras'),
  /** Whose list the item is on. */
  accountId: number('id_cliente'),
  /** Which of the account's lists; 0, as in rows of the guide's application, is the first one. */
  listId: number('list_id').notNull(),
  /** The number of the list's change that last touched it; 0 for what no change has. */
  version: number('version').notNull(),
  /** The id that a client chose for it; null: the API uses `id`. */
  uid: text('uid'),
  type: text('tipo').notNull(),
  unit: text('unit').notNull(),
  shop: text('local').notNull(),
  note: text('note').notNull(),
  /** When it was ticked off; null: it is still to buy. */
  doneAt: number('done_at'),
  /** The hashes of its pictures, with a space between; null: it has none. */
  pictures: text('pictures'),
  /** The guide's whole number: the quantity, rounded up. */
  quantity: number('quantidade').notNull(),
  /** The quantity in thousandths; null in rows of the guide's application. @see quantityIn */
  thousandths: number('thousandths')
})

/** The columns of an item that lists show and changes record, besides its quantity. */
export const ITEM_CONTENT_COLUMNS = {
  uid: items.uid,
  type: items.type,
  unit: items.unit,
  shop: items.shop,
  note: items.note,
  doneAt: items.doneAt,
  pictures: items.pictures
}

export const lists = table('lists', {
  id: id('id'),
  ownerId: number('owner_id').notNull(),
  /** The account whose first list this is, which needs no id to be found; null for any other list. */
  firstOf: number('first_of'),
  name: text('name').notNull(),
  /** The number of the list's latest change. */
  version: number('version').notNull(),
  createdAt: number('created_at').notNull(),
  /** When it was archived; its items stay. */
  putAwayAt: number('put_away_at'),
  /** When it was deleted; its items are then kept only in the change that deleted it. */
  removedAt: number('removed_at'),
  /** 1: it is there to fill other lists. */
  isTemplate: number('is_template').notNull()
})

/** What somebody may do with a list: read it, write on it, or, as its owner, also share and remove it. */
export type ListRole = 'owner' | 'writer' | 'reader'

/** Who uses a list beside its owner. */
export const members = table('list_members', {
  listId: number('list_id').notNull(),
  accountId: number('account_id').notNull(),
  role: text('role').$type<MemberRole>().notNull(),
  joinedAt: number('joined_at').notNull()
})

export type MemberRole = Exclude<ListRole, 'owner'>

/** Links to a list: by which people are invited, or which show it to whoever has them. */
export const invitations = table('invitations', {
  id: text('id').notNull(),
  /** Only the token's hash is stored, so the table gives no link away. */
  hash: text('token_hash').notNull(),
  listId: number('list_id').notNull(),
  role: text('role').$type<MemberRole>().notNull(),
  createdAt: number('created_at').notNull(),
  expiresAt: number('expires_at').notNull(),
  /** 1: several may accept it. */
  isReusable: number('is_reusable').notNull(),
  /** 1: it invites nobody, and whoever has it may do as `role` says, without an account. */
  isGuest: number('is_guest').notNull(),
  /** When it was accepted last; a guest's link never is. */
  usedAt: number('used_at'),
  revokedAt: number('revoked_at')
})

export type ChangeKind =
  | 'add'
  | 'remove'
  | 'tick'
  | 'adjust'
  | 'edit'
  | 'clear'
  | 'move'
  | 'copy'
  | 'undo'
  | 'make'
  | 'rename'
  | 'template'
  | 'away'
  | 'back'
  | 'drop'
  | 'restore'
  | 'picture'
  | 'member'

/** What happened to each list, one row a change. Versions are consecutive, except across a restore. */
export const changes = table('changes', {
  listId: number('list_id').notNull(),
  version: number('version').notNull(),
  /** Who made it. Unique together with `key`, the idempotency key. */
  accountId: number('account_id').notNull(),
  key: text('change_key').notNull(),
  /** A hash of what was asked for, to tell a repetition from another use of the key. */
  digest: text('digest').notNull(),
  kind: text('kind').$type<ChangeKind>().notNull(),
  /** The item that it was about, where it is about one. */
  itemId: number('item_id'),
  /** What it did, as JSON; null when nothing was there to do it to. @see Detail */
  detail: text('detail'),
  /** The number of the change that took it back. */
  undoneBy: number('undone_by'),
  at: number('at').notNull()
})

/** How much history each account wrote. Rows are only added, so that servers never collide on a counter. @see historyLimit */
export const historyUsage = table('history_usage', {
  accountId: number('account_id').notNull(),
  id: text('id').notNull(),
  /** 1: written by guests of the account's lists. */
  isGuest: number('is_guest').notNull(),
  bytes: number('bytes').notNull(),
  at: number('at').notNull()
})

/** What each account bought, by its name folded: what is suggested to it. */
export const rememberedItems = table('remembered', {
  accountId: number('account_id').notNull(),
  folded: text('folded').notNull(),
  /** As it was last written. */
  name: text('name').notNull(),
  shop: text('shop').notNull(),
  unit: text('unit').notNull(),
  thousandths: number('thousandths').notNull(),
  /** How often and how lately. @see scoreOf */
  score: number('score').notNull(),
  boughtAt: number('bought_at').notNull()
})

/** In which order each account goes through a shop, by its name folded. The row without a shop orders the shops. */
export const shopOrders = table('shop_orders', {
  accountId: number('account_id').notNull(),
  shop: text('shop').notNull(),
  /** As it was last written. */
  name: text('name').notNull(),
  /** JSON with the shop and its items' names in order, so that a page reads only this column. */
  ordered: text('ordered').notNull(),
  /** 1: a person set it, so that it takes more to move it. */
  byHand: number('by_hand').notNull(),
  /** The latest trips since, as JSON. @see Trip */
  trips: text('trips').notNull(),
  /** Only in the row without a shop. 0: the account has turned learning off. */
  learns: number('learns').notNull(),
  /** Raised by each write, for optimistic locking. */
  version: number('version').notNull()
})

/** Each account's pictures: those on its items, and those taken off lately. */
export const pictures = table('pictures', {
  /** Whose lists they are on. */
  accountId: number('account_id').notNull(),
  /** The SHA-256 of its file in hexadecimal, which is also the file's name. */
  hash: text('hash').notNull(),
  /** The hash of its thumbnail. */
  smallHash: text('small_hash').notNull(),
  /** The size of both files together. */
  bytes: number('bytes').notNull(),
  width: number('width').notNull(),
  height: number('height').notNull(),
  addedAt: number('added_at').notNull(),
  /** Who added it, if not the account itself; 0 for a deleted account. @see addPictures */
  addedBy: number('added_by'),
  /** When the sweep first found it on no item. */
  unnamedSince: number('unnamed_since')
})

export const sessions = table('sessions', {
  /** A hash: whoever reads the table cannot sign in with it. */
  idHash: text('id_hash').notNull(),
  accountId: number('customer_id').notNull(),
  createdAt: number('created_at').notNull(),
  lastSeenAt: number('last_seen_at').notNull(),
  /** The earlier of its idle and its absolute end, as of the last time it was seen. */
  expiresAt: number('expires_at').notNull(),
  /** The web server that made it. */
  madeOn: text('made_on').notNull(),
  userAgent: text('user_agent').notNull(),
  address: text('address').notNull()
})

/**
 * One row a failed login and subject: rows are only added, so that servers never collide on a counter. The table also holds the slots of
 * the mail limit (mail/rate-limit.ts), which are updated in place.
 */
export const loginFailures = table('login_failures', {
  id: text('id').notNull(),
  /** Digest of an account's e-mail or of an address. */
  subject: text('subject').notNull(),
  failedAt: number('failed_at').notNull()
})

/** Which web servers serve on this database. */
export const servers = table('servers', {
  /** Identifies the process, as two servers may have the same name. */
  id: text('id').notNull(),
  name: text('name').notNull(),
  /** Where the others reach it, as in 172.30.1.180:5000; empty while it does not know. */
  address: text('address').notNull(),
  release: text('release_version').notNull(),
  /** By that server's own clock. */
  seenAt: number('seen_at').notNull()
})

/** Which web servers keep files, each in a folder that has to be the same for all: each finds the marks of the others in it. */
export const fileFolders = table('file_folders', {
  /** Identifies the process, and is the file name of its mark. */
  id: text('id').notNull(),
  name: text('name').notNull(),
  /** The servers whose marks it does not find, with a comma between. */
  unseen: text('unseen').notNull(),
  /** By that server's own clock. */
  seenAt: number('seen_at').notNull()
})

/** Personal API tokens. */
export const tokens = table('tokens', {
  id: text('id').notNull(),
  accountId: number('account_id').notNull(),
  /** Only the hash is stored, so the table gives no token away. */
  hash: text('token_hash').notNull(),
  /** What its owner calls it. */
  name: text('name').notNull(),
  scope: text('scope').$type<'read' | 'write'>().notNull(),
  createdAt: number('created_at').notNull(),
  /** Null for one that does not end by itself. */
  expiresAt: number('expires_at'),
  revokedAt: number('revoked_at'),
  /** Written at most once an hour. */
  lastUsedAt: number('last_used_at'),
  /** When the row is deleted. Until then a program is told why its token no longer works. */
  forgetAt: number('forget_at').notNull()
})

/** Who signs in to which account by OpenID Connect. */
export const openIdLogins = table('openid_logins', {
  /** A hash of the issuer and the subject: databases differ in which texts are the same. */
  id: text('id').notNull(),
  accountId: number('account_id').notNull(),
  /** The provider, and its id for the person. */
  issuer: text('issuer').notNull(),
  subject: text('subject').notNull(),
  joinedAt: number('joined_at').notNull()
})

/** Links with which somebody who has forgotten the password sets a new one. */
export const passwordResets = table('password_resets', {
  /** Only the token's hash is stored, so the table gives no link away. */
  hash: text('token_hash').notNull(),
  accountId: number('account_id').notNull(),
  createdAt: number('created_at').notNull(),
  expiresAt: number('expires_at').notNull(),
  /** When it was used, or a new password was set in another way. */
  closedAt: number('closed_at')
})

export type MailKind = 'reset' | 'password' | 'email' | 'formerEmail'

/** Mails that are still to be sent. None has a link in it: that is made when it is sent. */
export const mails = table('mails', {
  /** The Message-ID is made from it. */
  id: text('id').notNull(),
  /** Whom it is for. 0: nobody, and so it is not sent. */
  accountId: number('account_id').notNull(),
  kind: text('kind').$type<MailKind>().notNull(),
  language: text('language').$type<Language>().notNull(),
  /** Null: the account's e-mail at the time of sending. */
  address: text('address'),
  queuedAt: number('queued_at').notNull(),
  /** When to send it. A server claims a mail by moving this past the time that sending takes. */
  dueAt: number('due_at').notNull(),
  tries: number('tries').notNull()
})

export const migrations = table('schema_migrations', {
  version: number('version').notNull(),
  name: text('name').notNull(),
  appliedAt: number('applied_at').notNull(),
  /** The oldest release that can serve after it; null: only releases that have this migration. */
  serves: text('serves')
})

/** What this application makes beside the guide's tables. */
export const APP_TABLES: readonly PgTable[] = [
  lists,
  members,
  invitations,
  changes,
  historyUsage,
  rememberedItems,
  shopOrders,
  pictures,
  sessions,
  loginFailures,
  servers,
  fileFolders,
  tokens,
  openIdLogins,
  passwordResets,
  mails,
  migrations
]

/** A table whose rows belong to an account or a list: `of` names the owner, `key` the row. An index begins with these two columns. */
export interface OwnedTable {
  /** What they are called in the copy that people take of their data. */
  name: string
  table: PgTable
  ownerColumn: PgColumn
  keyColumn: PgColumn
  /** Columns left out of that copy: secrets and internals. */
  excludedFromExport: readonly string[]
  /** A column that can have megabytes, so that rows are batched by its size. */
  largeColumn?: PgColumn
  /** The rows give access to an account or a list. */
  grantsAccess?: true
}

/** The tables that are copied and deleted with an account. A new table with an account's rows belongs here. */
export const ACCOUNT_TABLES: readonly OwnedTable[] = [
  { name: 'lists', table: lists, ownerColumn: lists.ownerId, keyColumn: lists.id, excludedFromExport: ['ownerId'] },
  {
    name: 'memberships',
    table: members,
    ownerColumn: members.accountId,
    keyColumn: members.listId,
    excludedFromExport: ['accountId'],
    grantsAccess: true
  },
  { name: 'items', table: items, ownerColumn: items.accountId, keyColumn: items.id, excludedFromExport: ['accountId'] },
  {
    name: 'remembered',
    table: rememberedItems,
    ownerColumn: rememberedItems.accountId,
    keyColumn: rememberedItems.folded,
    excludedFromExport: ['accountId', 'folded', 'score']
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
  }
]

/** What each list has. */
export const LIST_TABLES: readonly OwnedTable[] = [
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
    name: 'changes',
    table: changes,
    ownerColumn: changes.listId,
    keyColumn: changes.version,
    excludedFromExport: ['accountId', 'key', 'digest'],
    largeColumn: changes.detail
  }
]

/** Rows that an account left on lists that are gone, or not its own. */
export const AUTHORED_ROW_TABLES: readonly OwnedTable[] = [
  {
    name: 'changes',
    table: changes,
    ownerColumn: changes.accountId,
    keyColumn: changes.key,
    excludedFromExport: [],
    largeColumn: changes.detail
  }
]
