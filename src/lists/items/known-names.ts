import type { Language } from '../../i18n/index.ts'
import { foldCaseAndAccents } from '../../shared/text.ts'
import type { Db } from '../../store/db-session.ts'
import { withGuessedAisle } from '../aisles/assign.ts'
import type { ItemContent } from '../changes/diff.ts'
import { foldItemName } from '../names/fold.ts'
import { stemItemName } from '../names/stems.ts'
import { findKnownNameWithNumber, findParsesWithNumberInName } from '../quick-entry/numbered-names.ts'
import type { ListStore } from '../store.ts'
import { mergeKey } from './merge.ts'

interface EnteredItems {
  contents: readonly ItemContent[]
  /** The text that each item was parsed from; empty if there was none. */
  texts: readonly string[]
  /** Gives an item without a shop the shop where the account last bought it. */
  fillsShops: boolean
  /** Gives `banana` the spelling of `bananas`, if that is on the list. */
  matchesPlurals: boolean
  language: Language | undefined
}

/**
 * Gives each item the name of an earlier or existing one that differs only in number. The lexicon separates `pepper` from
 * `peppers`.
 */
function adoptListedSpellings(
  contents: readonly ItemContent[],
  listedNames: readonly string[],
  language: Language | undefined
): readonly ItemContent[] {
  const exactNames = new Set(listedNames.map(foldCaseAndAccents))
  const namesByStem = new Map(listedNames.map(name => [stemItemName(name), name]))
  const guess = (name: string) => withGuessedAisle({ name, aisle: '' }, language).aisle
  return contents.map(content => {
    const stem = stemItemName(content.name)
    const name = namesByStem.get(stem)
    if (name === undefined) namesByStem.set(stem, content.name)
    const isVariant = name !== undefined && !exactNames.has(foldCaseAndAccents(content.name))
    if (isVariant && guess(name) === guess(content.name)) return { ...content, name }
    exactNames.add(foldCaseAndAccents(content.name))
    return content
  })
}

/**
 * Creates a function that completes entered items from the account's known names and shops. A leading or trailing
 * number stays in the name if that name is known: `19 Crimes` is a wine, not 19 of something. An item that is already
 * on the list keeps its shop.
 */
export const createKnownItemNameResolver =
  ({ suggestions }: Pick<ListStore, 'suggestions'>) =>
  async (
    db: Db,
    accountId: number,
    { contents: entered, texts, fillsShops, matchesPlurals, language }: EnteredItems,
    existing: readonly Pick<ItemContent, 'name' | 'unit'>[]
  ): Promise<readonly ItemContent[]> => {
    const listedNames = existing.map(({ name }) => name)
    const contents = matchesPlurals ? adoptListedSpellings(entered, listedNames, language) : entered
    const names = new Set(listedNames.map(foldCaseAndAccents))
    const isOnList = (name: string) => names.has(foldCaseAndAccents(name))
    const existingKeys = new Set(existing.map(mergeKey))
    // The names on the list are already loaded, so only other names are looked up.
    const namesToLookUp = contents.flatMap((content, index) => {
      const alternatives = findParsesWithNumberInName(texts[index] ?? '').map(({ name }) => name)
      const isKnown = isOnList(content.name) || alternatives.some(isOnList)
      const needsShop = fillsShops && content.shop === '' && !existingKeys.has(mergeKey(content))
      return [
        ...(isKnown ? [] : alternatives),
        ...(needsShop || (alternatives.length > 0 && !isKnown) ? [content.name] : [])
      ]
    })
    const shops = new Map<string, string>()
    for (const { name, shop } of await suggestions.findByNames(db, accountId, [
      ...new Set(namesToLookUp.map(foldItemName))
    ])) {
      names.add(foldCaseAndAccents(name))
      shops.set(foldCaseAndAccents(name), shop)
    }
    const completed = contents.map((content, index) => {
      const known = findKnownNameWithNumber(texts[index] ?? '', content.name, names)
      const { name, thousandths, unit } = known ?? content
      const shop = content.shop || (fillsShops ? (shops.get(foldCaseAndAccents(name)) ?? '') : '')
      const isUnchanged = known === undefined && shop === content.shop
      return isUnchanged ? content : { ...content, name, thousandths, unit, shop }
    })
    return completed.every((content, index) => content === entered[index]) ? entered : completed
  }
