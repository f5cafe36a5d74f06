/** Measures, cleans and compares text. */

export const MAX_TEXT_FIELD_LENGTH = 140

/** Returns a text's length in code points, which is how the databases count and close to what users see. */
export function countCodePoints(text: string): number {
  let count = 0
  for (let index = 0; index < text.length; count++) index += (text.codePointAt(index) as number) > 0xffff ? 2 : 1
  return count
}

/**
 * Whether a text has more than `max` code points. They are counted only if the cheaper UTF-16 length cannot tell.
 */
export const hasMoreCodePointsThan = (text: string, max: number): boolean =>
  text.length > 2 * max || (text.length > max && countCodePoints(text) > max)

/** Allowance for spaces and invisible characters, which are removed before a text is measured. */
const CLEANUP_ALLOWANCE = 1000
/**
 * Whether a text is too long to be worth cleaning: patterns and normalization may take more than linear time. A character has at most
 * two UTF-16 units.
 */
export const isTextTooLongToClean = (text: string, max: number): boolean => text.length > 2 * max + CLEANUP_ALLOWANCE

/**
 * Matches some text and up to 300 characters that may combine with it: marks, Hangul jamo, half-width voicing marks
 * and Kirat Rai vowels. That is more than a name can hold, even when it is decomposed.
 */
const NORMALIZATION_CHUNK = /.{1,99}[\p{M}\u1160-\u11ff\u3131-\u318e\uff9e-\uffdc\u{16d67}\u{16d68}]{0,300}/gsu
/**
 * Normalises a text of any length in linear time, whereas `String.prototype.normalize` is quadratic in a run of
 * combining characters. The results differ only for a run of more than 300, which is normalised in parts.
 */
export const normalizeText = (text: string, form?: 'NFC' | 'NFD' | 'NFKC' | 'NFKD'): string =>
  text.length <= 300 ? text.normalize(form) : text.replace(NORMALIZATION_CHUNK, chunk => chunk.normalize(form))

/** Whether a text contains more than spaces, marks without a letter and invisible formatting. */
export const hasVisibleCharacters = (text: string): boolean =>
  /[^\p{Z}\p{C}\p{M}\p{Default_Ignorable_Code_Point}]/u.test(text)

/** The characters that a single-line text must not contain, as the inside of a regular expression's character class. */
export const CONTROL_CHARS_REGEX_CLASS = '\\p{Cc}\\p{Cs}\\u2028\\u2029'
const CONTROL_PATTERN = /* @__PURE__ */ new RegExp(`[${CONTROL_CHARS_REGEX_CLASS}]`, 'u')
export const hasControlCharacters = (text: string): boolean => CONTROL_PATTERN.test(text)

const BIDI_CONTROLS = /[\u202a-\u202e\u2066-\u2069]/g
/** Removes the bidirectional controls. No name needs them, as each is shown isolated, in the direction of its own letters. */
const stripBidiControls = (text: string): string => text.replace(BIDI_CONTROLS, '')

/** Zero-width characters that belong to no word and only control line breaking. */
const ZERO_WIDTH = /[\u200b\u2060-\u2064\ufeff]/g
const INVISIBLE_MARKS = '\\u00ad\\u061c\\u180e\\u200c-\\u200f'
const matchMarksAfter = (before: string): RegExp => new RegExp(`(${before})([${INVISIBLE_MARKS}]+)`, 'gu')
const LEADING_MARKS = /* @__PURE__ */ matchMarksAfter('^|\\s')
const MARK_RUNS = /* @__PURE__ */ matchMarksAfter('\\p{M}?')
/**
 * Removes invisible marks at the end of a word. A joiner after a combining mark stays, because Malayalam and Sinhala
 * words end that way.
 */
const stripTrailingMarks = (text: string): string =>
  text.replace(MARK_RUNS, (match: string, combiningMark: string, [first = '']: string, offset: number) => {
    if (/\S/.test(text.charAt(offset + match.length))) return match
    return combiningMark !== '' && combiningMark !== '\ufe0f' && /[\u200c\u200d]/.test(first)
      ? combiningMark + first
      : combiningMark
  })
/**
 * Removes invisible characters that come with pasted text: bidirectional controls and zero widths everywhere, and marks such as U+200D
 * and U+200F only at the edges of words, because some scripts need them inside.
 */
