// `remembered` has a row for each form of a name, so that each can be completed. This module reads them as one product.

import type { Language } from '../../i18n/languages.ts'
import { foldItemName } from '../../model/names/fold.ts'
import { listNameForms } from '../../model/names/forms.ts'
import { extend } from '../../shared/extend.ts'
import type { Db } from '../../store/db.ts'
import { listProductSpellings } from '../../text/items/product-names.ts'
import { getProductKey } from '../product-key.ts'
import type { ListStore } from '../store.ts'
import { groupOffers } from './offers.ts'
import type { SuggestionRow } from './queries.ts'
import type { NameUse } from './uses.ts'

/** Returns the key of a remembered name. It has no unit, because a row holds uses in any. */
export const toRememberedKey = (name: string, language: Language | undefined): string =>
  getProductKey(language)({ name })

/** Returns the spellings under which the products of these names may be stored. */
export const listFoldedForms = (names: readonly string[], language: Language | undefined): string[] => [
  ...new Set(
    names
      .flatMap(name => listProductSpellings(name, language))
      .map(foldItemName)
      .flatMap(listNameForms)
  )
]

/** Keeps the rows of these names and of the other forms of their products. */
export function filterProductForms(
  rows: readonly SuggestionRow[],
  names: readonly string[],
  language: Language | undefined
): SuggestionRow[] {
  const foldedNames = new Set(names.map(foldItemName))
  const keys = new Set(names.map(name => toRememberedKey(name, language)))
  return rows.filter(({ folded, name }) => foldedNames.has(folded) || keys.has(toRememberedKey(name, language)))
}

/** Returns an account's rows for these names and for the other forms of their products. */
export async function findProductForms(
  { suggestions }: Pick<ListStore, 'suggestions'>,
  db: Db,
  accountId: number,
  names: readonly string[],
  language?: Language
): Promise<SuggestionRow[]> {
  return filterProductForms(
    await suggestions.findByNames(db, accountId, listFoldedForms(names, language)),
    names,
    language
  )
}

/** Subtracting or dividing a score must not reorder products whose scores were equal. */
const SCORE_DIGITS = 8

/** A use that an addition and a purchase of another shop's row enclose was on the list at the same time as that row. */
function isAlongside(use: NameUse, all: readonly NameUse[]): boolean {
  const { shop, listId } = all[0] as NameUse
  const isEarlier = (other: NameUse) => other.shop === shop && other.listId === listId && other.boughtAt <= use.boughtAt
  return use.listId === listId && all.some(isEarlier)
}

/** Returns the latest use of each offer, with its part of the rows' scores. */
export function toAccountOffers(
  rows: readonly { uses: readonly NameUse[]; score: number }[],
  language: Language | undefined
): (NameUse & { score: number; isForShop: boolean; uses: readonly NameUse[] })[] {
  const all = rows.flatMap(({ uses, score }) => uses.map(use => extend(use, { score: score / uses.length })))
  return groupOffers(all, language, isAlongside).map(({ uses, isForShop }) =>
    extend(uses[0], {
      score: Number(uses.reduce((sum, { score }) => sum + score, 0).toPrecision(SCORE_DIGITS)),
      isForShop,
      uses
    })
  )
}
