import { bigint, bigserial, type PgColumn, type PgTable, pgTable as table, text } from 'drizzle-orm/pg-core'
import type { ParserLanguage } from '../i18n/languages.ts'

/**
 * The application's tables, which the files in `migrations/` create. The legacy tables and columns (from the lab guide)
 * have Portuguese names, which are mapped to English ones here. Timestamps are milliseconds since 1970. The tables are
 * declared once, with drizzle's types for PostgreSQL. The query builders for MariaDB and SQLite accept them, as they
 * only need a column's name and read numbers and texts in the same way.
 */

/** An integer column, for values up to 2^53. */
const number = (name: string) => bigint(name, { mode: 'number' })
/** A primary key that the database generates. */
const id = (name: string) => bigserial(name, { mode: 'number' }).primaryKey()

/** User accounts, stored in the legacy table `clientes`. */
export const accounts = table('clientes', {
  id: id('id_cliente'),
  name: text('nome').notNull(),
  email: text('email').notNull(),
  /** The password hash. Rows inserted by the lab guide's SQL hold plain text here, which never works for a login. */
  password: text('password').notNull(),
  /**
   * The normalised e-mail address that a login looks up; null for rows that `migrate` has not seen, or whose address an
   * older row has.
   */
  emailKey: text('email_key')
})

/** Stored as the password of an account that is being deleted. No password matches it. */
export const DELETED_ACCOUNT_PASSWORD_MARKER = '*deleted: carrinho takes away what is left'

/** The items of all shopping lists, stored in the legacy table `compras`. */
export const items = table('compras', {
  id: id('id_compras'),
  /** The owner of the list that the item is on. */
  accountId: number('id_cliente'),
  /** The item's list; 0 means the account's first list, as in rows of the legacy application. */
  listId: number('list_id').notNull(),
  /** The list version at which the item last changed; 0 if no recorded change has touched it. */
  version: number('version').notNull(),
  /** The id that a client chose for the item; if null, the API uses `id`. */
  uid: text('uid'),
  name: text('tipo').notNull(),
  unit: text('unit').notNull(),
  shop: text('local').notNull(),
  note: text('note').notNull(),
  /** One of `AISLES`. Empty in rows that an older release wrote, which get a guess when they are read. */
  aisle: text('aisle').notNull(),
  /** Empty unless the item is in one of its list's own aisles. See `toAisleColumns`. */
  ownAisle: text('own_aisle').notNull(),
  /** The price in cents; null if the item has none. */
  price: number('price'),
  /** The quantity that the price buys, in thousandths; null for the unit's default. See `getPricePer`. */
  pricePer: number('price_per'),
  /** The price of one `shelfUnit` in cents, while the item's amount is in an unrelated unit. See `ShelfPrice`. */
  shelfPrice: number('shelf_price'),
  shelfUnit: text('shelf_unit').notNull(),
  /** When the item was ticked; null if it is still to buy. */
  doneAt: number('done_at'),
  /** The hashes of the item's pictures, separated by spaces; null if it has none. */
  pictures: text('pictures'),
  /** These four are described in src/model/row/timing.ts. */
  urgentAt: number('urgent_at'),
  snoozedUntil: number('snoozed_until'),
  shopSnoozes: text('shop_snoozes'),
  usualShop: text('usual_shop'),
  /** These five are described in src/model/row/columns.ts. */
  recipes: text('recipes').notNull(),
  needs: text('needs').notNull(),
  amountFact: text('amount_fact').notNull(),
  shares: text('shares').notNull(),
  priceFact: text('price_fact').notNull(),
  /** The legacy integer quantity: the real quantity, rounded up. */
  quantity: number('quantidade').notNull(),
  /** The quantity in thousandths; null in rows of the legacy application. See `getRowQuantityInThousandths`. */
  thousandths: number('thousandths')
})

