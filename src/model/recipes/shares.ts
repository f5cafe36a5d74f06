// An item's field `shares` says what each dish added to it. It is empty, or the JSON of an array of `Share`, whose
// members must never be renamed.

import { sumByUnitGroup } from '../amounts/further-amounts.ts'
import type { Amount } from '../amounts/units.ts'
import { listRecipeTitles } from './marks.ts'

export interface Dish {
  /** Empty for a recipe without a title. */
  title: string
  /** Set if the list keeps the recipe. */
  id?: string | undefined
}

export interface Share extends Dish {
  /** Empty for an ingredient such as `salt to taste`. */
  amounts: readonly Amount[]
  /** The lines of the note that the household did not write. */
  words?: readonly string[] | undefined
  /** The amount that was left out as a duplicate, and that a button offers to add. */
  offered?: Amount | undefined
}

/** The width of the column. */
const MAX_SHARES_LENGTH = 2000

/** Returns the shares of the dishes that a row's mark names. Release 1.3 changes only the mark. */
export function readShares({ recipes, shares }: { recipes?: string; shares?: string }): Share[] {
  if (!recipes || !shares) return []
  const titles = listRecipeTitles(recipes)
  return (JSON.parse(shares) as Share[]).filter(({ title }) => title === '' || titles.includes(title))
}

/** Drops the oldest shares that do not fit. Their amounts then count as the household's. */
export function serializeShares(shares: readonly Share[]): string {
  if (shares.length === 0) return ''
  const text = JSON.stringify(
    shares.map(({ title, id, amounts, words, offered }) => ({
      title,
      id,
      amounts,
      words: words?.[0] && words,
      offered
    }))
  )
  return text.length > MAX_SHARES_LENGTH ? serializeShares(shares.slice(1)) : text
}

/** Returns one share for each dish. */
export function sumShares(shares: readonly Share[]): Share[] {
  const sums = new Map<string, Share>()
  for (const share of shares) {
    const key = `${share.id} ${share.title}`
    const { amounts = [], words = [] } = sums.get(key) ?? {}
    sums.set(key, {
      ...share,
      amounts: [...sumByUnitGroup([...amounts, ...share.amounts]).values()],
      words: [...new Set([...words, ...(share.words ?? [])])]
    })
  }
  return [...sums.values()]
}
