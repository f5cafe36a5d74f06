import { getTranslatorForLanguage, type Language } from '../../i18n/index.ts'
import { FALLBACK_CURRENCY, resolveCurrency } from '../../model/prices/currency.ts'
import { hasAnyPrice } from '../../model/prices/price.ts'
import type { Db } from '../../store/db.ts'
import { Rollback } from '../../store/errors.ts'
import { listWriter } from '../changes/list-writer.ts'
import type { Item, LockedList } from '../changes/rows.ts'
import { movePriceToNote } from './price-note.ts'

/** The rejection of a price that names another currency than the list's, which is `currency`. */
export interface OtherCurrencyRejection {
  status: 'otherCurrency'
  currency: string
}

/** The rejection of the item `name`, whose note has no room for its price. */
export interface NoteFullRejection {
  status: 'noteFull'
  name: string
}

export interface NotedPricesReport {
  /** How many prices in the currency `from` went into their items' notes, because their new list is in `to`. */
  notedPrices?: { count: number; from: string; to: string }
}

/** Something that is written to a list. `currency` is the sign or code that its price came with, if any. */
interface PricedInput {
  price?: number | null | undefined
  shelfPrice?: number | null | undefined
  currency?: string | undefined
}

/**
 * Returns a list's currency once these inputs are written; empty if it still has none. Its first price gives it the one
 * that the prices name, or else `assumed`.
 * @throws `Rollback` if a price names another currency than the list's, because the sum would be wrong
 */
export function chooseListCurrency(
  current: string,
  inputs: readonly PricedInput[],
  assumed: string | undefined
): string {
  const priced = inputs.filter(hasAnyPrice)
  if (priced.length === 0) return current
  const named = priced.flatMap(({ currency }) => currency || [])
  const fallback = assumed || FALLBACK_CURRENCY
  const currency = current || resolveCurrency(named[0] ?? fallback, fallback)
  if (named.some(signOrCode => resolveCurrency(signOrCode, currency) !== currency))
    throw new Rollback<OtherCurrencyRejection>({ status: 'otherCurrency', currency })
  return currency
}

/**
 * Returns the items of a list in the currency `from` as a list in `to` gets them. If those differ, each price goes into
 * its item's note. A list that has no currency yet takes that of the prices.
 * @throws `Rollback` if a note has no room for its price
 */
export function noteForeignPrices(
  items: readonly Item[],
  { from, to }: Record<'from' | 'to', string>,
  language: Language = 'en'
): { items: readonly Item[]; report: NotedPricesReport } {
  const count = items.filter(hasAnyPrice).length
  if (count === 0 || from === '' || to === '' || from === to) return { items, report: {} }
  const format = { currency: from, language, t: getTranslatorForLanguage(language) }
  const noted = items.map(item => {
    const unpriced = movePriceToNote(item, format)
    if (!unpriced) throw new Rollback<NoteFullRejection>({ status: 'noteFull', name: item.name })
    return unpriced
  })
  return { items: noted, report: { notedPrices: { count, from, to } } }
}

/** Sets a list's currency as a side effect of a change, and returns what the change records of that. */
export async function writeListCurrency(
  tx: Db,
  list: LockedList,
  currency: string
): Promise<{ currencyBefore?: string }> {
  if (currency === list.currency) return {}
  await listWriter.updateList(tx, list, { currency })
  return { currencyBefore: list.currency }
}
