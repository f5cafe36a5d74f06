import { mintKey } from '../shared/keys.ts'

/** Something that was done on a page: the form that asks a server for it, which has not answered yet. */
export interface Entry {
  /** Its place among all that was done on this device, as the storage counts. */
  id?: number
  /** A server does once what has the same key. */
  key: string
  /** Whose page it was. */
  account: string
  /** The address of its list, such as `/listas/7`, and below it the one that does this, such as `marcar`. */
  list: string
  action: string
  fields: Record<string, string>
  /** What it is about, as messages name it. */
  name: string
  at: number
  /** A picture, sent under this name. */
  file?: { name: string; content: Blob }
  /** What it adds, as it is shown until the server's page has it. */
  rows?: NewRow[]
  /** There was no answer at first: how it ends is told by itself. */
  hasWaited?: boolean
  /** Why a server did not do it. */
  refusal?: string
}

export interface NewRow {
  type: string
  amount: string
}

export const newEntry = (
  what: Pick<Entry, 'account' | 'list' | 'action' | 'fields' | 'name' | 'rows' | 'file'>
): Entry => ({
  ...what,
  key: mintKey(),
  at: Date.now()
})

/** The id of an item that was added by an entry which has not been sent, until a server gives it one. */
export const idOfNew = (key: string, place: number): string => `${key}_${place}`

export const isNew = (id: string): boolean => id.includes('_')

/** Whether it was done to what the entry with this key did. */
export const isAbout = ({ fields }: Entry, key: string): boolean =>
  Object.values(fields).some(value => value.includes(key))

/**
 * Puts the numbers that a server gave into what was done afterwards: `KEY` stands for that of the change, which may be undone or be the
 * version of an item, and `KEY_0` for the first item that it added.
 */
export function withNumbers(entry: Entry, key: string, { version, change, ids }: Record<string, unknown>): Entry {
  if (!isAbout(entry, key)) return entry
  const items = (ids ?? []) as (number | null)[]
  const number = (_: string, place?: string) =>
    String((place === undefined ? (version ?? change) : items[Number(place)]) ?? '')
  const named = new RegExp(`${key}(?:_(\\d+))?`, 'g')
  const fields = Object.entries(entry.fields).map(([name, value]) => [name, value.replace(named, number)])
  return { ...entry, fields: Object.fromEntries(fields) }
}

/** The items that something was done to. */
export const itemsOf = ({ action, fields: { done = '', open = '', id = '', step = '' } }: Entry): string[] =>
  [done, open, id, step.replace(/:.*/, ''), /^artigo\/(\d+)/.exec(action)?.[1] ?? ''].filter(Boolean)
