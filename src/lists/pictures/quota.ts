import { parsePictureHashes } from '../../model/items/picture-hashes.ts'
import { MAX_PICTURES_PER_ACCOUNT } from '../../model/limits.ts'
import type { Db } from '../../store/db.ts'
import { Rollback } from '../../store/errors.ts'
import type { Item } from '../changes/rows.ts'
import { type NewPictureRow, pictureQueries } from './queries.ts'

/**
 * The rejection when a picture quota is used up. `accountFull`: the quota of the user who adds the pictures.
 * `ownerFull`: that of the list's owner.
 */
export type PictureQuotaExceeded = { status: 'accountFull' | 'ownerFull' }

interface PictureAddition {
  /** The account that gets the pictures. */
  ownerId: number
  /** The account that adds the pictures. */
  actorId: number
  at: number
  /** Skips the quota check. Set for an undo and for inheriting a list, which must always succeed. */
  isExempt?: boolean
}

/**
 * Adds new pictures to an account. A picture that another user adds counts against that user for a month, and only then
 * against the owner, so that a writer cannot use up the owner's quota. Both accounts must be within their quota.
 * @throws `Rollback` with PictureQuotaExceeded
 */
export async function addPicturesToAccount(
  tx: Db,
  added: readonly NewPictureRow[],
  { ownerId, actorId, at, isExempt = false }: PictureAddition
): Promise<void> {
  if (added.length === 0) return
  // Go in id order, because each count locks its account.
  for (const accountId of isExempt ? [] : [...new Set([ownerId, actorId])].sort((a, b) => a - b)) {
    const counted = await pictureQueries.findQuotaHashes(tx, accountId, {
      addedBy: actorId,
      at,
      limit: MAX_PICTURES_PER_ACCOUNT + 1
    })
    const newCount = added.filter(({ hash }) => !counted.has(hash)).length
    if (newCount > 0 && counted.size + newCount > MAX_PICTURES_PER_ACCOUNT) {
      throw new Rollback<PictureQuotaExceeded>({ status: accountId === actorId ? 'accountFull' : 'ownerFull' })
    }
  }
  const addedBy = actorId === ownerId ? null : actorId
  await pictureQueries.add(
    tx,
    added.map(picture => ({ ...picture, accountId: ownerId, addedBy, addedAt: at }))
  )
}

export const collectPictureHashes = (items: readonly (Partial<Pick<Item, 'pictures'>> | null)[]): Set<string> =>
  new Set(items.flatMap(item => parsePictureHashes(item?.pictures)))

/**
 * Copies the picture rows that an account lacks, for items that come from another account's list.
 * @throws `Rollback` with PictureQuotaExceeded
 */
export async function copyPicturesToAccount(
  tx: Db,
  hashes: ReadonlySet<string>,
  sourceAccountId: number,
  addition: PictureAddition
): Promise<void> {
  if (sourceAccountId === addition.ownerId) return
  const present = new Set(
    (await pictureQueries.findByHashes(tx, addition.ownerId, [...hashes])).map(({ hash }) => hash)
  )
  const missing = [...hashes].filter(hash => !present.has(hash))
  await addPicturesToAccount(tx, await pictureQueries.findByHashes(tx, sourceAccountId, missing), addition)
}
