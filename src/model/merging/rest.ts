// Divides a row into what a shopper saw of it, and what was added since.

import type { Language } from '../../i18n/languages.ts'
import { listIncreases } from '../amounts/further-amounts.ts'
import { subtractRowAmounts } from '../amounts/row-amounts.ts'
import type { Amount } from '../amounts/units.ts'
import type { PriceBasisFinder } from '../prices/pack-price.ts'
import { computeRowTotal } from '../prices/price.ts'
import { applyTotal } from '../prices/row-price.ts'
import { readStatedPrice } from '../prices/stated-price.ts'
import { listRecipeTitles, withRecipeTitles } from '../recipes/marks.ts'
import type { Share } from '../recipes/shares.ts'
import type { MergeableItem } from './field-rules.ts'
import { keepPrice } from './merged-price.ts'
import { formatNeeds, keepWords, readNeeds } from './needs.ts'

const subtractShares = (shares: readonly Share[], earlier: readonly Share[]): Share[] =>
  shares.flatMap(share => {
    const known = earlier.find(({ id, title }) => (id ? id === share.id : title === share.title))
    const { parts } = subtractRowAmounts({ parts: share.amounts }, { parts: known?.amounts ?? [] })
    return known && parts.length === 0 ? [] : { ...share, amounts: parts }
  })

/** Returns what was bought of a ticked row, if these amounts were not. Returns undefined if that is nothing. */
export function subtractRest<I extends MergeableItem>(
  item: I,
  rest: Amount[],
  language: Language,
  findBasis: PriceBasisFinder
): I | undefined {
  const needs = readNeeds(item)
  const total = subtractRowAmounts(needs.total, { parts: rest })
  const bought = (total.parts.length > 0 || needs.isOpenEnded) && formatNeeds({ ...needs, total }, language)
  return bought ? keepPrice(item, { ...item, ...bought }, findBasis) : undefined
}

/** Returns undefined if none of the row's amounts has gone up since `seen`. */
export function splitOffRest<I extends MergeableItem>(
  item: I,
  seen: MergeableItem,
  language: Language,
  findBasis: PriceBasisFinder
): Record<'bought' | 'rest', I> | undefined {
  const [needs, earlier] = [readNeeds(item), readNeeds(seen)]
  const boughtTotal = subtractRowAmounts(needs.total, { parts: listIncreases(seen, item) })
  const restTotal = subtractRowAmounts(needs.total, boughtTotal)
  const shares = subtractShares(needs.shares, earlier.shares)
  const [boughtNeeds, restNeeds] = [
    { ...needs, total: boughtTotal, shares: earlier.shares, words: keepWords(needs, earlier.shares) },
    { ...needs, total: restTotal, shares, words: keepWords(needs, shares), isOpenEnded: false }
  ].map(part => formatNeeds(part, language))
  if (restTotal.parts.length === 0 || !boughtNeeds || !restNeeds) return undefined

  const titles = listRecipeTitles(item.recipes).filter(
    title => shares.some(share => share.title === title) || !listRecipeTitles(seen.recipes).includes(title)
  )
  const recipes = shares.length + titles.length > 0 ? withRecipeTitles('', titles) : ''
  const bought = keepPrice(item, { ...item, ...boughtNeeds, recipes: seen.recipes }, findBasis)
  const rest = keepPrice(item, { ...item, ...restNeeds, recipes }, findBasis)
  // A total that was added up from the prices of both parts is divided as it was formed.
  const [total, seenTotal] = [computeRowTotal(item) ?? 0, computeRowTotal(seen) ?? Infinity]
  return readStatedPrice(item).kind === 'total' && seenTotal < total
    ? { bought: applyTotal(bought, seenTotal), rest: applyTotal(rest, total - seenTotal) }
    : { bought, rest }
}
