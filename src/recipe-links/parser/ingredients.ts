import { PageTooComplexError } from './html.ts'
import { toPlainLines } from './plain-text.ts'
import { getText, isSchemaNode, listValues, type SchemaNode } from './schema-node.ts'

/** The length of all ingredients with their markup. Cleaning a text takes many times its memory. */
const MAX_HTML_LENGTH = 500_000
const BULLET = /^[-–•·*▢□☐] /
/** Recipe plug-ins put parentheses around a note that has its own: "((optional))". */
const DOUBLED_PARENTHESES = /\((\([^()]*\))\)/g
/** The heading of a part of the recipe, such as "For the sauce:". */
const HEADING = /^[^\d¼-¾⅐-⅞]*:$/

/** The UN/CEFACT codes of the units that recipes use. A code for pieces needs no word. */
const UNITS_BY_CODE = new Map(
  Object.entries({
    MGM: 'mg',
    GRM: 'g',
    KGM: 'kg',
    ONZ: 'oz',
    LBR: 'lb',
    MLT: 'ml',
    CLT: 'cl',
    DLT: 'dl',
    LTR: 'l',
    OZA: 'fl oz',
    OZI: 'fl oz',
    PT: 'pint',
    PTI: 'pint',
    PTL: 'pint',
    QT: 'quart',
    QTI: 'quart',
    QTL: 'quart',
    GLL: 'gallon',
    GLI: 'gallon',
    G21: 'cup',
    G24: 'tbsp',
    G25: 'tsp',
    DZN: 'dozen',
    C62: '',
    H87: '',
    EA: ''
  })
)

/** An unknown code stays, because sites also put plain words there. */
const translateUnitCode = (code: string): string => UNITS_BY_CODE.get(code.trim().toUpperCase()) ?? code

/** Returns the entries of an `ItemList`, or else the value itself. */
const listEntries = (value: unknown): unknown[] =>
  isSchemaNode(value) && 'itemListElement' in value ? listValues(value.itemListElement) : [value]

/** Returns the text of an entry, which may be a `ListItem`, or a `PropertyValue` with an amount. */
function getEntryText(entry: unknown): string {
  const value = isSchemaNode(entry) ? (entry.item ?? entry) : entry
  if (!isSchemaNode(value)) return getText(value)
  return [value.value, value.unitText ?? translateUnitCode(getText(value.unitCode)), value].map(getText).join(' ')
}

const tidyLine = (line: string): string =>
  line.replace(BULLET, '').replace(DOUBLED_PARENTHESES, '$1').replaceAll(' ,', ',')

/**
 * Reads a recipe's ingredients as lines of plain text, without headings. Returns none if an entry has an unknown shape.
 * @throws PageTooComplexError
 */
export function readIngredients(recipe: SchemaNode): string[] {
  // The second step opens the lists of a recipe that has one for each of its parts.
  const entries = listValues(recipe.recipeIngredient ?? recipe.ingredients)
    .flatMap(listEntries)
    .flatMap(listEntries)
    .filter(entry => entry !== null)
  const texts = entries.map(getEntryText)
  if (texts.reduce((sum, text) => sum + text.length, 0) > MAX_HTML_LENGTH) throw new PageTooComplexError()
  if (entries.some((entry, index) => typeof entry === 'object' && texts[index]?.trim() === '')) return []
  return texts
    .flatMap(text => {
      const lines = toPlainLines(text)
      const isWholeList = texts.length === 1 || /<li[\s>]/i.test(text)
      return isWholeList || lines.length === 0 ? lines : lines.join(' ')
    })
    .filter(line => !HEADING.test(line))
    .map(tidyLine)
}
