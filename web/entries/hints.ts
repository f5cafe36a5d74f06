// Loads the quick-entry hints and preview, recipe links, the editor, *Urgent* and *Later*, the sum of prices, the menu's Undo, and the shop filter and the rows' places for
// offline use. Fetched when the field gets the focus, or when one of those is needed.

import '../shared/bundled-texts.ts'
// This comes before price-sum.ts, which draws the unsent changes again.
import '../elements/list/amount-labels.ts'
import '../elements/entry/entry-preview.ts'
import '../elements/entry/follow-ups.ts'
import '../elements/entry/only-here.ts'
import '../elements/list/paid-field.ts'
import '../elements/list/price-sum.ts'
import '../elements/entry/quick-hints.ts'
import '../elements/entry/recipe-link.ts'

export { showEditor, showPriceEditor, showShopPicker } from '../elements/editor/item-editor.ts'
export { showLastChange } from '../elements/list/last-change.ts'
export { filterByShop } from '../elements/list/shop-filter.ts'
export { setTiming } from '../elements/list/timing-actions.ts'
