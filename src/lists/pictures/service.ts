import type { Files } from '../../files/files.ts'
import { hashOf } from '../../files/folder.ts'
import type { NotTaken } from '../../files/jobs.ts'
import type { Store } from '../../open-store.ts'
import type { Db, DbSession } from '../../store/db-session.ts'
import { CalledOff } from '../../store/errors.ts'
import type { ListAccess } from '../access.ts'
import {
  type Asked,
  askedBy,
  type Done,
  isStale,
  type Made,
  type Outcome,
  type Refused,
  resultOf,
  type Seen,
  versionsOf
} from '../changes/change-log.ts'
import { idIn } from '../changes/diff.ts'
import { contentOf, type Item, listRows, type OpenList } from '../changes/list-writer.ts'
import type { ItemRef } from '../ids.ts'
import { itemChanger, type NotThere, type Stale } from '../items/edit.ts'
import { hashesIn, isHash, joined, MAX_OF_ITEM } from './hashes.ts'
import { addPictures, type NoRoomForPictures } from './quota.ts'

/** The deadline for the database, which begins when the files are written. */
const WRITE_MS = 8000
/** Rows that are read at a time. */
const PART = 100

/** `notTaken`: the upload is no usable picture. `tooManyPictures`: the item has three. */
type NotAdded =
  | NotThere
  | Stale
  | { status: 'notTaken'; why: NotTaken }
  | { status: 'tooManyPictures' }
  | NoRoomForPictures

interface AddedPicture {
  /** The id of the item. */
  id: number
  hash: string
  /** False where the item had this picture already. */
  isNew: boolean
}

export type Pictures = ReturnType<typeof pictureRules>

export function pictureRules({ changes, items, pictures }: Store, files: Files) {
  const toOne = itemChanger({ changes })

  /** Changes the pictures of an item to those that `next` returns. Undefined leaves them as they are. */
  const change = <R extends { status: string } = never>(
    db: DbSession,
    asked: Asked,
    list: ListAccess,
    ref: ItemRef,
    seen: Seen,
    next: (tx: Db, list: OpenList, had: string[]) => Promise<string[] | undefined>
  ) =>
    toOne<R>(db, asked, list, ref, seen, async (tx, open, item) => {
      const { id } = item
      const hashes = await next(tx, open, hashesIn(item.pictures))
      if (!hashes) return { kind: 'picture', detail: { items: [{ id, before: {}, after: {} }] } }
      const now = joined(hashes)
      await listRows.set(tx, open, id, { ...contentOf(item), pictures: now })
      return {
        kind: 'picture',
        detail: { items: [{ id, before: { pictures: item.pictures }, after: { pictures: now } }] }
      }
    })

  return {
    files,

    /**
     * Adds a picture to an item, unless the item has it. The files are written before any row refers to them; the sweep removes
     * them if the change fails. A repeated request is answered by its key, without the item or the folder.
     * @throws FilesError when the files could not be written
     */
    async add(
      db: DbSession,
      list: ListAccess,
      ref: ItemRef,
      sent: Uint8Array,
      key?: string,
      seen: Seen = {}
    ): Promise<Done<AddedPicture> | Refused | NotAdded> {
      const askedFor = (of: string) => askedBy(list.actorId, key, 'picture', list.id, ref, of, ...versionsOf(seen))
      const before =
        key === undefined ? undefined : await changes.earlier(db, askedFor(''), () => askedFor(hashOf(sent)).digest)
      if (before?.status === 'reused') return before
      const known = before && addedIn(before)
      if (before && known) return resultOf(before as Outcome, () => known)
      if (!before) {
        const item = await items.find(db, list, ref)
        if (!item) return { status: 'notThere' }
        if (isStale(seen, item.version)) return { status: 'stale', item }
      }
      const scaled = await files.scale(sent)
      if ('refused' in scaled) return { status: 'notTaken', why: scaled.refused }
      const { picture, small, width, height, of } = scaled
      const [hash, smallHash] = (await files.keep([picture, small])) as [string, string]
      const asked = askedFor(of)
      const outcome = await change<NotAdded>(db.next(WRITE_MS), asked, list, ref, seen, async (tx, list, had) => {
        if (had.includes(hash)) return undefined
        if (had.length >= MAX_OF_ITEM) throw new CalledOff<NotAdded>({ status: 'tooManyPictures' })
        const { ownerId } = list
        if (!(await pictures.touch(tx, ownerId, hash))) {
          const bytes = picture.length + small.length
          await addPictures(tx, [{ hash, smallHash, bytes, width, height }], { ownerId, ...asked })
        }
        return [...had, hash]
      })
      return resultOf(outcome, made => addedIn(made) ?? { id: idIn(made), hash, isNew: false })
    },

    /**
     * Takes a picture off an item, which can be undone. `strict`: where the item has no such picture, that is said, and no change
     * is made.
     */
    async remove(
      db: DbSession,
      list: ListAccess,
      ref: ItemRef,
      hash: string,
      key?: string,
      { strict = false, ...seen }: Seen & { strict?: boolean } = {}
    ): Promise<Done<{ found: boolean }> | Refused | NotThere | Stale> {
      const asked = askedBy(list.actorId, key, 'no picture', list.id, ref, hash, ...versionsOf(seen))
      const outcome = await change(db, asked, list, ref, seen, async (_tx, _list, had) => {
        if (had.includes(hash)) return had.filter(other => other !== hash)
        if (strict) throw new CalledOff<NotThere>({ status: 'notThere' })
        return undefined
      })
      return resultOf(outcome, ({ detail }) => ({ found: detail.items[0]?.before?.pictures !== undefined }))
    },

    /** The name of a picture's file, large or small, for whoever may see the list; undefined for all others. */
    async fileOf(db: DbSession, list: ListAccess, hash: unknown, isSmall: boolean): Promise<string | undefined> {
      if (!isHash(hash)) return undefined
      const found = await pictures.ofList(db, list, hash)
      return found && (isSmall ? found.smallHash : found.hash)
    },

    /**
     * Yields an account's pictures at full size, one at a time, and skips those whose file is lost.
     * @throws FilesError
     */
    async *allOf(
      db: DbSession,
      accountId: number
    ): AsyncGenerator<{ hash: string; addedAt: number; content: Uint8Array }> {
      let place = ''
      while (true) {
        const some = await pictures.ofAccount(db.next(WRITE_MS), accountId, place, PART)
        for (const { hash, addedAt } of some) {
          const content = await files.read(hash)
          if (content) yield { hash, addedAt, content }
        }
        if (some.length < PART) return
        place = some.at(-1)?.hash ?? ''
      }
    },

    /** Those of these hashes that the account still has: one that no item has named for a month is not among them. */
    stored: async (db: DbSession, accountId: number, hashes: readonly string[]): Promise<Set<string>> =>
      new Set((await pictures.some(db, accountId, hashes)).map(({ hash }) => hash)),

    /** Those of an item, in the order in which they were added. */
    hashesOf: ({ pictures: named }: Pick<Item, 'pictures'>): string[] => hashesIn(named)
  }
}

/** What a change added; undefined where the item had it. */
function addedIn(made: Made): AddedPicture | undefined {
  const hash = hashesIn(made.detail.items[0]?.after?.pictures).at(-1)
  return hash === undefined ? undefined : { id: idIn(made), hash, isNew: true }
}
