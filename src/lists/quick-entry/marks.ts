import { stripInvisible } from '../../shared/text.ts'

/** What other programs put around an item: bullets, boxes, numbers and strokes before it, ticks after it. */

/** `1. leite`, `1) leite`, `(1) leite`, `1 - leite`, `1.leite`, `a) leite`. */
const NUMBERING = /^[([#]?(\d{1,3}|[a-zA-Z](?=[.)]))(?:[.)\]:ºª°]{1,2}| ?[-–—](?=\s))(?:\s+(?=\S)|(?=[^\d\s]))/
/** `-leite`, which alone may be a name. */
const UNSPACED_BULLET = /^(?:[-–—](?=[\p{L}\d])|\*(?=[\p{L}\d][^*]*$))/u
const BULLET_SYMBOL = String.raw`[•‣⁃◦∙§❖➕⚪⚫★☆👉📌🔘\u2190-\u21ff\u25a0-\u25ff\u2726-\u2734\u2460-\u2473\u2776-\u27bf\u2b00-\u2bff\u{1f534}-\u{1f53d}\u{1f7e0}-\u{1f7eb}]`
/** Word's bullets are letters of a font of signs, and some programs paste these letters. */
const BULLET_LETTER = String.raw`[\uf020-\uf0ff]|[oqvüØ](?=\t|\s\s)`
const BULLET = String.raw`(?:[-*+·–—>»](?=\s|$)|${BULLET_SYMBOL}\uFE0F?|\d\uFE0F?\u20E3|${BULLET_LETTER})\s*`
const UNTICKED = String.raw`(?:\[\s*\]|\(\s+\))(?=\s|$)|[☐□▢◻⬜❏❑❒◯○🔲]`
const TICKED = String.raw`(?:\[\s*[xX✓✔☑✅]\uFE0F?\s*\]|\([xX✓✔]\uFE0F?\))(?=\s|$)|[☑☒✅✔✓🗹🗸]`
export const LEADING_CHECKBOX = new RegExp(`^(?:${UNTICKED}|${TICKED})`, 'u')
const LEADING_MARKERS = new RegExp(
  String.raw`^(?:${BULLET}){0,3}(?:(?:${UNTICKED}|(${TICKED}))[\uFE0E\uFE0F]?\s*)?`,
  'u'
)
const CHECK_MARK = String.raw`[☑✅✔✓🗹🗸][\uFE0E\uFE0F]?`
const TRAILING_CHECK_MARK = new RegExp(String.raw`\s${CHECK_MARK}$`, 'u')
export const ONLY_CHECK_MARKS = new RegExp(String.raw`^(?:${CHECK_MARK}\s*)+$`, 'u')
const STRIKETHROUGH = /^~~?([^~]+)~~?$/
const EXPLICIT_CHECKBOX = /^[[(☒]/
/** Strokes between parts of a list, and a number that has its item in the next line, too. */
export const ONLY_LIST_MARKERS = new RegExp(
  String.raw`${LEADING_MARKERS.source}$|^\d{1,3}[.)]$|^[-=_*~–—|:+ ]{3,}$`,
  'u'
)

interface StrippedLine {
  text: string
  done: boolean
  /** It has a tick that some write before each thing to buy, and others before what they have. */
  hasTick: boolean
}

/** Without the ticks at its end. Each is looked for in the last characters alone: a sign of two units, its variant, a space. */
function stripTrailingCheckMarks(content: string): string {
  const [found = ''] = TRAILING_CHECK_MARK.exec(content.slice(-4)) ?? []
  return found === '' ? content : stripTrailingCheckMarks(content.slice(0, -found.length).trimEnd())
}

/** A line without what other programs put before an item, or after one that is ticked off. */
export function stripListMarkers(content: string): StrippedLine {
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

/** Without what makes text bold or slanted in messages and Markdown: `*leite*`, `**2 kg** arroz`. */
export const stripEmphasis = (text: string): string =>
  /[*_`]/.test(text) ? text.replace(EMPHASIS, '$1$3').replace(EMPHASIS, '$1$3') : text

/** Whether a text begins like a line of a numbered list. */
export const looksNumbered = (text: string): boolean => NUMBERING.test(text) || UNSPACED_BULLET.test(text)

/** `3 - leite` may be three of it. */
const PUNCTUATED_NUMBERING = /^[([#]?\w{1,3}[.)]/

/**
 * Lines that count 1, 2, 3 …, or begin again with 1 under another heading. Where they do so with a point or a bracket, others may
 * stand between them: a title, a greeting. Two strokes or stars without a space count as well.
 */
export function isNumberedList(lines: readonly string[]): boolean {
  const numberedLines = lines.filter(line => NUMBERING.test(line))
  if (numberedLines.length === 0) return lines.filter(line => UNSPACED_BULLET.test(line)).length > 1
  const candidates = numberedLines.every(line => PUNCTUATED_NUMBERING.test(line)) ? numberedLines : lines
  let last = 0
  return (
    candidates.length > 1 &&
    candidates.every(line => {
      const [, count = ''] = NUMBERING.exec(line) ?? []
      const number = /^\d/.test(count) ? Number(count) : Number.parseInt(count, 36) - 9
      const follows = number === last + 1 || number === 1
      last = number
      return follows
    })
  )
}

/** A line without the number that counts it. */
export const stripNumbering = (text: string): string => text.replace(NUMBERING, '').replace(UNSPACED_BULLET, '')
