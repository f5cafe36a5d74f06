// Loads the quick-entry hints, and the editor, and the shop filter for offline use. Fetched when the field gets the focus,
// or when one of those is needed.

import '../elements/quick-hints.ts'

export { showAislePicker, showEditor } from '../elements/item-editor.ts'
export { filterByShop } from '../elements/shop-filter.ts'
