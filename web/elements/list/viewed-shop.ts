/** Returns the shop whose view the page shows: empty for the items of any shop, and undefined for the whole list. */
export const readViewedShop = (): string | undefined =>
  new URLSearchParams(document.querySelector('item-list')?.getAttribute('src')?.split('?')[1]).get('loja') ?? undefined
