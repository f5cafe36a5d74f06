import { fold, isVisible } from '../../shared/text.ts'
import { knownUnit, MAX_QUANTITY, NUMBER, ONE, readUnit, thousandthsInLine, thousandthsOf } from '../items/quantity.ts'
import {
  andWords,
  containers,
  containersOf,
  inPairs,
  measures,
  multiples,
  notCounted,
  notCountedInWords,
  numberedNames,
  numberWords,
  ofWords,
  prepositions
} from './words.ts'

/** How much of what: each reader finds a quantity and its unit in another place of a text, the rest is the name. */

export interface Amount {
  thousandths: number
  unit: string
}
type Named = Amount & { name: string }

const times = {
  before: new RegExp(`^(${NUMBER}) ?(?:[xX] |× ?)(.+)$`, 'u'),
  after: new RegExp(`^(.+?) (?:([x×]) ?(${NUMBER})|(${NUMBER}) ?[x×])$`, 'u')
}
const measured = {
  before: new RegExp(String.raw`^(${NUMBER}) ?(\p{L}+\.?):? (.+)$`, 'u'),
  after: new RegExp(String.raw`^(.+?) (${NUMBER}) ?(\p{L}+\.?)$`, 'u'),
  inBrackets: new RegExp(String.raw`^(.+?) ?[([](?:x ?)?(${NUMBER})(?: ?(\p{L}[^()[\]]*))?[)\]]$`, 'u')
}
const counted = new RegExp(`^(${NUMBER})( ?)(.+)$`, 'u')

const isYear = (text: string): boolean => /^(19|20)\d\d$/.test(text)
const endsOpen = (name: string): boolean =>
  /[\d+×*/-]$|\dx$|\d (?:a|o|ou|or)$/i.test(name) || prepositions.has(fold(name.slice(name.lastIndexOf(' ') + 1)))

/** `leite (2), pão (3)`: the last count is not that of all. */
const isSeveral = (name: string): boolean => /(?:\((?:x ?)?\d{1,4}\)| [x×] ?\d{1,4}| \d{1,4} ?[x×]), /.test(name)

/** A unit after a number. `5G` and `64G` are no weights. */
function unitOf(word: string, written: string): string | undefined {
  const number = (thousandthsOf(written) ?? 0) / ONE
  if (word === 'G' && (number < 50 || Number.isInteger(Math.log2(number)))) return undefined
  return word === 'x' || word === 'X' ? undefined : knownUnit(word)
}

function withTimesBefore(text: string): Named | undefined {
  const [, number = '', name = ''] = times.before.exec(text) ?? []
  const thousandths = thousandthsInLine(number, '')
  if (thousandths === undefined) return undefined
  // `10 x 15 fotos` is a size; `2 x 500 g massa` is not.
  const [, size, unit = ''] = measured.before.exec(name) ?? []
  if (/^\d/.test(name) && (size === undefined || knownUnit(unit) === undefined)) return undefined
  return { name, thousandths, unit: '' }
}

function withTimesAfter(text: string): Named | undefined {
  const [whole = '', name = '', sign, after, before] = times.after.exec(text) ?? []
  const thousandths = thousandthsInLine(after ?? before ?? '', '')
  if (thousandths === undefined || /[x×*/+-]$/.test(name) || isSeveral(name)) return undefined
  const isSpaced = / [x×] /.test(whole.slice(name.length))
  // `foto 10 x 15` and `Windows x64`.
  if (isSpaced ? /\d$/.test(name) : sign === 'x' && thousandths > 50 * ONE) return undefined
  return { name, thousandths, unit: '' }
}

function withUnitBefore(text: string): Named | undefined {
  const [, number = '', word = '', rest = ''] = measured.before.exec(text) ?? []
  if (number === '') return undefined
  const words = rest.split(' ')
  const unit = measures.includes(fold(word)) ? fold(word) : (unitOf(word, number) ?? containerOf(word, words))
  const thousandths = thousandthsInLine(number, unit)
  return unit === undefined || thousandths === undefined ? undefined : withRest(words, { thousandths, unit })
}

