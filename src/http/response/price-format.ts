import type { FastifyRequest } from 'fastify'
import type { ListInfo } from '../../lists/items/service.ts'
import { FALLBACK_CURRENCY } from '../../model/prices/currency.ts'
import type { PriceFormat } from '../../model/prices/labels.ts'
import { getRequestLanguage, getRequestMoneyLocale, getRequestTranslator } from '../request/language.ts'

/** Returns how the request's list shows prices to the user. */
export const getPriceFormat = (request: FastifyRequest, { currency }: Pick<ListInfo, 'currency'>): PriceFormat => ({
  currency: currency || (request.list.localeCurrency ?? FALLBACK_CURRENCY),
  moneyLocale: getRequestMoneyLocale(request),
  language: getRequestLanguage(request),
  t: getRequestTranslator(request)
})
