import { type PageLine, visitPageLines } from './page-lines.ts'

const INGREDIENTS_HEADING =
  /^(?:ingr[eé]di[eë]n\p{L}*|zutaten|składniki|hozzávalók)(?: ?:| (?:for |para |pour |für |per |voor |\().{0,30})?$/iu
const METHOD_HEADING =
  /^(?:method|(?:cooking )?instru|direction|pr[eé]para[tcçz]|preparo|steps?\b|how to|modo de|elaboraci|confec?ç|zubereitung|bereiding|procedure)/iu
const EQUIPMENT_HEADING =
  /^(?:(?:special |kitchen )?(?:equipment|tools|utensils)(?: needed)?|equipamentos?|utens[ií]lios|ustensiles|(?:küchen)?(?:utensilien|geräte)|zubehör) ?:?$/iu
/** The heading of a part of the recipe, such as "For the sauce" or "Ingredients for the sauce". */
const PART_HEADING = /^(?:ingr\S+ |zutaten )?(?:for|para|pour|für|per|voor) /i
/** A longer line is a paragraph. */
const MAX_LINE_LENGTH = 200
/** A longer section is no list of ingredients. */
const MAX_SECTION_LINES = 1000
const MIN_INGREDIENTS = 3

/** The lines after a heading such as "Ingredients". */
interface Section {
  heading: PageLine
  items: PageLine[]
  otherLines: PageLine[]
}

const isClosingHeading = ({ text }: PageLine): boolean => METHOD_HEADING.test(text) || EQUIPMENT_HEADING.test(text)
/** Whether a line has a word and an amount. In a long line, a number far from the start is more likely a step's. */
export const hasAmount = (text: string): boolean =>
  /\p{L}/u.test(text) && /[\d¼-¾⅐-⅞]/.test(text.length > 60 ? text.slice(0, 20) : text)

function isAfterSection({ heading, items }: Section, line: PageLine): boolean {
  // "Ingredients for 4" names no part.
  if (PART_HEADING.test(line.text) && !/\d/.test(line.text) && line.text.length <= MAX_LINE_LENGTH) return false
  const isNextHeading = (line.headingLevel ?? 7) <= (heading.headingLevel ?? 0)
  const isFirstStep = line.list === 'numbered' && items[0]?.list === 'bulleted'
  const isParagraph = !line.list && line.text.length > MAX_LINE_LENGTH
  return isNextHeading || isFirstStep || isParagraph || isClosingHeading(line) || INGREDIENTS_HEADING.test(line.text)
}

/** Returns a section's ingredients. Without list items, only the heading of the method or equipment shows where they end. */
function readSection({ items, otherLines }: Section, nextLine?: PageLine): string[] | undefined {
  const lines = items.length === 0 && nextLine && isClosingHeading(nextLine) ? otherLines : items
  const texts = lines.map(({ text }) => text)
  // Menus and the labels of products have no amounts.
  const isRecipe = texts.length >= MIN_INGREDIENTS && texts.filter(hasAmount).length >= texts.length / 2
  return isRecipe ? texts : undefined
}

/**
 * Finds the ingredients that a page shows: the first list with amounts under a heading such as "Ingredients".
 * @throws PageTooComplexError
 */
export function findUnmarkedIngredients(html: string): string[] {
  let ingredients: string[] | undefined
  let section: Section | undefined
  visitPageLines(html, line => {
    if (section && !isAfterSection(section, line)) {
      if (line.list) section.items.push(line)
      else if (!line.headingLevel) section.otherLines.push(line)
      if (section.items.length + section.otherLines.length > MAX_SECTION_LINES) section = undefined
      return
    }
    ingredients ??= section && readSection(section, line)
    section = INGREDIENTS_HEADING.test(line.text) ? { heading: line, items: [], otherLines: [] } : undefined
  })
  return ingredients ?? (section && readSection(section)) ?? []
}
