import { setTimeout as sleep } from 'node:timers/promises'
import { AppError } from '../../shared/errors.ts'
import type { DbSession } from '../../store/db-session.ts'
import type { ListChangeKind } from '../../store/tables.ts'
import { inflectUnit } from '../amounts/quantity.ts'
import type { ListChangeEvent } from '../changes/change-log.ts'
import type { ItemContent } from '../changes/diff.ts'
import { foldItemName } from '../names/fold.ts'
import type { ListStore } from '../store.ts'
import { getPurchaseRecencyScore, type SuggestionRecord } from './queries.ts'

/** The limit of suggested names per account. Beyond it, those with the lowest scores are deleted. */
const MAX_NAMES_PER_ACCOUNT = 10_000
export const DEFAULT_SUGGESTION_COUNT = 8
/**
 * The minimum length of a search text that also matches later words of a name. A shorter one matches only the beginning
 * of a name, as it would match too many other words.
 */
const MIN_WORD_PREFIX_LENGTH = 3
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

/**
 * An event that changes a name's score. `deleted` means removed or renamed without being bought, and subtracts its last
 * addition from the score.
 */
type ItemEvent = 'added' | 'deleted' | { boughtOnListId: number }

interface ScoreUpdate {
  event: ItemEvent
  row: SuggestionRecord
}

/** Returns the additions at the head of the queue that one statement can write. It cannot write a row twice. */
function selectLeadingAdditions(queue: readonly ScoreUpdate[]): SuggestionRecord[] {
  const rows: SuggestionRecord[] = []
  for (const { event, row } of queue.slice(0, MAX_BATCH_SIZE)) {
    const isRepeated = rows.some(({ accountId, folded }) => accountId === row.accountId && folded === row.folded)
    if (event !== 'added' || isRepeated) break
    rows.push(row)
  }
  return rows
}

/** Whether the database was unavailable, full or read-only, as opposed to rejecting this particular statement. */
const isOutage = (error: unknown): boolean => error instanceof AppError

export type SuggestionService = ReturnType<typeof createSuggestionService>

export const isSameFoldedItemName = (a: string, b: string): boolean => foldItemName(a) === foldItemName(b)

/** Matches names in memory, by the rule that `suggest` applies in SQL. Matches on the first word come first. */
export function filterByNamePrefix<T extends { name: string }>(items: readonly T[], text: string): T[] {
  const prefix = foldItemName(text)
  if (prefix === '') return [...items]
  const [first, later]: [T[], T[]] = [[], []]
  for (const item of items) {
    const name = foldItemName(item.name)
    if (name.startsWith(prefix)) first.push(item)
    else if (prefix.length >= MIN_WORD_PREFIX_LENGTH && name.includes(` ${prefix}`)) later.push(item)
  }
  return [...first, ...later]
}

