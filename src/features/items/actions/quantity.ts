import { getRequestLanguage } from '../../../http/request/language.ts'
import { isSuccess } from '../../../lists/changes/results.ts'
import { parseUnitField } from '../../../model/amounts/standard-units.ts'
import { formatAmounts } from '../../../model/amounts/sums.ts'
import { areUnitsRelated } from '../../../model/amounts/units.ts'
import { getShownQuantity } from '../../../model/amounts/whole-pieces.ts'
import { listShownAmounts } from '../../../model/row/columns.ts'
import type { RawFormValues } from '../../../shared/form-schema.ts'
import { readButtonPress } from '../forms/button-press.ts'
import { getRowButtonIdempotencyKey, parseQuantityStep, type QuantityStep } from '../forms/row-forms.ts'
import { readSeen } from '../forms/seen.ts'
import { describeNewTotal } from '../presenters/edit-response.ts'
import { confirmOvertaken } from '../presenters/overtaken.ts'
import { type ActionContext, defineListAction } from './handler.ts'

/** Returns the unit that the user saw, if the page has sent it. */
const parseStepUnit = ({ step_unit: unit }: RawFormValues): string | undefined =>
  unit === undefined ? undefined : parseUnitField(unit).value

/** Returns the service's result, with the item and its new quantity if it succeeded. */
async function applyStep({ itemService, request, db, list, fields }: ActionContext, step: QuantityStep) {
  const { id, thousandths } = step
  switch (step.kind) {
    case 'add': {
      const key = getRowButtonIdempotencyKey(fields, 'adjust', id, thousandths)
      const result = await itemService.adjust(db, list, id, thousandths, key, {
        unit: parseStepUnit(fields),
        seen: readSeen(fields)
      })
      return isSuccess(result)
        ? { ...result, item: await itemService.find(db, list, result.id), report: undefined }
        : result
    }
    case 'set': {
      const result = await itemService.setAmount(db, list, id, step, readButtonPress(request, 'edit', id, thousandths))
      return isSuccess(result) ? { ...result, thousandths: result.item?.thousandths ?? 0 } : result
    }
  }
}

/** The + and − of a row, and a confirmation's button that sets the amount. */
export const quantityAction = defineListAction({
  path: 'quantidade',
  parse: ({ fields }) => parseQuantityStep(fields.step),
  async run(context, step) {
    const result = await applyStep(context, step)
    if (result.status === 'notFound')
      return { status: 'itemsRemoved', ids: [step.id], json: { status: 'applied', found: false } }
    if (!isSuccess(result)) return result
    const overtaken = confirmOvertaken(context.request, result)
    if (overtaken) return { ...result, ...overtaken }
    const { status, version, item, thousandths, report } = result
    const { unit = '' } = item ?? {}
    const isFurther = !areUnitsRelated(parseStepUnit(context.fields) ?? unit, unit)
    const shown =
      isFurther && item
        ? listShownAmounts(item)
        : [{ thousandths: getShownQuantity({ ...item, thousandths, unit }), unit }]
    const amount = formatAmounts(shown, getRequestLanguage(context.request))
    const total = report && describeNewTotal(context.request, step.id, report)
    return {
      ...result,
      message: { key: 'list.js.counted', params: { type: item?.name ?? '', amount }, also: total?.also },
      buttons: [total?.action],
      // The script has its own text for + and −.
      json: message => ({ status, found: true, thousandths, amount, ...(step.kind === 'set' && { message }), version })
    }
  }
})
