import { setTimeout as sleep } from 'node:timers/promises'
import type { Language } from '../../i18n/languages.ts'
import { toNameKey } from '../../model/aisles/name-key.ts'
import { inflectUnit } from '../../model/amounts/quantity.ts'
import { foldItemName } from '../../model/names/fold.ts'
import { listNameForms } from '../../model/names/forms.ts'
import { listStoredDishes } from '../../model/row/columns.ts'
import { AppError } from '../../shared/errors.ts'
import { memoize } from '../../shared/memoize.ts'
import type { DbSession } from '../../store/db-session.ts'
import type { ListChangeKind } from '../../store/tables.ts'
import type { ListChangeEvent } from '../changes/change-log.ts'
import type { ItemContent } from '../changes/diff.ts'
import type { ListStore } from '../store.ts'
import { findProductForms, toAccountOffers } from './products.ts'
import { isPurchase, omitIngredients } from './purchases.ts'
import { getPurchaseRecencyScore, type SuggestionRecord, type SuggestionRow } from './queries.ts'
import { findUndoneUses, toUseRemoval, type UseRemoval } from './undone-uses.ts'
import { listUses } from './uses.ts'

/** The limit of suggested names per account. Beyond it, those with the lowest scores are deleted. */
const MAX_NAMES_PER_ACCOUNT = 10_000
export const DEFAULT_SUGGESTION_COUNT = 8
/**
 * The minimum length of a search text that also matches later words of a name. A shorter one matches only the beginning
 * of a name, as it would match too many other words.
 */
const MIN_WORD_PREFIX_LENGTH = 3
/** How many rows are read for each suggestion, because the forms of a product have a row each. */
const ROWS_PER_SUGGESTION = 3
/** The average number of additions between two trims of an account's names. Trimming happens at random. */
const TRIM_EVERY = 100
/** The limit of queued score updates. Further ones are dropped. */
const MAX_QUEUE_LENGTH = 500
/** The most additions in one statement. It is small, because each number of rows is another prepared statement. */
const MAX_BATCH_SIZE = 16
/** The pause between two queued writes, which leaves the database to the requests that users wait for. */
const PAUSE_MS = 5
/** The pause doubles with each write that an outage fails, because such a write is lost and logs all its retries. */
const FIRST_OUTAGE_PAUSE_MS = 250
const MAX_OUTAGE_PAUSE_MS = 30_000

/** The fields of a bought item that are stored for suggestions. */
export interface PurchasedItem {
  name: string
  shop: string
  unit: string
  thousandths: number
  /** See `Offer`. */
  isForShop?: boolean
}

export interface ItemSuggestion extends PurchasedItem {
  /** When the item was last bought, in milliseconds since 1970. */
  boughtAt: number
}

/**
 * The kinds of change that may remove single items. An addition does so when it replaces them with an alternative
 * parse.
 */
const REMOVING_KINDS: readonly ListChangeKind[] = ['add', 'remove', 'clear', 'undo']

/** `deleted` means removed or renamed without being bought. An `undo` becomes a `deleted` for each use that it reverts. */
type ScoreUpdate =
  | { event: 'added' | 'bought'; row: SuggestionRecord }
  | { event: 'deleted'; removal: UseRemoval }
  | { event: 'undo'; change: ListChangeEvent }

/** Returns the additions at the head of the queue that one statement can write. It cannot write a row twice. */
function selectLeadingAdditions(queue: readonly ScoreUpdate[]): SuggestionRecord[] {
  const rows: SuggestionRecord[] = []
  for (const update of queue.slice(0, MAX_BATCH_SIZE)) {
    if (update.event !== 'added') break
    const { row } = update
    const isRepeated = rows.some(({ accountId, folded }) => accountId === row.accountId && folded === row.folded)
    if (isRepeated) break
    rows.push(row)
  }
  return rows
}

const isOpen = (item: ItemContent): boolean => !isPurchase(item)

/** Whether the database was unavailable, full or read-only, as opposed to rejecting this particular statement. */
const isOutage = (error: unknown): boolean => error instanceof AppError

export type SuggestionService = ReturnType<typeof createSuggestionService>

const matchesLaterWord = (folded: string, prefix: string): boolean =>
  prefix.length >= MIN_WORD_PREFIX_LENGTH && folded.includes(` ${prefix}`)

const matchesInAllForms = (folded: string, prefix: string): boolean =>
  listNameForms(folded).every(form => form.startsWith(prefix) || matchesLaterWord(form, prefix))

/** Every keystroke compares all names that a list has bought. */
const foldKnownName = memoize(foldItemName, MAX_NAMES_PER_ACCOUNT)

/** Matches names in memory, by the rule that `suggest` applies in SQL. Matches on the first word come first. */
export function filterByNamePrefix<T extends { name: string }>(items: readonly T[], text: string): T[] {
  const prefix = foldItemName(text)
  if (prefix === '') return [...items]
  const [first, later]: [T[], T[]] = [[], []]
  for (const item of items) {
    const name = foldKnownName(item.name)
    if (name.startsWith(prefix)) first.push(item)
    else if (matchesLaterWord(name, prefix)) later.push(item)
  }
  return [...first, ...later]
}

