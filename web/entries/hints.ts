// Hints, and the editor and shop filter for offline use. Loaded when the field gets the focus, or one of those is needed.

import '../elements/quick-hints.ts'

export { showEditor } from '../elements/item-editor.ts'
export { filterByShop } from '../elements/shop-filter.ts'
