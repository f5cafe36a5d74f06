import { type DBSchema, type IDBPDatabase, openDB } from 'idb'
import { sleep } from '../shared/ask.ts'
import type { Entry } from './entry.ts'

interface Schema extends DBSchema {
  entries: { key: number; value: Entry }
}
export type Stored = Entry & { id: number }

/** Safari 14 may never answer, nor refuse. */
const OPEN_WITHIN_MS = 10_000

async function open(): Promise<IDBPDatabase<Schema> | undefined> {
  try {
    const opening = openDB<Schema>('carrinho', 1, {
      upgrade: db => void db.createObjectStore('entries', { keyPath: 'id', autoIncrement: true })
    })
    return await Promise.race([opening, sleep(OPEN_WITHIN_MS).then(() => undefined)])
  } catch {
    return undefined
  }
}

let opened: ReturnType<typeof open> | undefined
const database = () => {
  opened ??= open()
  return opened
}

/** The fallback when IndexedDB is off or full; it is lost with the page. Its ids sort after all stored ones. */
const inPage = new Map<number, Stored>()
let nextInPage = 2 ** 50

/** Whether all that waits outlives this page. */
export const isLasting = (): boolean => inPage.size === 0

/** The entries of all accounts, the oldest first. */
export async function storedEntries(): Promise<Stored[]> {
  const db = await database()
  const kept = (await db?.getAll('entries').catch(() => [])) ?? []
  return [...(kept as Stored[]), ...Array.from(inPage.values())]
}

export async function addEntry(entry: Entry): Promise<void> {
  try {
    const db = await database()
    if (!db) throw new Error('there is no storage')
    const change = db.transaction('entries', 'readwrite')
    const adding = change.store.add(entry)
    // Commits at once, as the page may be closing. Safari has `commit` from 15 on.
    if ('commit' in change) change.commit()
    entry.id = await adding
    await change.done
  } catch {
    entry.id = nextInPage
    nextInPage += 1
    inPage.set(entry.id, entry as Stored)
  }
}

export async function changeEntry(entry: Stored): Promise<void> {
  if (inPage.has(entry.id)) inPage.set(entry.id, entry)
  else await (await database())?.put('entries', entry).catch(() => {})
}

export async function removeEntry({ id }: Stored): Promise<void> {
  if (!inPage.delete(id)) await (await database())?.delete('entries', id).catch(() => {})
}