export const toSuggestion = ({ name, shop, unit, thousandths, boughtAt }: ItemSuggestion): ItemSuggestion => ({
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
export function createSuggestionService(
  { suggestions, members, createJobSession }: ListStore,
  onError: (error: unknown) => void,
  writeTimeoutMs?: number
) {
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

  const countBought = async (db: DbSession, row: SuggestionRecord, listId: number): Promise<void> => {
    if (await db.retryIfNotApplied(() => suggestions.addIfExists(db, row))) return
    // On a list without members the account added the item itself, so it has dismissed the name since.
    if ((await db.withRetry(() => members.findNames(db, [listId]))).length > 0) await addPurchases(db, [row])
  }

  const drainQueue = async () => {
    let isFailing = false
    let outagePauseMs = FIRST_OUTAGE_PAUSE_MS
    for (let next = queue[0]; next; next = queue[0]) {
      const { event, row } = next
      const rows = event === 'added' ? selectLeadingAdditions(queue) : [row]
      try {
        const db = createJobSession('remembering', writeTimeoutMs)
        if (event === 'added') await addPurchases(db, rows)
        else if (event === 'deleted')
          await db.retryIfNotApplied(() => suggestions.subtractLatest(db, row.accountId, row.folded))
        else await countBought(db, row, event.boughtOnListId)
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
      queue.splice(0, rows.length)
    }
  }

  const enqueue = (accountId: number, items: readonly PurchasedItem[], at: number, event: ItemEvent): void => {
    if (items.length === 0) return
    const isIdle = queue.length === 0
    const score = getPurchaseRecencyScore(at)
    for (const { name, shop, unit, thousandths } of items.slice(0, MAX_QUEUE_LENGTH - queue.length)) {
      const folded = foldItemName(name)
      if (folded !== '')
        queue.push({ event, row: { accountId, folded, name, shop, unit, thousandths, score, boughtAt: at } })
    }
    if (isIdle) running = drainQueue()
  }

  return {
    /**
     * Completes the beginning of a name, or of a word in it, in one query. An empty text returns the most bought items.
     */
    async suggest(
      db: DbSession,
      accountId: number,
      text: string,
      limit = DEFAULT_SUGGESTION_COUNT
    ): Promise<ItemSuggestion[]> {
      const prefix = foldItemName(text)
      const rows =
        prefix === ''
          ? suggestions.findTop(db, accountId, limit)
          : prefix.length < MIN_WORD_PREFIX_LENGTH
            ? suggestions.findByPrefix(db, accountId, prefix, limit)
            : suggestions.findByWordPrefix(db, accountId, prefix, limit)
      return (await rows).map(toSuggestion)
    },

    /** Queues a score increase for items that were added to a list, and returns at once. */
    recordAdded: (accountId: number, added: readonly PurchasedItem[], at = Date.now()): void =>
      enqueue(accountId, added, at, 'added'),

    /** Queues score updates for the items that a list change added or removed. Returns at once. */
    listen({ actorId, listId, kind, detail, added }: ListChangeEvent): void {
      const record = (items: readonly (Partial<ItemContent> | null)[], event: ItemEvent) =>
        enqueue(actorId, items as ItemContent[], Date.now(), event)
      if (kind === 'edit') {
        const oldNames = detail.items.flatMap(({ before }) => (before?.name === undefined ? [] : before))
        record(oldNames, 'deleted')
      }
      record(added, 'added')
      // An item that is moved, or deleted with its list, is still wanted.
      if (!REMOVING_KINDS.includes(kind) || detail.pair) return
      const removed = detail.items.flatMap(({ before, after }) => (after === null ? [before] : []))
      const [ticked, open] = [removed.filter(item => item?.doneAt), removed.filter(item => !item?.doneAt)]
      // A ticked item that leaves a list was bought. Counting it at the tick would cost each tick another write.
      if (kind !== 'undo') record(ticked, { boughtOnListId: listId })
      record(open, 'deleted')
      if (kind !== 'undo') return
      const restored = detail.items.flatMap(({ before, after }) => (before === null ? [after] : []))
      record(
        restored.filter(item => !item?.doneAt),
        'added'
      )
    },

    /** Resolves when the queue of background writes is empty. */
    whenIdle: (): Promise<void> => running,

    /** Like `whenIdle`, but ends any pause, and drops the rest of the queue when an outage fails a write. */
    close(): Promise<void> {
      shutdown.abort()
      return running
    },

    /**
     * Deletes a name, unless it was bought again after `seenAt`, the time that the page showed. Returns whether it was
     * deleted.
     */
    remove: (db: DbSession, accountId: number, name: string, seenAt: number): Promise<boolean> =>
      db.withRetry(
        async maybeDone => (await suggestions.remove(db, accountId, foldItemName(name), seenAt)) || maybeDone
      ),

    has: (db: DbSession, accountId: number, name: string): Promise<boolean> =>
      suggestions.has(db, accountId, foldItemName(name))
  }
}
