import { randomBytes } from 'node:crypto'
import { isAisle } from '../../model/aisles/aisle.ts'
import { type AisleNames, getAisleId, getBuiltInAisle } from '../../model/aisles/item-aisle.ts'
import { formatAisle } from '../../model/aisles/labels.ts'
import type { AisleLayout, LayoutChange } from '../../model/layout/layout.ts'
import { listAisleIds } from '../../model/layout/names.ts'
import { foldCaseAndAccents } from '../../shared/text.ts'
import type { Db, DbSession } from '../../store/db-session.ts'
import { Rollback } from '../../store/errors.ts'
import type { ListAccess } from '../access.ts'
import { createChangeRequest } from '../changes/change-log.ts'
import type { ItemChange } from '../changes/diff.ts'
import { listWriter } from '../changes/list-writer.ts'
import { type ChangeApplied, type ChangeRejected, toChangeResult } from '../changes/results.ts'
import type { LockedList } from '../changes/rows.ts'
import type { ItemService } from '../items/service.ts'
import { listAislesInWalkingOrder } from '../shops/sections.ts'
import type { ListStore } from '../store.ts'
import { type LayoutRejection, updateLayout } from './queries.ts'
import { createShopRenamer } from './shop-renaming.ts'

type Rejection = LayoutRejection | { status: 'aisleNotFound' | 'builtInAisle' }

/** `change` is undefined if the layout already was as requested. */
export type LayoutResult = ChangeApplied<{ change: LayoutChange | undefined }> | ChangeRejected | Rejection

export type LayoutService = ReturnType<typeof createLayoutService>

const rejection = (status: Rejection['status']): Rollback => new Rollback({ status })

/** Ids are random, so that one which an item brings from another list names no aisle here. */
export const generateOwnAisleId = (): string => `own-${randomBytes(4).toString('hex')}`

function assertAisleExists(names: AisleNames, id: string): void {
  if (!isAisle(id) && !names.has(id)) throw rejection('aisleNotFound')
}

/** Names an aisle. A built-in one that gets its standard name back is translated for each reader again. */
function setName({ names }: AisleLayout, id: string, name: string, { language = 'en' }: ListAccess): void {
  const hasName = (other: string) =>
    foldCaseAndAccents(formatAisle(other, language, names)) === foldCaseAndAccents(name)
  if (listAisleIds(names).some(other => other !== id && hasName(other))) throw rejection('aisleNameTaken')
  if (name === formatAisle(id, language)) names.delete(id)
  else names.set(id, name)
}

/** Moves the items of a deleted aisle to their built-in ones. */
async function emptyAisle(tx: Db, list: LockedList, id: string): Promise<ItemChange[]> {
  const changes = (await listWriter.findAll(tx, list))
    .filter(({ aisle }) => getAisleId(aisle) === id)
    .map(item => ({ id: item.id, before: { aisle: item.aisle }, after: { aisle: getBuiltInAisle(item.aisle) } }))
  await listWriter.setAisles(tx, list, changes)
  return changes
}

/** Creates the service that changes a list's aisles and shops. Each write is a change of the list, and can be undone. */
export function createLayoutService(store: ListStore, { findListView }: Pick<ItemService, 'findListView'>) {
  const { changes } = store

  async function change(
    db: DbSession,
    list: ListAccess,
    { key, digestParts, deletedId }: { key: string | undefined; digestParts: string[]; deletedId?: string },
    edit: (layout: AisleLayout) => void
  ): Promise<LayoutResult> {
    const request = createChangeRequest(list.actorId, key, 'layout', list.id, ...digestParts)
    const outcome = await changes.applyToList<Rejection>(db, request, list, async (tx, locked) => {
      const layout = await updateLayout(tx, locked, edit)
      return { kind: 'layout', detail: { items: deletedId ? await emptyAisle(tx, locked, deletedId) : [], ...layout } }
    })
    return toChangeResult(outcome, ({ detail }) => ({ change: detail.layout }))
  }

  /** Sets a shop's order, starting from the one that the actor sees. */
  async function reorder(
    db: DbSession,
    list: ListAccess,
    shop: string,
    request: { key: string | undefined; digestParts: string[] },
    arrange: (present: string[], names: AisleNames) => string[]
  ): Promise<LayoutResult> {
    const view = await findListView(db, list)
    if (!view) return { status: 'listNotFound' }
    return change(db, list, request, layout => {
      const aisles = arrange(listAislesInWalkingOrder({ ...view, layout }, shop), layout.names)
      const key = foldCaseAndAccents(shop)
      layout.orders.set(key, { shop: layout.orders.get(key)?.shop ?? shop, aisles, isSet: true })
    })
  }

  return {
    ...createShopRenamer(store),

    add: (db: DbSession, list: ListAccess, name: string, key?: string): Promise<LayoutResult> =>
      change(db, list, { key, digestParts: ['add', name] }, layout =>
        setName(layout, generateOwnAisleId(), name, list)
      ),

    rename: (db: DbSession, list: ListAccess, id: string, name: string, key?: string): Promise<LayoutResult> =>
      change(db, list, { key, digestParts: ['rename', id, name] }, layout => {
        assertAisleExists(layout.names, id)
        setName(layout, id, name, list)
      }),

    remove: (db: DbSession, list: ListAccess, id: string, key?: string): Promise<LayoutResult> =>
      change(db, list, { key, digestParts: ['remove', id], deletedId: id }, ({ names }) => {
        assertAisleExists(names, id)
        if (isAisle(id)) throw rejection('builtInAisle')
        names.delete(id)
      }),

    /** Puts these aisles first, skipping any that were deleted meanwhile. The others follow in their present order. */
    setOrder: (db: DbSession, list: ListAccess, shop: string, ids: string[], key?: string): Promise<LayoutResult> =>
      reorder(db, list, shop, { key, digestParts: ['order', shop, ...ids] }, (present, names) =>
        listAisleIds(names, [...ids, ...present])
      ),

    /** Moves an aisle in front of `before`, or to the end if that is empty. Another user's moves are preserved. */
    move(db: DbSession, list: ListAccess, shop: string, { id, before }: Record<'id' | 'before', string>, key?: string) {
      return reorder(db, list, shop, { key, digestParts: ['move', shop, id, before] }, (present, names) => {
        assertAisleExists(names, id)
        const others = present.filter(other => other !== id)
        const index = before ? others.indexOf(before) : others.length
        if (index < 0) throw rejection('aisleNotFound')
        return others.toSpliced(index, 0, id)
      })
    },

    removeOrder: (db: DbSession, list: ListAccess, shop: string, key?: string): Promise<LayoutResult> =>
      change(db, list, { key, digestParts: ['remove order', shop] }, ({ orders }) => {
        orders.delete(foldCaseAndAccents(shop))
      })
  }
}
