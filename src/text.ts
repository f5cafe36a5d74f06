/** What is known of any text. For web servers and browsers alike, the oldest included. */

export const MAX_TEXT = 140

/** Characters are counted as people see them in a form: code points, as the databases do. */
export const lengthOf = (text: string): number => [...text].length
/** Counts only where that can matter: a text has no more code points than it has units. */
export const isLonger = (text: string, max: number): boolean => text.length > max && lengthOf(text) > max

/** Characters that may come along with a text, around it and unseen. */
const MOST_ALONG = 1000
/**
 * So long that it is refused unread: patterns take longer than its length says, and normalizing does, too. A character has two
 * units at most.
 */
export const isFarLonger = (text: string, max: number): boolean => text.length > 2 * max + MOST_ALONG

/** Something to see: not only spaces, marks without a letter and invisible formatting. */
export const isVisible = (text: string): boolean => /[^\p{Z}\p{C}\p{M}\p{Default_Ignorable_Code_Point}]/u.test(text)

/** What a line may not hold, as the inside of a character class. */
export const CONTROL = String.raw`\p{Cc}\p{Cs}\u2028\u2029`
const hasControlIn = new RegExp(`[${CONTROL}]`, 'u')
export const hasControl = (text: string): boolean => hasControlIn.test(text)

const directions = /[\u202a-\u202e\u2066-\u2069]/g
/**
 * Without the characters that turn the direction of all text after them. No name needs them: each is shown on its own, by
 * its own letters.
 */
const withoutTurns = (text: string): string => text.replace(directions, '')

/** Of no width, and part of no word: they say where a line may break. */
const widthless = /[\u200b\u2060-\u2064\ufeff]/g
const MARKS = String.raw`\u00ad\u061c\u180e\u200c-\u200f`
const marksBefore = new RegExp(`(^|\\s)[${MARKS}]+`, 'g')
const someMarks = new RegExp(`(\\p{M}?)([${MARKS}]+)`, 'gu')
/** What joins letters is part of the last one where that has a sign below or above: words of Malayalam and Sinhala end so. */
const withoutMarksAfter = (text: string): string =>
  text.replace(someMarks, (found: string, sign: string, [first = '']: string, at: number) => {
    if (/\S/.test(text.charAt(at + found.length))) return found
    return sign !== '' && sign !== '\ufe0f' && /[\u200c\u200d]/.test(first) ? sign + first : sign
  })
/**
 * Without what comes along unseen when something is pasted: characters that turn directions or have no width, and beside
 * spaces and at the ends the marks that letters need elsewhere, such as U+200D and U+200F.
 */
export const withoutUnseen = (text: string): string =>
  isPlain.test(text) ? text : withoutMarksAfter(withoutTurns(text).replace(widthless, '').replace(marksBefore, '$1'))
const isPlain = /^[\n -~\u00c0-\u017f]*$/

/** Older rows may have such characters: of a name with those that are not ours, none stays. */
const balanced = (text: string): string => {
  let depth = 0
  for (const [mark] of text.matchAll(/[\u2068\u2069]/g)) {
    depth += mark === '\u2068' ? 1 : -1
    if (depth < 0) return withoutTurns(text)
  }
  return depth === 0 && !/[\u202a-\u202e\u2066\u2067]/.test(text) ? text : withoutTurns(text)
}

const rightToLeft = /[\u0590-\u08ff\u200f\ufb1d-\ufdff\ufe70-\ufefc\u{10800}-\u{10fff}\u{1e800}-\u{1efff}]/u
/** For a sentence in which it stands: text from right to left leaves the order of what is around it alone. */
export const isolated = (text: string): string =>
  rightToLeft.test(text) || text.search(directions) >= 0 ? `\u2068${balanced(text)}\u2069` : text

/**
 * What makes two names one to people: without accents, capitals and invisible characters, spaces as one, and one sign for
 * those that look alike. Marks of other scripts, which make other words, stay. Folded once more it stays the same.
 */
export function fold(text: string): string {
  // Most words; a long list is folded by the thousand, and normalizing costs ten times as much.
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
