import type { FastifyRequest } from 'fastify'
import { getFormBody } from '../../../http/request/body-parser.ts'
import { getInputLanguage, getRequestCurrency, getRequestLanguage, wantsJson } from '../../../http/request/language.ts'
import type { ItemService } from '../../../lists/items/service.ts'
import { type AmountFields, rewriteChangedAmounts } from '../../../model/items/amount-fields.ts'
import { resolveShopChoices } from '../../../model/items/shop-fields.ts'
import { resolveCurrency } from '../../../model/prices/currency.ts'
import { formatPriceInput } from '../../../model/prices/form-fields.ts'
import { parsePriceField, parsePriceNumber } from '../../../model/prices/price.ts'
import { type RawFormValues, rawValue } from '../../../shared/form-schema.ts'
import { readTypedAmount } from '../../../text/amounts/fields.ts'
import { parsePriceInput } from '../../../text/prices/input.ts'

export interface ItemFormValues {
  fields: RawFormValues
  /** The sign or code in the price input, if a bare number would be in another currency. */
  currency?: string | undefined
}

/** Returns the currency of a price without a sign. */
export const loadExpectedCurrency = async (request: FastifyRequest, itemService: ItemService): Promise<string> =>
  (await itemService.getCurrency(request.db, request.list)) || getRequestCurrency(request)

/** Returns an item form's values. A typed amount such as `2-3`, and a price such as `1.990`, become plain numbers. */
export async function readItemFormValues(request: FastifyRequest, itemService: ItemService): Promise<ItemFormValues> {
  const sent = resolveShopChoices(getFormBody(request))
  const language = getRequestLanguage(request)
  const read = (typed: AmountFields) => readTypedAmount(typed, language, getInputLanguage(request))
  // A script has read the amounts already, and `1.125` of its grams are no thousand.
  const fields = wantsJson(request) ? sent : { ...sent, ...rewriteChangedAmounts(sent, language, read) }
  const text = rawValue(fields, 'price')
  if (typeof fields.price === 'number' || text === '' || !parsePriceNumber(text).error) return { fields }
  const expected = await loadExpectedCurrency(request, itemService)
  const parsed = parsePriceInput(text, expected)
  // The form's validation rejects this, whereas it would skip an unknown sign.
  if (!parsed) return { fields: { ...fields, price: Number.NaN } }
  const isExpected = resolveCurrency(parsed.currency ?? '', expected) === expected
  return {
    fields: parsePriceField(text).error ? { ...fields, price: formatPriceInput(parsed.cents, 'en') } : fields,
    currency: isExpected ? undefined : parsed.currency
  }
}