export const lists = table('lists', {
  id: id('id'),
  ownerId: number('owner_id').notNull(),
  /** For a first list, its account, by which it can be found without a list id; null for any other list. */
  firstOf: number('first_of'),
  name: text('name').notNull(),
  /** The version of the list's latest change. */
  version: number('version').notNull(),
  createdAt: number('created_at').notNull(),
  /** When the list was archived; its items remain. */
  putAwayAt: number('put_away_at'),
  /** When the list was deleted; its items then exist only in the change that deleted it. */
  removedAt: number('removed_at'),
  /** 1 if the list is a template, used to fill other lists. */
  isTemplate: number('is_template').notNull(),
  /** 1 if the list is shown by aisle. */
  hasAisles: number('has_aisles').notNull(),
  /** The ISO 4217 code of the list's prices; empty until the list gets a price, or a user chooses one. */
  currency: text('currency').notNull(),
  /** The account that `ownerHistoryStart` was stored for. Release 1.4 writes neither. See `ListRef.historyStart`. */
  historyOwnerId: number('history_owner_id'),
  ownerHistoryStart: number('owner_history_start').notNull(),
  /** The version of the change that gave the list to its present owner. */
  handedOverIn: number('handed_over_in')
})

/** The aisles that a list's users chose for item names. */
export const aisleCorrections = table('aisle_corrections', {
  listId: number('list_id').notNull(),
  /** See `toNameKey`. */
  stem: text('stem').notNull(),
  aisle: text('aisle').notNull(),
  ownAisle: text('own_aisle').notNull(),
  /** The list version that stored the correction. */
  version: number('version').notNull()
})

/** The names and orders of a list's aisles. A list that has neither may have no row. */
export const aisleLayouts = table('aisle_layouts', {
  listId: number('list_id').notNull(),
  /** JSON, so that a page reads only this column. See `AisleLayout`. */
  layout: text('layout').notNull(),
  /** The aisles of the latest shopping trips, as JSON. See `ShoppingTrip`. */
  trips: text('trips').notNull()
})

/** The recipes that lists keep. See `KeptRecipe`. */
export const recipes = table('recipes', {
  listId: number('list_id').notNull(),
  id: text('id').notNull(),
  title: text('title').notNull(),
  url: text('url').notNull(),
  servings: number('servings'),
  /** A JSON array of lines, as is `unchecked`. */
  ingredients: text('ingredients').notNull(),
  chosenServings: number('chosen_servings'),
  unchecked: text('unchecked').notNull(),
  /** How the dish is made, as plain text. */
  method: text('method').notNull().default(''),
  /** The list version at which the recipe was kept or last added. */
  version: number('version').notNull()
})

/** The names and UIDs by which task apps know a list's items, unless those are the defaults. See `TodoIdentity`. */
export const todoIdentities = table('todo_identities', {
  listId: number('list_id').notNull(),
  itemId: number('item_id').notNull(),
  name: text('name').notNull(),
  uid: text('uid').notNull(),
  /** When the row was last found to be needed. See `sweepRemovedTodos`. */
  checkedAt: number('checked_at').notNull()
})

/**
 * The due dates, alarms and other properties that an account's task apps gave to items. Only that account reads them.
 * They are stored beside the items, so that undo, moves and older servers need not know them, and no history shows them.
 */
export const todoExtras = table('todo_extras', {
  accountId: number('account_id').notNull(),
  itemId: number('item_id').notNull(),
  /** The list on which the row was written. The item may have moved since. */
  listId: number('list_id').notNull(),
  /** JSON. See `TodoExtras`. */
  extras: text('extras').notNull(),
  checkedAt: number('checked_at').notNull()
})

/** Whether a list's users chose that a product's typed price is for each piece or for all. */
export const priceBases = table('price_bases', {
  listId: number('list_id').notNull(),
  /** See `toNameKey`. */
  stem: text('stem').notNull(),
  basis: text('basis').notNull(),
  /** The list version that stored the choice. */
  version: number('version').notNull()
})

