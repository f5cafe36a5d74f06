// How task apps identify items and the states of a list. They store these formats, so they must not change.

import { hash, randomUUID } from 'node:crypto'
import type { ListRow } from '../changes/rows.ts'
import { parseListVersion, parseNumericId } from '../ids.ts'

/** Each is unique within a list, also among its removed items, which an undo can restore. */
export interface TodoIdentity {
  /** The last segment of the to-do's URL. */
  name: string
  uid: string
}

type ListIdentity = Pick<ListRow, 'id' | 'createdAt'>

/** Tells a list from every other, including those of other sites. */
const getListTag = ({ id, createdAt }: ListIdentity): string => hash('sha256', `${id} ${createdAt}`).slice(0, 16)

const toIdentity = (uid: string): TodoIdentity => ({ name: `${uid}.ics`, uid })

/** Returns the text that, followed by an item's id, is the UID of an item for which none is stored. */
export const getDefaultUidPrefix = (list: ListIdentity): string => `carrinho-${getListTag(list)}-`

export const toDefaultIdentity = (prefix: string, itemId: number): TodoIdentity => toIdentity(prefix + itemId)

export const generateIdentity = (): TodoIdentity => toIdentity(randomUUID())

/** Finds the item id in a name or UID that has the form of a default one. */
export const findDefaultItemId = (nameOrUid: string): number | undefined =>
  parseNumericId(/^carrinho-\w+-(\d+)(?:\.ics)?$/.exec(nameOrUid)?.[1])

const getSyncTokenPrefix = (list: ListIdentity): string => `urn:carrinho:sync:${getListTag(list)}:`

export const formatSyncToken = (list: ListRow): string => getSyncTokenPrefix(list) + list.version

/** Returns the token's version, or undefined if it is not a token of this list. */
export function parseSyncToken(list: ListIdentity, token: string): number | undefined {
  const prefix = getSyncTokenPrefix(list)
  return token.startsWith(prefix) ? parseListVersion(token.slice(prefix.length)) : undefined
}
