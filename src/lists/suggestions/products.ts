// `remembered` has a row for each form of a name, so that each can be completed. This module reads them as one product.

import { toProductKey } from '../../model/aisles/product-key.ts'
import { foldItemName } from '../../model/names/fold.ts'
import { listNameForms } from '../../model/names/forms.ts'
import type { Db } from '../../store/db.ts'
import type { ListStore } from '../store.ts'
import type { SuggestionRow } from './queries.ts'

/** Returns the spellings under which the products of these names may be stored. */
export const listFoldedForms = (names: readonly string[]): string[] => [
  ...new Set(names.map(foldItemName).flatMap(listNameForms))
]

/** Keeps the rows of these names and of the other forms of their products. */
export function filterProductForms(rows: readonly SuggestionRow[], names: readonly string[]): SuggestionRow[] {
  const foldedNames = new Set(names.map(foldItemName))
  const productKeys = new Set(names.map(toProductKey))
  return rows.filter(({ folded, name }) => foldedNames.has(folded) || productKeys.has(toProductKey(name)))
}

/** Returns an account's rows for these names and for the other forms of their products. */
export async function findProductForms(
  { suggestions }: Pick<ListStore, 'suggestions'>,
  db: Db,
  accountId: number,
  names: readonly string[]
): Promise<SuggestionRow[]> {
  return filterProductForms(await suggestions.findByNames(db, accountId, listFoldedForms(names)), names)
}

/** Maps the key of each product to its latest row, with the score of all its rows. */
export function mergeProductForms(rows: readonly SuggestionRow[]): Map<string, SuggestionRow> {
  const products = new Map<string, SuggestionRow>()
  for (const row of rows.toSorted((a, b) => b.boughtAt - a.boughtAt)) {
    const key = toProductKey(row.name)
    const latest = products.get(key)
    products.set(key, latest ? { ...latest, score: latest.score + row.score } : row)
  }
  return products
}