/** The prices that items had when they left a list, to offer when they are added again. */
export const lastPrices = table('last_prices', {
  listId: number('list_id').notNull(),
  /** A digest of the name, unit and shop in their comparable forms. */
  itemKey: text('item_key').notNull(),
  name: text('name').notNull(),
  unit: text('unit').notNull(),
  shop: text('shop').notNull(),
  price: number('price').notNull(),
  pricePer: number('price_per'),
  /** What the price buys: see `decodePrice`. Empty if nobody has said so. */
  kind: text('kind').notNull(),
  /** The list version that stored the price. */
  version: number('version').notNull()
})

/** The ticked items that have left a list's basket. See src/lists/purchases/. */
export const purchases = table('purchases', {
  listId: number('list_id').notNull(),
  /** Sorts by the time of the tick. */
  id: text('id').notNull(),
  itemId: number('item_id').notNull(),
  boughtAt: number('bought_at').notNull(),
  /** The list version in which the item left the basket. */
  version: number('version').notNull(),
  name: text('name').notNull(),
  thousandths: number('thousandths').notNull(),
  unit: text('unit').notNull(),
  shop: text('shop').notNull(),
  /** In cents; null without a price. */
  cost: number('cost'),
  /** The item's note and needs, as JSON. */
  details: text('details').notNull()
})

/** How far `purchases` has followed each list's changes. */
export const purchaseCursors = table('purchase_cursors', {
  listId: number('list_id').notNull(),
  version: number('version').notNull(),
  /** The cursor's version when the list's purchases last changed. */
  changedIn: number('changed_in').notNull()
})

/** What was paid for a trip, if a user has entered it. */
export const tripPayments = table('trip_payments', {
  listId: number('list_id').notNull(),
  /** The trip's id. */
  id: text('id').notNull(),
  /** In cents. */
  paid: number('paid').notNull(),
  /** The list version that stored the payment. */
  version: number('version').notNull(),
  /** The time of the trip's last tick, and its shop. They tie the payment to the trip. */
  boughtAt: number('bought_at').notNull(),
  shop: text('shop').notNull()
})

/** Whether each dish of a list was last added, cooked or taken off. */
export const cookedDishes = table('cooked_dishes', {
  listId: number('list_id').notNull(),
  /** See `toDishKey`. */
  stem: text('stem').notNull(),
  /** See `DishMark`. */
  mark: text('mark').notNull(),
  /** The list version that stored the mark. */
  version: number('version').notNull()
})

/** Whether a list's users last left a cupboard good out of a recipe. */
export const cupboardChoices = table('cupboard_choices', {
  listId: number('list_id').notNull(),
  /** See `toCupboardKey`. */
  stem: text('stem').notNull(),
  choice: text('choice').notNull(),
  /** The list version that stored the choice. */
  version: number('version').notNull()
})

/** The names that a shared list does not suggest until they are bought again. */
export const hiddenSuggestions = table('hidden_suggestions', {
  listId: number('list_id').notNull(),
  /** See `toNameKey`. */
  stem: text('stem').notNull(),
  /** Purchases up to this time are not suggested. */
  boughtAt: number('bought_at').notNull()
})

/**
 * A user's level of access to a list: a reader views it, a writer also edits it, and the owner can also share and
 * delete it.
 */
export type ListRole = 'owner' | 'writer' | 'reader'

/** The accounts that a list is shared with. The owner has no row here. */
export const members = table('list_members', {
  listId: number('list_id').notNull(),
  accountId: number('account_id').notNull(),
  role: text('role').$type<MemberRole>().notNull(),
  joinedAt: number('joined_at').notNull(),
  /** Null if release 1.4 wrote the row. See `ListRef.historyStart`. */
  historyStart: number('history_start')
})

export type MemberRole = Exclude<ListRole, 'owner'>

