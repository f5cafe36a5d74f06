// How pages show a row. Nothing here is stored, exported or sent to a program.

import type { Language } from '../../i18n/languages.ts'
import { formatQuantityLabel, inflectUnit, parseQuantityToThousandths, QUANTITY_SCALE } from '../amounts/quantity.ts'
import type { Amount } from '../amounts/units.ts'
import type { Need } from './row.ts'
import { listDishTitles, parseStoredNeeds } from './stored-needs.ts'

/** Rounds up a row's pieces if its dishes need a part of one, because shops sell whole onions. */
export function roundUpPieces({ thousandths, unit }: Amount, needs: readonly Need[] = []): number {
  let pieces = 0
  for (const { dish, amounts } of needs)
    for (const amount of amounts) if (dish && amount.unit === '') pieces += amount.thousandths
  return unit === '' && pieces % QUANTITY_SCALE ? Math.ceil(thousandths / QUANTITY_SCALE) * QUANTITY_SCALE : thousandths
}

/** Returns an item's quantity as pages show it, in thousandths. */
export const getShownQuantity = (item: Amount & { needs?: string }): number =>
  item.thousandths % QUANTITY_SCALE ? roundUpPieces(item, parseStoredNeeds(item.needs)?.needs) : item.thousandths

type LabelledItem = Amount & { amountFact?: string; needs?: string }

/** Formats a row's quantity without its unit. One piece is shown only if it was rounded up, or is beside further amounts. */
export function formatRowQuantity(item: LabelledItem, language: Language): string {
  const isImplied = item.thousandths === QUANTITY_SCALE && item.unit === ''
  return isImplied && !(item.amountFact === 'stated' && parseStoredNeeds(item.needs)?.total[1])
    ? ''
    : formatQuantityLabel(getShownQuantity(item), item.unit, language)
}

export const formatRowQuantityLabel = (item: LabelledItem, language: Language): string =>
  formatRowQuantity(item, language) + (item.unit && ` ${inflectUnit(item.thousandths, item.unit)}`)

const DECIMAL_IN_AMOUNT_LINE = /^([+≈] )(\d+[.,]\d+)(?= (.+)|$)/gm

/** Returns a note with its amounts, such as `+ 0.25 cup`, written like the row's quantity. */
export const formatRowNote = ({ note, needs }: { note: string; needs?: string }, language: Language): string =>
  note.replace(DECIMAL_IN_AMOUNT_LINE, (text, sign: string, number: string, unit = '') => {
    const thousandths = parseQuantityToThousandths(number)
    const stored = parseStoredNeeds(needs)
    // Without stored needs, nothing says that the line is not a user's words.
    return thousandths && stored && !stored.literal?.some(line => line.startsWith(text))
      ? sign + formatQuantityLabel(roundUpPieces({ thousandths, unit }, stored.needs), unit, language)
      : text
  })

/** Names the recipe that a row is for, or counts them. */
export function formatRowRecipes(
  needs: string,
  t: (key: 'list.js.forRecipes' | 'list.js.forRecipeCount', params: Record<string, string | number>) => string
): string {
  const [title, ...others] = listDishTitles(parseStoredNeeds(needs)?.needs)
  if (others.length > 0) return t('list.js.forRecipeCount', { number: others.length + 1 })
  return title ? t('list.js.forRecipes', { titles: title }) : ''
}
