// The dishes of a row: finding, renaming and hiding them, and taking one off.

import { limitAmounts } from '../amounts/sums.ts'
import { setTotal, withTotal } from './edit.ts'
import { type Dish, getTotal, listOwnNeeds, type Need, type Row, sumNeeds } from './row.ts'

/** A dish as a list knows it. */
export interface ListedDish extends Dish {
  /** The ids of the list's recipes. A dish with any other id, or with none, is known by its title. */
  keptIds: ReadonlySet<string>
}

export const isNeedOfDish = ({ dish }: Need, { id, title, keptIds }: ListedDish): boolean =>
  dish !== undefined && ((id !== undefined && dish.id === id) || (dish.title === title && !keptIds.has(dish.id ?? '')))

export const isForDish = ({ needs }: Row, dish: ListedDish): boolean => needs.some(need => isNeedOfDish(need, dish))

export const renameDish = (row: Row, dish: ListedDish, title: string): Row => ({
  ...row,
  needs: row.needs.map(need => (isNeedOfDish(need, dish) ? { ...need, dish: { ...need.dish, title } } : need))
})

/** Returns a row without any title. Its amounts still do not count as the household's. */
export const hideDishes = (row: Row): Row => ({
  ...row,
  needs: row.needs.map(need => (need.dish ? { ...need, dish: { title: '' } } : need))
})

/** Returns the note without the lines that only other needs than these have brought. */
export function keepWords({ note, needs }: Row, kept: readonly Need[]): string {
  const hasLine = (line: string) => (need: Need) => need.words?.includes(line)
  const lines = note.split('\n').filter(line => !needs.some(hasLine(line)) || kept.some(hasLine(line)))
  return lines.join('\n').trim()
}

export const keepHouseholdWords = (row: Row): string => keepWords(row, [])

/** Keeps some of a row's needs, and of its total no more than they have asked for. Undefined if there are none. */
export function keepNeeds(row: Row, needs: readonly Need[]): Row | undefined {
  if (needs.length === 0) return undefined
  const kept = { ...row, needs, note: keepWords(row, needs) }
  if (!row.editedTotal) return kept
  const total = limitAmounts(getTotal(row), sumNeeds(needs))
  return needs.some(({ dish }) => dish) ? withTotal(kept, total) : setTotal(kept, total)
}

/** Returns undefined if nobody else needs the row. */
export const takeOffDish = (row: Row, dish: ListedDish): Row | undefined =>
  keepNeeds(
    row,
    row.needs.filter(need => !isNeedOfDish(need, dish))
  )

/** Returns what the household has asked for apart from any dish, which is what it may buy again. */
export function toHouseholdRow(row: Row): Row | undefined {
  const needs = listOwnNeeds(row).map(({ whole, ...need }) => (whole ? { amounts: [whole] } : need))
  return keepNeeds({ ...row, editedTotal: undefined }, needs)
}
