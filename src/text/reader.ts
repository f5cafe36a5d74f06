/** Reads the decoded lines of a typed or imported text: classifies them, and reads each item below its headings. */

import type { Language } from '../i18n/languages.ts'
import { hasAnyPrice } from '../model/prices/price.ts'
import type { FieldValidationResult } from '../shared/field-error.ts'
import { foldCaseAndAccents, hasVisibleCharacters } from '../shared/text.ts'
import { isSizeUnit } from './amounts/sizes.ts'
import { isDivisible } from './amounts/units.ts'
import {
  EMPTY_MULTI_ITEM_RESULT,
  LINE_WITH_OWN_PRICE,
  type ParsedLine,
  type ParsedQuickEntryItem,
  parseItemLine,
  parseMultiItemLine,
  stripMarkersAndNumbering
} from './items/line.ts'
import type { LineParseOptions } from './items/line-options.ts'
import { isPriceForEachDoubtful, PRICE_FOR_EACH_DOUBT } from './items/price-doubts.ts'
import { areLinesNumbered, stripBulletsAndCheckboxes } from './markup/bullets-and-checkboxes.ts'
import type { LineRemark, OutlineLine } from './markup/remarks.ts'
import type { DecodedText } from './markup/text-lines.ts'
import { createHeadingTracker, type TrackedHeading } from './outline/heading-tracker.ts'
import { createKnownPlaces, type PlaceNames } from './outline/headings.ts'
import { type ClassifiedLine, isItemLine, isPlainLine } from './outline/line-roles.ts'
import { classifyLines } from './outline/outline.ts'
import { findOwnLayout } from './outline/own-layouts.ts'
import { containsPrice, extractPrice, stripPrice } from './prices/prices.ts'
import { moveMeasuresToNote } from './recipes/bracketed-measures.ts'
import { dropSettledAmountDoubts, readAsIngredients } from './recipes/ingredient-entries.ts'
import { classifyRecipeLines } from './recipes/outline.ts'
import { looksLikeRecipe } from './recipes/sizes.ts'
import { isInRecipe, readPossibleTitle, splitByRecipe, type TextRecipe } from './recipes/splitting.ts'
import { ITEM_WORDS, toPattern } from './words/index.ts'
import { cacheRegex } from './words/vocabulary.ts'

export type TextReadOptions = PlaceNames &
  Pick<LineParseOptions, 'readsPrices' | 'expectedCurrency'> & {
    /** The input language. It decides the vocabulary, and the decimal separator of the amounts that go into notes. */
    language?: Language
    /** Set if the user has confirmed `possibleTitle`. It keeps its doubt, at which that can be reverted. */
    hasTitle?: boolean
  }

/**
 * `label` is the unknown heading above the item, which is also the last line of its note. `hasOwnNote` is set if the note
 * starts with what the user wrote as one, and not with the end of the item's line.
 */
export type TextEntry = ParsedLine & { label?: string; hasOwnNote?: true }

export interface TextReading {
  entries: TextEntry[]
  /**
   * Each entry's text without shop and list markers, which as a whole may be a known name.
   * @see findParsesWithNumberInName
   */
  texts: string[]
  /** The other interpretation of a single line: as several items, or as one. */
  alternatives: TextEntry[]
  headings: TrackedHeading[]
  asides: OutlineLine[]
  /** The readings that are not certain. */
  doubts: LineRemark[]
  invalidLines: LineRemark[]
  /** A table and a file have none. */
  recipes?: TextRecipe[]
  /** The first line, if only the user can tell whether it is an item or a recipe's title. */
  possibleTitle?: { line: number; text: string }
}

export const joinItemNotes = (...notes: string[]): string => notes.filter(hasVisibleCharacters).join('\n')

/** Splitting is slow, so a line among others with more separators only gets a doubt. */
const MAX_SEPARATORS = 4
const getSeparatorRegex = cacheRegex(() => `[,;]\\D| ${toPattern(ITEM_WORDS.and)} `, 'gi')

/**
 * Reads a line as one item or as several, and returns the other interpretation too.
 * @param maySplit whether the line stands alone. Among others, it is several items only if each has an amount.
 */