/** Links that share a list: invitations to become a member, and guest links that work without an account. */
export const invitations = table('invitations', {
  id: text('id').notNull(),
  /** Only the token's hash is stored, so a database leak exposes no usable link. */
  hash: text('token_hash').notNull(),
  listId: number('list_id').notNull(),
  role: text('role').$type<MemberRole>().notNull(),
  createdAt: number('created_at').notNull(),
  expiresAt: number('expires_at').notNull(),
  /** 1 if several users may accept the invitation. */
  isReusable: number('is_reusable').notNull(),
  /** 1 for a guest link: it adds no member, and grants `role` to any holder, without an account. */
  isGuest: number('is_guest').notNull(),
  /** When the invitation was last accepted; always null for a guest link. */
  usedAt: number('used_at'),
  revokedAt: number('revoked_at'),
  /** The `historyStart` of a guest, or of an invitee who gets the list's past. Null if the invitee does not. */
  historyStart: number('history_start'),
  /** The owner who made the link. Null means the present one. */
  createdBy: number('created_by'),
  /** When the link last let somebody create an account on a site whose sign-up is closed. */
  signedUpAt: number('signed_up_at')
})

/** Invitations that are addressed to an account and need no link: the latest one for each list and account. */
export const directInvitations = table('direct_invitations', {
  listId: number('list_id').notNull(),
  /** The invitee. */
  accountId: number('account_id').notNull(),
  /** A digest of the request that created the invitation, by which a retry is recognised. */
  id: text('id').notNull(),
  role: text('role').$type<MemberRole>().notNull(),
  /** `closed`: the invitee joined the list, or the invitation was withdrawn. */
  status: text('status').$type<'open' | 'declined' | 'closed'>().notNull(),
  createdAt: number('created_at').notNull(),
  expiresAt: number('expires_at').notNull(),
  /** The invitee's `historyStart` if they get the list's past, and otherwise null. */
  historyStart: number('history_start')
})

/** The list that each account viewed or joined last. It grants no access. */
export const lastLists = table('last_lists', {
  accountId: number('account_id').notNull(),
  /** 0 for a first list that has no row yet. */
  listId: number('list_id').notNull()
})

export type ListChangeKind =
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
  | 'aisles'
  | 'layout'
  | 'recipe'
  | 'currency'
  | 'away'
  | 'back'
  | 'drop'
  | 'restore'
  | 'picture'
  | 'member'

/** The change log: one row for each change to a list. A list's versions are consecutive, except across a restore. */
export const changes = table('changes', {
  listId: number('list_id').notNull(),
  version: number('version').notNull(),
  /** The author of the change. Unique together with `key`, the idempotency key. */
  accountId: number('account_id').notNull(),
  key: text('change_key').notNull(),
  /** A hash of the request, to distinguish a retry from a different request with the same idempotency key. */
  digest: text('digest').notNull(),
  /** A hash of a typed text or an import as it was sent, by which a retry is recognised. */
  textDigest: text('text_digest'),
  /** The list's former currency, if it changed as a side effect: with a first price, or with the undo of one. */
  currencyBefore: text('currency_before'),
  /** What the change did to the prices that the list remembers, as JSON. See `SideEffects`. */
  sideEffects: text('side_effects'),
  kind: text('kind').$type<ListChangeKind>().notNull(),
  /** The affected item, if the change concerns a single one. */
  itemId: number('item_id'),
  /** The effect of the change, as JSON (see `ChangeDetail`); null if its target did not exist. */
  detail: text('detail'),
  /** The version of the change that undid this one. */
  undoneBy: number('undone_by'),
  at: number('at').notNull()
})

/**
 * The bytes of history that each account has written. Rows are only inserted, so that servers never conflict on a
 * counter. See `createHistoryQuotaEnforcer`.
 */
export const historyUsage = table('history_usage', {
  accountId: number('account_id').notNull(),
  id: text('id').notNull(),
  /** 1 if the history was written by guests of the account's lists. */
  isGuest: number('is_guest').notNull(),
  bytes: number('bytes').notNull(),
  at: number('at').notNull()
})

/** The items that each account has bought, keyed by folded name. Suggestions are drawn from them. */
export const rememberedItems = table('remembered', {
  accountId: number('account_id').notNull(),
  folded: text('folded').notNull(),
  /**
   * See `NameUse`. It must precede the columns whose old values it stores: assignments follow this order, and in MariaDB
   * each one sees the results of those before it.
   */
  earlierUses: text('earlier_uses').notNull(),
  /** The item's name as it was last spelled. */
  name: text('name').notNull(),
  shop: text('shop').notNull(),
  /** The list on which the name was last used; 0 if unknown. */
  listId: number('list_id').notNull(),
  /** The shop that the item had on that list. `shop` may come from another list. */
  listShop: text('list_shop').notNull(),
  unit: text('unit').notNull(),
  thousandths: number('thousandths').notNull(),
  /** Ranks the item by how often and how recently it was bought. See `getPurchaseRecencyScore`. */
  score: number('score').notNull(),
  boughtAt: number('bought_at').notNull()
})

