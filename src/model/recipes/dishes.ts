// Finds a kept recipe's dish on the rows of its list, renames it there, and takes it off.

import type { Language } from '../../i18n/languages.ts'
import { coversRowAmounts, findPart, subtractRowAmounts } from '../amounts/row-amounts.ts'
import type { MergeableItem } from '../merging/field-rules.ts'
import { keepPrice } from '../merging/merged-price.ts'
import { formatNeeds, keepWords, readNeeds, sumDishAmounts } from '../merging/needs.ts'
import { PRICE_FOR_EACH } from '../prices/row-price.ts'
import { hasUnknownShare, listRecipeTitles, withRecipeTitles } from './marks.ts'
import { readShares, type Share, serializeShares, sumShares } from './shares.ts'

type MarkedItem = Pick<MergeableItem, 'recipes' | 'shares'>

export interface KeptDish {
  id: string
  title: string
  /** The ids of the list's recipes. A share with any other id, or with none, is known by its title. */
  keptIds: ReadonlySet<string>
}

const isShareOf = ({ id, title, keptIds }: KeptDish, share: Share): boolean =>
  share.id === id || (share.title === title && !keptIds.has(share.id ?? ''))

/** Divides a row's shares. `titles` are those that its mark has for other dishes. */
function splitShares(item: MarkedItem, dish: KeptDish) {
  const shares = readShares(item)
  const [own, others] = [true, false].map(isOwn => shares.filter(share => isShareOf(dish, share) === isOwn)) as [
    Share[],
    Share[]
  ]
  const allTitles = listRecipeTitles(item.recipes)
  const isOwnTitle = (title: string) => title === dish.title || own.some(share => share.title === title)
  const titles = allTitles.filter(title => !isOwnTitle(title) || others.some(share => share.title === title))
  return { own, others, titles, isForDish: own.length > 0 || titles.length < allTitles.length }
}

export const isForDish = (item: MarkedItem, dish: KeptDish): boolean => splitShares(item, dish).isForDish

/** Whether a dish has added something else to a row than to its earlier state. */
export function hasOtherShare(item: MarkedItem, earlier: MarkedItem, dish: KeptDish): boolean {
  const [now, then] = [item, earlier].map(state => sumDishAmounts(splitShares(state, dish).own).parts)
  return JSON.stringify(now) !== JSON.stringify(then)
}

export function renameDish(item: MarkedItem, dish: KeptDish, title: string): MarkedItem {
  const { titles, isForDish } = splitShares(item, dish)
  if (!isForDish) return { recipes: item.recipes, shares: item.shares }
  const renamed = listRecipeTitles(item.recipes).map(other => (titles.includes(other) ? other : title))
  return {
    recipes: withRecipeTitles(item.recipes, [...renamed, title]),
    shares: serializeShares(readShares(item).map(share => (isShareOf(dish, share) ? { ...share, title } : share)))
  }
}

/** Returns a row's mark and shares without any title. The amounts still do not count as the household's. */
export function hideDishes(item: MarkedItem): MarkedItem {
  const shares = readShares(item).map(({ amounts, words }) => ({ title: '', amounts, words }))
  const isKnown = !hasUnknownShare(item.recipes, readShares(item))
  return {
    recipes: item.recipes && withRecipeTitles(item.recipes, []),
    shares: isKnown ? serializeShares(sumShares(shares)) : ''
  }
}

/**
 * Subtracts what a dish added to a row. Returns null if nobody else needs the row, and undefined if it has to stay as it
 * is: its amount was lowered, or it does not know what the dish added.
 */
export function takeOffDish<I extends MergeableItem>(
  item: I,
  dish: KeptDish,
  language: Language
): I | null | undefined {
  const needs = readNeeds(item)
  const { own, others, titles } = splitShares(item, dish)
  const added = sumDishAmounts(own)
  const needed = sumDishAmounts(needs.shares).parts.filter(({ unit }) => findPart(added, unit))
  if (own.length === 0 || !coversRowAmounts(needs.total, { parts: needed })) return undefined
  const total = subtractRowAmounts(needs.total, added)
  const hasOtherDishes = others.length > 0 || titles.length > 0
  if (total.parts.length === 0 && !needs.isOpenEnded) {
    if (needs.isListed) return undefined
    if (!hasOtherDishes) return null
  }
  const stored = formatNeeds({ ...needs, total, shares: others, words: keepWords(needs, others) }, language)
  const recipes = hasOtherDishes ? withRecipeTitles(item.recipes, titles) : ''
  return stored && keepPrice(item, { ...item, ...stored, recipes }, PRICE_FOR_EACH)
}
