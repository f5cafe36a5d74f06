/** Tells lines from possible tables, without the code that reads tables, which browsers do not load. */

import type { Language } from '../i18n/languages.ts'
import { stripBulletsAndCheckboxes } from './markup/bullets-and-checkboxes.ts'
import { parsePastedChatMessage } from './markup/chat-messages.ts'
import { ITEM_NOTE_LINE_REGEX, LINE_BREAK, MAX_QUICK_ENTRY_LINE_LENGTH } from './markup/text-lines.ts'
import { isNameHeader } from './outline/headings.ts'
import { joinIngredientColumns } from './recipes/columns.ts'
import { stripMarkup } from './strip-markup.ts'
import { withVocabulary } from './words/vocabulary.ts'

/** How many lines are sampled to detect a table and to guess its columns. */
export const SAMPLE_ROWS = 60

/** Returns whether a line is a Markdown heading or list item, which is not a table row even if it contains commas. */
export const isMarkdownLine = (line: string): boolean => /^\s*(?:#{1,6}(?: |$)|[-*+>] )/.test(line)

/** Turns `14,- €` into `14,00 €`. Split at its comma, it would end in `- €`, which looks like the title of a price column. */
export const withDigitsForCents = (text: string): string => text.replace(/(\d,)[-–—]{1,2}(?= ?(?:€|eur|chf))/gi, '$100')

const isValue = (cell: string): boolean => /^ *(?:[€$£]?[\d.,]+(?: ?\S{1,3})?|true|false) *$/i.test(cell)

/** Returns the delimiter of a line that is a row even without others like it: `leite⇥2`, `| leite | 2 |`, `leite;2;l`. */
export function findRowDelimiter(line: string): string | undefined {
  if (line.length > MAX_QUICK_ENTRY_LINE_LENGTH || !/[\t|;]/.test(line) || ITEM_NOTE_LINE_REGEX.test(line))
    return undefined
  // Word processors put a tab after a bullet or a list number.
  if (/^(?!#+\s+[^\t]*$|\w{1,3}[.)]\t[^\t]*$).*\t/.test(stripBulletsAndCheckboxes(line.trim()).text)) return '\t'
  if (/^\|.*\|$/.test(line.trim())) return '|'
  return ['|', ';'].find(delimiter => {
    const cells = isMarkdownLine(line) ? [] : line.replace(/"[^"]*"/g, '').split(delimiter)
    return cells.length > 2 && cells.some(isValue)
  })
}

/** A sentence has a space after its commas, and neither bare numbers nor only capitalised words between them. */
function mayBeRow(line: string): boolean {
  const cells = withDigitsForCents(line)
    .replace(/(\d),(\d)/g, '$1.$2')
    .split(/[,;|]/)
  if (cells.length < 2 || isMarkdownLine(line.replace(/^# *[,;|]/, ''))) return false
  return (
    cells.slice(1).some(cell => /^\S/.test(cell)) ||
    /[;|]|,,/.test(line) ||
    cells.some(cell => isValue(cell) || isNameHeader(cell)) ||
    cells.every(cell => /^ *\p{Lu}/u.test(cell))
  )
}

/** Returns false if a text is certainly read line by line. */
export function mayBeTable(text: string): boolean {
  const lines = stripMarkup(text)
    .text.trim()
    .split(LINE_BREAK, SAMPLE_ROWS)
    .map(line => line.slice(0, MAX_QUICK_ENTRY_LINE_LENGTH))
  if (parsePastedChatMessage(lines[0] ?? '', lines[1])) return false
  // One line with punctuation among others is a remark: `salt; to taste`.
  const hasRows = lines.filter(line => /[,;|]/.test(line)).length > 1 || lines.some(line => /[,;|]\S/.test(line))
  const isHeader = lines[0]?.split(/[,;]/).some(isNameHeader) === true
  return lines.some(findRowDelimiter) || ((lines.length > 1 || isHeader) && hasRows && lines.some(mayBeRow))
}

/** Like `mayBeTable`, for the add field, where a recipe's two columns are read as lines. */
export const mayBePastedTable = (text: string, language: Language): boolean =>
  mayBeTable(withVocabulary(language, () => joinIngredientColumns(text)))
