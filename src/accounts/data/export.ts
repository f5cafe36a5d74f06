import type { Store } from '../../open-store.ts'
import type { DbSession } from '../../store/db-session.ts'
import { type Belonging, ofAccount, ofList } from '../../store/tables.ts'
import { clearInBackground, clearWithin } from './purge.ts'
import type { Key, Row } from './queries.ts'

/** Rows read at a time, and sent part after part. */
const PART_SIZE = 500
/** Longest that one part may take. */
const PART_MS = 8000
/** How long the request itself spends deleting: less than balancers wait for an answer. */
const AT_ONCE_MS = 800

type CopiedRow = Record<string, unknown>

export type AccountData = ReturnType<typeof accountDataRules>

export function accountDataRules(store: Store) {
  const { belongings, history } = store

  /** Pages of what an account or a list has; each is read when the one before was taken. */
  async function* pages(db: DbSession, one: Belonging, owner: number): AsyncGenerator<CopiedRow[], void> {
    let after: Key | undefined
    while (true) {
      const { rows, last, hasMore } = await belongings.read(db.next(PART_MS), one, owner, after, PART_SIZE)
      const page = rows.map(readable)
      const details = page.flatMap(({ detail }) => (typeof detail === 'object' && detail ? [detail] : []))
      await history.fillMemberNames(db.next(PART_MS), details)
      if (page.length > 0) yield page
      if (!hasMore) return
      after = last
    }
  }

  /** The pages of several owners in turn. */
  async function* pagesOfAll(db: DbSession, one: Belonging, owners: number[]): AsyncGenerator<CopiedRow[], void> {
    for (const owner of owners) yield* pages(db, one, owner)
  }

  /** `,"name":[…]`, never held whole. */
  async function* section(name: string, all: AsyncIterable<CopiedRow[]>): AsyncGenerator<string, void> {
    yield `,\n${JSON.stringify(name)}:[`
    let between = '\n'
    for await (const rows of all) {
      yield between + rows.map(row => JSON.stringify(row)).join(',\n')
      between = ',\n'
    }
    yield ']'
  }

  return {
    /**
     * All that is known of an account as one JSON object, part after part. The first is read before anything is sent; should
     * the database go away half-way, it ends without its end.
     */
    async *copyOf(db: DbSession, accountId: number, at: Date): AsyncGenerator<string, void> {
      const identity = await store.accounts.findIdentity(db, accountId)
      yield `{"madeAt":${JSON.stringify(at.toISOString())},\n"account":${JSON.stringify({ id: accountId, ...identity })}`
      const lists: number[] = []
      for (const one of ofAccount) {
        const noted = one.name !== 'lists' ? pages(db, one, accountId) : noting(pages(db, one, accountId), lists)
        yield* section(one.name, noted)
      }
      for (const one of ofList) yield* section(one.name, pagesOfAll(db, one, lists))
      yield '}\n'
    },

    /** Deletes a closed account's data: at once if there is little, otherwise in the background. */
    async clear(db: DbSession, accountId: number, failed: (error: unknown) => void): Promise<void> {
      if (!(await clearWithin(store, db, accountId, AT_ONCE_MS))) clearInBackground(store, accountId).catch(failed)
    },

    countItems: (db: DbSession, accountId: number): Promise<number> => belongings.countItems(db, accountId)
  }
}

async function* noting(all: AsyncIterable<CopiedRow[]>, ids: number[]): AsyncGenerator<CopiedRow[], void> {
  for await (const rows of all) {
    for (const { id } of rows) ids.push(Number(id))
    yield rows
  }
}

/** Turns timestamps into ISO dates, and stored JSON into objects. */
const readable = (row: Row): CopiedRow =>
  Object.fromEntries(
    Object.entries(row).map(([name, value]) => {
      if (typeof value === 'number' && /(^a|A)t$/.test(name)) return [name, new Date(value).toISOString()]
      if (name === 'detail' && typeof value === 'string') return [name, parsed(value)]
      return [name, value]
    })
  )

function parsed(json: string): unknown {
  try {
    return JSON.parse(json)
  } catch {
    return json
  }
}
