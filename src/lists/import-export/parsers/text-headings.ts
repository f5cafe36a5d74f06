import { ITEM_NOTE_LINE_REGEX } from '../../quick-entry/entries.ts'
import { MAX_IMPORT_VALUE_LENGTH } from './collector.ts'
import { isTemplateListMarker } from './template-line.ts'

/** Detects headings in imported text. A heading names a list, a shop, or a label (a section within a shop). */

export interface ImportHeading {
  kind: 'list' | 'shop' | 'label'
  text: string
}

const MARKDOWN_HEADING = /^(#{1,6})(?:[ \t]+(\S.*))?$/
/** Matches a label in brackets, as Mealie writes it when it copies a list as plain text. */
const BRACKETED_LABEL = /^\[([^[\]]{2,})\]$/
/**
 * Matches a line that starts with a bullet, list number or checkbox, or with a space and a digit, as Tandoor's items
 * do.
 */
const BULLETED_LINE = /^\s*(?:[-*+•·–—]|\d{1,3}[.)]|[☐☑✓✔])\s|^ \d/
const CHECKBOX_LINE = /^\s*[-*+] \[[ xX]\] /

/** Matches other applications' "no label" placeholders, in all three languages. */
const NO_LABEL = /^(?:no|sem|sin|nenhuma) .*(?:label|categor|etiqueta|marcador|r[óo]tulo)/i
/**
 * Converts another application's label into note text; empty for a "no label" placeholder. A label names a section of a
 * shop, not a shop, so it goes into the note, where the shopper sees it.
 */
export const importedLabelToNote = (label: string): string => (NO_LABEL.test(label) ? '' : label)

const isEmpty = (line: string | undefined): boolean => line === undefined || line.trim() === ''

/** Strips Markdown from a heading: enclosing bold markers and backslash escapes. */
const unescapeHeading = (text: string): string =>
  (/^\*\*([^*]+)\*\*$/.exec(text)?.[1] ?? text).trim().replace(/\\([!-/:-@[-`{-~])/g, '$1')

/** Escapes a name for use in a Markdown heading. `unescapeHeading` reverses it. */
export const escapeMarkdownHeading = (text: string): string => text.replace(/\\(?=[!-/:-@[-`{-~])|[*]|#$/g, '\\$&')

/** Matches a bold line, which AI assistants and word processors use as a heading. */
const BOLD_HEADING = /^\*\*([^*]+?):?\*\*:?$/

/** Returns, for each line, the next non-empty line. */
function findNextNonEmptyLines(lines: readonly string[]): string[] {
  const next: string[] = []
  let last = ''
  for (let index = lines.length - 1; index >= 0; index -= 1) {
    next[index] = last
    if (!isEmpty(lines[index])) last = lines[index] ?? ''
  }
  return next
}

/**
 * Creates a function that returns the heading at a line index, if any. `#` headings name lists if one is followed by an
 * empty line or another heading, as in our own exports, or if a text with checkboxes has only one. In any other text
 * with checkboxes, a heading is a known shop or a Mealie label. Otherwise it is a shop, which is left to
 * `parseQuickEntryText`.
 * @param isShop returns whether a heading names a known shop
 */
export function createImportHeadingDetector(lines: readonly string[], isShop: (name: string) => boolean) {
  const next = findNextNonEmptyLines(lines)
  const topLevelIndexes = lines.flatMap((line, index) => (/^#(?:\s|$)/.test(line) ? index : []))
  const hasCheckboxes = lines.some(line => CHECKBOX_LINE.test(line))
  const headingsNameLists =
    topLevelIndexes.some(index => isEmpty(lines[index + 1]) || MARKDOWN_HEADING.test(lines[index + 1] ?? '')) ||
    (topLevelIndexes.length === 1 && hasCheckboxes)
  const isMarked = (line: string) =>
    isEmpty(line) ||
    isTemplateListMarker(line) ||
    [BULLETED_LINE, ITEM_NOTE_LINE_REGEX, MARKDOWN_HEADING, BOLD_HEADING].some(mark => mark.test(line))
  const isAboveBullets = (index: number) => isEmpty(lines[index - 1]) && BULLETED_LINE.test(next[index] ?? '')
  // Tandoor marks its categories only with a preceding empty line.
  const hasBareHeadings =
    lines.some(line => BULLETED_LINE.test(line)) &&
    lines.every((line, index) => isMarked(line) || isAboveBullets(index))
  const bareIndexes = hasBareHeadings ? lines.flatMap((line, index) => (isMarked(line) ? [] : index)) : []
  const first = lines.findIndex(line => !isEmpty(line))
  // The first line names the list if it is the only unmarked line, or if a bold heading follows it.
  const titleIndex =
    (bareIndexes.length === 1 && bareIndexes[0] === first) || BOLD_HEADING.test(next[first] ?? '') ? first : undefined

  const toShopOrLabel = (text: string): ImportHeading => ({ kind: isShop(text) ? 'shop' : 'label', text })
  return (index: number): ImportHeading | undefined => {
    const line = lines[index]?.slice(0, MAX_IMPORT_VALUE_LENGTH).trimEnd() ?? ''
    const [, marks, text = ''] = MARKDOWN_HEADING.exec(line) ?? []
    if (marks !== undefined) {
      if (headingsNameLists) return { kind: marks.length === 1 ? 'list' : 'shop', text: unescapeHeading(text) }
      return hasCheckboxes ? toShopOrLabel(unescapeHeading(text)) : undefined
    }
    const [, label = BOLD_HEADING.exec(line)?.[1]] = BRACKETED_LABEL.exec(line) ?? []
    if (label !== undefined && /\p{L}/u.test(label) && next[index]) return toShopOrLabel(label)
    if (index === titleIndex && !isMarked(line)) return { kind: 'list', text: line.replace(/\s*[:：]$/, '') }
    return hasBareHeadings && !isMarked(line) && !/[:：]$/.test(line) ? toShopOrLabel(line) : undefined
  }
}