export function readLine(
  content: string,
  maySplit: boolean,
  options: LineParseOptions
): FieldValidationResult<{ items: ParsedQuickEntryItem[]; others: ParsedQuickEntryItem[] }> {
  const whole = parseItemLine(content, options)
  const { text } = stripMarkersAndNumbering(content, options.isNumbered ?? false)
  const separatorCount = options.isOwnFormat ? 0 : (text.match(getSeparatorRegex())?.length ?? 0)
  const isLong = !maySplit && separatorCount > MAX_SEPARATORS
  const { items, isCertain, mayBeOne } =
    maySplit || (separatorCount > 0 && !isLong) ? parseMultiItemLine(text, options) : EMPTY_MULTI_ITEM_RESULT
  const areSeveral = items.length > 1
  const canSplit =
    text === content && (maySplit || (isCertain && areSeveral && items.every(({ explicit }) => explicit.quantity)))
  if (canSplit && (isCertain || (whole.error && areSeveral)))
    return { value: { items, others: whole.value && areSeveral && mayBeOne ? [whole.value] : [] } }
  if (whole.error) return whole
  // `two milks and bread`
  const isCounted = whole.value.explicit.quantity && whole.value.unit === ''
  if ((isLong && !whole.value.note) || text.includes('\t') || (areSeveral && (isCertain || isCounted)))
    whole.value.doubt = { key: 'doubt.js.severalItems' }
  return { value: { items: [whole.value], others: canSplit && areSeveral ? items : [] } }
}

