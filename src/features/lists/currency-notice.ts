import type { MessageDescriptor } from '../../i18n/index.ts'
import type { NotedPricesReport } from '../../lists/prices/list-currency.ts'

/** Returns the notice that prices went into their items' notes, if any did. */
export const buildCurrencyNotice = ({ notedPrices }: NotedPricesReport): MessageDescriptor[] =>
  notedPrices ? [{ key: 'currency.inNotes', params: notedPrices }] : []
