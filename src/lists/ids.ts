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
export const MOST_IDS = 10_000

const listOf = (raw: unknown): unknown[] => (Array.isArray(raw) ? raw : raw === undefined || raw === '' ? [] : [raw])

/** Reads ids that were sent as one value or several, in a form or in JSON. */
export function parseIds(raw: unknown): number[] | undefined {
  const ids = listOf(raw).map(parseId)
  return ids.length <= MOST_IDS && ids.every(id => id !== undefined) ? (ids as number[]) : undefined
}

/** A change's number. */
export function parseVersion(raw: unknown): number | undefined {
  const text = typeof raw === 'number' ? String(raw) : raw
  return typeof text === 'string' && /^\d{1,15}$/.test(text) ? Number(text) : undefined
}

/** An item's id, or its uid: the id that an API client chose for it. */
export type ItemRef = number | string

export const isId = (ref: ItemRef): ref is number => typeof ref === 'number'
export const isUid = (ref: ItemRef): ref is string => typeof ref === 'string'

interface Named {
  id: number
  isFirst: boolean
}

/** What addresses and forms call a list: the first one has no number before it is written to. */
export const listIdOf = ({ id, isFirst }: Named): ListId => (isFirst ? 'first' : id)

/** The list that a request names, among all that the account has. */
export const findNamed = <L extends Named>(all: readonly L[], named: ListId): L | undefined =>
  all.find(one => (named === 'first' ? one.isFirst : one.id === named))
