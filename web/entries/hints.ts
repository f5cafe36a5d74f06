// Loads the quick-entry hints, and the editor and shop filter for offline use. Fetched when the field gets the focus,
// or when one of those is needed.

import '../elements/quick-hints.ts'

export { showEditor } from '../elements/item-editor.ts'
export { filterByShop } from '../elements/shop-filter.ts'