/**
 * The order in which each account walks through a shop, keyed by the shop's folded name. The row without a shop holds
 * the order of the shops.
 */
export const shopOrders = table('shop_orders', {
  accountId: number('account_id').notNull(),
  shop: text('shop').notNull(),
  /** The shop's name as it was last spelled. */
  name: text('name').notNull(),
  /** JSON with the shop and its items' names in order, so that a page reads only this column. */
  ordered: text('ordered').notNull(),
  /** 1 if the user set the order manually, so that learning leaves it alone. */
  byHand: number('by_hand').notNull(),
  /** The latest shopping trips since the order was last set manually, as JSON. See `ShoppingTrip`. */
  trips: text('trips').notNull(),
  /** 0 if the account has turned learning off. Used only in the row without a shop. */
  learns: number('learns').notNull(),
  /** Incremented by each write, for optimistic locking. */
  version: number('version').notNull()
})

/** Each account's pictures: those on its items, and those recently removed from them. */
export const pictures = table('pictures', {
  /** The owner of the lists that use the picture. */
  accountId: number('account_id').notNull(),
  /** The SHA-256 of the picture's file in hexadecimal, which is also the file's name. */
  hash: text('hash').notNull(),
  /** The hash of the thumbnail. */
  smallHash: text('small_hash').notNull(),
  /** The combined size of the picture and its thumbnail. */
  bytes: number('bytes').notNull(),
  width: number('width').notNull(),
  height: number('height').notNull(),
  addedAt: number('added_at').notNull(),
  /** The uploader, if that is not the owner; 0 for a deleted account. See `addPicturesToAccount`. */
  addedBy: number('added_by'),
  /** When the sweep first found that no item refers to the picture. */
  unnamedSince: number('unnamed_since')
})

export const sessions = table('sessions', {
  /** Session ids are stored hashed, so a database leak exposes no usable session. */
  idHash: text('id_hash').notNull(),
  accountId: number('customer_id').notNull(),
  createdAt: number('created_at').notNull(),
  lastSeenAt: number('last_seen_at').notNull(),
  /** The earlier of the session's idle and absolute expiry, as of its last use. */
  expiresAt: number('expires_at').notNull(),
  /** The web server that created the session. */
  madeOn: text('made_on').notNull(),
  userAgent: text('user_agent').notNull(),
  address: text('address').notNull()
})

/** The sessions that were ended from elsewhere. A row names no account, so it outlasts a deleted one. */
export const revokedSessions = table('revoked_sessions', {
  idHash: text('id_hash').notNull(),
  /** A time by which the session's cookie has expired, so that no device can present it. */
  expiresAt: number('expires_at').notNull()
})

/**
 * Failed logins, one row for each failure and subject. Rows are only inserted, so that servers never conflict on a
 * counter. The table also holds the uses that accounts/usage-limit.ts counts, and the slots of the mail rate limit
 * (mail/rate-limit.ts), which are updated in place.
 */
export const loginFailures = table('login_failures', {
  id: text('id').notNull(),
  /** A digest from `throttleSubjectBuilders`; in a slot of the mail rate limit, the mail's id. */
  subject: text('subject').notNull(),
  failedAt: number('failed_at').notNull()
})

/** The web servers that use this database. */
export const servers = table('servers', {
  /** Identifies the process, as two servers may have the same name. */
  id: text('id').notNull(),
  name: text('name').notNull(),
  /** The host and port at which peers reach the server, as in 172.30.1.180:5000; empty until it is known. */
  address: text('address').notNull(),
  release: text('release_version').notNull(),
  /** The time of the last heartbeat, by that server's own clock. */
  seenAt: number('seen_at').notNull(),
  /** See `secret-fingerprints.ts`. */
  publicKey: text('public_key'),
  fingerprints: text('fingerprints'),
  /** The server's picture folder if it cannot be used, in the format of `safety/folder-report.ts`. */
  rejectedFolder: text('rejected_folder')
})

