import { FALLBACK_CURRENCY, resolveCurrency } from '../../model/prices/currency.ts'
import { hasAnyPrice } from '../../model/prices/price.ts'
import type { Db } from '../../store/db.ts'
import { Rollback } from '../../store/errors.ts'
import { type LockedList, listWriter } from '../changes/list-writer.ts'

/** The rejection of a price that names another currency than the list's, which is `currency`. */
export interface OtherCurrencyRejection {
  status: 'otherCurrency'
  currency: string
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