export const stripInvisible = (text: string): string =>
  MAY_BE_INVISIBLE.test(text)
    ? stripTrailingMarks(stripBidiControls(text).replace(ZERO_WIDTH, '').replace(LEADING_MARKS, '$1'))
    : text
/** Includes every character that `stripInvisible` removes. */
const MAY_BE_INVISIBLE = /[\u00ad\u061c\u180e\u200b-\u206f\ufeff]/

/**
 * Removes all bidirectional controls, which older rows may hold, unless they are only the pairs that `isolateBidi`
 * adds.
 */
const stripUnbalancedBidi = (text: string): string => {
  let depth = 0
  for (const [mark] of text.matchAll(/[\u2068\u2069]/g)) {
    depth += mark === '\u2068' ? 1 : -1
    if (depth < 0) return stripBidiControls(text)
  }
  return depth === 0 && !/[\u202a-\u202e\u2066\u2067]/.test(text) ? text : stripBidiControls(text)
}

const RIGHT_TO_LEFT = /[\u0590-\u08ff\u200f\ufb1d-\ufdff\ufe70-\ufefc\u{10800}-\u{10fff}\u{1e800}-\u{1efff}]/u
/** Wraps right-to-left text in isolates, so that it does not reorder the sentence around it. */
export const isolateBidi = (text: string): string =>
  RIGHT_TO_LEFT.test(text) || text.search(BIDI_CONTROLS) >= 0 ? `\u2068${stripUnbalancedBidi(text)}\u2069` : text

/**
 * Normalises a name for comparison: removes accents, case and invisible characters, collapses spaces, and unifies
 * look-alike characters. Marks of other scripts stay, because they distinguish words. Idempotent.
 */
export function foldCaseAndAccents(text: string): string {
  // Most names are ASCII or Latin-1, and normalizing would cost ten times as much.
  if (!NEEDS_MORE_THAN_LOWER_CASE.test(text)) return text.toLowerCase()
  const folded = LATIN_1.test(text) ? text.replace(/[`À-ÿ]/g, foldCharacter).toLowerCase() : foldLetters(text)
  return folded.replace(/\s+/g, ' ').trim()
}

const NEEDS_MORE_THAN_LOWER_CASE = /[^ -_a-~]|^ | $| {2}/
const LATIN_1 = /^[ -~À-ÿ]*$/

const foldedCharacters = new Map<string, string>()

function foldCharacter(character: string): string {
  const folded = foldedCharacters.get(character) ?? foldLetters(character)
  foldedCharacters.set(character, folded)
  return folded
}

/** Characters that Unicode treats as distinct but users write interchangeably: `ß` and `ss`, `’` and `'`. */
const LOOKALIKES: Readonly<Record<string, string>> = {
  ß: 'ss',
  æ: 'ae',
  œ: 'oe',
  ø: 'o',
  ł: 'l',
  đ: 'd',
  ð: 'd',
  þ: 'th',
  ı: 'i',
  ς: 'σ',
  ...Object.fromEntries([...'’‘ʼ′`'].map(character => [character, "'"])),
  ...Object.fromEntries([...'“”„'].map(character => [character, '"'])),
  ...Object.fromEntries([...'‐–—−'].map(character => [character, '-']))
}
const LOOKALIKE_PATTERN = new RegExp(`[${Object.keys(LOOKALIKES).join('')}]`, 'g')

const foldLetters = (text: string): string =>
  // A lone acute accent is meant as an apostrophe; NFKD would turn it into a space.
  normalizeText(
    stripAccents(stripAccents(text.replace(/´/g, "'")).toLowerCase()).replace(
      LOOKALIKE_PATTERN,
      character => LOOKALIKES[character] ?? character
    ),
    'NFKC'
  )

const stripAccents = (text: string): string =>
  normalizeText(text, 'NFKD').replace(/[\u0300-\u036f\p{Default_Ignorable_Code_Point}]/gu, '')

export const getFirstName = (fullName: string): string => fullName.split(' ', 1)[0] as string

/** Cuts a text to at most `max` code points, the last of which is then an ellipsis. */
export const truncate = (text: string, max: number): string =>
  hasMoreCodePointsThan(text, max) ? `${[...text.slice(0, 2 * max)].slice(0, max - 1).join('')}…` : text
