/** Builds the query string that selects a shop. In a list's view, the empty name selects the items without a shop. */
export const toShopQuery = (shop: string | undefined): string =>
  shop === undefined ? '' : `?loja=${encodeURIComponent(shop)}`
