import { stripInvisible } from '../../shared/text.ts'

/**
 * Strips the list markers that other applications put around an item: bullets, checkboxes, numbering, strikethrough and
 * trailing check marks.
 */

/** Matches numbering such as `1. leite`, `1) leite`, `(1) leite`, `1 - leite`, `1.leite` and `a) leite`. */
const NUMBERING = /^[([#]?(\d{1,3}|[a-zA-Z](?=[.)]))(?:[.)\]:ºª°]{1,2}| ?[-–—](?=\s))(?:\s+(?=\S)|(?=[^\d\s]))/
/** Matches a bullet without a space, as in `-leite`. On a single line it may be part of the name. */
const UNSPACED_BULLET = /^(?:[-–—](?=[\p{L}\d])|\*(?=[\p{L}\d][^*]*$))/u
const BULLET_SYMBOL = String.raw`[•‣⁃◦∙§❖➕⚪⚫★☆👉📌🔘\u2190-\u21ff\u25a0-\u25ff\u2726-\u2734\u2460-\u2473\u2776-\u27bf\u2b00-\u2bff\u{1f534}-\u{1f53d}\u{1f7e0}-\u{1f7eb}]`
/**
 * Regular expression source for Word's bullets. They are letters in a symbol font, and some applications paste those
 * letters.
 */
const BULLET_LETTER = String.raw`[\uf020-\uf0ff]|[oqvüØ](?=\t|\s\s)`
const BULLET = String.raw`(?:[-*+·–—>»](?=\s|$)|${BULLET_SYMBOL}\uFE0F?|\d\uFE0F?\u20E3|${BULLET_LETTER})\s*`
const UNTICKED = String.raw`(?:\[\s*\]|\(\s+\))(?=\s|$)|[☐□▢◻⬜❏❑❒◯○🔲]`
const TICKED = String.raw`(?:\[\s*[xX✓✔☑✅]\uFE0F?\s*\]|\([xX✓✔]\uFE0F?\))(?=\s|$)|[☑☒✅✔✓🗹🗸]`
export const LEADING_CHECKBOX_REGEX = new RegExp(`^(?:${UNTICKED}|${TICKED})`, 'u')
const LEADING_MARKERS = new RegExp(
  String.raw`^(?:${BULLET}){0,3}(?:(?:${UNTICKED}|(${TICKED}))[\uFE0E\uFE0F]?\s*)?`,
  'u'
)
const CHECK_MARK = String.raw`[☑✅✔✓🗹🗸][\uFE0E\uFE0F]?`
const TRAILING_CHECK_MARK = new RegExp(String.raw`\s${CHECK_MARK}$`, 'u')
export const ONLY_CHECK_MARKS_REGEX = new RegExp(String.raw`^(?:${CHECK_MARK}\s*)+$`, 'u')
const STRIKETHROUGH = /^~~?([^~]+)~~?$/
const EXPLICIT_CHECKBOX = /^[[(☒]/
/** Matches a line without an item: only list markers, a horizontal rule, or a number whose item is on the next line. */
export const ONLY_LIST_MARKERS_REGEX = new RegExp(
  String.raw`${LEADING_MARKERS.source}$|^\d{1,3}[.)]$|^[-=_*~–—|:+ ]{3,}$`,
  'u'
)

export interface StrippedLine {
  text: string
  done: boolean
  /** Set if the line has a plain check mark, which some users write as a bullet and others to mean bought. */
  hasTick: boolean
}

/**
 * Strips trailing check marks. Only the last four code units are searched each time: a space, a surrogate pair and a
 * variation selector.
 */
function stripTrailingCheckMarks(content: string): string {
  const [found = ''] = TRAILING_CHECK_MARK.exec(content.slice(-4)) ?? []
  return found === '' ? content : stripTrailingCheckMarks(content.slice(0, -found.length).trimEnd())
}

/**
 * Strips bullets, checkboxes, strikethrough and trailing check marks from a line, and reports whether they mark it as
 * ticked.
 */
export function stripBulletsAndCheckboxes(content: string): StrippedLine {
  const [prefix = '', tick] = LEADING_MARKERS.exec(content) ?? []
  const stripped = stripTrailingCheckMarks(content)
  const hasTrailingCheck = stripped !== content
  const text = stripInvisible(stripped.slice(prefix.length)).trim()
  const [, crossedOut] = STRIKETHROUGH.exec(text) ?? []
  const done = hasTrailingCheck || Boolean(tick ?? crossedOut)
  return {
    text: crossedOut === undefined ? text : stripInvisible(crossedOut).trim(),
    done,
    hasTick: hasTrailingCheck || (tick !== undefined && !EXPLICIT_CHECKBOX.test(tick))
  }
}

const EMPHASIS = /(^|[\s(*_])(\*{1,3}|_{1,3}|`)([^\s*_`](?:[^*_`]*[^\s*_`])?)\2(?=[\s):;,.*_]|$)/g

/** Strips the bold and italic markers of chat messages and Markdown: `*leite*`, `**2 kg** arroz`. */
export const stripMarkdownEmphasis = (text: string): string =>
  /[*_`]/.test(text) ? text.replace(EMPHASIS, '$1$3').replace(EMPHASIS, '$1$3') : text

/** Returns whether a text starts with a list number or an unspaced bullet. */
export const looksLikeNumberedLine = (text: string): boolean => NUMBERING.test(text) || UNSPACED_BULLET.test(text)

/** Matches numbering with a point or bracket. Other forms are ambiguous: `3 - leite` may be a quantity. */
const PUNCTUATED_NUMBERING = /^[([#]?\w{1,3}[.)]/

/**
 * Returns whether lines are numbered 1, 2, 3 …, possibly restarting at 1 under another heading. If the numbers have a
 * point or bracket, unnumbered lines such as a title or greeting may come between them. Two or more unspaced dash or
 * star bullets also qualify.
 */
export function areLinesNumbered(lines: readonly string[]): boolean {
  const numberedLines = lines.filter(line => NUMBERING.test(line))
  if (numberedLines.length === 0) return lines.filter(line => UNSPACED_BULLET.test(line)).length > 1
  const candidates = numberedLines.every(line => PUNCTUATED_NUMBERING.test(line)) ? numberedLines : lines
  const numbers = candidates.map(line => {
    const [, count = ''] = NUMBERING.exec(line) ?? []
    return /^\d/.test(count) ? Number(count) : Number.parseInt(count, 36) - 9
  })
  return numbers.length > 1 && numbers.every((number, index) => number === 1 || number - 1 === numbers[index - 1])
}

/** Strips a line's leading list number or unspaced bullet. */
export const stripLineNumbering = (text: string): string => text.replace(NUMBERING, '').replace(UNSPACED_BULLET, '')
