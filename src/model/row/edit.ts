// What it means for a row's needs when a user changes its amounts or its note.

import {
  type Amounts,
  areSameAmounts,
  findRelated,
  isSameAmount,
  leadWith,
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
 * Returns what the household needs once a row has another total. In a unit that no dish needs, that is the total. In any
 * other, a raise is the household's, and a lower total leaves its need as it was asked for.
 */
function findOwnAmountsFor(row: Row, total: Amounts): Amounts {
  const isNeededByDish = ({ unit }: Amount) => findRelated(sumNeeds(listDishNeeds(row)), unit) !== undefined
  const raise = subtractAmounts(total, getTotal(row))
  const besideDishes = sumAmounts([...getOwnAmounts(row), ...raise].filter(isNeededByDish))
  return leadWith([...total.filter(part => !isNeededByDish(part)), ...besideDishes], total[0])
}

/** Gives a row another total. The dishes keep what they have asked for. */
export function setTotal(row: Row, total: Amounts, isOpen = hasOpenNeed(row)): Row {
  const [amounts, dishes] = [findOwnAmountsFor(row, total), listDishNeeds(row)]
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
 * Sets the amount beside the row's name. Forms and programs write no amount as 1, so a new 1 removes the amount in two
 * cases: when it replaces another unit, such as `2 l`, and when it takes back the steps up from no amount.
 */
export function setQuantity(row: Row, seen: Amount, wanted: Amount): Row {
  if (wanted.thousandths === seen.thousandths && wanted.unit === seen.unit) return row
  const others = getQuantity(row) ? subtractAmounts(getTotal(row), [seen]) : getTotal(row)
  const keepsUnit = areUnitsRelated(seen.unit, wanted.unit)
  const wasOpen = keepsUnit && (hasOpenNeed(row) || findOwnNeed(row)?.wasOpen)
  const takesStepsBack = wasOpen && !findRelated(sumNeeds(listDishNeeds(row)), '')
  if (isOnePiece(wanted) && (!keepsUnit || takesStepsBack)) return setTotal(row, others, true)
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
