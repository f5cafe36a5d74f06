import type { FileStore } from '../../files/files.ts'
import { hashFileContent } from '../../files/folder.ts'
import type { PictureRejectionReason } from '../../files/worker-messages.ts'
import { isPictureHash, joinPictureHashes, parsePictureHashes } from '../../model/items/picture-hashes.ts'
import { MAX_PICTURES_PER_ITEM } from '../../model/limits.ts'
import type { Db, DbSession } from '../../store/db-session.ts'
import { Rollback } from '../../store/errors.ts'
import type { ListAccess } from '../access.ts'
import {
  type ChangeRequest,
  createChangeRequest,
  failsVersionPrecondition,
  type Precondition,
  toPreconditionDigestInput
} from '../changes/change-log.ts'
import { getChangedItemId } from '../changes/diff.ts'
import { createItemChangeRunner, type ItemNotFound, type StaleItemRejection } from '../changes/item-change.ts'
import { listWriter } from '../changes/list-writer.ts'
import {
  type ChangeApplied,
  type ChangeOutcome,
  type ChangeRejected,
  type RecordedChange,
  toChangeResult
} from '../changes/results.ts'
import { type Item, type LockedList, toItemContent } from '../changes/rows.ts'
import type { ItemRef } from '../ids.ts'
import type { ListStore } from '../store.ts'
import { pairPictureFolder } from './pairing.ts'
import { addPicturesToAccount, type PictureQuotaExceeded } from './quota.ts'

/** The timeout for the database work, which starts after the files are written. */
const DB_TIMEOUT_MS = 8000
/** How many rows are read per query. */
const BATCH_SIZE = 100

/**
 * The reasons why an upload is rejected. `invalidPicture`: the file is not a usable picture. `tooManyPictures`: the item
 * already has the maximum.
 */
type AddPictureRejection =
  | ItemNotFound
  | StaleItemRejection
  | { status: 'invalidPicture'; why: PictureRejectionReason }
  | { status: 'tooManyPictures' }
  | PictureQuotaExceeded

interface AddedPicture {
  /** The id of the item. */
  id: number
  hash: string
  /** False if the item already had this picture. */
  isNew: boolean
}

export type PictureService = ReturnType<typeof createPictureService>

