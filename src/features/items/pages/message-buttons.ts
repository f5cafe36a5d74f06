// The buttons of a confirmation that change existing items. Those that add items are in follow-up.ts.

import type { FastifyInstance, FastifyRequest } from 'fastify'
import { getFormBody } from '../../../http/request/body-parser.ts'
import { getRequestLanguage, getRequestTranslator } from '../../../http/request/language.ts'
import type { FlashActionButton } from '../../../http/response/flash.ts'
import { getRawFormIdempotencyKey, rejectAction } from '../../../http/response/form-actions.ts'
import { MERGE_BUTTON_TARGET, parseMergeButtonValue } from '../../../http/response/merge-button.ts'
import { getPriceFormat } from '../../../http/response/price-format.ts'
import { sendRouteOutcome } from '../../../http/response/respond.ts'
import { type MessageDescriptor, type MessageKey, translateMessage } from '../../../i18n/index.ts'
import { formatQuantityWithUnit } from '../../../lists/amounts/quantity.ts'
import type {
  ButtonPress,
  ChangeApplied,
  ChangeRejected,
  ItemService,
  OutdatedButton
} from '../../../lists/items/service.ts'
import { formatItemPriceLabel } from '../../../lists/prices/labels.ts'
import { badRequestError } from '../../../shared/errors.ts'
import { rawValue } from '../../../shared/form-schema.ts'
import { BASIS_BUTTON_TARGET, buildPriceBasisButton, parseBasisButtonValue } from '../forms/basis-button.ts'
import { readButtonPress } from '../forms/button-press.ts'
import { saveTicksSentWithOtherAction } from '../forms/checkboxes.ts'
import { buildListUrlWithDraft } from '../forms/filter.ts'
import { LABEL_BUTTON_TARGET, parseLabelButtonValue } from '../forms/label-button.ts'
import { itemRowButtonsForm } from '../forms/row-forms.ts'
import { joinFirstFew } from '../presenters/add-message.ts'
import { rejectOutdatedButton } from '../presenters/outdated-button.ts'

type Confirmation = { message: MessageDescriptor; action?: FlashActionButton | undefined }

interface MessageButton<Value> {
  target: { page: string; field: string }
  parse(value: string): Value | undefined
  apply(
    request: FastifyRequest,
    value: Value,
    press: ButtonPress
  ): Promise<ChangeApplied<Confirmation> | ChangeRejected | OutdatedButton | { status: 'nothing' }>
  /** The message if the items have changed since, so that there is nothing to do. */
  nothingToDo: MessageKey
}

function registerButton<Value>(
  scope: FastifyInstance,
  itemService: ItemService,
  { target, parse, apply, nothingToDo }: MessageButton<Value>
): void {
  const form = { ...itemRowButtonsForm, hidden: [...itemRowButtonsForm.hidden, target.field] }
  const config = { form, page: `${scope.prefix}/`, idempotencyKey: getRawFormIdempotencyKey }
  scope.post(`/${target.page}`, { compress: false, config }, async (request, reply) => {
    const { list } = request
    const fields = getFormBody(request)
    const text = rawValue(fields, target.field)
    const value = parse(text)
    if (!value) throw badRequestError()
    const also = (await saveTicksSentWithOtherAction(itemService, request)) ?? []
    const result = await apply(request, value, readButtonPress(request, target.page, text))
    if (result.status === 'outdated') return rejectOutdatedButton(request, reply, result)
    const redirectTo = buildListUrlWithDraft(list, fields)
    const t = getRequestTranslator(request)
    if (result.status === 'nothing') {
      return sendRouteOutcome(request, reply, {
        redirectTo,
        flash: { kind: 'info', key: nothingToDo, also },
        json: { status: 'already', message: t(nothingToDo) }
      })
    }
    if (!('message' in result)) return rejectAction(request, reply, result.status, { redirectTo })
    const { status, version, action } = result
    const message = { ...result.message, also }
    return sendRouteOutcome(request, reply, {
      redirectTo,
      flash: { kind: 'success', ...message, undo: { path: `${list.base}/anular`, version }, ...(action && { action }) },
      json: { status, version, message: translateMessage(t, message) }
    })
  })
}

export function registerMessageButtonRoutes(
  scope: FastifyInstance,
  { itemService }: { itemService: ItemService }
): void {
  registerButton(scope, itemService, {
    target: LABEL_BUTTON_TARGET,
    parse: parseLabelButtonValue,
    nothingToDo: 'flash.noLabels',
    async apply({ db, list }, groups, press) {
      const result = await itemService.convertLabelsToShops(db, list, groups, press)
      if (!('count' in result)) return result
      const shops = joinFirstFew(groups.map(({ label }) => label))
      return { ...result, message: { key: 'flash.madeShop', params: { count: result.count, shops } } }
    }
  })

  registerButton(scope, itemService, {
    target: MERGE_BUTTON_TARGET,
    parse: parseMergeButtonValue,
    nothingToDo: 'flash.nothingToMerge',
    async apply(request, ids, press) {
      const { db, list } = request
      const result = await itemService.mergeRows(db, list, ids, press)
      if (!('ids' in result)) return result
      const [id, another] = result.ids
      const item = id && !another ? await itemService.find(db, list, id) : undefined
      if (!item) return { ...result, message: { key: 'flash.rowsMerged' } }
      const amount = formatQuantityWithUnit(item.thousandths, item.unit, getRequestLanguage(request))
      return { ...result, message: { key: 'flash.rowMerged', params: { type: item.name, amount } } }
    }
  })

  registerButton(scope, itemService, {
    target: BASIS_BUTTON_TARGET,
    parse: parseBasisButtonValue,
    nothingToDo: 'flash.noPriceToSwitch',
    async apply(request, { id, basis }, press) {
      const { db, list } = request
      const result = await itemService.setPriceBasis(db, list, id, basis, press)
      if (result.status === 'notThere') return { status: 'nothing' }
      if (!('version' in result)) return result
      const item = await itemService.find(db, list, id)
      if (!item || item.price === null) return { status: 'nothing' }
      const format = getPriceFormat(request, { currency: await itemService.getCurrency(db, list) })
      const params = { type: item.name, price: formatItemPriceLabel(item, format) }
      return {
        ...result,
        message: { key: 'flash.priceSwitched', params },
        action: buildPriceBasisButton(list.base, item, format)
      }
    }
  })
}
