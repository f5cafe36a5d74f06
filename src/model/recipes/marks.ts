// An item's field `recipes` marks it as an ingredient. It is empty, or the JSON of a `RecipeMark`, whose members must
// never be renamed.

import type { Amount } from '../amounts/units.ts'

interface RecipeMark {
  /** Empty for a recipe without a title, and for the rest of an item that no recipe asked for. */
  titles: string[]
  /** The amount that a user put on the list apart from any recipe. Only that counts for the regulars. */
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

/** Returns whether a recipe gave an item its quantity of 1. Undefined if a user did, who may have meant no amount. */
export function isCountedByRecipe(mark: string | undefined): boolean | undefined {
  const parsed = parseMark(mark)
  if (parsed && !parsed.isUncounted) return true
  return parsed && !parsed.own ? false : undefined
}

export const listRecipeTitles = (mark: string | undefined): string[] => parseMark(mark)?.titles ?? []

export const formatRecipeTitles = (mark: string | undefined): string => listRecipeTitles(mark).join(' · ')

export function renameRecipeInMark(mark: string, from: string, to: string): string {
  const parsed = parseMark(mark)
  if (!parsed?.titles.includes(from)) return mark
  return serializeMark({ ...parsed, titles: parsed.titles.map(title => (title === from ? to : title)) })
}

const findOwnAmount = ({ recipes, thousandths, unit }: MarkedItem): Amount | undefined =>
  recipes ? parseMark(recipes)?.own : { thousandths, unit }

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

/** Leaves out the items that only recipes asked for, and gives the others their own amounts. */
export const omitIngredients = <I extends MarkedItem>(items: readonly I[]): I[] =>
  items.flatMap(item => {
    const own = findOwnAmount(item)
    return own ? { ...item, ...own } : []
  })
