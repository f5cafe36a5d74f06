import { noteLine } from '../../quick-entry/entries.ts'
import { MAX_FAR } from './collector.ts'
import { isTemplateLine } from './template-line.ts'

/** What stands above lines of a text: a list’s name, a shop, or where in a shop to look. */

export interface Heading {
  of: 'list' | 'shop' | 'label'
  text: string
}

const hashed = /^(#{1,6})(?:[ \t]+(\S.*))?$/
/** Mealie writes its labels so where it copies plain text. */
const bracketed = /^\[([^[\]]{2,})\]$/
/** Tandoor's items begin with a space, and a bullet if it is told to. */
const bulleted = /^\s*(?:[-*+•·–—]|\d{1,3}[.)]|[☐☑✓✔])\s|^ \d/
const boxed = /^\s*[-*+] \[[ xX]\] /

/** How other programs say "no label", in the three languages. */
const noLabel = /^(?:no|sem|sin|nenhuma) .*(?:label|categor|etiqueta|marcador|r[óo]tulo)/i
/** A label of another program says where in a shop to look: it is no shop, and stands in the note, where one reads it there. */
export const labelAsNote = (label: string): string => (noLabel.test(label) ? '' : label)

const isEmpty = (line: string | undefined): boolean => line === undefined || line.trim() === ''

/** Strips Markdown from a heading: bold around all of it, and backslash escapes. */
const plain = (text: string): string =>
  (/^\*\*([^*]+)\*\*$/.exec(text)?.[1] ?? text).trim().replace(/\\([!-/:-@[-`{-~])/g, '$1')

/** Escapes a name for a Markdown heading; `plain` reverses it. */
export const asHeading = (text: string): string => text.replace(/\\(?=[!-/:-@[-`{-~])|[*]|#$/g, '\\$&')

/** What an assistant, or a word processor, writes above some lines. */
const bold = /^\*\*([^*]+?):?\*\*:?$/

/** For each line the next one that says something. */
function nextOf(lines: readonly string[]): string[] {
  const next: string[] = []
  let last = ''
  for (let index = lines.length - 1; index >= 0; index -= 1) {
    next[index] = last
    if (!isEmpty(lines[index])) last = lines[index] ?? ''
  }
  return next
}

/**
 * Finds the headings of a text. A `#` heading followed by an empty line names a list, as in our own files. Without that line it is
 * one of Mealie's labels if the text has checkboxes, and otherwise a shop, which is left to `readEntries`.
 * @param isShop whether a heading names a known shop
 */
export function headingsIn(lines: readonly string[], isShop: (name: string) => boolean) {
  const next = nextOf(lines)
  const firsts = lines.flatMap((line, index) => (/^#(?:\s|$)/.test(line) ? index : []))
  const hasBoxes = lines.some(line => boxed.test(line))
  const areLists =
    firsts.some(index => isEmpty(lines[index + 1]) || hashed.test(lines[index + 1] ?? '')) ||
    (firsts.length === 1 && hasBoxes)
  const isMarked = (line: string) =>
    isEmpty(line) || isTemplateLine(line) || [bulleted, noteLine, hashed, bold].some(mark => mark.test(line))
  const isAbove = (index: number) => isEmpty(lines[index - 1]) && bulleted.test(next[index] ?? '')
  // Tandoor puts nothing before its categories but an empty line.
  const areBare =
    lines.some(line => bulleted.test(line)) && lines.every((line, index) => isMarked(line) || isAbove(index))
  const bare = areBare ? lines.flatMap((line, index) => (isMarked(line) ? [] : index)) : []
  const first = lines.findIndex(line => !isEmpty(line))
  // The first line names the list if it is the only unmarked line, or if a bold heading follows it.
  const title = (bare.length === 1 && bare[0] === first) || bold.test(next[first] ?? '') ? first : undefined

  const above = (text: string): Heading => ({ of: isShop(text) ? 'shop' : 'label', text })
  return (index: number): Heading | undefined => {
    const line = lines[index]?.slice(0, MAX_FAR).trimEnd() ?? ''
    const [, marks, text = ''] = hashed.exec(line) ?? []
    if (marks !== undefined) {
      if (areLists) return { of: marks.length === 1 ? 'list' : 'shop', text: plain(text) }
      return hasBoxes ? above(plain(text)) : undefined
    }
    const [, label = bold.exec(line)?.[1]] = bracketed.exec(line) ?? []
    if (label !== undefined && /\p{L}/u.test(label) && next[index]) return above(label)
    if (index === title && !isMarked(line)) return { of: 'list', text: line.replace(/\s*[:：]$/, '') }
    return areBare && !isMarked(line) && !/[:：]$/.test(line) ? above(line) : undefined
  }
}