/**
 * The web servers that store files. They must all share one folder, which each verifies by finding the others' marker
 * files in it.
 */
export const fileFolders = table('file_folders', {
  /** Identifies the process, and is the name of its marker file. */
  id: text('id').notNull(),
  name: text('name').notNull(),
  /** The servers whose marker files this one cannot find, separated by commas. */
  unseen: text('unseen').notNull(),
  /** The time of the last heartbeat, by that server's own clock. */
  seenAt: number('seen_at').notNull()
})

/** The site's id, which its picture folder holds too. The only row has the id 1. */
export const siteIdentity = table('site_identity', {
  id: number('id').notNull(),
  /** 32 hexadecimal digits. */
  siteId: text('site_id').notNull(),
  /** 1 in a database from before release 1.4 until it is paired with a folder, whose id it may adopt; otherwise 0. */
  provisional: number('provisional').notNull()
})

/** Personal API tokens. */
export const tokens = table('tokens', {
  id: text('id').notNull(),
  accountId: number('account_id').notNull(),
  /** Only the hash is stored, so a database leak exposes no usable token. */
  hash: text('token_hash').notNull(),
  /** The name that the owner gave the token. */
  name: text('name').notNull(),
  scope: text('scope').$type<'read' | 'write'>().notNull(),
  /** The language of the page that created the token, for CalDAV; null if a command or release 1.2 created it. */
  language: text('language'),
  createdAt: number('created_at').notNull(),
  /** Null if the token never expires. */
  expiresAt: number('expires_at'),
  revokedAt: number('revoked_at'),
  /** Written at most once an hour. */
  lastUsedAt: number('last_used_at'),
  /** When the row is deleted. Until then an API client gets the reason why its token no longer works. */
  forgetAt: number('forget_at').notNull()
})

/** The OpenID Connect identities that are linked to accounts. */
export const openIdLogins = table('openid_logins', {
  /** A hash of the issuer and the subject, because the engines differ in which strings they treat as equal. */
  id: text('id').notNull(),
  accountId: number('account_id').notNull(),
  /** The provider; `subject` is its id for the user. */
  issuer: text('issuer').notNull(),
  subject: text('subject').notNull(),
  joinedAt: number('joined_at').notNull()
})

/** Password reset links. */
export const passwordResets = table('password_resets', {
  /** Only the token's hash is stored, so a database leak exposes no usable link. */
  hash: text('token_hash').notNull(),
  accountId: number('account_id').notNull(),
  createdAt: number('created_at').notNull(),
  expiresAt: number('expires_at').notNull(),
  /** When the link was used, or was invalidated by a change of the password or the e-mail address. */
  closedAt: number('closed_at')
})

export type MailKind = 'reset' | 'password' | 'email' | 'formerEmail'

/** The queue of outgoing mail. No row contains a link: links are generated at sending time. */
export const mails = table('mails', {
  /** The Message-ID header is derived from this id. */
  id: text('id').notNull(),
  /** The recipient's account; 0 means no account, and the mail is not sent. */
  accountId: number('account_id').notNull(),
  kind: text('kind').$type<MailKind>().notNull(),
  /** See `StoredLanguage`. */
  language: text('language').$type<ParserLanguage>().notNull(),
  languageTag: text('language_tag'),
  /** The recipient's e-mail address; null means the account's address at sending time. */
  address: text('address'),
  queuedAt: number('queued_at').notNull(),
  /** When to send the mail. A server claims it by moving this time past the expected end of sending. */
  dueAt: number('due_at').notNull(),
  tries: number('tries').notNull()
})

/** The site's VAPID key pair, in base64url. The table has one row. */
export const pushKeys = table('push_keys', {
  id: number('id').notNull(),
  publicKey: text('public_key').notNull(),
  privateKey: text('private_key').notNull()
})

