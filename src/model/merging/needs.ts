// Who needs how much of a row. The stored amounts are the total, and the household's share is what the dishes leave.

import type { Language } from '../../i18n/languages.ts'
import type { AmountWithNote } from '../amounts/further-amounts.ts'
import {
  addRowAmounts,
  coversRowAmounts,
  formatRowAmounts,
  isQuantityStated,
  NO_AMOUNTS,
  parseRowAmounts,
  type RowAmounts,
  removeAmountLines,
  type StoredAmounts,
  subtractRowAmounts,
  withFirstPart
} from '../amounts/row-amounts.ts'
import { isOnePiece, ONE_PIECE } from '../amounts/units.ts'
import { findOwnAmount, hasUnknownShare, isListedByHousehold } from '../recipes/marks.ts'
import { readShares, type Share, serializeShares, sumShares } from '../recipes/shares.ts'
import { mergeNotes } from './field-rules.ts'

export type NeededItem = StoredAmounts & { shares?: string }
export type StoredNeeds = AmountWithNote & Record<'amountFact' | 'shares', string>

export interface Needs {
  total: RowAmounts
  shares: readonly Share[]
  /** Whether the household put the product on the list itself. */
  isListed: boolean
  /** Set if it has not said how much. That need comes on top of `total`. */
  isOpenEnded: boolean
  /** The note without its amounts. */
  words: string
}

export function readNeeds(item: NeededItem): Needs {
  const total = parseRowAmounts(item)
  const isListed = isListedByHousehold(item)
  const isOpenEnded = !isQuantityStated(item) && (isListed || total.parts.length > 0)
  return { total, shares: readShares(item), isListed, isOpenEnded, words: removeAmountLines(item.note) }
}

/** Returns undefined if the note has no room for the amounts. */
export function formatNeeds(needs: Needs, language: Language): StoredNeeds | undefined {
  const stored = formatRowAmounts(needs.total, needs.words, language, needs.isOpenEnded)
  return stored && { ...stored, shares: serializeShares(needs.shares) }
}

export const sumDishAmounts = (shares: readonly Share[]): RowAmounts =>
  addRowAmounts(...shares.map(({ amounts }) => ({ parts: amounts })))

export const getHouseholdAmounts = ({ total, shares }: Needs): RowAmounts =>
  shares.length === 0 ? total : subtractRowAmounts(total, sumDishAmounts(shares))

export const hasHouseholdAmount = (needs: Needs): boolean =>
  needs.isListed && !needs.isOpenEnded && getHouseholdAmounts(needs).parts.length > 0

/** Returns the lines of the note that stay if only the dishes in `kept` do. */
export function keepWords({ words, shares }: Needs, kept: readonly Share[] = []): string {
  const isOf = (line: string) => (share: Share) => share.words?.includes(line)
  const lines = words.split('\n').filter(line => !shares.some(isOf(line)) || kept.some(isOf(line)))
  return lines.join('\n').trim()
}

/** The lines of a note by which a dish says that it can do without an ingredient. */
export const OPTIONAL_NOTES: readonly string[] = ['optional', 'opcional', 'facultativo']

/** Joins the notes of two needs. A dish's `optional` stays only if it holds for both. Undefined if they do not fit. */
export function mergeWords(a: Pick<Needs, 'words' | 'shares'>, b: Pick<Needs, 'words' | 'shares'>): string | undefined {
  const isOptional = ({ words }: typeof a) => words.split('\n').some(line => OPTIONAL_NOTES.includes(line))
  if (isOptional(a) === isOptional(b)) return mergeNotes(a.words, b.words)
  const withoutOptional = ({ words, shares }: typeof a) => {
    const isOfDish = (line: string) =>
      OPTIONAL_NOTES.includes(line) && shares.some(share => share.words?.includes(line))
    return words
      .split('\n')
      .filter(line => !isOfDish(line))
      .join('\n')
  }
  return mergeNotes(withoutOptional(a), withoutOptional(b))
}

/** Adds up two needs. Only an amount from the household takes the place of its need without one. */
export function addNeeds(a: Needs, b: Needs, words: string): Needs {
  const isOpenEnded = (a.isOpenEnded && !hasHouseholdAmount(b)) || (b.isOpenEnded && !hasHouseholdAmount(a))
  const total = addRowAmounts(a.total, b.total)
  // The household's amount is the row's quantity, so that it gets the price, and is not shown as a dish's.
  const [lead] =
    hasHouseholdAmount(b) && (a.isOpenEnded || getHouseholdAmounts(a).parts.length === 0)
      ? getHouseholdAmounts(b).parts
      : []
  const householdLines = [a, b].flatMap(needs => keepWords(needs).split('\n'))
  return {
    total: lead ? withFirstPart(total, lead.unit) : total,
    shares: sumShares([...a.shares, ...b.shares]).map(share => ({
      ...share,
      words: share.words?.filter(line => !householdLines.includes(line))
    })),
    isListed: a.isListed || b.isListed,
    isOpenEnded,
    words
  }
}

/** Counts a need without an amount as one piece. If the household has none, the piece is that of the first dish. */
export function countAsOne(needs: Needs): Needs {
  const { total, shares, isOpenEnded } = needs
  if (!isOpenEnded && total.parts.length > 0) return needs
  return {
    ...needs,
    total: addRowAmounts({ parts: [ONE_PIECE] }, total),
    shares: shares.map((share, index) => (isOpenEnded || index > 0 ? share : { ...share, amounts: [ONE_PIECE] })),
    isOpenEnded: false
  }
}

/** Returns what the household needed apart from any recipe, or undefined if that is nothing. */
function findHouseholdNeeds(item: NeededItem): Needs | undefined {
  const needs = readNeeds(item)
  if (!item.recipes) return needs
  const { total, shares, isOpenEnded } = needs
  const household = { shares: [], isListed: true, isOpenEnded, words: keepWords(needs) }
  const isKnown = !hasUnknownShare(item.recipes, shares) && coversRowAmounts(total, sumDishAmounts(shares))
  const amounts = getHouseholdAmounts(needs)
  if (isKnown && (isOpenEnded || amounts.parts.length > 0)) return { ...household, total: { parts: amounts.parts } }
  // The mark has the amount that the household first listed.
  const own = findOwnAmount(item)
  if (!own) return undefined
  return { ...household, isOpenEnded: isOnePiece(own), total: isOnePiece(own) ? NO_AMOUNTS : { parts: [own] } }
}

/** Leaves out the items that only recipes asked for, and gives the others the household's share. */
export const omitIngredients = <I extends NeededItem>(items: readonly I[], language: Language = 'en'): I[] =>
  items.flatMap(item => {
    if (!item.recipes) return item
    const needs = findHouseholdNeeds(item)
    return needs ? { ...item, ...formatNeeds(needs, language), recipes: '' } : []
  })
