// The first step of an addition: reads what its plan needs, under the list's lock.

import { isPackPrice } from '../../../model/row/cost.ts'
import type { Db } from '../../../store/db.ts'
import { listNamesWithSize } from '../../../text/recipes/sizes.ts'
import type { ListRef } from '../../access.ts'
import { listWriter } from '../../changes/list-writer.ts'
import type { LockedList } from '../../changes/rows.ts'
import { readNamesToResolve } from '../../layout/queries.ts'
import { readPriceBases } from '../../prices/basis-choices.ts'
import { readLastPrices } from '../../prices/last-price-queries.ts'
import { listItemPrices, listPriceSources, type ProductAtShop, toLastPriceKey } from '../../prices/last-prices.ts'
import { getProductKey } from '../../product-key.ts'
import type { ListStore } from '../../store.ts'
import { listFoldedForms } from '../../suggestions/products.ts'
import { findRememberedNames } from '../../suggestions/remembered-names.ts'
import { completeItems, listNamesToLookUp, listNumberedNames } from './complete.ts'
import { type ListProducts, readListWithCount, readListWithNamesakes } from './queries.ts'
import type { Addition, AdditionContext, ListState, NewItem } from './types.ts'

/** A list without a currency has no prices. */
const mayGetLastPrice = (list: LockedList, { source }: Addition, { price }: NewItem): boolean =>
  list.currency !== '' && (price === undefined || source === 'template')

/** Reads a locked list. Its names are read only if an item may be merged with another, or get its price. */
export async function readListProducts(
  tx: Db,
  ref: ListRef,
  addition: Addition,
  { actorId, language }: AdditionContext
): Promise<ListProducts> {
  const { items, ifListed } = addition
  const names = items.flatMap(item => [item.name, ...listNumberedNames(item), ...listNamesWithSize(item)])
  if (ifListed === 'separate') {
    const products = await readListWithCount(tx, ref, names, language)
    if (!items.some(item => mayGetLastPrice(products.list, addition, item))) return products
  }
  // A listed item only ever makes a name unnecessary, so these are all that the addition can need.
  const forms = listFoldedForms(listNamesToLookUp(addition, { listed: [], replaced: [], language }), language)
  return readListWithNamesakes(tx, ref, names, { accountId: actorId, names: forms }, language)
}

export async function readListState(
  store: ListStore,
  tx: Db,
  { list, namesakes = [], corrections, itemCount, rememberedRows }: ListProducts,
  addition: Addition,
  { actorId, language }: AdditionContext
): Promise<ListState> {
  const aisles = [...addition.items.map(({ aisle }) => aisle), ...corrections.values()]
  const aisleNames = await readNamesToResolve(tx, list, aisles)
  const replacedById = await listWriter.findByIds(tx, list, addition.insteadOf ?? [])
  const replaced = [...replacedById.values()]
  const listed = namesakes.filter(({ id }) => !replacedById.has(id))
  const names = listNamesToLookUp(addition, { listed, replaced, language })
  const remembered = await findRememberedNames(store, tx, { actorId, list }, names, rememberedRows)

  // Prices depend on the name and shop that an item ends up with.
  const items = list.currency === '' ? [] : completeItems(addition, { listed, replaced, remembered, language })
  const listedPrices = listItemPrices(listed)
  const toKey = getProductKey(language)
  const toUnitKey = (item: ProductAtShop) => `${toLastPriceKey(item, language)}\n${item.unit}`
  const pricedOnList = new Set(listedPrices.filter(({ price }) => !price.isGuessed).map(toUnitKey))
  const unpriced = items.filter(item => mayGetLastPrice(list, addition, item) && !pricedOnList.has(toUnitKey(item)))
  const allPrices = await readLastPrices(tx, list, unpriced.flatMap(listPriceSources), language)
  const storedPrices = allPrices.filter(({ version }) => version > list.historyStart)
  const inPacks = new Set([...listedPrices, ...storedPrices].filter(({ price }) => isPackPrice(price)).map(toKey))
  const withBasis = items.filter(item => item.isBasisAssumed || inPacks.has(toKey(item)))
  const priceBases = await readPriceBases(tx, list.id, withBasis, language)
  return {
    currency: list.currency,
    itemCount,
    listed,
    replaced,
    corrections,
    aisleNames,
    remembered,
    storedPrices,
    priceBases
  }
}
