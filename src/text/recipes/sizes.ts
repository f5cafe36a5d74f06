/** Moves the size of a recipe's ingredient to its note, so that `1 large onion` is the product `onion`. */

import { foldCaseAndAccents } from '../../shared/text.ts'
import { findRecipeUnitKind, isKitchenMeasure, isSpoonOrCup } from '../amounts/units.ts'
import type { ParsedLine } from '../items/line.ts'
import { splitOffPreparation } from '../items/notes.ts'
import { toHeadingWords } from '../outline/headings.ts'
import type { ClassifiedLine } from '../outline/line-roles.ts'
import { ITEM_WORDS, OUTLINE_WORDS, PRODUCT_WORDS, toPattern, type WordSet } from '../words/index.ts'
import { cacheRegex } from '../words/vocabulary.ts'
import { isRecipeFact } from './outline.ts'

type Entry = ParsedLine & { label?: string }

const ENGLISH_SIZE = '(?:(?:very|extra|x)[ -])?(?:small|medium|large|big|jumbo|med|lg)(?:[ -]sized?)?'
const buildSizeBefore = (): string =>
  `${ENGLISH_SIZE}(?:(?:-|[ -](?:to|or)[ -])${ENGLISH_SIZE})?|${toPattern(PRODUCT_WORDS.sizes)}`
const SIZE_AFTER =
  '(?:(?:de )?(?:tama(?:nh|ñ)o|talla) |muito |muy |bi?e[mn] |extra[ -]?)?(?:grandes?|(?:peque[nñ]|médi|median|medi(?!o ))[oa]s?|x?l|m)'
/** Splits a name around a size word. No Portuguese or Spanish one may start the name, because `media crema` is a product. */
const getSizedNameRegex = cacheRegex(
  () => `^([^\\d(]*? )??\\(?((?!^)${SIZE_AFTER}|${buildSizeBefore()})(?:\\)|,|(?= |$))(.*)`,
  'i'
)
const getSizeInNoteRegex = cacheRegex(() => `^(?:${SIZE_AFTER}|${buildSizeBefore()})(?=$|[,\n])`, 'i')
const getIngredientsRegex = cacheRegex(() => toPattern(OUTLINE_WORDS.ingredients))

const hasWord = (text: string, words: WordSet): boolean =>
  foldCaseAndAccents(text)
    .split(/[, ]/)
    .some(word => words.has(word))

export const isSizeWord = (text: string): boolean => getSizeInNoteRegex().test(text)

/** Returns an ingredient with its size in the note. Before the name of a measured one, `medium` is a variety. */
export function moveSizeToNote<E extends Pick<Entry, 'name' | 'unit' | 'note' | 'label'>>(entry: E): E {
  const [, before = '', size, after = ''] = getSizedNameRegex().exec(entry.name) ?? []
  const rest = (before.replace(/,? $/, '') + after.replace(/^ (?:e|y|and) /, ' ')).trim()
  const isVariety = entry.unit !== '' && /\bmedium |m[eé]di[oa]$/i.test(entry.name)
  const isOtherSize =
    hasWord(before, ITEM_WORDS.notBeforeSize) ||
    ITEM_WORDS.notAfterSize.has(foldCaseAndAccents(after).trim().split(' ')[0] ?? '')
  // The size must not be a part of a longer remark: `eggs (large if possible)`.
  if (!size || isVariety || isOtherSize || !/^\p{L}[^()]*(?:$|\()/u.test(rest)) return entry
  // In `cebola grande picada`, the size hid the preparation.
  const { name = rest, note = '' } = splitOffPreparation(rest, entry.unit) ?? {}
  return { ...entry, name, note: [size, note, entry.note].filter(Boolean).join(entry.label ? '\n' : ', ') }
}

/** Returns the names that an ingredient may have had with its size. If `large eggs` are listed, it means those. */
export function listNamesWithSize({ name, note }: { name: string; note: string }): string[] {
  const [size] = getSizeInNoteRegex().exec(note) ?? []
  return size ? [`${size} ${name}`, `${name} ${size}`] : []
}

const hasRecipeMeasure = ({ unit }: Entry): boolean =>
  isSpoonOrCup(unit) || (isKitchenMeasure(unit) && findRecipeUnitKind(unit) === 'measure')

const hasPreparation = ({ note, label, explicit }: Entry): boolean =>
  /^(?:to taste|q\. ?b|a gosto|al gusto)/.test(note) ||
  (explicit.quantity && hasWord(note.replace(label ?? '', '').trim(), ITEM_WORDS.preparations))

/** Returns whether items are a recipe's although nothing introduces them. One spoon in a shopping list is not enough. */
export function looksLikeRecipe(entries: readonly Entry[]): boolean {
  const signs = entries.filter(entry => hasRecipeMeasure(entry) || hasPreparation(entry))
  return signs.length > 1 && signs.some(hasRecipeMeasure) && 3 * signs.length >= entries.length
}

export const introducesIngredients = ({ heading, isAside, content, isChosenTitle = false }: ClassifiedLine): boolean =>
  isChosenTitle ||
  (isAside ? isRecipeFact(content) : heading?.kind === 'section' && getIngredientsRegex().test(toHeadingWords(content)))
