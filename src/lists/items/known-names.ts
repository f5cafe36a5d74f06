import { foldCaseAndAccents } from '../../shared/text.ts'
import type { Db } from '../../store/db-session.ts'
import type { ItemContent } from '../changes/diff.ts'
import { findKnownNameWithNumber, findParsesWithNumberInName } from '../quick-entry/amount.ts'
import type { ListStore } from '../store.ts'
import { mergeKey } from './merge.ts'

/** The width of the column for folded names. */
const MAX_FOLDED_LENGTH = 140

/**
 * Normalises an item name into the key under which its suggestion is stored: folded, with single spaces between words.
 */
export const foldItemName = (name: string): string =>
  [
    ...foldCaseAndAccents(name)
      .replace(/[\p{Cc}\s\p{Pd}/()"'«»<>]+/gu, ' ')
      .trim()
  ]
    .slice(0, MAX_FOLDED_LENGTH)
    .join('')

interface EnteredItems {
  contents: readonly ItemContent[]
  /** The text that each item was parsed from; empty if there was none. */
  texts: readonly string[]
  /** Gives an item without a shop the shop where the account last bought it. */
  fillsShops: boolean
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
    { contents, texts, fillsShops }: EnteredItems,
    existing: readonly Pick<ItemContent, 'name' | 'unit'>[]
  ): Promise<readonly ItemContent[]> => {
    const names = new Set(existing.map(({ name }) => foldCaseAndAccents(name)))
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
      const reading = findKnownNameWithNumber(texts[index] ?? '', content.name, names)
      const { name, thousandths, unit } = reading ? { ...reading, name: reading.name } : content
      const shop = content.shop || (fillsShops ? (shops.get(foldCaseAndAccents(name)) ?? '') : '')
      const isUnchanged = reading === undefined && shop === content.shop
      return isUnchanged ? content : { ...content, name, thousandths, unit, shop }
    })
    return completed.every((content, index) => content === contents[index]) ? contents : completed
  }
