// What it means for a row's needs when a user changes its amounts or its note.

import {
  type Amounts,
  areSameAmounts,
  findRelated,
  isSameAmount,
  restateAmount,
  subtractAmounts,
  sumAmounts
} from '../amounts/sums.ts'
import { type Amount, areUnitsRelated, isOnePiece } from '../amounts/units.ts'
import {
  getOwnAmounts,
  getQuantity,
  getTotal,
  hasOpenNeed,
  isOpenNeed,
  listDishNeeds,
  type Need,
  type Row,
  sumNeeds,
  withAmounts
} from './row.ts'

/** Returns a row that shows this total, whatever its needs add up to. */
export function withTotal(row: Row, total: Amounts): Row {
  const unedited = { ...row, editedTotal: undefined }
  return areSameAmounts(getTotal(unedited), total) ? unedited : { ...row, editedTotal: total }
}

const findOwnNeed = ({ needs }: Row): Need | undefined => needs.find(need => !need.dish && !isOpenNeed(need))

/**
 * Gives a row another total. Where no dish needs an amount in a related unit, the household's is replaced. Elsewhere, a
 * raise is the household's, and a lower total leaves every need as it was asked for.
 */
export function setTotal(row: Row, total: Amounts, isOpen = hasOpenNeed(row)): Row {
  const dishes = listDishNeeds(row)
  const isShared = ({ unit }: Amount) => findRelated(sumNeeds(dishes), unit) !== undefined
  const raise = subtractAmounts(total, getTotal(row))
  const shared = sumAmounts([...getOwnAmounts(row), ...raise].filter(isShared))
  const inTotal = total.flatMap(part => (isShared(part) ? (findRelated(shared, part.unit) ?? []) : part))
  const amounts = [...inTotal, ...shared.filter(({ unit }) => !findRelated(total, unit))]
  const own = amounts.length > 0 ? [withAmounts(findOwnNeed(row) ?? { amounts }, amounts)] : []
  const open = isOpen || own.length + dishes.length === 0 ? [{ amounts: [] }] : []
  return withTotal({ ...row, needs: [...open, ...own, ...dishes] }, total)
}

/** Replaces one amount of the total, or removes it. What was added to it since the user saw it comes on top. */
export function replaceAmount(row: Row, seen: Amount, wanted: Amount | undefined): Row {
  const total = getTotal(row)
  const current = findRelated(total, seen.unit)
  if (wanted && isSameAmount(wanted, current)) return row
  const replace = (part?: Amount) => [...(wanted ? [wanted] : []), ...(part ? subtractAmounts([part], [seen]) : [])]
  const parts = current ? total.flatMap(part => (part === current ? replace(part) : part)) : [...total, ...replace()]
  return setTotal(row, sumAmounts(parts))
}

/**
 * Sets the amount beside the row's name. Forms and programs write no amount as 1, so a 1 is stated only if it counts down
 * from pieces that were stated.
 */
export function setQuantity(row: Row, seen: Amount, wanted: Amount): Row {
  if (isSameAmount(wanted, seen)) return row
  const isStated = getQuantity(row) !== undefined
  const others = isStated ? subtractAmounts(getTotal(row), [seen]) : getTotal(row)
  const isCountedOn = areUnitsRelated(seen.unit, wanted.unit)
  const wasOpen = isCountedOn && (hasOpenNeed(row) || findOwnNeed(row)?.wasOpen)
  const isForDish = findRelated(sumNeeds(listDishNeeds(row)), '') !== undefined
  if (isOnePiece(wanted) && (!isCountedOn || (wasOpen && !isForDish))) return setTotal(row, others, true)
  const edited = setTotal(row, sumAmounts([wanted, ...others]), false)
  const needs = edited.needs.map(need => (need.dish ? need : { ...need, wasOpen: wasOpen || undefined }))
  return { ...edited, needs }
}

/** Replaces what the household needs in one unit, and keeps what the dishes need. */
export function setOwnAmount(row: Row, wanted: Amount): Row {
  const own = findRelated(getOwnAmounts(row), wanted.unit)
  const others = subtractAmounts(getTotal(row), own ? [own] : [])
  const amounts = [wanted, ...subtractAmounts(getOwnAmounts(row), own ? [own] : [])]
  const needs = [withAmounts(findOwnNeed(row) ?? { amounts }, amounts), ...listDishNeeds(row)]
  return withTotal({ ...row, needs }, sumAmounts([wanted, ...others]))
}

/** Changes or removes the restated amount. Each need that has a part in the row's quantity gets its part of it. */
export function setRestatedAmount(row: Row, restated: Amount | undefined): Row {
  const example = { amounts: getTotal(row), restated }
  return { ...row, needs: row.needs.map(need => ({ ...need, restated: restateAmount(need.amounts[0], [example]) })) }
}

/** Replaces the note. A line that a dish has brought stays that dish's, unless the user has changed it. */
export function setNote(row: Row, note: string): Row {
  const lines = note.split('\n')
  const needs = row.needs.map(need => ({ ...need, words: need.words?.filter(line => lines.includes(line)) }))
  return { ...row, needs, note }
}