/** As it was written, if it is a container before these words. */
const containerOf = (word: string, rest: readonly string[]): string | undefined =>
  containers.has(fold(word)) || (containersOf.has(fold(word)) && ofWords.has(fold(rest[0] ?? ''))) ? word : undefined

/** What follows a unit: `e meio`, `de`, and the name. */
function withRest(words: string[], { thousandths, unit }: Amount, needsOf = false): Named | undefined {
  const [first = '', second = ''] = words.slice(0, 2).map(fold)
  const isHalf = (first === 'e' && /^mei[oa]$/.test(second)) || (first === 'y' && /^medi[oa]$/.test(second))
  const rest = isHalf ? words.slice(2) : words
  const hasOf = ofWords.has(fold(rest[0] ?? ''))
  const name = rest.slice(hasOf ? 1 : 0).join(' ')
  if (name === '' || (needsOf && !hasOf)) return undefined
  return { name, thousandths: thousandths + (isHalf ? ONE / 2 : 0), unit }
}

function withUnitAfter(text: string): Named | undefined {
  const [, name = '', number = '', word = ''] = measured.after.exec(text) ?? []
  if (name === '' || endsOpen(name) || isSeveral(name)) return undefined
  const unit = unitOf(word, number) ?? (containers.has(fold(word)) ? word : undefined)
  const thousandths = thousandthsInLine(number, unit)
  return unit === undefined || thousandths === undefined ? undefined : { name, thousandths, unit }
}

/** `arroz (2 pacotes)`. */
function withBrackets(text: string, quoted: string): Named | undefined {
  const [, name = '', number = '', word = ''] = measured.inBrackets.exec(text) ?? []
  if (name === '') return undefined
  const unit = readUnit(word).value
  const thousandths = thousandthsInLine(number, unit)
  // `2 latas de atum (120 g)` are two.
  if (thousandths === undefined || unit === undefined || beginsWithAmount(name) || isSeveral(name)) return undefined
  if (name !== quoted && (word === '' ? isYear(number) : notCounted.has(fold(word.split(' ')[0] ?? ''))))
    return undefined
  return { name, thousandths, unit }
}

/** `meio quilo de fiambre`, `uma dúzia de ovos`, `2 dúzias de ovos`, `litro e meio de leite`. */
function inWords(text: string): Named | undefined {
  const words = text.split(' ')
  const folded = words.slice(0, 3).map(fold)
  const digits = /^\d/.test(text) ? (words[0] ?? '') : ''
  const inLetters = numberWords[folded[0] ?? '']
  const isNumbered = inLetters !== undefined || thousandthsOf(digits) !== undefined
  const isHalfA = folded[0] === 'half' && folded[1] === 'a'
  const place = !isNumbered ? 0 : isHalfA ? 2 : 1
  const word = folded[place] ?? ''
  const rest = words.slice(place + 1)
  // Written out, so that no name begins with one by chance.
  const unit = word.length >= 4 && (isNumbered || knownUnit(word)) ? knownUnit(word) : undefined
  const thousandths = isNumbered ? (inLetters ?? thousandthsInLine(digits, unit)) : ONE
  if (thousandths === undefined) return undefined
  const multiple = multiples.get(word)
  if (multiple !== undefined && !inPairs.has(fold(rest[1] ?? ''))) {
    const named = withRest(rest, { thousandths, unit: '' }, word !== 'dozen' && !/^\d/.test(text))
    return named && { ...named, thousandths: named.thousandths * multiple }
  }
  if (isNumbered && (containers.has(word) || containersOf.has(word))) {
    return withRest(rest, { thousandths, unit: words[place] ?? '' }, true)
  }
  return unit === undefined ? undefined : withRest(rest, { thousandths, unit }, true)
}

const quarters = /^(um|una?|a|tr[eê]s|three) (?:quartos?|cuartos?|quarters?) (?:de |of an? |of )?(\p{L}+ .+)$/iu

