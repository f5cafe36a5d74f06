import { setTimeout as sleep } from 'node:timers/promises'
import type { Store } from '../../open-store.ts'
import type { DbSession } from '../../store/db-session.ts'
import type { ChangeKind } from '../../store/tables.ts'
import type { ListChange } from '../changes/change-log.ts'
import type { ItemContent } from '../changes/diff.ts'
import { foldName } from '../items/known-names.ts'
import { unitFor } from '../items/quantity.ts'
import { type ShownName, scoreOf } from './queries.ts'

/** Names that are remembered of one account; those with the lowest scores go. */
const MAX_NAMES = 10_000
const SUGGESTED = 8
/** A shorter text matches only the beginning of a name, as it would match too many other words. */
const WORD_LENGTH = 3
/** An account's names are trimmed after one in so many additions, at random. */
const TRIM_EVERY = 100
/** The longest queue. Further names are dropped, as while the database is away. */
const MAX_WAITING = 500
const LIMIT_MS = 2000
/** The pause between two names, which leaves the database to the requests that people wait for. */
const PAUSE_MS = 5

/** What is remembered of an item that was bought. */
export interface Bought {
  name: string
  shop: string
  unit: string
  thousandths: number
}

export interface Suggestion extends Bought {
  /** When it was bought last, in milliseconds since 1970. */
  boughtAt: number
}

/** Changes that may take single items off a list: an addition does where it is another reading of a text. */
const TAKING: readonly ChangeKind[] = ['add', 'remove', 'clear', 'undo']

/** What happened to an item. `deleted` means without being bought, and takes its last addition off the score. */
type Why = 'added' | 'bought' | 'deleted'

export type Suggestions = ReturnType<typeof suggestionRules>

export const isSameName = (a: string, b: string): boolean => foldName(a) === foldName(b)

const asSuggestion = ({ name, shop, unit, thousandths, boughtAt }: ShownName): Suggestion => ({
  name,
  shop,
  // Its quantity may have been changed since, with − and +.
  unit: unitFor(thousandths, unit),
  thousandths,
  boughtAt
})

const asBought = ({ type, shop, unit, thousandths }: ItemContent): Bought => ({ name: type, shop, unit, thousandths })

/** @param report is told why something could not be remembered; nobody waits for that */
export function suggestionRules({ remembered, beginJob }: Store, report: (error: unknown) => void) {
  const queue: [accountId: number, bought: Bought, at: number, why: Why][] = []
  let running = Promise.resolve()

  const rememberNow = async (accountId: number, { name, shop, unit, thousandths }: Bought, at: number, why: Why) => {
    const folded = foldName(name)
    if (folded === '') return
    const db = beginJob('remembering', LIMIT_MS)
    if (why === 'deleted') {
      await db.repeatable(() => remembered.takeBack(db, accountId, folded))
      return
    }
    const row = { accountId, folded, name, shop, unit, thousandths, score: scoreOf(at), boughtAt: at }
    if (why === 'bought') {
      await db.repeatable(() => remembered.addTo(db, row))
      return
    }
    await db.repeatable(async () => {
      try {
        await remembered.add(db, row)
      } catch (error) {
        if (!db.isDuplicate(error)) throw error
        await remembered.add(db, row)
      }
    })
    if (Math.random() * TRIM_EVERY < 1) await db.repeatable(() => remembered.trim(db, accountId, MAX_NAMES))
  }

  const run = async () => {
    for (let next = queue[0]; next; next = queue[0]) {
      try {
        await rememberNow(...next)
        await sleep(PAUSE_MS)
        queue.shift()
      } catch (error) {
        // The database is away, or busy with what people wait for.
        queue.length = 0
        report(error)
      }
    }
  }

  const put = (accountId: number, bought: readonly Bought[], at: number, why: Why): void => {
    if (bought.length === 0) return
    const isIdle = queue.length === 0
    for (const one of bought.slice(0, MAX_WAITING - queue.length)) queue.push([accountId, one, at, why])
    if (isIdle) running = run()
  }

  return {
    /** Completes the beginning of a name, or of a word in it, in one query. An empty text gives what is bought most. */
    async suggest(db: DbSession, accountId: number, text: string, limit = SUGGESTED): Promise<Suggestion[]> {
      const start = foldName(text)
      const ask =
        start === ''
          ? remembered.best(db, accountId, limit)
          : start.length < WORD_LENGTH
            ? remembered.beginningWith(db, accountId, start, limit)
            : remembered.withWordBeginning(db, accountId, start, limit)
      return (await ask).map(asSuggestion)
    },

    /** Queues items that were put on a list, and returns at once. */
    remember: (accountId: number, added: readonly Bought[], at = Date.now()): void =>
      put(accountId, added, at, 'added'),

    /** Learns from a change of a list what the account buys. Returns at once. */
    listen({ actorId, kind, detail, added }: ListChange): void {
      const tell = (items: readonly (Partial<ItemContent> | null)[], why: Why) =>
        put(actorId, (items as ItemContent[]).map(asBought), Date.now(), why)
      tell(added, 'added')
      // What is moved, or deleted with its list, is still wanted.
      if (!TAKING.includes(kind) || detail.pair) return
      const gone = detail.items.flatMap(({ before, after }) => (after === null ? [before] : []))
      const [ticked, open] = [gone.filter(item => item?.doneAt), gone.filter(item => !item?.doneAt)]
      // What leaves a list ticked off was bought. Counted at each tick, it would cost each tick another write.
      if (kind !== 'undo') tell(ticked, 'bought')
      tell(open, 'deleted')
      if (kind !== 'undo') return
      const back = detail.items.flatMap(({ before, after }) => (before === null ? [after] : []))
      tell(
        back.filter(item => !item?.doneAt),
        'added'
      )
    },

    /** Resolves when nothing is left to be remembered. */
    settled: (): Promise<void> => running,

    /** Forgets a name, unless it was bought again after `seen`, the moment that was on the page. Whether it was there. */
    forget: (db: DbSession, accountId: number, name: string, seen: number): Promise<boolean> =>
      db.repeatable(async maybeDone => (await remembered.remove(db, accountId, foldName(name), seen)) || maybeDone),

    knows: (db: DbSession, accountId: number, name: string): Promise<boolean> =>
      remembered.has(db, accountId, foldName(name))
  }
}
