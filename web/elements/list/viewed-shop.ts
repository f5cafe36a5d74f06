/** Returns the shop whose view the page shows: empty for the items of any shop, and undefined for the whole list. */
export const readViewedShop = (list: Element | null = document.querySelector('item-list')): string | undefined =>
  new URLSearchParams(list?.getAttribute('src')?.split('?')[1]).get('loja') ?? undefined
