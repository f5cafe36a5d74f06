import type { FastifyInstance } from 'fastify'
import { getFormBody } from '../../../http/request/body-parser.ts'
import { getRequestIdempotencyKey, rejectAction } from '../../../http/response/form-actions.ts'
import { respond } from '../../../http/response/respond.ts'
import { parseIds } from '../../../lists/ids.ts'
import { type ItemService, toNewItem } from '../../../lists/items/service.ts'
import { parseQuickEntryText } from '../../../lists/quick-entry/entries.ts'
import { badRequestError } from '../../../shared/errors.ts'
import { type AnyForm, rawValue } from '../../../shared/form-schema.ts'
import { saveAccompanyingTicks } from '../forms/checkboxes.ts'
import { buildReturnUrl } from '../forms/filter.ts'
import { getRowIdempotencyKey, listRowsForm } from '../forms/row-forms.ts'
import { buildAddResponse } from '../presenters/add-response.ts'
import { FOLLOW_UP_FORM, parseFollowUpValue } from '../presenters/follow-up-actions.ts'
import type { LegacyListJson } from '../presenters/list-json.ts'

const followUpForm: AnyForm = { ...listRowsForm, hidden: [...listRowsForm.hidden, FOLLOW_UP_FORM.field] }

/**
 * Registers the route for the follow-up button of a flash message, which adds more of an existing item, or the
 * alternative parse of a line.
 */
export function registerFollowUpRoute(
  scope: FastifyInstance,
  { itemService, legacyListJson }: { itemService: ItemService; legacyListJson: LegacyListJson }
): void {
  const options = {
    compress: false,
    config: { form: followUpForm, page: `${scope.prefix}/`, idempotencyKey: getRequestIdempotencyKey }
  } as const
  scope.post(`/${FOLLOW_UP_FORM.page}`, options, async (request, reply) => {
    const { db, list } = request
    const fields = getFormBody(request)
    const value = rawValue(fields, FOLLOW_UP_FORM.field)
    const followUp = parseFollowUpValue(value)
    const insteadOf = parseIds(followUp?.ids)
    const parsed = parseQuickEntryText(followUp?.text ?? '')
    if (!insteadOf || !parsed.ok) throw badRequestError()
    const also = await saveAccompanyingTicks(itemService, request)
    const items = parsed.entries.map(toNewItem)
    const result = await itemService.addEnteredItems(db, list, items, {
      key: getRowIdempotencyKey(fields, 'more', value),
      merge: true,
      insteadOf,
      isWritten: insteadOf.length > 0
    })
    const redirectTo = buildReturnUrl(list, fields)
    if (!('items' in result || 'again' in result)) return rejectAction(request, reply, result.status, { redirectTo })
    const response = buildAddResponse(request, legacyListJson, result, {
      items,
      isQuick: true,
      unusedWords: [],
      alternatives: []
    })
    const flash = { ...response.flash, also: [...(response.flash.also ?? []), ...(also ?? [])] }
    return respond(request, reply, { redirectTo, ...response, flash })
  })
}