/** `um quarto de quilo de fiambre`, `a quarter of a pound of ham`; `um quarto de frango` is a name. */
function withQuarters(text: string): Named | undefined {
  const [, number = '', rest = ''] = quarters.exec(text) ?? []
  return rest === '' ? undefined : withUnitBefore(`${/^t/i.test(number) ? '0,75' : '0,25'} ${rest}`)
}

/** `dois pães`, `two lemons`; `Dos Equis` and `quatro queijos` are names. */
function withCountInWords(text: string): Named | undefined {
  const [, first = '', name = '', second = ''] = /^(\p{L}+) ((\p{Ll}[\p{L}\p{M}'’]+).*)$/u.exec(text) ?? []
  const thousandths = numberWords[fold(first)] ?? 0
  const word = fold(second)
  const isOther = [notCounted, notCountedInWords, andWords, containers, containersOf, prepositions].some(it =>
    it.has(word)
  )
  if (thousandths <= ONE || isOther || measures.includes(word) || knownUnit(word) !== undefined) return undefined
  return { name, thousandths, unit: '' }
}

/** A higher number behind a name is more likely a part of it: `farinha 55`, `protetor 50`. */
const MAX_AFTER = 24

/** `leite 2`; not `omega 3`, nor `iPhone 15`. */
function withCountAfter(text: string): Named | undefined {
  const [, name = '', number = ''] = /^(.+) ([1-9]\d?)$/.exec(text) ?? []
  if (name === '' || Number(number) > MAX_AFTER || /[\d:;=,/+*×()@]|\p{Ll}\p{Lu}/u.test(name) || endsOpen(name))
    return undefined
  const words = fold(name).split(' ')
  if (words.some(word => numberedNames.has(word)) || notCounted.has(words[words.length - 1] ?? '')) return undefined
  return { name, thousandths: Number(number) * ONE, unit: '' }
}

/** `3 leite`, `½ melancia`. */
function withCount(text: string, quoted: string): Named | undefined {
  const [, number = '', space, name = ''] = counted.exec(text) ?? []
  const thousandths = thousandthsInLine(number, '')
  if (thousandths === undefined) return undefined
  if (name === quoted || /\D$/.test(number))
    return /^[\p{L}\p{Co}]/u.test(name) ? { name, thousandths, unit: '' } : undefined
  const isNumbered = /^0\d/.test(number) || isYear(number) || thousandths >= 1000 * ONE
  const [first = ''] = /^\p{L}[\p{L}\p{M}'’]+/u.exec(name) ?? []
  const word = fold(first)
  const isMeasure = notCounted.has(word) || measures.includes(word) || knownUnit(word) !== undefined
  return space && !isNumbered && !isMeasure ? { name, thousandths, unit: '' } : undefined
}

/** What people put between a name and its amount. A dash and a comma have a space beside them: `coca-cola 1,5 L`. */
const MARK = String.raw` ?(?:[-=]>|[:：=|;→⇒➜➔➡…]|\.{2,40}|,(?= )) ?| [-–—•·/~>»] ?|[-–—] `
const marks = new RegExp(MARK, 'g')
const marksAround = new RegExp(`^(?:${MARK})|(?:${MARK}|,)$`, 'g')

/** `1,29` behind a name and nothing else: hardly anybody buys so much of a thing without a unit. */
export const isPrice = (text: string): boolean => /^\d+[.,](?!00)\d\d$/.test(text)

/** No amount is written with more characters. */
const MAX_AMOUNT = 40

/** An amount and nothing else: `2 L`, `x3`, `meia dúzia`. */
export function readAlone(text: string): Amount | undefined {
  const name = 'produto'
  if (text.length > MAX_AMOUNT) return undefined
  // `vitamina: A`.
  const counted = fold(text) === 'a' ? undefined : numberWords[fold(text)]
  if (typeof counted === 'number') return { thousandths: counted, unit: '' }
  const { thousandths, unit = '' } =
    [`${text} ${name}`, `${text} de ${name}`, `${name} ${text}`]
      .map(whole => readBy(unmarkedReaders, whole, ''))
      .find(read => read?.name === name) ?? {}
  return thousandths === undefined ? undefined : { thousandths, unit }
}

/** `leite: 2 L`, `leite – 2`, `2 L | leite`. */
function withMark(text: string): Named | undefined {
  const all = Array.from(text.matchAll(marks))
  if (all.length === 0) return undefined
  const [first, last] = [all[0], all[all.length - 1]].map(found => {
    const { 0: mark = '', index = 0 } = found ?? {}
    return { mark, before: text.slice(0, index).trim(), after: text.slice(index + mark.length).trim() }
  })
  // An address, and several things in one line.
  if (!first || !last || /:\/\/|[:=] ?\d.*[:=]/.test(text)) return undefined
  // `missa 10:30` and `lixa 40 - 60`.
  const isNumber = /\d$/.test(last.before) && /^\d/.test(last.after) && /^(?::| ?[-–—,] ?)$/.test(last.mark)
  // `maçãs +/- 1 kg`.
  const isOpen = last.before === '' || /[+/]$/.test(last.before)
  const behind = isOpen || isNumber || isPrice(last.after) ? undefined : readAlone(last.after)
  if (behind) return { ...behind, name: last.before }
  // `12: leite` may be a time.
  const isTime = /^\d+$/.test(first.before) && /^[:,]/.test(first.mark)
  const ahead = first.after === '' || isTime ? undefined : readAlone(first.before)
  return ahead && { ...ahead, name: first.after }
}

/** Reads one way of writing an amount; the first reader that matches wins. `quoted` is the placeholder for a quoted name. */
type Reader = (text: string, quoted: string) => Named | undefined
const before: readonly Reader[] = [
  ...[withBrackets, withTimesBefore, withQuarters, inWords],
  ...[withUnitBefore, withCount, withCountInWords]
]
const after: readonly Reader[] = [withTimesAfter, withUnitAfter]
const readers = [...before, withMark, ...after, withCountAfter]
/** The readers for one side of a mark. `withMark` is left out, as its recursion would take exponential time. */
const unmarkedReaders = [...before, ...after]

/** A name and how much of it; undefined where the whole text is a name. `quoted` is its stand-in for a quoted name. */
export const readAmount: Reader = (text, quoted) => readBy(readers, text, quoted)

function readBy(readers: readonly Reader[], text: string, quoted: string): Named | undefined {
  for (const reader of readers) {
    const read = reader(text, quoted)
    const named = read && { ...read, name: read.name.replace(marksAround, '') }
    const isPossible = named && named.thousandths <= MAX_QUANTITY * ONE
    if (isPossible && (named.name === quoted || isVisible(named.name))) return named
  }
  return undefined
}

/** A text that begins with an amount for certain. */
export const beginsWithAmount = (text: string): boolean =>
  [withTimesBefore, withQuarters, inWords, withUnitBefore].some(reader => reader(text) !== undefined)

/** What else a text may say, if that is what something is called: `19 Crimes`, `2 19 Crimes`, `19 Crimes x2`. */
export function readingsOf(text: string): Named[] {
  const words = text.split(' ')
  const parts = [1, 2].flatMap(count => [
    { amount: words.slice(0, count), name: words.slice(count) },
    { amount: words.slice(-count), name: words.slice(0, -count) }
  ])
  const others = parts.map(({ amount, name }) => ({ read: readAlone(amount.join(' ')), name: name.join(' ') }))
  return [{ read: { thousandths: ONE, unit: '' }, name: text }, ...others].flatMap(({ read, name }) =>
    read && (/^\d.*\p{L}/u.test(name) || (name === text && endsWithNumber.test(name)))
      ? { ...read, name: name.replace(marksAround, '') }
      : []
  )
}

const endsWithNumber = /^\D+ \d+$/

/**
 * What a text says where something is called so: `19 Crimes`, `Ronda 2`. It is two of the latter where `Ronda` is known, too.
 * @param type the name that was read of it
 * @param names those that are known, folded
 */
export const knownReading = (text: string, type: string, names: ReadonlySet<string>): Named | undefined =>
  readingsOf(text).find(({ name }) => names.has(fold(name)) && !(endsWithNumber.test(name) && names.has(fold(type))))
