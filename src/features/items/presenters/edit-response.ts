import type { FastifyRequest } from 'fastify'
import { getRequestLanguage } from '../../../http/request/language.ts'
import type { Confirmation } from '../../../http/response/confirmation.ts'
import { buildMergeButton } from '../../../http/response/merge-button.ts'
import { getPriceFormat } from '../../../http/response/price-format.ts'
import type { MessageDescriptor } from '../../../i18n/index.ts'
import type { ChangeApplied, EditReport, Item } from '../../../lists/items/service.ts'
import { type AisleNames, toExistingAisle } from '../../../model/aisles/item-aisle.ts'
import { formatAisle } from '../../../model/aisles/labels.ts'
import { areUnitsRelated, toCanonicalUnit } from '../../../model/amounts/units.ts'
import { formatItemPriceLabel } from '../../../model/prices/labels.ts'
import { computeRowTotal } from '../../../model/prices/price.ts'
import { buildPriceBasisButton } from '../forms/basis-button.ts'

/** Says what a change of the unit did to the price. */
function describePriceInNewUnit(request: FastifyRequest, report: EditReport): MessageDescriptor[] {
  const { before, after } = report
  if (toCanonicalUnit(before.unit) === toCanonicalUnit(after.unit)) return []
  if (after.price === null) return before.price === null ? [] : [{ key: 'flash.priceRemoved' }]
  const isKept = !areUnitsRelated(before.unit, after.unit) && computeRowTotal(before) === computeRowTotal(after)
  const price = formatItemPriceLabel(after, getPriceFormat(request, report))
  return [{ key: isKept ? 'flash.totalKept' : 'flash.price', params: { price } }]
}

/** Returns the sentence and the button about the total of an item whose amount was set; undefined without a price. */
export function describeNewTotal(request: FastifyRequest, id: number, report: EditReport) {
  if (report.after.price === null) return undefined
  const format = getPriceFormat(request, report)
  const also: MessageDescriptor[] = [
    { key: 'flash.price', params: { price: formatItemPriceLabel(report.after, format) } }
  ]
  return { also, action: buildPriceBasisButton(request.list.base, { ...report.after, id }, format) }
}

/** The aisle that an edit chose. */
interface ChosenAisle {
  id: string
  isOnlyEdit: boolean
  names: AisleNames
}

function describeAisle(
  request: FastifyRequest,
  { name, aisle }: Pick<Item, 'name' | 'aisle'>,
  { id, isOnlyEdit, names }: ChosenAisle
): MessageDescriptor | undefined {
  const isDeleted = toExistingAisle(id, names) === ''
  const params = { type: name, aisle: formatAisle(isDeleted ? aisle : id, getRequestLanguage(request), names) }
  if (isDeleted) return { key: 'aisles.fellBack', params }
  return isOnlyEdit ? { key: 'aisles.corrected', params } : undefined
}

/** Builds the confirmation of an edit. The JSON has a message only if there is more to say than the script's own text. */
export function buildEditConfirmation(
  request: FastifyRequest,
  { status, version, id, item, report }: ChangeApplied<{ id: number; item: Item | undefined; report?: EditReport }>,
  name: string,
  chosenAisle: ChosenAisle | undefined
): Confirmation {
  const also = report ? describePriceInNewUnit(request, report) : []
  if (report?.canMerge) also.push({ key: 'flash.listedTwice' })
  const aboutAisle = chosenAisle && describeAisle(request, { name, aisle: item?.aisle ?? 'other' }, chosenAisle)
  const message: MessageDescriptor = { key: 'flash.edited', params: { type: name }, ...aboutAisle, also }
  const hasNews = aboutAisle !== undefined || also.length > 0
  return {
    message,
    undoVersion: version,
    buttons: report?.canMerge ? [buildMergeButton(request.list.base, [id])] : [],
    json: text => ({ status, version, ...(hasNews && { message: text }) })
  }
}