export function readText(decoded: DecodedText, readOptions: TextReadOptions, isFile: boolean): TextReading {
  const { shops = [], aisleNames, language = 'en', hasTitle, ...options } = readOptions
  const ownLayout = findOwnLayout(decoded.lines, { shops, aisleNames })
  const ownShops = ownLayout?.shops ?? []
  const places = createKnownPlaces({ shops, aisleNames }, ownShops)
  const lines = classifyLines(decoded.lines, { places, isFile, ownLayout, classifyRecipeLines })
  const title = readPossibleTitle(lines, places, hasTitle)
  const parts = isFile || ownShops.length > 0 ? [] : splitByRecipe(lines)
  const itemTexts = lines.filter(isItemLine).map(({ content, item }) => (item ? '' : content))
  const isNumbered = areLinesNumbered(itemTexts.map(text => stripBulletsAndCheckboxes(text).text))
  // If every line has a check mark, the marks are bullets.
  const isBulleted = itemTexts.length > 1 && itemTexts.every(text => stripMarkersAndNumbering(text, isNumbered).hasTick)
  const knownShops = new Map(shops.filter(Boolean).map(shop => [foldCaseAndAccents(shop), shop]))
  const lineOptions = {
    ...options,
    knownShops,
    isNumbered,
    isOwnFormat: ownShops.length > 0,
    isInOwnText: ownLayout?.isCertain
  }
  const { headings, begin, end, applyToItem } = createHeadingTracker()
  const asides = [...decoded.asides]
  const reading: TextReading = {
    entries: [],
    texts: [],
    alternatives: [],
    headings,
    asides,
    doubts: [],
    invalidLines: []
  }

  let hasInlineNotes = false

  function readItems(line: ClassifiedLine, index: number): ReturnType<typeof readLine> | undefined {
    if (line.item) return line.item.error ? line.item : { value: { items: [line.item.value], others: [] } }
    if (line.inlineItems) return readLine(line.inlineItems, true, lineOptions)
    const isIngredient = /^\d/.test(line.content) && parts.some(part => part.isRecipe && isInRecipe(line, part))
    const standsAlone = !isIngredient && ![lines[index - 1], lines[index + 1]].some(other => other && isItemLine(other))
    return isItemLine(line) ? readLine(line.content, standsAlone && line.notes.length === 0, lineOptions) : undefined
  }

  for (const [index, classified] of lines.entries()) {
    const { line, content, notes, heading, isAside, mayBeHeading } = classified
    if (heading) begin(heading, line)
    if (isAside) asides.push({ line, text: content, kind: 'aside' })
    if (classified.mayBeIngredient)
      reading.doubts.push({ line, text: content, why: { key: 'doubt.js.mayBeIngredient' } })
    if (classified.isChosenTitle) reading.doubts.push({ line, text: content, why: { key: 'doubt.js.mayBeHeading' } })
    const { value, error } = readItems(classified, index) ?? {}
    const note = notes.join('\n').trim()
    if (error) reading.invalidLines.push({ line, text: content, why: error })
    if (!value) {
      if (note) asides.push({ line: line + 1, text: note, kind: 'aside' })
      continue
    }
    const { shop, aisle, label } = applyToItem(value.items.every(item => item.shop !== ''))
    const toEntry = ({ text: _text, doubt: _doubt, ...item }: ParsedQuickEntryItem): TextEntry => ({
      ...(aisle && { aisle }),
      ...item,
      done: item.done && !isBulleted,
      shop: item.shop || shop,
      note: joinItemNotes(item.note ?? '', note, label),
      ...(label && { label }),
      ...((classified.item ? item.note : note && !item.note) && { hasOwnNote: true }),
      explicit: { ...item.explicit, shop: item.explicit.shop || shop !== '' },
      line
    })
    for (const item of value.items) {
      reading.entries.push(toEntry(item))
      reading.texts.push(item.text)
      hasInlineNotes ||= !classified.item && Boolean(item.note)
      const why = mayBeHeading && !heading ? ({ key: 'doubt.js.mayBeHeading' } as const) : item.doubt
      if (why) reading.doubts.push({ line, text: content, why })
      // Others write prices as we do, so only our layout shows that such a price is for each.
      const isUnstated =
        (!ownLayout || isSizeUnit(item.unit)) &&
        LINE_WITH_OWN_PRICE.test(content) &&
        !extractPrice(content).value?.price.isMultiplied
      if (isPriceForEachDoubtful({ isBasisAssumed: isUnstated, ...item }))
        reading.doubts.push({ line, text: item.name, why: PRICE_FOR_EACH_DOUBT })
    }
    reading.alternatives = reading.entries.length === value.items.length ? value.others.map(toEntry) : []
    if (heading) end(heading.kind)
  }
  if (lineOptions.isOwnFormat) return reading
  // A recipe has its prices in brackets, and they are left out.
  const hasShoppersPrice = (entry: ParsedLine) => {
    const content = hasAnyPrice(entry) && lines.find(({ line }) => line === entry.line)?.content
    return content && containsPrice(content.replace(/\([^()]*\)/g, ''), options.expectedCurrency)
  }
  const recipes = parts.flatMap(({ isRecipe, ...recipe }) => {
    const ingredients = reading.entries.filter(entry => isInRecipe(entry, recipe))
    const isGuessed = looksLikeRecipe(ingredients) && !ingredients.some(hasShoppersPrice)
    return (isRecipe && ingredients.length > 0) || isGuessed ? recipe : []
  })
  // A sent list has its names as they are stored, and its notes on lines of their own.
  const isSettled = (entry: ParsedLine, text: string) =>
    isFile || text === '' || (ownLayout && !hasInlineNotes && text.endsWith(entry.name))
  const isIngredient = (entry: ParsedLine) => recipes.some(recipe => isInRecipe(entry, recipe))
  // A recipe's prices are those of its author's shops, for the part that it uses.
  const priced = new Set(
    reading.entries.flatMap(entry => (hasAnyPrice(entry) && isIngredient(entry) ? entry.line : []))
  )
  const unpriced = decoded.lines.map(line =>
    priced.has(line.line) ? { ...line, content: stripPrice(line.content, options.expectedCurrency) } : line
  )
  if (unpriced.some(({ content }, index) => content !== decoded.lines[index]?.content))
    return readText({ ...decoded, lines: unpriced }, readOptions, isFile)
  const entries = reading.entries.map((entry, index) => {
    if (isIngredient(entry)) return entry
    const text = reading.texts[index] ?? ''
    // Outside a recipe, `6 yoghurts (125 g)` gives a size.
    const isMeasured = isDivisible(entry.unit) && !isSettled(entry, text)
    return isMeasured ? moveMeasuresToNote(entry, text, language) : entry
  })
  const items = readAsIngredients(
    { ...reading, entries },
    language,
    (entry, text) => isIngredient(entry) && !isSettled(entry, text)
  )
  const doubts = dropSettledAmountDoubts(reading.doubts, items.entries.filter(isIngredient))
  // The layout of a recipe may have settled it.
  const isOpen = title && (hasTitle || isPlainLine(title))
  const possibleTitle = isOpen && { line: title.line, text: title.content }
  return { ...reading, ...items, doubts, recipes, ...(possibleTitle && { possibleTitle }) }
}
