import type { Store } from '../../open-store.ts'
import { fold } from '../../shared/text.ts'
import type { Db } from '../../store/db-session.ts'
import type { ItemContent } from '../changes/diff.ts'
import { knownReading, readingsOf } from '../quick-entry/amount.ts'
import { nameOf } from './merge.ts'

/** The width of the column for folded names. */
const MAX_FOLDED = 140

/** The name that a spelling of it is remembered by; words are told apart by spaces alone. */
export const foldName = (name: string): string =>
  [
    ...fold(name)
      .replace(/[\p{Cc}\s\p{Pd}/()"'«»<>]+/gu, ' ')
      .trim()
  ]
    .slice(0, MAX_FOLDED)
    .join('')

interface Written {
  contents: readonly ItemContent[]
  /** The text that each content was read from; empty where there was none. */
  texts: readonly string[]
  /** Whether what has no shop gets that in which the account bought it last. */
  fillsShops: boolean
}

/**
 * Completes what was written by what the account knows. A number in front of a name or behind it is part of a name that is
 * known: `19 Crimes` is a wine, not 19 of something. What is on the list already keeps its own shop.
 */
export const knownNames =
  ({ remembered }: Pick<Store, 'remembered'>) =>
  async (
    db: Db,
    accountId: number,
    { contents, texts, fillsShops }: Written,
    there: readonly Pick<ItemContent, 'type' | 'unit'>[]
  ): Promise<readonly ItemContent[]> => {
    const names = new Set(there.map(({ type }) => fold(type)))
    const isOnList = (name: string) => names.has(fold(name))
    const itemsThere = new Set(there.map(nameOf))
    // What is on the list already was read. Only other names are looked up.
    const asked = contents.flatMap((content, index) => {
      const others = readingsOf(texts[index] ?? '').map(({ name }) => name)
      const isKnown = isOnList(content.type) || others.some(isOnList)
      const needsShop = fillsShops && content.shop === '' && !itemsThere.has(nameOf(content))
      return [...(isKnown ? [] : others), ...(needsShop || (others.length > 0 && !isKnown) ? [content.type] : [])]
    })
    const shops = new Map<string, string>()
    for (const { name, shop } of await remembered.named(db, accountId, [...new Set(asked.map(foldName))])) {
      names.add(fold(name))
      shops.set(fold(name), shop)
    }
    const completed = contents.map((content, index) => {
      const known = knownReading(texts[index] ?? '', content.type, names)
      const { type, thousandths, unit } = known ? { ...known, type: known.name } : content
      const shop = content.shop || (fillsShops ? (shops.get(fold(type)) ?? '') : '')
      const isAsWritten = known === undefined && shop === content.shop
      return isAsWritten ? content : { ...content, type, thousandths, unit, shop }
    })
    return completed.every((content, index) => content === contents[index]) ? contents : completed
  }
