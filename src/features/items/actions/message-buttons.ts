// The buttons of a confirmation that change existing items. Those that add items are in follow-up.ts.

import { getRequestLanguage } from '../../../http/request/language.ts'
import { MERGE_BUTTON_TARGET, parseMergeButtonValue } from '../../../http/response/merge-button.ts'
import { getPriceFormat } from '../../../http/response/price-format.ts'
import { isSuccess } from '../../../lists/changes/results.ts'
import { formatAmounts } from '../../../model/amounts/sums.ts'
import { formatItemPriceLabel } from '../../../model/prices/labels.ts'
import { listShownAmounts } from '../../../model/row/columns.ts'
import { rawValue } from '../../../shared/form-schema.ts'
import { BASIS_BUTTON_TARGET, buildPriceBasisButton, parseBasisButtonValue } from '../forms/basis-button.ts'
import { readButtonPress } from '../forms/button-press.ts'
import { LABEL_BUTTON_TARGET, parseLabelButtonValue } from '../forms/label-button.ts'
import { ONLY_HERE_BUTTON_TARGET, parseOnlyHereButtonValue } from '../forms/only-here-button.ts'
import { joinFirstShops } from '../presenters/add-message.ts'
import { type ActionContext, type ActionResult, defineListAction } from './handler.ts'

/** Returns the route and the `parse` of a button that posts one value. */
export const describeButton = <Value>(
  { path, field }: { path: string; field: string },
  parseValue: (text: string) => Value | undefined
) => ({
  path,
  field,
  parse({ request, fields }: ActionContext) {
    const text = rawValue(fields, field)
    const value = parseValue(text)
    return value === undefined ? undefined : { value, press: readButtonPress(request, path, text) }
  }
})

export const labelsToShopsAction = defineListAction({
  ...describeButton(LABEL_BUTTON_TARGET, parseLabelButtonValue),
  async run({ itemService, db, list }, { value: groups, press }) {
    const result = await itemService.convertLabelsToShops(db, list, groups, press)
    if (result.status === 'nothingToDo') return { ...result, message: { key: 'flash.noLabels' } }
    if (!isSuccess(result)) return result
    const shops = joinFirstShops(groups.map(({ label }) => label))
    return { ...result, message: { key: 'flash.madeShop', params: { count: result.count, shops } } }
  }
})

export const onlyHereAction = defineListAction({
  ...describeButton(ONLY_HERE_BUTTON_TARGET, parseOnlyHereButtonValue),
  async run({ itemService, db, list }, { value: { ids, shop }, press }) {
    const result = await itemService.restrictToShop(db, list, ids, shop, press.key)
    if (result.status === 'nothingToDo') return { ...result, message: { key: 'flash.notOnlyHere' } }
    if (!isSuccess(result)) return result
    return { ...result, message: { key: 'flash.onlyHere', params: { count: result.count, shop } } }
  }
})

export const mergeRowsAction = defineListAction({
  ...describeButton(MERGE_BUTTON_TARGET, parseMergeButtonValue),
  async run({ itemService, request, db, list }, { value: ids, press }) {
    const result = await itemService.mergeRows(db, list, ids, press)
    if (result.status === 'nothingToDo') return { ...result, message: { key: 'flash.nothingToMerge' } }
    if (!isSuccess(result)) return result
    const [id, another] = result.ids
    const item = id && !another ? await itemService.find(db, list, id) : undefined
    if (!item) return { ...result, message: { key: 'flash.rowsMerged' } }
    const amount = formatAmounts(listShownAmounts(item), getRequestLanguage(request))
    return { ...result, message: { key: 'flash.rowMerged', params: { type: item.name, amount } } }
  }
})

const NO_PRICE: ActionResult = { status: 'nothingToDo', message: { key: 'flash.noPriceToSwitch' } }

export const priceBasisAction = defineListAction({
  ...describeButton(BASIS_BUTTON_TARGET, parseBasisButtonValue),
  async run({ itemService, request, db, list }, { value: { id, basis }, press }) {
    const result = await itemService.setPriceBasis(db, list, id, basis, press)
    if (result.status === 'notFound') return NO_PRICE
    if (!isSuccess(result)) return result
    const item = await itemService.find(db, list, id)
    if (!item || item.price === null) return NO_PRICE
    const format = getPriceFormat(request, { currency: await itemService.getCurrency(db, list) })
    return {
      ...result,
      message: { key: 'flash.priceSwitched', params: { type: item.name, price: formatItemPriceLabel(item, format) } },
      buttons: [buildPriceBasisButton(list.base, item, format)]
    }
  }
})
