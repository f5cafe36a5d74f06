import { badRequestError } from '../../shared/errors.ts'
import { isTextTooLongToClean, MAX_TEXT_FIELD_LENGTH } from '../../shared/text.ts'

/** Builds the query string that selects a shop. In a list's view, the empty name selects the items without a shop. */
export const toShopQuery = (shop: string | undefined): string =>
  shop === undefined ? '' : `?loja=${encodeURIComponent(shop)}`

/** Parses the value that selects a shop. Returns undefined for all shops. */
export function parseShopQuery(shop: unknown): string | undefined {
  if (typeof shop !== 'string') return undefined
  // No shop has such a long name, and comparing it would be slow.
  if (isTextTooLongToClean(shop, MAX_TEXT_FIELD_LENGTH)) throw badRequestError('bad_field')
  return shop
}
