import type { FastifyRequest } from 'fastify'
import { getFormBody } from '../../../http/request/body-parser.ts'
import { getRequestCurrency } from '../../../http/request/language.ts'
import type { ItemService } from '../../../lists/items/service.ts'
import { centsToDecimal, parsePriceField } from '../../../lists/prices/price.ts'
import type { RawFormValues } from '../../../shared/form-schema.ts'

/** Returns an item form's values. A price that only the list's currency explains, such as `1.990`, becomes a plain number. */
export async function readItemFormValues(request: FastifyRequest, itemService: ItemService): Promise<RawFormValues> {
  const fields = getFormBody(request)
  if (!parsePriceField(fields.price).error) return fields
  const currency = (await itemService.getCurrency(request.db, request.list)) || getRequestCurrency(request)
  const { value } = parsePriceField(fields.price, currency)
  return typeof value === 'number' ? { ...fields, price: centsToDecimal(value) } : fields
}
