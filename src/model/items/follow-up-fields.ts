// The follow-up button that adds items: to the listed ones, or in place of those just added.

import { type Amount, areUnitsRelated } from '../amounts/units.ts'
import type { Dish, Row } from '../row/row.ts'

/** The route and the field to which a flash message's follow-up button posts the items that it adds. */
export const FOLLOW_UP_BUTTON_TARGET = { path: 'mais', field: 'linhas' }

/**
 * Parses the value of a follow-up button into the ids to replace and the lines to add. Returns undefined if it is
 * malformed.
 */
export function parseFollowUpButtonValue(value: string): { ids: string[]; text: string } | undefined {
  const [, ids = '', text] = /^([\d,]*):(.+)$/s.exec(value) ?? []
  return text === undefined ? undefined : { ids: ids.split(',').filter(Boolean), text }
}

/** Returns what makes a line an ingredient again, if it is the amount that a recipe's line has left out. */
export function findOfferedDish({ needs }: Row, line: Amount): { dish: Dish | undefined } | undefined {
  const need = needs.find(
    ({ offered }) => offered?.thousandths === line.thousandths && areUnitsRelated(offered.unit, line.unit)
  )
  return need && { dish: need.dish }
}
