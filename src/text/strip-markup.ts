/** Removes the markup of a pasted or imported note. Every line keeps its number. */

import { extractFrontMatter, stripCodeFences } from './markup/front-matter.ts'
import { convertHtmlToText } from './markup/html-text.ts'
import type { OutlineLine } from './markup/remarks.ts'
import { decodeTextLines, LINE_BREAK } from './markup/text-lines.ts'
import { isNameHeader } from './outline/headings.ts'
import { findOwnLayout } from './outline/own-layouts.ts'

/** An unclosed block matches up to the end, so that the text is searched only once. */
const HIDDEN_HTML = /<!--.*?(?:(-->)|$)|<(head|style|script)[\s>].*?(?:(<\/\2>)|$)|(<!doctype[^<>]*>)/gis
const ADJACENT_BLOCKS = /<\/(?:p|li|div)> *<(?:p|li|div)\b/i
/** A longer text is recognised as ours by its start. */
const MAX_EXAMINED_LINES = 1000

/** Precedes the list's name in the first line of a sent list. Messages outlive releases, so it must not change. */
export const TITLE_MARK = '🛒'
const TITLE_LINE = new RegExp(`^${TITLE_MARK} (.+)(?=\\r?\\n\\s*(?:[-#] |@))`)

/** Returns whether a text is one typed line, a sent list or a Markdown export. */
function isLiteral(text: string): boolean {
  const { lines, longLines } = decodeTextLines(text, MAX_EXAMINED_LINES)
  if (lines.length + longLines.length === 1 && !ADJACENT_BLOCKS.test(text)) return true
  return longLines.length === 0 && findOwnLayout(lines) !== undefined
}

/** Returns whether a text is a workbook, JSON, or CSV with a header, whose values are not HTML. */
function isData(text: string): boolean {
  const cells = /^.{0,200}/.exec(text.trimStart())?.[0]?.split(/[,;\t]/) ?? []
  return /^\n*\f|^\s*(?:\{|\[\s*["{[])/.test(text) || (cells.length > 1 && cells.some(isNameHeader))
}

/** Returns the remaining text, and in `removed` the title of a sent list or of front matter, and whatever else had content. */
export function stripMarkup(source: string): { text: string; removed: OutlineLine[] } {
  const [titleLine, listName] = TITLE_LINE.exec(source) ?? []
  if (titleLine && listName) {
    const { text, removed } = stripMarkup(source.slice(titleLine.length))
    return { text, removed: [{ line: 1, text: listName, kind: 'title' }, ...removed] }
  }
  if (!/[<&]|```|~~~|---|\+\+\+/.test(source) || isLiteral(source)) return { text: source, removed: [] }
  const { text, title, others } = extractFrontMatter(
    stripCodeFences(source.replace(/^\ufeff/, '').replace(/\r\n?/g, '\n'))
  )
  const removed: OutlineLine[] = []
  if (title) removed.push({ line: 1, text: title, kind: 'title' })
  if (others) removed.push({ line: 1, text: others, kind: 'aside' })
  if (isData(text)) return { text, removed }
  let line = 1
  let counted = 0
  const visible = text.replace(HIDDEN_HTML, (block, commentEnd, _name, endTag, doctype, offset: number) => {
    if (!commentEnd && !endTag && !doctype) return block
    line += text.slice(counted, offset).split(LINE_BREAK).length - 1
    counted = offset
    removed.push({ line, text: block, kind: 'aside' })
    return block.replace(/.+/g, '')
  })
  return { text: convertHtmlToText(visible), removed }
}
