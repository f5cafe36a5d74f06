/** Measuring, cleaning and comparing text. It also runs in browsers, the oldest supported ones included. */

export const MAX_TEXT = 140

/** Characters are counted as people see them in a form: code points, as the databases do. */
export const lengthOf = (text: string): number => [...text].length
/** Counts code points only where the cheaper count of UTF-16 units is over the limit. */
export const isLonger = (text: string, max: number): boolean => text.length > max && lengthOf(text) > max

/** Allowance for spaces and invisible characters, which are removed before a text is measured. */
const MOST_ALONG = 1000
/**
 * Whether a text is too long to be worth cleaning: patterns and normalization may take more than linear time. A character has at most
 * two UTF-16 units.
 */
export const isFarLonger = (text: string, max: number): boolean => text.length > 2 * max + MOST_ALONG

/** Something to see: not only spaces, marks without a letter and invisible formatting. */
export const isVisible = (text: string): boolean => /[^\p{Z}\p{C}\p{M}\p{Default_Ignorable_Code_Point}]/u.test(text)

/** What a line may not hold, as the inside of a character class. */
export const CONTROL = String.raw`\p{Cc}\p{Cs}\u2028\u2029`
const hasControlIn = new RegExp(`[${CONTROL}]`, 'u')
export const hasControl = (text: string): boolean => hasControlIn.test(text)

const directions = /[\u202a-\u202e\u2066-\u2069]/g
/** Removes the bidirectional controls. No name needs them, as each is shown isolated, in the direction of its own letters. */
const withoutTurns = (text: string): string => text.replace(directions, '')

/** Of no width, and part of no word: they say where a line may break. */
const widthless = /[\u200b\u2060-\u2064\ufeff]/g
const MARKS = String.raw`\u00ad\u061c\u180e\u200c-\u200f`
const marksBefore = new RegExp(`(^|\\s)[${MARKS}]+`, 'g')
const someMarks = new RegExp(`(\\p{M}?)([${MARKS}]+)`, 'gu')
/** Removes invisible marks at the end of a word. A joiner after a combining mark stays: words of Malayalam and Sinhala end so. */
const withoutMarksAfter = (text: string): string =>
  text.replace(someMarks, (found: string, sign: string, [first = '']: string, at: number) => {
    if (/\S/.test(text.charAt(at + found.length))) return found
    return sign !== '' && sign !== '\ufe0f' && /[\u200c\u200d]/.test(first) ? sign + first : sign
  })
/**
 * Removes invisible characters that come with pasted text: bidirectional controls and zero widths everywhere, and marks such as U+200D
 * and U+200F only at the edges of words, because some scripts need them inside.
 */
export const withoutUnseen = (text: string): string =>
  isPlain.test(text) ? text : withoutMarksAfter(withoutTurns(text).replace(widthless, '').replace(marksBefore, '$1'))
const isPlain = /^[\n -~\u00c0-\u017f]*$/

/** Removes all bidirectional controls, which older rows may hold, unless they are only the pairs that `isolated` adds. */
const balanced = (text: string): string => {
  let depth = 0
  for (const [mark] of text.matchAll(/[\u2068\u2069]/g)) {
    depth += mark === '\u2068' ? 1 : -1
    if (depth < 0) return withoutTurns(text)
  }
  return depth === 0 && !/[\u202a-\u202e\u2066\u2067]/.test(text) ? text : withoutTurns(text)
}

const rightToLeft = /[\u0590-\u08ff\u200f\ufb1d-\ufdff\ufe70-\ufefc\u{10800}-\u{10fff}\u{1e800}-\u{1efff}]/u
/** Wraps right-to-left text in isolates, so that it does not reorder the sentence around it. */
export const isolated = (text: string): string =>
  rightToLeft.test(text) || text.search(directions) >= 0 ? `\u2068${balanced(text)}\u2069` : text

/**
 * The form in which names are compared: without accents, capitals and invisible characters, with single spaces, and one sign for those
 * that look alike. Marks of other scripts stay, as they make different words. Folding twice changes nothing more.
 */
export function fold(text: string): string {
  // Most names are ASCII, and normalizing would cost ten times as much.
  const folded = isAscii.test(text) ? text.toLowerCase().replace(/`/g, "'") : foldLetters(text)
  return folded.replace(/\s+/g, ' ').trim()
}

const isAscii = /^[ -~]*$/

/** What Unicode takes for other characters, and people write for one another: `ß` and `ss`, `’` and `'`. */
const lookalikes: Readonly<Record<string, string>> = {
  ...{ ß: 'ss', æ: 'ae', œ: 'oe', ø: 'o', ł: 'l', đ: 'd', ð: 'd', þ: 'th', ı: 'i', ς: 'σ' },
  ...Object.fromEntries([...'’‘ʼ′`'].map(sign => [sign, "'"])),
  ...Object.fromEntries([...'“”„'].map(sign => [sign, '"'])),
  ...Object.fromEntries([...'‐–—−'].map(sign => [sign, '-']))
}
const anyLookalike = new RegExp(`[${Object.keys(lookalikes).join('')}]`, 'g')

const foldLetters = (text: string): string =>
  // An accent that stands alone is an apostrophe; taken apart it would be a space.
  bare(bare(text.replace(/´/g, "'").normalize('NFKD')).toLowerCase().normalize('NFKD'))
    .replace(anyLookalike, sign => lookalikes[sign] ?? sign)
    .normalize('NFKC')

const bare = (text: string): string => text.replace(/[\u0300-\u036f\p{Default_Ignorable_Code_Point}]/gu, '')
