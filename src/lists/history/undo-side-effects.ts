// Takes back what undone changes did to a list's last prices, price bases, currency, payments, dish marks, cupboard and usual shops.

import { and, asc, between, desc, eq, isNotNull, isNull, or } from 'drizzle-orm'
import { hasAnyPrice } from '../../model/prices/price.ts'
import type { Db } from '../../store/db.ts'
import { Rollback } from '../../store/errors.ts'
import { changes } from '../../store/tables.ts'
import type { ItemChange } from '../changes/diff.ts'
import { listWriter } from '../changes/list-writer.ts'
import type { LockedList } from '../changes/rows.ts'
import type { LastPriceChange, SideEffects } from '../changes/side-effects.ts'
import { priceBasisQueries } from '../prices/basis-choices.ts'
import { hasLastPrices, revertLastPrices } from '../prices/last-price-queries.ts'
import { writeListCurrency } from '../prices/list-currency.ts'
import { paymentQueries } from '../purchases/payments.ts'
import { cupboardQueries } from '../recipes/cupboard.ts'
import { dishMarkQueries } from '../recipes/dish-marks.ts'
import { revertUsualShops } from '../shops/usual-shops.ts'

/** A range of versions that includes both ends. */
interface UndoneVersions {
  first: number
  last: number
}

/** The batches are small, because clearing a long list can replace all its last prices. */
const BATCH_ROWS = 20

const { listId, version, kind, undoneBy, currencyBefore, sideEffects } = changes

/** Yields the stored side effects, latest first. */
export async function* iterateSideEffects(
  tx: Db,
  list: LockedList,
  { first, last }: UndoneVersions
): AsyncGenerator<SideEffects> {
  for (let end = last; end >= first; ) {
    const rows = await tx
      .select({ version, sideEffects })
      .from(changes)
      .where(and(eq(listId, list.id), between(version, first, end), isNotNull(sideEffects)))
      .orderBy(desc(version))
      .limit(BATCH_ROWS)
    for (const row of rows) yield JSON.parse(row.sideEffects as string)
    end = (rows[BATCH_ROWS - 1]?.version ?? first) - 1
  }
}

/** Returns the currency that the list had before these versions, if an undo among them took it away. */
async function findRemovedCurrency(tx: Db, list: LockedList, { first, last }: UndoneVersions): Promise<string> {
  const [change] = await tx
    .select({ currencyBefore })
    .from(changes)
    .where(and(eq(listId, list.id), between(version, first, last), isNotNull(currencyBefore)))
    .orderBy(asc(version))
    .limit(1)
  return change?.currencyBefore ?? ''
}

/** Returns whether the list's currency came with a price that was undone, and no other price needs it. */
async function isCurrencyUndone(tx: Db, list: LockedList): Promise<boolean> {
  if (await hasLastPrices(tx, list)) return false
  const isOwnersChoice = and(eq(kind, 'currency'), isNull(undoneBy))
  const [latest] = await tx
    .select({ kind, undoneBy })
    .from(changes)
    .where(and(eq(listId, list.id), or(isNotNull(currencyBefore), isOwnersChoice)))
    .orderBy(desc(version))
    .limit(1)
  // A redo stays unmarked when the change that it brought back is undone again.
  if (!latest?.undoneBy && latest?.kind !== 'undo') return false
  return !(await paymentQueries.hasAny(tx, list.id)) && !(await listWriter.findAll(tx, list)).some(hasAnyPrice)
}

/**
 * Returns the list's currency after an undo.
 * @throws `Rollback` if prices return whose currency has left the list, and the list has got another
 */
async function chooseCurrency(
  tx: Db,
  list: LockedList,
  undone: UndoneVersions,
  restoresPrices: boolean
): Promise<string> {
  const removed = await findRemovedCurrency(tx, list, restoresPrices ? { ...undone, last: list.version } : undone)
  // A revert to a version takes back every price since.
  const isRevert = undone.first < undone.last
  if (list.currency === '' || (isRevert && removed !== '') || (await isCurrencyUndone(tx, list))) return removed
  if (restoresPrices && removed !== '' && removed !== list.currency) throw new Rollback({ status: 'overtaken' })
  return list.currency
}

/**
 * Reverts the side effects of changes that are marked as undone, and returns those of the undo.
 * @param items what the undo did to the items
 */
export async function revertSideEffects(
  tx: Db,
  list: LockedList,
  undone: UndoneVersions,
  items: readonly ItemChange[]
): Promise<SideEffects> {
  const priceChanges = new Map<string, LastPriceChange>()
  const basisChanges = []
  const markChanges = []
  const cupboardChanges = []
  const paymentChanges = []
  const shopChanges = []
  for await (const { lastPrices = [], ...effects } of iterateSideEffects(tx, list, undone)) {
    basisChanges.push(...(effects.priceBases ?? []))
    markChanges.push(...(effects.dishMarks ?? []))
    paymentChanges.push(...(effects.payments ?? []))
    shopChanges.push(...(effects.usualShops ?? []))
    cupboardChanges.push(...(effects.cupboard ?? []))
    for (const change of lastPrices)
      priceChanges.set(change.itemKey, { ...(priceChanges.get(change.itemKey) ?? change), before: change.before })
  }
  const lastPrices = await revertLastPrices(tx, list, [...priceChanges.values()])
  const priceBases = await priceBasisQueries.revert(tx, list, basisChanges)
  const dishMarks = await dishMarkQueries.revert(tx, list, markChanges)
  const payments = await paymentQueries.revert(tx, list.id, paymentChanges)
  const cupboard = await cupboardQueries.revert(tx, list, cupboardChanges)
  const usualShops = await revertUsualShops(tx, list, shopChanges)

  const restoresPrices =
    items.some(({ after }) => after && hasAnyPrice(after)) || [...lastPrices, ...payments].some(({ after }) => after)
  const currency = await chooseCurrency(tx, list, undone, restoresPrices)
  return {
    lastPrices,
    priceBases,
    dishMarks,
    cupboard,
    payments,
    usualShops,
    ...(await writeListCurrency(tx, list, currency))
  }
}
