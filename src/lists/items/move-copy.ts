import type { Store } from '../../open-store.ts'
import type { Db, DbSession } from '../../store/db-session.ts'
import { CalledOff } from '../../store/errors.ts'
import type { ListAccess, ListId } from '../access.ts'
import { type Asked, askedBy, type Done, type Refused, resultOf } from '../changes/change-log.ts'
import { type ItemContent, missingOf } from '../changes/diff.ts'
import { contentOf, type Item, listRows, type OpenList, withPlace } from '../changes/list-writer.ts'
import type { ItemRef } from '../ids.ts'
import { handOnPictures, type NoRoomForPictures, picturesOf } from '../pictures/quota.ts'
import { type Additions, addAll, additionsIn, makeRoom } from './add.ts'
import { type NoneThere, type Nothing, onceEach, type Strict } from './bulk.ts'

type NotCopied = { status: 'full' | 'sameList' | 'outOfBounds' } | NoRoomForPictures
type NotMoved = { status: 'full' | 'sameList' | 'uidTaken' } | NoRoomForPictures | NoneThere

/** Rules that move or copy items between lists that an account may use. */
export function transferRules({ items, changes, members }: Store) {
  return {
    /**
     * Moves items to another list that the actor may write on. An item whose uid is in use there loses it. With `strict` that is
     * refused, and all of the items are moved or none.
     */
    async move<R extends ItemRef>(
      db: DbSession,
      list: ListAccess,
      refs: readonly R[],
      to: ListId,
      key?: string,
      { strict = false }: Strict = {}
    ): Promise<Done<{ missing: R[]; to: { listId: number; version: number } | undefined }> | Refused | NotMoved> {
      const asked = askedBy(list.actorId, key, 'move', list.id, to, refs.join())
      const there = await members.accessTo(db, list.actorId, to)
      const outcome = await changes.compose<NotMoved>(db, asked, async (tx, write) => {
        const [from, target] = (await listRows.open(tx, [list, there], asked.at)) as [OpenList, OpenList]
        if (from.id === target.id) throw new CalledOff({ status: 'sameList' })
        const found = await chosen(tx, from, refs, strict)
        await makeRoom(tx, target, found.length)
        await handOnPictures(tx, picturesOf(found), from.ownerId, { ownerId: target.ownerId, ...asked })
        const came = await listRows.move(tx, from, target, found)
        if (strict && came.some(({ after }, index) => after?.uid !== found[index]?.uid)) {
          throw new CalledOff<NotMoved>({ status: 'uidTaken' })
        }
        const left = found.map(item => ({ id: item.id, before: contentOf(item), after: null }))
        const pair = { listId: from.id, version: from.version }
        const made = await write(target, { kind: 'move', detail: { items: came, pair } }, 'pair')
        return write(from, {
          kind: 'move',
          detail: { items: left, pair: { listId: made.listId, version: made.version } }
        })
      })
      return resultOf(outcome, ({ detail }) => ({ missing: missingOf(refs, detail), to: detail.pair }))
    },

    /** Copies items to another list, unticked. With `strict`: all of them or none. `nothing`: none of them is there. */
    async copy(
      db: DbSession,
      list: ListAccess,
      refs: readonly ItemRef[],
      to: ListId,
      key?: string,
      { merge = false, strict = false }: Strict & { merge?: boolean } = {}
    ): Promise<Done<Additions> | Refused | NoneThere | NotCopied | Nothing> {
      const asked = askedBy(list.actorId, key, 'copy', list.id, to, refs.join(), String(merge))
      const there = await members.accessTo(db, list.actorId, to)
      return copied(db, asked, list, there, { merge, strict }, (tx, from) => chosen(tx, from, refs, strict))
    },

    /**
     * Copies all items of `from`, often a template, to a list, unticked. `nothing`: `from` is empty. With `strict` that is a change,
     * too: the same request, sent again when `from` has items, then has the same answer.
     */
    async fill(
      db: DbSession,
      list: ListAccess,
      from: ListId,
      key?: string,
      { merge = true, strict = false }: Strict & { merge?: boolean } = {}
    ): Promise<Done<Additions> | Refused | NotCopied | Nothing> {
      const asked = askedBy(list.actorId, key, 'fill', list.id, from, String(merge))
      const source = await members.accessTo(db, list.actorId, from)
      return copied(db, asked, source, list, { merge, strict }, (tx, open) => listRows.all(tx, open))
    }
  }

  /** Finds the items that were asked for, each once. @throws CalledOff with `strict`, when one is missing */
  async function chosen(tx: Db, list: OpenList, refs: readonly ItemRef[], strict: boolean): Promise<Item[]> {
    const found = await listRows.find(tx, list, refs)
    const missing = refs.filter(ref => !found.has(ref))
    if (strict && missing.length > 0) throw new CalledOff<NoneThere>({ status: 'notThere', missing })
    return onceEach(found.values())
  }

  async function copied<R extends { status: string } = never>(
    db: DbSession,
    asked: Asked,
    source: ListAccess,
    target: ListAccess,
    { merge, strict }: { merge: boolean; strict: boolean },
    read: (tx: Db, from: OpenList) => Promise<readonly Item[]>
  ): Promise<Done<Additions> | Refused | NotCopied | Nothing | R> {
    // The list that is copied from does not change, so reading it need not wait for those who write there.
    const from = await items.list(db, source)
    const outcome = await changes.decide<NotCopied | Nothing | R>(db, asked, target, async (tx, list) => {
      if (!from) throw new CalledOff({ status: 'noList' })
      if (list.id === from.id) throw new CalledOff<NotCopied>({ status: 'sameList' })
      const found = await read(tx, withPlace(from))
      if (found.length === 0 && !strict) throw new CalledOff<Nothing>({ status: 'nothing' })
      const contents = found.map(item => ({ ...contentOf(item), uid: null, doneAt: null }))
      const became = await addAll(tx, list, contents, merge)
      const pictures = picturesOf(became.items.map(({ after }) => after))
      await handOnPictures(tx, pictures, from.ownerId, { ownerId: list.ownerId, ...asked })
      const added = became.items.flatMap(({ before, after }) =>
        before === null && after ? [after as ItemContent] : []
      )
      return { kind: 'copy', detail: { ...became, from: from.id }, added }
    })
    return resultOf(outcome, additionsIn)
  }
}
