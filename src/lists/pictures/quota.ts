import type { Db } from '../../store/db.ts'
import { CalledOff } from '../../store/errors.ts'
import type { Item } from '../changes/list-writer.ts'
import { hashesIn, MAX_OF_ACCOUNT } from './hashes.ts'
import { type NewPicture, pictureStore } from './queries.ts'

/** `accountFull`: whoever adds the pictures has no room for them. `ownerFull`: the owner of the list has none. */
export type NoRoomForPictures = { status: 'accountFull' | 'ownerFull' }

interface Addition {
  /** The account that gets the pictures. */
  ownerId: number
  /** The account that adds them. */
  actorId: number
  at: number
  /** Set for an undo and an inheritance, which always succeed. */
  isExempt?: boolean
}

/**
 * Gives an account pictures that it does not have. What somebody else adds counts against that person for a month, and only
 * then against the owner, so that a writer cannot use up the owner's quota. Both must have room.
 * @throws CalledOff<NoRoomForPictures>
 */
export async function addPictures(
  tx: Db,
  added: readonly NewPicture[],
  { ownerId, actorId, at, isExempt = false }: Addition
): Promise<void> {
  if (added.length === 0) return
  // In the order of their ids, as each count locks its account.
  for (const accountId of isExempt ? [] : [...new Set([ownerId, actorId])].sort((a, b) => a - b)) {
    const counted = await pictureStore.counted(tx, accountId, { addedBy: actorId, at, limit: MAX_OF_ACCOUNT + 1 })
    const more = added.filter(({ hash }) => !counted.has(hash)).length
    if (more > 0 && counted.size + more > MAX_OF_ACCOUNT) {
      throw new CalledOff<NoRoomForPictures>({ status: accountId === actorId ? 'accountFull' : 'ownerFull' })
    }
  }
  const addedBy = actorId === ownerId ? null : actorId
  await pictureStore.add(
    tx,
    added.map(picture => ({ ...picture, accountId: ownerId, addedBy, addedAt: at }))
  )
}

export const picturesOf = (items: readonly (Partial<Pick<Item, 'pictures'>> | null)[]): Set<string> =>
  new Set(items.flatMap(item => hashesIn(item?.pictures)))

/** Gives an account the pictures of items that come from a list of the account `from`. @throws CalledOff<NoRoomForPictures> */
export async function handOnPictures(
  tx: Db,
  hashes: ReadonlySet<string>,
  from: number,
  addition: Addition
): Promise<void> {
  if (from === addition.ownerId) return
  const present = new Set((await pictureStore.some(tx, addition.ownerId, [...hashes])).map(({ hash }) => hash))
  const missing = [...hashes].filter(hash => !present.has(hash))
  await addPictures(tx, await pictureStore.some(tx, from, missing), addition)
}