export const toSuggestion = ({
  name,
  shop,
  unit,
  thousandths,
  boughtAt,
  isForShop
}: ItemSuggestion): ItemSuggestion => ({
  ...(isForShop && { isForShop }),
  name,
  shop,
  // The quantity may have been changed since, with the − and + buttons.
  unit: inflectUnit(thousandths, unit),
  thousandths,
  boughtAt
})

/**
 * Creates the service that learns what each account buys and suggests item names. Its writes run in the background.
 * They change scores by an amount, so one that may have taken effect is not retried. A failed write drops only its own
 * updates.
 * @param onError receives the error of a failed background write; of consecutive failures, only the first
 * @param writeTimeoutMs the deadline of each write, including its retries
 */
export function createSuggestionService(store: ListStore, onError: (error: unknown) => void, writeTimeoutMs?: number) {
  const { suggestions, members, createJobSession } = store
  const queue: ScoreUpdate[] = []
  let running = Promise.resolve()
  const shutdown = new AbortController()

  const addPurchases = async (db: DbSession, rows: readonly SuggestionRecord[]): Promise<void> => {
    try {
      await db.retryIfNotApplied(() => suggestions.add(db, rows))
    } catch (error) {
      if (rows.length === 1 || isOutage(error)) throw error
      // The rejected statement wrote nothing, and a single row may be the cause.
      const errors: unknown[] = []
      for (const row of rows) await addPurchases(db, [row]).catch(rowError => errors.push(rowError))
      if (errors.length > 0) throw errors.at(-1)
      return
    }
    for (const { accountId } of rows) {
      if (Math.random() * TRIM_EVERY < 1)
        await db.withRetry(() => suggestions.trim(db, accountId, MAX_NAMES_PER_ACCOUNT))
    }
  }

  const has = async (db: DbSession, accountId: number, name: string): Promise<boolean> =>
    (await findProductForms(store, db, accountId, [name])).length > 0

  const countBought = async (db: DbSession, row: SuggestionRecord): Promise<void> => {
    if (await db.retryIfNotApplied(() => suggestions.addIfExists(db, row))) return
    // On a list without members the account added the item itself, so it has dismissed the product if no form is left.
    const isWanted = async () =>
      (await members.findNames(db, [row.listId])).length > 0 || (await has(db, row.accountId, row.name))
    if (await db.withRetry(isWanted)) await addPurchases(db, [row])
  }

  const removeUse = (db: DbSession, { accountId, folded, isMatch }: UseRemoval): Promise<void> =>
    db.retryIfNotApplied(() => suggestions.removeUse(db, accountId, folded, isMatch))

  /** Queues the removals of the undo at the head of the queue, ahead of later updates. */
  const expandUndo = async (db: DbSession, change: ListChangeEvent): Promise<void> => {
    const removals = await db.withRetry(() => findUndoneUses(store, db, change))
    const updates = removals.map((removal): ScoreUpdate => ({ event: 'deleted', removal }))
    queue.splice(1, 0, ...updates.slice(0, MAX_QUEUE_LENGTH))
  }

  const drainQueue = async () => {
    let isFailing = false
    let outagePauseMs = FIRST_OUTAGE_PAUSE_MS
    for (let next = queue[0]; next; next = queue[0]) {
      const additions = selectLeadingAdditions(queue)
      try {
        const db = createJobSession('remembering', writeTimeoutMs)
        if (next.event === 'undo') await expandUndo(db, next.change)
        else if (next.event === 'deleted') await removeUse(db, next.removal)
        else if (next.event === 'bought') await countBought(db, next.row)
        else await addPurchases(db, additions)
        isFailing = false
        outagePauseMs = FIRST_OUTAGE_PAUSE_MS
      } catch (error) {
        if (!isFailing) onError(error)
        isFailing = true
        if (isOutage(error)) {
          // Each remaining write could delay the shutdown by its whole deadline.
          if (shutdown.signal.aborted) {
            queue.length = 0
            return
          }
          await sleep(outagePauseMs, undefined, { signal: shutdown.signal }).catch(() => {})
          outagePauseMs = Math.min(2 * outagePauseMs, MAX_OUTAGE_PAUSE_MS)
        }
      }
      await sleep(PAUSE_MS)
      queue.splice(0, Math.max(additions.length, 1))
    }
  }

  const enqueue = <T>(values: readonly T[], toUpdate: (value: T) => ScoreUpdate | []): void => {
    const isIdle = queue.length === 0
    queue.push(...values.slice(0, Math.max(MAX_QUEUE_LENGTH - queue.length, 0)).flatMap(toUpdate))
    if (isIdle && queue.length > 0) running = drainQueue()
  }

  const enqueueUses = (
    event: 'added' | 'bought',
    { actorId: accountId, listId, at }: Pick<ListChangeEvent, 'actorId' | 'listId' | 'at'>,
    items: readonly ItemContent[]
  ): void =>
    enqueue(omitIngredients(items), ({ name, shop, unit, thousandths }) => {
      const folded = foldItemName(name)
      const score = getPurchaseRecencyScore(at)
      const row = { accountId, folded, name, shop, listId, listShop: shop, unit, thousandths, score, boughtAt: at }
      return folded === '' ? [] : { event, row }
    })

  const enqueueDeletions = (accountId: number, items: readonly Partial<ItemContent>[]): void =>
    enqueue(items, item => ({ event: 'deleted', removal: toUseRemoval(accountId, item) }))

  const findMatches = (db: DbSession, accountId: number, prefix: string, limit: number): Promise<SuggestionRow[]> => {
    if (prefix === '') return suggestions.findTop(db, accountId, limit)
    if (prefix.length < MIN_WORD_PREFIX_LENGTH) return suggestions.findByPrefix(db, accountId, prefix, limit)
    return suggestions.findByWordPrefix(db, accountId, prefix, limit)
  }

  return {
    /**
     * Completes the beginning of a name, or of a word in it, with the latest form of each product. An empty text returns
     * the most bought items.
     */
    async suggest(
      db: DbSession,
      accountId: number,
      text: string,
      limit = DEFAULT_SUGGESTION_COUNT,
      language?: Language
    ): Promise<ItemSuggestion[]> {
      const prefix = foldItemName(text)
      const rowLimit = ROWS_PER_SUGGESTION * limit
      const matches = await findMatches(db, accountId, prefix, rowLimit)
      const names = matches.map(({ name }) => name)
      const isComplete = matches.length < rowLimit && matches.every(({ folded }) => matchesInAllForms(folded, prefix))
      const forms = isComplete ? matches : await findProductForms(store, db, accountId, names, language)
      // A synonym that does not match the text would look like another product.
      const nameKeys = new Set(names.map(toNameKey))
      const rows = forms
        .filter(({ name }) => nameKeys.has(toNameKey(name)))
        .map(row => ({ ...row, uses: listUses(row) }))
      const leadingKeys = new Set(
        matches.flatMap(({ folded, name }) => (folded.startsWith(prefix) ? toNameKey(name) : []))
      )
      const leads = ({ name }: PurchasedItem) => Number(leadingKeys.has(toNameKey(name)))
      const position = ({ name }: PurchasedItem) => names.findIndex(other => toNameKey(other) === toNameKey(name))
      return toAccountOffers(rows, language)
        .sort((a, b) => leads(b) - leads(a) || b.score - a.score || position(a) - position(b))
        .slice(0, limit)
        .map(toSuggestion)
    },

    /** Queues score updates for the items that a list change added or removed. Returns at once. */
    listen(change: ListChangeEvent): void {
      const { actorId, kind, detail, added } = change
      if (kind === 'edit') {
        const oldNames = detail.items.flatMap(({ before }) =>
          before?.name === undefined || listStoredDishes(before).length > 0 ? [] : before
        )
        enqueueDeletions(actorId, oldNames)
      }
      // An import reports the items of all its lists with the last one.
      enqueueUses('added', detail.imported ? { ...change, listId: 0 } : change, added)
      // An item that is moved, or deleted with its list, is still wanted.
      if (!REMOVING_KINDS.includes(kind) || detail.pair) return
      const removed = detail.items.flatMap(({ before, after }) => (after === null ? (before as ItemContent) : []))
      if (kind === 'undo') {
        const restored = detail.items.flatMap(({ before, after }) => (before === null ? (after as ItemContent) : []))
        enqueue([change], () => ({ event: 'undo', change }))
        enqueueUses('added', change, restored.filter(isOpen))
      } else enqueueDeletions(actorId, omitIngredients(removed.filter(isOpen)))
      // A ticked item that leaves a list was bought. Counting it at the tick would cost each tick another write.
      if (kind !== 'undo' || detail.again) enqueueUses('bought', change, removed.filter(isPurchase))
    },

    /** Resolves when the queue of background writes is empty. */
    whenIdle: (): Promise<void> => running,

    /** Like `whenIdle`, but ends any pause, and drops the rest of the queue when an outage fails a write. */
    close(): Promise<void> {
      shutdown.abort()
      return running
    },

    /**
     * Deletes all forms of a product, unless one was bought again after `seenAt`, the time that the page showed. Returns
     * whether any was deleted.
     */
    async remove(
      db: DbSession,
      accountId: number,
      name: string,
      seenAt: number,
      language?: Language
    ): Promise<boolean> {
      const forms = await findProductForms(store, db, accountId, [name], language)
      if (forms.some(({ boughtAt }) => boughtAt > seenAt)) return false
      let wasRemoved = false
      for (const { folded } of forms) {
        const removeForm = async (maybeDone: boolean) =>
          (await suggestions.remove(db, accountId, folded, seenAt)) || maybeDone
        if (await db.withRetry(removeForm)) wasRemoved = true
      }
      return wasRemoved
    },

    has
  }
}
