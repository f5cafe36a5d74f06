// An item's field `recipes` marks it as an ingredient. It is empty, or the JSON of a `RecipeMark`, whose members must
// never be renamed.

import type { Amount } from '../amounts/units.ts'

interface RecipeMark {
  /** Empty for a recipe without a title, and for the rest of an item that no recipe asked for. */
  titles: string[]
  /** Set if the household listed the product too, with the amount that it first gave. */
  own?: Amount | undefined
  /** Set if no recipe gave an amount. Such an item is stored with the quantity 1, as `1 onion` is. */
  isUncounted?: true | undefined
}

type MarkedItem = Amount & { recipes?: string | undefined }

/** The width of the column. */
const MAX_MARK_LENGTH = 1000

const parseMark = (mark = ''): RecipeMark | undefined => (mark === '' ? undefined : JSON.parse(mark))

/** Drops the oldest titles that do not fit. */
function serializeMark({ titles, own, isUncounted }: RecipeMark): string {
  const text = JSON.stringify({ titles: Array.from(new Set(titles)), own, isUncounted })
  return text.length > MAX_MARK_LENGTH ? serializeMark({ titles: titles.slice(1), own, isUncounted }) : text
}

export const createRecipeMark = (title: string, hasAmount = true): string =>
  serializeMark({ titles: title ? [title] : [], ...(!hasAmount && { isUncounted: true }) })

/** Returns the mark for the rest of a partly bought item. For the regulars, it still counts with its whole amount. */
export const createRestMark = ({ recipes, thousandths, unit }: MarkedItem): string =>
  recipes || serializeMark({ titles: [], own: { thousandths, unit } })

/** Returns whether a recipe gave an item an amount. */
export function isCountedByRecipe(mark: string | undefined): boolean {
  const parsed = parseMark(mark)
  return parsed !== undefined && !parsed.isUncounted
}

export const listRecipeTitles = (mark: string | undefined): string[] => parseMark(mark)?.titles ?? []

export const formatRecipeTitles = (mark: string | undefined): string => listRecipeTitles(mark).join(' · ')

/** Returns whether a mark is for more than these dishes, as that of a row from release 1.3 is. */
export const hasUnknownShare = (mark: string, dishes: readonly { title: string }[]): boolean =>
  dishes.length === 0 || listRecipeTitles(mark).some(title => !dishes.some(dish => dish.title === title))

export const withRecipeTitles = (mark: string, titles: readonly string[]): string =>
  serializeMark({ ...parseMark(mark), titles: titles.filter(Boolean) })

export const findOwnAmount = ({ recipes, thousandths, unit }: MarkedItem): Amount | undefined =>
  recipes ? parseMark(recipes)?.own : { thousandths, unit }

/** False for a row that only recipes have asked for. */
export const isListedByHousehold = (item: MarkedItem): boolean => findOwnAmount(item) !== undefined

/** Returns the mark of a row after a merge. A row that returns from the basket is a new purchase. */
export function mergeRecipeMarks<I extends MarkedItem & { doneAt: number | null }>(existing: I, added: I): string {
  const isNewPurchase = existing.doneAt !== null && added.doneAt === null
  if (isNewPurchase || !(existing.recipes || added.recipes)) return added.recipes ?? ''
  return serializeMark({
    titles: [...listRecipeTitles(existing.recipes), ...listRecipeTitles(added.recipes)],
    own: findOwnAmount(existing) ?? findOwnAmount(added),
    ...(![existing, added].some(({ recipes }) => isCountedByRecipe(recipes)) && { isUncounted: true })
  })
}
