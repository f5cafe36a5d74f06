import type { MessageDescriptor } from '../../i18n/index.ts'
import type { ListInfo } from '../../lists/items/service.ts'

type ListWithCurrency = Pick<ListInfo, 'currency'> | undefined

/** Returns the notice that prices were not converted, if items went to a list with another currency. */
export function buildCurrencyNotice(from: ListWithCurrency, to: ListWithCurrency): MessageDescriptor[] {
  if (!from?.currency || !to?.currency || from.currency === to.currency) return []
  return [{ key: 'currency.notConverted', params: { from: from.currency, to: to.currency } }]
}
