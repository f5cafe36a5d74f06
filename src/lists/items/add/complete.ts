// Completes requested items with defaults, known names and usual shops.

import type { Language } from '../../../i18n/languages.ts'
import { toNameKey } from '../../../model/aisles/name-key.ts'
import { withItemFieldDefaults } from '../../../model/items/fields.ts'
import { withRowFacts } from '../../../model/items/new-rows.ts'
import { normalizePrice } from '../../../model/prices/conversion.ts'
import { NO_TIMING } from '../../../model/row/timing.ts'
import { extend } from '../../../shared/extend.ts'
import { groupBy } from '../../../shared/group-by.ts'
import { foldCaseAndAccents } from '../../../shared/text.ts'
import { findKnownNameWithNumber, findParsesWithNumberInName } from '../../../text/amounts/numbered-names.ts'
import { listNamesWithSize } from '../../../text/recipes/sizes.ts'
import type { ItemContent } from '../../changes/diff.ts'
import { getProductKey } from '../../product-key.ts'
import { type Addition, type AdditionContext, isEntered, type ListState, type NewItem } from './types.ts'

type KnownItems = Pick<ListState, 'listed' | 'replaced'> & Pick<AdditionContext, 'language'>

/** Completes an item with the defaults. `at` is the time of the change. */
export const toContent = (item: NewItem, at = 0, language?: Language): ItemContent =>
  withRowFacts(
    normalizePrice({
      uid: item.uid ?? null,
      ...withItemFieldDefaults(item),
      doneAt: item.done ? at : null,
      pictures: item.pictures ?? null,
      ...NO_TIMING,
      urgentAt: item.urgent ? at : null,
      snoozedUntil: item.snoozedUntil ?? null
    }),
    item,
    language
  )

/** Returns the names that an item has if a number belongs to the name: `19 Crimes` is a wine, not 19 of something. */
export const listNumberedNames = ({ written }: NewItem): string[] =>
  written ? findParsesWithNumberInName(written).map(({ name }) => name) : []

const foldNames = (items: readonly { name: string }[]): Set<string> =>
  new Set(items.map(({ name }) => foldCaseAndAccents(name)))

/** Keeps a leading or trailing number in each name that is known with it. */
export function applyKnownNames(items: readonly NewItem[], known: readonly { name: string }[]): NewItem[] {
  const names = foldNames(known)
  const mayBeNumbered = known.some(({ name }) => /\d/.test(name))
  return items.map(item => {
    const numbered = item.written && mayBeNumbered && findKnownNameWithNumber(item.written, item.name, names)
    if (!numbered) return item
    const { name, thousandths, unit } = numbered
    // A price for all of them is one for the amount that the item really has.
    return { ...item, name, thousandths, unit, ...(item.pricePer === item.thousandths && { pricePer: thousandths }) }
  })
}

/** Creates a check whether an item is to get its usual shop. A product that has a row, or a line with a shop, does not. */
function createShopCheck(addition: Addition, { listed, replaced, language }: KnownItems): (item: NewItem) => boolean {
  const { items, shop, viewedShop } = addition
  if (!isEntered(addition) || shop !== undefined || viewedShop !== undefined) return () => false
  const placed = [...listed, ...replaced, ...items.filter(item => item.shop !== '')]
  const toKey = getProductKey(language)
  const products = new Set(placed.map(toKey))
  return item => item.shop === '' && !products.has(toKey(item))
}

/** Returns the names that must be looked up among those that the user has bought. */
export function listNamesToLookUp(addition: Addition, known: KnownItems): string[] {
  const needsShop = createShopCheck(addition, known)
  const listedNames = foldNames([...known.listed, ...known.replaced])
  return addition.items.flatMap(item => {
    const names = [item.name, ...listNumberedNames(item)]
    if (names.length > 1 && !names.some(name => listedNames.has(foldCaseAndAccents(name)))) return names
    return needsShop(item) ? item.name : []
  })
}

function applyListedSizes(addition: Addition, listed: KnownItems['listed']): NewItem[] {
  const products = new Set(listed.flatMap(({ name, doneAt }) => (doneAt === null ? toNameKey(name) : [])))
  return addition.items.map(item => {
    const isFromText = isEntered(addition) || item.written
    const name = isFromText && listNamesWithSize(item).find(sized => products.has(toNameKey(sized)))
    return name ? { ...item, name } : item
  })
}

export function completeItems(addition: Addition, known: KnownItems & Pick<ListState, 'remembered'>): NewItem[] {
  const { listed, replaced, remembered } = known
  const needsShop = createShopCheck(addition, known)
  const toKey = ({ name }: { name: string }) => getProductKey(known.language)({ name })
  const usual = groupBy(remembered, toKey)
  return applyKnownNames(applyListedSizes(addition, listed), [...listed, ...replaced, ...remembered]).map(item => {
    const shop = needsShop(item) ? usual.get(toKey(item))?.[0]?.shop : item.shop || addition.shop
    return extend(item, shop ? { shop } : { shop: '', viewedShop: addition.viewedShop })
  })
}
