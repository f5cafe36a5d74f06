import { mintKey } from '../shared/keys.ts'

/** A change that no server has confirmed yet, stored as the form to post. */
export interface Entry {
  /** Assigned by the storage, in the order in which entries were made. */
  id?: number
  /** The idempotency key. */
  key: string
  /** The id of the account that made it. */
  account: string
  /** It is posted to `list/action`, such as `/listas/7` and `marcar`. */
  list: string
  action: string
  fields: Record<string, string>
  /** What messages call it, usually the item's name. */
  name: string
  at: number
  /** A picture, sent under this name. */
  file?: { name: string; content: Blob }
  /** The rows to show until the server's page has the new items. */
  rows?: NewRow[]
  /** The first try failed or was slow, so `<outbox-state>` reports the outcome. */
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

/** A temporary id for a new item, until a server assigns one. */
export const idOfNew = (key: string, place: number): string => `${key}_${place}`

export const isNew = (id: string): boolean => id.includes('_')

/** Whether the entry depends on the one with this key: it undoes it, or changes its item. */
export const isAbout = ({ fields }: Entry, key: string): boolean =>
  Object.values(fields).some(value => value.includes(key))

/**
 * Replaces placeholders with the numbers in a server's answer: `KEY` with the change's version, `KEY_0` with the id of the
 * first item that it added.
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

/** The ids of the items that an entry changes. */
export const itemsOf = ({ action, fields: { done = '', open = '', id = '', step = '' } }: Entry): string[] =>
  [done, open, id, step.replace(/:.*/, ''), /^artigo\/(\d+)/.exec(action)?.[1] ?? ''].filter(Boolean)
