import type { ListId } from './access.ts'

/** The largest number that a database gives to an item. */
export const MAX_ID = 2_147_483_647

/** An item's id as a form or JSON carries it; undefined for anything that cannot be one. */
export function parseId(raw: unknown): number | undefined {
  const text = typeof raw === 'number' ? String(raw) : raw
  if (typeof text !== 'string' || !/^[1-9]\d{0,9}$/.test(text)) return undefined
  const id = Number(text)
  return id <= MAX_ID ? id : undefined
}

/** The most ids that one request may name. */
export const MAX_IDS_PER_REQUEST = 10_000

const toArray = (raw: unknown): unknown[] => (Array.isArray(raw) ? raw : raw === undefined || raw === '' ? [] : [raw])

/** Reads ids that were sent as one value or several, in a form or in JSON. */
export function parseIds(raw: unknown): number[] | undefined {
  const ids = toArray(raw).map(parseId)
  return ids.length <= MAX_IDS_PER_REQUEST && ids.every(id => id !== undefined) ? (ids as number[]) : undefined
}

/** A change's number. */
export function parseVersion(raw: unknown): number | undefined {
  const text = typeof raw === 'number' ? String(raw) : raw
  return typeof text === 'string' && /^\d{1,15}$/.test(text) ? Number(text) : undefined
}

/** An item's id, or its uid: the id that an API client chose for it. */
export type ItemRef = number | string

export const isItemId = (ref: ItemRef): ref is number => typeof ref === 'number'
export const isItemUid = (ref: ItemRef): ref is string => typeof ref === 'string'

interface ListIdentity {
  id: number
  isFirst: boolean
}

/** What addresses and forms call a list: the first one has no number before it is written to. */
export const toListId = ({ id, isFirst }: ListIdentity): ListId => (isFirst ? 'first' : id)

/** The list that a request names, among all that the account has. */
export const findListById = <L extends ListIdentity>(lists: readonly L[], listId: ListId): L | undefined =>
  lists.find(list => (listId === 'first' ? list.isFirst : list.id === listId))
