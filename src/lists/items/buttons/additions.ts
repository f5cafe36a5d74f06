// The buttons whose value is an addition. It either adds to listed items, or stands for the items just added.

import { foldCaseAndAccents } from '../../../shared/text.ts'
import type { Db, DbSession } from '../../../store/db-session.ts'
import type { ListAccess } from '../../access.ts'
import type { ChangeDraft } from '../../changes/change-log.ts'
import { diffItemContent, isUnchangedSince } from '../../changes/diff.ts'
import { listWriter } from '../../changes/list-writer.ts'
import { type Item, type LockedList, toItemContent } from '../../changes/rows.ts'
import type { ListStore } from '../../store.ts'
import { createRetryRecognizer, type TypedRequest } from '../add/retries.ts'
import { type AddRejection, addToLockedList } from '../add/service.ts'
import type { Addition, AdditionContext, AdditionReport, NewItem } from '../add/types.ts'
import { type ButtonConflict, type ButtonPress, guardButton, outdatedError } from './guard.ts'
import { addBoughtRows, followListedItems } from './increments.ts'

type ButtonAddition = Addition & Required<Pick<Addition, 'insteadOf'>>

/** *Any shop* is sent as the same item without its shop. Another reading of a line has another name. */
const isWithoutShop = ([line, another]: readonly NewItem[], offered: Item): boolean =>
  line?.shop === '' &&
  !another &&
  offered.shop !== '' &&
  foldCaseAndAccents(line.name) === foldCaseAndAccents(offered.name)

/** The item keeps its id, which other users' open pages and waiting changes refer to. */
async function clearShop(tx: Db, list: LockedList, item: Item, offered: Item): Promise<ChangeDraft<AdditionReport>> {
  if (item.shop !== offered.shop && item.shop !== '') throw outdatedError('shop', item.name)
  const content = { ...toItemContent(item), shop: '' }
  const diff = diffItemContent(item, content)
  if (diff) await listWriter.update(tx, list, item.id, content)
  return {
    kind: 'edit',
    detail: { items: [{ id: item.id, before: {}, after: {}, ...diff }] },
    // This makes suggestions forget the usual shop.
    added: [content],
    report: { completed: [content], rows: [content], currency: list.currency, isShopCleared: true }
  }
}

export function createAdditionButtonOperations(store: ListStore) {
  const { addOnce } = createRetryRecognizer(store)

  /** @throws `Rollback` if a replaced item has changed since it was added */
  async function replace(
    tx: Db,
    list: LockedList,
    addition: ButtonAddition,
    press: ButtonPress,
    context: AdditionContext
  ) {
    const replaced = await listWriter.findByIds(tx, list, addition.insteadOf)
    if (!addition.insteadOf.every(id => replaced.has(id))) throw outdatedError('removed')
    const guard = await guardButton(tx, list, press)
    for (const item of replaced.values()) {
      const offered = guard.toOffered(item)
      if (replaced.size === 1 && isWithoutShop(addition.items, offered)) return clearShop(tx, list, item, offered)
      if (!isUnchangedSince(item, offered)) throw outdatedError('item', item.name)
    }
    return addToLockedList(store, tx, list, addition, context)
  }

  return {
    /** Adds a button's items in place of those in `insteadOf`. If that is empty, it adds their amounts to the listed ones. */
    addFromButton(
      db: DbSession,
      access: ListAccess,
      { items, insteadOf, viewedShop }: Pick<ButtonAddition, 'items' | 'insteadOf' | 'viewedShop'>,
      press: ButtonPress & { typed: TypedRequest }
    ) {
      const { actorId, language, localeCurrency: assumedCurrency } = access
      const addition: ButtonAddition = { items, insteadOf, ifListed: insteadOf.length > 0 ? 'report' : 'addUp' }
      return addOnce<AddRejection | ButtonConflict>(db, access, addition, press, async (tx, list, at) => {
        const context = { actorId, at, language, assumedCurrency }
        if (insteadOf.length > 0) return replace(tx, list, { ...addition, viewedShop }, press, context)
        const { lines, bought } = await followListedItems(tx, list, items, press)
        const change = await addToLockedList(
          store,
          tx,
          list,
          { ...addition, items: lines, renewsBasket: bought.size > 0 },
          context
        )
        const inBasket = await addBoughtRows(tx, list, bought, change.detail.items, language)
        return { ...change, detail: { ...change.detail, items: [...change.detail.items, ...inBasket] } }
      })
    }
  }
}
