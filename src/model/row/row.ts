// A row of a list says who needs how much of one product. This folder has its rules:
//
//   row.ts      what a row is, and what it adds up to
//   merge.ts    two rows become one
//   edit.ts     a user changes an amount
//   dishes.ts   a dish is renamed, hidden or taken off
//   rest.ts     only a part was bought or deleted
//   cost.ts     what a row costs
//   pricing.ts  which price a row has
//   timing.ts   whether a row is urgent, or can wait
//   labels.ts   how pages show it
//
// columns.ts converts a row from and to what is stored. No rule depends on it.

import { type Amounts, leadWith, restateAmount, sumAmounts } from '../amounts/sums.ts'
import type { Amount } from '../amounts/units.ts'
import { roundUpPieces } from '../amounts/whole-pieces.ts'

// Needs are stored as JSON, so the members of `Dish` and `Need` must never be renamed.

export interface Dish {
  /** Empty for a recipe without a title, and for one from a list that others must not see. */
  title: string
  /** Set if a list keeps the recipe. */
  id?: string | undefined
}

/** What one party has asked for. */
export interface Need {
  /** Undefined for the household. */
  dish?: Dish | undefined
  /** Empty if none was stated, which is neither zero nor one. The household's need is then called open. */
  amounts: Amounts
  /** The first amount in another unit: the 300 g of `2 onions (300 g)`. */
  restated?: Amount | undefined
  /** The lines of the row's note that came with the dish, and leave with it. All others are the household's. */
  words?: readonly string[] | undefined
  /** A dish's amount that was left out as a duplicate, and that a button offers to add. */
  offered?: Amount | undefined
  /** Set if the household has counted up from an open need. Counting down to 1 opens it again. */
  wasOpen?: true | undefined
  /** If 3 of 4 were bought and this is the last one, the 4. A tile offers that next time. */
  whole?: Amount | undefined
}

/** Money, and what it buys. */
export interface Price {
  cents: number
  /**
   * - `rate`: for each piece, or per kg.
   * - `amount`: for an amount that the household stated, as in `500 g ham £6`.
   * - `pack`: for one pack, as in `flour £1.20`. It `buys` one piece, unless it was entered on a recipe's count.
   * - `familyPack`: for a pack that holds the household's whole count, as in `eggs £2.80` and then `12 eggs`.
   * - `sum`: the costs of two merged rows. It counts like a pack, and does not become a last price.
   */
  kind: 'rate' | 'amount' | 'pack' | 'familyPack' | 'sum'
  buys: Amount
  /** Set if nobody has said what the price buys, as in a spreadsheet. */
  isGuessed?: true | undefined
}

export interface Row {
  needs: readonly Need[]
  /** What a user has made of the total, if the needs add up to something else. Only a row with dishes has it. */
  editedTotal?: Amounts | undefined
  /** Users' words. No rule for amounts reads or rewrites them. */
  note: string
  price?: Price | undefined
  /** A price per kg or litre on a row without such a quantity. It becomes the price when the row is stored with one. */
  shelfPrice?: Price | undefined
}

export const isOpenNeed = ({ dish, amounts }: Need): boolean => !dish && amounts.length === 0

export const hasOpenNeed = ({ needs }: Row): boolean => needs.some(isOpenNeed)

export const listOwnNeeds = ({ needs }: Row): Need[] => needs.filter(({ dish }) => !dish)

export const listDishNeeds = ({ needs }: Row): Need[] => needs.filter(({ dish }) => dish)

export const sumNeeds = (needs: readonly Need[]): Amount[] => sumAmounts(needs.flatMap(({ amounts }) => amounts))

/** Returns what the household has asked for itself. */
export const getOwnAmounts = (row: Row): Amount[] => sumNeeds(listOwnNeeds(row))

/** Returns what is to buy, apart from an open need. The household's unit comes first. */
export const getTotal = (row: Row): Amounts => row.editedTotal ?? leadWith(sumNeeds(row.needs), getOwnAmounts(row)[0])

/** Returns the total as pages show it, with whole pieces for its dishes. */
export const getShownTotal = (row: Row): Amounts =>
  getTotal(row).map(amount => ({ ...amount, thousandths: roundUpPieces(amount, row.needs) }))

/** Returns the amount beside the row's name. A row with an open need has none, whatever its dishes need. */
export const getQuantity = (row: Row): Amount | undefined => (hasOpenNeed(row) ? undefined : getTotal(row)[0])

/** Returns the amounts that are shown below the name. */
export const getFurtherAmounts = (row: Row): Amounts => getTotal(row).slice(hasOpenNeed(row) ? 0 : 1)

export const getRestatedAmount = (row: Row): Amount | undefined => restateAmount(getQuantity(row), row.needs)

/** Gives a need other amounts. Its restated amount follows in proportion. */
export const withAmounts = (need: Need, amounts: Amounts): Need => ({
  ...need,
  amounts,
  restated: restateAmount(amounts[0], [need])
})
