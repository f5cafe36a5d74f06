import type { FastifyInstance } from 'fastify'
import { getFormBody } from '../../../http/request/body-parser.ts'
import { getRequestTranslator } from '../../../http/request/language.ts'
import { getRawFormIdempotencyKey, rejectAction } from '../../../http/response/form-actions.ts'
import { sendRouteOutcome } from '../../../http/response/respond.ts'
import { type MessageDescriptor, translateMessage } from '../../../i18n/index.ts'
import type { ItemService } from '../../../lists/items/service.ts'
import { badRequestError } from '../../../shared/errors.ts'
import { type AnyFormDefinition, rawValue } from '../../../shared/form-schema.ts'
import { saveTicksSentWithOtherAction } from '../forms/checkboxes.ts'
import { buildListUrlWithDraft } from '../forms/filter.ts'
import { LABEL_BUTTON_TARGET, parseLabelButtonValue } from '../forms/label-button.ts'
import { getRowButtonIdempotencyKey, itemRowButtonsForm } from '../forms/row-forms.ts'
import { joinFirstFew } from '../presenters/add-message.ts'

const labelForm: AnyFormDefinition = {
  ...itemRowButtonsForm,
  hidden: [...itemRowButtonsForm.hidden, LABEL_BUTTON_TARGET.field]
}

/** Registers the route for the button that makes the unknown headings of an addition the shops of their items. */
export function registerLabelButtonRoute(scope: FastifyInstance, { itemService }: { itemService: ItemService }): void {
  const options = {
    compress: false,
    config: { form: labelForm, page: `${scope.prefix}/`, idempotencyKey: getRawFormIdempotencyKey }
  } as const
  scope.post(`/${LABEL_BUTTON_TARGET.page}`, options, async (request, reply) => {
    const { db, list } = request
    const fields = getFormBody(request)
    const value = rawValue(fields, LABEL_BUTTON_TARGET.field)
    const groups = parseLabelButtonValue(value)
    if (!groups) throw badRequestError()
    const also = (await saveTicksSentWithOtherAction(itemService, request)) ?? []
    const key = getRowButtonIdempotencyKey(fields, 'labels', value)
    const result = await itemService.convertLabelsToShops(db, list, groups, key)
    const redirectTo = buildListUrlWithDraft(list, fields)
    const t = getRequestTranslator(request)
    if (result.status === 'nothing') {
      return sendRouteOutcome(request, reply, {
        redirectTo,
        flash: { kind: 'info', key: 'flash.noLabels', also },
        json: { status: 'already', message: t('flash.noLabels') }
      })
    }
    if (!('count' in result)) return rejectAction(request, reply, result.status, { redirectTo })
    const { status, version, count } = result
    const shops = joinFirstFew(groups.map(({ label }) => label))
    const message: MessageDescriptor = { key: 'flash.madeShop', params: { count, shops }, also }
    return sendRouteOutcome(request, reply, {
      redirectTo,
      flash: { kind: 'success', ...message, undo: { path: `${list.base}/anular`, version } },
      json: { status, version, message: translateMessage(t, message) }
    })
  })
}