export function createPictureService(store: ListStore, files: FileStore) {
  const { changes, items, pictures } = store
  const changeItem = createItemChangeRunner({ changes })

  /** Sets an item's pictures to those that `getHashes` returns. If it returns undefined, they stay unchanged. */
  const changePictures = <R extends { status: string } = never>(
    db: DbSession,
    changeRequest: ChangeRequest,
    list: ListAccess,
    ref: ItemRef,
    precondition: Precondition,
    getHashes: (tx: Db, list: LockedList, current: string[]) => Promise<string[] | undefined>
  ) =>
    changeItem<R>(db, changeRequest, list, ref, precondition, async (tx, locked, item) => {
      const { id } = item
      const hashes = await getHashes(tx, locked, parsePictureHashes(item.pictures))
      if (!hashes) return { kind: 'picture', detail: { items: [{ id, before: {}, after: {} }] } }
      const updated = joinPictureHashes(hashes)
      await listWriter.update(tx, locked, id, { ...toItemContent(item), pictures: updated })
      return {
        kind: 'picture',
        detail: { items: [{ id, before: { pictures: item.pictures }, after: { pictures: updated } }] }
      }
    })

  return {
    files,

    /**
     * Adds a picture to an item, unless the item already has it. The files are written before any row refers to them;
     * the sweep deletes them if the change fails. A retry is resolved by its idempotency key, and needs neither the
     * item nor the folder if the original request added the picture.
     * @throws FileStoreError if the files could not be written
     */
    async add(
      db: DbSession,
      list: ListAccess,
      ref: ItemRef,
      upload: Uint8Array,
      key?: string,
      precondition: Precondition = {}
    ): Promise<ChangeApplied<AddedPicture> | ChangeRejected | AddPictureRejection> {
      const createRequest = (uploadHash: string) =>
        createChangeRequest(
          list.actorId,
          key,
          'picture',
          list.id,
          ref,
          uploadHash,
          ...toPreconditionDigestInput(precondition)
        )
      const earlier =
        key === undefined
          ? undefined
          : await changes.findEarlierOutcome(db, createRequest(''), () => createRequest(hashFileContent(upload)).digest)
      if (earlier?.status === 'keyReused') return earlier
      const earlierPicture = earlier && findAddedPicture(earlier)
      if (earlier && earlierPicture) return toChangeResult(earlier as ChangeOutcome, () => earlierPicture)
      if (!earlier) {
        const item = await items.find(db, list, ref)
        if (!item) return { status: 'notFound' }
        if (failsVersionPrecondition(precondition, item.version)) return { status: 'stale', item }
      }
      const scaled = await files.scale(upload)
      if (scaled.status === 'rejected') return { status: 'invalidPicture', why: scaled.reason }
      const { picture, thumbnail, width, height, uploadHash } = scaled
      await pairPictureFolder(store, files)
      const [hash, smallHash] = (await files.write([picture, thumbnail])) as [string, string]
      const changeRequest = createRequest(uploadHash)
      const outcome = await changePictures<AddPictureRejection>(
        db.withNewDeadline(DB_TIMEOUT_MS),
        changeRequest,
        list,
        ref,
        precondition,
        async (tx, list, current) => {
          if (current.includes(hash)) return undefined
          if (current.length >= MAX_PICTURES_PER_ITEM)
            throw new Rollback<AddPictureRejection>({ status: 'tooManyPictures' })
          const { ownerId } = list
          if (!(await pictures.touch(tx, ownerId, hash))) {
            const bytes = picture.length + thumbnail.length
            await addPicturesToAccount(tx, [{ hash, smallHash, bytes, width, height }], { ownerId, ...changeRequest })
          }
          return [...current, hash]
        }
      )
      return toChangeResult(
        outcome,
        change => findAddedPicture(change) ?? { id: getChangedItemId(change), hash, isNew: false }
      )
    },

    /**
     * Removes a picture from an item, which can be undone. With `strict`, a picture that the item does not have gives
     * `notFound`, and no change is recorded.
     */
    async remove(
      db: DbSession,
      list: ListAccess,
      ref: ItemRef,
      hash: string,
      key?: string,
      { strict = false, ...precondition }: Precondition & { strict?: boolean } = {}
    ): Promise<ChangeApplied<{ found: boolean }> | ChangeRejected | ItemNotFound | StaleItemRejection> {
      const changeRequest = createChangeRequest(
        list.actorId,
        key,
        'no picture',
        list.id,
        ref,
        hash,
        ...toPreconditionDigestInput(precondition)
      )
      const outcome = await changePictures(db, changeRequest, list, ref, precondition, async (_tx, _list, current) => {
        if (current.includes(hash)) return current.filter(other => other !== hash)
        if (strict) throw new Rollback<ItemNotFound>({ status: 'notFound' })
        return undefined
      })
      return toChangeResult(outcome, ({ detail }) => ({ found: detail.items[0]?.before?.pictures !== undefined }))
    },

    /**
     * Returns the file name of a picture or its thumbnail. Undefined if the picture is unknown or not accessible
     * through this list.
     */
    async findFileName(db: DbSession, list: ListAccess, hash: unknown, isSmall: boolean): Promise<string | undefined> {
      if (!isPictureHash(hash)) return undefined
      const found = await pictures.findForList(db, list, hash)
      return found && (isSmall ? found.smallHash : found.hash)
    },

    /**
     * Yields the pictures that an account owns and sees at full size, one at a time, and skips those whose file is lost.
     * @throws FileStoreError
     */
    async *iterateByAccount(
      db: DbSession,
      accountId: number
    ): AsyncGenerator<{ hash: string; addedAt: number; content: Uint8Array }> {
      let cursor = ''
      while (true) {
        const batch = await pictures.findByAccount(db.withNewDeadline(DB_TIMEOUT_MS), accountId, cursor, BATCH_SIZE)
        for (const { hash, addedAt } of batch) {
          if (!(await pictures.isVisibleToOwner(db.withNewDeadline(DB_TIMEOUT_MS), accountId, hash))) continue
          const content = await files.read(hash)
          if (content) yield { hash, addedAt, content }
        }
        if (batch.length < BATCH_SIZE) return
        cursor = batch.at(-1)?.hash ?? ''
      }
    },

    /**
     * Returns those of these hashes that the account still has. A picture that no item has used for a month is not
     * among them.
     */
    findStoredHashes: async (db: DbSession, accountId: number, hashes: readonly string[]): Promise<Set<string>> =>
      new Set((await pictures.findByHashes(db, accountId, hashes)).map(({ hash }) => hash)),

    /** Returns the hashes of an item's pictures, in the order in which they were added. */
    getHashes: ({ pictures: column }: Pick<Item, 'pictures'>): string[] => parsePictureHashes(column)
  }
}

/** Returns the picture that a change added, or undefined if the item already had it. */
function findAddedPicture(change: RecordedChange): AddedPicture | undefined {
  const hash = parsePictureHashes(change.detail.items[0]?.after?.pictures).at(-1)
  return hash === undefined ? undefined : { id: getChangedItemId(change), hash, isNew: true }
}
