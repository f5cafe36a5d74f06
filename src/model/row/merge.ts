// How two rows of one product become one: their needs are put together. docs/list.md has the cases that users see.

import { hasMoreCodePointsThan } from '../../shared/text.ts'
import { findRelated, leadWith, restateAmount, sumAmounts } from '../amounts/sums.ts'
import { ONE_PIECE } from '../amounts/units.ts'
import { MAX_NOTE_LENGTH } from '../limits.ts'
import { keepHouseholdWords } from './dishes.ts'
import { getOwnAmounts, getTotal, hasOpenNeed, isOpenNeed, type Need, type Row, sumNeeds } from './row.ts'

/** The lines of a note by which a dish says that it can do without an ingredient. */
export const OPTIONAL_NOTES: readonly string[] = ['optional', 'opcional', 'facultativo']

/** Appends the lines of the added note that the existing one lacks. Returns undefined if that is too long. */
export function mergeNotes(existing: string, added: string): string | undefined {
  if (existing === '' || added === '' || existing === added) return existing || added
  const lines = new Set(existing.split('\n'))
  const newLines = added.split('\n').filter(line => line === '' || !lines.has(line))
  const newText = newLines.join('\n').trim()
  if (newText === '') return existing
  const merged = `${existing}\n${newText}`
  return hasMoreCodePointsThan(merged, MAX_NOTE_LENGTH) ? undefined : merged
}

/** Returns whether a line of a note is the size of a dish's pieces. */
export const isSizeNote = (line: string): boolean =>
  /^(?:\S+[ -])?(?:small|medium|large|big|jumbo|klein|gro[ßs]|mitt(?:el|ler)|grande|peque|m[eé]di[aoi])\S*$/i.test(line)

/** A dish's `optional` or `small` would seem to hold for the whole row, so it stays only if the other row agrees. */
function dropUnsharedWords({ note, needs }: Row, other: Row): string {
  const others = other.note.split('\n')
  const isUnshared = (line: string) =>
    OPTIONAL_NOTES.includes(line)
      ? !others.some(otherLine => OPTIONAL_NOTES.includes(otherLine))
      : isSizeNote(line) && !others.includes(line) && getTotal(other).length > 0
  const dropped = needs.flatMap(({ words = [] }) => words.filter(isUnshared))
  return note
    .split('\n')
    .filter(line => !dropped.includes(line))
    .join('\n')
}

/** Returns one need for each party. A sum is a new wish, which has neither `wasOpen` nor `whole`. */
function joinNeeds(needs: readonly Need[]): Need[] {
  const byParty = new Map<string, Need>()
  for (const need of needs) {
    const party = JSON.stringify([need.dish?.id, need.dish?.title, isOpenNeed(need)])
    const earlier = byParty.get(party) ?? { amounts: [] }
    const amounts = sumNeeds([earlier, need])
    const words = [...new Set([...(earlier.words ?? []), ...(need.words ?? [])])]
    const joined = {
      dish: need.dish,
      amounts,
      words,
      offered: need.amounts[0] ? undefined : (need.offered ?? earlier.offered)
    }
    byParty.set(party, byParty.has(party) ? { ...joined, restated: restateAmount(amounts[0], [earlier, need]) } : need)
  }
  return [...byParty.values()]
}

/**
 * Returns a row's needs for a merge with another. An amount of the household there replaces its open need here, and a line
 * that it wrote there is no longer a dish's here.
 */
function listRemainingNeeds(row: Row, other: Row): Need[] {
  const isSettled = getOwnAmounts(other).length > 0 && !hasOpenNeed(other)
  const householdLines = keepHouseholdWords(other).split('\n')
  return row.needs
    .filter(need => !(isSettled && isOpenNeed(need)))
    .map(need => ({ ...need, words: need.words?.filter(line => !householdLines.includes(line)) }))
}

/** Puts the needs and notes of two rows together, and leaves the price to the caller. Undefined if the notes are too long. */
export function mergeNeeds(row: Row, added: Row): Row | undefined {
  const note = mergeNotes(dropUnsharedWords(row, added), dropUnsharedWords(added, row))
  if (note === undefined) return undefined
  const needs = joinNeeds([...listRemainingNeeds(row, added), ...listRemainingNeeds(added, row)])
  if (!row.editedTotal && !added.editedTotal) return { needs, note }
  // An addition comes on top of a total that was lowered.
  const total = sumAmounts([...getTotal(row), ...getTotal(added)])
  return { needs, note, editedTotal: getOwnAmounts(row)[0] ? total : leadWith(total, getOwnAmounts(added)[0]) }
}

/** Replaces the needs of a bought row whose product is needed again. Only the household's words outlast a purchase. */
export function renewNeeds(bought: Row, added: Row): Row | undefined {
  const kept = { needs: [], note: keepHouseholdWords(bought) }
  const note = mergeNotes(kept.note, added.note)
  return note === undefined
    ? undefined
    : { needs: listRemainingNeeds(added, kept), editedTotal: added.editedTotal, note }
}

/** Returns a row without its amounts, which the user is asked about. A dish's is remembered for the answer. */
export const withoutAmounts = ({ needs, note }: Row): Row => ({
  needs: needs.flatMap(({ dish, amounts, words }) => (dish ? { dish, amounts: [], words, offered: amounts[0] } : [])),
  note
})

/** Takes an open need for one piece. Only a user's wish for one more does that. */
export const countOpenNeed = (row: Row): Row =>
  hasOpenNeed(row)
    ? {
        ...row,
        needs: joinNeeds(row.needs.map(need => (isOpenNeed(need) ? { amounts: [ONE_PIECE] } : need))),
        editedTotal: row.editedTotal && sumAmounts([ONE_PIECE, ...row.editedTotal])
      }
    : row

/** Turns a dish's `3 tbsp (45 g)` into 45 g, if only that adds up with the other row. The household's amount stays as written. */
export function preferRestated(row: Row, other: Row): Row {
  const [[first], otherTotal] = [getTotal(row), getTotal(other)]
  const restated = restateAmount(first, row.needs)
  const helpsToAddUp =
    first && restated && findRelated(otherTotal, restated.unit) && !findRelated(otherTotal, first.unit)
  // An edited total and a price refer to the unit as it was written.
  if (!helpsToAddUp || row.editedTotal || row.price || row.shelfPrice || findRelated(getOwnAmounts(row), first.unit))
    return row
  const restate = (need: Need): Need => {
    const part = findRelated(need.amounts, first.unit)
    const converted = restateAmount(part, [need]) ?? restateAmount(part, row.needs)
    const amounts = need.amounts.map(amount => (amount === part && converted ? converted : amount))
    return part ? { ...need, amounts: sumAmounts(amounts), restated: undefined } : need
  }
  return { ...row, needs: row.needs.map(restate) }
}
