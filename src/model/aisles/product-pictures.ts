// The drawn pictures of products that no emoji depicts.

/** In the order of static/products.svg. A picture keeps its place: during an upgrade, rows meet the file of another release. */
export const PRODUCT_PICTURES: readonly string[] = `
  pot tub jam jar carton flour sugar
  pulses crisps seeds frozen oil bottle ketchup
  cracker bar ham salami sausage breaded mussel
  pepper papaya peas detergent spray jug roll
  tissues wipes tube aerosol sanitary toothbrush nappy
  dummy pouch pet-food litter mat bag nails
  paint paintbrush glue tape soil wall-plug`
  .trim()
  .split(/\s+/)

const COLUMNS = 7

/** Returns an icon as an emoji, or as the row and the column of its picture, one digit each. The other text is empty. */
export function splitIcon(icon = ''): { emoji: string; cell: string } {
  const index = PRODUCT_PICTURES.indexOf(icon)
  return index < 0 ? { emoji: icon, cell: '' } : { emoji: '', cell: `${Math.floor(index / COLUMNS)}${index % COLUMNS}` }
}
