import { withoutUnseen } from '../../shared/text.ts'

/** What other programs put around an item: bullets, boxes, numbers and strokes before it, ticks after it. */

/** `1. leite`, `1) leite`, `(1) leite`, `1 - leite`, `1.leite`, `a) leite`. */
const numbered = /^[([#]?(\d{1,3}|[a-zA-Z](?=[.)]))(?:[.)\]:ºª°]{1,2}| ?[-–—](?=\s))(?:\s+(?=\S)|(?=[^\d\s]))/
/** `-leite`, which alone may be a name. */
const tight = /^(?:[-–—](?=[\p{L}\d])|\*(?=[\p{L}\d][^*]*$))/u
const SIGN = String.raw`[•‣⁃◦∙§❖➕⚪⚫★☆👉📌🔘\u2190-\u21ff\u25a0-\u25ff\u2726-\u2734\u2460-\u2473\u2776-\u27bf\u2b00-\u2bff\u{1f534}-\u{1f53d}\u{1f7e0}-\u{1f7eb}]`
/** Word's bullets are letters of a font of signs, and some programs paste these letters. */
const LETTER = String.raw`[\uf020-\uf0ff]|[oqvüØ](?=\t|\s\s)`
const BULLET = String.raw`(?:[-*+·–—>»](?=\s|$)|${SIGN}\uFE0F?|\d\uFE0F?\u20E3|${LETTER})\s*`
const OPEN = String.raw`(?:\[\s*\]|\(\s+\))(?=\s|$)|[☐□▢◻⬜❏❑❒◯○🔲]`
const TICKED = String.raw`(?:\[\s*[xX✓✔☑✅]\uFE0F?\s*\]|\([xX✓✔]\uFE0F?\))(?=\s|$)|[☑☒✅✔✓🗹🗸]`
export const box = new RegExp(`^(?:${OPEN}|${TICKED})`, 'u')
const marks = new RegExp(String.raw`^(?:${BULLET}){0,3}(?:(?:${OPEN}|(${TICKED}))[\uFE0E\uFE0F]?\s*)?`, 'u')
const TICK_AFTER = String.raw`[☑✅✔✓🗹🗸][\uFE0E\uFE0F]?`
const tickAfter = new RegExp(String.raw`\s${TICK_AFTER}$`, 'u')
export const tickAlone = new RegExp(String.raw`^(?:${TICK_AFTER}\s*)+$`, 'u')
const struck = /^~~?([^~]+)~~?$/
const isState = /^[[(☒]/
/** Strokes between parts of a list, and a number that has its item in the next line, too. */
export const onlyMarks = new RegExp(String.raw`${marks.source}$|^\d{1,3}[.)]$|^[-=_*~–—|:+ ]{3,}$`, 'u')

interface Unmarked {
  text: string
  done: boolean
  /** It has a tick that some write before each thing to buy, and others before what they have. */
  hasTick: boolean
}

/** Without the ticks at its end. Each is looked for in the last characters alone: a sign of two units, its variant, a space. */
function withoutTicksAfter(content: string): string {
  const [found = ''] = tickAfter.exec(content.slice(-4)) ?? []
  return found === '' ? content : withoutTicksAfter(content.slice(0, -found.length).trimEnd())
}

/** A line without what other programs put before an item, or after one that is ticked off. */
export function unmarked(content: string): Unmarked {
  const [before = '', tick] = marks.exec(content) ?? []
  const open = withoutTicksAfter(content)
  const after = open !== content
  const text = withoutUnseen(open.slice(before.length)).trim()
  const [, crossedOut] = struck.exec(text) ?? []
  const done = after || Boolean(tick ?? crossedOut)
  return {
    text: crossedOut === undefined ? text : withoutUnseen(crossedOut).trim(),
    done,
    hasTick: after || (tick !== undefined && !isState.test(tick))
  }
}

const emphasized = /(^|[\s(*_])(\*{1,3}|_{1,3}|`)([^\s*_`](?:[^*_`]*[^\s*_`])?)\2(?=[\s):;,.*_]|$)/g

/** Without what makes text bold or slanted in messages and Markdown: `*leite*`, `**2 kg** arroz`. */
export const withoutEmphasis = (text: string): string =>
  /[*_`]/.test(text) ? text.replace(emphasized, '$1$3').replace(emphasized, '$1$3') : text

/** Whether a text begins like a line of a numbered list. */
export const looksNumbered = (text: string): boolean => numbered.test(text) || tight.test(text)

/** `3 - leite` may be three of it. */
const isPointed = /^[([#]?\w{1,3}[.)]/

/**
 * Lines that count 1, 2, 3 …, or begin again with 1 under another heading. Where they do so with a point or a bracket, others may
 * stand between them: a title, a greeting. Two strokes or stars without a space count as well.
 */
export function areNumbered(lines: readonly string[]): boolean {
  const some = lines.filter(line => numbered.test(line))
  if (some.length === 0) return lines.filter(line => tight.test(line)).length > 1
  const counted = some.every(line => isPointed.test(line)) ? some : lines
  let last = 0
  return (
    counted.length > 1 &&
    counted.every(line => {
      const [, count = ''] = numbered.exec(line) ?? []
      const number = /^\d/.test(count) ? Number(count) : Number.parseInt(count, 36) - 9
      const follows = number === last + 1 || number === 1
      last = number
      return follows
    })
  )
}

/** A line without the number that counts it. */
export const withoutNumber = (text: string): string => text.replace(numbered, '').replace(tight, '')
