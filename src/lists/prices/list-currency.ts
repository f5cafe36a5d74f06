import type { Db } from '../../store/db.ts'
import { Rollback } from '../../store/errors.ts'
import { type LockedList, listWriter } from '../changes/list-writer.ts'
import { FALLBACK_CURRENCY, resolveCurrency } from './currency.ts'
import { hasAnyPrice } from './price.ts'

/** The rejection of a price that names another currency than the list's, which is `currency`. */
export interface OtherCurrencyRejection {
  status: 'otherCurrency'
  currency: string
}

/** Something that is written to a list. `currency` is the sign or code that its price came with, if any. */
interface PricedInput {
  price?: number | null | undefined
  currency?: string | undefined
}

/**
 * Gives a list its currency when it gets its first price: the one that the prices name, or else `assumed`. Returns
 * the list's currency, which is empty if it still has none.
 * @throws `Rollback` if a price names another currency than the list's, because the sum would be wrong
 */
export async function ensureListCurrency(
  tx: Db,
  list: LockedList,
  inputs: readonly PricedInput[],
  assumed: string | undefined
): Promise<string> {
  const priced = inputs.filter(hasAnyPrice)
  if (priced.length === 0) return list.currency
  const named = priced.flatMap(({ currency }) => currency || [])
  const fallback = assumed || FALLBACK_CURRENCY
  const currency = list.currency || resolveCurrency(named[0] ?? fallback, fallback)
  if (named.some(signOrCode => resolveCurrency(signOrCode, currency) !== currency))
    throw new Rollback<OtherCurrencyRejection>({ status: 'otherCurrency', currency })
  if (list.currency === '') await listWriter.updateList(tx, list, { currency })
  return currency
}