/** The devices that receive notifications. */
export const pushSubscriptions = table('push_subscriptions', {
  accountId: number('account_id').notNull(),
  /** A digest of the account and the endpoint. */
  id: text('id').notNull(),
  /** The hash of the session, or the id of the API token, that the subscription ends with. */
  credential: text('credential').notNull(),
  /** The URL at the browser's push service. */
  endpoint: text('endpoint').notNull(),
  /** The browser's public key and authentication secret (RFC 8291), in base64url. */
  p256dh: text('p256dh').notNull(),
  auth: text('auth').notNull(),
  /** See `StoredLanguage`. */
  language: text('language').$type<ParserLanguage>().notNull(),
  languageTag: text('language_tag'),
  /** The origin under which the device uses the site. */
  origin: text('origin').notNull(),
  createdAt: number('created_at').notNull()
})

/** The subscriptions that their push service reported as gone. A browser may go on offering one. */
export const gonePushSubscriptions = table('gone_push_subscriptions', {
  /** A digest of the endpoint and the keys. */
  digest: text('digest').notNull(),
  goneAt: number('gone_at').notNull()
})

/** The lists about which an account wants no notifications. */
export const mutedLists = table('muted_lists', {
  accountId: number('account_id').notNull(),
  listId: number('list_id').notNull()
})

/** The version up to which notifications of each list's additions have been queued. */
export const pushCursors = table('push_cursors', {
  listId: number('list_id').notNull(),
  version: number('version').notNull()
})

export type PushMessageKind = 'additions' | 'shopping'

/** The queue of notifications, one row for each subscription. Their text is composed at sending time. */
export const pushMessages = table('push_messages', {
  /** Also the `Topic` header and the notification's tag: 32 characters of base64url. */
  id: text('id').notNull(),
  /** The recipient. */
  accountId: number('account_id').notNull(),
  subscriptionId: text('subscription_id').notNull(),
  listId: number('list_id').notNull(),
  kind: text('kind').$type<PushMessageKind>().notNull(),
  /** 1 if the additions are the items that the change at `lastVersion` made urgent. */
  isUrgent: number('is_urgent').notNull(),
  /** The account that goes shopping; 0 for additions. */
  senderId: number('sender_id').notNull(),
  /** The additions are among the changes after this version, up to `lastVersion`. */
  afterVersion: number('after_version').notNull(),
  lastVersion: number('last_version').notNull(),
  /** The time of the announcement, or of the first addition. */
  at: number('at').notNull(),
  /** When to send the message. A server claims it by moving this time past the expected end of sending. */
  dueAt: number('due_at').notNull(),
  tries: number('tries').notNull()
})

export const migrations = table('schema_migrations', {
  version: number('version').notNull(),
  name: text('name').notNull(),
  appliedAt: number('applied_at').notNull(),
  /** The oldest release that can run on the schema after this migration; null means only releases that include it. */
  serves: text('serves')
})

/** A table of what lists remember about products. Each row has the list version that stored it. */
export type ListMemoryTable = PgTable & Record<'listId' | 'version', PgColumn>

/** The tables that this application creates in addition to the legacy ones. */
export const NON_LEGACY_TABLES: readonly PgTable[] = [
  lists,
  aisleCorrections,
  aisleLayouts,
  recipes,
  todoIdentities,
  todoExtras,
  lastPrices,
  priceBases,
  purchases,
  purchaseCursors,
  tripPayments,
  cookedDishes,
  cupboardChoices,
  hiddenSuggestions,
  members,
  invitations,
  directInvitations,
  lastLists,
  changes,
  historyUsage,
  rememberedItems,
  shopOrders,
  pictures,
  sessions,
  revokedSessions,
  loginFailures,
  servers,
  fileFolders,
  siteIdentity,
  tokens,
  openIdLogins,
  passwordResets,
  mails,
  pushKeys,
  pushSubscriptions,
  gonePushSubscriptions,
  mutedLists,
  pushCursors,
  pushMessages,
  migrations
]
